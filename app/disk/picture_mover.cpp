#include "app/disk/picture_mover.hpp"

#include "app/disk/picture_rows.hpp"
#include "base/backoff.hpp"
#include "base/log.hpp"
#include "gateway/gateway.hpp"
#include "gateway/server/copy_guard.hpp"

namespace resalehub {
namespace {

constexpr milliseconds picture_mover_tick{1000};
/// After an attempt that has moved nothing.
constexpr backoff picture_mover_pauses{picture_mover_tick, milliseconds{30'000}};
constexpr std::size_t pictures_moved_at_once = 4;
/// Less than this is not worth rewriting all files.
constexpr std::uint64_t purged_picture_bytes_min = 8 << 20;

}  // namespace

picture_mover::picture_mover(node& running, gateway& files, const current_options& current)
    : node_(running), gateway_(files), current_(current) {
  ticker_.emplace("picture mover", picture_mover_tick, [this] { tick(); });
}

void picture_mover::stop() {
  is_stopped_ = true;
  ticker_.reset();
}

std::optional<picture_move_state> picture_mover::read_state() const {
  if (!is_turned_on()) return std::nullopt;
  if (!has_pictures_in_rows()) return picture_move_state{.is_complete = true, .moved = moved_};
  const std::scoped_lock lock{mutex_};
  return picture_move_state{.is_complete = false, .moved = moved_, .failure = failure_};
}

bool picture_mover::is_turned_on() const {
  const auto& set = current_.get();
  return *set.pictures_move_to_bucket && *set.pictures_store != "cluster" && !serves_copy;
}

void picture_mover::tick() {
  if (!is_turned_on()) return;
  std::vector<bool> led(node_.map().count());
  for (keys::partition_number one = 0; one < led.size(); ++one) led[one] = node_.leads(one);
  if (std::exchange(led_, led) != led) pause_ = {};
  else if (node_.clock().steady_now() < continue_at_) return;

  const std::uint64_t before = moved_;
  continue_round();
  if (moved_ > before) {
    log_event(log_level::info, "pictures_moved", {{"count", moved_ - before}});
    pause_ = {};
  }
  pause_ = picture_mover_pauses.next(pause_);
  continue_at_ = node_.clock().steady_now() + pause_;
  free_space_if_complete();
}

void picture_mover::continue_round() {
  for (; partition_ < node_.map().count(); ++partition_, after_.reset())
    while (node_.leads(partition_)) {
      if (is_stopped_) return;
      const auto batch =
          list_pictures_in_rows(node_.stored_rows(), partition_, after_, pictures_moved_at_once);
      if (batch.empty()) break;
      after_ = batch.back();  // a picture that keeps failing must not hold up the others
      if (!move_batch(batch)) return;
    }
  partition_ = 0;
  if (std::exchange(has_round_failed_, false)) return;
  const std::scoped_lock lock{mutex_};
  failure_.reset();
}

bool picture_mover::move_batch(const std::vector<picture_id>& pictures) {
  std::vector<std::future<result<bool>>> moves;
  for (const auto& id : pictures) moves.push_back(gateway_.move_picture(id));
  std::optional<std::string> failure;
  bool has_moved_one = false;
  for (std::size_t i = 0; i < moves.size(); ++i) {
    const auto outcome = moves[i].get();  // each of its steps has a deadline
    if (outcome) {
      moved_ += *outcome ? 1 : 0;
      has_moved_one |= *outcome;
      continue;
    }
    failure = outcome.problem().detail;
    log_event(log_level::warning, "picture_not_moved",
              {{"picture", to_text(pictures[i])}, {"why", *failure}});
  }
  has_round_failed_ |= failure.has_value();
  const std::scoped_lock lock{mutex_};
  if (failure || has_moved_one) failure_ = failure;
  return !failure;
}

bool picture_mover::has_pictures_in_rows() const {
  for (keys::partition_number partition = 0; partition < node_.map().count(); ++partition)
    if (!list_pictures_in_rows(node_.stored_rows(), partition, {}, 1).empty()) return true;
  return false;
}

void picture_mover::free_space_if_complete() {
  const bool is_complete = !has_pictures_in_rows();
  if (std::exchange(has_completed_, is_complete) || !is_complete) return;
  if (estimate_picture_file_bytes(node_.stored_rows(), node_.map().count()) >=
      purged_picture_bytes_min)
    node_.admin().request_purge();
}

}  // namespace resalehub
