#include <catch2/catch.hpp>

#include "actors/sandbox/sandbox_payment.hpp"
#include "actors/sandbox/sandbox_payout.hpp"
#include "actors/trade/order/order.hpp"
#include "tests/support/marketplace_fixture.hpp"

namespace resalehub::testing {
namespace {

/// Ann has sold a bike to Bob for ten euros, without commission.
struct sold_bike {
  explicit sold_bike(simulated_node_options options) : market(options) { market.node.run(); }

  /// Returns the cents of Ann's movements of this kind at the provider that have not failed.
  std::int64_t moved(sandbox_bank::movement_kind kind) {
    const auto read =
        market.read<sandbox_bank::query>(sandbox_bank::derive_id(ann), ann, sandbox_bank::read{});
    const auto bank = *decode_any_format<sandbox_bank::view>((*read)->bytes);
    std::int64_t sum = 0;
    for (const auto& one : bank.movements)
      if (one.kind == kind && one.status == payout_port::bank_status::paid)
        sum += one.amount.amount;
    return sum;
  }
  void earn() {
    market.onboard(ann, std::chrono::days{90});
    market.receive(bob, ann, sale);
    market.node.run();
  }
  request_envelope pay_out() {
    return market.request_to<balance::command>(balance::derive_id(ann), operator_caller,
                                               balance::pay_out{}, "run");
  }

  marketplace_fixture market;
  user_id ann = market.sign_up_seller("ann");
  user_id bob = market.sign_up("bob");
  listing_id bike = market.publish(ann, "bike", 1);
  order_id sale = market.buy(bob, bike);
};

/// Crashes the node after each decision that follows the request of `prepare`. `is_complete` checks
/// that the request has all of its effects or none. A retry of the request must complete it.
void kill_after_every_commit(request_envelope (*prepare)(sold_bike&),
                             bool (*is_complete)(sold_bike&, const verify::trial_balance&)) {
  // Without chains, every decision is a commit of its own.
  const auto [has_chains, is_synced] = GENERATE(table<bool, bool>({{false, true}, {true, false}}));
  std::uint64_t commits = 0;
  for (bool has_more = true; has_more;) {
    simulated_node_options options{.seed = ++commits};
    if (!has_chains) options.limits.chain_steps_max = 0;
    CAPTURE(commits, options.limits.chain_steps_max);
    sold_bike sold{options};
    auto& node = sold.market.node;
    auto request = prepare(sold);
    request.deadline = node.clock.steady_now() + milliseconds{60'000};
    const auto until = node.commits() + commits;
    node.send(request);
    while (has_more && node.commits() < until) has_more = node.step();
    if (is_synced) node.run_disk();
    node.crash();
    node.start();
    const auto audit = [&] {
      node.advance(milliseconds{2000});
      const auto found = verify::check_invariants(sold.market.collect_facts());
      REQUIRE(to_json(found.violations) + to_json(found.in_flight) == "[][]");
      const auto& books = found.ledger.at(0);
      REQUIRE((books.payments == 0 && books.payouts == 0 && books.sellers == books.provider));
      return is_complete(sold, books);
    };
    audit();
    REQUIRE(node.response_to(request)->ok());
    REQUIRE(audit());
  }
  CHECK(commits > 5);
}

bool is_paid_out(sold_bike& sold, const verify::trial_balance& books) {
  const auto transferred = sold.moved(sandbox_bank::movement_kind::transfer);
  CHECK((transferred == 0 || transferred == 1000));
  CHECK(sold.moved(sandbox_bank::movement_kind::payout) == transferred);
  CHECK(books.sellers == 1000 - transferred);
  return transferred > 0;
}

}  // namespace

TEST_CASE("a refund completes or is undone when killed after any commit", "[verify]") {
  kill_after_every_commit(
      [](sold_bike& sold) {
        return sold.market.request_to<order::command>(sold.sale, sold.bob, order::cancel{},
                                                      "cancel");
      },
      [](sold_bike& sold, const verify::trial_balance& books) {
        const auto rows =
            sold.market.node.rows_of(std::string{sandbox_charge::captures_index}, sold.bob.slot);
        sandbox_charge::capture_row charge;
        REQUIRE(unpack(rows.at(0).value, charge));
        CHECK(charge.returned == 1000 * sold.market.quote(sold.bike)->available);
        CHECK(books.sellers == 1000 - charge.returned);
        return charge.returned == 1000;
      });
}

TEST_CASE("a payout completes or is undone when killed after any commit", "[verify]") {
  kill_after_every_commit(
      [](sold_bike& sold) {
        sold.earn();
        return sold.pay_out();
      },
      is_paid_out);
}

TEST_CASE("a bank return completes or is undone when killed after any commit", "[verify]") {
  kill_after_every_commit(
      [](sold_bike& sold) {
        sold.earn();
        sold.market.node.response_to(sold.pay_out());
        sold.market.node.run();
        REQUIRE(sold.moved(sandbox_bank::movement_kind::payout) == 1000);
        return sold.market.request_to<sandbox_bank::command>(
            sandbox_bank::derive_id(sold.ann), sold.ann,
            sandbox_bank::choose{sandbox_bank::behaviour::returns}, "return");
      },
      [](sold_bike& sold, const verify::trial_balance& books) {
        return !is_paid_out(sold, books);
      });
}

}  // namespace resalehub::testing
