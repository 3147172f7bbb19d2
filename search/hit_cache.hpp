#pragma once
/// The documents of recent hits. Searches often return the same listings, and the store takes
/// longer for a hit than the index. Any thread.

#include <memory>
#include <mutex>

#include "search/listing_index.hpp"

namespace resalehub::search {

class hit_cache {
 public:
  using row_reader = std::function<std::optional<std::string>()>;

  /// Returns the cached document, or else that of the row which `read_row` returns.
  std::optional<document> find_or_read(const listing_key& key, const row_reader& read_row);
  /// Call it after the row has changed. A read that has begun earlier is then not cached.
  void erase(const listing_key& key);

 private:
  std::mutex mutex_;
  boost::unordered_flat_map<listing_key, std::shared_ptr<const document>, listing_key_hash> hits_;
  std::size_t bytes_ = 0;  ///< added since `hits_` was last cleared
  std::uint64_t erasures_ = 0;
};

}  // namespace resalehub::search
