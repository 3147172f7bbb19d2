#pragma once
/// Tests a variant for several alternatives at once. Any thread.

#include <variant>

namespace resalehub {

template <class... Alternatives, class Variant>
bool is_one_of(const Variant& value) {
  return (std::holds_alternative<Alternatives>(value) || ...);
}

}  // namespace resalehub
