#include "cluster/node/push_routes.hpp"

#include <algorithm>
#include <boost/crc.hpp>
#include <utility>

#include "base/bug.hpp"

namespace resalehub {

std::uint32_t push_routes::bucket_of(std::string_view channel) {
  boost::crc_32_type hash;
  hash.process_bytes(channel.data(), channel.size());
  return hash.checksum() % buckets;
}

/// A peer that has joined or restarted is no sign of a cut, unless this node had no other link.
void push_routes::check_for_restored_link(node_number peer, std::uint64_t incarnation) {
  const auto [known, is_new] = incarnations_.try_emplace(peer, incarnation);
  const bool is_same_process = !is_new && std::exchange(known->second, incarnation) == incarnation;
  if ((is_same_process || peers_.empty()) && watchers_ != nullptr) watchers_->on_link_restored();
}

/// The peer sends everything until it has these buckets, so they need no acknowledgement.
void push_routes::on_connected(node_number peer) {
  peers_[peer] = {.wanted = {}, .acknowledged = last_number_};
  note_loss();
  auto interest = complete_interest(0);
  if (!interest) return;
  if (has_bug(bug::channels_not_repeated)) interest->added.clear();
  send(peer, {.pushes = {}, .interest = std::move(interest)});
}

void push_routes::on_disconnected(node_number peer) {
  peers_.erase(peer);
  release_listeners();
}

void push_routes::listen(std::uint32_t bucket, std::function<void()> then) {
  auto& own = own_[bucket];
  ++own.listeners;
  if (own.number == 0) {
    own.number = ++last_number_;
    send_to_all({.number = own.number, .added = {bucket}});
  }
  waiting_.emplace(own.number, waiting_listener{.until = clock_.steady_now() + acknowledgement_wait,
                                                .then = std::move(then)});
  release_listeners();
}

void push_routes::stop_listening(std::uint32_t bucket) {
  if (--own_.at(bucket).listeners == 0) unused_.push_back(bucket);
}

void push_routes::publish(const std::vector<push>& batch) {
  if (peers_.empty()) return;
  std::map<node_number, std::vector<push>> by_peer;
  for (const auto& one : batch) {
    const bool is_for_all = one.channel.find(':') == std::string::npos;
    const auto bucket = bucket_of(one.channel);
    for (const auto& [node, peer] : peers_)
      if (is_for_all || peer.wanted.empty() || peer.wanted[bucket]) by_peer[node].push_back(one);
  }
  for (auto& [node, pushes] : by_peer) send(node, {.pushes = std::move(pushes)});
}

void push_routes::receive(node_number from, remote_pushes message) {
  if (message.missed) note_loss();
  if (watchers_ != nullptr && !message.pushes.empty())
    watchers_->publish(std::move(message.pushes));
  const auto found = peers_.find(from);
  if (found == peers_.end()) return;
  auto& peer = found->second;
  if (const auto& change = message.interest) {
    if (change->is_complete) peer.wanted.assign(buckets, false);
    if (!peer.wanted.empty()) {
      for (const auto bucket : change->added) peer.wanted[bucket % buckets] = true;
      for (const auto bucket : change->removed) peer.wanted[bucket % buckets] = false;
    }
    peer.received = std::max(peer.received, change->number);
    if (change->number != 0) send(from, {.pushes = {}, .acknowledged = change->number});
  }
  // A higher number than the last is meant for the previous process of this node.
  if (message.acknowledged <= peer.acknowledged || message.acknowledged > last_number_) return;
  if (std::exchange(peer.acknowledged, message.acknowledged) < released_) note_loss();
  peer.is_late = false;
  release_listeners();
}

void push_routes::tick() {
  channel_interest change;
  for (const auto bucket : std::exchange(unused_, {}))
    if (const auto own = own_.find(bucket); own != own_.end() && own->second.listeners == 0) {
      own_.erase(own);
      change.removed.push_back(bucket);
    }
  if (!change.removed.empty()) send_to_all(change);
  for (auto& [node, peer] : peers_)
    if (std::exchange(peer.has_missed_message, false))
      send(node, {.pushes = {},
                  .missed = true,
                  .interest = complete_interest(last_number_),
                  .acknowledged = peer.received});
  release_listeners();
  if (std::exchange(has_lost_pushes_, false) && watchers_ != nullptr) watchers_->on_pushes_lost();
}

void push_routes::send(node_number to, remote_pushes message) {
  if (!sender_.send(to, lane::urgent, std::move(message))) peers_.at(to).has_missed_message = true;
}

/// An acknowledgement covers all earlier changes, so none may follow one that was not sent.
void push_routes::send_to_all(const channel_interest& change) {
  for (const auto& [node, peer] : peers_)
    if (!peer.has_missed_message) send(node, {.pushes = {}, .interest = change});
}

std::optional<channel_interest> push_routes::complete_interest(std::uint64_t number) const {
  if (watchers_ == nullptr) return std::nullopt;
  channel_interest all{.number = number, .is_complete = true};
  for (const auto& [bucket, own] : own_) all.added.push_back(bucket);
  return all;
}

void push_routes::release_listeners() {
  while (!waiting_.empty()) {
    const auto& [number, listener] = *waiting_.begin();
    for (auto& [node, peer] : peers_) {
      if (peer.wanted.empty() || peer.is_late || peer.acknowledged >= number) continue;
      if (clock_.steady_now() < listener.until) return;
      peer.is_late = true;
    }
    released_ = std::max(released_, number);
    waiting_.extract(waiting_.begin()).mapped().then();
  }
}

}  // namespace resalehub
