#pragma once
/// The part of a quota that limits unpaid reservations, declined payments and direct debits
/// (docs/rules/strangers.md), and that refuses a second payment for the same goods and purchases
/// after a fraud warning. A checkout takes a lease at the quota of its buyer before it
/// reserves, and ends it when it is paid or has released its stock. The quota of a network address
/// has the same rules with larger limits. Values, any thread.

#include "actors/accounts/access_rights.hpp"
#include "actors/entity/entity.hpp"

namespace resalehub::quota {

/// A network address has the limits of this many people.
inline constexpr std::int64_t people_per_network = 5;
/// A person with this many strikes has to pause. See `end_lease::strikes`.
inline constexpr std::int64_t strikes_before_pause = 6;
inline constexpr std::size_t leases_max = 1000;
/// The sum of the debits that a newcomer can still recall, in euro cents. See `scale_limit`.
inline constexpr std::int64_t newcomer_debits_max = 10'000;

/// A count that returns to 0 at a fixed time after its first addition.
struct expiring_count {
  std::int64_t count = 0;
  instant until = {};

  std::int64_t at(instant now) const { return now < until ? count : 0; }
  expiring_count plus(std::int64_t more, instant now, milliseconds window) const {
    return {.count = at(now) + more, .until = at(now) > 0 ? until : now + window};
  }
};
RESALEHUB_DESCRIBE(expiring_count, count, until)

struct lease_terms {
  std::uint32_t number = 1;  ///< grows with each request of the checkout, which may arrive late
  std::int64_t pieces = 0;
  instant until = {};  ///< ends a lease whose request has arrived after its `end_lease`
  std::vector<std::uint32_t> goods = {};      ///< see `hash_of_goods`
  std::int64_t declines = 0;                  ///< during this lease
  since_format<9, std::int64_t> amount = {};  ///< of the payment, which may turn out to be a debit
};
RESALEHUB_DESCRIBE_GROUP(lease_terms, number, pieces, until, goods, declines, amount)

/// A lease, and the event that stores it.
struct leased {
  checkout_id by;
  lease_terms terms;
  bool may_pay = false;  ///< a payment may be under way; only the checkout knows whether one is
  static constexpr std::string_view packed_only_if_set[] = {"declines"};
};
RESALEHUB_DESCRIBE(leased, by, terms, may_pay)

/// Names a lease as it was granted. A renewal of it has a higher number.
struct lease_ref {
  checkout_id by;
  std::uint32_t number = 0;
};
RESALEHUB_DESCRIBE(lease_ref, by, number)

struct purchase_counts {
  expiring_count strikes = {};
  instant last_strike_at = {};
  expiring_count declines = {};
};
RESALEHUB_DESCRIBE(purchase_counts, strikes, last_strike_at, declines)

/// It is also the event that stores it.
//! A direct debit that its payer can still recall.
struct recallable_debit {
  std::int64_t amount;  //!< In minor units.
  //! Until then it counts towards the person's limit.
  instant counts_until;
};
/// Sent by the buyer's balance, and stored as an event. The highest number counts.
struct chargeback_limits {
  std::uint64_t number = 0;
  instant no_debit_until = {};
  instant no_purchase_until = {};  ///< an agreed price can still be paid
  static constexpr std::uint32_t since_format = 9;
};
/// Sent by a payment with a fraud warning, and stored as an event. A lifted stop stays lifted, in
/// whichever order the two messages arrive.
struct purchase_stop {
  payment_id payment;
  instant until;
  bool is_lifted = false;
  static constexpr std::uint32_t since_format = 10;
};
RESALEHUB_DESCRIBE(purchase_stop, payment, until, is_lifted)
RESALEHUB_DESCRIBE(recallable_debit, amount, counts_until)
RESALEHUB_DESCRIBE(chargeback_limits, number, no_debit_until, no_purchase_until)

// -- commands of a checkout -----------------------------------------------------------------------

/// Takes or renews a lease. A renewal is not checked against the pieces and the strikes.
struct take_lease {
  lease_terms terms;
  std::int64_t pieces_max = 0;
  std::int64_t strikes_max = 0;
  std::int64_t declines_max = 0;  ///< in a day; 0: no limit
  bool is_paying = false;
  /// These checkouts have released their stock, but their `end_lease` may still be on its way.
  std::vector<checkout_id> replaced = {};
  resalehub::since_format<9, std::int64_t> debits_max = {};
  /// Refuse while another lease has the same goods.
  resalehub::since_format<9, bool> is_exclusive = {};
  /// The checkouts of these leases have promised not to pay with them. See `lease_answer::payer`.
  resalehub::since_format<10, std::vector<lease_ref>> yielded = {};
  static constexpr std::uint32_t since_format = 8;
};
struct lease_answer {
  /// It is part of the reply, because the runtime would repeat a delivery after rate_limited.
  std::optional<problem> refusal = {};
  std::optional<checkout_id> rival = {};  ///< with too_much_reserved: has some of the same goods
  std::int64_t pieces = 0;                ///< of all leases
  bool may_pay = false;                   ///< the next payment needs no further request
  since_format<9, std::int64_t> debit_max = {};  ///< a larger payment must not be a debit
  /// With payment_pending: this lease may pay for some of the same goods. Send its checkout
  /// `yield_payment`, and ask again if that succeeds.
  since_format<10, lease_ref> payer = {};
};
struct end_lease {
  std::uint32_t number = 1;  ///< a later lease of the checkout stays
  std::int64_t strikes = 0;  ///< for an abandoned reservation; more for a long one
  std::int64_t declines = 0;
  bool clears_strikes = false;
  /// The amount, if it was paid by a direct debit.
  resalehub::since_format<9, std::int64_t> debit = {};
  static constexpr std::uint32_t since_format = 8;
};
/// Counts a decline for an hour, at the quota of a network address or of the market.
struct count_decline {
  std::optional<std::int64_t> alert_at = {};  ///< this count alerts the administrators
  static constexpr std::uint32_t since_format = 8;
};
RESALEHUB_DESCRIBE(take_lease, terms, pieces_max, strikes_max, declines_max, is_paying, replaced,
                   debits_max, is_exclusive, yielded)
RESALEHUB_DESCRIBE(lease_answer, refusal, rival, pieces, may_pay, debit_max, payer)
RESALEHUB_DESCRIBE(end_lease, number, strikes, declines, clears_strikes, debit)
RESALEHUB_DESCRIBE(count_decline, alert_at)

// -- further events, and the query ----------------------------------------------------------------

struct lease_ended {
  checkout_id by;
};
struct counted {
  purchase_counts counts;
};
RESALEHUB_DESCRIBE(lease_ended, by)
RESALEHUB_DESCRIBE(counted, counts)

/// Sent by the gateway.
struct read_declines {
  static constexpr std::uint32_t since_format = 8;
};

/// Sent by the gateway.
struct read_payment_limits {
  static constexpr std::uint32_t since_format = 9;
};
struct payment_limits {
  std::vector<recallable_debit> debits;  //!< Your direct debits that you can still recall.
  //! After a chargeback, you cannot pay by direct debit until then.
  std::optional<instant> no_debit_until;
  //! After several chargebacks, you cannot buy until then.
  std::optional<instant> no_purchase_until;
  //! The payments whose fraud warnings stop the person's purchases. Null if there are none, and for
  //! everybody but staff.
  since_format<10, std::vector<payment_id>> warned_payment_ids = {};
};
RESALEHUB_DESCRIBE_GROUP(payment_limits, debits, no_debit_until, no_purchase_until,
                         warned_payment_ids)

/// Returns a short hash of a cart or a listing, by which a quota finds a repeated checkout.
std::uint32_t hash_of_goods(const entity_id& id);

problem too_much_reserved_problem(std::int64_t limit);
problem too_many_declines_problem(std::int64_t per_day);

}  // namespace resalehub::quota
