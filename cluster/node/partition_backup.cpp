#include "cluster/node/partition_backup.hpp"

#include <utility>

#include "cluster/node/node_context.hpp"

namespace resalehub {
namespace {

constexpr std::size_t backup_read_bytes = 256 * 1024;
/// A snapshot keeps old versions of rows on the disk, so an unread one is closed after this time.
constexpr milliseconds backup_idle_max = std::chrono::minutes{5};

problem backup_interrupted_problem() {
  return {code::gone,
          "The backup was interrupted: by a change of leader, by another backup, or because the "
          "partitions did not pause within backup.pause_ms."};
}

}  // namespace

void partition_backup::accept(request_envelope request, steady_instant now, bool is_moving_slots) {
  backup_step step{};
  if (!unpack(request.body, step))
    return refuse(request, {code::malformed_request, "the backup step cannot be decoded"});
  if (step.action == backup_action::pause) {
    if (is_moving_slots)
      return refuse(request, {code::gone, "A backup cannot start during a split or merge."});
    cancel();
    phase_ = phase::applying;
    backup_ = step.backup;
    expires_at_ = now + pause_max_;
    waiting_ = std::move(request);
    return open_snapshot_if_applied();
  }
  const bool is_resume = step.action == backup_action::resume;
  if (phase_ != (is_resume ? phase::paused : phase::reading) || step.backup != backup_ ||
      step.position != next_position_ || waiting_)
    return refuse(request, backup_interrupted_problem());
  expires_at_ = now + backup_idle_max;
  waiting_ = std::move(request);
  if (is_resume) phase_ = phase::confirming;
  else read_rows();
}

void partition_backup::on_applied(std::uint64_t index) {
  applied_ = index;
  open_snapshot_if_applied();
}

void partition_backup::open_snapshot_if_applied() {
  if (phase_ != phase::applying || applied_ < proposed_) return;
  snapshot_ = store_.open_snapshot(partition_);
  phase_ = phase::paused;
  next_position_ = applied_;
  respond(answer{.bytes = packed(backup_step{backup_action::resume, backup_, applied_})});
}

void partition_backup::on_read_confirmed(std::uint64_t context) {
  if (phase_ != phase::confirming || context != proof_context_) return;
  phase_ = phase::reading;
  next_position_ = 0;
  respond(answer{});
}

void partition_backup::read_rows() {
  ++next_position_;
  reads_.start(
      [snapshot = snapshot_](const state_store&) { return snapshot->next(backup_read_bytes); },
      [this](snapshot_chunk chunk) {
        const backup_rows found{.rows = std::move(chunk.rows), .is_last = chunk.last != 0};
        respond(answer{.bytes = packed(found)});
        if (found.is_last) cancel();
      });
}

void partition_backup::tick(steady_instant now) {
  if (phase_ == phase::idle) return;
  if (now >= expires_at_ || (waiting_ && now >= waiting_->deadline)) cancel();
}

void partition_backup::on_stopped_leading() {
  proposed_ = 0;  // the next leader may overwrite these entries
  cancel();
}

void partition_backup::cancel() {
  respond(backup_interrupted_problem());
  reads_.cancel_all();
  snapshot_.reset();
  proof_context_.reset();
  phase_ = phase::idle;
}

void partition_backup::respond(result<answer> outcome) {
  if (const auto request = std::exchange(waiting_, std::nullopt); request && request->sink)
    request->sink->deliver({{.ticket = request->ticket, .outcome = std::move(outcome)}});
}

}  // namespace resalehub
