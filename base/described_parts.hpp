#pragma once
/// Finds the parts of a described value that have certain types, at any depth. Any thread.

#include <type_traits>

#include "base/described.hpp"
#include "base/personal.hpp"
#include "base/type_traits.hpp"

namespace resalehub {

/// Calls `visitor.visit(part)` for each outermost part for which that call compiles. It looks into
/// optionals, vectors and described structs.
template <class T, class Visitor>
void visit_parts([[maybe_unused]] T& value, [[maybe_unused]] Visitor& visitor) {
  if constexpr (is_personal<T>) {
    visit_parts(value.unmarked(), visitor);
  } else if constexpr (requires { visitor.visit(value); }) {
    visitor.visit(value);
  } else if constexpr (is_optional<T>) {
    if (value) visit_parts(*value, visitor);
  } else if constexpr (is_sequence<T> && requires { value.front(); }) {
    for (auto& one : value) visit_parts(one, visitor);
  } else if constexpr (described_struct<T>) {
    declared_members_of<T>.for_each([&](auto member) { visit_parts(member.of(&value), visitor); });
  }
}

}  // namespace resalehub
