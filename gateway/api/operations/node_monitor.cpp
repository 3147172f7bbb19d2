#include "gateway/api/operations/node_monitor.hpp"

#include <map>
#include <tuple>

namespace resalehub {
namespace {

std::string describe_free_space(const node& running) {
  return "On its disk, " + std::to_string(running.disk_space().free_bytes) +
         " bytes are free. Free some space, or enlarge the disk.";
}

}  // namespace

void node_monitor::attach_node(node& running) {
  add_metrics(running.metrics());
  node_ = &running;
}

void node_monitor::add_metrics(const metric_list& more) {
  all_.insert(all_.end(), more.begin(), more.end());
}

bool node_monitor::ready() const {
  const auto* running = node_.load();
  return running != nullptr && !marked_not_ready_ && running->ready();
}

std::string node_monitor::not_ready_reason() const {
  const auto* running = node_.load();
  if (running == nullptr || marked_not_ready_) return node_status::not_ready_reason();
  const auto outage = running->describe_outage();
  if (running->disk_space().level == disk_space_level::enough)
    return outage.empty() ? node_status::not_ready_reason() : outage;
  return (outage.empty() ? "" : outage + " ") + describe_free_space(*running);
}

std::string node_monitor::ready_remark() const {
  auto& running = *node_.load();
  auto remark = running.admin().health()->own().sentence;
  if (running.disk_space().level == disk_space_level::enough) return remark;
  if (!remark.empty()) remark += remark.ends_with('.') ? " " : ". ";
  return remark + describe_free_space(running);
}

std::string node_monitor::metrics_text() const { return resalehub::metrics_text(all_); }

void node_monitor::count_request(std::string_view method, std::string_view route, int status,
                                 std::int64_t took_us) {
  // Finding a metric by its labels takes a lock and copies the labels, so each thread caches the
  // metrics that it has found. Methods and routes are string literals: their addresses identify
  // them.
  struct request_metrics {
    std::atomic<std::uint64_t>* count = nullptr;
    duration_histogram* durations = nullptr;
  };
  using key = std::tuple<const node_monitor*, const char*, const char*, int>;
  thread_local std::map<key, request_metrics> known;
  auto& metrics = known[{this, method.data(), route.data(), status}];
  if (metrics.count == nullptr) {
    const auto status_text = std::to_string(status);
    metrics.count = &requests_.at({std::string(method), std::string(route), status_text});
    metrics.durations = &durations_.at({std::string(route), status_text});
  }
  metrics.count->fetch_add(1, std::memory_order_relaxed);
  metrics.durations->record_us(took_us);
  if (route.starts_with("/v1/")) api_durations_.record_us(took_us);
}

}  // namespace resalehub
