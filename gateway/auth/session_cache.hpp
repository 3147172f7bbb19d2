#pragma once
/// Remembers verified access tokens, so that the signature of a token is not checked for every
/// request. Each event loop has its own cache. Entries are found by a keyed hash of the token;
/// their number is bounded, and the least recently used ones are dropped.

#include <array>
#include <atomic>
#include <cstdint>
#include <string>
#include <string_view>
#include <unordered_map>

#include "actors/accounts/access_rights.hpp"
#include "gateway/auth/access_token.hpp"

namespace resalehub {

struct cached_session {
  session_claims claims;
  std::int64_t checked_us;         ///< when the check began by which the user entity confirmed it
  std::uint32_t changes_seen = 0;  ///< `count_changes` at that time
  access_rights rights = {};
};

/// Counts the changes of sessions and rights for all loops, so that each loop sees a sign-out with
/// its next request. Any thread.
class access_change_counts {
 public:
  /// Outdates all checks of the user's sessions, also those that are still running.
  void note_change(const user_id& user) { ++changes_[user.slot]; }
  std::uint32_t count_changes(const user_id& user) const { return changes_[user.slot]; }

 private:
  using counters = std::vector<std::atomic<std::uint32_t>>;
  /// Users of one slot share a counter, which costs them only a needless check.
  counters changes_ = counters(slots_max);
};

class session_cache {
 public:
  session_cache(const secret_key& hash_key, std::size_t entries_max);

  /// Returns null if the token is unknown or expired. The pointer is valid until the next call of a
  /// function that is not const.
  cached_session* find(std::string_view token, instant now);
  cached_session& insert(std::string_view token, cached_session session);
  void remove(std::string_view token);
  std::size_t size() const { return young_.size() + old_.size(); }

 private:
  using key = std::array<std::uint64_t, 2>;
  struct key_hash {
    std::size_t operator()(const key& value) const { return value[0]; }
  };
  using generation = std::unordered_map<key, cached_session, key_hash>;
  key key_of(std::string_view token) const;

  std::array<std::uint8_t, 16> hash_key_;
  std::size_t generation_max_;
  generation young_;
  generation old_;  ///< The less recently used sessions. When `young_` is full, it replaces them.
};

}  // namespace resalehub
