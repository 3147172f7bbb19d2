#pragma once
/// Measures how long the log writer of a node takes to make appends durable, and notices that its
/// disk hangs. The wait is counted in ticks, so a pause of the process does not look like a hanging
/// disk. Only the peer router calls `tick` and `take_mean_sync_us`; any thread may call the rest.

#include <atomic>
#include <functional>
#include <optional>
#include <string>

#include "base/ports.hpp"
#include "storage/log_writer.hpp"

namespace resalehub {

class write_watch final : public log_writer {
 public:
  /// From this wait on, the node is not ready, whatever the disks of its peers do.
  static constexpr milliseconds hanging_after{3000};
  /// After this wait, the node ends its process.
  static constexpr milliseconds failed_after{60'000};

  write_watch(const clock_port& clock, metric_list& metrics);

  /// Makes the writer to which `submit` passes the appends.
  void start(const std::function<std::unique_ptr<log_writer>(durable_callback)>& make_writer,
             durable_callback on_durable);
  void stop() { writer_.reset(); }
  void submit(log_append append) override;
  /// Makes a sync without any change, unless one is running.
  void probe();

  void tick(milliseconds length);
  /// Returns nothing if no sync has ended since the last call.
  std::optional<std::int64_t> take_mean_sync_us();
  /// Returns for how long appends have been pending without one becoming durable.
  milliseconds wait() const { return wait_; }
  bool is_hanging() const { return wait() >= hanging_after; }
  bool has_failed() const { return wait() >= failed_after; }

 private:
  void on_synced(std::size_t appends);

  const clock_port& clock_;
  labelled_durations metric_;
  duration_histogram& durations_ = metric_.at({});
  std::atomic<milliseconds> wait_{};
  std::atomic<std::size_t> pending_{0};
  std::atomic<std::int64_t> sync_began_us_{0};
  std::atomic<std::int64_t> syncs_{0};
  std::int64_t syncs_at_last_tick_ = 0;
  std::int64_t taken_syncs_ = 0;
  std::int64_t taken_us_ = 0;
  std::unique_ptr<log_writer> writer_;  // declared last, because its thread uses the other members
};

/// Returns a text such as "n2: a write has waited 12 s".
std::string describe_write_wait(const std::string& node_name, milliseconds wait);

}  // namespace resalehub
