#pragma once
/// A workload simulates clients of one part of the product during a run, and checks their responses
/// and the final state. Each workload has a file of its own; workloads.hpp lists them. Most derive
/// from `client_workload`.
///
/// The scenario calls start(), then stop() when all faults have ended, waits for idle(), and calls
/// check(). One thread.

#include <functional>
#include <memory>
#include <string>

#include "base/money.hpp"
#include "tests/simulation/simulated_cluster.hpp"

namespace resalehub::simulation {

class workload {
 public:
  virtual ~workload() = default;
  /// Schedules the first actions of the clients.
  virtual void start() = 0;
  /// The clients begin no new actions.
  virtual void stop() = 0;
  /// No client waits for a response.
  virtual bool idle() const = 0;
  /// Reports violated invariants to the cluster. May send requests and let the cluster run.
  virtual void check() = 0;
};

/// How a patient client sends a request: it repeats it, each time through another node, until the
/// response is final or `timeout_ms` is over.
struct retry_policy {
  std::int64_t timeout_ms = 15'000;
  std::int64_t attempt_timeout_ms = 3'000;
  std::int64_t pause_ms = 100;
  machine_number machine = 0;  ///< send all attempts to this one; 0: to random ones
};
/// For the requests that prepare a workload: they must succeed, whatever faults occur.
constexpr retry_policy setup_retries{.timeout_ms = 300'000};
/// Longer than the longest retry delay of an outbox.
constexpr virtual_ns delivery_limit_ns = 45 * second_ns;
/// A page size that no list reaches.
constexpr std::uint32_t all_rows = 1'000'000;
inline const currency euro = *currency::from_text("EUR");

struct client_context {
  simulated_cluster& cluster;
  random_stream& random;
};
/// The callback gets nothing if no attempt had a final response: the request may have taken effect.
void send_with_retries(client_context client, resalehub::request_envelope request,
                       std::function<void(client_response)> on_response, retry_policy how = {});
void list_with_retries(client_context client, scan request,
                       std::function<void(client_rows)> on_rows, retry_policy how = {});

}  // namespace resalehub::simulation
