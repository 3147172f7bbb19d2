#include "cluster/node/health/link_meter.hpp"

namespace resalehub {
namespace {

/// A round trip that takes this much longer than twice a short recent one counts as a break. The
/// median is no measure: frequent silences raise it.
constexpr std::int64_t silence_us = 300'000;
/// One silence delays several announcements, and may close the connection.
constexpr std::int64_t break_length_us = 1'500'000;
constexpr std::int64_t break_memory_us = 20'000'000;
/// After so long without a break, the earlier ones count only together with a new one.
constexpr std::int64_t calm_us = 7'000'000;
/// With two round trips a second, a longer route becomes the usual one at 72 ms an hour.
constexpr std::int64_t usual_growth_us = 10;

}  // namespace

void link_meter::on_connected(std::uint64_t incarnation) {
  if (incarnation != incarnation_) breaks_us_.clear();
  incarnation_ = incarnation;
  is_up_ = true;
}

void link_meter::on_disconnected(std::int64_t now_us) {
  is_up_ = false;
  peer_sent_us_.reset();
  trips_.clear();
  note_break(now_us);
}

trip_stamps link_meter::make_stamps(std::int64_t now_us) const {
  return {.sent_us = now_us, .echoed_us = peer_sent_us_, .held_us = now_us - arrived_us_};
}

std::optional<std::int64_t> link_meter::on_stamps(const trip_stamps& stamps,
                                                  std::int64_t arrived_us) {
  peer_sent_us_ = stamps.sent_us;
  arrived_us_ = arrived_us;
  if (!stamps.echoed_us) return std::nullopt;
  const auto trip_us = std::max<std::int64_t>(arrived_us - *stamps.echoed_us - stamps.held_us, 1);
  if (!trips_.empty() && trip_us > 2 * trips_.second_shortest() + silence_us)
    note_break(arrived_us);
  trips_.add(trip_us);
  usual_us_ = usual_us_ == 0 ? trip_us : std::min(usual_us_ + usual_growth_us, trip_us);
  return trip_us;
}

void link_meter::note_break(std::int64_t now_us) {
  if (!breaks_us_.empty() && now_us - breaks_us_.back() < break_length_us) return;
  breaks_us_.push_back(now_us);
  while (now_us - breaks_us_.front() > break_memory_us) breaks_us_.pop_front();
}

link_reading link_meter::read(node_number peer, std::int64_t now_us) const {
  // A silence is noted only at its end, so an open link is calm only until its last announcement.
  const auto known_until_us = is_up_ ? arrived_us_ : now_us;
  const bool is_calm = breaks_us_.empty() || known_until_us - breaks_us_.back() > calm_us;
  return {.peer = peer,
          .is_up = is_up_,
          .trip_us = trips_.median(),
          .usual_us = usual_us_,
          .breaks = is_calm ? 0 : static_cast<std::uint32_t>(breaks_us_.size())};
}

}  // namespace resalehub
