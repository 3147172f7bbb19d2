#include "cluster/node/idle_partitions.hpp"

#include <algorithm>
#include <utility>

namespace resalehub {

void idle_partitions::update(keys::partition_number partition,
                             const std::optional<idle_state>& state) {
  has_changes_ = true;
  if (state) idle_[partition] = {.state = *state, .is_asleep = false};
  else idle_.erase(partition);
}

void idle_partitions::receive(node_number from, idle_announcement announcement) {
  auto& peer = peers_[from];
  if (is_overdue(peer) || peer.received != announcement.groups) has_changes_ = true;
  peer.received = std::move(announcement.groups);
  peer.silent_ticks = 0;
}

void idle_partitions::on_peer_disconnected(node_number peer) {
  has_changes_ = true;
  peers_[peer].sent.clear();
  peers_[peer].received.clear();
}

/// A leader sends heartbeats until it has announced the partition, because its followers stay awake
/// until then.
bool idle_partitions::is_listed_by_both(node_number peer, const idle_group& group) const {
  const auto found = peers_.find(peer);
  return found != peers_.end() && !is_overdue(found->second) &&
         std::ranges::binary_search(found->second.sent, group) &&
         std::ranges::binary_search(found->second.received, group);
}

std::vector<leader_silence> idle_partitions::update_sleep() {
  std::vector<leader_silence> changes;
  if (!std::exchange(has_changes_, false)) return changes;
  for (auto& [partition, one] : idle_) {
    const idle_group group{.partition = partition, .term = one.state.term};
    const auto& peers = one.state.peers;
    const bool sleeps = std::ranges::all_of(
        peers, [&](node_number peer) { return is_listed_by_both(peer, group); });
    if (std::exchange(one.is_asleep, sleeps) == sleeps || peers.empty()) continue;
    const int ticks = peers_.at(peers.front()).silent_ticks - idle_announcement::extra_ticks;
    changes.push_back(
        {.partition = group.partition, .term = group.term, .ticks = std::max(ticks, 0)});
  }
  return changes;
}

std::vector<keys::partition_number> idle_partitions::tick(std::size_t count, instant now) {
  for (auto& [node, peer] : peers_) {
    if (is_overdue(peer)) continue;
    ++peer.silent_ticks;
    if (is_overdue(peer)) has_changes_ = true;
  }
  std::vector<keys::partition_number> awake;
  for (std::size_t number = 0; number < count; ++number) {
    const auto partition = static_cast<keys::partition_number>(number);
    const auto found = idle_.find(partition);
    if (found == idle_.end() || !found->second.is_asleep || now >= found->second.state.until)
      awake.push_back(partition);
  }
  return awake;
}

std::optional<idle_announcement> idle_partitions::take_announcement_for(node_number peer) {
  idle_announcement announcement;
  for (const auto& [partition, one] : idle_)
    if (std::ranges::count(one.state.peers, peer) > 0)
      announcement.groups.push_back({.partition = partition, .term = one.state.term});
  const auto previous = std::exchange(peers_[peer].sent, announcement.groups);
  if (previous != announcement.groups) has_changes_ = true;
  if (previous.empty() && announcement.groups.empty()) return std::nullopt;
  return announcement;
}

}  // namespace resalehub
