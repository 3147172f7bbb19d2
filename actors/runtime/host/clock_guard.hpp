#pragma once
/// The clock by which a node decides. It is the system's clock while that agrees with the clocks of
/// a majority of the voters. Otherwise it continues, by the monotonic clock, from the last time on
/// which a majority agreed, so a jump has no effect even before the next `update`.
///
/// If the majority itself jumps, as the clock of a single node does, nobody knows which time is
/// right. For `jump_hold`, `now` is then the later and `earliest` the earlier of the two times, so
/// a deadline that is set by the one and fired by the other never passes early.
///
/// Any thread may call the const functions. Only the peer router's actor calls the others.

#include <atomic>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>

#include "base/described.hpp"
#include "base/ports.hpp"
#include "config/metric.hpp"

namespace resalehub {

struct clock_limits {
  milliseconds skew_max;
  milliseconds jump_hold;
  milliseconds outage = {};  ///< see cluster/node/health/outage_watch.hpp
};

/// The state of the clock that a node keeps on its disk for its next start.
struct clock_record {
  instant agreed;
  std::optional<instant> held = {};  ///< the other possible time, during a hold
  milliseconds hold_left = {};       ///< 0 after an orderly stop, which accepts the agreed time
};
RESALEHUB_DESCRIBE(clock_record, agreed, held, hold_left)

/// The reading of a system clock that a node sends to its peers.
struct clock_reading {
  instant wall;
  bool has_jumped = false;  ///< the node has seen this clock jump, and has not accepted that yet
};
RESALEHUB_DESCRIBE(clock_reading, wall, has_jumped)

/// The nodes whose clocks count for a majority: those that hold replicas.
struct clock_voters {
  std::set<std::uint32_t> peers = {};
  bool includes_self = true;

  std::size_t size() const { return peers.size() + (includes_self ? 1 : 0); }
  bool is_only_self() const { return includes_self && peers.empty(); }
};

enum class clock_state : std::uint8_t {
  right,
  /// The system's clock differs from the agreed time. The node may decide, but fires no timers.
  wrong,
  /// No majority has agreed since the start, and a connected voter has not sent its time yet.
  comparing,
  /// No majority has agreed since the start, and a connected voter has another time.
  disputed,
};

constexpr bool knows_the_time(clock_state state) {
  return state == clock_state::right || state == clock_state::wrong;
}

class clock_guard final : public clock_port {
 public:
  clock_guard(const clock_port& system, clock_limits limits, clock_voters voters,
              metric_list& metrics);

  instant now() const override;
  std::int64_t monotonic_us() const override { return system_.monotonic_us(); }
  /// Equals `now`, except after a jump of the majority.
  instant earliest() const;
  clock_state state() const { return state_; }
  /// Returns true while `now` and `earliest` differ.
  bool is_holding() const { return held_base_ != no_base; }
  /// Returns a sentence for the operator, or an empty text if the state is `right` or `comparing`.
  std::string describe_fault() const;

  clock_reading own_reading() const;
  /// Call this once, after the constructor. Continues the hold of a crashed process, and starts one
  /// if the clock is behind the record. Returns the time that has passed since the record.
  milliseconds resume(const clock_record& stored);
  clock_record make_record();
  /// Returns true during a hold in which the clock is earlier than times that the node has stored.
  bool is_behind_data() const { return is_behind_data_; }
  void set_voters(clock_voters voters);
  void on_connected(std::uint32_t peer);
  void on_disconnected(std::uint32_t peer);
  /// A peer of a version that sends no readings has no vote.
  void on_reading(std::uint32_t peer, const std::optional<clock_reading>& reading);
  /// Compares the clocks again. Call this on every tick.
  void update();

 private:
  // A base is a wall clock minus this node's monotonic clock, in milliseconds. It is constant while
  // the wall clock runs evenly.
  static constexpr std::int64_t no_base = INT64_MIN;

  struct peer_clock {
    std::int64_t base = no_base;  ///< no_base until the first reading
    bool has_jumped = false;
  };
  struct possible_times {
    instant earliest;
    instant latest;
  };

  possible_times read_times() const;
  std::int64_t read_system_base() const;
  bool are_close(std::int64_t one, std::int64_t other) const;
  bool has_vote(std::uint32_t peer) const;
  std::optional<std::int64_t> find_majority(std::int64_t own) const;
  void follow_majority(std::int64_t majority, std::int64_t own);
  void end_hold_if_settled();
  clock_state compare_with_peers(std::int64_t own) const;

  const clock_port& system_;
  const clock_limits limits_;
  clock_voters voters_;
  std::atomic<bool> is_only_voter_{voters_.is_only_self()};  ///< for readers on other threads
  std::atomic<std::int64_t> agreed_base_;
  std::atomic<std::int64_t> held_base_{no_base};  ///< the agreed base before the majority jumped
  std::atomic<clock_state> state_{clock_state::right};
  bool is_confirmed_ = false;  ///< a majority has agreed since the start
  steady_instant hold_ends_at_;
  std::atomic<bool> is_behind_data_{false};
  std::optional<steady_instant> outvoted_since_;
  std::map<std::uint32_t, peer_clock> peers_;
  computed_gauge wrong_gauge_;
  computed_gauge held_gauge_;
};

}  // namespace resalehub
