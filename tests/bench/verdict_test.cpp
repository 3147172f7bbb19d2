#include <catch2/catch.hpp>
#include <fstream>
#include <stdexcept>

#include "bench/comparison.hpp"

namespace resalehub::bench {
namespace {

/// Two imaginary programs. The old one is a script that prints its version.
struct compared_programs {
  explicit compared_programs(const std::string& old_version) {
    std::ofstream(old_binary) << "#!/bin/sh\necho " << old_version << '\n';
    std::filesystem::permissions(old_binary, std::filesystem::perms::owner_all);
  }

  report run(measurement measure) const {
    report found({}, false);
    compare(measure, {.resalehub = "new", .directory = place.path()}, old_binary, found);
    return found;
  }

  work_directory place{std::filesystem::temp_directory_path()};
  std::filesystem::path old_binary = place.path() / "old";
};

bool is_new(const settings& all) { return all.resalehub == "new"; }

void measure_imaginary_purchases(const settings& all, report& into) {
  const auto rates = is_new(all) ? std::vector{150.0, 280.0, 480.0} : std::vector{1e2, 2e2, 3e2};
  into.add(median_figure("checkout.purchases", rates, "purchases/s"));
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

TEST_CASE("a comparison takes the median of the ratios, with the floor of the old version") {
  const auto found = compared_programs("0.2.0").run(measure_imaginary_purchases);
  REQUIRE(found.figures().size() == 2);
  CHECK(found.figures()[0].value == 1.5);
  CHECK(found.figures()[0].judge() == verdict::missed);
  CHECK(found.figures()[1].name == "checkout.rows.new");
  CHECK(found.figures()[1].judge() == verdict::passed);
  CHECK_FALSE(found.all_hold());
  CHECK(compared_programs("0.3.0").run(measure_imaginary_purchases).all_hold());
}

TEST_CASE("compared programs are set up once, and then take turns in a changing order") {
  static std::string order;
  order.clear();
  compared_programs("0.2.0").run([](const settings& all, report&) {
    order += is_new(all) ? 'N' : 'O';
    for (int round = 0; round < all.rounds; ++round) {
      all.take_turn();
      order += is_new(all) ? 'n' : 'o';
    }
  });
  CHECK(order == "ONnoonnoonno");
}

TEST_CASE("a comparison ends with the failure of either program") {
  const compared_programs programs("0.2.0");
  static bool new_fails;
  new_fails = GENERATE(false, true);
  const measurement failing = [](const settings& all, report&) {
    all.take_turn();
    if (is_new(all) == new_fails) throw std::runtime_error("no response");
    all.take_turn();
  };
  CHECK_THROWS_WITH(programs.run(failing), "no response");
}

}  // namespace resalehub::bench
