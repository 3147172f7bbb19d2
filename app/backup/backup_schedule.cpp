#include "app/backup/backup_schedule.hpp"

#include "app/backup/running_market.hpp"
#include "base/log.hpp"
#include "base/this_thread.hpp"

namespace resalehub {
namespace {

/// A backup starts this long before it is due, to take the lease.
constexpr milliseconds backup_head_start{300};
/// The wall clock may jump, so the thread looks at it again after this time.
constexpr milliseconds schedule_pause_max{5000};

}  // namespace

bool has_backup_schedule(const options& set) {
  return !set.backup_location->empty() && set.backup_interval_ms->count() > 0;
}

void backup_schedule::start(node& running, std::string admin_address) {
  if (!has_backup_schedule(options_)) return;
  thread_ = std::thread([this, &running, address = std::move(admin_address)] {
    name_thread("backups");
    run(running, address);
  });
}

void backup_schedule::stop() {
  if (!thread_.joinable()) return;
  stop_.set_value();
  thread_.join();
}

bool backup_schedule::pause(milliseconds time) const {
  return stopped_.wait_for(time) == std::future_status::timeout;
}

void backup_schedule::run(node& running, const std::string& admin_address) {
  const auto interval = options_.backup_interval_ms->count();
  const auto is_unconfirmed = [&] { return running.admin().local_view()->is_money_paused(); };
  for (bool was_unconfirmed = is_unconfirmed();;) {
    // A confirmation takes over the location at once, and not while the original writes to it.
    if (was_unconfirmed && !is_unconfirmed()) {
      was_unconfirmed = false;
      const auto now = running.clock().now();
      if (may_back_up(running, now)) back_up(running, admin_address, now);
    }
    const auto earliest = running.clock().now() + backup_head_start;
    const instant due{(earliest.unix_ms / interval + 1) * interval};
    const auto wait = due - earliest;
    if (!pause(std::min(wait, schedule_pause_max))) return;
    if (wait <= schedule_pause_max && may_back_up(running, due))
      back_up(running, admin_address, due);
  }
}

bool backup_schedule::may_back_up(node& running, instant due) const {
  if (!running.leads(0) || running.clock().state() != clock_state::right) return false;
  const auto restore = running.admin().local_view()->restore;
  if (is_copy(restore)) return false;
  // An unconfirmed market first gives the original the time to show that it uses the location.
  return !restore || restore->is_confirmed || due < restore->restored_at ||
         due >= restore->restored_at + 2 * *options_.backup_interval_ms;
}

void backup_schedule::back_up(node& running, const std::string& admin_address, instant due) {
  const thinning_rule rule{.newest = options_.backup_keep_newest,
                           .days = options_.backup_keep_days,
                           .weeks = options_.backup_keep_weeks};
  const backup_plan plan{
      .full_interval = *options_.backup_full_interval_ms,
      .due = due,
      // Thinning reads all manifests, and frees little while the newest chain goes on.
      .thin = [&](const backup_catalog& all) -> std::optional<backup_catalog> {
        if (!all.back().is_full) return std::nullopt;
        return thin_scheduled_backups(all, rule);
      }};
  const auto made =
      back_up_running_market(options_, admin_address, plan,
                             {.clock = running.clock(),
                              .entropy = entropy_,
                              .pause = std::bind_front(&backup_schedule::pause, this),
                              .on_retry = [](const std::string& why) {
                                log_event(log_level::info, "backup_restarted", {{"why", why}});
                              }});
  if (made && made->older_than) {
    rolled_back_.store(1);
    log_event(log_level::error, "data_older_than_backup",
              {{"detail", describe_rollback(*made->older_than)}});
  }
  if (made) {
    log_event(made->is_full ? log_level::info : log_level::debug, "backup_taken",
              {{"moment", to_rfc3339(made->moment)},
               {"full", made->is_full ? "yes" : "no"},
               {"added_bytes", made->added_bytes}});
  } else if (made.problem().code == code::market_restored) {
    running.stop_replaced_cluster("writes its backups to " + *options_.backup_location);
  } else if (pause({})) {
    ++failures_;
    log_event(log_level::error, "backup_failed", {{"why", made.problem().detail}});
  }
}

}  // namespace resalehub
