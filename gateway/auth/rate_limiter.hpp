#pragma once
/// Limits how many requests of a class a client may send within a time, with one token bucket per
/// class and client. The number of buckets is bounded; the least recently used ones are dropped.
/// Any thread may use a limiter.

#include <array>
#include <cstdint>
#include <mutex>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

namespace resalehub {

enum class rate_class : std::uint8_t {
  none,
  read,
  write,
  sign_up,
  login,
  chat,
  listing_import,
  ticket_opening,
  upload,
  live,  ///< limits the messages of one WebSocket connection
};
inline constexpr std::size_t rate_class_count = static_cast<std::size_t>(rate_class::live) + 1;
constexpr std::size_t rate_class_index(rate_class which) { return static_cast<std::size_t>(which); }
std::string_view name_of(rate_class which);

/// Allows `permits` requests in `window_s` seconds; a client may send them all at once. Zero
/// permits mean no limit.
struct rate_rule {
  std::int64_t permits = 0;
  std::int64_t window_s = 60;
};
using rate_rules = std::array<rate_rule, rate_class_count>;

struct rate_limit_result {
  rate_rule rule;
  bool allowed = true;
  std::int64_t remaining = 0;
  std::int64_t reset_s = 0;         ///< seconds until the client has all permits again
  std::int64_t retry_after_ms = 0;  ///< if refused: time until a request is allowed again
};

class rate_limiter {
 public:
  rate_limiter(const rate_rules& rules, std::size_t buckets_max);

  /// Takes one permit of this client, if it has one left. `client` is a user id or an IP address.
  rate_limit_result take_from_bucket(rate_class which, std::string_view client,
                                     std::int64_t now_us);
  /// Takes one permit of a rule that belongs to no class. `key` names both rule and client.
  rate_limit_result take_by_rule(const rate_rule& rule, std::string key, std::int64_t now_us);
  std::size_t size();

 private:
  /// A bucket is stored as the time when it will be full again, in microseconds (generic cell rate
  /// algorithm). The number of permits left follows from it.
  using buckets = std::unordered_map<std::string, std::int64_t>;
  /// Each has some of the keys, so that threads rarely wait for each other.
  struct shard {
    std::mutex mutex;
    buckets young;
    buckets old;  ///< The less recently used buckets. When `young` is full, it replaces them.
  };
  std::int64_t& find_or_add_bucket(shard& within, std::string key) const;

  rate_rules rules_;
  std::vector<shard> shards_;
  std::size_t generation_max_;
};

/// Return the values of the headers RateLimit-Policy and RateLimit
/// (draft-ietf-httpapi-ratelimit-headers).
std::string rate_limit_policy_header(rate_class which, const rate_rule& rule);
std::string rate_limit_header(rate_class which, const rate_limit_result& limit);

}  // namespace resalehub
