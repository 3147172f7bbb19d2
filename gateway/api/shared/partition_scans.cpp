#include "gateway/api/shared/partition_scans.hpp"

#include <algorithm>
#include <iterator>

#include "actors/entity/figures.hpp"
#include "actors/runtime/totals/filled_ranges.hpp"

namespace resalehub {
namespace {

std::vector<scan> scans_of_trade_partitions(const loop_state& loop, const scan& wanted) {
  const auto& ports = loop.shared.ports;
  const auto map = ports.partitions.current();
  std::vector<scan> scans;
  for (keys::partition_number number = 0; number < map->ranges.size(); ++number)
    if (const auto& slots = map->ranges[number];
        !slots.empty() && !ports.entities.parts().is_chat(slots.first))
      scans.emplace_back(wanted).partition = number;
  return scans;
}

task<result<std::int64_t>> add_unfilled_slots(loop_state& loop, std::vector<scan> scans) {
  auto pages = co_await loop.entities->scan_all(std::move(scans));
  std::int64_t unfilled = 0;
  for (auto& page : pages) {
    CO_TRY(rows, std::move(page));
    unfilled += rows.empty() ? slots_max : unpack_trusted<std::uint32_t>(rows.front().value);
  }
  co_return unfilled;
}

}  // namespace

std::vector<scan> scans_of_all_partitions(const request_context& context, scan wanted) {
  wanted.deadline = context.deadline;
  std::vector<scan> scans(context.services().ports.partitions.count(), wanted);
  for (std::size_t n = 0; n < scans.size(); ++n)
    scans[n].partition = static_cast<keys::partition_number>(n);
  return scans;
}

task<result<std::vector<listed_row>>> read_current_rows(loop_state& loop, scan wanted) {
  wanted.needs_proof = false;
  wanted.skips_chat = true;
  if (wanted.slot) co_return co_await loop.entities->scan_index(std::move(wanted));
  auto pages = co_await loop.entities->scan_all(scans_of_trade_partitions(loop, wanted));
  std::vector<listed_row> rows;
  for (auto& page : pages) {
    CO_TRY(found, std::move(page));
    std::ranges::move(found, std::back_inserter(rows));
  }
  // While slots move, both of their partitions may answer for them.
  std::ranges::sort(rows, {}, &listed_row::key);
  rows.erase(std::ranges::unique(rows, {}, &listed_row::key).begin(), rows.end());
  if (rows.size() > wanted.limit) rows.resize(wanted.limit);
  co_return rows;
}

task<result<std::int64_t>> count_unfilled_slots(const request_context& context) {
  return add_unfilled_slots(
      context.loop, scans_of_all_partitions(context, {.index = std::string{unfilled_slots_index}}));
}

task<bool> has_newest_indexes(const request_context& context) {
  auto& loop = context.loop;
  if (loop.is_filled_in) co_return true;
  // The sweep begins at the gate, so until then the data of a retired format has no unfilled slots.
  if (loop.shared.ports.entities.cluster_format() < oldest_written_format) co_return false;
  const scan state{.index = std::string{unfilled_slots_index},
                   .deadline = context.deadline,
                   .skips_chat = true};
  const auto unfilled = co_await add_unfilled_slots(loop, scans_of_trade_partitions(loop, state));
  if (unfilled && *unfilled == 0) loop.is_filled_in = true;
  co_return loop.is_filled_in;
}

task<result<bool>> is_slot_filled_in(const request_context& context, slot_number slot,
                                     std::uint32_t format) {
  scan state{.index = std::string{filled_ranges_index},
             .limit = 1,
             .slot = slot,
             .deadline = context.deadline};
  CO_TRY(rows, co_await context.loop.entities->scan_index(std::move(state)));
  if (rows.empty()) co_return false;
  CO_TRY(filled, decode_packed<filled_ranges>(rows.front().value));
  const slot_range own{.first = slot, .end = static_cast<slot_number>(slot + 1)};
  co_return !filled.first_gap_in(own, format).has_value();
}

}  // namespace resalehub
