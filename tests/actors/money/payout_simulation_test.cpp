#include <catch2/catch.hpp>

#include "actors/money/earning.hpp"
#include "actors/money/payout.hpp"
#include "actors/money/payout_account.hpp"
#include "actors/sandbox/sandbox_payout.hpp"
#include "tests/support/entity_simulator.hpp"
#include "tests/support/given.hpp"

namespace resalehub {

TEST_CASE("a seller gets exactly their earnings, in any order of deliveries", "[ledger]") {
  using enum sandbox_bank::behaviour;
  using given_words::nth;
  const auto seller = nth<user_id>(1);
  const auto bank = sandbox_bank::derive_id(seller);
  const std::uint64_t seeds = std::getenv("RESALEHUB_FULL_SIZE") != nullptr ? 2000 : 40;
  std::set<payout::phase> ends;
  for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
    CAPTURE(seed);
    entity_simulator world{seed, {.early_timer = 0.1}};
    const auto choose = [&](sandbox_bank::behaviour one) {
      world.ask(bank, seller, packed_as<sandbox_bank::command>(sandbox_bank::choose{one}));
    };
    const auto ask_all_payouts = [&](const payout::command& c) {
      for (const auto& id : world.all_of(payout_id::kind))
        world.ask(id, operator_caller, packed(c));
    };
    world.ask(
        payout_account::derive_id(seller), seller,
        packed_as<payout_account::command>(payout_account::onboard{"", {milliseconds{100}, 1}}));
    world.run();

    std::map<order_id, std::int64_t> due;
    for (std::uint64_t version = 1; version <= 25; ++version) {
      const auto order = nth<order_id>(static_cast<std::uint8_t>(world.draw(12)));
      const auto amount = static_cast<std::int64_t>(world.draw(1000));
      const bool is_received = world.draw(4) > 0;
      due[order] = is_received ? amount : 0;
      world.ask(earning::derive_id(seller, order), order,
                packed_as<earning::command>(
                    earning::report{.order_version = version,
                                    .seller = seller,
                                    .amount = {amount, *currency::from_text("EUR")},
                                    .stage = is_received ? earning::order_stage::received
                                                         : earning::order_stage::contested,
                                    .placed_at = {}}));
      if (world.draw(2) == 0)
        choose(std::array{pays, pays, delays, refuses, fails, returns}[world.draw(6)]);
      if (world.draw(5) == 0) ask_all_payouts(payout::retry{});
      if (world.draw(9) == 0) ask_all_payouts(payout::cancel{});
      for (auto steps = world.draw(40); steps > 0; --steps) world.step();
    }
    // A payout in transit keeps asking, so the world is idle only when the bank pays.
    do {
      choose(pays);
      for (int steps = 0; steps < 1000 && world.step(); ++steps) {
      }
    } while (world.step() || world.state_of<sandbox_bank::state>(bank).behaviour != pays);
    ask_all_payouts(payout::retry{});
    world.run();

    std::int64_t earned = 0;
    for (const auto& [order, amount] : due) earned += amount;
    std::map<sandbox_bank::movement_kind, std::int64_t> moved;
    for (const auto& one : world.state_of<sandbox_bank::state>(bank).movements)
      if (one.status == payout_port::bank_status::paid) moved[one.kind] += one.amount.amount;
    const auto left =
        world.state_of<balance::state>(balance::derive_id(seller)).currencies.at(0).sums.available;
    REQUIRE(left <= 0);
    REQUIRE(moved[sandbox_bank::movement_kind::payout] + left == earned);
    REQUIRE(moved[sandbox_bank::movement_kind::transfer] + left == earned);
    for (const auto& id : world.all_of(payout_id::kind))
      ends.insert(world.state_of<payout::state>(id).phase);
  }
  CHECK(ends == std::set{payout::phase::paid, payout::phase::cancelled, payout::phase::returned});
}

}  // namespace resalehub
