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
      rows, [&](const index_row& row) { return kind.format_of_index(row.index) != 0; });
}

/// Moves the elements that match out of `all`.
template <class T>
std::vector<T> take_matching(std::vector<T>& all, const auto& matches) {
  std::vector<T> taken;
  for (auto& one : std::exchange(all, {})) (matches(one) ? taken : all).push_back(std::move(one));
  return taken;
}

void add_figures_of_postings(const entity_kind& kind, packed_decision& decision) {
  for (const auto& one : decision.effects)
    if (const auto* row = std::get_if<store_row>(&one);
        row != nullptr && row->index == ledger::transactions_index)
      kind.add_ledger_figures(row->value, decision.figure_changes);
}

/// Erases each row that it sees put into an index in which the entity is not filled in yet.
class filled_row_eraser final : public write_visitor {
 public:
  filled_row_eraser(const filled_ranges& filled, const entity_kind& kind, const entity_id& entity,
                    write_list& out)
      : filled_(filled), kind_(kind), entity_(entity), out_(out) {}

  void put(family column_family, std::string_view key, std::string_view) override {
    const auto rest = key.substr(sizeof(keys::partition_number));
    if (column_family == family::rows &&
        !filled_.has_rows(kind_, entity_, rest.substr(0, rest.find('\0'))))
      out_.erase(family::rows, key);
  }
  void erase(family, std::string_view) override {}
  void erase_range(family, std::string_view, std::string_view) override {}

 private:
  const filled_ranges& filled_;
  const entity_kind& kind_;
  entity_id entity_;
  write_list& out_;
};

}  // namespace

stored_fill read_stored_fill(const state_store& store, keys::partition_number partition,
                             slot_range owned, const decltype(host_ports::kinds)& kinds,
                             const std::vector<std::uint32_t>& formats) {
  stored_fill stored{.filled = read_filled_ranges(store, partition)};
  const auto has_gap = [&](std::uint32_t format) {
    return stored.filled.first_gap_in(owned, format).has_value();
  };
  if (std::ranges::any_of(formats, has_gap) &&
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
  const auto blank = std::exchange(blank_, {});
  for (const auto format : limits_.filled_formats) {
    if (!blank.empty() && may_fill(format)) {
      filled_.add(positions_of_slots(blank, format));
      write_ranges();
    }
    if (filled_.contains(entity, format)) continue;
    const auto is_figure = [&](const counted_figure& one) { return one.since_format == format; };
    const auto is_row = [&](const index_row& row) {
      return kind.format_of_index(row.index) == format;
    };
    withheld_.push_back({.batch = batches_.open.number,
                         .format = format,
                         .change = {.entity = entity,
                                    .version = version,
                                    .figures = take_matching(decision.figure_changes, is_figure),
                                    .rows_put = take_matching(decision.rows_put, is_row),
                                    .rows_erased = take_matching(decision.rows_erased, is_row)}});
  }
  totals_.add(decision.figure_changes);
}

/// A read that began before the erasure could bring the erased texts back.
void fill_sweep::on_erasure(const entity_id& entity, const write_list& rows) {
  is_read_outdated_ = true;
  erasure_batch_ = batches_.open.number;
  const auto* kind = ports_.kinds(entity.kind);
  if (kind == nullptr) return;
  filled_row_eraser eraser{filled_, *kind, entity, batches_.open.rows};
  check(visit(rows.bytes(), eraser), "the rows of an erasure can be read");
}

// -- steps ----------------------------------------------------------------------------------------

void fill_sweep::tick() {
  if (is_reading_) return;
  std::erase_if(withheld_,
                [&](const withheld_change& one) { return one.batch <= batches_.applied; });
  const auto slots = undisturbed_slots_();
  const auto gap = slots ? next_gap(*slots) : std::nullopt;
  if (!gap || !may_fill(gap->format)) return;
  if (batches_.applied < std::max(erasure_batch_, step_batch_) ||
      totals_.open_sum_count() > open_sums_before_step_max ||
      !has_disk_space(ports_, disk_space_level::low))
    return;
  is_reading_ = true;
  is_read_outdated_ = false;
  const fill_scope scope{partition_, *gap, ports_.kinds, limits_.fill_step_entities};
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
    if (!filled_.contains(one.change.entity, one.format)) return false;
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

std::optional<position_range> fill_sweep::next_gap(slot_range owned) const {
  if (!blank_.empty()) return std::nullopt;
  for (const auto format : limits_.filled_formats)
    if (auto gap = filled_.first_gap_in(owned, format)) return gap;
  return std::nullopt;
}

std::optional<instant> fill_sweep::idle_until(slot_range owned) const {
  const auto gap = next_gap(owned);
  if (!gap) return instant{INT64_MAX};
  if (may_fill(gap->format)) return std::nullopt;
  return ports_.clock->now() + gate_check_interval;
}

std::uint32_t fill_sweep::count_unfilled(slot_range owned) const {
  if (!blank_.empty()) return 0;
  std::uint32_t count = batches_.applied < step_batch_ ? 1 : 0;
  for (const auto format : limits_.filled_formats)
    if (format == first_figures_format || may_fill(format))
      count = std::max(count, filled_.count_unfilled(owned, format));
  return count;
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
