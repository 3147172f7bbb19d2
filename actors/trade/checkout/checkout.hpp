#pragma once
/// A purchase: one buyer, one payment, listings of several sellers. The checkout is a saga: it
/// reserves stock at the listings, has the payment captured, and then places an order for each
/// seller. checkout_saga.hpp describes how; this file has the types.

#include <compare>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <variant>
#include <vector>

#include "actors/accounts/quota_purchases.hpp"
#include "actors/accounts/trust.hpp"
#include "actors/catalog/listing/listing.hpp"
#include "actors/entity/entity.hpp"
#include "actors/entity/ids.hpp"
#include "actors/money/payment_reports.hpp"
#include "actors/trade/order/order_terms.hpp"
#include "actors/trade/pricing.hpp"
#include "actors/trade/sale_line.hpp"

namespace resalehub::checkout {

// -- request bodies -------------------------------------------------------------------------------

//! The buyer's choice of delivery for one seller's items.
struct shipping_choice {
  id_text seller_id;  //!< Selects the entry of the checkout's `shipments`.
  //! One of that shipment's `options`. With `pickup`, the buyer collects from the seller.
  shipping_method method;
  //! A `point` from `/v1/pickup-points`, only for `standard` shipping with a `parcel`. Without it,
  //! the parcel goes to the address.
  std::optional<resalehub::pickup_point> pickup_point = {};
};
using payment_method_text = text<1, 200, text_form::printable_ascii>;
//! Pays a checkout in the request that starts it.
struct completion_body {
  //! The payment provider's id of the method. Required unless the total is 0.
  std::optional<payment_method_text> payment_method = {};
  //! The total that the buyer has seen, with fees, discounts and shipping. Required with
  //! `payment_method`. Another total is refused with `price_changed`.
  std::optional<price> expected_total = {};
  //! Has no effect: parcels are always checked. During an upgrade, the previous shop sends it.
  std::optional<bool> check_parcels = {};
};
//! Starts a checkout from exactly one of `cart_id`, `listing_id` and `offer_id`.
struct start_body {
  std::optional<id_text> cart_id = {};     //!< Buys the lines of this cart, with its coupons.
  std::optional<id_text> listing_id = {};  //!< Buys this listing without a cart.
  //! The pieces to buy. Required with `listing_id`, and refused without it.
  std::optional<bounded_integer<1, line_quantity_max>> quantity = {};
  //! Buys an accepted offer or a won auction at its agreed price.
  std::optional<id_text> offer_id = {};
  //! Coupons to apply, one of each issuer. Not with `cart_id`: a cart has its own.
  std::optional<std::vector<coupon::code_text>> coupon_codes = {};
  //! Only with `listing_id`: the price of one piece, with the buyer's fee, that the buyer has seen.
  //! Another price is refused with `price_changed`.
  std::optional<price> buyer_price = {};
  //! The delivery address. Without `complete`, it can be set later.
  std::optional<user::address> address = {};
  //! The delivery for each seller. The default is each shipment's first option.
  std::optional<std::vector<shipping_choice>> shipments = {};
  //! If set, the same request also reserves and pays.
  std::optional<completion_body> complete = {};
  //! Only with `listing_id`: the kind of seller that the buyer has seen. Another kind is refused
  //! with `seller_changed`.
  std::optional<resalehub::seller_kind> seller_kind = {};
  //! Only with `offer_id`: up to 19 further accepted offers or wins. Those of one seller share a
  //! parcel.
  since_format<9, std::vector<id_text>> other_offer_ids = {};
};
inline constexpr std::size_t offers_max = 20;
//! Changes the delivery of a checkout. Omitted fields keep their values.
struct update_body {
  //! The new delivery address. The postage follows its country.
  std::optional<user::address> address = {};
  //! New choices of delivery. Sellers that are not named keep theirs.
  std::optional<std::vector<shipping_choice>> shipments = {};
};
struct complete_body {
  //! The payment provider's id of the method. Required unless the total is 0.
  std::optional<payment_method_text> payment_method = {};
  //! The total that the buyer has seen. Another total is refused with `price_changed`. Required if
  //! the total has changed since the reservation, unless you send `If-Match`.
  since_format<10, price> expected_total = {};
};
RESALEHUB_DESCRIBE(shipping_choice, seller_id, method, pickup_point)
RESALEHUB_DESCRIBE(completion_body, payment_method, expected_total, check_parcels)
RESALEHUB_DESCRIBE(start_body, cart_id, listing_id, quantity, offer_id, coupon_codes, buyer_price,
                   address, shipments, complete, seller_kind, other_offer_ids)
RESALEHUB_DESCRIBE(update_body, address, shipments)
RESALEHUB_DESCRIBE(complete_body, payment_method, expected_total)

/// Returns a problem unless the body names exactly one of cart, listing and offer.
std::optional<problem> check_field_combination(const start_body& body);

/// Returns the name of the index that lists a buyer's checkouts, newest first. Its rows have no
/// value.
std::string buyer_checkouts_index(const user_id& buyer);

// -- steps of the saga ----------------------------------------------------------------------------

enum class step_kind {
  hold,           ///< reserve the stock of a line
  release,        ///< release the reserved stock of a line
  claim_cart,     ///< make sure that no other checkout of the cart is paid
  charge,         ///< have the payment captured
  cancel_charge,  ///< have the payment cancelled
  complete_cart,  ///< remove what was bought from the cart
  place_order,
  close_cart,   ///< report to the account of the buyer that the cart is empty
  take_over,    ///< have another checkout of the buyer release the stock of a line
  check_buyer,  ///< without a cart: make sure that the buyer is not suspended or banned
  lease,  ///< have the buyer's quota admit the reservation or a payment; replaces `check_buyer`
  network_lease,  ///< have the quota of the network address admit the reservation
  replace_rival,  ///< cancel an earlier checkout of the same goods, which fills the buyer's quota
  check_payer,    ///< make sure that another checkout of the same goods is not being paid
};
BOOST_DESCRIBE_ENUM(step_kind, hold, release, claim_cart, charge, cancel_charge, complete_cart,
                    place_order, close_cart, take_over, check_buyer, lease, network_lease,
                    replace_rival, check_payer)

/// One action of the saga at another entity. The encoded step is the tag of the delivery, so that
/// the answer can be matched to its step. The payment answers with `report_payment` instead.
struct step {
  step_kind kind;
  /// The number of the line's `hold` in `state::holds` for hold, release and take_over;
  /// the value of `state::attempt` for claim_cart, check_buyer, charge and cancel_charge;
  /// the value of `lease_state::number` for lease, network_lease, replace_rival and check_payer.
  std::uint32_t attempt = 0;
  /// Number of the line (hold, release, take_over) or of the order (place_order).
  std::uint32_t number = 0;
  friend auto operator<=>(const step&, const step&) = default;
};
RESALEHUB_DESCRIBE(step, kind, attempt, number)

// -- state ----------------------------------------------------------------------------------------

enum class phase {
  absent,
  open,
  reserving,         ///< waits until all listings have answered
  reserved,          ///< the stock is reserved until `expires_at`
  awaiting_payment,  ///< waits for the payment provider
  voiding,           ///< waits until the payment is cancelled, or captured after all
  releasing,         ///< waits until the listings have released the stock
  completing,        ///< paid; waits until orders, listings and cart are updated
  completed,
  expired,
  cancelled,
};
BOOST_DESCRIBE_ENUM(phase, absent, open, reserving, reserved, awaiting_payment, voiding, releasing,
                    completing, completed, expired, cancelled)

/// The phase that the checkout enters after its reserved stock is released.
BOOST_DEFINE_ENUM_CLASS(release_target, open, expired, cancelled)

/// A request whose reply is deferred.
struct deferred_request {
  request_id request;
  entity_id by;
  /// The request has created the checkout, so a refusal must tell its caller the checkout's id.
  bool is_start = false;
  static constexpr std::string_view packed_only_if_set[] = {"is_start"};
};
RESALEHUB_DESCRIBE(deferred_request, request, by, is_start)

struct seller_order {
  resalehub::order_id order_id;
  user_id seller;
};
RESALEHUB_DESCRIBE(seller_order, order_id, seller)

/// The facts by which the quotas limit a checkout (checkout_leases.cpp).
struct quota_facts {
  personal<std::uint64_t> network = 0;  ///< keyed hash of the buyer's network address
  trust_level trust = trust_level::newcomer;
  std::int64_t declines_max = 0;  ///< in a day; 0: no limit
  std::int64_t pieces = 0;        ///< the checkout counts them itself
  static constexpr std::string_view packed_only_if_set[] = {"trust", "declines_max"};
};
RESALEHUB_DESCRIBE(quota_facts, network, trust, declines_max, pieces)

/// The leases of the latest reservation.
struct lease_state {
  std::uint32_t number = 0;  ///< of the latest step for a lease, in any reservation
  bool may_pay = false;      ///< the buyer's quota has admitted the next payment
  bool has_asked_network = false;
  std::int64_t declines = 0;
  std::vector<checkout_id> replaced = {};
  since_format<9, std::int64_t> debit_max = {};   ///< see `quota::lease_answer`
  since_format<10, quota::lease_ref> payer = {};  ///< of the latest step `check_payer`
  since_format<10, std::vector<quota::lease_ref>> yielded = {};  ///< see `quota::take_lease`
};
RESALEHUB_DESCRIBE(lease_state, number, may_pay, has_asked_network, declines, replaced, debit_max,
                   payer, yielded)

/// The key is the number of the offer's first line.
using offers_by_line = std::map<std::uint32_t, offer_id>;

/// The contents of the purchase. Only the address and the shipments, and with them the
/// total, change after the start, and never during a payment.
struct purchase {
  user_id buyer;
  request_id creation_request;
  std::optional<cart_id> cart;
  std::vector<sale_line> lines;  ///< one line for each listing
  money total;
  instant started_at;
  std::optional<offer_id> offer = {};  ///< see `offer_of_line`
  std::vector<coupon::terms> coupons = {};
  /// The options of the listings that have some, by line. The listings check that they still apply.
  std::map<std::uint32_t, shipping_options> line_shipping = {};
  std::vector<pricing::shipment> shipments = {};  ///< one for each seller of these lines
  std::optional<user::address> address = {};
  order::terms terms = {};
  std::optional<std::string> email_key = {};  ///< see `start::email_key`
  since_format<8, quota_facts> quota = {};    ///< empty: it takes no leases
  since_format<9, offers_by_line> other_offers = {};
};
RESALEHUB_DESCRIBE_GROUP(purchase, buyer, creation_request, cart, lines, total, started_at, offer,
                         coupons, line_shipping, shipments, address, terms, email_key, quota,
                         other_offers)

/// Returns the offer at which a line is reserved, and that offer's first line, which stands for all
/// its lines there. The purchase must have an offer.
std::pair<offer_id, std::uint32_t> offer_of_line(const purchase& contents, std::uint32_t line);
pricing::purchase_price price_of(const purchase& contents);

/// One limit of a coupon. The saga reserves a use like the stock of a line, under a line number
/// after those of the real lines.
struct coupon_limit {
  std::string code;
  bool is_per_person;  ///< the buyer's coupon_counter counts the uses, instead of the coupon
  std::int64_t uses_max;
  bool is_per_email = false;  ///< the counter belongs to `purchase::email_key`, not to the account
};
std::map<std::uint32_t, coupon_limit> coupon_limits_of(const purchase& contents);

/// The payment that may still be captured, or has been.
struct active_payment {
  payment_id id;
  bool is_resumed = false;  ///< the buyer has taken its second step
};
RESALEHUB_DESCRIBE(active_payment, id, is_resumed)

struct state {
  checkout_id id;
  checkout::purchase purchase;
  checkout::phase phase = phase::absent;
  checkout::release_target release_target = release_target::open;
  std::set<std::uint32_t> held_lines;  ///< numbers of the lines whose stock is reserved
  std::set<step> pending_steps;        ///< steps that have not been answered yet
  std::uint32_t round = 0;             ///< how often the reservation was started or extended
  /// Sequence number of the latest reservation request (`hold`) sent to a listing.
  std::uint32_t last_hold = 0;
  /// For each line the number of its latest `hold`. A repeated `hold` has a new number, so that the
  /// listing and the answers tell it from a late delivery of the first one.
  std::map<std::uint32_t, std::uint32_t> holds;
  std::uint32_t attempt = 0;          ///< number of payment attempts so far
  instant reserving_since;            ///< when the latest reservation began
  std::optional<instant> expires_at;  ///< when the stock reservation expires
  /// For each line whose stock another checkout of the buyer had reserved: that checkout.
  std::map<std::uint32_t, checkout_id> taken_over;
  /// The method for the payment that follows the reservation; nothing if none follows.
  std::optional<std::string> payment_method;
  std::optional<deferred_request> waiting;  ///< the request that waits for the stock or the payment
  std::vector<deferred_request> cancelling;
  std::optional<problem> refusal;  ///< why the reservation has failed
  std::optional<active_payment> charge;
  std::optional<order_group_id> group;
  std::vector<seller_order> orders;
  instant captured_at;
  std::uint64_t version = 0;
  std::set<order_id> cancelled_orders;      ///< only those with a discount
  bool is_payment_clearing = false;         ///< the capture takes days and cannot be stopped
  std::optional<std::string> decline_code;  ///< of the latest payment, if no request has got it
  /// The latest payment that will not pay for this checkout. Its money may still arrive.
  std::optional<payment_id> dropped_payment;
  bool is_imported = false;  ///< it has ended in an earlier market
  since_format<8, lease_state> lease = {};
  /// The total at the latest reservation. Empty unless the checkout was updated since.
  since_format<10, money> reserved_total = {};
  static constexpr std::string_view packed_only_if_set[] = {
      "email_key",    "cancelled_orders", "is_payment_clearing",
      "decline_code", "dropped_payment",  "is_imported"};

  /// Returns the step that concerns the latest `hold` of this line.
  step make_step_for_line(step_kind kind, std::uint32_t line) const {
    return {.kind = kind, .attempt = holds.at(line), .number = line};
  }
};
RESALEHUB_DESCRIBE(state, id, purchase, phase, release_target, held_lines, pending_steps, round,
                   last_hold, holds, attempt, reserving_since, expires_at, taken_over,
                   payment_method, waiting, cancelling, refusal, charge, group, orders, captured_at,
                   version, cancelled_orders, is_payment_clearing, decline_code, dropped_payment,
                   is_imported, lease, reserved_total)

// -- commands of the buyer: the reply is the view -------------------------------------------------

struct wanted_line {
  listing::quote listing;
  std::int64_t quantity;
  /// If set, another price with the buyer's fee is refused with price_changed.
  std::optional<money> buyer_price = {};
  /// With `start::offer`: the rules that it has kept, which take the place of those in force.
  std::optional<market::listing_fees> offer_fees = {};
  std::optional<resalehub::seller_terms> seller_terms = {};
};
/// Makes `start` go on like `complete`. If the checkout cannot be paid as it is, none is created.
struct completion {
  std::optional<std::string> payment_method = {};
  milliseconds reservation_ms = {};
  std::optional<money> expected_total = {};  ///< if set, another is refused with price_changed
};
/// The lines get the fee rules that are in force now, and keep them.
struct start {
  std::optional<cart_id> cart = {};
  std::vector<wanted_line> lines = {};
  std::optional<offer_id> offer = {};
  /// A coupon that lowers no price is refused, or left out if it comes from a cart.
  std::vector<coupon::terms> coupons = {};
  order::terms terms = {};
  /// A keyed hash of the buyer's e-mail address, if a coupon has a limit for each person.
  std::optional<std::string> email_key = {};
  std::optional<update_body> delivery = {};
  std::optional<completion> complete = {};
  bundle_discount::by_seller discounts = {};  ///< not for an offer, whose prices are agreed
  bool sells_labels = false;                  ///< the market has a carrier
  since_format<8, quota_facts> quota = {};
  since_format<9, offers_by_line> other_offers = {};
};
struct update {
  update_body body;
  bool sells_labels = false;
};
struct reserve {
  milliseconds reservation_ms;  ///< how long the stock is reserved
};
/// Makes the reservation last `reservation_ms` from now, but at most twice that from its beginning.
struct extend {
  milliseconds reservation_ms;
};
/// Sent by the buyer to pay. Reserves the stock first if necessary.
struct complete {
  /// A payment method is required unless the checkout's total is 0.
  std::optional<std::string> payment_method;
  milliseconds reservation_ms;
  bool needs_payment = false;  ///< refuse a checkout whose total is 0
  /// Refuse with `unchecked_parcels_problem` if a shipment will get a label. This spares the
  /// gateway a query for all other purchases.
  since_format<8, bool> lacks_parcel_check = {};
  /// Another total is refused with price_changed. The default is `state::reserved_total`, unless
  /// the request names a version.
  since_format<10, money> expected_total = {};
};
struct cancel {};

/// Returns the purchase that the command would start, or its refusal. Ignores `start::complete`.
result<purchase> plan_purchase(const start& c, const context& ctx);
bool has_label(const pricing::shipment& shipment);
/// This problem is retryable, so that no idempotency record keeps it.
problem unchecked_parcels_problem();

// -- the command of an import ---------------------------------------------------------------------
// The reply is empty, and says whether the checkout was created.

/// A checkout as an earlier market has left it: open, completed, expired or cancelled.
struct past_checkout {
  checkout::purchase purchase;
  phase status = phase::completed;
  std::optional<instant> expires_at = {};
  std::optional<order_group_id> group = {};  ///< set only if it is completed, like `orders`
  std::vector<seller_order> orders = {};
};
struct adopt {
  past_checkout past;
  std::uint64_t first_version = 0;
};
RESALEHUB_DESCRIBE(past_checkout, purchase, status, expires_at, group, orders)
RESALEHUB_DESCRIBE(adopt, past, first_version)

// -- commands of other checkouts ------------------------------------------------------------------

/// Sent by another checkout of the same buyer that needs the reserved stock. Cancels this checkout.
/// The reply follows when the stock is released, and is ignored. Refused if this checkout began to
/// reserve later: the buyer's latest reservation counts. The buyer's quota sends it after a ban.
struct give_way {
  user_id buyer;
  instant reserving_since;
  since_format<8, bool> spares_payment = {};  ///< refuse if the buyer is paying this checkout
};

/// Sent by another checkout of the same buyer before it pays for some of the same goods. Refused
/// with payment_pending while a payment of this checkout has no outcome. Otherwise this checkout
/// keeps its stock, but has to ask the buyer's quota before it pays.
struct yield_payment {
  static constexpr std::uint32_t since_format = 10;
};

/// Sent by an order with a discount that has ended before its items were sent.
struct report_cancelled {};

// -- commands of the checkout itself --------------------------------------------------------------

struct expire_reservation {
  std::uint32_t round;
};
struct retry_step {
  checkout::step step;
};
RESALEHUB_DESCRIBE(wanted_line, listing, quantity, buyer_price, offer_fees, seller_terms)
RESALEHUB_DESCRIBE(completion, payment_method, reservation_ms, expected_total)
RESALEHUB_DESCRIBE(start, cart, lines, offer, coupons, terms, email_key, delivery, complete,
                   discounts, sells_labels, quota, other_offers)
RESALEHUB_DESCRIBE(update, body, sells_labels)
RESALEHUB_DESCRIBE(extend, reservation_ms)
RESALEHUB_DESCRIBE(reserve, reservation_ms)
RESALEHUB_DESCRIBE(complete, payment_method, reservation_ms, needs_payment, lacks_parcel_check,
                   expected_total)
RESALEHUB_DESCRIBE(give_way, buyer, reserving_since, spares_payment)
RESALEHUB_DESCRIBE(expire_reservation, round)
RESALEHUB_DESCRIBE(retry_step, step)

// -- events ---------------------------------------------------------------------------------------

struct started {
  checkout_id id;
  checkout::purchase purchase;
};
struct updated {
  std::optional<user::address> address;
  std::vector<pricing::shipment> shipments;
  money total;
  since_format<10, money> reserved_total = {};  ///< set by the first update of a reservation
};
struct extended {
  instant expires_at;
};
struct reserving_started {
  deferred_request waiting;
  instant at;
  instant expires_at;
  /// The method to pay with after the reservation; empty if the buyer only reserves.
  std::optional<std::string> payment_method;
};
struct line_held {
  std::uint32_t line;
};
struct line_refused {
  std::uint32_t line;
  problem why;
};
/// The buyer has reserved the stock of this line in another checkout, which is asked to release it.
struct take_over_started {
  std::uint32_t line;
  checkout_id other;
};
/// The buyer's other checkout has answered the request to release its stock. The line is now
/// reserved again.
struct take_over_finished {
  std::uint32_t line;
};
/// The steps of the phase wait until this step for a lease is answered.
struct lease_asked {
  step_kind kind;
  std::optional<checkout_id> rival = {};          ///< for `replace_rival`
  since_format<10, quota::lease_ref> payer = {};  ///< for `check_payer`
  static constexpr std::string_view packed_only_if_set[] = {"rival"};
};
struct payer_checked {};    ///< The checkout of `lease_state::payer` has yielded.
struct payment_yielded {};  ///< See `yield_payment`.
struct lease_granted {
  bool may_pay;
  since_format<9, std::int64_t> debit_max = {};
};
struct lease_refused {
  problem why;
};
struct decline_counted {};
struct reserved {};
struct payment_started {
  deferred_request waiting;
  std::string payment_method;
};
/// This checkout alone may now pay for the cart, so the buyer is charged next.
struct cart_claimed {};
struct buyer_check_started {};
struct buyer_checked {};
struct charge_started {
  payment_id id;
};
struct payment_resumed {};
struct payment_dropped {};  ///< The payment will never pay for this checkout.
struct payment_refused {};
struct clearing_started {};
struct decline_noted {
  std::string decline_code;
};
struct voiding_started {
  checkout::release_target release_target;
};
struct payment_captured {
  order_group_id group;
  std::vector<seller_order> orders;
  instant at;
  since_format<8, milliseconds> recall_ms = {};  ///< for `order::terms`
};
struct cancel_requested {
  deferred_request waiting;
};
struct releasing_started {
  checkout::release_target release_target;
};
struct line_released {
  std::uint32_t line;
};
struct reopened {};
struct expired {};
struct cancelled {};
struct step_finished {  ///< A step that follows the payment has succeeded.
  checkout::step step;
};
/// A step that must succeed was refused. It is retried after `step_retry_delay`.
struct step_refused {
  checkout::step step;
  resalehub::code code;
};
struct step_retried {
  checkout::step step;
};
/// A retry of `hold` has reserved stock although the first attempt was refused. The checkout does
/// not need this reservation, so it is released.
struct orphan_reservation_released {
  std::uint32_t round;  ///< sequence number of the reservation request (`hold`)
  std::uint32_t line;
};
struct cart_emptied {};  ///< everything in the cart was bought; the next step is `close_cart`
struct completed {};
struct order_cancelled {
  order_id order;
};
struct adopted {  ///< The checkout has ended in an earlier market.
  checkout_id id;
  past_checkout past;
  std::uint64_t first_version = 0;
};
struct adopted_open {  ///< The checkout has begun in an earlier market, and goes on like any other.
  checkout_id id;
  checkout::purchase purchase;
  std::uint64_t first_version = 0;
};
using event = std::variant<
    started, updated, extended, reserving_started, line_held, line_refused, take_over_started,
    take_over_finished, reserved, payment_started, cart_claimed, buyer_check_started, buyer_checked,
    payment_refused, voiding_started, payment_captured, cancel_requested, releasing_started,
    line_released, reopened, expired, cancelled, step_finished, step_refused, step_retried,
    orphan_reservation_released, cart_emptied, completed, charge_started, payment_resumed,
    payment_dropped, order_cancelled, clearing_started, decline_noted, adopted, adopted_open,
    lease_asked, lease_granted, lease_refused, decline_counted, payer_checked, payment_yielded>;
RESALEHUB_DESCRIBE(lease_asked, kind, rival, payer)
RESALEHUB_DESCRIBE(lease_granted, may_pay, debit_max)
RESALEHUB_DESCRIBE(lease_refused, why)
RESALEHUB_DESCRIBE(adopted, id, past, first_version)
RESALEHUB_DESCRIBE(adopted_open, id, purchase, first_version)
RESALEHUB_DESCRIBE(started, id, purchase)
RESALEHUB_DESCRIBE(updated, address, shipments, total, reserved_total)
RESALEHUB_DESCRIBE(extended, expires_at)
RESALEHUB_DESCRIBE(order_cancelled, order)
RESALEHUB_DESCRIBE(reserving_started, waiting, at, expires_at, payment_method)
RESALEHUB_DESCRIBE(line_held, line)
RESALEHUB_DESCRIBE(line_refused, line, why)
RESALEHUB_DESCRIBE(take_over_started, line, other)
RESALEHUB_DESCRIBE(take_over_finished, line)
RESALEHUB_DESCRIBE(payment_started, waiting, payment_method)
RESALEHUB_DESCRIBE(charge_started, id)
RESALEHUB_DESCRIBE(decline_noted, decline_code)
RESALEHUB_DESCRIBE(voiding_started, release_target)
RESALEHUB_DESCRIBE(payment_captured, group, orders, at, recall_ms)
RESALEHUB_DESCRIBE(cancel_requested, waiting)
RESALEHUB_DESCRIBE(releasing_started, release_target)
RESALEHUB_DESCRIBE(line_released, line)
RESALEHUB_DESCRIBE(step_finished, step)
RESALEHUB_DESCRIBE(step_refused, step, code)
RESALEHUB_DESCRIBE(step_retried, step)
RESALEHUB_DESCRIBE(orphan_reservation_released, round, line)

// -- queries --------------------------------------------------------------------------------------

struct read {};  ///< Sent by the buyer.

// -- answers --------------------------------------------------------------------------------------

struct event_data {  ///< The data of the public events.
  user_id buyer_id;
  money amount;
};
struct order_group_data {
  resalehub::order_group_id order_group_id;
  user_id buyer_id;
  std::string title;  ///< of the first line
  money amount;
  since_format<8, bool> is_pickup = {};  ///< set if the buyer collects everything
  since_format<8, bool> has_business_seller = {};
};
//! A purchase with one payment, which becomes one order for each seller.
struct view {
  checkout_id id;  //!< Names the checkout in `/v1/checkouts/{id}`.
  //! An `open` checkout has no stock reserved. While `voiding` its payment is being cancelled,
  //! while `releasing` its stock is being freed, and while `completing` it is paid and its orders
  //! are being placed.
  phase status;
  //! The items, at the prices from the start of the checkout.
  std::vector<line_view> lines;
  //! The accepted offer or won auction that is bought, or null.
  std::optional<resalehub::offer_id> offer_id;
  std::vector<pricing::discount_view> coupons;  //!< The coupons that lower the price.
  //! The delivery for each seller. A seller whose listings have no way of delivery has no entry.
  std::vector<pricing::shipment> shipments;
  std::optional<user::address> address;  //!< The delivery address; null until it is set.
  //! Has `address` while the buyer must set one before paying; otherwise empty.
  std::vector<std::string> requirements;
  pricing::totals_view totals;  //!< The amount to pay, and its parts.
  //! When the reservation of the stock ends or has expired. Null without a reservation, and while
  //! `is_payment_clearing`.
  std::optional<instant> reservation_expires_at;
  //! Names the orders in `/v1/order-groups/{id}`; null until paid.
  std::optional<resalehub::order_group_id> order_group_id;
  std::vector<order_id> order_ids;  //!< One order for each seller; empty until paid.
  //! The payment that is under way or has succeeded, or null.
  std::optional<resalehub::payment_id> payment_id;
  instant created_at;                        //!< When the checkout was started.
  std::uint64_t version;                     //!< Grows with each change.
  std::vector<std::string> allowed_actions;  //!< The actions that the caller can take now.
  //! True while a payment that takes days is under way. The checkout cannot be changed or cancelled
  //! then.
  bool is_payment_clearing = false;
  //! Why the latest payment failed, if no request was waiting for it; otherwise null.
  std::optional<std::string> decline_code = {};
  //! The latest payment that failed or was given up, or null. If its money still arrives, it is
  //! refunded.
  std::optional<resalehub::payment_id> dropped_payment_id = {};
  //! The sellers' discounts for several items; part of `totals.discount`.
  std::vector<pricing::bundle_discount_view> bundle_discounts = {};
  //! One entry for each seller who has declared a kind.
  std::vector<seller_terms_view> seller_terms = {};
  //! The offers that are paid together with `offer_id`; null if there are none.
  since_format<9, std::vector<resalehub::offer_id>> other_offer_ids = {};
  static constexpr std::string_view packed_only_if_set[] = {"is_payment_clearing", "decline_code",
                                                            "dropped_payment_id",
                                                            "bundle_discounts", "seller_terms"};
};
RESALEHUB_DESCRIBE(event_data, buyer_id, amount)
RESALEHUB_DESCRIBE(order_group_data, order_group_id, buyer_id, title, amount, is_pickup,
                   has_business_seller)
RESALEHUB_DESCRIBE(view, id, status, lines, offer_id, coupons, shipments, address, requirements,
                   totals, reservation_expires_at, order_group_id, order_ids, payment_id,
                   created_at, version, allowed_actions, is_payment_clearing, decline_code,
                   dropped_payment_id, bundle_discounts, seller_terms, other_offer_ids)

RESALEHUB_PROTOCOL(
    checkout_id, view,
    command_list<client_reply<view, start, update, reserve, extend, complete, cancel>,
                 no_reply<give_way, report_cancelled, expire_reservation, report_payment,
                          retry_step, receive_answer, adopt, yield_payment>>,
    query_list<client_reply<view, read>>)

}  // namespace resalehub::checkout
