#pragma once
/// Refusals that several entities give, so that their texts are the same. Any thread.

#include <cstdint>

#include "base/problem.hpp"

namespace resalehub {

inline problem entity_not_found() {
  return {code::not_found, "there is nothing with this id, or you may not see it"};
}

/// It does not depend on the entity's state, so it reveals nothing.
inline problem caller_not_named_problem() {
  return {code::not_found, "this action is not available to this kind of caller"};
}

inline problem full_disk_problem() {
  return {code::insufficient_storage,
          "the server's disk is almost full: try again when the operator has added space"};
}

inline problem wrong_reply_problem() {
  return {code::internal, "the reply does not have the type that the entity's protocol names"};
}

inline problem not_enough_stock(std::int64_t available) {
  return problem{code::insufficient_stock, "fewer are available than requested"}.with("available",
                                                                                      available);
}

inline problem price_changed_problem(const money& before, const money& after) {
  return problem{code::price_changed, "the price has changed since it was shown"}
      .with("old", before)
      .with("new", after);
}

}  // namespace resalehub
