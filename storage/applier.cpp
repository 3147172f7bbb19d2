#include "storage/applier.hpp"

#include "base/bug.hpp"
#include "base/this_thread.hpp"

#include <atomic>
#include <deque>
#include <map>
#include <thread>
#include <utility>
#include <variant>

#include "storage/work_queue.hpp"

namespace resalehub {
namespace {

struct drop_request {
  keys::partition_number partition;
};
struct sync_request {};
struct round_request {
  std::function<void()> then;
};
using apply_work =
    std::variant<committed_entries, snapshot_chunk, drop_request, sync_request, round_request>;

/// Returns the bytes of the entries plus 1, so that entries without rows count as waiting, too.
std::size_t weight_of(const committed_entries& entries) {
  std::size_t bytes = 1;
  for (const auto& list : entries.lists) bytes += list->size();
  return bytes;
}

/// Processes the work that was queued for one round. Both appliers use it: applier_thread and
/// manual_applier.
class apply_work_processor {
 public:
  apply_work_processor(state_store& store, std::size_t sync_every_bytes, applied_callback applied)
      : store_(store), sync_every_bytes_(sync_every_bytes), on_applied_(std::move(applied)) {}

  /// Any thread calls this before it queues entries. Returns true if they make the round full.
  bool count_waiting(const committed_entries& entries) {
    return (waiting_bytes_ += weight_of(entries)) >= applier::round_bytes;
  }
  /// Returns true if entries are queued or being written. Any thread may call this.
  bool has_waiting_entries() const { return waiting_bytes_ > 0; }

  void run(std::vector<apply_work>& queued) {
    sync_requested_ = false;
    const bool syncs_first =
        has_bug(bug::synced_before_round) && unsynced_bytes_ + waiting_bytes_ >= sync_every_bytes_;
    if (syncs_first) store_.sync();
    for (auto& work : queued) std::visit([this](auto& one) { process(one); }, work);
    finish_round();
    for (const auto& then : std::exchange(after_round_, {})) then();
    if (syncs_first) report_sync();
    if (sync_requested_ || unsynced_bytes_ >= sync_every_bytes_) sync();
  }

  void sync() {
    if (unsynced_.empty()) return;
    store_.sync();
    report_sync();
  }

 private:
  using notice_map = std::map<keys::partition_number, applied_notice>;

  void report_sync() {
    unsynced_bytes_ = 0;
    for (auto& [partition, notice] : unsynced_) notice.state_synced = true;
    report_progress(unsynced_);
  }

  /// Only collects the entries. apply_pending_entries() then writes them in one batch.
  void process(committed_entries& entries) {
    const auto on_written = std::exchange(entries.on_written, {});
    pending_entries_.push_back(std::move(entries));
    if (!on_written) return;
    apply_pending_entries();
    on_written();
  }

  void process(const snapshot_chunk& chunk) {
    const bool is_last = chunk.last != 0;
    if (is_last) finish_round();
    else apply_pending_entries();
    store_.install_chunk(chunk);
    unsynced_bytes_ += chunk.rows.size();
    if (is_last) {
      unsynced_[chunk.partition] = make_applied_notice(chunk.partition);
      unsynced_[chunk.partition].chunks = 1;
      sync();
    } else {
      record_progress(chunk.partition);
      ++round_progress_[chunk.partition].chunks;
    }
  }

  void process(drop_request request) {
    finish_round();
    store_.drop_partition(request.partition);
    unsynced_[request.partition] = make_applied_notice(request.partition);
    sync();
  }

  void process(sync_request) { sync_requested_ = true; }

  void process(round_request& request) {
    if (request.then) after_round_.push_back(std::move(request.then));
  }

  void apply_pending_entries() {
    if (pending_entries_.empty()) return;
    store_.apply(pending_entries_);
    for (const auto& entries : pending_entries_) {
      record_progress(entries.partition);
      waiting_bytes_ -= weight_of(entries);
      for (const auto& list : entries.lists) unsynced_bytes_ += list->size();
    }
    pending_entries_.clear();
  }

  void finish_round() {
    apply_pending_entries();
    if (!round_progress_.empty()) report_progress(round_progress_);
  }

  applied_notice make_applied_notice(keys::partition_number partition) const {
    const auto position = store_.applied(partition);
    return {.partition = partition,
            .index = position.index,
            .term = position.term,
            .inconsistent_until = position.inconsistent_until};
  }

  void record_progress(keys::partition_number partition) {
    const auto notice = make_applied_notice(partition);
    const auto chunks = round_progress_[partition].chunks;
    unsynced_[partition] = round_progress_[partition] = notice;
    round_progress_[partition].chunks = chunks;
  }

  void report_progress(notice_map& progress) {
    std::vector<applied_notice> batch;
    batch.reserve(progress.size());
    for (const auto& [partition, notice] : progress) batch.push_back(notice);
    progress.clear();
    on_applied_(std::move(batch));
  }

  state_store& store_;
  const std::size_t sync_every_bytes_;
  const applied_callback on_applied_;
  std::vector<committed_entries> pending_entries_;
  std::atomic<std::size_t> waiting_bytes_{0};
  std::vector<std::function<void()>> after_round_;
  notice_map round_progress_;  ///< each partition's progress in this round, not yet reported
  notice_map unsynced_;        ///< each partition's progress since the last sync to disk
  std::size_t unsynced_bytes_ = 0;
  bool sync_requested_ = false;
};

/// Queues submissions and marks the urgent ones. Base of `applier_thread` and `manual_applier`.
template <class Interface, class Queue>
class queueing_applier : public Interface {
 public:
  queueing_applier(state_store& store, std::size_t sync_every_bytes, applied_callback applied)
      : round_(store, sync_every_bytes, std::move(applied)) {}

  void submit(committed_entries entries) override {
    const bool is_urgent =
        round_.count_waiting(entries) || entries.members || has_reader_.exchange(false);
    queue_.add(std::move(entries), is_urgent);
  }
  void submit(snapshot_chunk chunk) override { queue_.add(std::move(chunk)); }
  void drop_partition(keys::partition_number partition) override {
    queue_.add(drop_request{partition});
  }
  void hurry(std::function<void()> then) override {
    if (then) has_reader_ = true;
    if (round_.has_waiting_entries()) queue_.add(round_request{std::move(then)});
    else if (then) then();
  }
  void sync_now() override { queue_.add(sync_request{}); }

 protected:
  apply_work_processor round_;
  Queue queue_;

 private:
  /// True if a list or search has called `hurry` since the last entries. The next ones are urgent.
  std::atomic<bool> has_reader_{false};
};

class applier_thread final : public queueing_applier<applier, work_queue<apply_work>> {
 public:
  using queueing_applier::queueing_applier;

  ~applier_thread() override {
    queue_.close();
    thread_.join();
  }

 private:
  void run() {
    name_thread("applier");
    std::vector<apply_work> queued;
    while (queue_.take(queued, round_interval)) round_.run(queued);
    round_.sync();
  }

  std::thread thread_{[this] { run(); }};
};

/// Divides the partitions among one thread for each writer of the store.
class applier_threads final : public applier {
 public:
  applier_threads(state_store& store, std::size_t sync_every_bytes,
                  const applied_callback& applied) {
    while (threads_.size() < store.writers())
      threads_.emplace_back(store, sync_every_bytes / store.writers(), applied);
  }

  void submit(committed_entries entries) override {
    auto& thread = thread_of(entries.partition);
    thread.submit(std::move(entries));
  }
  void submit(snapshot_chunk chunk) override {
    auto& thread = thread_of(chunk.partition);
    thread.submit(std::move(chunk));
  }
  void drop_partition(keys::partition_number partition) override {
    thread_of(partition).drop_partition(partition);
  }
  void hurry(std::function<void()> then) override {
    if (then)
      then = [last = std::make_shared<std::function<void()>>(std::move(then)),
              left = std::make_shared<std::atomic<std::size_t>>(threads_.size())] {
        if (--*left == 0) (*last)();
      };
    for (auto& one : threads_) one.hurry(then);
  }
  void sync_now() override {
    for (auto& one : threads_) one.sync_now();
  }

 private:
  applier& thread_of(keys::partition_number partition) {
    return threads_[partition % threads_.size()];
  }

  std::deque<applier_thread> threads_;
};

struct manual_queue {
  template <class Work>
  void add(Work&& more, bool is_urgent = true) {
    work.emplace_back(std::forward<Work>(more));
    has_urgent_work = has_urgent_work || is_urgent;
  }
  std::vector<apply_work> work;
  bool has_urgent_work = false;
};

class manual_applier final : public queueing_applier<inline_applier, manual_queue> {
 public:
  using queueing_applier::queueing_applier;

  bool idle() const override { return queue_.work.empty(); }
  bool has_urgent_work() const override { return queue_.has_urgent_work; }

  bool run_once() override {
    if (idle()) return false;
    // Empty the queue first, because the callback may submit more work during the round.
    auto queued = std::exchange(queue_, {});
    round_.run(queued.work);
    return true;
  }
};

}  // namespace

std::unique_ptr<applier> make_applier(state_store& store, std::size_t sync_every_bytes,
                                      const applied_callback& applied) {
  return std::make_unique<applier_threads>(store, sync_every_bytes, applied);
}

std::unique_ptr<inline_applier> make_inline_applier(state_store& store,
                                                    std::size_t sync_every_bytes,
                                                    applied_callback applied) {
  return std::make_unique<manual_applier>(store, sync_every_bytes, std::move(applied));
}

}  // namespace resalehub
