#include "tests/simulation/fault_schedule.hpp"

#include <algorithm>

#include "tests/simulation/random_stream.hpp"

namespace resalehub::simulation {

namespace {

constexpr std::size_t faults_max = 200;

/// The bounds between which the duration and the strength of a fault are drawn.
struct fault_range {
  std::int64_t duration_ms_min = 0, duration_ms_max = 0;
  std::int64_t strength_min = 0, strength_max = 0;
};

fault_range range_of(fault_kind kind) {
  switch (kind) {
    case fault_kind::slow_link: return {500, 15'000, 2'000, 500'000};
    case fault_kind::delay_spike: return {200, 15'000, 5'000, 5'000'000};
    case fault_kind::one_way_block: return {200, 15'000};
    case fault_kind::partition: return {200, 20'000};
    case fault_kind::rolled_back_disk:
    case fault_kind::damaged_table:
    case fault_kind::slow_disk:
    case fault_kind::flapping_link:
    case fault_kind::stutter:
    case fault_kind::reset: return {};
    case fault_kind::message_loss: return {1'000, 15'000, 1'000, 100'000};
    case fault_kind::silent_loss: return {1'000, 15'000, 1'000, 30'000};
    case fault_kind::duplication: return {2'000, 30'000, 50'000, 500'000};
    case fault_kind::late_delivery: return {2'000, 30'000, 50'000, 500'000};
    case fault_kind::corruption: return {500, 10'000, 1'000, 50'000};
    case fault_kind::write_failure: return {0, 0, 0, 50};
    case fault_kind::sync_failure: return {0, 0, 0, 50};
    case fault_kind::stalled_disk: return {10, 8'000};
    case fault_kind::full_disk: return {500, 15'000, 0, 3};
    case fault_kind::flipped_bit: return {0, 0, 0, 1'000'000'000};
    case fault_kind::clock_jump: return {0, 20'000, -600'000, 600'000};
    case fault_kind::clock_drift: return {1'000, 30'000, -1'000, 1'000};
    case fault_kind::clock_freeze: return {100, 20'000};
    case fault_kind::pause: return {10, 20'000};
    case fault_kind::crash: return {50, 10'000};
    case fault_kind::crash_loop: return {1'000, 8'000, 2, 6};
    case fault_kind::crash_all: return {200, 3'000, 0, 100};
    case fault_kind::replace: return {500, 5'000};
    case fault_kind::days_pass: return {2'000, 12'000, 1, 40};
    case fault_kind::actor_kill: return {0, 0, 0, 1'000'000'000};
    case fault_kind::actor_throw: return {0, 0, 0, 1'000'000'000};
    case fault_kind::actor_stall: return {100, 5'000, 0, 1'000'000'000};
  }
  fail("every fault kind has a range");
}

std::int64_t mean_gap_ms(fault_class which, random_stream& random) {
  switch (which) {
    case fault_class::replacements: return random.between(15'000, 40'000);
    case fault_class::days:
    case fault_class::disks_failing:
    case fault_class::disks_rotten:
    case fault_class::disks_full: return random.between(10'000, 40'000);
    case fault_class::links_slow:
    case fault_class::links_cut:
    case fault_class::links_broken:
    case fault_class::links_garbled:
    case fault_class::disks_stalled:
    case fault_class::clocks:
    case fault_class::pauses:
    case fault_class::crashes:
    case fault_class::actors: return random.between(3'000, 20'000);
  }
  fail("every fault class has a rate");
}

bool is_of_links(fault_class which) {
  return which == fault_class::links_slow || which == fault_class::links_cut ||
         which == fault_class::links_broken || which == fault_class::links_garbled;
}

bool is_of_links(fault_kind kind) { return is_of_links(class_of(kind)); }

machine_set some_of(const run_options& options, std::int64_t count, random_stream& random) {
  auto order = machine_set::first(options.machines).list();
  random.shuffle(order);
  machine_set chosen;
  for (std::int64_t at = 0; at < count; ++at) chosen.add(order[static_cast<std::size_t>(at)]);
  return chosen;
}

std::int64_t minority_of(const run_options& options) { return (options.machines - 1) / 2; }

/// The machines whose disks may lose or corrupt synced data in this run.
machine_set machines_that_may_lose_data(const run_options& options) {
  random_stream random(options.seed, "nemesis/fragile");
  return some_of(options, minority_of(options), random);
}

fault_kind draw_kind(fault_class of, random_stream& random) {
  std::vector<fault_kind> kinds;
  for (std::size_t at = 0; at < fault_kinds; ++at)
    if (const auto kind = static_cast<fault_kind>(at); class_of(kind) == of) kinds.push_back(kind);
  const auto kind = random.one_of(kinds);
  // Rare, because crashing all machines at once hides the bugs that single crashes show.
  constexpr std::uint32_t crash_all_per_million = 250'000;
  const bool all = kind == fault_kind::crash_all;
  return all && !random.chance(crash_all_per_million) ? fault_kind::crash : kind;
}

/// Draws the two sides of a fault of links. Often these are only two machines, so that A and C
/// cannot reach each other while B reaches both.
void draw_sides(const run_options& options, fault& one, random_stream& random) {
  one.machines = some_of(options, random.between(1, options.machines - 1), random);
  one.others = machine_set::first(options.machines) - one.machines;
  constexpr std::uint32_t pair_per_million = 400'000;
  if (random.chance(pair_per_million)) {
    const auto ends = some_of(options, 2, random).list();
    const auto first = random.below(2);
    one.machines = {ends[first]};
    one.others = {ends[1 - first]};
  }
}

void draw_absence(const run_options& options, fault& one, random_stream& random) {
  one.machines = some_of(options, random.between(1, options.machines), random);
  if (random.below(2) == 0) one.others = machine_set::first(options.machines) - one.machines;
}

fault draw_fault(const run_options& options, fault_class of, random_stream& random) {
  fault one;
  one.kind = draw_kind(of, random);
  const auto range = range_of(one.kind);
  // Divided by a random power of two, so that short faults are as likely as long ones.
  one.duration_ms = random.between(range.duration_ms_min, range.duration_ms_max) >>
                    (range.duration_ms_max > 0 ? random.below(6) : 0);
  one.duration_ms = std::max(one.duration_ms, range.duration_ms_min);
  one.strength = random.between(range.strength_min, range.strength_max);
  if (is_of_links(of)) draw_sides(options, one, random);
  else if (one.kind == fault_kind::days_pass) draw_absence(options, one, random);
  else if (one.kind == fault_kind::crash_all) one.machines = machine_set::first(options.machines);
  else one.machines = some_of(options, 1, random);
  return one;
}

// -- limits ---------------------------------------------------------------------------------------

/// The time until which the machines of a fault count as down. The start of the fault if they do
/// not.
std::int64_t down_until_ms(const fault& one) {
  constexpr std::int64_t restart_ms = 3'000;
  switch (one.kind) {
    case fault_kind::crash:
    case fault_kind::crash_loop:
    case fault_kind::pause:
    case fault_kind::stutter:
    case fault_kind::slow_disk:
    case fault_kind::stalled_disk:
    case fault_kind::full_disk: return one.end_ms() + restart_ms;
    case fault_kind::write_failure:
    case fault_kind::sync_failure: return one.at_ms + restart_ms;  // the node exits by itself
    case fault_kind::rolled_back_disk:
    case fault_kind::damaged_table:
    case fault_kind::flipped_bit:
    case fault_kind::replace: return one.end_ms() + refill_ms;
    case fault_kind::days_pass:
    case fault_kind::crash_all:  // a majority is down, but no synced data is lost
    case fault_kind::slow_link:
    case fault_kind::flapping_link:
    case fault_kind::delay_spike:
    case fault_kind::one_way_block:
    case fault_kind::partition:
    case fault_kind::reset:
    case fault_kind::message_loss:
    case fault_kind::silent_loss:
    case fault_kind::duplication:
    case fault_kind::late_delivery:
    case fault_kind::corruption:
    case fault_kind::clock_jump:
    case fault_kind::clock_drift:
    case fault_kind::clock_freeze:
    case fault_kind::actor_kill:
    case fault_kind::actor_throw:
    case fault_kind::actor_stall: return one.at_ms;
  }
  fail("every fault kind has an answer");
}

bool loses_data(fault_kind kind) {
  return kind == fault_kind::replace || kind == fault_kind::flipped_bit;
}

class fault_budget {
 public:
  explicit fault_budget(const run_options& options)
      : may_lose_data_(machines_that_may_lose_data(options)),
        any_machine_replaceable_(!options.has(fault_class::disks_rotten)),
        down_max_(std::max<std::int64_t>(minority_of(options), 1)),
        data_loss_max_(minority_of(options)) {}

  bool allows(const fault& one) const {
    if (loses_data(one.kind)) {
      const bool restricted = one.kind == fault_kind::flipped_bit || !any_machine_replaceable_;
      if (restricted && !(one.machines - may_lose_data_).empty()) return false;
      if (data_loss_max_ == 0) return false;
    }
    const auto until = down_until_ms(one);
    if (until == one.at_ms) return true;
    auto down = one.machines;
    for (const auto& other : spent_)
      if (other.at_ms <= until && one.at_ms <= down_until_ms(other)) down = down | other.machines;
    return down.count() <= down_max_;
  }
  void spend(const fault& one) {
    if (down_until_ms(one) > one.at_ms) spent_.push_back(one);
  }

 private:
  machine_set may_lose_data_;
  bool any_machine_replaceable_;
  std::int64_t down_max_;
  std::int64_t data_loss_max_;
  std::vector<fault> spent_;
};

// -- drawing --------------------------------------------------------------------------------------

void draw_class(const run_options& options, fault_class of, schedule& into) {
  if (is_of_links(of) && options.machines == 1) return;
  random_stream random(options.seed, "nemesis/" + std::string(name_of(of)));
  const auto gap_ms = mean_gap_ms(of, random);
  const auto end_ms = options.warmup_ms + options.fault_phase_ms;
  for (auto at_ms = options.warmup_ms; into.size() < faults_max * 4;) {
    at_ms += 1 + random.exponential(gap_ms);
    if (at_ms >= end_ms) return;
    auto one = draw_fault(options, of, random);
    one.at_ms = at_ms;
    one.duration_ms = std::min(one.duration_ms, end_ms - at_ms);
    into.push_back(one);
  }
}

/// Cuts the machines off one after another, then reconnects them one after another in another
/// order.
void draw_successive_partitions(const run_options& options, schedule& into) {
  constexpr std::uint32_t successive_per_million = 300'000;
  random_stream random(options.seed, "nemesis/swizzle");
  if (!random.chance(successive_per_million) || !options.has(fault_class::links_cut)) return;
  if (options.machines == 1) return;
  const auto end_ms = options.warmup_ms + options.fault_phase_ms;
  const auto all = machine_set::first(options.machines);
  auto at_ms = options.warmup_ms + random.between(0, options.fault_phase_ms / 2);
  const auto back_ms = at_ms + random.between(2'000, 6'000);
  for (const auto machine : some_of(options, random.between(1, options.machines), random).list()) {
    fault cut{.at_ms = at_ms, .kind = fault_kind::partition, .machines = {machine}};
    cut.others = all - cut.machines;
    cut.duration_ms = std::min(back_ms + random.between(0, 4'000), end_ms) - at_ms;
    at_ms += random.between(50, 500);
    into.push_back(cut);
  }
}

}  // namespace

schedule draw_faults(const run_options& options) {
  schedule drawn;
  for (const auto of : options.faults) draw_class(options, of, drawn);
  draw_successive_partitions(options, drawn);
  std::stable_sort(drawn.begin(), drawn.end(),
                   [](const fault& a, const fault& b) { return a.at_ms < b.at_ms; });
  fault_budget left(options);
  schedule kept;
  for (const auto& one : drawn) {
    if (kept.size() == faults_max || !left.allows(one)) continue;
    left.spend(one);
    kept.push_back(one);
  }
  return kept;
}

bool is_survivable(const run_options& options, const schedule& faults) {
  fault_budget left(options);
  const auto end_ms = options.warmup_ms + options.fault_phase_ms;
  for (const auto& one : faults) {
    if (one.end_ms() > end_ms || !left.allows(one)) return false;
    if (is_of_links(one.kind) && !(one.machines & one.others).empty()) return false;
    left.spend(one);
  }
  return true;
}

}  // namespace resalehub::simulation
