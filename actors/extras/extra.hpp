#pragma once
/// One purchase of a seller from the market itself (docs/rules/extras.md). It lives in the
/// seller's partition, takes the price from a payment or from the seller's balance, and then asks
/// once for its benefit (market/extra_commands.hpp). It is one attempt: after a decline, the seller
/// starts another. It is no order, so nothing counts it as a sale.

#include "actors/entity/entity.hpp"
#include "actors/market/extra_commands.hpp"
#include "actors/money/payment_reports.hpp"
#include "base/money.hpp"

namespace resalehub::extra {

/// The indexes of all extras that were paid, and of all of one seller. Both have the newest first.
inline constexpr std::string_view paid_index = "extras/paid";
inline std::string seller_index(const user_id& seller) { return "extras/" + to_text(seller); }

/// A payment is cancelled if its second step takes longer.
inline constexpr milliseconds second_step_time = std::chrono::minutes{30};

// -- state ----------------------------------------------------------------------------------------

BOOST_DEFINE_ENUM_CLASS(phase, absent, paying, action_required, granting, granted, failed, revoked)
/// `provider`: the whole price was refunded at the payment provider.
BOOST_DEFINE_ENUM_CLASS(end_reason, undeliverable, rejected, staff, chargeback, provider)

struct priced_benefit {
  extras::benefit benefit;
  money price;
};
RESALEHUB_DESCRIBE_GROUP(priced_benefit, benefit, price)

/// For the safeguards against trying out stolen cards.
struct decline_limits {
  personal<std::uint64_t> network = 0;  ///< keyed hash of the seller's network address
  std::int64_t per_day = 0;             ///< 0: no limit
};
RESALEHUB_DESCRIBE(decline_limits, network, per_day)

struct state {
  extra_id id;
  extra::phase phase = phase::absent;
  extras::benefit benefit;
  money price;
  std::optional<std::string> payment_method;  ///< empty: paid from earnings
  std::optional<decline_limits> limits;
  instant created_at;
  report_payment payment;  ///< the latest
  std::optional<std::string> decline_code;
  bool is_paid = false;
  std::optional<instant> ends_at;
  std::optional<extra::end_reason> end_reason;
  bool is_refund_due = false;
  std::int64_t returned = 0;  ///< settled refunds and chargebacks, in minor units
  std::uint64_t version = 0;

  /// Returns the market's income in minor units.
  std::int64_t kept() const { return is_paid ? price.amount - returned : 0; }
};
RESALEHUB_DESCRIBE(state, id, phase, benefit, price, payment_method, limits, created_at, payment,
                   decline_code, is_paid, ends_at, end_reason, is_refund_due, returned, version)

inline payment_id payment_of(const extra_id& id) { return {id.slot, id.unique}; }

/// Returns the present terms for `wanted`, whose category may be a child of that of the prices.
/// Fails with not_found if the market does not sell it.
result<priced_benefit> find_terms(const market::active_settings* settings, extras::benefit wanted);

// -- commands -------------------------------------------------------------------------------------

/// Sent by the seller. It is refused with price_changed unless `expected` has the present terms.
struct buy {
  priced_benefit expected;
  std::optional<std::string> payment_method = {};
  std::optional<decline_limits> limits = {};
  static constexpr std::uint32_t since_format = 8;
};
struct refund {  ///< Sent by staff.
  static constexpr std::uint32_t since_format = 8;
};
struct expire_second_step {};
RESALEHUB_DESCRIBE(buy, expected, payment_method, limits)

// -- events ---------------------------------------------------------------------------------------

struct started {
  extra_id id;
  buy purchase;
  instant at;
};
struct payment_reported {
  report_payment report;
};
struct action_required {};
struct authorized {};
struct failed {
  std::string decline_code;
};
struct paid {};
struct granted {
  std::optional<instant> ends_at;
};
struct revoked {
  end_reason reason;
};
struct refund_requested {};
struct money_returned {
  std::int64_t total;  ///< it falls if a refund is reversed or a chargeback is won late
};
using event = std::variant<started, payment_reported, action_required, authorized, failed, paid,
                           granted, revoked, refund_requested, money_returned>;
RESALEHUB_DESCRIBE(started, id, purchase, at)
RESALEHUB_DESCRIBE(payment_reported, report)
RESALEHUB_DESCRIBE(failed, decline_code)
RESALEHUB_DESCRIBE(granted, ends_at)
RESALEHUB_DESCRIBE(revoked, reason)
RESALEHUB_DESCRIBE(money_returned, total)

// -- the query and its answer ---------------------------------------------------------------------

struct read {  ///< Sent by the seller or by staff.
  static constexpr std::uint32_t since_format = 8;
};

struct view {
  extra_id id;
  extras::benefit benefit;
  money price;
  phase status;
  bool from_earnings;
  std::optional<resalehub::payment_id> payment_id;
  bool is_payment_clearing;
  std::optional<std::string> decline_code;
  std::optional<extra::end_reason> end_reason;
  money returned;
  std::optional<instant> ends_at;
  instant created_at;
  std::uint64_t version;
};
struct event_data {
  user_id seller_id;
  extras::extra_kind extra_kind;
  std::optional<resalehub::listing_id> listing_id;
  money amount;
  std::optional<instant> deadline_at;  ///< the end of a featured place or a pass
};
struct revocation_data {
  event_data of;
  end_reason cause;
};
RESALEHUB_DESCRIBE(view, id, benefit, price, status, from_earnings, payment_id, is_payment_clearing,
                   decline_code, end_reason, returned, ends_at, created_at, version)
RESALEHUB_DESCRIBE_GROUP(event_data, seller_id, extra_kind, listing_id, amount, deadline_at)
RESALEHUB_DESCRIBE(revocation_data, of, cause)

RESALEHUB_PROTOCOL(
    extra_id, view,
    command_list<client_reply<view, buy, refund>, no_reply<report_payment, extras::refund_rejected,
                                                           expire_second_step, receive_answer>>,
    query_list<client_reply<view, read>>)

}  // namespace resalehub::extra
