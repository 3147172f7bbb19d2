#include "cluster/node/local_list.hpp"

#include <algorithm>
#include <tuple>
#include <utility>

#include "actors/runtime/host/slot_ownership.hpp"
#include "actors/runtime/row_slots.hpp"
#include "base/bug.hpp"
#include "storage/keys.hpp"

namespace resalehub {

std::optional<std::uint64_t> read_slots_version(const state_store& store,
                                                const remote_scan& request,
                                                std::uint32_t initial_partitions) {
  std::uint64_t sum = 0;
  for (std::size_t i = 0; i < request.partitions.size(); ++i) {
    const auto owned = read_slot_ownership(store, request.partitions[i], initial_partitions);
    if (owned.slots != request.slots[i] && !has_bug(bug::moved_slots_unchecked))
      return std::nullopt;
    sum += owned.version;
  }
  return sum;
}

/// Keeps the best rows in a heap and leaves a partition as soon as its next key cannot enter a full
/// heap: that takes about one seek for each partition and `limit` rows.
result<std::vector<listed_row>> merge_partition_rows(
    const state_store& store, index_rule_lookup rules, const remote_scan& request,
    const std::vector<std::atomic<bool>>& readable) {
  problem not_leading{code::shard_unavailable,
                      "this node does not lead a partition of the list any more"};
  std::vector<listed_row> page;
  auto before = [&](const listed_row& a, const listed_row& b) {
    const auto left = std::tie(a.key, a.partition);
    const auto right = std::tie(b.key, b.partition);
    return request.descending ? right < left : left < right;
  };
  const auto direction =
      request.descending ? state_store::scan_order::descending : state_store::scan_order::ascending;
  for (std::size_t i = 0; i < request.partitions.size(); ++i) {
    const auto number = request.partitions[i];
    if (number >= readable.size() || !readable[number]) return not_leading;
    const auto from = keys::index_row_key(number, request.index, request.from);
    const auto to = request.to.empty()
                        ? keys::prefix_end_key(keys::index_row_key(number, request.index, ""))
                        : keys::index_row_key(number, request.index, request.to);
    std::uint32_t taken = 0;
    store.scan(
        {family::rows, from, to, direction}, [&](std::string_view key, std::string_view value) {
          listed_row row{number, std::string(keys::key_after_index_name(key)), std::string(value)};
          if (page.size() == request.limit && !before(row, page.front())) return false;
          if (is_foreign_row(rules, request.slots[i], request.index, row.key)) return true;
          page.push_back(std::move(row));
          std::push_heap(page.begin(), page.end(), before);
          if (page.size() > request.limit) {
            std::pop_heap(page.begin(), page.end(), before);
            page.pop_back();
          }
          return ++taken < request.limit;
        });
    if (!readable[number]) return not_leading;  // a snapshot may have replaced some of the rows
  }
  std::sort_heap(page.begin(), page.end(), before);
  return page;
}

}  // namespace resalehub
