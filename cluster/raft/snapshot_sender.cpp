#include "cluster/raft/snapshot_sender.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include "base/log.hpp"

namespace resalehub {
namespace {

constexpr std::size_t chunk_window_min = 2;
constexpr std::size_t first_chunk_window = 4;
constexpr std::size_t chunk_window_max = 16;
/// A later acknowledgement shows that chunks wait in a queue, where they delay other messages.
constexpr int prompt_acknowledgement_ticks = 10;
constexpr int probe_interval_ticks = 8;
constexpr int refused_ticks_max = 100;
/// On a narrow link, a probe waits behind the chunks of all partitions.
constexpr int silent_ticks_max = 6000;
/// A shorter snapshot is not logged.
constexpr int progress_interval_ticks = 100;

}  // namespace

void snapshot_sender::begin(member_number from, member_number to, std::size_t chunk_bytes) {
  auto& one = sessions_[to];
  one = {.reader = store_.open_snapshot(partition_),
         .header = {.session = entropy_.next(), .from = from, .to = to, .chunk = {}},
         .chunk_bytes = chunk_bytes,
         .window = first_chunk_window};
  one.header.chunk.partition = partition_;
  fill_window(one);
}

/// If the link refuses a chunk, the next tick or acknowledgement tries again.
void snapshot_sender::fill_window(session& one) {
  for (; one.in_flight < one.pending.size(); ++one.in_flight) {
    auto& next = one.pending[one.in_flight];
    if (!send_part(one, next.part)) return;
    next.sent_at_tick = ticks_;
  }
  if (!one.is_reading && !one.has_read_all && one.pending.size() < one.window) read_next_chunk(one);
}

void snapshot_sender::read_next_chunk(session& one) {
  one.is_reading = true;
  reads_.start([reader = one.reader,
                bytes = one.chunk_bytes](const state_store&) { return reader->next(bytes); },
               [this, to = one.header.to, number = one.header.session](snapshot_chunk chunk) {
                 auto* running = find_session(to, number);
                 if (running == nullptr) return;
                 running->is_reading = false;
                 running->has_read_all = chunk.last != 0;
                 running->header.chunk.as_of = chunk.as_of;
                 auto part = running->header;
                 part.number = running->acknowledged + running->pending.size() + 1;
                 part.chunk = std::move(chunk);
                 running->pending.push_back({.part = std::move(part)});
                 fill_window(*running);
               });
}

void snapshot_sender::send_probe(session& one) const {
  auto probe = one.header;
  probe.probed_chunks = one.acknowledged + one.in_flight;
  if (probe.probed_chunks > 0 && send_part(one, probe)) one.is_probed = true;
}

bool snapshot_sender::send_part(session& one, const node_message& part) const {
  if (!sender_.send(node_of(one.header.to), lane::bulk, part)) return false;
  one.refused_ticks = 0;
  return true;
}

/// Returns null if the session has ended.
snapshot_sender::session* snapshot_sender::find_session(member_number to, std::uint64_t number) {
  const auto found = sessions_.find(to);
  return found != sessions_.end() && found->second.header.session == number ? &found->second
                                                                            : nullptr;
}

void snapshot_sender::receive(const snapshot_acknowledgement& acknowledgement) {
  auto* found = find_session(acknowledgement.from, acknowledgement.session);
  if (found == nullptr) return;
  if (acknowledgement.arrived) drop_acknowledged(*found, acknowledgement.number);
  if (acknowledgement.ended)
    return finish(acknowledgement.from,
                  acknowledgement.arrived ? snapshot_outcome::arrived : snapshot_outcome::failed);
  auto& one = *found;
  one.silent_ticks = one.refused_ticks = 0;
  drop_acknowledged(one, acknowledgement.number);
  if (acknowledgement.has_gap && std::exchange(one.is_probed, false)) one.in_flight = 0;
  fill_window(one);
}

void snapshot_sender::drop_acknowledged(session& one, std::uint64_t number) const {
  for (; one.acknowledged < number && !one.pending.empty(); ++one.acknowledged) {
    const auto waited = ticks_ - one.pending.front().sent_at_tick;
    const auto window = waited < prompt_acknowledgement_ticks ? one.window + 1 : one.window - 1;
    one.window = std::clamp(window, chunk_window_min, chunk_window_max);
    const auto bytes = std::get<snapshot_part>(one.pending.front().part).chunk.rows.size();
    one.acknowledged_bytes += bytes;
    count(&sender_.counters(), &runtime_metrics::snapshot_bytes, bytes);
    one.pending.pop_front();
    if (one.in_flight > 0) --one.in_flight;
  }
}

void snapshot_sender::on_peer_disconnected(node_number peer) {
  for (auto& [to, one] : sessions_)
    if (node_of(to) == peer) one.in_flight = 0;
}

void snapshot_sender::tick() {
  ++ticks_;
  std::vector<member_number> lost;
  for (auto& [to, one] : sessions_) {
    if (++one.age_ticks % progress_interval_ticks == 0) log_progress("snapshot_progress", one);
    if (one.pending.empty() && one.is_reading) continue;
    ++one.silent_ticks;
    ++one.refused_ticks;
    fill_window(one);
    if (one.silent_ticks % probe_interval_ticks == 0) send_probe(one);
    if (one.silent_ticks >= silent_ticks_max || one.refused_ticks >= refused_ticks_max)
      lost.push_back(to);
  }
  for (const auto to : lost) finish(to, snapshot_outcome::failed);
}

void snapshot_sender::finish(member_number to, snapshot_outcome outcome) {
  if (const auto& one = sessions_.at(to); one.age_ticks >= progress_interval_ticks)
    log_progress(outcome == snapshot_outcome::arrived ? "snapshot_sent" : "snapshot_failed", one);
  sessions_.erase(to);
  finished_(to, outcome);
}

void snapshot_sender::log_progress(std::string_view event, const session& one) const {
  log_event(log_level::info, event,
            {{"partition", partition_},
             {"node", node_of(one.header.to)},
             {"bytes", one.acknowledged_bytes}});
}

std::optional<std::uint64_t> snapshot_sender::acknowledged_bytes(member_number member) const {
  const auto found = sessions_.find(member);
  return found != sessions_.end() ? std::optional{found->second.acknowledged_bytes} : std::nullopt;
}

}  // namespace resalehub
