#include "cluster/node/health/file_check.hpp"

#include "base/bug.hpp"

namespace resalehub {

void file_check::step() {
  const auto now = node_.clock.steady_now();
  if (node_.options.check_interval.count() == 0 || !node_.checks.allows_step()) return;
  if (unchecked_.empty()) {
    if (now < next_pass_at_) return;
    next_pass_at_ = now + node_.options.check_interval;
    unchecked_ = node_.ports.log->table_files();
    std::ranges::copy(node_.ports.state->table_files(), std::back_inserter(unchecked_));
  } else {
    const auto damage = node_.checks.spend([this] { return find_table_damage(unchecked_.back()); });
    if (damage && !has_bug(bug::table_damage_ignored)) node_.report_damage(*damage);
    unchecked_.pop_back();
  }
  if (unchecked_.empty()) node_.counters.files_checked_at.store(node_.clock.now().unix_ms / 1000);
}

}  // namespace resalehub
