#include "actors/runtime/totals/fill_sweep.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "actors/entity/ledger_index.hpp"
#include "base/bug.hpp"

namespace resalehub {
namespace {

/// A sleeping partition looks this often whether the format gate has opened.
constexpr milliseconds gate_check_interval = std::chrono::minutes{1};
/// A step adds many sums to the row that every purchase writes, so it waits for their fold.
constexpr std::size_t open_sums_before_step_max = 512;

bool changes_filled_index(const entity_kind& kind, const std::vector<index_row>& rows) {
  return std::ranges::any_of(
      rows, [&](const index_row& row) { return kind.is_index_filled_in(row.index); });
}

std::vector<index_row> take_filled_rows(const entity_kind& kind, std::vector<index_row>& rows) {
  std::vector<index_row> taken;
  for (auto& row : std::exchange(rows, {}))
    (kind.is_index_filled_in(row.index) ? taken : rows).push_back(std::move(row));
  return taken;
}

void add_figures_of_postings(const entity_kind& kind, packed_decision& decision) {
  for (const auto& one : decision.effects)
    if (const auto* row = std::get_if<store_row>(&one);
        row != nullptr && row->index == ledger::transactions_index)
      kind.add_ledger_figures(row->value, decision.figure_changes);
}

/// Erases each row that it sees put into an index that is filled in.
class filled_row_eraser final : public write_visitor {
 public:
  filled_row_eraser(const entity_kind& kind, write_list& out) : kind_(kind), out_(out) {}

  void put(family column_family, std::string_view key, std::string_view) override {
    const auto rest = key.substr(sizeof(keys::partition_number));
    if (column_family == family::rows && kind_.is_index_filled_in(rest.substr(0, rest.find('\0'))))
      out_.erase(family::rows, key);
  }
  void erase(family, std::string_view) override {}
  void erase_range(family, std::string_view, std::string_view) override {}

 private:
  const entity_kind& kind_;
  write_list& out_;
};

}  // namespace

stored_fill read_stored_fill(const state_store& store, keys::partition_number partition,
                             slot_range owned, const decltype(host_ports::kinds)& kinds) {
  stored_fill stored{.filled = read_filled_ranges(store, partition)};
  if (stored.filled.first_gap_in(owned) &&
      has_nothing_to_fill(store, {partition, positions_of_slots(owned), kinds, 1}))
    stored.blank = owned;
  return stored;
}

void fill_sweep::start_at(stored_fill stored) {
  filled_ = std::move(stored.filled);
  blank_ = stored.blank;
  withheld_.clear();
  is_reading_ = false;
  erasure_batch_ = step_batch_ = 0;
}

// -- changes of entities --------------------------------------------------------------------------

void fill_sweep::on_decision(const entity_id& entity, std::uint64_t version,
                             packed_decision& decision) {
  const auto& kind = *ports_.kinds(entity.kind);
  if (kind.add_ledger_figures != nullptr) add_figures_of_postings(kind, decision);
  if (decision.figure_changes.empty() && !changes_filled_index(kind, decision.rows_put) &&
      !changes_filled_index(kind, decision.rows_erased))
    return;
  if (const auto blank = std::exchange(blank_, {}); !blank.empty() && may_fill()) {
    filled_.add(positions_of_slots(blank));
    write_ranges();
  }
  if (filled_.contains(entity)) return totals_.add(decision.figure_changes);
  withheld_.push_back({.batch = batches_.open.number,
                       .change = {.entity = entity,
                                  .version = version,
                                  .figures = std::move(decision.figure_changes),
                                  .rows_put = take_filled_rows(kind, decision.rows_put),
                                  .rows_erased = take_filled_rows(kind, decision.rows_erased)}});
}

/// A read that began before the erasure could bring the erased texts back.
void fill_sweep::on_erasure(const entity_id& entity, const write_list& rows) {
  is_read_outdated_ = true;
  erasure_batch_ = batches_.open.number;
  const auto* kind = ports_.kinds(entity.kind);
  if (kind == nullptr || filled_.contains(entity)) return;
  filled_row_eraser eraser{*kind, batches_.open.rows};
  check(visit(rows.bytes(), eraser), "the rows of an erasure can be read");
}

// -- steps ----------------------------------------------------------------------------------------

void fill_sweep::tick() {
  if (is_reading_) return;
  std::erase_if(withheld_,
                [&](const withheld_change& one) { return one.batch <= batches_.applied; });
  const auto slots = undisturbed_slots_();
  if (!slots || !has_gap(*slots) || !may_fill()) return;
  if (batches_.applied < std::max(erasure_batch_, step_batch_) ||
      totals_.open_sum_count() > open_sums_before_step_max ||
      !has_disk_space(ports_, disk_space_level::low))
    return;
  is_reading_ = true;
  is_read_outdated_ = false;
  const fill_scope scope{partition_, *filled_.first_gap_in(*slots), ports_.kinds, step_entities_};
  reads_.start([scope](const state_store& store) { return read_fill_step(store, scope); },
               [this, read_slots = *slots](const fill_step& step) {
                 is_reading_ = false;
                 if (!is_read_outdated_ && undisturbed_slots_() == read_slots) finish_step(step);
               });
}

void fill_sweep::finish_step(const fill_step& step) {
  std::map<entity_id, std::uint64_t> read_versions;
  for (const auto& one : step.entities) {
    write(one);
    read_versions[one.entity] = one.version;
  }
  filled_.add(step.covered);
  std::erase_if(withheld_, [&](const withheld_change& one) {
    if (!filled_.contains(one.change.entity)) return false;
    if (one.change.version > read_versions[one.change.entity]) write(one.change);
    return true;
  });
  write_ranges();
  step_batch_ = batches_.open.number;
}

void fill_sweep::write(const entity_contribution& one) {
  totals_.add(one.figures);
  auto& rows = batches_.open.rows;
  for (const auto& row : one.rows_erased)
    rows.erase(family::rows, keys::index_row_key(partition_, row.index, row.key));
  for (const auto& row : one.rows_put)
    rows.put(family::rows, keys::index_row_key(partition_, row.index, row.key), row.value);
}

void fill_sweep::write_ranges() { write_filled_ranges(partition_, filled_, batches_.open.rows); }

std::optional<instant> fill_sweep::idle_until(slot_range owned) const {
  if (!has_gap(owned)) return instant{INT64_MAX};
  if (may_fill()) return std::nullopt;
  return ports_.clock->now() + gate_check_interval;
}

std::uint32_t fill_sweep::count_unfilled(slot_range owned) const {
  if (!blank_.empty()) return 0;
  return std::max(filled_.count_unfilled(owned), batches_.applied < step_batch_ ? 1u : 0u);
}

// -- splits and merges ----------------------------------------------------------------------------

/// The ranges may still have these slots from a time before they were released.
void fill_sweep::adopt(slot_range slots, const filled_ranges& of_source) {
  const auto before = filled_;
  blank_ = {};
  is_read_outdated_ = true;
  std::erase_if(withheld_,
                [&](const withheld_change& one) { return slots.contains(one.change.entity.slot); });
  filled_.remove(slots);
  if (!has_bug(bug::moved_slots_counted_again))
    for (const auto& range : of_source.ranges) filled_.add(range);
  if (filled_ != before) write_ranges();
}

}  // namespace resalehub
