#pragma once
/// Limits the running requests that need one resource, and lets further ones wait by urgency. The
/// limit follows the delay of the resource. The queue of each urgency lets a burst wait, and
/// becomes short once it has had to refuse a request. One event loop uses a gate.

#include <array>
#include <boost/unordered/unordered_flat_map.hpp>
#include <deque>
#include <functional>
#include <optional>

#include "base/ports.hpp"
#include "gateway/routing/admission/urgency.hpp"

namespace resalehub {

/// A request that wants to pass a gate.
struct admission_claim {
  resalehub::urgency urgency = urgency::usual;
  std::uint64_t caller = 0;        ///< hash of the user or the address; 0: none
  std::uint64_t subject = 0;       ///< hash of the listing or other entity; 0: none
  steady_instant arrived_at = {};  ///< at the first gate
};

class admission_gate {
 public:
  /// Gets nothing if the request may run, and else the time after which it should come back. It
  /// must not call the gate.
  using callback = std::function<void(std::optional<milliseconds> retry_after)>;

  /// In each second, so many waiting requests of one caller or subject keep their urgency. Further
  /// ones get the next lower one.
  static constexpr std::uint8_t share_per_s = 32;
  /// The same for a caller's `finishing` requests, which anybody can make up.
  static constexpr std::uint8_t finishing_share_per_s = 8;
  /// Up to so many requests wait for the whole `patience`. More wait for at most `crowd_wait`.
  static constexpr std::size_t burst_size = 1000;
  static constexpr milliseconds crowd_wait{1000};
  /// A request that runs for less shows that its caller's requests are cheap.
  static constexpr std::int64_t quick_us = 3000;
  static constexpr milliseconds quick_credit{2000};
  /// A paced caller may owe so much rest, so that a few costly requests do not wait.
  static constexpr std::int64_t owed_rest_us_max = 1'000'000;
  static constexpr milliseconds retry_after_min{1000};
  static constexpr milliseconds retry_after_max{10'000};

  admission_gate(const clock_port& clock, std::size_t limit_min, milliseconds patience);

  /// Returns true if a request may run at once. It must `leave` afterwards.
  bool try_enter();
  /// For a request that could not enter: lowers its urgency if it exceeds a share, or if its caller
  /// is a large user. Returns the time after which it should come back if it may not wait.
  /// Otherwise call `enqueue`.
  std::optional<milliseconds> judge(admission_claim& claim);
  void enqueue(const admission_claim& claim, callback then);
  void leave();
  /// Notes that a request of this caller has run from `began_us` until now.
  void charge(std::uint64_t caller, std::int64_t began_us);
  /// Returns true if the caller's recent requests have kept the gate from others: they have taken
  /// more than an eighth of its time, and more than half a place.
  bool is_large_user(std::uint64_t caller);

  /// Call this every few hundredths of a second while requests arrive or wait. `pressure` is the
  /// delay of the resource, divided by the delay that it should have.
  void adjust(double pressure);
  /// Lets all later requests enter. Call it after the last `adjust`, while no request waits.
  void lift_limit() { limit_ = UINT32_MAX; }
  /// For the gate of one caller: its requests then run one at a time, except during the
  /// `quick_credit` after a quick one.
  void start_pacing();
  /// While it is paced, the gate stays shut for so many times the running time of each request,
  /// but for at most `retry_after_max`.
  void set_rest_factor(std::int64_t factor) { rest_factor_ = factor; }
  bool is_paced() const { return paced_from_ && clock_.steady_now() >= *paced_from_; }
  /// Returns true if no request runs or waits, and the gate need not remember anything.
  bool is_unused() const;
  /// Destroys the callbacks of the waiting requests without calling them.
  void abandon_waiting();

  std::size_t limit() const;
  std::size_t waiting() const { return waiting_; }

 private:
  struct waiting_request {
    steady_instant arrived_at;
    steady_instant queued_at;
    callback then;
  };
  struct urgency_queue {
    std::deque<waiting_request> requests;
    std::size_t admitted = 0;  ///< since the last `adjust`
    double admitted_per_s = 0;
    std::optional<steady_instant> refused_at;
    std::int64_t promised_until_us = 0;  ///< end of the latest refusal's Retry-After

    bool is_shedding(steady_instant now) const;
    std::size_t length_while_shedding() const;
  };

  urgency_queue& queue_of(urgency which);
  bool take_share(urgency which, std::uint64_t hash, std::uint8_t share);
  void fade_usage();
  callback take_oldest(urgency_queue& queue);
  milliseconds refuse(urgency_queue& queue);
  void refuse_overdue(urgency_queue& queue);
  void admit_waiting();
  void adjust_limit(double pressure, double step_s);

  const clock_port& clock_;
  const double limit_min_;
  const milliseconds patience_;
  double limit_ = limit_min_;
  std::size_t running_ = 0;
  std::size_t running_peak_ = 0;  ///< since the last `adjust`
  std::size_t finished_ = 0;      ///< since the last `adjust`
  std::size_t waiting_ = 0;
  std::int64_t adjusted_us_ = clock_.monotonic_us();
  std::array<urgency_queue, 4> queues_;  ///< from `finishing` to `background`
  /// The used shares, by the hash of urgency and caller, and by that of urgency and subject.
  boost::unordered_flat_map<std::uint64_t, std::uint8_t> shares_;
  steady_instant shares_end_at_ = {};
  /// The running times of recent requests, by caller. They are halved every second.
  boost::unordered_flat_map<std::uint64_t, std::int64_t> usage_us_;
  std::int64_t total_usage_us_ = 0;
  steady_instant faded_at_ = {};
  std::optional<steady_instant> paced_from_;
  std::int64_t rest_factor_ = 0;
  std::int64_t rested_at_us_ = 0;  ///< when the rests for all finished requests would end
};

}  // namespace resalehub
