#include "cluster/placement/resizing.hpp"

#include <catch2/catch.hpp>
#include <functional>

namespace resalehub::placement {
namespace {

using slot_counts = std::vector<std::uint32_t>;
using std::chrono::hours;

/// Carries out the steps of plans. Load and bytes are given for slots, so they follow the moves.
struct resized_cluster {
  using figure_of_slots = std::function<std::uint64_t(slot_range)>;

  resizing_view view{.options = {.window = milliseconds{5000},
                                 .hold = hours{1},
                                 .split_requests_per_s = 1000,
                                 .split_bytes = 1'000'000},
                     .now = {1'000'000},
                     .controller_age = hours{2}};
  figure_of_slots load = [](slot_range) { return 0; };
  figure_of_slots bytes = [](slot_range) { return 0; };
  std::vector<move_reason> reasons;

  resized_cluster(std::uint32_t partitions, std::size_t nodes) {
    view.map = partition_map::initial(partitions);
    view.nodes.resize(nodes);
  }

  void measure() {
    partition_figures rates;
    for (partition_number p = 0; p < view.map.ranges.size(); ++p) {
      rates[p] = load(view.map.ranges[p]);
      view.bytes[p] = bytes(view.map.ranges[p]);
    }
    view.rates.assign(load_windows, rates);
  }

  resizing_plan plan() {
    measure();
    return plan_resizing(view);
  }

  void carry_out(const resizing_step& step) {
    auto& ranges = view.map.ranges;
    const auto whole = ranges.at(step.partition);
    const slot_range moved{step.split_at.value_or(whole.first), whole.end};
    REQUIRE_FALSE(moved.empty());
    auto target = std::ranges::find_if(ranges, [&](slot_range other) {
      return step.split_at ? other.empty() : !other.empty() && other.end == whole.first;
    });
    if (target == ranges.end()) {
      REQUIRE(step.split_at > whole.first);
      target = ranges.emplace(ranges.end());
    }
    *target = target->with(moved);
    ranges[step.partition] = whole.without(moved);
    if (!step.split_at) REQUIRE(view.map.used_count() >= count_workers(view.nodes));
    view.record.last_move = started_move{step.reason, view.now};
    reasons.push_back(step.reason);
  }

  /// Returns the sizes of the partitions in the order of their slots.
  slot_counts settle() {
    reasons.clear();
    for (auto next = plan(); next.step; next = plan()) {
      REQUIRE(reasons.size() < 200);
      carry_out(*next.step);
    }
    auto ranges = view.map.ranges;
    std::ranges::sort(ranges, {}, &slot_range::first);
    slot_counts sizes;
    for (const auto range : ranges)
      if (!range.empty()) sizes.push_back(range.size());
    return sizes;
  }
};

/// Spreads `total` evenly over the slots [first, end).
resized_cluster::figure_of_slots spread(std::uint64_t total, slot_number first = 0,
                                        slot_number end = slots_max) {
  return [=](slot_range slots) -> std::uint64_t {
    const slot_range common{std::max(first, slots.first), std::min(end, slots.end)};
    return common.empty() ? 0 : total * common.size() / (end - first);
  };
}

const slot_counts thirds{10923, 10923, 10922};

}  // namespace

TEST_CASE("each new worker gets an equal share of the slots, also under full load", "[resizing]") {
  resized_cluster cluster(1, 1);
  cluster.load = spread(GENERATE(0, 50'000));
  CHECK(cluster.settle() == slot_counts{32768});
  for (const std::size_t nodes : {2, 3, 4, 5, 8, 7, 3, 1}) {
    CAPTURE(nodes);
    cluster.view.nodes.resize(nodes);
    const auto sizes = cluster.settle();
    CHECK(sizes.size() == nodes);
    CHECK(std::ranges::max(sizes) <= slots_max / nodes * 6 / 5);
    CHECK(cluster.plan().phase == resizing_phase::settled);
  }
  CHECK(cluster.view.map.ranges.size() <= 10);  // emptied partitions are used again
}

TEST_CASE("two nodes that join together cost two splits", "[resizing]") {
  resized_cluster cluster(1, 3);
  CHECK(cluster.settle() == thirds);
  CHECK(cluster.reasons == std::vector(2, move_reason::workers));
}

TEST_CASE("beyond eight workers shares stay even, and most further ones cost one split",
          "[resizing]") {
  resized_cluster cluster(8, 1);
  for (std::uint32_t workers = 9; workers <= 70; ++workers) {
    CAPTURE(workers);
    cluster.view.nodes[0].workers = workers;
    const auto sizes = cluster.settle();
    CHECK(sizes.size() == workers);
    CHECK(std::ranges::max(sizes) <= slots_max / workers * 7 / 5);
    if (initial_partitions_for(workers) != workers) CHECK(cluster.reasons.size() == 1);
  }
}

TEST_CASE("a new cluster starts with partitions that it never has to merge", "[resizing]") {
  for (const std::uint32_t workers : {1, 3, 7, 8, 12, 16, 48}) {
    resized_cluster cluster(initial_partitions_for(workers), workers);
    CHECK(cluster.settle().size() == workers);
    CHECK(cluster.reasons.size() == workers - initial_partitions_for(workers));
  }
  CHECK(initial_partitions_for(5000) == initial_partitions_for(counted_workers_max));
  CHECK(count_workers({{.workers = UINT32_MAX}, {.workers = 2}}) == counted_workers_max);
}

TEST_CASE("64 partitions merge into three without a split", "[resizing]") {
  resized_cluster cluster(64, 3);
  CHECK(cluster.settle() == slot_counts{21 * 512, 22 * 512, 21 * 512});
  CHECK(cluster.reasons == std::vector(61, move_reason::surplus));
}

TEST_CASE("a new cluster keeps its partitions while its other nodes may join", "[resizing]") {
  resized_cluster cluster(3, 2);
  cluster.view.controller_age = milliseconds{59'000};
  CHECK(cluster.settle() == thirds);
  SECTION("until the hold ends") { cluster.view.controller_age = hours{1}; }
  SECTION("or an operator turns resizing on") { cluster.view.record.automatic = true; }
  CHECK(cluster.settle() == slot_counts{16384, 16384});
}

TEST_CASE("load splits a partition only where that can help", "[resizing]") {
  resized_cluster cluster(3, 3);
  SECTION("not if all are equally busy") { cluster.load = spread(1'000'000); }
  SECTION("not below the rate") { cluster.load = spread(999, 0, 10'000); }
  SECTION("not if there is one worker") {
    cluster.view.nodes.resize(1);
    cluster.view.controller_age = {};
    cluster.load = spread(1'000'000, 0, 10'000);
  }
  CHECK(cluster.settle() == thirds);
}

TEST_CASE("a short burst splits nothing", "[resizing]") {
  resized_cluster cluster(3, 3);
  cluster.load = spread(5000, 0, 10'923);
  REQUIRE(cluster.plan().step);
  SECTION("too few windows") { cluster.view.rates.pop_front(); }
  SECTION("one calm window") { cluster.view.rates[2].clear(); }
  CHECK_FALSE(plan_resizing(cluster.view).step);
}

TEST_CASE("a busy partition splits, and merges when it is calm and the hold is over",
          "[resizing]") {
  resized_cluster cluster(3, 3);
  cluster.load = spread(1500, 0, 10'923);
  const slot_counts split{5461, 5462, 10923, 10922};
  CHECK(cluster.settle() == split);
  CHECK(cluster.reasons == std::vector{move_reason::load});
  cluster.load = spread(0);
  CHECK(cluster.settle() == split);
  cluster.view.now = cluster.view.now + hours{1};
  cluster.load = spread(600, 0, 10'923);  // too little for a split, too much for a merge
  CHECK(cluster.settle() == split);
  cluster.load = spread(400, 0, 10'923);
  CHECK(cluster.settle() == thirds);
}

TEST_CASE("one busy entity causes one split, and no load more than doubles the partitions",
          "[resizing]") {
  resized_cluster cluster(8, 8);
  cluster.load = spread(1'000'000, 77, 78);
  CHECK(cluster.settle().size() == 9);
  for (slot_number first = 0; first < slots_max; first += 4096) {
    cluster.load = spread(1'000'000, first, first + 4096);
    CHECK(cluster.settle().size() <= 16);
  }
  CHECK(cluster.view.map.used_count() == 16);
}

TEST_CASE("a large partition splits, and merges below half of the limit", "[resizing]") {
  resized_cluster cluster(1, 1);
  cluster.bytes = spread(2'000'000);
  CHECK(cluster.settle() == slot_counts(4, 8192));
  CHECK(cluster.reasons == std::vector(3, move_reason::size));
  cluster.view.now = cluster.view.now + hours{1};
  cluster.bytes = spread(1'000'000);
  CHECK(cluster.settle().size() == 4);
  cluster.bytes = spread(900'000);
  cluster.measure();
  cluster.view.bytes.clear();
  CHECK(plan_resizing(cluster.view).phase == resizing_phase::measuring);
  CHECK(cluster.settle() == slot_counts(2, 16384));
}

TEST_CASE("the splits around one large slot end", "[resizing]") {
  resized_cluster cluster(1, 1);
  cluster.bytes = spread(5'000'000, 0, 1);
  CHECK(cluster.settle().front() == split_slots_min / 2);
}

TEST_CASE("partitions end where chat, homes and labels end", "[resizing]") {
  resized_cluster cluster(GENERATE(4, 64), 1);
  cluster.view.parts = market_parts::of_partitions(1, 4);
  cluster.view.preferences = *combine_preferences(divide_into_homes({"a", "a", "b", "b"}),
                                                  {"100-199=big"}, cluster.view.parts);
  CHECK(cluster.settle() == slot_counts{100, 100, 12088, 12288, 4096, 4096});
  cluster.view.nodes.resize(8);
  CHECK(cluster.settle() == slot_counts{100, 100, 6044, 6044, 6144, 6144, 4096, 4096});
}

TEST_CASE("nothing moves while the cluster changes", "[resizing]") {
  resized_cluster cluster(GENERATE(1, 64), 3);
  REQUIRE(cluster.plan().step);
  const auto phase_if = [&](const std::function<void(resizing_view&)>& change) {
    auto view = cluster.view;
    change(view);
    const auto plan = plan_resizing(view);
    CHECK_FALSE(plan.step);
    return name_of(plan.phase);
  };
  CHECK(phase_if([](auto& view) { view.map.move.emplace(); }) == "moving");
  CHECK(phase_if([](auto& view) { view.format = oldest_written_format; }) == "upgrading");
  CHECK(phase_if([](auto& view) { ++view.nodes[1].program_format; }) == "upgrading");
  CHECK(phase_if([](auto& view) { view.nodes[1].is_draining = true; }) == "draining");
  CHECK(phase_if([](auto& view) { view.nodes[1].is_usable = false; }) == "node_unavailable");
  CHECK(phase_if([](auto& view) { view.is_placing = true; }) == "placing");
  CHECK(phase_if([](auto& view) { view.rates.clear(); }) == "measuring");
  const started_move by_hand{move_reason::manual, cluster.view.now - milliseconds{3'599'999}};
  CHECK(phase_if([&](auto& view) { view.record.last_move = by_hand; }) == "held");
  cluster.view.record.last_move = started_move{move_reason::manual, cluster.view.now - hours{1}};
  CHECK(cluster.plan().step);
}

TEST_CASE("no split is planned when the partition numbers are used up", "[resizing]") {
  resized_cluster cluster(1, 3);
  cluster.view.map.added.resize(added_partitions_max);
  CHECK_FALSE(cluster.plan().step);
  cluster.view.map.ranges.emplace_back();
  CHECK(cluster.settle().size() == 2);
}

TEST_CASE("the load meter keeps the rates of the last windows", "[resizing]") {
  constexpr milliseconds window{2000};
  load_meter meter;
  meter.add(1, 999);
  meter.restart({0});
  for (std::int64_t second = 1; second <= 15; ++second) {
    meter.add(1, static_cast<std::uint64_t>(10 * second));
    meter.advance({1000 * second}, window);
    CHECK(meter.rates().size() == std::min<std::size_t>(second / 2, load_windows));
  }
  CHECK(meter.rates().front().at(1) == 35);
  CHECK(meter.rates().back().at(1) == 135);
}

}  // namespace resalehub::placement
