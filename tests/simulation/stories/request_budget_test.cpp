// The part of the budget of work that only handlers and several nodes show: queries, proofs of
// leadership, waits for a majority, and messages. The counts repeat exactly; those of messages have
// a tenth to spare, because they follow the timing. If more work is needed, raise the figure in the
// same commit and give the reason in its message.

#include <catch2/catch.hpp>
#include <numeric>

#include "tests/simulation/stories/market_stories.hpp"

namespace resalehub::simulation {
namespace {

using namespace std::chrono_literals;
using nlohmann::json;

/// The sandbox checks declines only if the option is given. The check of a session costs a wait
/// each second, however many requests there are, so it is left out.
struct live_market : test_market {
  explicit live_market(std::uint32_t nodes)
      : test_market(
            {.partitions = nodes,
             .options = {{"payments.declines_per_day", "10"}, {"auth.write_recheck_ms", "60000"}},
             .machines = nodes}) {
    cluster().make_steady();
    start_cluster();
    run_until(
        "each node leads one partition and holds three",
        [&] {
          return std::ranges::min(counts(&runtime_metrics::leaderships)) == 1 &&
                 std::ranges::max(counts(&runtime_metrics::replicas)) == 3;
        },
        5min);
  }

  std::vector<std::int64_t> counts(auto which) {
    std::vector<std::int64_t> by_node;
    for (machine_number at = 1; at <= cluster().machines(); ++at)
      by_node.push_back(
          static_cast<std::int64_t>((cluster().at(at).running->actors().metrics().*which).load()));
    return by_node;
  }

  /// Returns how much the action adds to a counter of each node, beyond what the same time adds to
  /// that of an idle node.
  std::vector<std::int64_t> added_by(auto which, const std::function<void()>& action) {
    run_for(2s);
    const auto before = counts(which);
    const auto began = cluster().time().now();
    action();
    come_to_rest();
    // In whole seconds, both periods have the same number of heartbeats.
    cluster().run_for(2 * second_ns - (cluster().time().now() - began) % second_ns);
    auto added = counts(which);
    cluster().run_for(cluster().time().now() - began);
    const auto after_idle = counts(which);
    for (std::size_t n = 0; n < added.size(); ++n)
      added[n] -= before[n] + (after_idle[n] - added[n]);
    return added;
  }
  /// The mean of ten runs hides the controller's reads, and the heartbeats before a sleep.
  /// With a `scale` of 10 it is counted in tenths, because rounding would use up a margin of 5 %.
  std::int64_t total_of(auto which, const std::function<void()>& action, int scale = 1) {
    constexpr int runs = 10;
    const auto added = added_by(which, [&] {
      for (int run = 0; run < runs; ++run) action();
    });
    return (std::reduce(added.begin(), added.end()) * scale + runs / 2) / runs;
  }
};

json purchase_at_once(const std::string& listing) {
  return {{"listing_id", listing},
          {"quantity", 1},
          {"complete",
           {{"payment_method", "pm_card_visa"},
            {"expected_total", {{"amount", 4000}, {"currency", "EUR"}}}}}};
}

/// The messages that the busiest node sends for 300 actions of each kind.
struct busiest_node {
  std::int64_t purchases;
  std::int64_t searches;
  std::int64_t reads;
};

/// Each thirtieth of the slots has one person, who buys and sells.
busiest_node count_messages(std::uint32_t nodes, virtual_ns purchases_per_s = 80) {
  constexpr std::size_t people_count = 30;
  live_market market{nodes};
  small_shop shop{market};
  std::map<std::size_t, std::pair<market_client, std::string>> people;
  for (int number = 0; people.size() < people_count; ++number) {
    shop.seller = market.sign_up("person" + std::to_string(number));
    const auto share =
        initial_partition_of(entity_id_from_text(shop.seller.id)->slot, people_count);
    if (people.contains(share)) continue;
    shop.seller.post("/v1/me/seller");
    people.try_emplace(share, shop.seller, shop.sell({{"quantity", 100}}));
  }
  const auto count = [&](virtual_ns per_s, const auto& start) {
    return std::ranges::max(market.added_by(&runtime_metrics::messages_sent, [&] {
      std::vector<std::shared_ptr<const route_response>> responses;
      for (std::size_t n = 0; n < 10 * people_count; ++n) {
        const auto buyer = 7 * n % people_count;
        const auto seller = (buyer + 1 + 3 * (n / people_count)) % people_count;
        responses.push_back(start(people.at(buyer).first, people.at(seller).second));
        market.cluster().run_for(second_ns / per_s);
      }
      for (const auto& one : responses) REQUIRE(shop.admin.finish(one).status < 300);
    }));
  };
  using enum http_method;
  return {
      .purchases = count(purchases_per_s,
                         [](auto& who, const auto& id) {
                           return who.start(post, "/v1/checkouts", purchase_at_once(id));
                         }),
      .searches = count(
          160, [&](auto&, const auto&) { return shop.admin.start(get, "/v1/search?q=bicycle"); }),
      .reads = count(
          400, [&](auto&, const auto& id) { return shop.admin.start(get, "/v1/listings/" + id); })};
}

using work_counts = std::map<std::string, std::int64_t>;

/// Returns the work of some frequent actions, by their names.
std::map<std::string, work_counts> count_work() {
  live_market market{3};
  small_shop s{market};
  s.separate_buyer();
  std::vector<std::string> rooms;
  for (int n = 0; n < 3; ++n) {
    s.listing = s.sell({{"title", "Bicycle " + std::to_string(n)}, {"quantity", 500}});
    rooms.push_back("/v1/rooms/" + s.buyer.post("/v1/rooms", {{"listing_id", s.listing}}).id());
  }
  int sent = 0;
  const auto write = [&](market_client& sender, std::size_t room, const std::string& text) {
    sender.post(rooms[room] + "/messages",
                {{"client_msg_id", std::to_string(++sent)}, {"text", text}});
  };
  write(s.seller, 0, "Hello.");
  const auto entry = market.leader_of(*entity_id_from_text(s.buyer.id));
  market.gateway().route_by([entry](const auto&) { return entry; });
  const auto count = [&](const std::function<void()>& action) {
    const auto of = [&](auto which) { return market.total_of(which, action); };
    action();
    market.run_for(35s);  // the reports of the earlier actions to the room lists are done
    return work_counts{{"decisions", of(&runtime_metrics::commits)},
                       {"log entries", of(&runtime_metrics::batches)},
                       {"row writes", market.total_of(&runtime_metrics::batch_rows, action, 10)},
                       {"row bytes", of(&runtime_metrics::batch_row_bytes)},
                       {"queries", of(&runtime_metrics::reads)},
                       {"proofs", of(&runtime_metrics::proofs)},
                       {"messages", of(&runtime_metrics::messages_sent)}};
  };
  // Each text is new. A message is an opening until the seller has written.
  const auto statement = [&] {
    return "I have looked for such a bicycle for s" +
           std::string(static_cast<std::size_t>(sent), 'o') + " many years.";
  };
  return {{"reply", count([&] { write(s.buyer, 0, statement()); })},
          {"opening question", count([&] {
             write(s.buyer, 1, "Hello, how heavy is this bicycle without its basket?");
           })},
          {"other opening", count([&] { write(s.buyer, 2, statement()); })},
          {"purchase", count([&] { s.buyer.post("/v1/checkouts", purchase_at_once(s.listing)); })}};
}

}  // namespace

TEST_CASE("a chat message and a purchase stay within their budget of work") {
  // Row writes are tenths. They and their bytes have up to 5 % to spare.
  const auto budget = [](int decisions, int entries, int writes, int bytes, int queries, int proofs,
                         int messages) {
    return work_counts{{"decisions", decisions}, {"log entries", entries}, {"row writes", writes},
                       {"row bytes", bytes},     {"queries", queries},     {"proofs", proofs},
                       {"messages", messages}};
  };
  const std::map<std::string, work_counts> budgets{
      {"reply", budget(3, 3, 115, 1'650, 0, 0, 45)},
      {"opening question", budget(3, 3, 115, 1'600, 0, 0, 46)},
      {"other opening", budget(4, 4, 135, 2'400, 0, 1, 53)},
      {"purchase", budget(24, 10, 600, 8'550, 3, 1, 82)}};
  for (const auto& [action, counts] : count_work())
    for (const auto& [name, count] : counts) {
      CAPTURE(action, name);
      CHECK(count <= budgets.at(action).at(name));
    }
}

TEST_CASE("the requests of a purchase stay within their budget of work") {
  constexpr auto round_trip = 80ms;
  live_market market{3};
  small_shop s{market};
  s.separate_buyer();
  std::vector<std::string> listings(3);
  for (int n = 0; auto& id : listings)
    id = s.sell({{"title", "Bicycle " + std::to_string(++n)}, {"quantity", 50}});
  auto settings = s.admin.get("/admin/market").body;
  settings["duties"] = {{"seller_kinds", {{"on", true}}}};
  s.admin.put("/admin/market", settings);
  std::int64_t waits = 0;
  const auto post = [&](const std::string& path, const json& body = json::object()) {
    const auto began = market.cluster().time().now();
    const auto response = s.buyer.finish(s.buyer.start(http_method::post, path, body));
    REQUIRE(response.status < 300);
    waits += (market.cluster().time().now() - began) / (round_trip.count() * millisecond_ns);
    return response.id();
  };
  struct {
    std::int64_t waits, queries, proofs, messages;
  } budget{};
  std::function<void()> buy;
  SECTION("by a cart of three lines") {
    budget = {.waits = 10, .queries = 22, .proofs = 4, .messages = 120};
    buy = [&] {
      const auto cart = post("/v1/carts");
      for (const auto& id : listings)
        post("/v1/carts/" + cart + "/items", {{"listing_id", id}, {"quantity", 1}});
      const auto checkout = "/v1/checkouts/" + post("/v1/checkouts", {{"cart_id", cart}});
      post(checkout + "/reserve");
      post(checkout + "/complete", {{"payment_method", "pm_card_visa"}});
    };
  }
  SECTION("in one request") {
    budget = {.waits = 4, .queries = 3, .proofs = 1, .messages = 47};
    buy = [&] { post("/v1/checkouts", purchase_at_once(listings.front())); };
  }
  const auto entry = market.leader_of(*entity_id_from_text(s.buyer.id));
  market.gateway().route_by([entry](const auto&) { return entry; });
  buy();
  CHECK(market.total_of(&runtime_metrics::reads, buy) <= budget.queries);
  CHECK(market.total_of(&runtime_metrics::proofs, buy) <= budget.proofs);
  CHECK(market.total_of(&runtime_metrics::messages_sent, buy) <= budget.messages);
  // With slow Raft messages, the time of a request tells how often it has waited for a majority.
  market.inject(delay(message<raft_message_batch>({.times = std::numeric_limits<int>::max()}),
                      round_trip / 2));
  waits = 0;
  buy();
  // A request can also wait behind an entry that is not its own, so the better of two counts.
  const auto first = std::exchange(waits, 0);
  buy();
  CHECK(std::min(first, waits) == budget.waits);
}

TEST_CASE("a larger cluster divides the messages of its busiest node") {
  const auto three = count_messages(3);
  const auto fifteen = count_messages(15);
  CHECK(three.purchases <= 2'900);
  CHECK(three.searches <= 35);  // none for the searches; idle use varies this much
  CHECK(three.reads <= 595);
  CHECK(fifteen.purchases <= 1'060);
  CHECK(fifteen.searches <= 35);
  CHECK(fifteen.reads <= 160);
  const auto thirty = count_messages(30);
  CHECK(thirty.purchases <= 740);
  // With a tenth of the rate, each of three nodes has the load of one of the thirty.
  CHECK(5 * thirty.purchases <= count_messages(3, 8).purchases);
}

}  // namespace resalehub::simulation
