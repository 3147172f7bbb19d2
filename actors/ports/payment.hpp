#pragma once
/// The contract with a payment provider. A checkout calls the port "payment" with a packed
/// `request` and gets a packed `outcome`. Requests with the same key belong to one charge:
/// - a repeated `charge` has the same outcome and does not capture the payment again;
/// - `cancel` always gets an answer: `captured` if the payment was captured before, otherwise
///   `cancelled`. After `cancelled`, no payment is ever captured for this key.

#include <optional>
#include <string>
#include <string_view>
#include <variant>

#include "actors/entity/ids.hpp"
#include "base/described.hpp"
#include "base/money.hpp"

namespace resalehub::payment {

inline constexpr std::string_view port = "payment";

/// Returns nothing if the payment method is a token of a provider: "pm_" and letters, digits and
/// underscores. Other methods are refused with validation_failed, so that no card number is ever
/// stored.
std::optional<problem> check_payment_method(std::string_view method);

struct charge {
  money amount;
  std::string method;
  resalehub::checkout_id checkout_id;
};
struct cancel {};
using request = std::variant<charge, cancel>;
RESALEHUB_DESCRIBE_GROUP(charge, amount, method, checkout_id)
RESALEHUB_DESCRIBE(cancel)

struct captured {
  resalehub::charge_id charge_id;
};
struct declined {
  std::string decline_code;
};
/// The buyer must authenticate first; the provider never captures this charge.
struct action_required {};
struct cancelled {};
using outcome = std::variant<captured, declined, action_required, cancelled>;
RESALEHUB_DESCRIBE(captured, charge_id)
RESALEHUB_DESCRIBE(declined, decline_code)
RESALEHUB_DESCRIBE(action_required)
RESALEHUB_DESCRIBE(cancelled)

}  // namespace resalehub::payment
