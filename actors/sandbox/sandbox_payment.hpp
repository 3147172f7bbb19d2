#pragma once
/// A payment provider for tests and demonstrations. Each charge is an entity, so it survives
/// restarts like a charge of a real provider. It gets the requests of the port "payment" as
/// commands, and sends its webhooks directly to the entities that store them. The payment method
/// chooses its behaviour.

#include <string_view>
#include <variant>

#include "actors/entity/entity.hpp"
#include "actors/entity/ids.hpp"
#include "actors/ports/psp.hpp"

namespace resalehub::sandbox_charge {

inline constexpr std::string_view provider_name = "sandbox";
inline constexpr milliseconds delay{1000};  ///< of everything that the sandbox does later

/// Returns the charge for the key of a call. Its id differs from its payment's only in the prefix.
charge_id derive_id(std::string_view key);

/// The name of the index that lists all captured charges.
inline constexpr std::string_view captures_index = "captures";
struct capture_row {
  money amount;
  resalehub::checkout_id checkout_id;
  std::int64_t returned = 0;  ///< by refunds and lost chargebacks, in minor units
  std::int64_t withheld = 0;  ///< for an open chargeback
  std::int64_t fee = 0;
  bool is_pending = false;  ///< the money is not available yet
  static constexpr std::string_view packed_only_if_set[] = {"withheld", "fee", "is_pending"};
};
RESALEHUB_DESCRIBE_GROUP(capture_row, amount, checkout_id, returned, withheld, fee, is_pending)

/// Returns the one line of the statement that sums up a charge with its refunds and chargeback.
psp::statement_line line_of(const charge_id& id, const capture_row& capture);

/// The payment method "pm_sandbox_<name>" chooses a behaviour; docs/api/sandbox.md describes
/// them. From `refused` on they need data format 7, cost fees, and their money is pending at first.
BOOST_DEFINE_ENUM_CLASS(behaviour, success, declined, second_step, capture_declined, timeout,
                        delayed, lost_webhook, answers_twice, webhook_first, webhooks_reversed,
                        webhooks_thrice, failure_after_success, late_success, refund_fails,
                        refund_reversed, refused, fees, bank, bank_late, debit, debit_fails)

// -- state ----------------------------------------------------------------------------------------

BOOST_DEFINE_ENUM_CLASS(phase, absent, processing, requires_action, authorized, captured, failed,
                        cancelled)

struct state {
  charge_id id;
  sandbox_charge::phase phase = phase::absent;
  psp::authorize charge;
  std::optional<request_id> waiting;  ///< the `authorize` whose reply is deferred
  std::vector<psp::refund_report> refunds;
  std::optional<psp::chargeback_report> chargeback;
  std::uint64_t version = 0;
  bool are_funds_available = false;
  bool has_fraud_warning = false;
  static constexpr std::string_view packed_only_if_set[] = {"are_funds_available",
                                                            "has_fraud_warning"};
};
RESALEHUB_DESCRIBE(state, id, phase, charge, waiting, refunds, chargeback, version,
                   are_funds_available, has_fraud_warning)

// -- commands: the reply to a request of the port is a packed psp::report -------------------------

/// Sent by an operator, like the next one; the reply is the report. Without an amount, both take
/// all that is left.
struct start_refund {
  std::optional<bounded_integer<1, money_amount_max>> amount = {};
};
/// Opens the chargeback of this charge, or moves it on.
struct set_chargeback {
  psp::chargeback_status status;
  std::optional<bounded_integer<1, money_amount_max>> amount = {};
};
struct warn_of_fraud {};  ///< Sent by an operator.
struct end_delay {};
RESALEHUB_DESCRIBE(start_refund, amount)
RESALEHUB_DESCRIBE(set_chargeback, status, amount)

// -- events ---------------------------------------------------------------------------------------

struct requested {
  charge_id id;
  psp::authorize charge;
};
struct waiting_changed {
  std::optional<request_id> request;
};
struct action_required {};
struct authorized {};
struct captured {};
struct declined {};
struct cancelled {};
struct refund_changed {
  psp::refund_report refund;
};
struct chargeback_changed {
  psp::chargeback_report chargeback;
};
struct funds_released {};
struct fraud_suspected {};
using event =
    std::variant<requested, waiting_changed, action_required, authorized, captured, declined,
                 cancelled, refund_changed, chargeback_changed, funds_released, fraud_suspected>;
RESALEHUB_DESCRIBE(requested, id, charge)
RESALEHUB_DESCRIBE(waiting_changed, request)
RESALEHUB_DESCRIBE(refund_changed, refund)
RESALEHUB_DESCRIBE(chargeback_changed, chargeback)

// -- queries --------------------------------------------------------------------------------------

struct read {};

RESALEHUB_PROTOCOL(
    charge_id, psp::report,
    command_list<
        internal_reply<psp::report, psp::authorize, psp::confirm, psp::capture, psp::cancel,
                       psp::look_up, psp::refund, psp::submit_evidence, end_delay>,
        client_reply<psp::report, start_refund, set_chargeback, warn_of_fraud>>,
    query_list<client_reply<psp::report, read>>)

}  // namespace resalehub::sandbox_charge
