#include "actors/accounts/one_time_code.hpp"

#include "actors/accounts/quota.hpp"
#include "tests/support/every_entity.hpp"

namespace resalehub::one_time_code {

using namespace given_words;
using namespace std::chrono_literals;
DECLARE_RULES()

namespace {

using given_recipient = given<state, command, event, query>;
const auto first = nth<code_id>(1);
given_recipient with_code() { return {nth<recipient_id>(1), {issued{first, 7, noon}}}; }

}  // namespace

TEST_CASE("a code is accepted once, for five minutes", "[sign_in]") {
  with_code().at(noon + 5min - 1ms).when(gateway_caller, verify{first, 7}).then(verified{first});
  with_code().at(noon + 5min).when(gateway_caller, verify{first, 7}).then_a<failed>();
  with_code().when(gateway_caller, verify{nth<code_id>(2), 7}).refused(code::invalid_otp);
  with_code().when(nth<user_id>(1), verify{first, 7}).refused(code::not_found);
  auto used = with_code().after(gateway_caller, verify{first, 7});
  used.after(gateway_caller, issue{first, 7})
      .when(gateway_caller, verify{first, 7})
      .refused(code::invalid_otp);
}

TEST_CASE("an address gets five codes in an hour", "[sign_in]") {
  auto busy = with_code().at(noon + 59min);
  for (std::uint8_t n = 2; n <= 5; ++n) busy.after(gateway_caller, issue{nth<code_id>(n), 7});
  busy.when(gateway_caller, issue{nth<code_id>(6), 7}).refused(code::rate_limited);
  busy.at(noon + 1h).after(gateway_caller, issue{nth<code_id>(6), 7});
  busy.when(gateway_caller, issue{nth<code_id>(7), 7}).refused(code::rate_limited);
}

TEST_CASE("fifteen wrong tries lock all codes of an address for a day", "[sign_in]") {
  auto guessed = with_code();
  for (std::uint8_t n = 2; n <= 4; ++n) {
    guessed.after(gateway_caller, issue{nth<code_id>(n), 7});
    for (int tries = 0; tries < 5; ++tries)
      guessed.after(gateway_caller, verify{nth<code_id>(n), 8});
    guessed.when(gateway_caller, verify{nth<code_id>(n), 7}).refused(code::otp_locked);
  }
  guessed.when(gateway_caller, verify{first, 7}).refused(code::otp_locked);
  guessed.at(noon + 24h - 1ms)
      .when(gateway_caller, issue{nth<code_id>(5), 7})
      .refused(code::otp_locked);
  guessed.at(noon + 24h).when(gateway_caller, issue{nth<code_id>(5), 7}).then_a<issued>();
}

TEST_CASE("golden bytes of one_time_code and quota events decode", "[sign_in]") {
  check_golden<event>("one_time_code", {issued{first, 7, noon}, failed{first, noon},
                                        verified{first}, burned{first}});
  check_golden<quota::event>(
      "quota",
      {quota::taken{noon, 1}, quota::leased{nth<checkout_id>(1), {1, 2, noon, {7}, 1}, true},
       quota::lease_ended{nth<checkout_id>(1)}, quota::counted{{{1, noon}, noon, {2, noon}}},
       standing_notice{nth<user_id>(1), 3, true}, quota::recallable_debit{900, noon},
       quota::chargeback_limits{2, noon, noon},
       quota::purchase_stop{nth<payment_id>(1), noon, true}});
}

}  // namespace resalehub::one_time_code

namespace resalehub::quota {

DECLARE_RULES()

TEST_CASE("a quota has its permits again when its window ends", "[sign_in]") {
  using namespace given_words;
  const take one{.permits = 2, .window_ms = std::chrono::hours{1}};
  given<state, command, event, query> limit{derive_id("sms", {})};
  limit.after(gateway_caller, one)
      .after(gateway_caller, one)
      .when(gateway_caller, one)
      .refused(code::rate_limited);
  CHECK(limit.at(noon + one.window_ms).when(gateway_caller, one).state().used == 1);
}

TEST_CASE("late and repeated messages neither end a newer lease nor count twice") {
  using namespace given_words;
  const auto holder = nth<checkout_id>(1);
  const auto until = noon + std::chrono::hours{1};
  take_lease second{.terms = {.number = 2, .pieces = 1, .until = until},
                    .pieces_max = 1,
                    .strikes_max = 6};
  given<state, command, event, query> limit{of_buyer(nth<user_id>(1))};
  auto held = limit.after(holder, second);
  CHECK(held.when(holder, end_lease{.number = 1, .strikes = 1}).made().events.empty());
  CHECK(held.when(nth<checkout_id>(2), second).made().events.empty());

  const end_lease end{.number = 2, .strikes = 1};
  auto ended = held.after(holder, end);
  CHECK(ended.when(holder, end).state().counts->strikes.count == 1);

  auto leaked = ended.after(holder, second);
  second.terms.until = until + std::chrono::hours{1};
  CHECK(leaked.at(until).when(nth<checkout_id>(2), second).state().leases->front().by ==
        nth<checkout_id>(2));
}

TEST_CASE("a lease that may pay for the same goods must yield, and again after its renewal") {
  using namespace given_words;
  const auto first = nth<checkout_id>(1);
  const auto second = nth<checkout_id>(2);
  take_lease paying{.terms = {.pieces = 1, .until = noon + std::chrono::hours{1}, .goods = {7}},
                    .pieces_max = 9,
                    .strikes_max = 6,
                    .is_paying = true};
  auto after_check = paying;
  after_check.yielded = std::vector{lease_ref{.by = first, .number = 1}};
  given<state, command, event, query> limit{of_buyer(nth<user_id>(1))};
  limit.after(first, paying);
  CHECK(limit.when(second, paying).made().events.empty());
  CHECK(limit.when(second, after_check).state().leases->size() == 2);
  paying.terms.number = 2;
  CHECK(limit.after(first, paying).when(second, after_check).made().events.empty());
}

TEST_CASE("a lifted stop stays lifted if its beginning arrives later") {
  using namespace given_words;
  const auto payment = nth<payment_id>(1);
  const auto until = noon + std::chrono::hours{1};
  const take_lease wanted{.terms = {.pieces = 1, .until = until},
                          .pieces_max = 1,
                          .strikes_max = 6};
  const purchase_stop stop{.payment = payment, .until = until};
  const auto is_admitted = [&](auto& at) {
    return !at.when(nth<checkout_id>(1), wanted).made().events.empty();
  };
  given<state, command, event, query> limit{of_buyer(nth<user_id>(1))};
  limit.after(payment, stop);
  CHECK_FALSE(is_admitted(limit));
  limit.after(payment, purchase_stop{.payment = payment, .until = until, .is_lifted = true});
  limit.after(payment, stop);
  CHECK(is_admitted(limit));
}

}  // namespace resalehub::quota
