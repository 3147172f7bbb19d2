#include "cluster/node/health/outage_watch.hpp"

#include "base/encoding/message_pack.hpp"
#include "base/log.hpp"
#include "storage/data_directory.hpp"

namespace resalehub {
namespace {

/// An outage is counted from the last stored record, so it may be longer by this much.
constexpr milliseconds clock_record_interval_max{60'000};
constexpr std::size_t recorded_outages_max = 256;

}  // namespace

outage_watch::outage_watch(clock_guard& clock, milliseconds outage_min,
                           const std::optional<clock_record>& stored)
    : clock_(clock), outage_min_(outage_min) {
  if (!stored) return;
  const auto passed = clock_.resume(*stored);
  served_at_ = clock_.now() - passed;
}

void outage_watch::on_served_at(instant time) {
  if (!is_serving_) served_at_ = std::max(served_at_.load(), time);
}

std::optional<clock_record> outage_watch::tick(bool can_serve) {
  const auto now = clock_.now();
  const auto steady = clock_.steady_now();
  // A jump of a running clock is no outage, also if it costs the partitions their leaders.
  if (last_tick_ && !clock_.is_behind_data())
    served_at_ = served_at_.load() + (now - last_tick_->first) - (steady - last_tick_->second);
  if (last_tick_ || is_serving_) last_tick_ = {now, steady};
  const auto last = served_at();
  const bool may_have_gap = !is_serving_ || clock_.is_behind_data();
  is_in_outage_ = may_have_gap && outage_min_.count() > 0 && last && now - *last > outage_min_;
  is_serving_ = can_serve && !is_in_outage_ && knows_the_time(clock_.state());
  if (!is_serving_) return std::nullopt;
  served_at_ = now;

  const auto record = clock_.make_record();
  const auto interval = outage_min_.count() > 0
                            ? std::min(outage_min_ / 4, clock_record_interval_max)
                            : clock_record_interval_max;
  if (std::chrono::abs(record.agreed - stored_.agreed) < interval &&
      record.held.has_value() == stored_.held.has_value())
    return std::nullopt;
  return stored_ = record;
}

std::optional<instant> outage_watch::served_at() const {
  const auto time = served_at_.load();
  return time == never ? std::nullopt : std::optional{time};
}

std::vector<outage> outage_watch::updated(std::vector<outage> recorded) const {
  const auto now = clock_.now();
  // An outage that ends in the future was a clock that was ahead at the start.
  std::erase_if(recorded,
                [&](const outage& one) { return one.until - now > std::chrono::hours{1}; });
  if (!is_in_outage_) return recorded;
  const auto from = std::max(served_at_.load(), recorded.empty() ? never : recorded.back().until);
  if (now - from > outage_min_) recorded.push_back({.from = from, .until = now});
  if (recorded.size() > recorded_outages_max) recorded.erase(recorded.begin());
  return recorded;
}

void write_clock_record(const std::string& directory, const clock_record& record) {
  if (const auto failure = write_file_atomically(directory, "clock", packed(record)))
    log_event(log_level::error, "clock_not_saved", {{"why", failure->detail}});
}

std::optional<clock_record> read_clock_record(const std::string& directory) {
  const auto stored = read_whole_file(directory + "/clock");
  if (clock_record record{}; stored && unpack(stored->value_or(""), record)) return record;
  return std::nullopt;
}

}  // namespace resalehub
