#include <catch2/catch.hpp>

#include "actors/accounts/email_claim.hpp"
#include "actors/accounts/user/user.hpp"
#include "actors/catalog/listing/listing.hpp"
#include "actors/money/payment.hpp"
#include "actors/sandbox/sandbox_payment.hpp"
#include "actors/trade/cart.hpp"
#include "actors/trade/checkout/checkout.hpp"
#include "actors/trade/order/order.hpp"
#include "base/encoding/message_pack.hpp"
#include "tests/support/buyer_quota.hpp"
#include "tests/support/entity_simulator.hpp"
#include "tests/support/given.hpp"

namespace resalehub {

namespace listing {
DECLARE_RULES()
}

using namespace given_words;

namespace {

const money ten{1000, *currency::from_text("EUR")};
constexpr milliseconds reservation_ms{60'000};

/// Checks after every commit that a listing never sells more than it has.
void check_stock(entity_simulator& world, const entity_id& self) {
  if (!listing_id::has_same_kind(self)) return;
  const auto s = world.state_of<listing::state>(self);
  REQUIRE(s.held >= 0);
  REQUIRE(s.available() >= 0);
}

listing::quote quote_of(entity_simulator& world, const listing_id& id) {
  listing::quote quote{};
  const auto answer =
      call_ask(world.state_of<listing::state>(id), listing::query{listing::read_quote{}}, {});
  REQUIRE(unpack(answer->bytes, quote));
  return quote;
}

/// Three listings with little stock, and buyers who want several of them at once.
class shop {
 public:
  shop(std::uint64_t seed, simulator_options habits, std::int64_t stock) : world(seed, habits) {
    world.timer_horizon = std::chrono::hours{2};  // the deadlines of orders do not pass
    world.watch = check_stock;
    for (std::uint8_t n = 1; n <= 3; ++n) {
      const auto seller = nth<user_id>(n > 1 ? 200 : 201);
      const auto id = nth<listing_id>(n);
      const listing::create creation{.body = {.details = {.title = "A thing",
                                                          .description = "",
                                                          .category = "things",
                                                          .condition = listing::condition::good,
                                                          .price = ten},
                                              .quantity = stock},
                                     .seller = {.user_id = seller, .is_seller = true}};
      world.ask(id, seller, packed_as<listing::command>(creation));
      world.run();
      world.ask(id, seller, packed_as<listing::command>(listing::publish{}));
      world.run();
      listings.push_back(id);
    }
    for (std::uint8_t n = 1; n <= 4; ++n) add_buyer(n);
  }

  void begin_checkout(std::size_t buyer) {
    checkout::start c{.quota = quota_facts_of(buyers[buyer])};
    for (const auto& id : listings)
      if (world.draw(2) == 0) c.lines.push_back({quote_of(world, id), 1});
    if (c.lines.empty()) c.lines.push_back({quote_of(world, listings[0]), 1});
    if (carts[buyer] && world.draw(2) == 0) {
      c.cart = *carts[buyer];
      for (const auto& line : c.lines)
        world.ask(*c.cart, buyers[buyer],
                  packed_as<cart::command>(cart::add_item{line.listing, 1}));
    }
    const auto id = nth<checkout_id>(static_cast<std::uint8_t>(checkouts.size() + 1));
    checkouts.push_back({id, buyers[buyer]});
    asks.push_back(world.ask(id, buyers[buyer], packed_as<checkout::command>(c)));
  }

  /// Sends one of the commands that a client may send at any time.
  void act() {
    const auto& [id, buyer] = checkouts[world.draw(checkouts.size())];
    if (const auto open = world.state_of<checkout::state>(id).charge; open && world.draw(2) == 0) {
      const auto c = world.draw(4) == 0 ? payment::command{payment::cancel{}} : payment::confirm{};
      asks.push_back(world.ask(open->id, buyer, packed(c)));
    }
    switch (world.draw(8)) {
      case 0:
      case 1: return send(id, buyer, checkout::reserve{reservation_ms});
      case 2:
      case 3:
      case 4: return send(id, buyer, checkout::complete{method(), reservation_ms});
      case 5: return send(id, buyer, checkout::cancel{});
      default: world.ask_again(asks[world.draw(asks.size())]);
    }
  }

  void check_at_rest();

  entity_simulator world;
  std::vector<listing_id> listings;
  std::vector<user_id> buyers;
  std::vector<std::optional<cart_id>> carts;
  std::vector<std::pair<checkout_id, user_id>> checkouts;
  std::vector<std::size_t> asks;

 private:
  void add_buyer(std::uint8_t n) {
    const auto buyer = nth<user_id>(n);
    buyers.push_back(buyer);
    const auto mail = "buyer" + std::to_string(n) + "@example.org";
    world.ask(
        buyer, gateway_caller,
        packed_as<user::command>(user::sign_up{.profile = {.email = mail, .display_name = "Buyer"},
                                               .password_hash = "hash"}));
    world.run();
    const auto asked = world.ask(buyer, buyer, packed_as<user::command>(user::open_cart{}));
    world.run();
    user::open_cart_response pointer{};
    REQUIRE(unpack(world.answer_of(asked)->value(), pointer));
    world.ask(pointer.cart_id, buyer, packed_as<cart::command>(cart::open{}));
    world.run();
    carts.push_back(pointer.cart_id);
  }

  void send(const checkout_id& id, const user_id& buyer, checkout::command c) {
    asks.push_back(world.ask(id, buyer, packed(c)));
  }

  std::string method() {
    static const char* known[] = {"pm_card_visa",
                                  "pm_card_visa",
                                  "pm_card_visa",
                                  "pm_card_visa_chargeDeclined",
                                  "pm_card_authenticationRequired",
                                  "pm_sandbox_timeout",
                                  "pm_sandbox_capture_declined",
                                  "pm_sandbox_delayed",
                                  "pm_sandbox_lost_webhook",
                                  "pm_sandbox_answers_twice",
                                  "pm_sandbox_webhook_first",
                                  "pm_sandbox_webhooks_reversed",
                                  "pm_sandbox_webhooks_thrice",
                                  "pm_sandbox_failure_after_success",
                                  "pm_sandbox_late_success",
                                  "pm_of_nobody"};
    return known[world.draw(std::size(known))];
  }
};

void shop::check_at_rest() {
  for (const auto number : asks) REQUIRE(world.answer_of(number).has_value());

  // Every checkout has ended or is open, and the completed ones are paid and have their orders.
  std::map<listing_id, std::int64_t> sold;
  std::set<entity_id> expected_orders;
  std::set<charge_id> paid;
  for (const auto& [id, buyer] : checkouts) {
    const auto s = world.state_of<checkout::state>(id);
    using checkout::phase;
    INFO(to_text(id) << " is " << name_of(s.phase));
    REQUIRE((s.phase == phase::absent || s.phase == phase::open || s.phase == phase::completed ||
             s.phase == phase::expired || s.phase == phase::cancelled));
    REQUIRE(s.pending_steps.empty());
    REQUIRE(s.held_lines.empty());
    REQUIRE(!s.waiting);
    REQUIRE(s.cancelling.empty());
    REQUIRE((s.phase == phase::completed) == s.charge.has_value());
    if (s.phase != phase::completed) continue;
    paid.insert(sandbox_charge::derive_id(to_text(s.charge->id)));
    for (const auto& line : s.purchase.lines) sold[line.item.listing_id] += line.item.quantity;
    money total;
    for (const auto& one : s.orders) {
      expected_orders.insert(one.order_id);
      const auto o = world.state_of<order::state>(one.order_id);
      REQUIRE(o.phase == order::phase::paid);
      REQUIRE(o.checkout == id);
      REQUIRE(o.details.payment == s.charge->id);
      total = *add(total, o.details.total);
    }
    REQUIRE(total == s.purchase.total);
    if (!s.purchase.cart) continue;
    const auto left = world.state_of<cart::state>(*s.purchase.cart);
    REQUIRE((left.phase == cart::phase::completed) == left.lines.empty());
    REQUIRE(world.state_of<user::state>(buyer).cart.has_value() == !left.lines.empty());
    REQUIRE(!left.claim.has_value());
  }

  // Every payment that is kept belongs to a completed checkout, and so does every order.
  std::set<charge_id> captured;
  for (const auto& id : world.all_of(charge_id::kind)) {
    const auto s = world.state_of<sandbox_charge::state>(id);
    using sandbox_charge::phase;
    REQUIRE(
        (s.phase == phase::captured || s.phase == phase::failed || s.phase == phase::cancelled));
    if (s.phase == phase::captured && s.refunds.empty()) captured.insert(charge_id{id});
    REQUIRE(s.refunds.size() <= 1);
  }
  REQUIRE(captured == paid);
  const auto orders = world.all_of(order_id::kind);
  REQUIRE(std::set<entity_id>(orders.begin(), orders.end()) == expected_orders);

  // No stock is reserved, and the sold stock is what was ordered.
  for (const auto& id : listings) {
    const auto s = world.state_of<listing::state>(id);
    REQUIRE(s.holds.empty());
    REQUIRE(s.held == 0);
    REQUIRE(s.sold == sold[id]);
    REQUIRE(s.sold <= s.quantity);
  }
}

/// Runs one schedule of purchases. Returns how many checkouts were completed.
std::size_t play(std::uint64_t seed, simulator_options habits) {
  INFO("seed " << seed);
  shop s{seed, habits, 2};
  for (int i = 0; i < 8; ++i) s.begin_checkout(s.world.draw(s.buyers.size()));
  s.world.run();
  for (int i = 0; i < 40; ++i) {
    s.act();
    for (auto steps = s.world.draw(12); steps > 0; --steps) s.world.step();
  }
  s.world.run();
  s.check_at_rest();
  std::size_t completed = 0;
  for (const auto& [id, buyer] : s.checkouts)
    completed += s.world.state_of<checkout::state>(id).phase == checkout::phase::completed;
  return completed;
}

}  // namespace

TEST_CASE("purchases complete or are undone entirely, in any order of deliveries") {
  std::size_t completed = 0;
  SECTION("with repeated deliveries: one that was refused may succeed the second time") {
    for (std::uint64_t seed = 1; seed <= 1500; ++seed) completed += play(seed, {0.4, false, 0.05});
  }
  SECTION("with repeated deliveries and idempotency records of refusals") {
    for (std::uint64_t seed = 1; seed <= 1000; ++seed) completed += play(seed, {0.3, true, 0.05});
  }
  SECTION("without repeated deliveries") {
    for (std::uint64_t seed = 1; seed <= 500; ++seed) completed += play(seed, {0.0, false, 0.05});
  }
  CHECK(completed > 500);  // the schedules are not all refusals
}

TEST_CASE("only one of many buyers gets the last item") {
  for (std::uint64_t seed = 1; seed <= 100; ++seed) {
    INFO("seed " << seed);
    shop s{seed, {0.2, false, 0.0, 0.0}, 1};
    for (int i = 0; i < 20; ++i) {
      const auto buyer = nth<user_id>(static_cast<std::uint8_t>(100 + i));
      const auto id = nth<checkout_id>(static_cast<std::uint8_t>(i + 1));
      s.checkouts.push_back({id, buyer});
      s.asks.push_back(s.world.ask(id, buyer,
                                   packed_as<checkout::command>(checkout::start{
                                       .lines = {{quote_of(s.world, s.listings[0]), 1}},
                                       .quota = quota_facts_of(buyer)})));
    }
    s.world.run();
    std::vector<std::size_t> purchases;
    for (const auto& [id, buyer] : s.checkouts)
      purchases.push_back(s.world.ask(
          id, buyer,
          packed_as<checkout::command>(checkout::complete{"pm_card_visa", reservation_ms})));
    s.world.run();
    s.check_at_rest();
    int bought = 0;
    for (const auto number : purchases) {
      const auto& came = *s.world.answer_of(number);
      if (came.ok()) ++bought;
      else CHECK(code_row_of(came.problem().code).name == "insufficient_stock");
    }
    CHECK(bought == 1);
  }
}

TEST_CASE("the reservation expires when the payment provider never answers") {
  for (std::uint64_t seed = 1; seed <= 100; ++seed) {
    INFO("seed " << seed);
    shop s{seed, {0.2, seed % 2 == 0, 0.1}, 1};
    s.begin_checkout(0);
    s.world.run();
    const auto [id, buyer] = s.checkouts.front();
    const auto asked = s.world.ask(
        id, buyer,
        packed_as<checkout::command>(checkout::complete{"pm_sandbox_timeout", reservation_ms}));
    s.world.run();
    s.check_at_rest();
    REQUIRE(!s.world.answer_of(asked)->ok());
    CHECK(s.world.answer_of(asked)->problem().code == code::reservation_expired);
    CHECK(s.world.state_of<checkout::state>(id).phase == checkout::phase::expired);
  }
}

TEST_CASE("only one of several sign-ups with the same e-mail address succeeds") {
  for (std::uint64_t seed = 1; seed <= 200; ++seed) {
    INFO("seed " << seed);
    entity_simulator world{seed, {0.3, seed % 2 == 0, 0.1}};
    std::vector<std::size_t> asks;
    for (std::uint8_t n = 1; n <= 3; ++n)
      asks.push_back(world.ask(nth<user_id>(n), gateway_caller,
                               packed_as<user::command>(user::sign_up{
                                   .profile = {.email = "ann@example.org", .display_name = "Ann"},
                                   .password_hash = "hash"})));
    world.run();
    int made = 0;
    for (std::uint8_t n = 1; n <= 3; ++n) {
      const auto& came = *world.answer_of(asks[n - 1]);
      const auto s = world.state_of<user::state>(nth<user_id>(n));
      if (came.ok()) ++made;
      else CHECK(came.problem().code == code::already_exists);
      CHECK((s.phase == user::phase::active) == came.ok());
      if (came.ok())
        CHECK(world.state_of<email_claim::state>(email_claim::derive_id("ann@example.org", {}))
                  .owner == s.id);
    }
    CHECK(made == 1);
  }
}

}  // namespace resalehub
