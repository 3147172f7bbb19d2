#include "cluster/node/health/write_watch.hpp"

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
    const std::lock_guard lock(mutex_);
    if (pending_++ == 0) sync_began_us_ = clock_.monotonic_us();
  }
  writer_->submit(std::move(append));
}

void write_watch::probe() {
  if (const std::lock_guard lock(mutex_); pending_ > 0) return;
  log_append append;
  append.ready = probe_ready;
  append.is_probe = true;
  submit(std::move(append));
}

void write_watch::on_synced(std::size_t appends) {
  const std::lock_guard lock(mutex_);
  const auto now_us = clock_.monotonic_us();
  const auto took_us = now_us - std::exchange(sync_began_us_, now_us);
  pending_ -= appends;
  wait_ = milliseconds{0};
  ++syncs_;
  syncs_us_ += took_us;
  durations_.record_us(took_us);
}

void write_watch::tick(milliseconds length) {
  const std::lock_guard lock(mutex_);
  if (pending_ > 0) wait_ = wait() + length;
}

std::optional<std::int64_t> write_watch::take_mean_sync_us() {
  const std::lock_guard lock(mutex_);
  if (syncs_ == 0) return std::nullopt;
  return std::exchange(syncs_us_, 0) / std::exchange(syncs_, 0);
}

std::string describe_write_wait(const std::string& node_name, milliseconds wait) {
  return node_name + ": a write has waited " + std::to_string(wait / std::chrono::seconds{1}) + " s";
}

}  // namespace resalehub
