#pragma once
/// The partitions of a single node with the production runtime and storage, but without threads,
/// sockets and real time: the test advances the clock, and `crash()` loses all unsynced data. Use
/// tally_fixture.hpp or marketplace_fixture.hpp, which are built on it; for several nodes use
/// tests/simulation/kit/test_cluster.hpp. One thread.

#include <atomic>
#include <caf/actor_system.hpp>
#include <caf/actor_system_config.hpp>
#include <caf/scheduler/test_coordinator.hpp>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "actors/market/settings_copy.hpp"
#include "actors/runtime/runtime_metrics.hpp"
#include "cluster/node/node_settings.hpp"
#include "cluster/node/partition_actor.hpp"
#include "storage/applier.hpp"
#include "storage/log_store.hpp"
#include "storage/log_writer.hpp"
#include "tests/support/crash_test_env.hpp"

namespace resalehub::testing {

class test_clock final : public clock_port {
 public:
  instant at{1'770'000'000'000};
  instant now() const override { return at; }
  std::int64_t monotonic_us() const override { return at.unix_ms * 1000; }
};

/// A seeded random generator (splitmix64).
class test_entropy final : public entropy_port {
 public:
  explicit test_entropy(std::uint64_t seed) : state_(seed) {}
  std::uint64_t next() override;
  void fill_with_random_bytes(void* bytes, std::size_t count) override;

 private:
  std::uint64_t state_;
};

struct simulated_node_options {
  std::uint64_t seed = 1;
  std::uint32_t partitions = 4;
  host_limits limits = node_options_of(options{}).actors.limits;
  const market::settings_copy* settings = nullptr;  ///< null: the rules see no settings
};

class simulated_node : public entity_router {
 public:
  using kinds_lookup = std::function<const entity_kind*(kind_prefix)>;
  simulated_node(kinds_lookup kinds, simulated_node_options options = {});
  ~simulated_node() override;

  void send(request_envelope request) override;
  void list(scan request) override;
  std::uint32_t cluster_format() const override { return format; }

  /// Sends a request and runs the node until the response arrives. Returns nothing if the node has
  /// nothing left to do before that.
  std::optional<result<answer>> response_to(request_envelope request);
  /// Returns the rows of an index in the partition of this slot.
  std::vector<listed_row> rows_of(const std::string& index, slot_number slot,
                                  const std::string& from = {}, std::uint32_t limit = 10000);
  /// Returns the number of rows in a column family.
  std::size_t rows_stored(family column_family) const;
  const state_store& state() const;

  void start();     ///< opens the stores and starts the actors
  void crash();     ///< ends the node; unsynced writes may be lost
  bool step();      ///< runs one message, sync, read or applier round; false if there is none
  void run();       ///< runs until there is nothing to do
  void run_disk();  ///< runs the log writer and the applier only
  void advance(milliseconds time);  ///< moves the clock in ticks of 100 ms and runs the node
  std::uint64_t commits() const { return counters.commits.load(); }
  std::uint32_t partitions() const { return options_.partitions; }

  test_clock clock;
  test_entropy entropy;
  runtime_metrics counters;
  std::map<std::string, external_port*> external_ports;
  std::vector<push> pushed;
  std::uint32_t format = data_format;  ///< of the cluster
  bool reads_stalled = false;          ///< while true, no read of the state store runs

 private:
  struct running_node;
  test_entropy step_order_;
  kinds_lookup kinds_;
  simulated_node_options options_;
  std::unique_ptr<crash_test_env> env_;
  std::unique_ptr<running_node> node_;
};

}  // namespace resalehub::testing
