#pragma once
/// Computes the overview's figures (actors/entity/figures.hpp) of an order and of a listing. The
/// rows of the staff's lists use the same functions, so a list adds up to its figure. Pure
/// functions, any thread.

#include "actors/catalog/listing/listing.hpp"
#include "actors/trade/order/order.hpp"

namespace resalehub::office {

/// The money of an order as the ledger has it, in minor units. It counts on the day on which the
/// order was placed. An imported order counts with the amounts of its record, and without fees.
struct order_figures {
  std::int64_t sales = 0;    ///< what the buyer has paid, before refunds
  std::int64_t fees = 0;     ///< both sides' fees after refunds, less the market's own coupons
  std::int64_t refunds = 0;  ///< with lost chargebacks
  bool was_disputed = false;
};
order_figures figures_of(const order::state& s);

/// Returns true if the listing has ever been published. It counts on the day of its creation.
inline bool counts_as_new(const listing::state& s) { return s.published_at.has_value(); }

inline constexpr milliseconds sold_soon_time = std::chrono::days{30};
enum class sale_speed {
  not_soon,
  soon,     ///< the last piece was sold, or the ad marked as sold, within `sold_soon_time`
  undated,  ///< sold out without a `listing::sale_noted`, as before data format 7
};
sale_speed sale_speed_of(const listing::state& s);

}  // namespace resalehub::office
