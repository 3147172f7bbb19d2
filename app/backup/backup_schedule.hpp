#pragma once
/// Takes the scheduled backups, on a thread of its own. Every node has a schedule, and the one that
/// leads partition 0 acts. Backups are due at multiples of backup.interval_ms, so that the default
/// gives one for every full minute. The main thread calls these functions.

#include <future>
#include <thread>

#include "cluster/node/node.hpp"
#include "config/options.hpp"

namespace resalehub {

/// Returns true if the options ask for scheduled backups.
bool has_backup_schedule(const options& set);

class backup_schedule {
 public:
  /// The arguments must outlive the schedule.
  backup_schedule(const options& set, entropy_port& entropy) : options_(set), entropy_(entropy) {}
  ~backup_schedule() { stop(); }

  const metric_list& metrics() const { return metrics_; }
  /// Does nothing without `has_backup_schedule`. The node must run until `stop`.
  void start(node& running, std::string admin_address);
  /// Interrupts a running backup, and waits for the thread.
  void stop();

 private:
  void run(node& running, const std::string& admin_address);
  bool may_back_up(node& running, instant due) const;
  void back_up(node& running, const std::string& admin_address, instant due);
  bool pause(milliseconds time) const;

  const options& options_;
  entropy_port& entropy_;
  metric_list metrics_;
  computed_gauge interval_{metrics_, "resalehub_backup_interval_seconds",
                           "Time between two scheduled backups; 0 if this node schedules none.",
                           [this] {
                             const auto interval = options_.backup_interval_ms->count();
                             return has_backup_schedule(options_) ? (interval + 999) / 1000 : 0;
                           }};
  counter failures_{metrics_, "resalehub_backup_failures_total",
                    "Scheduled backups that have failed."};
  gauge rolled_back_{metrics_, "resalehub_data_older_than_backup",
                     "1 if a backup of this process has lacked changes of an earlier one."};
  std::promise<void> stop_;
  std::future<void> stopped_ = stop_.get_future();
  std::thread thread_;
};

}  // namespace resalehub
