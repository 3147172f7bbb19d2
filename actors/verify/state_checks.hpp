#pragma once
/// Helpers for the checks that a module makes on the states of its entities. One thread at a time.

#include "actors/verify/comparisons.hpp"

namespace resalehub::verify {

inline std::int64_t as_signed(std::uint64_t number) { return static_cast<std::int64_t>(number); }

inline std::string past_sale_part(const user_id& seller, instant placed_at) {
  return to_text(seller) + std::to_string(placed_at.unix_ms);
}

inline void violate(comparisons& sums, invariant which, const entity_id& id, std::string detail) {
  sums.report({which, {id}, std::move(detail)}, true);
}

/// For a check within one row or state, which no work in progress can excuse.
inline void expect(comparisons& sums, invariant which, const entity_id& id, std::string_view what,
                   std::int64_t found, std::int64_t expected) {
  if (found == expected) return;
  violate(sums, which, id,
          std::string{what} + " is " + std::to_string(found) + ", not " + std::to_string(expected));
}

/// Calls `add` if the entity is of its kind.
template <class Id, class State>
void add_state(comparisons& sums, const audited_entity& entity,
               void (*add)(comparisons&, const Id&, const State&)) {
  if (!Id::has_same_kind(entity.id)) return;
  State s{};
  check(entity.state.empty() || unpack(entity.state, s),
        "the state of an audited entity can be read");
  add(sums, Id{entity.id}, s);
}

/// Makes an element of `area_module::checks` from a function for `add_state`.
template <auto Add>
void check_states(comparisons& sums, const audited_entity& entity) {
  add_state(sums, entity, Add);
}

}  // namespace resalehub::verify
