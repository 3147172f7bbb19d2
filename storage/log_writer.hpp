#pragma once
/// Writes the Raft logs of all groups. Replicas submit appends from their actors' threads; the
/// writer stores everything that was submitted during the previous sync with one batch and one
/// sync, and reports which appends are durable. `submit` may be called from any thread and never
/// waits for the disk. The appends of one group are written in their order.

#include <functional>
#include <memory>
#include <vector>

#include "config/metric.hpp"
#include "storage/log_store.hpp"

namespace resalehub {

struct durable_append_notice {
  group_number group = 0;
  std::uint64_t ready = 0;
};

/// Receives the appends that have become durable, except those with `ready` 0. The writer's thread
/// calls it once per batch.
using durable_callback = std::function<void(std::vector<durable_append_notice>)>;

class log_writer {
 public:
  virtual ~log_writer() = default;
  virtual void submit(log_append append) = 0;
};

/// Counters of everything that the log writer has written since it was created.
struct log_writer_metrics {
  metric_list all;
  counter syncs{all, "resalehub_log_syncs_total", "Syncs of the replicated logs to disk."};
  counter appends{all, "resalehub_log_appends_total",
                  "Writes to the logs; one sync covers those of several partitions."};
  counter entries{all, "resalehub_log_entries_total", "Log entries that were written."};
  counter bytes{all, "resalehub_log_bytes_total", "Size of these log entries."};
};

/// A log writer with its own thread. Its destructor writes everything submitted, reports it, and
/// stops the thread.
class threaded_log_writer : public log_writer {
 public:
  virtual const log_writer_metrics& metrics() const = 0;
};
std::unique_ptr<threaded_log_writer> make_log_writer(log_store& store, durable_callback on_durable);

/// A log writer without a thread, for tests and the simulator, which decide when a batch is
/// written. All calls come from one thread. Its destructor drops what is queued, as a crash would.
class inline_log_writer : public log_writer {
 public:
  /// Writes everything queued and calls the callback before it returns. Returns false if nothing
  /// was queued.
  virtual bool run_once() = 0;
  virtual bool idle() const = 0;
  virtual const log_writer_metrics& metrics() const = 0;
};
std::unique_ptr<inline_log_writer> make_inline_log_writer(log_store& store,
                                                          durable_callback on_durable);

}  // namespace resalehub
