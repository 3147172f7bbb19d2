#include "cluster/node/node_purge.hpp"

#include <caf/send.hpp>

#include "actors/ports/erasure.hpp"
#include "base/log.hpp"
#include "cluster/node/partition_actor.hpp"

namespace resalehub {

node_purge::node_purge(node_context& node, data_directory& directory, milliseconds interval)
    : node_(node), directory_(directory), interval_(interval) {
  if (const auto stored = directory.last_purge(); !stored || !unpack(*stored, record_))
    record_ = {};
  const auto outdated = directory.count_outdated_files();
  outdated_files_ = outdated ? *outdated : 1;        // a failed count is repeated
  if (outdated_files_ > 0) record_.checked_at = {};  // the purge is due now
}

bool node_purge::step() {
  // A compaction needs space for its output.
  if (!has_disk_space(node_.host, disk_space_level::enough)) return false;
  if (phase_ == phase::idle) return start_if_due();
  return phase_ == phase::compacting_logs ? compact_logs() : purge_files();
}

void node_purge::count_outdated_files() {
  if (const auto outdated = directory_.count_outdated_files()) outdated_files_ = *outdated;
  if (outdated_files_ == 0) log_event(log_level::info, "reencryption_finished", {});
}

bool node_purge::start_if_due() {
  // RocksDB deletes a replaced file after its last reader, which may outlast the purge.
  if (outdated_files_ > 0) count_outdated_files();
  const auto now = node_.ports.clock->now();
  served_requests_ = node_.purges_requested;
  const bool is_requested = served_requests_ > node_.purges_served;
  if (!is_requested && std::chrono::abs(now - record_.checked_at) < interval_) return false;
  record_.checked_at = now;
  const auto markers = hash_erasure_markers();
  if (std::exchange(record_.purged_markers, markers) == markers && !is_requested &&
      outdated_files_ == 0) {
    save_record();
    return false;
  }
  applied_.clear();
  for (keys::partition_number number = 0; number < node_.partitions.size(); ++number)
    applied_.push_back(node_.ports.state->applied(number).index);
  log_event(log_level::info, "purge_started", {});
  phase_ = phase::compacting_logs;
  return true;
}

/// A snapshot brings a marker before it has replaced all rows, and a dropped replica loses its
/// marker before its other rows. So the end of either changes the hash once more.
request_id node_purge::hash_erasure_markers() const {
  std::string markers;
  std::string replicas;
  for (keys::partition_number number = 0; number < node_.partitions.size(); ++number) {
    const auto position = node_.ports.state->applied(number);
    replicas += position.index == 0 ? '-' : position.inconsistent_until != 0 ? '?' : '+';
    // A partition that has given its slots away gets no more markers, but its files have their
    // rows.
    for (const auto index : {erasure::marker_index, slot_ownership_index})
      markers +=
          node_.ports.state->get(family::rows, keys::index_row_key(number, index, {})).value_or("");
  }
  return markers.empty() ? request_id{} : derive_request_id(markers, replicas);
}

bool node_purge::compact_logs() {
  node_.state_applier->sync_now();
  bool are_compacted = true;
  for (keys::partition_number number = 0; number < applied_.size(); ++number) {
    if (!node_.ports.log->has_entries_up_to(number, applied_[number])) continue;
    caf::anon_send(node_.partitions[number], log_compaction_request{});
    are_compacted = false;
  }
  if (are_compacted) phase_ = phase::purging_log;
  return are_compacted;
}

bool node_purge::purge_files() {
  const bool is_log = phase_ == phase::purging_log;
  if (!files_)
    files_ = is_log ? node_.ports.log->start_purge() : node_.ports.state->try_start_purge();
  const auto progress = files_ ? files_->step() : purge_progress::waiting;
  if (progress != purge_progress::complete) return progress == purge_progress::working;
  files_.reset();
  phase_ = is_log ? phase::purging_state : phase::idle;
  if (is_log) return true;
  save_record();
  node_.purges_served = served_requests_;
  log_event(log_level::info, "purge_finished", {});
  return false;
}

void node_purge::save_record() {
  if (const auto saved = directory_.save_last_purge(packed(record_)); !saved)
    log_event(log_level::error, "purge_not_recorded", {{"why", saved.problem().detail}});
}

}  // namespace resalehub
