#include "actors/runtime/timers.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include "actors/runtime/runtime_metrics.hpp"
#include "base/bug.hpp"
#include "storage/keys.hpp"

namespace resalehub {
namespace {
constexpr instant no_timer_due{INT64_MAX};
}

timers::timers(keys::partition_number partition, const host_ports& ports)
    : partition_(partition), ports_(ports) {}

void timers::on_armed(instant due) { next_due_ = std::min(next_due_, due); }

void timers::fire_due(instant now, const std::function<void(std::string, std::string)>& fire) {
  if (now < next_due_ && !has_bug(bug::timer_early)) return;
  const auto prefix = keys::timer_prefix(partition_);
  std::vector<std::pair<std::string, std::string>> due;
  instant following = no_timer_due;
  ports_.store->scan({family::queue, prefix, keys::prefix_end_key(prefix)},
                     [&](std::string_view key, std::string_view command) {
                       const auto at = keys::parse_timer(key).due;
                       const milliseconds early{has_bug(bug::timer_early) ? 1000 : 0};
                       if (at > now + early || due.size() == fired_max) {
                         following = at;
                         return false;
                       }
                       std::string timer(key);
                       const bool is_firing = firing_.contains(timer) && !has_bug(bug::timer_twice);
                       if (!is_firing) due.emplace_back(std::move(timer), command);
                       return true;
                     });
  next_due_ = due.empty() ? following : std::min(following, now);
  for (auto& [key, command] : due) {
    firing_.insert(key);
    count(ports_.metrics, &runtime_metrics::timers_fired);
    fire(std::move(key), std::move(command));
  }
}

void timers::on_erased(const std::string& key) { firing_.erase(key); }

void timers::retry_later(const std::string& key) {
  firing_.erase(key);
  next_due_ = {};
}

void timers::clear() {
  firing_.clear();
  next_due_ = {};
}

}  // namespace resalehub
