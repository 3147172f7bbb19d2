#include "gateway/routing/admission/admission_gate.hpp"

#include <algorithm>
#include <cmath>
#include <utility>

namespace resalehub {
namespace {

/// A queue is patient again when it has refused nothing for this long.
constexpr milliseconds shedding_time{2000};
/// After a pause, the limit changes as if only this time had passed.
constexpr double adjusted_s_max = 0.1;
constexpr double admission_rate_window_s = 0.5;
/// A caller who keeps half a place busy comes up to this usage.
constexpr std::int64_t large_usage_us_min = 1'000'000;

}  // namespace

bool admission_gate::urgency_queue::is_shedding(steady_instant now) const {
  return refused_at && now - *refused_at < shedding_time;
}

/// Returns the work of a fifth of a second. A slow node gets more, or chance would empty its queue.
std::size_t admission_gate::urgency_queue::length_while_shedding() const {
  return static_cast<std::size_t>(
      std::max(admitted_per_s / 5, std::clamp(admitted_per_s / 2, 4.0, 128.0)));
}

admission_gate::admission_gate(const clock_port& clock, std::size_t limit_min,
                               milliseconds patience)
    : clock_(clock), limit_min_(static_cast<double>(limit_min)), patience_(patience) {}

admission_gate::urgency_queue& admission_gate::queue_of(urgency which) {
  return queues_.at(static_cast<std::size_t>(which) - static_cast<std::size_t>(urgency::finishing));
}

std::size_t admission_gate::limit() const {
  if (!is_paced()) return static_cast<std::size_t>(limit_);
  return rest_factor_ > 0 && rested_at_us_ - clock_.monotonic_us() > owed_rest_us_max ? 0 : 1;
}

void admission_gate::start_pacing() {
  if (!paced_from_) paced_from_ = clock_.steady_now();
}

bool admission_gate::is_unused() const {
  return running_ == 0 && waiting_ == 0 && rested_at_us_ <= clock_.monotonic_us();
}

// -- one request ----------------------------------------------------------------------------------

bool admission_gate::try_enter() {
  if (running_ >= limit()) return false;
  running_peak_ = std::max(running_peak_, ++running_);
  ++queue_of(urgency::usual).admitted;
  return true;
}

std::optional<milliseconds> admission_gate::judge(admission_claim& claim) {
  if (claim.urgency == urgency::finishing &&
      !(take_share(claim.urgency, claim.caller, finishing_share_per_s) &&
        take_share(claim.urgency, claim.subject, share_per_s)))
    claim.urgency = urgency::usual;
  if (claim.urgency == urgency::usual &&
      (is_large_user(claim.caller) || !take_share(claim.urgency, claim.caller, share_per_s) ||
       !take_share(claim.urgency, claim.subject, share_per_s)))
    claim.urgency = urgency::excess;
  auto& queue = queue_of(claim.urgency);
  if (queue.is_shedding(clock_.steady_now()) &&
      queue.requests.size() >= queue.length_while_shedding())
    return refuse(queue);
  return std::nullopt;
}

void admission_gate::enqueue(const admission_claim& claim, callback then) {
  queue_of(claim.urgency)
      .requests.push_back({.arrived_at = claim.arrived_at,
                           .queued_at = clock_.steady_now(),
                           .then = std::move(then)});
  ++waiting_;
}

void admission_gate::leave() {
  --running_;
  ++finished_;
  admit_waiting();
}

void admission_gate::charge(std::uint64_t caller, std::int64_t began_us) {
  const auto running_us = clock_.monotonic_us() - began_us;
  fade_usage();
  usage_us_[caller] += running_us;
  total_usage_us_ += running_us;
  if (paced_from_ && running_us < quick_us) paced_from_ = clock_.steady_now() + quick_credit;
  // Requests that began before the pacing have waited for each other, so their time says little.
  if (is_paced() && running_ == 1)
    rested_at_us_ = std::max(rested_at_us_, began_us) + running_us +
                    std::min(rest_factor_ * running_us, retry_after_max.count() * 1000);
}

bool admission_gate::is_large_user(std::uint64_t caller) {
  fade_usage();
  const auto found = usage_us_.find(caller);
  return found != usage_us_.end() &&
         found->second > std::max(large_usage_us_min, total_usage_us_ / 8);
}

void admission_gate::fade_usage() {
  const auto now = clock_.steady_now();
  const auto halvings = std::min<std::int64_t>((now - faded_at_).count() / 1000, 62);
  if (halvings <= 0) return;
  faded_at_ = now;
  total_usage_us_ >>= halvings;
  for (auto& [caller, used_us] : usage_us_) used_us >>= halvings;
  boost::unordered::erase_if(usage_us_,
                             [](const auto& one) { return one.second < large_usage_us_min / 10; });
}

bool admission_gate::take_share(urgency which, std::uint64_t hash, std::uint8_t share) {
  if (hash == 0) return true;
  if (const auto now = clock_.steady_now(); now >= shares_end_at_) {
    shares_.clear();
    shares_end_at_ = now + milliseconds{1000};
  }
  auto& used = shares_[hash + static_cast<std::uint64_t>(which)];
  if (used == share) return false;
  ++used;
  return true;
}

admission_gate::callback admission_gate::take_oldest(urgency_queue& queue) {
  auto oldest = std::move(queue.requests.front());
  queue.requests.pop_front();
  --waiting_;
  return std::move(oldest.then);
}

/// Each refused request gets the next free turn at the present rate, so the wait grows with the
/// crowd, and the crowd comes back no faster than it can be served.
milliseconds admission_gate::refuse(urgency_queue& queue) {
  const auto now_us = clock_.monotonic_us();
  const auto now = clock_.steady_now();
  if (!queue.is_shedding(now)) queue.promised_until_us = now_us;
  queue.refused_at = now;
  const auto turn_us = static_cast<std::int64_t>(1e6 / std::max(queue.admitted_per_s, 10.0));
  queue.promised_until_us = std::min(std::max(queue.promised_until_us, now_us) + turn_us,
                                     now_us + retry_after_max.count() * 1000);
  return std::max(retry_after_min, milliseconds{(queue.promised_until_us - now_us) / 1000});
}

void admission_gate::refuse_overdue(urgency_queue& queue) {
  const auto now = clock_.steady_now();
  while (!queue.requests.empty()) {
    const auto length = queue.requests.size();
    const bool is_shedding = queue.is_shedding(now);
    const auto& oldest = queue.requests.front();
    const bool is_overdue =
        now - oldest.arrived_at >= patience_ ||
        ((is_shedding || length > burst_size) && now - oldest.queued_at >= crowd_wait);
    if (!is_overdue && !(is_shedding && length > 2 * queue.length_while_shedding())) return;
    take_oldest(queue)(refuse(queue));
  }
}

void admission_gate::admit_waiting() {
  if (waiting_ == 0) return;
  for (auto& queue : queues_) {
    if (running_ >= limit()) return;
    refuse_overdue(queue);
    while (running_ < limit() && !queue.requests.empty()) {
      running_peak_ = std::max(running_peak_, ++running_);
      ++queue.admitted;
      take_oldest(queue)(std::nullopt);
    }
  }
}

// -- the limit ------------------------------------------------------------------------------------

/// Under pressure the limit falls, at most to a tenth in a second. While requests wait, it grows,
/// at most fiftyfold in a second; the constant part lets the gates of different nodes approach
/// equal shares. An unused limit is given up, so that it does not let a sudden crowd in.
///
/// If requests wait seconds for a provider, a tenth of the limit is far more work than the resource
/// does in one step. So a step is also bounded by the requests that have finished or begun in it.
void admission_gate::adjust_limit(double pressure, double step_s) {
  const auto peak = static_cast<double>(std::exchange(running_peak_, running_));
  const auto finished = static_cast<double>(std::exchange(finished_, 0));
  double begun = 0;
  for (const auto& queue : queues_) begun += static_cast<double>(queue.admitted);
  if (pressure > 1) {
    const auto kept_share = std::max(1 / pressure, 0.3);
    limit_ = std::min(limit_, peak);
    limit_ -=
        std::min(limit_ * (1 - std::pow(kept_share, 2 * step_s)), finished * (1 - kept_share));
  } else if (waiting_ > 0) {
    limit_ += std::min(4 * step_s * (limit_ + 20), 1.25 * begun + 2) * (1 - pressure);
  } else {
    limit_ = std::min(limit_, 2 * peak);
  }
  limit_ = std::max(limit_, limit_min_);
}

void admission_gate::adjust(double pressure) {
  const auto now_us = clock_.monotonic_us();
  const auto passed_s = static_cast<double>(now_us - std::exchange(adjusted_us_, now_us)) / 1e6;
  if (passed_s <= 0) return;
  adjust_limit(pressure, std::min(passed_s, adjusted_s_max));
  for (auto& queue : queues_) {
    const auto latest = static_cast<double>(std::exchange(queue.admitted, 0)) / passed_s;
    queue.admitted_per_s +=
        (latest - queue.admitted_per_s) * std::min(passed_s / admission_rate_window_s, 1.0);
    refuse_overdue(queue);
  }
  admit_waiting();
}

void admission_gate::abandon_waiting() {
  waiting_ = 0;
  for (auto& queue : queues_) queue.requests.clear();
}

}  // namespace resalehub
