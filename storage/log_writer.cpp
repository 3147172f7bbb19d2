#include "storage/log_writer.hpp"

#include "base/this_thread.hpp"

#include <thread>

#include "storage/work_queue.hpp"

namespace resalehub {
namespace {

/// Writes one batch and reports it. Both log writers use it: log_writer_thread and
/// manual_log_writer.
class log_batch_writer {
 public:
  log_batch_writer(log_store& store, durable_callback on_durable)
      : store_(store), on_durable_(std::move(on_durable)) {}

  void run(const std::vector<log_append>& taken) {
    store_.append(taken);
    update_metrics(taken);
    std::vector<durable_append_notice> reached;
    reached.reserve(taken.size());
    for (const auto& append : taken)
      if (append.ready != 0) reached.push_back({append.group, append.ready});
    if (!reached.empty()) on_durable_(std::move(reached));
  }

  const log_writer_metrics& metrics() const { return metrics_; }

 private:
  void update_metrics(const std::vector<log_append>& taken) {
    std::uint64_t entries = 0;
    std::uint64_t bytes = 0;
    for (const auto& append : taken) {
      entries += append.entries.size();
      for (const auto& entry : append.entries) bytes += entry.data ? entry.data->size() : 0;
    }
    metrics_.syncs.fetch_add(1, std::memory_order_relaxed);
    metrics_.appends.fetch_add(taken.size(), std::memory_order_relaxed);
    metrics_.entries.fetch_add(entries, std::memory_order_relaxed);
    metrics_.bytes.fetch_add(bytes, std::memory_order_relaxed);
  }

  log_store& store_;
  const durable_callback on_durable_;
  log_writer_metrics metrics_;
};

class log_writer_thread final : public threaded_log_writer {
 public:
  log_writer_thread(log_store& store, durable_callback on_durable)
      : round_(store, std::move(on_durable)), thread_([this] { run(); }) {}

  ~log_writer_thread() override {
    queue_.close();
    thread_.join();
  }

  void submit(log_append append) override { queue_.add(std::move(append)); }
  const log_writer_metrics& metrics() const override { return round_.metrics(); }

 private:
  void run() {
    name_thread("log writer");
    use_batch_scheduling();
    std::vector<log_append> taken;
    while (queue_.take(taken)) {
      round_.run(taken);
      // Under load, the threads that wait for this core go first, and add to the next batch. If
      // none waits, this takes no time.
      for (int turn = 0; turn < 2 && queue_.has_work(); ++turn) std::this_thread::yield();
    }
  }

  log_batch_writer round_;
  work_queue<log_append> queue_;
  std::thread thread_;  // declared last, because the thread uses the other members
};

class manual_log_writer final : public inline_log_writer {
 public:
  manual_log_writer(log_store& store, durable_callback on_durable)
      : round_(store, std::move(on_durable)) {}

  void submit(log_append append) override { queued_.push_back(std::move(append)); }
  bool idle() const override { return queued_.empty(); }
  const log_writer_metrics& metrics() const override { return round_.metrics(); }

  bool run_once() override {
    if (queued_.empty()) return false;
    // Empty the queue first, because the callback may submit more appends during the round.
    const auto taken = std::exchange(queued_, {});
    round_.run(taken);
    return true;
  }

 private:
  log_batch_writer round_;
  std::vector<log_append> queued_;
};

}  // namespace

std::unique_ptr<threaded_log_writer> make_log_writer(log_store& store,
                                                     durable_callback on_durable) {
  return std::make_unique<log_writer_thread>(store, std::move(on_durable));
}

std::unique_ptr<inline_log_writer> make_inline_log_writer(log_store& store,
                                                          durable_callback on_durable) {
  return std::make_unique<manual_log_writer>(store, std::move(on_durable));
}

}  // namespace resalehub
