#pragma once
/// Fills in the names of people. Entities store only the id of a person, so their JSON has people
/// as `{"id":"usr_...","display_name":""}` (actors/accounts/person.hpp). The dispatcher completes
/// every response, and publish_pushes() every live message, so a new name shows everywhere at once.
/// Call all functions on the given loop, except forget_name_on_all_loops().

#include <cstddef>
#include <memory>
#include <string>
#include <string_view>
#include <unordered_map>

#include "actors/entity/ids.hpp"
#include "base/time.hpp"
#include "gateway/routing/live_channels.hpp"
#include "gateway/server/loop.hpp"

namespace resalehub {

struct loop_state;
struct gateway_services;

/// Names that were looked up in the last seconds.
class name_cache {
 public:
  /// A name that was changed at another node may show for this long.
  static constexpr milliseconds lifetime{2'000};

  /// Returns null if the name is not known or too old. The pointer is valid until the next change.
  const std::string* find(const user_id& user, instant now) const;
  void insert(const user_id& user, std::string name, instant now);
  void remove(const user_id& user) { names_.erase(user); }

 private:
  static constexpr std::size_t names_max = 10'000;
  struct known_name {
    std::string name;
    instant until;
  };
  std::unordered_map<user_id, known_name> names_;
};

/// Returns whether the JSON contains a person without a name.
bool has_unnamed_people(std::string_view json);

/// Returns the JSON with all names. A person who cannot be read keeps the empty name.
task<std::string> fill_in_names(loop_state& loop, std::string json);

/// Makes the loops of this node look up the name again. Call from any loop.
void forget_name_on_all_loops(gateway_services& shared, const user_id& user);

/// Sends a batch of pushes to the subscribers of their channels. Batches are sent in the order of
/// the calls, also if the names of one have to be looked up first.
void publish_pushes(loop_state& loop, std::shared_ptr<const encoded_pushes> batch);

}  // namespace resalehub
