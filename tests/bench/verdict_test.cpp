#include <catch2/catch.hpp>
#include <stdexcept>

#include "bench/comparison.hpp"

namespace resalehub::bench {
namespace {

report compare_imaginary_programs(measurement measure) {
  report found({}, false);
  compare(measure, {.resalehub = "new"}, "old", found);
  return found;
}

bool is_new(const settings& all) { return all.resalehub == "new"; }

void measure_imaginary_purchases(const settings& all, report& into) {
  const auto times = is_new(all) ? std::vector{150.0, 280.0, 480.0} : std::vector{1e2, 2e2, 3e2};
  into.add(median_figure("cluster.purchase_latency", times, "ms"));
  into.add({.name = "checkout.rows", .value = is_new(all) ? 60 : unmeasured, .most = 70});
}

}  // namespace

TEST_CASE("a figure is judged by its floor or limit, and then by its goal") {
  const auto rate = [](double value) {
    return figure{.value = value, .ceiling = 100, .floor = 0.6, .goal = 1}.judge();
  };
  CHECK(rate(22) == verdict::missed);
  CHECK(rate(60) == verdict::passed);
  CHECK(rate(100) == verdict::goal_reached);
  const auto rows = [](double value) {
    return figure{.value = value, .most = 70, .goal = 50}.judge();
  };
  CHECK(rows(71) == verdict::missed);
  CHECK(rows(70) == verdict::passed);
  CHECK(rows(50) == verdict::goal_reached);
}

TEST_CASE("a figure without its peer or its value is not measured") {
  CHECK(figure{.value = 500, .floor = 0.6}.judge() == verdict::not_measured);
  CHECK(figure{.value = median({}), .most = 70}.judge() == verdict::not_measured);
  CHECK(figure{.value = 500, .ceiling = 100}.judge() == verdict::no_target);
}

TEST_CASE("a comparison takes the median of the ratios, and allows no higher latency") {
  const auto found = compare_imaginary_programs(measure_imaginary_purchases);
  REQUIRE(found.figures().size() == 2);
  CHECK(found.figures()[0].value == 1.5);
  CHECK(found.figures()[0].judge() == verdict::missed);
  CHECK(found.figures()[1].name == "checkout.rows.new");
  CHECK(found.figures()[1].judge() == verdict::passed);
  CHECK_FALSE(found.all_hold());
}

TEST_CASE("compared programs are set up once, and then take turns in a changing order") {
  static std::string order;
  order.clear();
  compare_imaginary_programs([](const settings& all, report&) {
    order += is_new(all) ? 'N' : 'O';
    for (int round = 0; round < all.rounds; ++round) {
      all.take_turn();
      order += is_new(all) ? 'n' : 'o';
    }
  });
  CHECK(order == "ONnoonnoonno");
}

TEST_CASE("a comparison ends with the failure of either program") {
  static bool new_fails;
  new_fails = GENERATE(false, true);
  const measurement failing = [](const settings& all, report&) {
    all.take_turn();
    if (is_new(all) == new_fails) throw std::runtime_error("no response");
    all.take_turn();
  };
  CHECK_THROWS_WITH(compare_imaginary_programs(failing), "no response");
}

}  // namespace resalehub::bench
