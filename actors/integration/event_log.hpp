#pragma once
/// The public events that concern one account, numbered 1, 2, 3, ... in the order of their arrival.
/// The partitions send them from their feeds (actors/runtime/feed/partition_feed.hpp). The log
/// stores them as rows (actors/ports/event_rows.hpp), and passes them on to its subscribers as the
/// command `receive_events`. Deliveries are not ordered, so the next ones start when all are
/// answered: a subscriber must answer at once, whatever it does with the events.

#include <map>

#include "actors/ports/event_rows.hpp"

namespace resalehub::event_log {

/// Returns the channel on which the log announces that it has grown.
std::string channel_of(const user_id& account);

/// When this many events wait for the subscribers, the log refuses new ones with `overloaded`.
inline constexpr std::size_t waiting_events_max = 1'000;
inline constexpr std::size_t subscribers_max = 32;

// -- state ----------------------------------------------------------------------------------------

BOOST_DEFINE_ENUM_CLASS(phase, active)

struct state {
  std::uint64_t last_seq = 0;
  /// For each partition, the position in its feed of the last event that came from there.
  std::map<std::uint16_t, std::uint64_t> positions;
  std::map<entity_id, std::vector<std::string>> subscribers;  ///< with their patterns of types
  std::uint64_t unanswered = 0;               ///< number of running deliveries to subscribers
  personal<std::vector<feed_event>> waiting;  ///< the events for subscribers that arrived meanwhile
  bool is_closed = false;  ///< the account is deleted, so events are acknowledged and dropped
  std::uint64_t version = 0;
};
RESALEHUB_DESCRIBE(state, last_seq, positions, subscribers, unanswered, waiting, is_closed, version)

// -- commands: the reply is empty -----------------------------------------------------------------

/// Sent by an entity of the account's slot. From now on it receives the events that match `types`
/// (`matches_event_type`). Refused with limit_exceeded beyond `subscribers_max`.
struct subscribe {
  std::vector<std::string> types;
};
struct unsubscribe {};
RESALEHUB_DESCRIBE(subscribe, types)

// -- events ---------------------------------------------------------------------------------------

struct appended {
  std::uint16_t partition;
  std::uint64_t position;
  std::uint64_t last_seq;
};
struct queued {
  personal<std::vector<feed_event>> events;
};
/// The new and the waiting events were sent to this many subscribers.
struct forwarded {
  std::uint64_t deliveries;
};
struct delivered {};
struct subscribed {
  entity_id subscriber;
  std::vector<std::string> types;
};
struct unsubscribed {
  entity_id subscriber;
};
struct closed {};
using event =
    std::variant<appended, queued, forwarded, delivered, subscribed, unsubscribed, closed>;
RESALEHUB_DESCRIBE(appended, partition, position, last_seq)
RESALEHUB_DESCRIBE(queued, events)
RESALEHUB_DESCRIBE(forwarded, deliveries)
RESALEHUB_DESCRIBE(subscribed, subscriber, types)
RESALEHUB_DESCRIBE(unsubscribed, subscriber)

// -- queries --------------------------------------------------------------------------------------

struct read_last_seq {};  ///< Sent by the account's user.

RESALEHUB_PROTOCOL(
    event_log_id, void,
    command_list<no_reply<append_events, subscribe, unsubscribe, receive_answer, erase_person>>,
    query_list<internal_reply<std::uint64_t, read_last_seq>>)

}  // namespace resalehub::event_log
