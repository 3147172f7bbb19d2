#pragma once
/// Translates decisions and responses into rows of the state store, as part of a log entry. Called
/// by the entity host. Pure functions except for `read_idempotency_record`, which reads the disk.

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "actors/runtime/host/entity_actor.hpp"
#include "actors/runtime/host/entity_cache.hpp"
#include "actors/runtime/host/idempotency_days.hpp"
#include "actors/runtime/host/open_histories.hpp"
#include "actors/runtime/stored_rows.hpp"
#include "storage/state_store.hpp"
#include "storage/write_list.hpp"

namespace resalehub {

/// The deliveries, timers and pushes that the entity host starts when a batch of decisions is
/// committed.
struct post_commit_effects {
  std::vector<outgoing_delivery> deliveries;
  std::vector<push> pushes;
  instant earliest_timer{INT64_MAX};
  std::uint64_t last_feed_seq = 0;  ///< the fan-out may send the public events up to this one
};

/// Returns the request id of the delivery with this outbox key. It is a hash of the key, except for
/// the first four bytes: they carry the sender's version to the receiver. `cluster recover` can
/// make a sender use a key again, so since data format 9 the hash covers the command, too.
request_id delivery_request_id(std::string_view key, const queued_send& delivery);
/// Returns `stored_commit::cause` for the decision on this request.
std::uint32_t cause_of(const request_envelope& request);

/// Returns the day of the decision if its entity can be deleted, and otherwise 0. An id that is
/// used again starts at version 1, so the day keeps its outbox numbers from repeating.
std::uint32_t day_in_outbox_numbers(const entity_response& response, const host_ports& ports);

struct commit_context {
  keys::partition_number partition;
  entity_id by;               ///< the caller of the command
  std::uint32_t cause;        ///< see stored_commit
  std::uint64_t random_bits;  ///< makes the keys of deliveries unique if the decision has no events
  std::uint32_t day;          ///< see `day_in_outbox_numbers`
  std::string fired_timer;    ///< name of the timer that sent the command; empty if none did
  const retention_rule* retention;  ///< of the entity's kind
  std::uint32_t format;             ///< of the cluster
};

/// Adds the events, snapshot, index rows and timers of the decision in `response` to `rows` or
/// `histories`, and returns its deliveries, which the caller must carry out or store. Updates the
/// list of timers in `slot`. Moves the contents out of `response`.
[[nodiscard]] std::vector<outgoing_delivery> write_decision(const commit_context& context,
                                                            entity_response& response,
                                                            cached_entity& slot, write_list& rows,
                                                            open_histories& histories,
                                                            post_commit_effects& effects);

/// Stores the response to a request, so that retries get the same response. The record is stored
/// under `day`. If the response is in a row of its own, the record only refers to that
/// row.
void write_idempotency_record(keys::partition_number partition, std::uint32_t day,
                              const request_id& request, idempotency_record record,
                              std::uint32_t format, write_list& rows);
/// Returns the first record that exists under one of the keys. A response in a row of its own is
/// copied into the record; `row` stays set only if that row is missing.
std::optional<idempotency_record> read_idempotency_record(
    const state_store& store, keys::partition_number partition,
    const std::vector<std::string>& possible_keys);

/// The indexes whose rows a batch changes.
struct written_indexes {
  std::vector<std::size_t> hashes;
  bool has_range = false;  ///< an erased range may cover any index

  bool may_contain(std::string_view index) const;
};

/// Adds the puts and erasures in `rows`, and the bytes of their keys and values, to the metrics.
written_indexes count_rows(const write_list& rows, runtime_metrics* metrics);

}  // namespace resalehub
