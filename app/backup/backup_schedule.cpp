#include "app/backup/backup_schedule.hpp"

#include <filesystem>

#include "app/backup/rehearsal.hpp"
#include "app/backup/running_market.hpp"
#include "app/live_defaults.hpp"
#include "base/encoding/json.hpp"
#include "base/log.hpp"
#include "base/this_thread.hpp"
#include "storage/data_directory.hpp"
#include "storage/health/directory_marks.hpp"

namespace resalehub {
namespace {

/// A backup starts this long before it is due, to take the lease.
constexpr milliseconds backup_head_start{300};
/// The wall clock may jump, so the thread looks at it again after this time.
constexpr milliseconds schedule_pause_max{5000};
/// This file is in the data folder, because the backups' location may be what fails.
constexpr auto backup_failure_file = "backup-failure";

/// Local backups share the disk with the data, so few of them are kept.
thinning_rule thinning_rule_of(const options& set) {
  if (is_live_default(set.backup_location)) return {.newest = 60, .days = 2, .weeks = 0};
  return {.newest = set.backup_keep_newest,
          .days = set.backup_keep_days,
          .weeks = set.backup_keep_weeks};
}

void log_backup_restart(const std::string& why) {
  log_event(log_level::info, "backup_restarted", {{"why", why}});
}

}  // namespace

bool has_backup_schedule(const options& set) {
  return !set.backup_location->empty() && set.backup_interval_ms->count() > 0;
}

milliseconds scheduled_backup_age_max(const options& set) {
  constexpr milliseconds full_backup_time_max = std::chrono::minutes{30};
  return 3 * *set.backup_interval_ms + full_backup_time_max;
}

milliseconds idle_note_interval(const options& set) {
  return std::min<milliseconds>(15 * *set.backup_interval_ms, std::chrono::minutes{15});
}

void backup_schedule::start(node& running, std::string admin_address) {
  if (options_->backup_interval_ms->count() == 0) return;
  const std::lock_guard lock(mutex_);
  status_.since = running.clock().now();
  thread_ = std::thread([this, &running, address = std::move(admin_address)] {
    name_thread("backups");
    run(running, address);
  });
}

void backup_schedule::wake() {
  const std::lock_guard lock(mutex_);
  woken_.notify_all();
}

backup_schedule::status backup_schedule::read_status() const {
  const std::lock_guard lock(mutex_);
  return status_;
}

void backup_schedule::stop() {
  if (!thread_.joinable()) return;
  is_stopped_ = true;
  wake();
  thread_.join();
}

bool backup_schedule::pause(milliseconds time) {
  std::unique_lock lock(mutex_);
  return !woken_.wait_for(lock, time, [this] {
    return is_stopped_ || options_differ(*options_, current_.get(), {"backup."});
  });
}

void backup_schedule::run(node& running, const std::string& admin_address) {
  const auto interval = options_->backup_interval_ms->count();
  const auto is_unconfirmed = [&] { return running.admin().local_view()->is_unconfirmed(); };
  // A restart, as at the end of the trial, may have interrupted the backup that the owner awaits.
  bool is_due_now =
      !is_set_by_operator(options_->backup_location) && has_backup_schedule(*options_);
  for (bool was_unconfirmed = is_unconfirmed(); !is_stopped_;) {
    const auto now = running.clock().now();
    if (follow_options(now)) is_due_now = true;
    // A confirmation takes over the location at once, and not while the original writes to it.
    if (was_unconfirmed && !is_unconfirmed()) {
      was_unconfirmed = false;
      is_due_now = true;
    }
    if (is_due_now && may_back_up(running, now)) {
      is_due_now = false;
      back_up(running, admin_address, now);
    }
    const auto earliest = running.clock().now() + backup_head_start;
    const instant due{(earliest.unix_ms / interval + 1) * interval};
    const auto wait = due - earliest;
    if (!pause(std::min(wait, schedule_pause_max)) || wait > schedule_pause_max) continue;
    if (may_back_up(running, due)) back_up(running, admin_address, due);
    if (old_location_ != nullptr && is_location_verified(running.clock())) old_location_ = nullptr;
    if (old_location_ != nullptr && may_back_up(running, due))
      back_up_to_old_location(running, admin_address);
  }
}

bool backup_schedule::follow_options(instant now) {
  const auto* before = std::exchange(options_, &current_.get());
  if (!options_differ(*before, *options_, {"backup."})) return false;
  const auto& verified = old_location_ != nullptr ? *old_location_ : *before;
  const bool has_moved = has_backup_schedule(verified) && has_backup_schedule(*options_) &&
                         options_differ(verified, *options_, {"backup.location", "backup.s3_url"});
  old_location_ = has_moved && !is_live_default(verified.backup_location) ? &verified : nullptr;
  latest_ = {idle_note_interval(*options_)};
  const std::lock_guard lock(mutex_);
  status_ = {.since = now};
  return true;
}

bool backup_schedule::may_back_up(node& running, instant due) const {
  if (!has_backup_schedule(*options_)) return false;
  if (!running.leads(0) || running.clock().state() != clock_state::right) return false;
  const auto restore = running.admin().local_view()->restore;
  if (is_copy(restore)) return false;
  // An unconfirmed market first gives the original the time to show that it uses the location.
  return !restore || restore->is_confirmed || due < restore->restored_at ||
         due >= restore->restored_at + 2 * *options_->backup_interval_ms;
}

void backup_schedule::back_up(node& running, const std::string& admin_address, instant due) {
  const auto rule = thinning_rule_of(*options_);
  const backup_plan plan{
      .full_interval = *options_->backup_full_interval_ms,
      .due = due,
      // Thinning reads all manifests, and frees little while the newest chain goes on.
      .thin = [&](const backup_catalog& all) -> std::optional<backup_catalog> {
        if (!all.back().is_full) return std::nullopt;
        return thin_scheduled_backups(all, rule);
      },
      .latest = &latest_};
  const auto made = [&]() -> result<backup_summary> {
    if (is_live_default(options_->backup_location))
      TRY_VOID(check_room_for_local_backup(*options_));
    return back_up_running_market(*options_, *options_, admin_address, plan,
                                  {.clock = running.clock(),
                                   .entropy = entropy_,
                                   .pause = std::bind_front(&backup_schedule::pause, this),
                                   .on_retry = log_backup_restart});
  }();
  const bool is_written = made && latest_.skipped == 0;
  if (is_written && made->older_than) {
    rolled_back_.store(1);
    log_event(log_level::error, "data_older_than_backup",
              {{"detail", describe_rollback(*made->older_than)}});
  }
  if (made) {
    if (is_written)
      log_event(made->is_full ? log_level::info : log_level::debug, "backup_taken",
                {{"moment", to_rfc3339(made->moment)},
                 {"full", made->is_full ? "yes" : "no"},
                 {"added_bytes", made->added_bytes}});
    std::error_code ignored;  // the file is usually missing
    std::filesystem::remove(*options_->data_dir + "/" + backup_failure_file, ignored);
    const std::lock_guard lock(mutex_);
    status_ = {.since = status_.since, .has_written = true, .succeeded_at = running.clock().now()};
    attempts.note(true);
  } else if (made.problem().code == code::market_restored) {
    running.stop_replaced_cluster("writes its backups to " + *options_->backup_location);
  } else if (pause({})) {
    const backup_failure failure{.at = running.clock().now(), .detail = made.problem().detail};
    // If the data folder takes no file either, `doctor` reports that instead.
    std::ignore = write_file_atomically(*options_->data_dir, backup_failure_file, to_json(failure));
    ++failures_;
    log_event(log_level::error, "backup_failed", {{"why", made.problem().detail}});
    const std::lock_guard lock(mutex_);
    status_.failure = failure;
    attempts.note(false);
    latest_.manifest.reset();  // only a written backup proves that the location works again
  }
}

std::optional<backup_failure> read_last_backup_failure(const options& set) {
  const auto stored = read_mark(*set.data_dir, backup_failure_file);
  if (!stored) return std::nullopt;
  const auto failure = from_json<backup_failure>(*stored);
  if (!failure) return std::nullopt;
  return *failure;
}

void backup_schedule::back_up_to_old_location(node& running, const std::string& admin_address) {
  const backup_plan keep_all{.full_interval = *options_->backup_full_interval_ms,
                             .due = running.clock().now(),
                             .thin = [](const backup_catalog&) { return std::nullopt; }};
  const auto made = back_up_running_market(*options_, *old_location_, admin_address, keep_all,
                                           {.clock = running.clock(),
                                            .entropy = entropy_,
                                            .pause = std::bind_front(&backup_schedule::pause, this),
                                            .on_retry = log_backup_restart});
  if (!made && pause({}))
    log_event(log_level::warning, "old_backup_location_failed", {{"why", made.problem().detail}});
}

/// Without rehearsals, a backup in the location must suffice.
bool backup_schedule::is_location_verified(const clock_port& clock) {
  auto store = backup_store::open(*options_, clock, {}, [this](milliseconds time) {
    return pause(time) ? std::nullopt : std::optional{problem{code::internal, "Interrupted."}};
  });
  if (!store) return false;
  if (options_->backup_rehearsal_interval_ms->count() == 0)
    return store->read(backup_store::catalog_name).ok();
  const auto last = read_rehearsal(*store);
  return last && last->outcome == rehearsal_outcome::passed;
}

}  // namespace resalehub
