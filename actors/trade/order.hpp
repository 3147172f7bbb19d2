#pragma once
/// An order lists what one seller has sold in one purchase, with the prices at the time of the
/// payment. The checkout places one order for each seller after the payment was captured; the buyer
/// and the seller can see it.

#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "actors/entity/entity.hpp"
#include "actors/entity/ids.hpp"
#include "actors/trade/sale_line.hpp"

namespace resalehub::order {

/// Returns the name of the index that lists a buyer's orders, newest first. Its rows have no value.
/// The orders of a seller are in `user::sales_index`.
std::string buyer_orders_index(const user_id& buyer);

/// The facts of the sale. Add new fields of an order here.
struct details {
  order_group_id group;             ///< id that all orders of one purchase share
  std::optional<charge_id> charge;  ///< id of the payment; empty if the purchase was free
  user_id buyer;
  user_id seller;
  std::vector<sale_line> lines;
  money total;
  instant placed_at;
};
RESALEHUB_DESCRIBE_GROUP(details, group, charge, buyer, seller, lines, total, placed_at)

// -- state ----------------------------------------------------------------------------------------

enum class phase { absent, paid };
BOOST_DESCRIBE_ENUM(phase, absent, paid)
enum class payment_phase { captured };
BOOST_DESCRIBE_ENUM(payment_phase, captured)

struct state {
  order_id id;
  checkout_id checkout;
  order::details details;
  order::phase phase = phase::absent;
  std::uint64_t version = 0;
};
RESALEHUB_DESCRIBE(state, id, checkout, details, phase, version)

// -- commands -------------------------------------------------------------------------------------

struct place {  ///< Sent by the checkout to create the order. The reply is empty.
  order::details details;
};
using command = std::variant<place>;
RESALEHUB_DESCRIBE(place, details)

// -- events ---------------------------------------------------------------------------------------

struct placed {
  order_id id;
  checkout_id checkout;
  order::details details;
};
using event = std::variant<placed>;
RESALEHUB_DESCRIBE(placed, id, checkout, details)

// -- queries --------------------------------------------------------------------------------------

struct read {};  ///< Sent by the buyer or the seller. The reply is the `view` of the order.
using query = std::variant<read>;
RESALEHUB_DESCRIBE(read)

// -- answers --------------------------------------------------------------------------------------

struct totals_view {
  money total;
};
struct view {
  order_id id;
  resalehub::order_group_id order_group_id;
  resalehub::checkout_id checkout_id;
  user_id buyer_id;
  person buyer;
  user_id seller_id;
  person seller;
  phase status;
  payment_phase payment_status;
  std::vector<line_view> lines;
  totals_view totals;
  instant placed_at;
  std::uint64_t version;
  std::vector<std::string> allowed_actions;
};
/// Body of the live message "order.updated".
struct order_updated {
  resalehub::order_id order_id;
  phase status;
};
RESALEHUB_DESCRIBE(order_updated, order_id, status)
RESALEHUB_DESCRIBE(totals_view, total)
RESALEHUB_DESCRIBE(view, id, order_group_id, checkout_id, buyer_id, buyer, seller_id, seller,
                   status, payment_status, lines, totals, placed_at, version, allowed_actions)

}  // namespace resalehub::order
