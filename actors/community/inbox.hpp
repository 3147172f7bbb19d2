#pragma once
/// The notifications of one person (docs/rules/notifications.md). The person's event log sends
/// each event here once. The decision on it stores the notification as a row, and either calls the
/// messaging ports or holds it for the end of the quiet hours or for the digest. So there is one
/// message for each event and channel. Only notices that are joined (joined_notices.hpp) wait
/// before that decision, and share one row and one message.

#include "actors/community/joined_notices.hpp"
#include "actors/community/message_retry.hpp"
#include "actors/community/notification_preferences.hpp"
#include "actors/ports/event_rows.hpp"

namespace resalehub::inbox {

using messaging::attempts_max;
using messaging::channel;
using messaging::requested_pause_max;
using messaging::update_contact;
using notification_id = id<kind_prefix{"ntf"}.packed>;
using device_id = id<kind_prefix{"dev"}.packed>;

inline constexpr std::size_t devices_max = 10;         ///< a further one replaces the oldest
inline constexpr std::size_t digest_notices_max = 50;  ///< further ones are only counted
inline constexpr std::size_t read_marks_max = 20;
/// Notifications that are read out of order. Beyond it, all before the oldest one count as read.
inline constexpr std::size_t read_ahead_max = 200;
inline constexpr std::uint64_t sms_per_day_max = 10;
/// Number of messages that may wait for another attempt. Further failed ones are dropped.
inline constexpr std::uint64_t retries_max = 1'000;

/// Returns the index of a person's packed `notification`s, by `seq`.
std::string notifications_index(const user_id& user);

struct notification {
  notification_id id;
  std::uint64_t seq;
  messaging::notice notice;
  std::vector<channel> channels;
  instant created_at;
};
RESALEHUB_DESCRIBE(notification, id, seq, notice, channels, created_at)

//! A browser's `PushSubscription`.
struct push_subscription {
  //! The URL at the browser's push service. Each is stored only once.
  personal<text<12, 2000, text_form::printable_ascii>> endpoint;
  messaging::push_keys keys;  //!< The browser's keys, with which the messages are encrypted.
};
RESALEHUB_DESCRIBE(push_subscription, endpoint, keys)

// -- state ----------------------------------------------------------------------------------------

BOOST_DEFINE_ENUM_CLASS(phase, active)

/// Of the present address. Only an `open` one gets notifications by e-mail.
BOOST_DEFINE_ENUM_CLASS(mail_status, open, bounced, complained)

struct device {
  device_id id;
  push_subscription subscription;
  instant created_at;
  /// The session that has added the device. Without one, it gets no push until it is added again.
  since_format<10, std::uint64_t> session = {};
};
/// The account sends this command whenever a session ends, and the inbox stores it as an event.
/// Deliveries are not ordered: the highest `user_version` counts.
struct session_notice {
  std::uint64_t user_version = 0;
  std::uint64_t started = 0;  ///< the number of the account's latest session
  std::vector<std::uint64_t> open = {};
  static constexpr std::uint32_t since_format = 10;
};
struct read_mark {
  std::uint64_t up_to;
  instant at;
};
struct read_status {
  std::uint64_t last_seq = 0;
  std::vector<read_mark> marks;                                  ///< the latest ones, ascending
  since_format<8, std::map<std::uint64_t, instant>> ahead = {};  ///< read ones above `read_seq`

  std::uint64_t read_seq() const { return marks.empty() ? 0 : marks.back().up_to; }
  std::uint64_t unread() const { return last_seq - read_seq() - (ahead ? ahead->size() : 0); }
  /// Returns nothing for an unread notification.
  std::optional<instant> seen_at(std::uint64_t seq) const;
};
/// Notices that are sent as one message.
struct notice_batch {
  std::vector<messaging::notice> notices;
  std::uint64_t unlisted = 0;
};
/// Notices of one type that wait for further ones.
struct gathering {
  notification_id id;  ///< of the first one, like `created_at`
  instant created_at;
  instant started_at;
  notice_batch batch = {};
};
RESALEHUB_DESCRIBE(device, id, subscription, created_at, session)
RESALEHUB_DESCRIBE(session_notice, user_version, started, open)
RESALEHUB_DESCRIBE(read_mark, up_to, at)
RESALEHUB_DESCRIBE(read_status, last_seq, marks, ahead)
RESALEHUB_DESCRIBE(notice_batch, notices, unlisted)
RESALEHUB_DESCRIBE(gathering, id, created_at, started_at, batch)

struct state {
  update_contact contact;
  inbox::preferences preferences;
  std::vector<device> devices;
  read_status status;
  std::map<channel, notice_batch> held;
  std::uint64_t retries = 0;
  std::int64_t sms_day = 0;  ///< day of the last SMS, since 1970
  std::uint64_t sms_on_day = 0;
  bool is_closed = false;  ///< the account is deleted, so every command is refused
  std::uint64_t version = 0;
  personal<inbox::mail_status> mail_status = {};
  since_format<9, std::map<std::string, gathering>> gatherings = {};  ///< by the notices' name
  since_format<10, session_notice> sessions = {};
};
RESALEHUB_DESCRIBE(state, contact, preferences, devices, status, held, retries, sms_day, sms_on_day,
                   is_closed, version, mail_status, gatherings, sessions)

// -- commands -------------------------------------------------------------------------------------

/// Sent by the user.
struct mark_read {
  std::uint64_t up_to;
};
struct mark_some_read {  ///< Sent by the user.
  std::vector<std::uint64_t> seqs;
  static constexpr std::uint32_t since_format = 8;
};
/// Sent by the user. The reply is the `preferences` with all topics.
struct set_preferences {
  inbox::preferences preferences;
};
/// Sent by the gateway for the user of an unsubscribe link.
struct stop_emails {
  std::string topic;  ///< empty: all topics
};
/// Sent by the operator. Refused with not_found if `email` is not the person's present address.
struct set_mail_status {
  personal<std::string> email;
  mail_status status;
};
struct resume_emails {};  ///< Sent by the user, to make the mail status `open`.
/// Sent by the user. An endpoint is stored only once, with the session that has added it last.
/// Refused with session_revoked if that session has ended.
struct add_device {
  push_subscription subscription;
  since_format<10, std::uint64_t> session = {};
};
struct remove_device {  ///< Sent by the user.
  device_id id;
};
/// Sent by a restriction, because public events cannot carry the personal text of its reasons.
/// Also sent for an announcement, which concerns too many people for one event.
struct post_notice {
  messaging::notice notice;
};
struct send_held {  ///< Sent by a timer.
  inbox::channel channel;
};
struct end_gathering {  ///< Sent by a timer.
  std::string name;
  static constexpr std::uint32_t since_format = 9;
};
struct retry_message {  ///< Sent by a timer.
  messaging::outgoing_message message;
};
RESALEHUB_DESCRIBE(mark_read, up_to)
RESALEHUB_DESCRIBE(mark_some_read, seqs)
RESALEHUB_DESCRIBE(set_preferences, preferences)
RESALEHUB_DESCRIBE(stop_emails, topic)
RESALEHUB_DESCRIBE(set_mail_status, email, status)
RESALEHUB_DESCRIBE(add_device, subscription, session)
RESALEHUB_DESCRIBE(remove_device, id)
RESALEHUB_DESCRIBE(post_notice, notice)
RESALEHUB_DESCRIBE(send_held, channel)
RESALEHUB_DESCRIBE(end_gathering, name)
RESALEHUB_DESCRIBE(retry_message, message)

// -- events ---------------------------------------------------------------------------------------

struct notified {};
struct marked_read {
  read_mark mark;
};
struct read_ahead {
  std::uint64_t seq;
  instant at;
};
struct contact_updated {
  update_contact contact;
};
struct preferences_set {
  inbox::preferences preferences;
};
struct device_added {
  inbox::device device;
};
struct device_removed {
  device_id id;
};
struct notice_held {
  inbox::channel channel;
  messaging::notice notice;
};
struct held_sent {
  inbox::channel channel;
};
struct sms_counted {
  std::int64_t day;
};
struct retry_scheduled {};
struct retry_started {};
struct closed {};
struct mail_status_set {
  personal<mail_status> status;
};
struct notice_gathered {
  messaging::notice notice;
  notification_id id;
  instant created_at;
  instant at;
};
struct gathering_ended {
  std::string name;
};
using event = std::variant<notified, marked_read, contact_updated, preferences_set, device_added,
                           device_removed, notice_held, held_sent, sms_counted, retry_scheduled,
                           retry_started, closed, mail_status_set, read_ahead, notice_gathered,
                           gathering_ended, session_notice>;
RESALEHUB_DESCRIBE(notice_gathered, notice, id, created_at, at)
RESALEHUB_DESCRIBE(gathering_ended, name)
RESALEHUB_DESCRIBE(marked_read, mark)
RESALEHUB_DESCRIBE(read_ahead, seq, at)
RESALEHUB_DESCRIBE(contact_updated, contact)
RESALEHUB_DESCRIBE(preferences_set, preferences)
RESALEHUB_DESCRIBE(device_added, device)
RESALEHUB_DESCRIBE(device_removed, id)
RESALEHUB_DESCRIBE(notice_held, channel, notice)
RESALEHUB_DESCRIBE(held_sent, channel)
RESALEHUB_DESCRIBE(sms_counted, day)
RESALEHUB_DESCRIBE(mail_status_set, status)

// -- queries --------------------------------------------------------------------------------------

struct read {};  ///< Sent by the user.

//! A browser that gets your notifications by web push.
struct device_view {
  device_id id;  //!< Names the device when you remove it.
  //! The URL of its push subscription, by which a browser recognises itself.
  std::string endpoint;
  instant created_at;  //!< When the device was added.
};
struct overview {
  std::string locale;
  inbox::preferences preferences;
  std::vector<device_view> devices;
  read_status status;
  std::string time_zone = {};
  inbox::mail_status mail_status = {};
};
struct new_notification {
  notification_id id;    //!< The id of the notification.
  std::uint64_t seq;     //!< Its number among your notifications.
  std::string type;      //!< What it is about, such as `order.shipped`.
  raw_json data;         //!< The values for its text. They depend on `type`.
  std::string link;      //!< The shop's page about it.
  std::uint64_t unread;  //!< The number of your unread notifications, with this one.
};
RESALEHUB_DESCRIBE(new_notification, id, seq, type, data, link, unread)
/// Also the body of the live message "notification.read".
struct unread_view {
  std::uint64_t unread;  //!< The number of your notifications that are still unread.
};
RESALEHUB_DESCRIBE(device_view, id, endpoint, created_at)
RESALEHUB_DESCRIBE(overview, locale, preferences, devices, status, time_zone, mail_status)
RESALEHUB_DESCRIBE(unread_view, unread)

RESALEHUB_PROTOCOL(
    messaging::inbox_id, void,
    command_list<client_reply<unread_view, mark_read, mark_some_read>,
                 client_reply<preferences, set_preferences>, client_reply<device_view, add_device>,
                 no_reply<receive_events, update_contact, stop_emails, remove_device, send_held,
                          retry_message, receive_answer, erase_person, set_mail_status,
                          resume_emails, post_notice, end_gathering, session_notice>>,
    query_list<internal_reply<overview, read>>)

}  // namespace resalehub::inbox
