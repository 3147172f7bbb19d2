#include "cluster/raft/snapshot_sender.hpp"

#include <utility>
#include <vector>

namespace resalehub {
namespace {

constexpr std::size_t chunk_bytes = 256u << 10;
constexpr int repeat_ticks = 8;  ///< ticks until a chunk without an acknowledgement is sent again
/// Ticks without any acknowledgement until the snapshot fails.
constexpr int silent_ticks_max = 100;

}  // namespace

void snapshot_sender::begin(member_number from, member_number to) {
  auto& one = sessions_[to];
  one = session{};
  one.reader = store_.open_snapshot(partition_);
  one.part.session = entropy_.next();
  one.part.from = from;
  one.part.to = to;
  read_and_send_next_chunk(one);
}

void snapshot_sender::read_and_send_next_chunk(session& one) {
  if (std::exchange(one.is_reading, true)) return;
  reads_.start([reader = one.reader](const state_store&) { return reader->next(chunk_bytes); },
               [this, to = one.part.to, number = one.part.session](snapshot_chunk chunk) {
                 auto* running = find_session(to, number);
                 if (running == nullptr) return;
                 running->is_reading = false;
                 running->part.chunk = std::move(chunk);
                 ++running->part.number;
                 running->silent_ticks = 0;
                 send_current_chunk(*running);
               });
}

/// Returns null if the session has ended.
snapshot_sender::session* snapshot_sender::find_session(member_number to, std::uint64_t number) {
  const auto found = sessions_.find(to);
  return found != sessions_.end() && found->second.part.session == number ? &found->second
                                                                          : nullptr;
}

/// Sends the current chunk. If the link's queue is full, `tick` tries again.
void snapshot_sender::send_current_chunk(const session& one) const {
  (void)sender_.send(node_of(one.part.to), lane::bulk, one.part);
}

void snapshot_sender::receive(const snapshot_acknowledgement& acknowledgement) {
  auto* found = find_session(acknowledgement.from, acknowledgement.session);
  if (found == nullptr) return;
  auto& one = *found;
  if (acknowledgement.ended) {
    sessions_.erase(acknowledgement.from);
    finished_(acknowledgement.from,
              acknowledgement.arrived ? snapshot_outcome::arrived : snapshot_outcome::failed);
  } else if (acknowledgement.number == one.part.number && one.part.chunk.last == 0) {
    read_and_send_next_chunk(one);
  } else {
    one.silent_ticks = 0;  // the receiver is alive and still writing
  }
}

void snapshot_sender::tick() {
  std::vector<member_number> lost;
  for (auto& [to, one] : sessions_) {
    if (one.is_reading) continue;
    ++one.silent_ticks;
    if (one.silent_ticks >= silent_ticks_max) lost.push_back(to);
    else if (one.silent_ticks % repeat_ticks == 0) send_current_chunk(one);
  }
  for (const auto to : lost) {
    sessions_.erase(to);
    finished_(to, snapshot_outcome::failed);
  }
}

}  // namespace resalehub
