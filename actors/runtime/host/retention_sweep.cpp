#include "actors/runtime/host/retention_sweep.hpp"

#include <algorithm>
#include <utility>

#include "actors/runtime/runtime_metrics.hpp"

namespace resalehub {
namespace {

/// A new leader first serves the requests that have waited for it.
constexpr milliseconds first_sweep_delay = std::chrono::minutes{10};

/// Returns a day, or the shortest retention time if that is less.
std::optional<milliseconds> sweep_interval_of(const retention_times& times) {
  std::optional<milliseconds> interval;
  for (const auto time : {times.guest_carts, times.checkouts, times.sign_ins, times.notifications,
                          times.events, times.visitors})
    if (time > milliseconds{0}) interval = std::min(interval.value_or(std::chrono::days{1}), time);
  return interval;
}

}  // namespace

retention_sweep::retention_sweep(keys::partition_number partition, const host_ports& ports,
                                 const retention_times& times, background_reads& reads,
                                 entity_cache& entities, host_calls host)
    : partition_(partition),
      ports_(ports),
      times_(times),
      reads_(reads),
      entities_(entities),
      host_(std::move(host)),
      interval_(sweep_interval_of(times)) {}

void retention_sweep::start() {
  if (interval_) next_sweep_ = ports_.clock->now() + std::min(*interval_, first_sweep_delay);
}

void retention_sweep::stop() {
  position_.reset();
  stage_ = stage::waiting;
}

void retention_sweep::tick() {
  if (!interval_) return;
  if (stage_ != stage::waiting) return resume();
  const auto now = ports_.clock->now();
  next_sweep_ = std::min(next_sweep_, now + *interval_);  // the clock may have been set back
  if (!position_ && now >= next_sweep_) {
    next_sweep_ = now + *interval_;
    position_.emplace();
  }
  if (!position_) return;
  const auto scope = current_scope();
  if (!scope) return;
  stage_ = stage::planning;
  reads_.start(
      [scope = *scope, position = *position_](const state_store& store) {
        return plan_retention_step(store, scope, position);
      },
      [this](retention_plan plan) { lock(std::move(plan)); });
}

std::optional<retention_scope> retention_sweep::current_scope() const {
  const auto slots = host_.slots_if_undisturbed();
  if (!slots || state_of_clock(ports_) != clock_state::right) return std::nullopt;
  return retention_scope{.partition = partition_,
                         .slots = *slots,
                         .times = times_,
                         .now = earliest_time(ports_),
                         .kinds = ports_.kinds};
}

/// A step that is given up leaves `position_` as it is, so a later tick repeats it.
void retention_sweep::lock(retention_plan plan) {
  stage_ = stage::waiting;
  const auto scope = current_scope();
  if (!scope) return;
  std::erase_if(plan.entities,
                [&](const entity_id& id) { return !scope->slots.contains(id.slot); });
  if (plan.entities.empty() && !plan.has_partition_rows) {
    position_ = std::move(plan.next);
    return;
  }
  plan_ = std::move(plan);
  for (const auto& id : plan_.entities) entities_.find_or_add(id).is_locked = true;
  awaited_batch_ = host_.add_rows({});  // an erasure may have rewritten rows in it
  stage_ = stage::locking;
  resume();
}

void retention_sweep::resume() {
  if (!is_writing() || !host_.is_applied(awaited_batch_)) return;
  if (stage_ == stage::applying) stage_ = stage::waiting;
  if (stage_ != stage::locking) return;
  for (const auto& id : plan_.entities) {
    const auto& slot = *entities_.find(id);
    if (slot.is_loading || slot.outstanding > 0 || !host_.is_applied(slot.last_batch)) return;
  }
  const auto scope = current_scope();
  if (!scope) return write({});
  stage_ = stage::reading;
  reads_.start([scope = *scope, plan = plan_](
                   const state_store& store) { return run_retention_step(store, scope, plan); },
               [this](const retention_writes& writes) {
                 if (!current_scope()) return write({});
                 position_ = plan_.next;
                 write(writes);
               });
}

/// Adds the rows to the batch, and ends the locks.
void retention_sweep::write(const retention_writes& writes) {
  stage_ = writes.rows.empty() ? stage::waiting : stage::applying;
  if (!writes.rows.empty()) awaited_batch_ = host_.add_rows(writes.rows);
  count(ports_.metrics, &runtime_metrics::rows_expired, writes.erased_rows);
  const auto locked = std::exchange(plan_.entities, {});
  for (const auto& id : locked) {
    if (!writes.rows.empty()) entities_.find(id)->last_batch = awaited_batch_;
    // A shortened entity has the same state as before, so it may stay loaded.
    entities_.unlock(id, std::ranges::count(writes.deleted_entities, id) > 0);
  }
  host_.on_unlocked(locked);
}

std::optional<instant> retention_sweep::idle_until() const {
  if (position_ || stage_ != stage::waiting) return std::nullopt;
  return interval_ ? next_sweep_ : instant{INT64_MAX};
}

}  // namespace resalehub
