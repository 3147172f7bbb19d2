#include "cluster/network/link_queue.hpp"

#include <utility>
#include <vector>

#include "cluster/network/link_frames.hpp"

namespace resalehub {
namespace {

/// Returns how many bytes a message counts towards the limit, including an estimate of its memory
/// overhead.
std::size_t queued_bytes_of(const std::string& message) { return message.size() + 64; }

}  // namespace

link_queue::link_queue(const link_queue_limits& limits, std::function<void()> wake)
    : limits_(limits), wake_(std::move(wake)) {}

bool link_queue::push(lane way, std::string message) {
  const auto cost = queued_bytes_of(message);
  bool was_empty;
  {
    const std::lock_guard lock(mutex_);
    auto& waiting_bytes = waiting_bytes_[static_cast<std::size_t>(way)];
    if (!is_open_ || waiting_bytes + cost > limits_.waiting_bytes[static_cast<std::size_t>(way)])
      return false;
    waiting_bytes += cost;
    was_empty = messages(lane::urgent).empty() && messages(lane::bulk).empty();
    messages(way).push_back(std::move(message));
  }
  if (was_empty) wake_();
  return true;
}

void link_queue::open() {
  close();
  const std::lock_guard lock(mutex_);
  is_open_ = true;
}

void link_queue::close() {
  std::array<std::deque<std::string>, 2> dropped;  // frees the messages outside the lock
  const std::lock_guard lock(mutex_);
  is_open_ = false;
  dropped.swap(messages_);
  waiting_bytes_ = {};
  bulk_was_skipped_ = false;
}

std::size_t link_queue::next_frame_bytes(lane way) {
  return frame_header_bytes + messages(way).front().size();
}

std::string link_queue::pop_oldest_message(lane way) {
  auto message = std::move(messages(way).front());
  messages(way).pop_front();
  waiting_bytes_[static_cast<std::size_t>(way)] -= queued_bytes_of(message);
  return message;
}

std::size_t link_queue::take_batch(std::string& batch) {
  std::vector<std::string> taken;
  {
    const std::lock_guard lock(mutex_);
    auto& urgent = messages(lane::urgent);
    auto& bulk = messages(lane::bulk);
    std::size_t size = 0;
    const bool bulk_is_due = bulk_was_skipped_ && !bulk.empty();
    const auto reserved = bulk_is_due ? next_frame_bytes(lane::bulk) : 0;
    while (!urgent.empty()) {
      const auto after = size + next_frame_bytes(lane::urgent);
      const bool is_alone = size + reserved == 0;
      if (!is_alone && after + reserved > limits_.batch_bytes) break;
      taken.push_back(pop_oldest_message(lane::urgent));
      size = after;
    }
    const auto urgent_count = taken.size();
    while (!bulk.empty()) {
      const auto after = size + next_frame_bytes(lane::bulk);
      const bool is_due = size == 0 || (bulk_is_due && taken.size() == urgent_count);
      if (!is_due && after > limits_.bulk_batch_bytes) break;
      taken.push_back(pop_oldest_message(lane::bulk));
      size = after;
    }
    bulk_was_skipped_ = !bulk.empty() && taken.size() == urgent_count;
  }
  // Copy the messages after the mutex is unlocked, because senders wait for it.
  batch.clear();
  for (const auto& message : taken) append_frame(batch, message);
  return taken.size();
}

}  // namespace resalehub
