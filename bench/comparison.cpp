#include "bench/comparison.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <condition_variable>
#include <future>
#include <mutex>

namespace resalehub::bench {
namespace {

/// These figures must not exceed those of the old program.
constexpr std::string_view limited_figures[] = {
    "cluster.command_latency", "cluster.purchase_latency", "cluster.failover_p50", "cluster.idle",
    "search.visible_p50",      "search.visible_p99"};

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

/// Divides round by round, if the figures have rounds.
figure ratio_of(const figure& now, const figure& old) {
  std::vector<double> ratios;
  for (std::size_t round = 0; round < std::min(now.rounds.size(), old.rounds.size()); ++round)
    ratios.push_back(now.rounds[round] / old.rounds[round]);
  if (ratios.empty()) ratios.push_back(now.value / old.value);
  auto found = median_figure(now.name, ratios, "new/old");
  found.details = {{"old", old.value}, {"new", now.value}};
  if (std::ranges::count(limited_figures, now.name) > 0) found.most = 1;
  return found;
}

}  // namespace

void compare(measurement measure, const settings& all, const std::filesystem::path& old_binary,
             report& into) {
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
    if (has_old) into.add(ratio_of(now, *old));
    if (has_old && !now.most) continue;
    now.name += ".new";
    now.floor.reset();  // its ceiling is not measured here
    if (!now.most) now.goal.reset();
    into.add(std::move(now));
  }
}

}  // namespace resalehub::bench
