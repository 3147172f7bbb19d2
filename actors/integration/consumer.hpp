#pragma once
/// A durable consumer: how far a service outside of the program has processed the feed of each
/// partition (docs/api/events.md). Its members lease events, process them, and acknowledge the
/// lease. A partition is leased to one member at a time, which keeps its events in order.
///
/// The entity stores only positions. The gateway reads the events
/// (gateway/api/integration/consumers.cpp), so a consumer that falls behind costs nothing.

#include <optional>
#include <span>

#include "actors/entity/entity.hpp"
#include "actors/entity/ids.hpp"
#include "actors/ports/event_rows.hpp"

namespace resalehub::consumer {

using consumer_id = id<kind_prefix{"csm"}.packed>;
/// All consumers have this slot, so that their lists are always up to date.
inline constexpr slot_number shared_slot = 0;
consumer_id derive_id(std::string_view name);

/// The values of both indexes are JSON: a `definition`, and a `dead_letter_view`.
inline constexpr std::string_view consumers_index = "consumers";
/// The keys start with the consumer's name and a zero byte.
inline constexpr std::string_view dead_letters_index = "dead_letters";

/// When the list is full, a failing event is retried without limit and blocks its partition.
inline constexpr std::size_t dead_letters_max = 1'000;
inline constexpr milliseconds backoff_max{300'000};

struct definition {
  std::string name;
  std::vector<std::string> types;  ///< patterns; empty: all events
  milliseconds lease_ms;
  milliseconds
      backoff_ms;  ///< after the first failure of an event; it doubles with each further one
  std::uint32_t attempts_max;
};
RESALEHUB_DESCRIBE_GROUP(definition, name, types, lease_ms, backoff_ms, attempts_max)

/// The events of a partition with `after` < seq <= `until`.
struct range {
  std::uint16_t partition;
  std::uint64_t after;
  std::uint64_t until;
};
struct failure {
  std::uint16_t partition;
  std::uint64_t seq;
  text<0, 200, text_form::paragraph> error;
};
RESALEHUB_DESCRIBE(range, partition, after, until)
RESALEHUB_DESCRIBE_GROUP(failure, partition, seq, error)

// -- state ----------------------------------------------------------------------------------------

BOOST_DEFINE_ENUM_CLASS(phase, absent, active)

struct progress {
  std::uint64_t position = 0;        ///< all events up to here are acknowledged or dead letters
  std::uint32_t failures = 0;        ///< of the event after `position`
  std::uint64_t lease = 0;           ///< the latest lease; later leases have greater numbers
  std::optional<range> leased = {};  ///< empty once that lease is acknowledged
  instant available_at = {};         ///< the end of the lease or of the backoff
};
struct dead_letter {
  consumer::failure failure;
  instant failed_at;
  bool is_redriven;  ///< the event waits for one more attempt
};
RESALEHUB_DESCRIBE(progress, position, failures, lease, leased, available_at)
RESALEHUB_DESCRIBE_GROUP(dead_letter, failure, failed_at, is_redriven)

struct state {
  consumer::phase phase = phase::absent;
  consumer::definition definition = {};
  std::vector<progress> partitions;
  std::vector<dead_letter> dead_letters;  ///< those of one partition are in the order of the feed
  std::uint64_t version = 0;
};
RESALEHUB_DESCRIBE(state, phase, definition, partitions, dead_letters, version)

/// A partition that a split has added is in the state only after its first lease.
progress progress_in(const state& s, std::size_t partition);

/// Returns the `seq` up to which the barriers of a feed that ends at `last_seq` let it be leased.
std::uint64_t limit_by_barriers(const state& s, std::uint64_t last_seq,
                                const std::vector<feed_barrier>& barriers);

/// Chooses at most `limit` events for the next lease. `last_seqs` has the end of each partition's
/// feed. The partitions that have waited longest come first.
std::vector<range> plan_lease(const state& s, std::span<const std::uint64_t> last_seqs,
                              std::uint64_t limit, instant now);

// -- commands of the gateway: the reply is empty unless stated otherwise --------------------------

/// Creates the consumer at the start of the feed, or changes its definition. The reply is the
/// definition.
struct define {
  consumer::definition definition;
  std::uint32_t partitions;
  /// For each partition, the last deleted event, after which a new consumer starts. It may be empty
  /// if no event was deleted.
  std::vector<std::uint64_t> starts = {};
};
/// The reply is the `leased` with those ranges that no other member has taken meanwhile.
struct take_lease {
  std::vector<range> ranges;
};
/// Acknowledges the events of a lease, in each partition up to its first failure. A late
/// acknowledgement counts for the partitions that were not leased again; if there are none, it is
/// refused with lease_lost.
struct acknowledge {
  std::uint64_t lease;
  std::optional<std::vector<failure>> failures = {};
};
/// Sets the position of every partition and ends all leases.
struct replay {
  std::vector<std::uint64_t> positions;
};
struct redrive {};
struct discard_dead_letters {};
struct remove {};
RESALEHUB_DESCRIBE(define, definition, partitions, starts)
RESALEHUB_DESCRIBE(take_lease, ranges)
RESALEHUB_DESCRIBE(acknowledge, lease, failures)
RESALEHUB_DESCRIBE(replay, positions)

// -- events ---------------------------------------------------------------------------------------

struct defined {
  consumer::definition definition;
  std::uint32_t partitions;
};
struct leased {
  std::uint64_t lease;
  instant expires_at;
  std::vector<range> ranges;
  static constexpr bool changes_index_rows = false;
};
struct acknowledged {
  std::uint16_t partition;
  std::uint64_t position;
  static constexpr bool changes_index_rows = false;
};
struct retry_scheduled {
  std::uint16_t partition;
  instant at;
  static constexpr bool changes_index_rows = false;
};
struct dead_lettered {
  dead_letter letter;
};
struct dead_letter_processed {
  std::uint16_t partition;
  std::uint64_t seq;
};
struct redriven {};
struct dead_letters_discarded {};
struct replayed {
  std::vector<std::uint64_t> positions;
};
struct removed {};
using event =
    std::variant<defined, leased, acknowledged, retry_scheduled, dead_lettered,
                 dead_letter_processed, redriven, dead_letters_discarded, replayed, removed>;
RESALEHUB_DESCRIBE(defined, definition, partitions)
RESALEHUB_DESCRIBE(leased, lease, expires_at, ranges)
RESALEHUB_DESCRIBE(acknowledged, partition, position)
RESALEHUB_DESCRIBE(retry_scheduled, partition, at)
RESALEHUB_DESCRIBE(dead_lettered, letter)
RESALEHUB_DESCRIBE(dead_letter_processed, partition, seq)
RESALEHUB_DESCRIBE(replayed, positions)

// -- queries --------------------------------------------------------------------------------------

struct read_state {};  ///< Sent by the gateway.

struct dead_letter_view {
  std::string consumer;
  dead_letter letter;
};
RESALEHUB_DESCRIBE(dead_letter_view, consumer, letter)

RESALEHUB_PROTOCOL(
    consumer_id, definition,
    command_list<client_reply<definition, define>, internal_reply<leased, take_lease>,
                 no_reply<acknowledge, replay, redrive, discard_dead_letters, remove>>,
    query_list<internal_reply<state, read_state>>)

}  // namespace resalehub::consumer
