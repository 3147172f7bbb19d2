#include "cluster/raft/snapshot_receiver.hpp"

#include <algorithm>
#include <utility>

#include "base/bug.hpp"

namespace resalehub {
namespace {

/// Tells the sender how many chunks are written. `end` is empty while the snapshot continues.
void send_acknowledgement(const message_sender& sender, const snapshot_part& part,
                          std::uint64_t chunks_written, std::optional<snapshot_outcome> end,
                          bool has_gap = false) {
  const snapshot_acknowledgement acknowledgement{.partition = part.chunk.partition,
                                                 .session = part.session,
                                                 .number = chunks_written,
                                                 .from = part.to,
                                                 .to = part.from,
                                                 .arrived = end == snapshot_outcome::arrived,
                                                 .ended = end.has_value(),
                                                 .has_gap = has_gap};
  (void)sender.send(node_of(part.from), lane::urgent, acknowledgement);
}

}  // namespace

void snapshot_receiver::send_outcome(const message_sender& sender, const snapshot_part& part,
                                     snapshot_outcome outcome) {
  send_acknowledgement(sender, part, part.number, outcome);
}

void snapshot_receiver::acknowledge(std::optional<snapshot_outcome> end) const {
  send_acknowledgement(sender_, current_->newest, current_->written, end);
}

void snapshot_receiver::receive(snapshot_part part, std::uint64_t reached) {
  if (current_ && current_->newest.session != part.session) abort();
  if (!current_) {
    const bool known = part.chunk.as_of.index <= reached && !has_bug(bug::snapshot_over_newer);
    if (known || part.number != 1)
      return send_outcome(sender_, part,
                          known ? snapshot_outcome::arrived : snapshot_outcome::failed);
    current_.emplace(session{});
    current_->newest.session = part.session;
  }
  auto& one = *current_;
  if (part.probed_chunks > 0)
    return send_acknowledgement(sender_, part, one.written, {},
                                part.probed_chunks > one.newest.number);
  if (part.number == one.written) return acknowledge({});  // resend a lost acknowledgement
  if (part.number != one.newest.number + 1) return;  // it is repeated, or follows a lost chunk
  applier_.submit(part.chunk);
  part.chunk.rows.clear();
  one.newest = std::move(part);
}

/// Returns how many of the chunks that were just written belong to aborted snapshots. The applier
/// writes those first, because they were submitted first.
std::uint32_t snapshot_receiver::deduct_aborted_chunks(std::uint32_t chunks) {
  const auto aborted = std::min<std::uint64_t>(chunks, aborted_chunks_);
  aborted_chunks_ -= aborted;
  return static_cast<std::uint32_t>(aborted);
}

bool snapshot_receiver::on_chunks_written(std::uint32_t chunks) {
  const auto aborted = deduct_aborted_chunks(chunks);
  if (!current_ || aborted == chunks) return false;
  auto& one = *current_;
  one.written += chunks - aborted;
  const auto& newest = one.newest.chunk;
  bool is_complete = newest.last != 0;
  if (has_bug(bug::snapshot_complete_early)) is_complete = newest.column_family >= family::requests;
  if (one.written == one.newest.number && is_complete) return true;
  acknowledge({});
  return false;
}

void snapshot_receiver::finish() {
  acknowledge(snapshot_outcome::arrived);
  current_.reset();
}

void snapshot_receiver::abort() {
  if (!current_) return;
  acknowledge(snapshot_outcome::failed);
  aborted_chunks_ += current_->newest.number - current_->written;
  current_.reset();
}

}  // namespace resalehub
