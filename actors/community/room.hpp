#pragma once
/// A chat room of a buyer and a seller, about a listing or about an order. Each message is a stored
/// row, numbered 1, 2, 3, ... without gaps, and is pushed to the clients that watch the room. The
/// state has only the text of the last message. An edit or a deletion overwrites the row.
///
/// The room also tells its members what is new in it: it pushes `room.updated` to the channel of
/// each, and reports to their lists of rooms (room_list.hpp).
///
/// Offers and orders are no rows. The room keeps their ids, and a reader merges their histories
/// with the messages (gateway/api/community/deal_thread.cpp).
///
/// Both members read the same rows and pushes. So a message that moderation hides keeps its number
/// but has no text here: the text is in its case, and comes back with the verdict.

#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "actors/accounts/access_rights.hpp"
#include "actors/accounts/person.hpp"
#include "actors/entity/entity.hpp"
#include "actors/entity/ids.hpp"
#include "actors/market/moderation.hpp"
#include "actors/trade/room_commands.hpp"
#include "base/bounded.hpp"

namespace resalehub::room {

/// Minimum time between two updates that a room sends to its members' room lists.
inline constexpr milliseconds report_interval{30'000};

/// A sender can edit or delete a message for this long, while it is among the room's last ones.
inline constexpr milliseconds change_period{900'000};
inline constexpr std::size_t changeable_messages_max = 50;
/// Number of offers, and of orders, that a room keeps. A further one replaces the oldest.
inline constexpr std::size_t deals_max = 20;

/// Returns the name of the index that contains the messages of a room. The key of a row is
/// `row_key::ascending(seq)`, its value the JSON of a `message`.
std::string messages_index(const room_id& room);
/// Returns the name of the channel to which messages and read receipts of a room are pushed.
std::string channel_name(const room_id& room);

/// The listing or the order that the room is about, and its two members.
struct subject {
  std::optional<listing_id> listing = {};
  std::optional<order_id> order = {};
  user_id buyer;
  user_id seller;
};
RESALEHUB_DESCRIBE_GROUP(subject, listing, order, buyer, seller)

// -- request bodies -------------------------------------------------------------------------------

/// The body names either a listing or an order. `check_field_combination` checks that.
struct open_body {
  //! To write to this listing's seller. Send either this or `order_id`.
  std::optional<id_text> listing_id = {};
  //! To write to the other side of your order. Send either this or `listing_id`.
  std::optional<id_text> order_id = {};
};
//! A new chat message. It needs a text, a picture or both.
struct post_body {
  //! Choose a new one for each message. A retry with the same one within a day is posted once.
  resalehub::text<1, 64, text_form::printable_ascii> client_msg_id;
  //! Plain text. Required without `image`.
  std::optional<resalehub::text<1, 4000, text_form::paragraph>> text = {};
  std::optional<picture_id> image = {};  //!< The id of a picture that you have uploaded.
};
struct edit_body {
  //! The whole text of the message, as plain text.
  resalehub::text<1, 4000, text_form::paragraph> text;
};
struct mark_read_body {
  //! The last message that you have read; at most the room's `last_seq`. A lower number than before
  //! changes nothing.
  bounded_integer<0, 9'007'199'254'740'991> seq;
};
RESALEHUB_DESCRIBE(open_body, listing_id, order_id)
RESALEHUB_DESCRIBE(post_body, client_msg_id, text, image)
RESALEHUB_DESCRIBE(edit_body, text)
RESALEHUB_DESCRIBE(mark_read_body, seq)

/// Returns a problem unless the body names either a listing or an order.
std::optional<problem> check_field_combination(const open_body& body);

// -- state ----------------------------------------------------------------------------------------

BOOST_DEFINE_ENUM_CLASS(phase, absent, open)

//! A chat message. Both members get the same content, also while moderation holds it.
struct message {
  message_id id;               //!< Names the message in `/v1/rooms/{id}/messages/{message_id}`.
  resalehub::room_id room_id;  //!< The chat room that has the message.
  std::uint64_t seq;           //!< The position in the room: 1, 2, 3 and so on, without gaps.
  user_id sender_id;           //!< The member who wrote the message.
  //! The id that the sender's app chose, by which it recognises its own message.
  personal<std::string> client_msg_id;
  //! Empty if the message is only a picture, is `deleted`, or is held by moderation. A held message
  //! has a `case_id`, and its text is empty for the sender, too, until a moderator releases it.
  personal<std::string> text;
  instant created_at;  //!< When the message was posted. An edit does not change it.
  //! Grows with each edit, deletion and decision of a moderator. Keep the copy with the highest
  //! one.
  std::uint64_t version = 1;
  //! True if the sender has deleted the message, or it is hidden because of the sender's fraud. It
  //! then has no text and no picture.
  bool deleted = false;
  //! The id of the attached picture. Null without one, and while the message is held.
  std::optional<picture_id> image = {};
  //! Set while moderation holds or has rejected the message; otherwise null. The sender can see the
  //! hidden text and picture in this moderation case.
  std::optional<moderation::case_id> case_id = {};
  //! Signs of a scam, about which to warn the reader: a `link`, a `qr_code`, `contact_data`, a
  //! `contact_request` (for such data, or to talk elsewhere), or talk of an `outside_payment`, bank
  //! data or codes. Null without any, and while the message is held.
  moderation::warning_list warnings = {};
};
RESALEHUB_DESCRIBE(message, id, room_id, seq, sender_id, client_msg_id, text, created_at, version,
                   deleted, image, case_id, warnings)

/// Returns the message as a deleted one if it is from `hidden_sender`. The stored row stays, as
/// evidence and for a successful appeal.
message without_fraud(message stored, const std::optional<user_id>& hidden_sender);

moderation::content content_of(message shown);
/// A room stores no standing for a message. Only a new message can be held, which gives it revision
/// 1, so all messages have that revision.
inline constexpr moderation::standing public_message{.revision = 1};

/// Consecutive messages that a member has not read.
struct unread_run {
  std::uint64_t last;  ///< sequence number of the last unread message in the range
  std::uint64_t count;
};
RESALEHUB_DESCRIBE(unread_run, last, count)

/// Only a member's first message after such a pause causes a notification.
inline constexpr milliseconds notification_pause{600'000};

inline bool hides_messages(const standing_notice& of_sender) {
  return of_sender.fraud && *of_sender.fraud == fraud_measure::hide;
}

/// Beyond this number of one member's pictures, the room forgets the oldest. A forgotten picture
/// keeps its address when its message is hidden for fraud.
inline constexpr std::size_t sent_pictures_max = 200;

/// A member's read position. One's own messages are never unread.
struct reading_position {
  std::uint64_t read_seq = 0;
  std::vector<unread_run> unread = {};  ///< ranges of unread messages, oldest first
  instant received_at = {};             ///< time of the other member's last message
  bool follows_pause = false;           ///< that message was their first for `notification_pause`
  bool muted = false;
  bool archived = false;
  standing_notice standing = {};
  bool blocks = false;              ///< this member has blocked the other one
  std::uint64_t block_version = 0;  ///< see `set_block`
  /// The pictures of this member's messages that are neither deleted nor hidden by a case, by
  /// `seq`. Each counts as a hidden use while `is_hidden_for_fraud`.
  since_format<10, std::map<std::uint64_t, picture_id>> sent_pictures = {};

  std::uint64_t count_unread() const;
  bool is_hidden_for_fraud() const { return hides_messages(standing); }
};
RESALEHUB_DESCRIBE(reading_position, read_seq, unread, received_at, follows_pause, muted, archived,
                   blocks, block_version, standing, sent_pictures)

struct linked_deals {
  std::vector<offer_id> offers = {};  ///< in the order of their arrival, like `orders`
  std::vector<order_id> orders = {};
  instant offer_at = {};  ///< time of the latest step of an offer
};
RESALEHUB_DESCRIBE(linked_deals, offers, orders, offer_at)

/// The progress of a conversation's import. Imported messages count as read, except those after a
/// member's mark here.
struct imported_history {
  std::uint64_t messages = 0;
  std::optional<std::uint64_t> buyer_read_seq = {};
  std::optional<std::uint64_t> seller_read_seq = {};
};
RESALEHUB_DESCRIBE(imported_history, messages, buyer_read_seq, seller_read_seq)

/// The use of a picture whose message does not show it. Moderation has `hidden` the message, or its
/// sender has deleted it and so `withdrawn` the use.
BOOST_DEFINE_ENUM_CLASS(unshown_use, hidden, withdrawn)
/// Beyond this number, the room forgets the oldest. A forgotten picture stays off its address.
inline constexpr std::size_t unshown_pictures_max = 200;

struct state {
  room_id id;
  room::phase phase = phase::absent;
  room::subject subject;
  std::uint64_t last_seq = 0;
  std::optional<message> last_message;
  std::vector<message> changeable;     ///< the latest messages, without their texts
  std::uint64_t last_changed_seq = 0;  ///< highest number of an edited or deleted message
  reading_position buyer_position;
  reading_position seller_position;
  bool is_closed = false;  ///< a member's account is deleted, so there are no new messages
  instant opened_at;
  instant reported_at;            ///< when the room last updated its members' room lists
  bool report_scheduled = false;  ///< a timer is set to update the members' room lists
  std::uint64_t version = 0;
  std::optional<linked_deals> deals;
  bool awaits_open = false;  ///< see `awaits_open_set`
  std::optional<imported_history> imported = {};
  since_format<10, std::map<std::uint64_t, unshown_use>> unshown_pictures = {};  ///< by `seq`
  static constexpr std::string_view packed_only_if_set[] = {"deals", "awaits_open", "imported"};
};
RESALEHUB_DESCRIBE(state, id, phase, subject, last_seq, last_message, changeable, last_changed_seq,
                   buyer_position, seller_position, is_closed, opened_at, reported_at,
                   report_scheduled, version, deals, awaits_open, imported, unshown_pictures)

// -- commands -------------------------------------------------------------------------------------

/// Sent by the buyer, or by either member of an order. The gateway reads the members from the
/// listing or the order.
struct open {
  room::subject subject;
};
/// The refusal of a text with `screening::is_uncounted` with which a buyer approaches a seller. The
/// gateway then counts the copies of that text and sends the command again. So the messages of a
/// running conversation cost no further request.
inline constexpr code uncounted_opening = code::limit_exceeded;

/// Sent by a member. The reply is the new `message`. The gateway derives the idempotency key from
/// client_msg_id, so that a retry does not post the message again.
struct post {
  std::string client_msg_id;
  std::string text;
  std::optional<picture_id> image = {};
  moderation::screening screening = {};
};
/// Sent by a member who has read all messages up to number `seq`. A `seq` lower than before changes
/// nothing.
struct mark_read {
  std::uint64_t seq;
};
/// Sent by the room's own timer: reports the latest changes to the members' room lists.
struct report {};
/// Sent by the sender of a message.
struct change_message {
  message_id id;
  std::optional<std::string> text;            ///< empty: delete the message
  std::optional<std::uint64_t> version = {};  ///< of the message, if it must not have changed
  moderation::screening screening = {};
};
/// Sent by a member. A muted room causes no notifications.
struct mute {
  bool on;
};
/// Sent by a member. The next message ends it, unless the room is muted.
struct archive {
  bool on;
};
/// Sent by a member's room list, or by the gateway for the member.
struct set_block {
  bool on;
  std::uint64_t list_version;  ///< a command from an older version of the list changes nothing
};
/// Sent by the operator, like the next one. The reply is empty, and `created` unless the room
/// exists.
struct adopt {
  room::subject subject;
  instant opened_at = {};
  bool is_closed = false;                            ///< a member's account is deleted
  std::optional<std::uint64_t> buyer_read_seq = {};  ///< see `imported_history`
  std::optional<std::uint64_t> seller_read_seq = {};
  std::uint64_t first_version = 0;  ///< each message then adds one
};
/// Appends the old conversation's message with this `number`, unless the room has it. A gap is
/// refused with invalid_sequence.
struct adopt_message {
  std::uint64_t number = 0;  ///< from 1; the `seq`, unless members have written meanwhile
  message_id id;
  user_id sender;
  std::string client_msg_id;
  std::string text;  ///< empty: the message was deleted
  instant created_at = {};
  bool has_next = false;  ///< the report to the members' room lists is left to a later message
};
RESALEHUB_DESCRIBE(adopt, subject, opened_at, is_closed, buyer_read_seq, seller_read_seq,
                   first_version)
RESALEHUB_DESCRIBE(adopt_message, number, id, sender, client_msg_id, text, created_at, has_next)
RESALEHUB_DESCRIBE(set_block, on, list_version)
RESALEHUB_DESCRIBE(change_message, id, text, version, screening)
RESALEHUB_DESCRIBE(mute, on)
RESALEHUB_DESCRIBE(archive, on)
RESALEHUB_DESCRIBE(open, subject)
RESALEHUB_DESCRIBE(post, client_msg_id, text, image, screening)
RESALEHUB_DESCRIBE(mark_read, seq)

// -- events ---------------------------------------------------------------------------------------

struct opened {
  room_id id;
  room::subject subject;
  instant at;
};
struct posted {
  message_id id;
  std::uint64_t seq;
  user_id sender;
  personal<std::string> client_msg_id;
  personal<std::string> text;
  instant at;
  bool held = false;  ///< the text is empty then
  std::optional<picture_id> image = {};
  moderation::warning_list warnings = {};
};
struct read_marked {
  user_id member;
  std::uint64_t seq;
};
struct reported {  ///< The room has sent its changes to its members' room lists.
  instant at;
};
/// The members' room lists were updated recently, so a timer was set for the next update.
struct report_scheduled {};
struct closed {};
struct message_changed {
  room::message message;
};
struct preferences_set {
  user_id member;
  bool muted;
  bool archived;
};
struct message_moderated {
  room::message message;
};
struct picture_use_changed {
  std::uint64_t seq;
  std::optional<unshown_use> use;           ///< empty: the message shows its picture
  since_format<10, user_id> sender = {};    ///< set if `use` is empty
  since_format<10, picture_id> image = {};  ///< set if `use` is empty
};
struct block_set {
  user_id member;
  bool on;
  std::uint64_t list_version;
};
struct offer_linked {  ///< An offer is new, or has a new proposal, or was accepted.
  offer_id offer;
  instant at;
};
struct order_linked {
  order_id order;
};
/// A room that a deal has opened counts as new for the first `open` while it has no message:
/// clients that know nothing of deals expect that.
struct awaits_open_set {
  bool on;
};
struct adopted {
  room_id id;
  room::subject subject;
  instant at;
  bool is_closed = false;
  imported_history history = {};
  std::uint64_t first_version = 0;
};
struct message_adopted {
  room::message message;
};
struct fraud_announced {  ///< Also the data of the public event.
  user_id sender_id;
};
using event = std::variant<opened, posted, read_marked, reported, report_scheduled, message_changed,
                           preferences_set, message_moderated, block_set, standing_notice, closed,
                           offer_linked, order_linked, awaits_open_set, adopted, message_adopted,
                           fraud_announced, picture_use_changed>;
RESALEHUB_DESCRIBE(picture_use_changed, seq, use, sender, image)
RESALEHUB_DESCRIBE(fraud_announced, sender_id)
RESALEHUB_DESCRIBE(adopted, id, subject, at, is_closed, history, first_version)
RESALEHUB_DESCRIBE(message_adopted, message)
RESALEHUB_DESCRIBE(awaits_open_set, on)
RESALEHUB_DESCRIBE(offer_linked, offer, at)
RESALEHUB_DESCRIBE(order_linked, order)
RESALEHUB_DESCRIBE(message_moderated, message)
RESALEHUB_DESCRIBE(block_set, member, on, list_version)
RESALEHUB_DESCRIBE(message_changed, message)
RESALEHUB_DESCRIBE(preferences_set, member, muted, archived)
RESALEHUB_DESCRIBE(opened, id, subject, at)
RESALEHUB_DESCRIBE(posted, id, seq, sender, client_msg_id, text, at, held, image, warnings)
RESALEHUB_DESCRIBE(read_marked, member, seq)
RESALEHUB_DESCRIBE(reported, at)

// -- public events --------------------------------------------------------------------------------

struct message_event_data {
  resalehub::message_id message_id;
  user_id sender_id;
  std::uint64_t seq;
};
RESALEHUB_DESCRIBE(message_event_data, message_id, sender_id, seq)

// -- queries of a member --------------------------------------------------------------------------

struct read {};  ///< Sent by a member.
/// Sent by a member. The reply is the `membership_response`; others get not_found.
struct read_membership {};
struct read_deals {};  ///< Sent by a member, from data format 7 on.

// -- answers --------------------------------------------------------------------------------------

//! The listing or the order that a chat room is about; only one is set.
struct context_view {
  std::optional<resalehub::listing_id> listing_id;  //!< Null in a room about an order.
  //! Null in a room about a listing, even after a purchase.
  std::optional<resalehub::order_id> order_id;
};
//! A chat room of a buyer and a seller, as one of them sees it.
struct view {
  room_id id;  //!< Names the room in `/v1/rooms/{id}`, and in the live channel `room:<id>`.
  std::vector<user_id> participants;    //!< The ids of the buyer and the seller, in this order.
  std::vector<person> people;           //!< The same two members, with their names.
  context_view context;                 //!< The listing or the order that the room is about.
  std::optional<message> last_message;  //!< Null until the first message.
  std::uint64_t last_seq;               //!< The `seq` of the latest message; 0 without messages.
  std::uint64_t read_seq;               //!< The `seq` up to which you have read.
  std::uint64_t unread;  //!< Counts the other member's messages that you have not read.
  bool muted;            //!< True if you have turned off your notifications about this room.
  //! True if you have archived the room. A new message ends that, unless the room is `muted`.
  bool archived;
  bool blocked;  //!< True if either member has blocked the other, so neither can write.
  //! The time of the last message or step of an offer, or else of the room's creation.
  instant updated_at;
  std::uint64_t version;  //!< Grows with each change of the room, by either member.
  //! True if the other member is suspended or banned, and cannot reply.
  bool partner_restricted = false;
  //! The newest offer in this room. Null without one.
  std::optional<offer_id> latest_offer_id = {};
  //! The order that was last linked to this room by `POST /v1/orders/{id}/conversation`. Null
  //! without one.
  std::optional<order_id> latest_order_id = {};
  bool partner_is_fraud = false;  //!< True if the reason of `partner_restricted` is fraud.
};
struct deals_response {
  room::subject subject;
  instant opened_at;
  linked_deals deals = {};
};
/// Body of the live message "chat.read", which says how far a member has read.
struct read_receipt {
  resalehub::room_id room_id;  //!< The chat room that was read.
  user_id reader_id;           //!< The member who has read it.
  std::uint64_t seq;           //!< The last message that the member has read.
};
/// Body of the live message "room.updated".
struct change_notice {
  resalehub::room_id room_id;  //!< The chat room that has changed.
  std::uint64_t last_seq;      //!< The `seq` of its latest message.
};
struct membership_response {
  std::uint64_t last_seq;
  std::uint64_t last_changed_seq;
  since_format<8, user_id> hidden_sender = {};  ///< see `without_fraud`
};
RESALEHUB_DESCRIBE(context_view, listing_id, order_id)
RESALEHUB_DESCRIBE(view, id, participants, people, context, last_message, last_seq, read_seq,
                   unread, muted, archived, blocked, updated_at, version, partner_restricted,
                   latest_offer_id, latest_order_id, partner_is_fraud)
RESALEHUB_DESCRIBE(deals_response, subject, opened_at, deals)
RESALEHUB_DESCRIBE(read_receipt, room_id, reader_id, seq)
RESALEHUB_DESCRIBE(change_notice, room_id, last_seq)
RESALEHUB_DESCRIBE(membership_response, last_seq, last_changed_seq, hidden_sender)

RESALEHUB_PROTOCOL(
    room_id, view,
    command_list<client_reply<view, open, mark_read, mute, archive>,
                 client_reply<message, post, change_message>,
                 no_reply<report, set_block, moderation::verdict, standing_notice, erase_person,
                          link_deal, adopt, adopt_message>>,
    query_list<client_reply<view, read>, internal_reply<membership_response, read_membership>,
               internal_reply<deals_response, read_deals>>)

}  // namespace resalehub::room
