#include "actors/runtime/host/clock_guard.hpp"

#include <algorithm>
#include <cstdlib>
#include <utility>
#include <vector>

#include "base/bug.hpp"
#include "base/log.hpp"

namespace resalehub {
namespace {

/// After a pause of this process, the readings in its queue are old and look like slow clocks. So
/// the other nodes must outvote a steady clock for this long.
constexpr milliseconds outvoted_for_min{3000};

/// Until a majority has agreed, the reading of the last peer stays under this number when that peer
/// disconnects. Otherwise a leader would trust its disputed clock as soon as it is alone, and its
/// decisions would be committed when the peer returns.
constexpr std::uint32_t departed_peer = 0;

void log_jump(milliseconds by) {
  log_event(log_level::error, "clock_jumped",
            {{"seconds", by.count() / 1000},
             {"detail",
              "Deadlines that move money keep the earlier time for clock.jump_hold_ms. Correct the "
              "clock, or restart a node if the new time is right."}});
}

}  // namespace

clock_guard::clock_guard(const clock_port& system, clock_limits limits, clock_voters voters,
                         metric_list& metrics)
    : system_(system),
      limits_(limits),
      voters_(std::move(voters)),
      agreed_base_(read_system_base()),
      wrong_gauge_(metrics, "resalehub_clock_wrong",
                   "1 while the clock of this node is far from those of the other nodes.",
                   [this] { return describe_fault().empty() ? 0 : 1; }),
      held_gauge_(metrics, "resalehub_clock_jump_held",
                  "1 while deadlines that move money wait because the clock has jumped.",
                  [this] { return is_holding() ? 1 : 0; }) {
  update();
}

// -- reading --------------------------------------------------------------------------------------

instant clock_guard::now() const { return read_times().latest; }

instant clock_guard::earliest() const { return read_times().earliest; }

clock_guard::possible_times clock_guard::read_times() const {
  const auto wall = system_.now();
  if (has_bug(bug::clock_unguarded)) return {.earliest = wall, .latest = wall};
  const auto steady_ms = monotonic_us() / 1000;
  const auto own = wall.unix_ms - steady_ms;
  const auto agreed = agreed_base_.load();
  const auto trusted = are_close(own, agreed) ? own : agreed;
  const auto held = held_base_.load();
  // A single voter is its own majority, so the next `update` will follow its jump.
  const auto [low, high] =
      std::minmax({trusted, is_only_voter_ ? own : trusted, held == no_base ? trusted : held});
  return {.earliest = {low + steady_ms}, .latest = {high + steady_ms}};
}

std::int64_t clock_guard::read_system_base() const {
  return system_.now().unix_ms - monotonic_us() / 1000;
}

bool clock_guard::are_close(std::int64_t one, std::int64_t other) const {
  return std::abs(one - other) <= limits_.skew_max.count();
}

std::string clock_guard::describe_fault() const {
  const auto current = state();
  if (current == clock_state::disputed)
    return "The clocks of the nodes differ, and no majority agrees on the time. This node's clock "
           "says " +
           to_rfc3339(system_.now()) + ". It decides nothing until the wrong clock is corrected.";
  if (current != clock_state::wrong) return {};
  const auto ahead_s = (read_system_base() - agreed_base_) / 1000;
  return "The clock of this node is " + std::to_string(std::abs(ahead_s)) + " s " +
         (ahead_s > 0 ? "ahead of" : "behind") +
         " the cluster's. It fires no timers and leads no partitions until the clock is corrected.";
}

clock_reading clock_guard::own_reading() const {
  return {.wall = system_.now(),
          .has_jumped = is_holding() || !are_close(read_system_base(), agreed_base_)};
}

// -- across starts --------------------------------------------------------------------------------

clock_record clock_guard::make_record() {
  const auto steady_ms = monotonic_us() / 1000;
  if (!is_holding()) return {.agreed = {agreed_base_ + steady_ms}};
  return {.agreed = {agreed_base_ + steady_ms},
          .held = instant{held_base_ + steady_ms},
          .hold_left = hold_ends_at_ - steady_now()};
}

milliseconds clock_guard::resume(const clock_record& stored) {
  const auto wall = system_.now();
  const auto hold = [&](instant other, milliseconds time) {
    if (time.count() <= 0) return;
    held_base_ = other.unix_ms - monotonic_us() / 1000;
    hold_ends_at_ = steady_now() + time;
    is_behind_data_ = other > wall;
    log_jump(wall - other);
  };
  // The clock may have been corrected during a hold, so it continues either of the two times.
  const auto [early, late] = std::minmax({stored.agreed, stored.held.value_or(stored.agreed)});
  if (wall + limits_.skew_max < early) {
    hold(early, limits_.jump_hold);
    return {};
  }
  const auto continued = wall + limits_.skew_max < late ? early : late;
  const auto passed = std::max(wall - continued, milliseconds{0});
  if (stored.held && continued == stored.agreed) hold(*stored.held + passed, stored.hold_left);
  return passed;
}

// -- comparing ------------------------------------------------------------------------------------

void clock_guard::set_voters(clock_voters voters) {
  voters_ = std::move(voters);
  is_only_voter_ = voters_.is_only_self();
  update();
}

bool clock_guard::has_vote(std::uint32_t peer) const {
  return peer == departed_peer || voters_.peers.contains(peer);
}

void clock_guard::on_connected(std::uint32_t peer) {
  peers_[peer] = {};
  update();
}

void clock_guard::on_disconnected(std::uint32_t peer) {
  const auto gone = peers_.extract(peer);
  const auto has_reading = [this](const auto& entry) {
    return has_vote(entry.first) && entry.second.base != no_base;
  };
  if (!is_confirmed_ && gone && has_vote(peer) && gone.mapped().base != no_base &&
      std::ranges::none_of(peers_, has_reading))
    peers_[departed_peer] = gone.mapped();
  update();
}

void clock_guard::on_reading(std::uint32_t peer, const std::optional<clock_reading>& reading) {
  if (!reading) return on_disconnected(peer);
  if (has_vote(peer)) peers_.erase(departed_peer);
  peers_[peer] = {.base = reading->wall.unix_ms - monotonic_us() / 1000,
                  .has_jumped = reading->has_jumped};
  update();
}

void clock_guard::update() {
  if (has_bug(bug::clock_unguarded)) return;
  const auto own = read_system_base();
  const auto majority = find_majority(own);
  if (!majority) outvoted_since_.reset();
  if (!is_confirmed_) agreed_base_ = majority.value_or(own);
  else if (majority) follow_majority(*majority, own);
  else if (are_close(own, agreed_base_)) agreed_base_ = own;
  is_confirmed_ = is_confirmed_ || majority;
  if (is_confirmed_) peers_.erase(departed_peer);
  end_hold_if_settled();

  const auto next = compare_with_peers(own);
  const bool had_fault = state_ == clock_state::wrong || state_ == clock_state::disputed;
  if (state_.exchange(next) == next) return;
  if (const auto fault = describe_fault(); !fault.empty())
    log_event(log_level::error, "clock_wrong", {{"detail", fault}});
  else if (had_fault) log_event(log_level::info, "clock_agrees");
}

/// Returns a base to which the clocks of most voters are close, if possible this node's own.
std::optional<std::int64_t> clock_guard::find_majority(std::int64_t own) const {
  std::vector<std::int64_t> bases;
  if (voters_.includes_self) bases.push_back(own);
  for (const auto& [number, peer] : peers_)
    if (has_vote(number) && peer.base != no_base) bases.push_back(peer.base);
  const auto count_votes = [&](std::int64_t candidate) {
    return static_cast<std::size_t>(
        std::ranges::count_if(bases, [&](std::int64_t one) { return are_close(one, candidate); }));
  };
  // A node without a vote breaks a tie for itself. Otherwise no new node could become the third
  // voter while one of two clocks is wrong.
  if (2 * count_votes(own) + (voters_.includes_self ? 0 : 1) > voters_.size()) return own;
  for (const auto candidate : bases)
    if (2 * count_votes(candidate) > voters_.size()) return candidate;
  return std::nullopt;
}

void clock_guard::follow_majority(std::int64_t majority, std::int64_t own) {
  const auto before = agreed_base_.load();
  if (!are_close(majority, before)) {
    const auto steady = steady_now();
    if (!outvoted_since_) outvoted_since_ = steady;
    if (majority != own && steady < *outvoted_since_ + outvoted_for_min) return;
    // The held base is stored first, so that no reader sees the new base alone.
    if (!is_holding()) held_base_ = before;
    hold_ends_at_ = steady + limits_.jump_hold;
    if (!are_close(majority, held_base_)) log_jump(milliseconds{majority - held_base_});
  }
  outvoted_since_.reset();
  // A reading is late by the time of its journey, so it never takes the agreed time back a little.
  if (majority == own || majority > before || !are_close(majority, before)) agreed_base_ = majority;
}

/// A peer that has the new time without having seen a jump was right all along, or was restarted.
void clock_guard::end_hold_if_settled() {
  if (!is_holding()) return;
  const bool is_vouched_for = std::ranges::any_of(peers_, [this](const auto& entry) {
    const auto& peer = entry.second;
    return peer.base != no_base && !peer.has_jumped && are_close(peer.base, agreed_base_);
  });
  // A clock that was behind at the start is corrected to a later time: the node was down between.
  const bool is_corrected =
      are_close(held_base_, agreed_base_) || (is_behind_data_ && agreed_base_ > held_base_);
  if (!is_vouched_for && !is_corrected && steady_now() < hold_ends_at_) return;
  held_base_ = no_base;
  is_behind_data_ = false;
  log_event(log_level::info, "clock_hold_ended");
}

clock_state clock_guard::compare_with_peers(std::int64_t own) const {
  if (is_confirmed_) return are_close(own, agreed_base_) ? clock_state::right : clock_state::wrong;
  auto state = clock_state::right;
  for (const auto& [number, peer] : peers_) {
    if (!has_vote(number)) continue;
    if (peer.base == no_base) state = clock_state::comparing;
    else if (!are_close(peer.base, own)) return clock_state::disputed;
  }
  return state;
}

}  // namespace resalehub
