// The totals of the overview on a simulated node: counting, folding, and filling in after an
// upgrade.

#include <catch2/catch.hpp>

#include "actors/entity/typed_entity.hpp"
#include "actors/market/figure_names.hpp"
#include "actors/office/totals.hpp"
#include "actors/runtime/totals/filled_ranges.hpp"
#include "tests/support/marketplace_fixture.hpp"

/// Has a figure of the first totals, and a figure and an index that the newest format has added.
namespace resalehub::turnstile {

struct state {
  std::uint64_t version = 0;
  entity_id id;
};
struct turn {};
struct turned {
  entity_id id;
};
using command = std::variant<turn>;
using event = std::variant<turned>;
RESALEHUB_DESCRIBE(state, version, id)
RESALEHUB_DESCRIBE(turned, id)

result<decision<event>> decide(const state&, const command&, const context& ctx) {
  return decision<event>{.events = {turned{ctx.self}}};
}
void apply(state& s, const event& e) { s = {s.version + 1, std::get<turned>(e).id}; }
result<answer> ask(const state&, const command&, const context&) { return answer{}; }
void add_index_rows(const state& s, std::vector<index_row>& rows) {
  if (s.version > 0) rows.push_back({"turns", std::to_string(s.version) + to_text(s.id), ""});
}
void add_figures(const state& s, figure_list& figures) {
  if (s.version == 0) return;
  figures.push_back({1, "old", static_cast<std::int64_t>(s.version)});
  figures.push_back({1, "new", static_cast<std::int64_t>(s.version), data_format});
}

const entity_kind* find_kind(kind_prefix) {
  static const entity_kind made{
      .prefix = "trn",
      .name = "turnstile",
      .make_entity = make_entity<state, command, event, command>,
      .has_figures = true,
      .indexes = {
          {.name = "turns", .slot_of = row_slot::id_ends_key, .since_format = data_format}}};
  return &made;
}

}  // namespace resalehub::turnstile

namespace resalehub::testing {
namespace {

std::int64_t total_in(marketplace_fixture& market, totals_span span, const figure_name& name,
                      std::optional<instant> on = {}) {
  std::int64_t sum = 0;
  for (const auto& row : market.collect_facts().totals)
    if (row.key.front() == static_cast<char>(span) && row.sums.contains(name.key()) &&
        (!on || day_of_totals_key(row.key) == day_number_of(*on)))
      sum += row.sums.at(name.key());
  return sum;
}

std::int64_t total_in(marketplace_fixture& market, const figure_name& name) {
  const auto sum = total_in(market, totals_span::day, name);
  CHECK(total_in(market, totals_span::month, name) == sum);
  return sum;
}

void check_recount(marketplace_fixture& market) {
  const auto found = verify::check_invariants(market.collect_facts());
  CHECK(found.totals_checked > 0);
  for (const auto& list : {found.violations, found.in_flight})
    for (const auto& one : list) {
      CAPTURE(one.detail);
      CHECK(one.invariant != verify::invariant::totals_counted);
      CHECK(one.invariant != verify::invariant::projections_current);
    }
}

void pass_days(simulated_node& node, int days) {
  node.clock.at = node.clock.at + std::chrono::days{days};
  node.advance(milliseconds{300});
}

}  // namespace

TEST_CASE("filled ranges join, and tell their gaps and unfilled slots", "[totals]") {
  const entity_id in_slot_5{.kind = order_id::kind, .slot = 5, .unique = {7}};
  const auto middle = position_of_entity(in_slot_5);
  filled_ranges filled;
  CHECK(filled.count_unfilled({2, 10}, 7) == 8);
  filled.add({positions_of_slots({2, 10}).from, middle});
  filled.add(positions_of_slots({8, 20}));
  CHECK_FALSE(filled.contains(in_slot_5, 7));
  CHECK(filled.count_unfilled({2, 10}, 7) == 3);
  const auto gap = filled.first_gap_in({2, 10}, 7).value();
  CHECK(gap.from == middle);
  CHECK(gap.to == positions_of_slots({8, 9}).from);

  filled.add(gap);
  CHECK(filled.ranges.size() == 1);
  CHECK(filled.contains(in_slot_5, 7));
  CHECK_FALSE(filled.first_gap_in({2, 20}, 7).has_value());
  CHECK(filled.within({4, 6}).count_unfilled({0, 30}, 7) == 28);
  filled.remove({5, 6});
  CHECK_FALSE(filled.contains(in_slot_5, 7));
  CHECK(filled.count_unfilled({2, 20}, 7) == 1);
}

TEST_CASE("the filled ranges of two data formats do not affect each other", "[totals]") {
  const entity_id in_slot_5{.kind = order_id::kind, .slot = 5, .unique = {7}};
  filled_ranges filled;
  filled.add(positions_of_slots({0, 10}, 7));
  filled.add(positions_of_slots({0, 4}, 8));
  CHECK(filled.contains(in_slot_5, 7));
  CHECK_FALSE(filled.contains(in_slot_5, 8));
  CHECK(filled.first_gap_in({0, 10}, 8) == positions_of_slots({4, 10}, 8));
  filled.remove({0, 2});
  CHECK(filled.count_unfilled({0, 10}, 7) == 2);
  CHECK(filled.within({3, 10}).count_unfilled({0, 10}, 8) == 9);
}

TEST_CASE("a refund counts on the day of its order, through folds and crashes", "[totals]") {
  marketplace_fixture market{{.partitions = 2}};
  const auto seller = market.sign_up_seller("ann");
  const auto buyer = market.sign_up("bob");
  const auto bicycle = market.publish(seller, "Bicycle", 100);
  const auto first_day = market.node.clock.now();
  const auto first = market.buy(buyer, bicycle);
  for (int day = 1; day <= 9; ++day) {
    pass_days(market.node, 1);
    market.buy(buyer, bicycle);
    if (day % 4 != 0) continue;
    market.node.crash();
    market.node.start();
  }
  REQUIRE_FALSE(market.node.rows_of("figures", first.slot).empty());
  REQUIRE(market.send<order::command>(first, buyer, order::cancel{})->ok());
  market.node.advance(milliseconds{2000});

  CHECK(total_in(market, {figure::orders, "EUR"}) == 10);
  CHECK(total_in(market, {figure::sales, "EUR"}) == 10'000);
  CHECK(total_in(market, {figure::category_sales, "EUR", "things"}) == 10'000);
  CHECK(total_in(market, totals_span::day, {figure::refunds, "EUR"}, first_day) == 1000);
  CHECK(total_in(market, {figure::refunded_orders, "EUR"}) == 1);
  CHECK(total_in(market, {figure::people}) == 2);
  check_recount(market);
}

TEST_CASE("a listing is sold soon until 30 days after its publication", "[totals]") {
  listing::state s;
  s.quantity = s.sold = 1;
  CHECK(office::sale_speed_of(s) == office::sale_speed::not_soon);
  s.published_at = instant{1000};
  CHECK(office::sale_speed_of(s) == office::sale_speed::undated);
  s.last_sale = {.price = ten_euro, .at = instant{1000} + std::chrono::days{30}};
  CHECK(office::sale_speed_of(s) == office::sale_speed::soon);
  s.last_sale->at = s.last_sale->at + milliseconds{1};
  CHECK(office::sale_speed_of(s) == office::sale_speed::not_soon);
  s.last_sale.reset();
  s.sold = 0;
  CHECK(office::sale_speed_of(s) == office::sale_speed::not_soon);
  s.ad.mark = listing::ad_mark::sold;
  CHECK(office::sale_speed_of(s) == office::sale_speed::soon);
}

TEST_CASE("the sweep counts each old entity once while it changes and the node crashes",
          "[totals]") {
  simulated_node_options options{.seed = GENERATE(range<std::uint64_t>(1, 7)), .partitions = 1};
  options.limits.fill_step_entities = 1 + 3 * (options.seed % 3);
  CAPTURE(options.seed);
  marketplace_fixture market{options};
  auto& node = market.node;
  node.format = oldest_data_format + options.seed % 2;
  const auto seller = market.sign_up_seller("ann");
  const auto buyer = market.sign_up("bob");
  const auto bicycle = market.publish(seller, "Bicycle", 100);
  std::vector<order_id> orders;
  for (int n = 0; n < 6; ++n) orders.push_back(market.buy(buyer, bicycle));
  node.advance(milliseconds{500});
  const auto before = market.collect_facts();
  REQUIRE(before.totals.empty());
  REQUIRE(before.unfilled_slots == std::vector{slots_max});
  REQUIRE(to_json(verify::check_invariants(before).violations) == "[]");

  node.format = data_format;
  for (std::uint64_t round = 1; round <= 6; ++round) {
    // The step of this tick reads while some refunds are decided, but not in the state store yet.
    node.reads_stalled = true;
    node.advance(milliseconds{100});
    for (const auto& id : orders) {
      const order::refund cent{{to_text(id), money{1, ten_euro.currency}}};
      auto request = market.request_to<order::command>(id, seller, cent, std::to_string(round));
      request.deadline = node.clock.steady_now() + milliseconds{5000};
      node.send(std::move(request));
    }
    const auto commits = node.commits() + 20 + node.entropy.next() % 30;
    while (node.commits() < commits && node.step()) {
    }
    node.reads_stalled = false;
    market.buy(buyer, bicycle);
    if (round != options.seed) continue;
    node.crash();
    node.start();
  }
  node.advance(milliseconds{6000});
  CHECK(total_in(market, {figure::orders, "EUR"}) == 12);
  CHECK(total_in(market, {figure::refunded_orders, "EUR"}) == 6);
  CHECK(total_in(market, {figure::listings}) == 1);
  check_recount(market);
}

TEST_CASE("a later figure and index wait for their gate, and the older figures count once",
          "[totals]") {
  simulated_node_options options{.seed = GENERATE(range<std::uint64_t>(1, 5)), .partitions = 1};
  options.limits.fill_step_entities = options.seed;
  options.limits.filled_formats = {first_figures_format, data_format};
  simulated_node node{turnstile::find_kind, options};
  node.format = oldest_written_format;
  node.start();
  const auto turn_each_of_six = [&] {
    for (std::uint8_t n = 1; n <= 6; ++n)
      REQUIRE(node.response_to({.to = {.kind = "trn", .slot = n, .unique = {n}},
                                .body = packed(turnstile::command{})})
                  ->ok());
    node.advance(milliseconds{100});
  };
  const auto sums = [&] {
    return unpack_trusted<figure_sums>(node.rows_of(std::string{totals_index}, 0).at(0).value);
  };
  const auto unfilled_slots = [&] {
    const auto rows = node.rows_of(std::string{unfilled_slots_index}, 0);
    return unpack_trusted<std::uint32_t>(rows.at(0).value);
  };
  turn_each_of_six();
  node.advance(milliseconds{1000});
  CHECK(sums() == figure_sums{{"old", 6}});
  CHECK(node.rows_of("turns", 0).empty());
  CHECK(unfilled_slots() == 0);

  node.format = data_format;
  CHECK(unfilled_slots() > 0);
  turn_each_of_six();
  node.crash();
  node.start();
  turn_each_of_six();
  node.advance(milliseconds{3000});
  CHECK(sums() == figure_sums{{"new", 18}, {"old", 18}});
  const auto rows = node.rows_of("turns", 0);
  CHECK(rows.size() == 6);
  for (const auto& row : rows) CHECK(row.key.starts_with('3'));
  CHECK(unfilled_slots() == 0);
}

}  // namespace resalehub::testing
