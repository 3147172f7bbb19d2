#include "storage/applier.hpp"

#include "base/this_thread.hpp"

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
using apply_work = std::variant<committed_entries, snapshot_chunk, drop_request, sync_request>;

/// Processes the work that was queued for one round. Both appliers use it: applier_thread and
/// manual_applier.
class apply_work_processor {
 public:
  apply_work_processor(state_store& store, std::size_t sync_every_bytes, applied_callback applied)
      : store_(store), sync_every_bytes_(sync_every_bytes), on_applied_(std::move(applied)) {}

  void run(std::vector<apply_work>& queued) {
    sync_requested_ = false;
    for (auto& work : queued) std::visit([this](auto& one) { process(one); }, work);
    finish_round();
    if (sync_requested_ || unsynced_bytes_ >= sync_every_bytes_) sync();
  }

  void sync() {
    if (unsynced_.empty()) return;
    store_.sync();
    unsynced_bytes_ = 0;
    for (auto& [partition, notice] : unsynced_) notice.state_synced = true;
    report_progress(unsynced_);
  }

 private:
  using notice_map = std::map<keys::partition_number, applied_notice>;

  /// Only collects the entries. apply_pending_entries() then writes them in one batch.
  void process(committed_entries& entries) { pending_entries_.push_back(std::move(entries)); }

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

  void apply_pending_entries() {
    if (pending_entries_.empty()) return;
    store_.apply(pending_entries_);
    for (const auto& entries : pending_entries_) {
      record_progress(entries.partition);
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
  notice_map round_progress_;  ///< each partition's progress in this round, not yet reported
  notice_map unsynced_;        ///< each partition's progress since the last sync to disk
  std::size_t unsynced_bytes_ = 0;
  bool sync_requested_ = false;
};

class applier_thread final : public applier {
 public:
  applier_thread(state_store& store, std::size_t sync_every_bytes, applied_callback applied)
      : round_(store, sync_every_bytes, std::move(applied)), thread_([this] { run(); }) {}

  ~applier_thread() override {
    queue_.close();
    thread_.join();
  }

  void submit(committed_entries entries) override {
    const bool is_urgent = entries.is_urgent;
    queue_.add(std::move(entries), is_urgent);
  }
  void submit(snapshot_chunk chunk) override { queue_.add(std::move(chunk)); }
  void drop_partition(keys::partition_number partition) override {
    queue_.add(drop_request{partition});
  }
  void sync_now() override { queue_.add(sync_request{}); }

 private:
  void run() {
    name_thread("applier");
    std::vector<apply_work> queued;
    while (queue_.take(queued)) round_.run(queued);
    round_.sync();
  }

  apply_work_processor round_;
  work_queue<apply_work> queue_;
  std::thread thread_;  // declared last, because the thread uses the other members
};

class manual_applier final : public inline_applier {
 public:
  manual_applier(state_store& store, std::size_t sync_every_bytes, applied_callback applied)
      : round_(store, sync_every_bytes, std::move(applied)) {}

  void submit(committed_entries entries) override { queued_.emplace_back(std::move(entries)); }
  void submit(snapshot_chunk chunk) override { queued_.emplace_back(std::move(chunk)); }
  void drop_partition(keys::partition_number partition) override {
    queued_.emplace_back(drop_request{partition});
  }
  void sync_now() override { queued_.emplace_back(sync_request{}); }
  bool idle() const override { return queued_.empty(); }

  bool run_once() override {
    if (queued_.empty()) return false;
    // Empty the queue first, because the callback may submit more work during the round.
    auto queued = std::exchange(queued_, {});
    round_.run(queued);
    return true;
  }

 private:
  apply_work_processor round_;
  std::vector<apply_work> queued_;
};

}  // namespace

std::unique_ptr<applier> make_applier(state_store& store, std::size_t sync_every_bytes,
                                      applied_callback applied) {
  return std::make_unique<applier_thread>(store, sync_every_bytes, std::move(applied));
}

std::unique_ptr<inline_applier> make_inline_applier(state_store& store,
                                                    std::size_t sync_every_bytes,
                                                    applied_callback applied) {
  return std::make_unique<manual_applier>(store, sync_every_bytes, std::move(applied));
}

}  // namespace resalehub
