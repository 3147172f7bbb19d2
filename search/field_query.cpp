#include "search/field_query.hpp"

#include <bit>

#include "base/check.hpp"

namespace resalehub::search {

field_query::field_query(const field_index& index, std::span<const field_filter> filters,
                         std::span<const std::string> counted_fields)
    : index_(index), filters_(filters), counted_fields_(counted_fields) {
  check(filters.size() <= field_filters_max, "the gateway limits the field filters of a search");
  if (!is_needed()) return;
  states_.resize(short_row::code_of(static_cast<value_number>(index.value_count())));
  for (const auto padding : short_row{}.codes) states_[padding].accepting_filters = 0;
  filters_by_field_.resize(index.field_count());
  for (std::size_t n = 0; n < filters.size(); ++n) {
    all_filters_ |= filter_set{1} << n;
    if (const auto* field = index.find_field(filters[n].field))
      filters_by_field_[field->number] |= filter_set{1} << n;
  }
}

field_query::filter_set field_query::failed_filters(std::uint32_t entry) {
  filter_set passed = 0;
  for (const auto number : index_.row_of(entry)) {
    const auto& state = states_[short_row::code_of(number)];
    if (state.accepting_filters == needs_full_row) compare_with_filters(number);
    passed |= state.accepting_filters;
  }
  return all_filters_ & ~passed;
}

bool field_query::count_full_row(std::uint32_t entry) {
  const auto failed = failed_filters(entry);
  for (const auto number : index_.row_of(entry))
    states_[short_row::code_of(number)].count_unless(failed);
  return failed == 0;
}

void field_query::compare_with_filters(value_number number) {
  const auto& value = index_.value_at(number);
  auto& state = states_[short_row::code_of(number)];
  const auto own_filters = filters_by_field_[value.field_number];
  state.filters_of_other_fields = all_filters_ & ~own_filters;
  state.accepting_filters = 0;
  for (auto left = own_filters; left != 0; left &= left - 1) {
    const auto n = std::countr_zero(left);
    if (filters_[n].accepts(value.content)) state.accepting_filters |= filter_set{1} << n;
  }
}

void field_query::add_counts(results& found) const {
  if (counted_fields_.empty()) return;
  struct field_counts {
    counts* options = nullptr;
    counts* numbers = nullptr;
  };
  std::vector<field_counts> by_field(index_.field_count());
  for (const auto& id : counted_fields_) {
    auto& options = found.facets.fields[id];
    if (const auto* field = index_.find_field(id))
      by_field[field->number] = {.options = &options, .numbers = &found.field_numbers[id]};
  }
  for (value_number number = 0; number < index_.value_count(); ++number) {
    const auto count = states_[short_row::code_of(number)].count;
    if (count == 0) continue;
    const auto& value = index_.value_at(number);
    const auto [options, numbers] = by_field[value.field_number];
    if (options == nullptr) continue;
    if (const auto* id = std::get_if<std::string>(&value.content)) options->emplace(*id, count);
    else if (numbers->size() <= counted_numbers_max)
      numbers->emplace(facet_text(value.content), count);
  }
}

}  // namespace resalehub::search
