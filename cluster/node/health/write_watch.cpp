#include "cluster/node/health/write_watch.hpp"

#include <algorithm>
#include <utility>

namespace resalehub {
namespace {

constexpr std::uint64_t probe_ready = UINT64_MAX;

}  // namespace

write_watch::write_watch(const clock_port& clock, metric_list& metrics)
    : clock_(clock),
      metric_(metrics, "resalehub_log_sync_duration_seconds",
              "Time that the disk takes for one sync of the replicated logs.", {}) {}

void write_watch::start(
    const std::function<std::unique_ptr<log_writer>(durable_callback)>& make_writer,
    durable_callback on_durable) {
  writer_ = make_writer([this, next = std::move(on_durable)](auto appends) {
    on_synced(appends.size());
    std::erase_if(appends, [](const auto& one) { return one.ready == probe_ready; });
    next(std::move(appends));
  });
}

void write_watch::submit(log_append append) {
  if (append.ready != 0) {
    // In this order, so that the writer never pairs an append with the time of an old sync.
    if (pending_ == 0) sync_began_us_ = clock_.monotonic_us();
    ++pending_;
  }
  writer_->submit(std::move(append));
}

void write_watch::probe() {
  if (pending_ > 0) return;
  log_append append;
  append.ready = probe_ready;
  append.is_probe = true;
  submit(std::move(append));
}

void write_watch::on_synced(std::size_t appends) {
  const auto now_us = clock_.monotonic_us();
  durations_.record_us(std::max<std::int64_t>(now_us - sync_began_us_.exchange(now_us), 0));
  pending_ -= appends;
  ++syncs_;
}

void write_watch::tick(milliseconds length) {
  const std::int64_t syncs = syncs_;
  const bool is_stuck = std::exchange(syncs_at_last_tick_, syncs) == syncs && pending_ > 0;
  wait_ = is_stuck ? wait() + length : milliseconds{0};
}

std::optional<std::int64_t> write_watch::take_mean_sync_us() {
  const auto syncs = syncs_ - taken_syncs_;
  if (syncs == 0) return std::nullopt;
  const auto took_us = durations_.sum_us() - taken_us_;
  taken_syncs_ += syncs;
  taken_us_ += took_us;
  return took_us / syncs;
}

std::string describe_write_wait(const std::string& node_name, milliseconds wait) {
  return node_name + ": a write has waited " + std::to_string(wait / std::chrono::seconds{1}) +
         " s";
}

}  // namespace resalehub
