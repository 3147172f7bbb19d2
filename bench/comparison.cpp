#include "bench/comparison.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <condition_variable>
#include <fstream>
#include <future>
#include <mutex>

namespace resalehub::bench {
namespace {

/// A target for the ratio new/old of a figure.
struct target {
  std::string_view figure;
  std::string_view old_version;  ///< empty: beside every program
  std::optional<double> floor, most, goal;
};

constexpr target targets[] = {
    {.figure = "cluster.purchase_time", .old_version = "0.2.0", .most = 0.45, .goal = 0.25},
    {.figure = "checkout.purchases", .old_version = "0.2.0", .floor = 1.7, .goal = 3},
    {.figure = "cluster.command_latency", .most = 1},
    {.figure = "cluster.purchase_latency", .most = 1},
    {.figure = "cluster.failover_p50", .most = 1},
    {.figure = "cluster.idle", .most = 1},
    {.figure = "search.visible_p50", .most = 1},
    {.figure = "search.visible_p99", .most = 1},
};

/// Lets one of two threads run. After the set-up of sides 0 and 1, the rounds have the order
/// 1 0 0 1 1 0 0 1, so that a steady change of the machine's speed cancels out.
class turns {
 public:
  void begin(std::size_t side) {
    std::unique_lock lock(mutex_);
    changed_.wait(lock, [&] { return running_ == side || has_one_ended_; });
  }

  void before_round(std::size_t side) {
    if ((++rounds_[side] + side) % 2 == 0) return;
    {
      const std::lock_guard lock(mutex_);
      running_ = 1 - side;
    }
    changed_.notify_all();
    begin(side);
  }

  void end() {
    const std::lock_guard lock(mutex_);
    has_one_ended_ = true;
    changed_.notify_all();
  }

 private:
  std::mutex mutex_;
  std::condition_variable changed_;
  std::size_t running_ = 0;
  bool has_one_ended_ = false;
  std::array<std::size_t, 2> rounds_{};
};

std::vector<figure> measure_side(measurement measure, settings all, turns& order,
                                 std::size_t side) {
  struct ending {
    turns& order;
    ~ending() { order.end(); }
  } const also_after_an_exception{order};
  all.compares_programs = true;
  all.take_turn = [&] { order.before_round(side); };
  order.begin(side);
  report found({}, false);
  measure(all, found);
  return found.figures();
}

std::string version_of(const std::filesystem::path& binary, const settings& all) {
  const work_directory place(all.directory);
  child_process({binary.string(), "--version"}, place.path() / "version").wait_for_end();
  std::string version;
  std::ifstream(place.path() / "version") >> version;
  return version;
}

/// Divides round by round, if the figures have rounds.
figure ratio_of(const figure& now, const figure& old, std::string_view old_version) {
  std::vector<double> ratios;
  for (std::size_t round = 0; round < std::min(now.rounds.size(), old.rounds.size()); ++round)
    ratios.push_back(now.rounds[round] / old.rounds[round]);
  if (ratios.empty()) ratios.push_back(now.value / old.value);
  auto found = median_figure(now.name, ratios, "new/old");
  found.details = {{"old", old.value}, {"new", now.value}};
  for (const auto& one : targets) {
    if (one.figure != now.name || (!one.old_version.empty() && one.old_version != old_version))
      continue;
    if (one.floor) found.ceiling = 1;  // a floor is a share of the ceiling, here of the old program
    found.floor = one.floor;
    found.most = one.most;
    found.goal = one.goal;
  }
  return found;
}

}  // namespace

void compare(measurement measure, const settings& all, const std::filesystem::path& old_binary,
             report& into) {
  const auto old_version = version_of(old_binary, all);
  auto with_old = all;
  with_old.resalehub = old_binary;
  turns order;
  auto old_side =
      std::async(std::launch::async, measure_side, measure, with_old, std::ref(order), 0);
  const auto new_figures = measure_side(measure, all, order, 1);
  const auto old_figures = old_side.get();
  for (auto now : new_figures) {
    const auto old = std::ranges::find(old_figures, now.name, &figure::name);
    const bool has_old = old != old_figures.end() && !std::isnan(old->value);
    if (has_old) into.add(ratio_of(now, *old, old_version));
    if (has_old && !now.most) continue;
    now.name += ".new";
    now.floor.reset();  // its ceiling is not measured here
    if (!now.most) now.goal.reset();
    into.add(std::move(now));
  }
}

}  // namespace resalehub::bench
