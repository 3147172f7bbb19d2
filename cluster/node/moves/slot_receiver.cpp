#include "cluster/node/moves/slot_receiver.hpp"

#include <utility>

namespace resalehub {

void slot_receiver::accept(request_envelope request, move_step step) {
  if (step.action == move_action::write && !has_disk_space(node_.host, disk_space_level::enough))
    return refuse(request, {code::insufficient_storage, "the target's disk is almost full"});
  respond(problem{code::overloaded, "another step of a move has arrived"});
  request_ = std::move(request);
  step_ = std::move(step);
}

void slot_receiver::advance() {
  if (is_reading_ || !host_.slots().is_ownership_applied()) return;
  if (host_.slots().ownership().phase == move_phase::clearing) {
    erase_foreign_rows();
  } else if (std::exchange(has_adopted_, false)) {
    is_reading_ = true;
    host_.slots().serve_adopted_slots([this] { is_reading_ = false; });
  } else if (request_) {
    if (is_step_obsolete()) respond(answer{});
    else store_step();
  }
}

/// Returns true if this step or a later one is stored. A leader of an earlier term gets an
/// acknowledgement too, but cannot commit a release any more.
bool slot_receiver::is_step_obsolete() const {
  const auto& ownership = host_.slots().ownership();
  return step_.fence.move <= ownership.version || step_.fence <= ownership.received;
}

void slot_receiver::store_step() {
  auto ownership = host_.slots().ownership();
  ownership.received = step_.fence;
  write_list rows(std::exchange(step_.rows, {}));
  if (step_.action == move_action::write || step_.action == move_action::flush) {
    ownership.phase = move_phase::receiving;
  } else if (step_.action == move_action::adopt) {
    ownership = {.slots = ownership.slots.with(step_.slots), .version = step_.fence.move};
    host_.feed().add_barriers(step_.earlier_events, rows);
    host_.fill().adopt(step_.slots, step_.filled);
    host_.expiry().adopt(step_.marks.value_or(delivery_marks{}));
    has_adopted_ = true;
  } else if (ownership.phase == move_phase::receiving) {
    ownership.phase = move_phase::clearing;
  }
  host_.slots().write_ownership(ownership, rows);
}

void slot_receiver::erase_foreign_rows() {
  is_reading_ = true;
  reads_.start(
      [rules = node_.ports.index_rules, partition = partition_,
       owned = host_.slots().ownership().slots, from = cleared_until_,
       bytes = node_.limits.move_step_bytes](const state_store& store) {
        return read_foreign_rows(store, rules, partition, owned, from, bytes);
      },
      [this](scanned_writes found) {
        is_reading_ = false;
        cleared_until_ = std::move(found.next);
        auto ownership = host_.slots().ownership();
        if (cleared_until_.is_at_end()) {
          cleared_until_ = {};
          ownership.phase = move_phase::none;
        } else if (found.rows.empty()) {
          return;
        }
        host_.slots().write_ownership(ownership, found.rows);
      });
}

void slot_receiver::on_stopped_leading(const problem& why) {
  respond(why);
  reads_.cancel_all();
  cleared_until_ = {};
  has_adopted_ = is_reading_ = false;
}

void slot_receiver::respond(result<answer> outcome) {
  if (const auto request = std::exchange(request_, std::nullopt); request && request->sink)
    request->sink->deliver({{.ticket = request->ticket, .outcome = std::move(outcome)}});
}

}  // namespace resalehub
