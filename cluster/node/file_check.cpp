#include "cluster/node/file_check.hpp"

#include "base/bug.hpp"

namespace resalehub {
namespace {

constexpr std::uint64_t checked_bytes_per_ms = 4000;

}  // namespace

void file_check::step() {
  const auto now = node_.clock.steady_now();
  if (node_.options.check_interval.count() == 0 || now < next_file_at_) return;
  if (unchecked_.empty()) {
    if (now < next_pass_at_) return;
    next_pass_at_ = now + node_.options.check_interval;
    unchecked_ = node_.ports.log->table_files();
    std::ranges::copy(node_.ports.state->table_files(), std::back_inserter(unchecked_));
  } else {
    const auto damage = find_table_damage(unchecked_.back());
    if (damage && !has_bug(bug::table_damage_ignored)) node_.report_damage(*damage);
    next_file_at_ = now + milliseconds{unchecked_.back().bytes / checked_bytes_per_ms};
    unchecked_.pop_back();
  }
  if (unchecked_.empty()) node_.counters.files_checked_at.store(node_.clock.now().unix_ms / 1000);
}

}  // namespace resalehub
