#pragma once
/// Checkouts in every phase, for checkout_test.cpp and checkout_saga_test.cpp.

#include <string>
#include <vector>

#include "actors/money/payment.hpp"
#include "actors/trade/cart.hpp"
#include "actors/trade/checkout/checkout.hpp"
#include "actors/trade/checkout/checkout_saga.hpp"
#include "tests/support/every_entity.hpp"

namespace resalehub::checkout {

DECLARE_RULES()

namespace checkout_words {

using namespace given_words;

using given_checkout = given<state, command, event, query>;

inline const auto self = nth<checkout_id>(1);
inline const auto ann = nth<user_id>(1);  // sells the bike
inline const auto eve = nth<user_id>(3);  // sells the lamp
inline const auto bob = nth<user_id>(2);  // buys
inline const auto bike = nth<listing_id>(1);
inline const auto lamp = nth<listing_id>(2);
inline const auto bob_cart = nth<cart_id>(1);
inline const auto charge = nth<payment_id>(1);
inline const auto group = nth<order_group_id>(1);
inline const money ten{1000, *currency::from_text("EUR")};
inline const money dollars{1000, *currency::from_text("USD")};
inline const money thirty{3000, *currency::from_text("EUR")};
inline constexpr milliseconds reservation_ms{900'000};
inline const deferred_request first{nth_request(1), bob};
inline const deferred_request second{nth_request(2), bob};

// -- steps of the first reservation and payment, and their answers --------------------------------

inline constexpr step hold_bike{.kind = step_kind::hold, .attempt = 1, .number = 1};
inline constexpr step hold_lamp{.kind = step_kind::hold, .attempt = 1, .number = 2};
inline constexpr step release_bike{.kind = step_kind::release, .attempt = 1, .number = 1};
inline constexpr step release_lamp{.kind = step_kind::release, .attempt = 1, .number = 2};
inline constexpr step claim_cart{.kind = step_kind::claim_cart, .attempt = 1};
inline constexpr step charge_bob{.kind = step_kind::charge, .attempt = 1};
inline constexpr step complete_cart{.kind = step_kind::complete_cart};
inline constexpr step close_cart{.kind = step_kind::close_cart};
inline constexpr step order_from_ann{.kind = step_kind::place_order, .number = 0};
inline constexpr step order_from_eve{.kind = step_kind::place_order, .number = 1};

inline receive_answer accepted(const step& which) { return {.tag = packed(which), .value = {}}; }
inline receive_answer refused(const step& which, const problem& why) {
  return {.tag = packed(which), .value = {}, .refused = why};
}
inline receive_answer refused(const step& which, code why) {
  return refused(which, problem{why, "no"});
}
inline receive_answer cart_answer(bool emptied) {
  return {.tag = packed(complete_cart), .value = packed(cart::complete_response{emptied})};
}
inline const report_payment needs_action{payment_outcome::action_required};
inline const report_payment was_authorized{payment_outcome::authorized};
inline const report_payment was_captured{payment_outcome::captured};
inline const report_payment has_failed{payment_outcome::failed, "generic_decline"};
inline const charge_started charging{charge};

// -- checkouts ------------------------------------------------------------------------------------

inline listing::quote of(const listing_id& id, const user_id& seller) {
  return {.listing_id = id,
          .seller_id = seller,
          .title = "A thing",
          .unit_price = ten,
          .available = 5,
          .sale_status = listing::sale_status::on_sale,
          .version = 2};
}
inline std::vector<wanted_line> wanted() { return {{of(bike, ann), 2}, {of(lamp, eve), 1}}; }
inline sale_line line(std::uint32_t number, const listing_id& id, const user_id& seller,
                      std::int64_t quantity) {
  return {.number = number,
          .item = {.listing_id = id,
                   .seller_id = seller,
                   .title = "A thing",
                   .quantity = quantity,
                   .unit_price = ten}};
}
inline started begun() {
  return {.id = self,
          .purchase = {.buyer = bob,
                       .creation_request = nth_request(1),
                       .cart = bob_cart,
                       .lines = {line(1, bike, ann, 2), line(2, lamp, eve, 1)},
                       .total = thirty,
                       .started_at = noon}};
}
inline reserving_started reserving_for(std::optional<std::string> payment_method = {}) {
  return {.waiting = first,
          .at = noon,
          .expires_at = noon + reservation_ms,
          .payment_method = std::move(payment_method)};
}
inline payment_captured paid() {
  return {.group = group, .orders = {{nth<order_id>(1), ann}, {nth<order_id>(2), eve}}, .at = noon};
}

inline given_checkout with(std::vector<event> history) { return {self, history}; }
template <class... More>
inline given_checkout after_start(More... more) {
  return with({begun(), more...});
}
inline given_checkout absent() { return with({}); }
inline given_checkout open_one() { return after_start(); }
inline given_checkout reserving_one() { return after_start(reserving_for()); }
template <class... More>
inline given_checkout after_reserved(More... more) {
  return after_start(reserving_for(), line_held{1}, line_held{2}, reserved{}, more...);
}
inline given_checkout reserved_one() { return after_reserved(); }
inline given_checkout claiming() { return after_reserved(payment_started{first, "pm_card_visa"}); }
template <class... More>
inline given_checkout after_claimed(More... more) {
  return after_reserved(payment_started{first, "pm_card_visa"}, cart_claimed{}, charging, more...);
}
inline given_checkout paying() { return after_claimed(); }
inline given_checkout voiding_one() {
  return after_claimed(voiding_started{release_target::expired});
}
inline given_checkout releasing_one() {
  return after_reserved(releasing_started{release_target::expired});
}
inline given_checkout completing_one() { return after_claimed(paid()); }
inline given_checkout completed_one() { return after_claimed(paid(), completed{}); }
inline given_checkout expired_one() {
  return after_reserved(releasing_started{release_target::expired}, line_released{1},
                        line_released{2}, expired{});
}
inline given_checkout cancelled_one() { return after_start(cancelled{}); }

/// The names of the commands that a decision sends to payments.
inline std::string sent_to_payments(const command_outcome<state, event>& d) {
  std::string names;
  for (const auto& one : d.effects<send>())
    if (payment::command sent; payment_id::has_same_kind(one.to) && unpack(one.command, sent))
      names += name_of_alternative(sent);
  return names;
}

/// The steps that a decision sends with a tag, in order.
using steps = std::vector<step>;
inline steps steps_of(const command_outcome<state, event>& d) {
  steps sent;
  const auto add = [&](const std::string& tag) {
    if (tag.empty()) return;  // nobody waits for an answer
    step one{};
    REQUIRE(unpack(tag, one));
    sent.push_back(one);
  };
  for (const auto& one : d.effects<send>()) add(one.tag);
  return sent;
}

}  // namespace checkout_words

}  // namespace resalehub::checkout
