#pragma once
/// The limits of an entity host, and the interfaces through which it reaches the clock, the random
/// generator, other entities and external services. The node owns the objects that
/// implement these interfaces; they outlive the node's partitions.

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <string>

#include "actors/entity/entity_kind.hpp"
#include "actors/entity/operating_record.hpp"
#include "actors/entity/retention_times.hpp"
#include "actors/runtime/host/clock_guard.hpp"
#include "actors/runtime/host/disk_space.hpp"
#include "actors/runtime/partition_map.hpp"
#include "actors/runtime/request.hpp"
#include "base/ports.hpp"

namespace resalehub {

/// Limits of one partition. The members without a default value are set from the options of the
/// node, by `node_options_of`.
struct host_limits {
  std::size_t memory_bytes;  ///< estimated memory for the loaded entities
  std::size_t pending_requests_max;
  /// Limit on concurrent deliveries to each entity kind; the same limit holds for concurrent calls
  /// of each external service.
  std::size_t outbox_in_flight;
  std::size_t chain_steps_max;    ///< deliveries and answers that one log entry decides at once
  milliseconds retry_join_wait;   ///< a retry waits this long for the running first attempt
  milliseconds fan_out_interval;  ///< between two rounds of the fan-out (partition_feed.hpp)
  std::size_t batch_bytes_max = 1u << 20;  ///< size limit for one log entry
  /// One log entry erases at most this many expired idempotency records.
  std::size_t idempotency_records_erased_max = 4096;
  milliseconds delivery_deadline{10000};  ///< time limit for one attempt of a delivery
  milliseconds retry_min{50};             ///< backoff between two attempts of a delivery
  milliseconds retry_max{30000};
  std::size_t move_step_bytes = 256u << 10;  ///< a split or merge reads this many bytes at once
  /// Its copy starts again if the target lags behind by more bytes than this.
  std::size_t move_backlog_bytes_max = 64u << 20;
  retention_times retention = {};
  std::size_t fill_step_entities = 512;  ///< in one step of the sweep that fills in the totals
  /// The data formats that have added figures or indexes, the oldest first.
  std::vector<std::uint32_t> filled_formats = {first_figures_format};
};

struct runtime_metrics;
class request_gate;

struct host_ports {
  clock_port* clock = nullptr;
  entropy_port* entropy = nullptr;
  entity_router* entities = nullptr;
  push_sink* pushes = nullptr;  ///< receives pushes for clients; if null, they are dropped
  /// Returns the kind of entity whose ids have this prefix, or null if it is unknown.
  std::function<const entity_kind*(kind_prefix)> kinds;
  index_rule_lookup index_rules = nullptr;
  /// The external services, by the port name that a `call_port` effect uses.
  std::map<std::string, external_port*> external_ports;
  const shared_partition_map* map = nullptr;
  runtime_metrics* metrics = nullptr;
  /// The current level of free disk space. If null, the host assumes that there is enough.
  const std::atomic<disk_space_level>* disk_space = nullptr;
  market_parts parts = {};
  const settings_source* settings = nullptr;  ///< see `context::settings`
  const clock_guard* guard = nullptr;  ///< the same object as `clock`; null: `clock` is trusted
  const std::atomic<operating_pointer>* operations = nullptr;  ///< the node replaces it
  request_gate* gate = nullptr;
};

/// Returns null in a test without a node.
inline operating_pointer operations_of(const host_ports& ports) {
  return ports.operations ? ports.operations->load() : nullptr;
}

/// Returns the time by which money moves and data is deleted: see `clock_guard::earliest`.
inline instant earliest_time(const host_ports& ports) {
  return ports.guard ? ports.guard->earliest() : ports.clock->now();
}

inline clock_state state_of_clock(const host_ports& ports) {
  return ports.guard ? ports.guard->state() : clock_state::right;
}

/// Returns true if the disk is at this level or has more free space.
inline bool has_disk_space(const host_ports& ports, disk_space_level at_least) {
  return !ports.disk_space || ports.disk_space->load(std::memory_order_relaxed) <= at_least;
}

}  // namespace resalehub
