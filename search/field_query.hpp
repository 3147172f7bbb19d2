#pragma once
/// Applies the field filters of one search to the entries of a field_index, and counts their
/// values. A value is compared with the filters when the first entry has it; after that, it costs a
/// few operations on integers. The index must not change meanwhile. One thread.

#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "search/field_index.hpp"

namespace resalehub::search {

class field_query {
 public:
  /// All arguments must outlive the query.
  field_query(const field_index& index, std::span<const field_filter> filters,
              std::span<const std::string> counted_fields);

  /// Returns false if the search neither filters nor counts fields.
  bool is_needed() const { return !filters_.empty() || !counted_fields_.empty(); }
  bool accepts(std::uint32_t entry) {
    if (filters_.empty()) return true;
    const auto passed = passed_filters(index_.short_row_of(entry));
    return (passed & needs_full_row) != 0 ? failed_filters(entry) == 0 : passed == all_filters_;
  }
  void prefetch(std::uint32_t entry) const { __builtin_prefetch(&index_.short_row_of(entry)); }
  /// Like `accepts`. It also counts each value of the entry for which the filters of all other
  /// fields accept the entry.
  [[gnu::always_inline]] bool count(std::uint32_t entry) {
    const auto& codes = index_.short_row_of(entry).codes;
    auto* states = states_.data();
    if (all_filters_ == 0 && codes.front() != short_row::does_not_fit) {
#pragma GCC unroll 8
      for (const auto code : codes) ++states[code].count;
      return true;
    }
    const auto passed = passed_filters(index_.short_row_of(entry));
    if ((passed & needs_full_row) != 0) return count_full_row(entry);
    const auto failed = all_filters_ & ~passed;
#pragma GCC unroll 8
    for (const auto code : codes) states[code].count_unless(failed);
    return failed == 0;
  }
  /// Fills `facets.fields` and `field_numbers`.
  void add_counts(results& found) const;

 private:
  /// Bit n stands for `filters_[n]`.
  using filter_set = std::uint32_t;
  /// Marks `short_row::does_not_fit`, and a value that has yet to be compared with the filters.
  static constexpr filter_set needs_full_row = filter_set{1} << field_filters_max;

  struct value_state {
    filter_set accepting_filters = needs_full_row;
    filter_set filters_of_other_fields = 0;
    std::uint32_t count = 0;

    void count_unless(filter_set failed) {
      count += static_cast<std::uint32_t>((failed & filters_of_other_fields) == 0);
    }
  };

  [[gnu::always_inline]] filter_set passed_filters(const short_row& row) const {
    const auto* states = states_.data();
    filter_set passed = 0;
#pragma GCC unroll 8
    for (const auto code : row.codes) passed |= states[code].accepting_filters;
    return passed;
  }
  filter_set failed_filters(std::uint32_t entry);
  bool count_full_row(std::uint32_t entry);
  void compare_with_filters(value_number number);

  const field_index& index_;
  std::span<const field_filter> filters_;
  std::span<const std::string> counted_fields_;
  filter_set all_filters_ = 0;
  std::vector<filter_set> filters_by_field_;
  std::vector<value_state> states_;  ///< by the codes of `short_row`
};

}  // namespace resalehub::search
