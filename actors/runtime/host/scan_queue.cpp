#include "actors/runtime/host/scan_queue.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include "actors/runtime/inspection/entity_audit.hpp"
#include "actors/runtime/privacy/personal_export.hpp"
#include "actors/runtime/row_slots.hpp"
#include "actors/runtime/totals/totals_rows.hpp"
#include "base/bug.hpp"

namespace resalehub {
namespace {

std::vector<listed_row> read_index_rows(const state_store& store, keys::partition_number partition,
                                        slot_range slots, const scan& request,
                                        index_rule_lookup rules) {
  const auto from = keys::index_row_key(partition, request.index, request.from);
  const auto to = request.to.empty()
                      ? keys::prefix_end_key(keys::index_row_key(partition, request.index, ""))
                      : keys::index_row_key(partition, request.index, request.to);
  const auto direction =
      request.descending ? state_store::scan_order::descending : state_store::scan_order::ascending;
  std::vector<listed_row> rows;
  store.scan({family::rows, from, to, direction},
             [&](std::string_view key, std::string_view value) {
               const auto in_index = keys::key_after_index_name(key);
               if (request.partition && is_foreign_row(rules, slots, request.index, in_index))
                 return true;
               rows.push_back({partition, std::string(in_index), std::string(value)});
               return rows.size() < request.limit;
             });
  return rows;
}

}  // namespace

std::uint64_t scan_queue::add(scan request, std::uint64_t committed_index, slot_range slots) {
  const auto number = next_number_++;
  awaited_index_ = std::max(awaited_index_, committed_index);
  scans_.emplace(
      number,
      waiting_scan{.request = std::move(request), .index = committed_index, .slots = slots});
  return number;
}

void scan_queue::mark_leadership_proved(std::uint64_t number) {
  if (auto found = scans_.find(number); found != scans_.end())
    found->second.leadership_confirmed = true;
}

void scan_queue::serve_ready_scans(std::uint64_t applied_index) {
  for (auto& [number, waiting] : scans_) {
    const bool is_applied = waiting.index <= applied_index || has_bug(bug::listed_before_applied);
    if (waiting.leadership_confirmed && is_applied && !std::exchange(waiting.is_reading, true))
      read_rows_and_respond(number, waiting.request, waiting.slots);
  }
}

bool scan_queue::reads_only_its_index(const scan& request) {
  return request.index != audit_index && request.index != totals_index &&
         !is_personal_data_index(request.index);
}

bool scan_queue::has_scans_of(slot_range slots) const {
  return std::any_of(scans_.begin(), scans_.end(), [slots](const auto& waiting) {
    const auto& slot = waiting.second.request.slot;
    return !slot || slots.contains(*slot);
  });
}

void scan_queue::refuse_all(const problem& why) {
  for (auto& [number, waiting] : scans_)
    waiting.request.sink->deliver_scan({waiting.request.ticket, why});
  scans_.clear();
}

void scan_queue::read_rows_and_respond(std::uint64_t number, const scan& request,
                                       slot_range slots) {
  using scan_outcome = result<std::vector<listed_row>>;
  const auto operations = operations_of(ports_);
  const bool are_timers_held = ports_.clock->steady_now() < timers_excused_until_ ||
                               (operations && operations->awaits_reconciliation());
  reads_.start(
      [partition = partition_, clock = ports_.clock, kinds = ports_.kinds,
       rules = ports_.index_rules, slots, now = earliest_time(ports_), are_timers_held,
       request](const state_store& store) -> scan_outcome {
        if (request.deadline <= clock->steady_now())
          return problem{code::deadline_exceeded, "the scan was not served in time"};
        if (request.index == audit_index)
          return read_audit_rows(store, partition, slots, request, kinds, now, are_timers_held);
        if (request.index == totals_index) return read_totals_page(store, partition, request);
        if (is_personal_data_index(request.index))
          return read_personal_data(store, partition, slots, request, kinds);
        return read_index_rows(store, partition, slots, request, rules);
      },
      [this, number](scan_outcome rows) {
        const auto served = std::move(scans_.extract(number).mapped().request);
        served.sink->deliver_scan({served.ticket, std::move(rows)});
      });
}

}  // namespace resalehub
