#pragma once
/// Helpers for variants with many alternatives. Any thread.

#include <boost/mp11/algorithm.hpp>
#include <variant>

namespace resalehub {

template <class... Alternatives, class Variant>
bool is_one_of(const Variant& value) {
  return (std::holds_alternative<Alternatives>(value) || ...);
}

/// Like std::visit for one variant, but faster to compile.
template <class Visitor, class Variant>
auto visit_one(const Visitor& visitor, Variant& value) {
  return boost::mp11::mp_with_index<std::variant_size_v<Variant>>(
      value.index(), [&](auto at) { return visitor(*std::get_if<decltype(at)::value>(&value)); });
}

}  // namespace resalehub
