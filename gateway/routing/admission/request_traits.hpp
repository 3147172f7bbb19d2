#pragma once
/// Finds out who sends a request and what it is about, before it is authenticated or parsed. The
/// results only decide the order of waiting requests. Call the functions on the request's loop.

#include <atomic>
#include <optional>
#include <vector>

#include "base/id.hpp"
#include "gateway/routing/admission/urgency.hpp"
#include "gateway/server/http_message.hpp"

namespace resalehub {

struct loop_state;

struct request_traits {
  std::optional<entity_id> user = {};     ///< set if this loop has verified the token before
  std::optional<entity_id> subject = {};  ///< the entity in the path, or a listing in the body
  /// That of the address if there is no `user`, so that invented tokens gain nothing.
  std::uint64_t caller_hash = 0;
  std::uint64_t subject_hash = 0;
};
request_traits traits_of(loop_state& loop, const http_request& request);

bool is_from_crawler(const http_request& request);

struct route;
/// Returns the urgency of the route, or `background` if a parameter of the request starts a scan.
urgency urgency_of(const route& row, const http_request& request);

/// Recognises the retries of requests with an Idempotency-Key that have begun on this node. A newer
/// request may take the place of an older one. Any thread.
class begun_requests {
 public:
  void add(const http_request& request);
  bool contains(const http_request& request) const;

 private:
  std::vector<std::atomic<std::uint64_t>> hashes_ = decltype(hashes_)(std::size_t{1} << 16);
};

}  // namespace resalehub
