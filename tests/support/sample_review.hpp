#pragma once
/// Makes the command with which the gateway submits a review.

#include "actors/community/review.hpp"

namespace resalehub::testing {

inline review::submit sample_review(const order_id& order, const user_id& author,
                                    const user_id& subject, trade_side subject_role,
                                    std::int64_t stars = 5) {
  return {.details = {.id = review::derive_id(order, subject),
                      .order_id = order,
                      .author = {.id = author},
                      .subject = {.id = subject},
                      .subject_role = subject_role,
                      .title = "Bike",
                      .rating = stars,
                      .text = "Fine"},
          .listings = {},
          .is_order_reviewable = true};
}

}  // namespace resalehub::testing
