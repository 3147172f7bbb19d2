#include "cluster/node/moves/slot_sender.hpp"

#include <caf/send.hpp>
#include <utility>

#include "actors/runtime/ports/port_response_sink.hpp"
#include "base/bug.hpp"
#include "base/log.hpp"
#include "cluster/node/peer_router_actor.hpp"

namespace resalehub {
namespace {

constexpr milliseconds move_step_deadline{2000};

}  // namespace

slot_sender::slot_sender(const slot_move& move, std::uint64_t term, entity_host& host,
                         node_context& node, read_ports reader)
    : move_(move),
      host_(host),
      node_(node),
      reads_(std::move(reader)),
      fence_{.move = move.version, .term = term} {}

void slot_sender::advance() {
  while (!is_waiting_ && !waits_for_tick_ && host_.batches().is_applied(after_batch_)) {
    if (!step_.empty()) send_step();
    else if (!run_stage()) return;
  }
}

bool slot_sender::run_stage() {
  switch (stage_) {
    case stage::starting:
      if (host_.slots().ownership().version < move_.version) begin_copy();
      else queue_adoption();
      return true;
    case stage::copying:
      if (!cursor_.is_at_end()) {
        read_rows();
      } else if (backlog_bytes_ > node_.limits.batch_bytes_max) {
        queue_writes({});
      } else {
        host_.slots().stop_serving(move_.slots);
        stage_ = stage::draining;
      }
      return true;
    case stage::draining:
      if (!host_.slots().try_unload(move_.slots)) return false;
      after_batch_ = host_.batches().last();
      stage_ = stage::flushing;
      return true;
    case stage::flushing:
      if (backlog_.empty()) release_slots();
      else queue_writes({});
      return true;
    case stage::adopting:
      publish_map(move_.version);
      stage_ = stage::clearing;
      return true;
    case stage::clearing:
      if (!host_.slots().is_moving_slots() && publish_map(move_.version + 1)) stage_ = stage::ended;
      return false;
    case stage::ended: break;
  }
  return false;
}

/// The commit of the phase proves that this leader has the partition's current slots. A deposed one
/// could otherwise overwrite rows that the target owns since an earlier move.
void slot_sender::begin_copy() {
  log_event(log_level::info, "slot_copy_started",
            {{"source", move_.source}, {"target", move_.target}});
  auto ownership = host_.slots().ownership();
  ownership.phase = move_phase::sending;
  host_.slots().write_ownership(ownership, {});
  cursor_ = {};
  copied_bytes_ = 0;
  stage_ = stage::copying;
  queue_step({.action = move_action::begin});
}

void slot_sender::read_rows() {
  is_waiting_ = true;
  reads_.start(
      [rules = node_.ports.index_rules, move = move_, from = cursor_,
       bytes = node_.limits.move_step_bytes](const state_store& store) {
        return read_copies(store, rules, move, from, bytes);
      },
      [this](scanned_writes found) {
        is_waiting_ = false;
        cursor_ = std::move(found.next);
        queue_writes(std::move(found.rows));
      });
}

void slot_sender::on_batch_closed(std::string_view entry) {
  if (stage_ < stage::copying || stage_ > stage::flushing) return;
  auto writes = copy_writes(entry, node_.ports.index_rules, move_);
  if (writes.empty() || has_bug(bug::move_misses_writes)) return;
  backlog_bytes_ += writes.bytes().size();
  backlog_.push_back(std::move(writes));
  if (stage_ != stage::copying || backlog_bytes_ <= node_.limits.move_backlog_bytes_max) return;
  backlog_.clear();
  backlog_bytes_ = 0;
  stage_ = stage::starting;
}

/// The backlog follows the scanned rows, because it may have newer values of them.
void slot_sender::queue_writes(write_list rows) {
  while (!backlog_.empty() && rows.bytes().size() < node_.limits.batch_bytes_max) {
    rows.append(backlog_.front());
    backlog_bytes_ -= backlog_.front().bytes().size();
    backlog_.pop_front();
  }
  copied_bytes_ += rows.bytes().size();
  const auto action = stage_ == stage::flushing ? move_action::flush : move_action::write;
  if (!rows.empty()) queue_step({.action = action, .rows = rows.take()});
}

void slot_sender::release_slots() {
  host_.slots().write_ownership({.slots = host_.slots().ownership().slots.without(move_.slots),
                                 .version = move_.version,
                                 .phase = move_phase::clearing},
                                {});
  queue_adoption();
}

void slot_sender::queue_adoption() {
  stage_ = stage::adopting;
  move_step step{.action = move_action::adopt,
                 .slots = move_.slots,
                 .earlier_events = host_.feed().end_marks(),
                 .filled = host_.fill().filled_within(move_.slots)};
  if (const auto& marks = host_.expiry().marks(); marks != delivery_marks{}) step.marks = marks;
  queue_step(std::move(step));
}

void slot_sender::queue_step(move_step step) {
  ++fence_.step;
  step.fence = fence_;
  step_ = packed(step);
  after_batch_ = host_.batches().last();
}

void slot_sender::send_step() {
  is_waiting_ = true;
  request_envelope request;
  request.partition = move_.target;
  request.mode = request_mode::move;
  request.body = step_;
  request.deadline = node_.ports.clock->steady_now() + move_step_deadline;
  request.sink = std::make_shared<port_response_sink>(
      reads_.on_actor([this](const result<std::string>& outcome) {
        is_waiting_ = false;
        if (outcome) step_.clear();
        else waits_for_tick_ = true;
      }));
  node_.host.entities->send(std::move(request));
}

/// Returns false if this node does not have the version before this one.
bool slot_sender::publish_map(std::uint64_t version) {
  const auto known = node_.map.current();
  if (known->version + 1 != version) return false;
  caf::anon_send(node_.peer_router, known->next());
  return true;
}

}  // namespace resalehub
