#pragma once
/// Searches the whole cluster. A search travels as a scan of all partitions, so the
/// request_forwarder asks one replica of each partition and retries after a failover. Each node
/// answers with one row that contains its packed `results`. Any thread.

#include "actors/catalog/search.hpp"
#include "actors/runtime/local_index.hpp"

namespace resalehub::search {

/// Returns the scan for a search, without deadline and sink.
scan make_scan(const request& wanted);
/// Merges the rows of that scan. `limit` is that of the request.
result<results> merge_results(const result<std::vector<listed_row>>& rows, std::size_t limit);

/// A page of `verification_index` is one row: its value is a packed `index_check`, its key the
/// `from` of the next page, or empty.
struct index_check {
  std::uint64_t listings_checked = 0;
  std::vector<listing_id> differences;  ///< missing, outdated or left over
};
RESALEHUB_DESCRIBE(index_check, listings_checked, differences)

/// Carries out the searches of entities (`port_name`).
class search_port final : public external_port {
 public:
  explicit search_port(entity_router& entities) : entities_(entities) {}
  void perform(const std::string& key, const std::string& packed_request, steady_instant deadline,
               callback done) override;

 private:
  entity_router& entities_;
};

/// Returns the search of listings for `node_ports::index`.
index_plugin plugin();

}  // namespace resalehub::search
