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
  send_next_chunk(one);
}

void snapshot_sender::send_next_chunk(session& one) {
  one.part.chunk = one.reader->next(chunk_bytes);
  ++one.part.number;
  one.silent_ticks = 0;
  send_current_chunk(one);
}

/// Sends the current chunk. If the link's queue is full, `tick` tries again.
void snapshot_sender::send_current_chunk(const session& one) const {
  (void)sender_.send(node_of(one.part.to), lane::bulk, one.part);
}

void snapshot_sender::receive(const snapshot_acknowledgement& acknowledgement) {
  const auto found = sessions_.find(acknowledgement.from);
  if (found == sessions_.end() || found->second.part.session != acknowledgement.session) return;
  auto& one = found->second;
  if (acknowledgement.ended) {
    sessions_.erase(found);
    finished_(acknowledgement.from,
              acknowledgement.arrived ? snapshot_outcome::arrived : snapshot_outcome::failed);
  } else if (acknowledgement.number == one.part.number && one.part.chunk.last == 0) {
    send_next_chunk(one);
  } else {
    one.silent_ticks = 0;  // the receiver is alive and still writing
  }
}

void snapshot_sender::tick() {
  std::vector<member_number> lost;
  for (auto& [to, one] : sessions_) {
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
