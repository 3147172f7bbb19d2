#pragma once
/// A payment provider for tests and demonstrations. Each charge is an entity, so it survives
/// restarts like a charge of a real provider. actors/runtime/sandbox_payment_port.hpp sends it the
/// requests of the port "payment". The payment method decides the outcome; `pm_sandbox_timeout` is
/// answered only when the charge is cancelled.

#include <string>
#include <string_view>
#include <variant>

#include "actors/entity/entity.hpp"
#include "actors/entity/ids.hpp"
#include "actors/ports/payment.hpp"

namespace resalehub::sandbox_charge {

/// Derives the id of a charge from the key of the call, so that repeated calls reach the same
/// charge. If the key is "<checkout id>/...", the charge lives in the partition of that checkout.
charge_id derive_id(std::string_view key);

/// The name of the index that lists all captured charges.
inline constexpr std::string_view captures_index = "captures";
struct capture_row {
  money amount;
  resalehub::checkout_id checkout_id;
};
RESALEHUB_DESCRIBE(capture_row, amount, checkout_id)

// -- state ----------------------------------------------------------------------------------------

enum class phase { absent, unanswered, captured, declined, action_required, cancelled };
BOOST_DESCRIBE_ENUM(phase, absent, unanswered, captured, declined, action_required, cancelled)

struct state {
  charge_id id;
  sandbox_charge::phase phase = phase::absent;
  payment::charge charge;
  request_id waiting;  ///< the request that started an unanswered charge; its reply is deferred
  std::uint64_t version = 0;
};
RESALEHUB_DESCRIBE(state, id, phase, charge, waiting, version)

// -- commands: the reply is a packed payment::outcome ---------------------------------------------

using command = payment::request;

// -- events ---------------------------------------------------------------------------------------

struct charge_requested {
  charge_id id;
  payment::charge charge;
  request_id request;
  sandbox_charge::phase outcome;
};
struct cancelled {
  charge_id id;
};
using event = std::variant<charge_requested, cancelled>;
RESALEHUB_DESCRIBE(charge_requested, id, charge, request, outcome)
RESALEHUB_DESCRIBE(cancelled, id)

// -- queries --------------------------------------------------------------------------------------

struct read {};  ///< The reply is the `view` of the charge.
using query = std::variant<read>;
RESALEHUB_DESCRIBE(read)

// -- answers --------------------------------------------------------------------------------------

struct view {
  charge_id id;
  phase status;
  money amount;
  resalehub::checkout_id checkout_id;
  std::uint64_t version;
};
RESALEHUB_DESCRIBE(view, id, status, amount, checkout_id, version)

}  // namespace resalehub::sandbox_charge
