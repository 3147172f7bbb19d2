#pragma once
/// A URL to which the events of an account are sent (docs/api/events.md). The endpoint follows the
/// account's event log, and opens a delivery for each event that matches its filter. It makes one
/// attempt at a time, and none for an event while an earlier event of the same entity is open.
///
/// The state has only the open deliveries, up to a limit. Further events stay in the event log and
/// are read from there later, so the state stays small however long a receiver is down. Every
/// delivery, open or finished, is also a row.

#include <map>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "actors/ports/event_rows.hpp"
#include "actors/ports/webhook.hpp"
#include "base/partial.hpp"

namespace resalehub::webhook_endpoint {

/// An endpoint's id has the slot of its owner.
using endpoint_id = id<kind_prefix{"whk"}.packed>;

/// Returns the name of the index of a user's endpoints, newest first. The rows have no value.
std::string owner_index(const user_id& owner);
/// Returns the name of the index with each packed `delivery` under the `seq` of its event.
std::string deliveries_index(const endpoint_id& endpoint);

/// With this many open deliveries, events wait in the event log. Redeliveries may add as many.
inline constexpr std::size_t open_deliveries_max = 50;

struct settings {
  //! The `https://` or `http://` address to which events are posted, without a user name.
  personal<text<1, 1000, text_form::printable_ascii>> url;
  //! 1 to 100 names of events, or patterns such as `order.*` or `*`.
  std::vector<text<1, 80, text_form::printable_ascii>> types;
  std::optional<personal<text<0, 200>>> description = {};  //!< An optional note for yourself.
};
RESALEHUB_DESCRIBE_GROUP(settings, url, types, description)

BOOST_DEFINE_ENUM_CLASS(delivery_status, pending, in_flight, waiting, succeeded, exhausted)

struct delivery {
  personal<feed_event> event;
  delivery_status status = delivery_status::pending;
  std::uint64_t failures = 0;                   ///< failed attempts since it was last `pending`
  std::optional<instant> next_attempt_at = {};  ///< set while it is `waiting`
  std::vector<webhook::attempt> attempts = {};  ///< the last ten, oldest first
};
RESALEHUB_DESCRIBE(delivery, event, status, failures, next_attempt_at, attempts)

/// The events from the `seq` `next` up to, but not including, `end`.
struct seq_range {
  std::uint64_t next = 0;
  std::uint64_t end = 0;
  bool is_empty() const { return next >= end; }
};
/// The parts of the event log that the endpoint has yet to look at.
struct log_cursor {
  seq_range backlog;  ///< new events; `end` is 0 until the first one arrives
  seq_range replay;   ///< earlier events that the owner wants again
  bool is_reading = false;
};
RESALEHUB_DESCRIBE(seq_range, next, end)
RESALEHUB_DESCRIBE(log_cursor, backlog, replay, is_reading)

// -- state ----------------------------------------------------------------------------------------

BOOST_DEFINE_ENUM_CLASS(phase, absent, subscribing, active, failing, disabled, deleted)

BOOST_DEFINE_ENUM_CLASS(disabled_reason, by_owner, gone, retries_exhausted, password_reset,
                        password_changed)

/// The fields that the state and the view have in common.
struct details {
  endpoint_id id;  //!< Names the endpoint in `/v1/webhook-endpoints/{id}`.
  webhook_endpoint::settings settings;
  instant created_at;  //!< When the endpoint was created. It gets earlier events only by a replay.
  std::uint64_t secret_version = 1;  //!< Starts at 1, and grows with each rotation of the secret.
  //! Until then, deliveries are also signed with the previous secret. Null before the first
  //! rotation.
  std::optional<instant> previous_secret_expires_at;
  //! When the receiver last accepted a delivery. Null if it never has.
  std::optional<instant> last_success_at;
  //! Null unless `disabled`. `gone`: the receiver responded with 410; `retries_exhausted`: a
  //! delivery failed ten times, and no other succeeded meanwhile.
  std::optional<webhook_endpoint::disabled_reason> disabled_reason;
};
RESALEHUB_DESCRIBE_GROUP(details, id, settings, created_at, secret_version,
                         previous_secret_expires_at, last_success_at, disabled_reason)

/// An activation that the owner's account has yet to confirm. A new password may have been reported
/// before the activation arrived, so nothing is delivered meanwhile.
struct epoch_check {
  std::uint64_t epoch;   ///< see `user::sign_in_state`
  std::uint64_t number;  ///< tells apart the answers to several checks
};
RESALEHUB_DESCRIBE(epoch_check, epoch, number)

struct state {
  webhook_endpoint::details details;
  webhook_endpoint::phase phase = phase::absent;
  user_id owner;
  request_id creating_request;
  log_cursor cursor;
  std::map<std::uint64_t, delivery> open;  ///< by the `seq` of the event
  instant throttled_until;                 ///< no attempt starts before this time
  std::uint64_t version = 0;
  std::uint64_t version_for_clients = 0;  ///< does not count the progress of deliveries
  since_format<10, epoch_check> unconfirmed = {};
};
RESALEHUB_DESCRIBE(state, details, phase, owner, creating_request, cursor, open, throttled_until,
                   version, version_for_clients, unconfirmed)

// -- commands of the owner: the reply is the view -------------------------------------------------

/// The reply waits for the subscription, so the endpoint misses no event after it.
struct create {
  webhook_endpoint::settings settings;
  /// Of the owner's credentials while the caller's session was valid. If they have changed since,
  /// the endpoint disables itself before its first delivery.
  since_format<10, std::uint64_t> epoch = {};
};
struct update {
  partial<settings> changes;
};
//! Replaces the secret that signs an endpoint's deliveries.
struct rotate_secret {
  //! The seconds for which the previous secret also signs; one day by default. Use 0 if it has
  //! leaked.
  std::optional<bounded_integer<0, 7 * 86'400>> overlap_s;
};
struct ping {};
struct redeliver {
  delivery stored;  ///< as the gateway has read it from its row
};
//! A range of your events to deliver again.
struct replay {
  bounded_integer<1, 1'000'000'000'000> from;  //!< The `seq` of the first event.
  bounded_integer<1, 1'000'000'000'000> to;    //!< The `seq` of the last event, inclusive.
};
/// Also retries the waiting deliveries at once.
struct enable {
  since_format<10, std::uint64_t> epoch = {};  ///< see `create`
};
struct disable {};
struct delete_ {};
/// Sent by the endpoint's timer.
struct retry {
  instant due;
};
RESALEHUB_DESCRIBE(create, settings, epoch)
RESALEHUB_DESCRIBE(enable, epoch)
RESALEHUB_DESCRIBE(update, changes)
RESALEHUB_DESCRIBE(rotate_secret, overlap_s)
RESALEHUB_DESCRIBE(redeliver, stored)
RESALEHUB_DESCRIBE(replay, from, to)
RESALEHUB_DESCRIBE(retry, due)

// -- events ---------------------------------------------------------------------------------------

struct created {
  endpoint_id id;
  user_id owner;
  webhook_endpoint::settings settings;
  request_id request;
  instant at;
};
struct updated {
  partial<settings> changes;
};
struct secret_rotated {
  instant previous_expires_at;
};
struct pinged {};
struct enabled {};
struct started_failing {};
struct recovered {};
struct disabled {
  disabled_reason reason;
};
struct deleted {};
struct throttled {
  instant until;
};
struct cursor_moved {
  log_cursor cursor;
};
struct delivery_changed {
  webhook_endpoint::delivery delivery;
};
/// These events were deleted from the event log before the endpoint read them.
struct events_missed {
  seq_range range;
};
struct epoch_check_began {
  epoch_check check;
};
struct epoch_check_ended {};
using event = std::variant<created, updated, secret_rotated, pinged, enabled, started_failing,
                           recovered, disabled, deleted, throttled, cursor_moved, delivery_changed,
                           events_missed, epoch_check_began, epoch_check_ended>;
RESALEHUB_DESCRIBE(epoch_check_began, check)
RESALEHUB_DESCRIBE(created, id, owner, settings, request, at)
RESALEHUB_DESCRIBE(updated, changes)
RESALEHUB_DESCRIBE(secret_rotated, previous_expires_at)
RESALEHUB_DESCRIBE(disabled, reason)
RESALEHUB_DESCRIBE(throttled, until)
RESALEHUB_DESCRIBE(cursor_moved, cursor)
RESALEHUB_DESCRIBE(delivery_changed, delivery)
RESALEHUB_DESCRIBE(events_missed, range)

/// The data of the public events.
struct event_data {
  std::string url;  ///< only scheme and host, because the rest may contain a token
};
RESALEHUB_DESCRIBE(event_data, url)

// -- queries --------------------------------------------------------------------------------------

struct read {};  ///< Sent by the owner.

//! A URL to which the events of your account are posted.
struct view {
  webhook_endpoint::details details;
  //! `failing` after a failed attempt, while deliveries are retried. Events wait while the endpoint
  //! is `disabled`.
  phase status;
  //! Counts the deliveries that have neither succeeded nor been given up. Beyond 50, new events
  //! wait uncounted.
  std::uint64_t open_deliveries;
  bool is_replaying;  //!< True while events of a replay have yet to become deliveries.
  //! The key that verifies `webhook-signature`. Null except in the response to the creation or a
  //! rotation.
  std::optional<std::string> secret;
  std::uint64_t version;  //!< For `If-Match`. The progress of deliveries does not change it.
  //! Your possible actions in this `status`, such as `update` or `rotate_secret`.
  std::vector<std::string> allowed_actions;
};
RESALEHUB_DESCRIBE(view, details, status, open_deliveries, is_replaying, secret, version,
                   allowed_actions)

RESALEHUB_PROTOCOL(endpoint_id, view,
                   command_list<client_reply<view, create, update, rotate_secret, ping, redeliver,
                                             replay, enable, disable, delete_>,
                                no_reply<retry, receive_events, receive_answer, erase_person>>,
                   query_list<client_reply<view, read>>)

}  // namespace resalehub::webhook_endpoint
