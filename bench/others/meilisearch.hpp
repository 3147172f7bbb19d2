#pragma once
/// One process of Meilisearch with default ranking, on loopback and without its analytics, to
/// compare searches with.

#include <optional>
#include <span>
#include <string>

#include "actors/catalog/search.hpp"
#include "bench/harness.hpp"

namespace resalehub::bench {

class meilisearch {
 public:
  /// Returns a sentence if the program is not on the PATH.
  static std::optional<std::string> missing_reason();

  /// Starts the program and waits until it has indexed the listings.
  meilisearch(const std::filesystem::path& place, std::span<const search::document> listings);

  const endpoint& http() const { return http_; }
  /// Asks for 20 hits and for the counts of categories and conditions, but not for snippets.
  static request search_for(const std::string& words);

 private:
  /// Sends a change and waits until its task has succeeded.
  void run_task(const request& change);

  endpoint http_;
  child_process process_;
};

}  // namespace resalehub::bench
