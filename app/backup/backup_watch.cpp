#include "app/backup/backup_watch.hpp"

#include <sys/wait.h>

#include <filesystem>

#include "app/backup/backup_location.hpp"
#include "app/backup/backup_schedule.hpp"
#include "app/child_process.hpp"
#include "base/log.hpp"

namespace resalehub {
namespace {

constexpr milliseconds watch_interval_max{60'000};
constexpr milliseconds catalog_interval_max = std::chrono::hours{1};
/// A rehearsal that has not passed is repeated after this time.
constexpr milliseconds rehearsal_retry_pause = std::chrono::hours{1};

}  // namespace

void backup_watch::start(node& running) {
  remove_scratch_files();  // after a crash, they would keep the data of people who are erased later
  auto store = backup_store::open(options_, running.clock(), {}, [this](milliseconds) {
    return is_stopped_ ? std::optional{problem{code::internal, "The node stops."}} : std::nullopt;
  });
  if (!store) return;
  store_.emplace(*std::move(store));
  auto interval = std::min(watch_interval_max, *options_.pictures_unused_ms);
  if (has_backup_schedule(options_)) interval = std::min(interval, *options_.backup_interval_ms);
  ticker_.emplace("backup watch", interval, [this, &running] {
    read_kept_backups(running);
    follow_rehearsals(running);
  });
}

void backup_watch::stop() {
  is_stopped_ = true;
  ticker_.reset();
  store_.reset();
  if (rehearsal_ == 0) return;
  ::kill(rehearsal_, SIGKILL);
  ::waitpid(std::exchange(rehearsal_, 0), nullptr, 0);
  remove_scratch_files();
}

void backup_watch::read_kept_backups(node& running) {
  const auto now = running.clock().steady_now();
  if (options_.s3_url->empty() || now < next_catalog_at_) return;
  next_catalog_at_ = now + std::min(catalog_interval_max, *options_.pictures_unused_ms / 2);
  kept_backups kept{.read_at = running.clock().earliest()};
  const auto location = backup_location::open(*store_);
  // An empty location may be a folder that is not mounted.
  if (!location || location->catalog().empty()) return;
  for (const auto& one : location->catalog()) kept.moments.push_back(one.moment);
  running.set_kept_backups(std::move(kept));
}

void backup_watch::follow_rehearsals(node& running) {
  const auto now = running.clock().now();
  if (rehearsal_ != 0) {
    int status = 0;
    if (::waitpid(rehearsal_, &status, WNOHANG) == 0) return;
    rehearsal_ = 0;
    finish_rehearsal("The rehearsal " + exit_description(status) + ".", now);
  }
  if (!running.leads(0) || running.admin().local_view()->is_money_paused()) return show({});
  if (auto stored = read_rehearsal(*store_); stored && (!last_ || stored->at > last_->at))
    last_ = std::move(stored);
  show(last_);

  auto pause = *options_.backup_rehearsal_interval_ms;
  if (pause.count() == 0 || !has_backup_schedule(options_)) return;
  if (last_ && last_->outcome != rehearsal_outcome::passed)
    pause = std::min(pause, rehearsal_retry_pause);
  if ((!last_ || std::chrono::abs(now - last_->at) >= pause) &&
      store_->read(backup_store::catalog_name))
    start_rehearsal(now);
}

/// The child gets the flags and the environment of this node.
void backup_watch::start_rehearsal(instant now) {
  auto command = own_command();
  command.at(1) = "--gentle";
  command.insert(command.begin() + 1, {"backup", "rehearse"});
  const auto started = start_process(command, "/dev/null", environ, SIGKILL);
  if (!started) return finish_rehearsal(started.problem().detail, now);
  rehearsal_ = *started;
}

void backup_watch::finish_rehearsal(const std::string& end, instant now) {
  auto record = read_rehearsal(*store_);
  if (!record || record == last_) {
    record = {.at = now,
              .outcome = rehearsal_outcome::failed,
              .detail = end + " Run `resalehub backup rehearse` to see why."};
    (void)write_rehearsal(*store_, *record);
    remove_scratch_files();
  }
  log_event(record->outcome == rehearsal_outcome::passed ? log_level::info : log_level::error,
            "rehearsal_ended", {{"outcome", name_of(record->outcome)}, {"detail", record->detail}});
  last_ = std::move(record);
}

void backup_watch::show(const std::optional<rehearsal_record>& record) {
  using enum rehearsal_outcome;
  passed_at_.store(record && record->outcome == passed ? record->at.unix_ms / 1000 : 0);
  failed_.store(record && record->outcome == failed ? 1 : 0);
  skipped_.store(record && record->outcome == skipped ? 1 : 0);
}

void backup_watch::remove_scratch_files() const { const rehearsal_folder removed{options_}; }

}  // namespace resalehub
