#pragma once
/// Takes the scheduled backups, on a thread of its own. Every node has a schedule, and the one that
/// leads partition 0 acts. Backups are due at multiples of backup.interval_ms, so that the default
/// takes one each minute unless nothing has changed. The schedule follows changed options. The
/// main thread starts and stops it; any thread may call the other functions.

#include <condition_variable>
#include <mutex>
#include <thread>

#include "app/backup/backup_writer.hpp"
#include "cluster/node/node.hpp"
#include "config/current_options.hpp"
#include "gateway/providers/call_evidence.hpp"
#include "gateway/routing/backup_state.hpp"

namespace resalehub {

/// Returns true if the options ask for scheduled backups.
bool has_backup_schedule(const options& set);
/// Returns the age of the newest backup from which the next one is overdue.
milliseconds scheduled_backup_age_max(const options& set);
/// Returns `latest_backup::note_interval`.
milliseconds idle_note_interval(const options& set);

class backup_schedule {
 public:
  /// The schedule's results since the node's start, or the last change of the options backup.*.
  struct status {
    instant since = {};
    bool has_written = false;
    instant succeeded_at = {};
    std::optional<backup_failure> failure = {};  ///< of its last attempt
  };

  /// The arguments must outlive the schedule.
  backup_schedule(const current_options& current, entropy_port& entropy)
      : current_(current), entropy_(entropy) {}
  ~backup_schedule() { stop(); }

  const metric_list& metrics() const { return metrics_; }
  /// The node must run until `stop`.
  void start(node& running, std::string admin_address);
  /// Call it after a change of the options, so that a new location gets its first backup at once.
  void wake();
  status read_status() const;
  /// Interrupts a running backup, and waits for the thread.
  void stop();

  call_evidence attempts;

 private:
  void run(node& running, const std::string& admin_address);
  /// Returns true if the options backup.* have changed.
  bool follow_options(instant now);
  bool may_back_up(node& running, instant due) const;
  void back_up(node& running, const std::string& admin_address, instant due);
  void back_up_to_old_location(node& running, const std::string& admin_address);
  bool is_location_verified(const clock_port& clock);
  /// Returns false at once if the schedule is stopped, or the options backup.* have changed.
  bool pause(milliseconds time);

  const current_options& current_;
  const options* options_ = &current_.get();  ///< those that the thread follows
  const options* old_location_ = nullptr;     ///< gets backups until its successor is verified
  entropy_port& entropy_;
  latest_backup latest_{idle_note_interval(*options_)};
  metric_list metrics_;
  computed_gauge interval_{metrics_, "resalehub_backup_interval_seconds",
                           "Time between two scheduled backups; 0 if this node schedules none.",
                           [this] {
                             const auto& set = current_.get();
                             const auto interval = set.backup_interval_ms->count();
                             return has_backup_schedule(set) ? (interval + 999) / 1000 : 0;
                           }};
  counter failures_{metrics_, "resalehub_backup_failures_total",
                    "Scheduled backups that have failed."};
  gauge rolled_back_{metrics_, "resalehub_data_older_than_backup",
                     "1 if a backup of this process has lacked changes of an earlier one."};
  mutable std::mutex mutex_;  ///< guards `status_`, and the conditions of `woken_`
  status status_;
  std::atomic<bool> is_stopped_{false};
  std::condition_variable woken_;
  std::thread thread_;
};

/// Returns why the last scheduled backup of the node in `data_dir` has failed, or nothing if it has
/// succeeded. Another process may call this, also while the node is stopped.
std::optional<backup_failure> read_last_backup_failure(const options& set);

}  // namespace resalehub
