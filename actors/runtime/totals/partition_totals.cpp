#include "actors/runtime/totals/partition_totals.hpp"

#include <utility>

namespace resalehub {
namespace {

/// More sums make every purchase write more bytes, and fewer make folds more frequent.
constexpr std::size_t open_sums_max = 24;

}  // namespace

void partition_totals::start_at(open_totals stored) {
  open_ = std::move(stored);
  has_changed_ = is_folding_ = false;
  fold_batch_ = 0;
}

void partition_totals::add(const figure_list& changes) {
  for (const auto& one : changes) add_to_days(open_.days, one);
  has_changed_ = has_changed_ || !changes.empty();
}

void partition_totals::write_open_row() {
  if (std::exchange(has_changed_, false)) write_open_totals(partition_, open_, batches_.open.rows);
}

std::size_t partition_totals::open_sum_count() const {
  std::size_t sums = 0;
  for (const auto& day : open_.days) sums += day.second.size();
  return sums;
}

bool partition_totals::has_work() const { return is_folding_ || open_sum_count() > open_sums_max; }

void partition_totals::tick() {
  // `is_applied` would hurry the applier, which a fold does not need.
  if (is_folding_ || !has_work() || batches_.applied < fold_batch_) return;
  is_folding_ = true;
  reads_.start([partition = partition_, changes = open_.days](
                   const state_store& store) { return fold_totals(store, partition, changes); },
               [this](const totals_fold& fold) { finish_fold(fold); });
}

void partition_totals::finish_fold(const totals_fold& fold) {
  for (const auto& [day, sums] : fold.days)
    for (const auto& [key, amount] : sums) add_to_days(open_.days, {day, key, -amount});
  ++open_.folds;
  batches_.open.rows.append(fold.rows);
  fold_batch_ = batches_.open.number;
  has_changed_ = true;
  is_folding_ = false;
}

}  // namespace resalehub
