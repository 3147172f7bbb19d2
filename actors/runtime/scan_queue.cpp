#include "actors/runtime/scan_queue.hpp"

#include <utility>
#include <vector>

#include "base/bug.hpp"

namespace resalehub {

std::uint64_t scan_queue::add(scan request, std::uint64_t committed_index) {
  const auto number = next_number_++;
  scans_.emplace(number, waiting_scan{.request = std::move(request), .index = committed_index});
  return number;
}

void scan_queue::mark_leadership_proved(std::uint64_t number) {
  if (auto found = scans_.find(number); found != scans_.end())
    found->second.leadership_confirmed = true;
}

void scan_queue::serve_ready_scans(std::uint64_t applied_index) {
  std::erase_if(scans_, [&](const auto& one) {
    const auto& waiting = one.second;
    const bool is_applied = waiting.index <= applied_index || has_bug(bug::listed_before_applied);
    if (!waiting.leadership_confirmed || !is_applied) return false;
    read_rows_and_respond(waiting.request);
    return true;
  });
}

void scan_queue::refuse_all(const problem& why) {
  for (auto& [number, waiting] : scans_)
    waiting.request.sink->deliver_scan({waiting.request.ticket, why});
  scans_.clear();
}

void scan_queue::read_rows_and_respond(const scan& request) const {
  if (request.deadline <= ports_.clock->steady_now())
    return request.sink->deliver_scan(
        {request.ticket, problem{code::deadline_exceeded, "the scan was not served in time"}});
  const auto from = keys::index_row_key(partition_, request.index, request.from);
  const auto to = request.to.empty()
                      ? keys::prefix_end_key(keys::index_row_key(partition_, request.index, ""))
                      : keys::index_row_key(partition_, request.index, request.to);
  const auto direction =
      request.descending ? state_store::scan_order::descending : state_store::scan_order::ascending;
  std::vector<listed_row> rows;
  ports_.store->scan({family::rows, from, to, direction}, [&](std::string_view key,
                                                              std::string_view value) {
    rows.push_back({partition_, std::string(keys::key_after_index_name(key)), std::string(value)});
    return rows.size() < request.limit;
  });
  request.sink->deliver_scan({request.ticket, std::move(rows)});
}

}  // namespace resalehub
