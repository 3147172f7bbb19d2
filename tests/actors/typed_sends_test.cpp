#include <catch2/catch.hpp>

#include "actors/money/balance.hpp"
#include "actors/money/payment.hpp"
#include "actors/trade/checkout/checkout.hpp"

namespace resalehub {
namespace {

template <class Id, class Command>
constexpr bool compiles_send = requires(Id to, Command command) {
  send_to(to, command);
};
template <class Command, class... Ids>
constexpr bool compiles_send_to_one_of = requires(Command command) {
  send_to_one_of<Ids...>({}, command);
};

TEST_CASE("a command compiles only for a receiver whose protocol has it") {
  STATIC_REQUIRE(compiles_send<payment_id, payment::start>);
  STATIC_REQUIRE(compiles_send<payment_id, payment::command>);
  STATIC_REQUIRE_FALSE(compiles_send<payment_id, checkout::start>);
  STATIC_REQUIRE_FALSE(compiles_send<payment_id, checkout::command>);
  STATIC_REQUIRE_FALSE(compiles_send<entity_id, payment::start>);
  STATIC_REQUIRE(compiles_send_to_one_of<psp::refresh, payment_id>);
  STATIC_REQUIRE_FALSE(compiles_send_to_one_of<psp::refresh, payment_id, balance_id>);
}

TEST_CASE("a sent command has the bytes of the receiver's variant, and its reply has a type") {
  const balance::hold wanted{instant{5}};
  CHECK(send_to(balance_id{}, wanted).command == packed(balance::command{wanted}));
  CHECK(*reply_to_sent<balance::count_sale>({.value = packed(instant{7})}) == instant{7});
  const receive_answer refusal{.refused = problem{code::gone, "erased"}};
  CHECK(reply_to_sent<balance::count_sale>(refusal).problem().code == code::gone);
}

}  // namespace
}  // namespace resalehub
