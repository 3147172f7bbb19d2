#pragma once
/// Fills in the names of people. Entities store only the id of a `person`. The dispatcher completes
/// every response, so a new name shows everywhere at once. Live messages contain no names. A
/// `rated_seller` gets its rating in the same way.
/// Call all functions on the given loop, except forget_name_on_all_loops().

#include <cstddef>
#include <string>
#include <unordered_map>
#include <vector>

#include "actors/entity/ids.hpp"
#include "actors/runtime/request.hpp"
#include "base/time.hpp"
#include "gateway/routing/json_document.hpp"
#include "gateway/server/loop.hpp"

namespace resalehub {

struct loop_state;
struct gateway_services;

struct rated_name {
  std::string name;
  std::optional<resalehub::rating> rating = {};
};

/// Names that were looked up lately. With a short lifetime, the nodes of a large cluster would miss
/// nearly always, so a push to `names_channel` removes a changed name.
class name_cache {
 public:
  static constexpr milliseconds lifetime{300'000};
  /// For a name whose push may have come already, or may not come.
  static constexpr milliseconds short_lifetime{2'000};

  /// Returns null if the name is not known or too old. The pointer is valid until the next change.
  const rated_name* find(const user_id& user, instant now) const;
  /// Returns the name however old it is, or an empty one.
  rated_name last_known(const user_id& user) const;
  void insert(const user_id& user, rated_name name, instant until);
  void remove(const user_id& user) {
    names_.erase(user);
    ++changes_;
  }
  /// Call this when pushes may be lost.
  void expire_all();
  /// Counts the calls of `remove` and `expire_all`.
  std::uint64_t changes() const { return changes_; }

 private:
  static constexpr std::size_t names_max = 10'000;
  struct known_name {
    rated_name name;
    instant until;
  };
  std::unordered_map<user_id, known_name> names_;
  std::uint64_t changes_ = 0;
};

/// Fills in the cached names. Returns the people whose names are not cached.
std::vector<user_id> fill_in_cached_names(loop_state& loop, document_reader& found);

/// Looks up the names of these people, caches them and fills them in. A person who
/// cannot be read gets the last known name, or keeps the empty one.
task<void> fill_in_missing_names(loop_state& loop, const std::vector<user_id>& missing,
                                 document_reader& found, data_age* age = nullptr);

/// Makes the loops of this node look up the name again. Call from any loop.
void forget_name_on_all_loops(gateway_services& shared, const user_id& user);

}  // namespace resalehub
