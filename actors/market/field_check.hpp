#pragma once
/// Checks a listing's values against the fields of its category (docs/rules/fields.md). The
/// settings may have changed since the listing was written, so only what the seller changes must
/// fit them. Pure functions for the listing's rules.

#include <cstddef>
#include <vector>

#include "actors/market/active_settings.hpp"
#include "actors/market/field_values.hpp"
#include "base/problem.hpp"

namespace resalehub::market {

inline constexpr std::size_t field_text_max = 200;    ///< code points
inline constexpr std::size_t field_choices_max = 30;  ///< chosen options of one field

struct field_change {
  const resolved_category& category;
  const field_values& before;  ///< empty for a new listing
  const field_values& wanted;
  /// The listing is new or comes from another category. It then needs all required fields, and
  /// loses the old values that do not fit.
  bool enters_category;
  bool needs_required = true;  ///< false: required fields may be empty
};

/// Returns the values to store, without those that are null or empty. Adds an error for each wrong
/// or missing value, with the pointer `/fields/<id>`.
field_values check_field_values(const field_change& change, std::vector<field_problem>& errors);

}  // namespace resalehub::market
