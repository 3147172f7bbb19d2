#include "cluster/node/list_actor.hpp"

#include <algorithm>
#include <tuple>
#include <utility>

#include "storage/keys.hpp"

namespace resalehub {

caf::behavior list_actor::make_behavior() {
  exit_node_on_exception(*this, node_.ports.on_fatal_error);
  return {[this](local_scan& scan) {
    node_.list_queue.fetch_sub(1, std::memory_order_relaxed);
    scan.sink->deliver_scan({scan.request.ticket, merge_partition_rows(scan.request)});
  }};
}

/// Returns the first `limit` rows of all partitions together, or `shard_unavailable` if one of them
/// is not up to date here. Keeps the best rows in a heap and leaves a partition as soon as its next
/// key cannot enter a full heap: that takes about one seek for each partition and `limit` rows.
result<std::vector<listed_row>> list_actor::merge_partition_rows(const remote_scan& request) const {
  std::vector<listed_row> page;
  auto before = [&](const listed_row& a, const listed_row& b) {
    const auto left = std::tie(a.key, a.partition);
    const auto right = std::tie(b.key, b.partition);
    return request.descending ? right < left : left < right;
  };
  const auto direction =
      request.descending ? state_store::scan_order::descending : state_store::scan_order::ascending;
  for (const auto number : request.partitions) {
    const auto& readable = node_.readable;
    if (number >= readable.size() || !readable[number].load(std::memory_order_relaxed))
      return problem{code::shard_unavailable,
                     "this node does not lead a partition of the list any more"};
    const auto from = keys::index_row_key(number, request.index, request.from);
    const auto to = request.to.empty()
                        ? keys::prefix_end_key(keys::index_row_key(number, request.index, ""))
                        : keys::index_row_key(number, request.index, request.to);
    std::uint32_t taken = 0;
    node_.ports.state->scan(
        {family::rows, from, to, direction}, [&](std::string_view key, std::string_view value) {
          listed_row row{number, std::string(keys::key_after_index_name(key)), std::string(value)};
          if (page.size() == request.limit && !before(row, page.front())) return false;
          page.push_back(std::move(row));
          std::push_heap(page.begin(), page.end(), before);
          if (page.size() > request.limit) {
            std::pop_heap(page.begin(), page.end(), before);
            page.pop_back();
          }
          return ++taken < request.limit;
        });
  }
  std::sort_heap(page.begin(), page.end(), before);
  return page;
}

}  // namespace resalehub
