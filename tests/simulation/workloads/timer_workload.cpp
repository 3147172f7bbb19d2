// The workload "timers": clients set, change and cancel alarms. Checks that each alarm fires
// exactly once, never before its time on the leader's clock, and at most five seconds late when
// there are no faults.

#include <algorithm>
#include <map>

#include "tests/simulation/workloads/alarm_entity.hpp"
#include "tests/simulation/workloads/client_workload.hpp"
#include "tests/simulation/workloads/workloads.hpp"

namespace resalehub::simulation {
namespace {

using namespace alarms;

constexpr std::uint32_t alarms_max = 3;
constexpr milliseconds late_max{5000};
constexpr std::int64_t delay_ms_max = 15'000;

class timer_workload final : public client_workload {
 public:
  explicit timer_workload(simulated_cluster& cluster)
      : client_workload(cluster, {.name = "timers", .pause_ms = 300, .actions_max = 60}),
        clocks_fail_(cluster.options().has(fault_class::clocks)) {
    for (std::uint32_t n = 0; n < alarms_max; ++n)
      entities_.push_back(
          {static_cast<slot_number>(n * (slots_max / alarms_max) + random_.below(1000)),
           derive_ulid("alarm", std::to_string(n))});
  }

  void check() override {
    cluster_.run_for(delay_ms_max * millisecond_ns);
    check_eventually("timers", late_max.count() * millisecond_ns, [this] {
      for (const auto& entity : entities_) {
        auto wrong = find_problem_of(entity);
        if (!wrong.empty() || cluster_.first_violation()) return wrong;
      }
      return std::string();
    });
  }

 private:
  struct alarm {
    alarm_id entity;
    bool set = false;              ///< acknowledged
    bool outcome_unknown = false;  ///< a command had no response
    bool cancelled = false;        ///< acknowledged
    instant due;                   ///< according to the last acknowledged command
  };

  void act(std::uint32_t client) override {
    const auto dice = random_.below(100);
    if (alarms_.empty() || dice < 60) {
      const auto number = alarms_.size() + 1;
      alarms_[number].entity = random_.one_of(entities_);
      return set(client, number);
    }
    // Two clients that change the same alarm at once would not know whose command came last.
    const auto number = 1 + random_.below(alarms_.size());
    if (!busy_.insert({number, client}).second) return schedule_next(client);
    if (dice < 80) return set(client, number);
    cancel_alarm(client, number);
  }

  void set(std::uint32_t client, std::uint64_t number) {
    auto& one = alarms_[number];
    busy_.insert({number, client});
    const milliseconds after{random_.between(0, delay_ms_max)};
    send(command_of<alarms::command>(one.entity, {}, set_alarm{number, after}, fresh_key()),
         [this, client, number](const client_response& response) {
           auto& one = alarms_[number];
           busy_.erase(number);
           setting made;
           if (!response) one.outcome_unknown = true;
           else if (*response && unpack((*response)->bytes, made))
             one.set = true, one.due = made.due;
           else if (!refused_with(response, code::invalid_transition))
             report_violation("A1", "an alarm was " + describe_outcome(response));
           schedule_next(client);
         });
  }

  void cancel_alarm(std::uint32_t client, std::uint64_t number) {
    auto& one = alarms_[number];
    send(command_of<alarms::command>(one.entity, {}, alarms::cancel_alarm{number}, fresh_key()),
         [this, client, number](const client_response& response) {
           auto& one = alarms_[number];
           busy_.erase(number);
           if (!response) one.outcome_unknown = true;
           else if (*response) one.cancelled = true;
           schedule_next(client);
         });
  }

  std::string find_problem_of(const alarm_id& entity) {
    const auto at = static_cast<machine_number>(1 + random_.below(cluster_.machines()));
    const auto response = response_of(at, query_of<alarms::query>(entity, {}, alarms::read{}));
    alarms::state there;
    if (!response || !*response || !unpack((*response)->bytes, there))
      return "the alarms cannot be read: " + describe_outcome(response);
    std::map<std::uint64_t, std::vector<firing>> firings;
    for (const auto& one : there.firings) firings[one.number].push_back(one);
    for (const auto& [number, one] : alarms_) {
      if (one.entity != entity) continue;
      auto wrong = find_problem_of(number, there, firings[number]);
      if (!wrong.empty()) return "alarm " + std::to_string(number) + " " + wrong;
    }
    return {};
  }

  std::string find_problem_of(std::uint64_t number, const alarms::state& there,
                              const std::vector<firing>& firings) {
    const auto& known = alarms_.at(number);
    const bool cancelled = std::count(there.ended.begin(), there.ended.end(), number) > 0;
    const auto set = std::find_if(there.set.begin(), there.set.end(),
                                  [&](const setting& one) { return one.number == number; });
    if (set == there.set.end()) return known.set ? "was acknowledged, but is not set" : "";
    if (known.cancelled && !cancelled) return "was cancelled, but is still set";
    if (cancelled) return firings.empty() ? "" : "was cancelled, but fired";
    if (!known.outcome_unknown && set->due != known.due)
      return "is due at another time than in the response";
    if (firings.size() > 1) return "fired " + std::to_string(firings.size()) + " times";
    if (firings.empty()) return may_still_wait(*set) ? "" : "did not fire";
    const auto late = firings[0].at - firings[0].due;
    if (late < milliseconds{0} && !clocks_fail_)
      return "fired " + std::to_string(-late.count()) + " ms too early";
    if (late > late_max && !clocks_fail_ && firings[0].due >= faults_ended_at())
      return "fired " + std::to_string(late.count()) + " ms too late";
    return {};
  }

  /// In the real time of the run, which all clocks show after the faults.
  instant faults_ended_at() const {
    return instant{run_began_unix_ms + stopped_at() / millisecond_ns} + cluster_.skipped_time();
  }
  /// True for an alarm that was set while the leader's clock was far ahead: it is still due.
  bool may_still_wait(const setting& one) const {
    const auto now = cluster_.true_time();
    return clocks_fail_ && one.due + late_max >= now;
  }

  const bool clocks_fail_;
  std::vector<alarm_id> entities_;
  std::map<std::uint64_t, alarm> alarms_;
  std::map<std::uint64_t, std::uint32_t> busy_;  ///< by alarm: the client that is changing it
};

}  // namespace

std::unique_ptr<workload> make_timer_workload(simulated_cluster& cluster) {
  return std::make_unique<timer_workload>(cluster);
}

}  // namespace resalehub::simulation
