#pragma once
/// The part of a picture (picture.hpp) that the entities which show it need. They report
/// each use, because a picture that nothing shows is deleted. Pure functions, any thread.

#include <algorithm>
#include <vector>

#include "actors/entity/entity.hpp"
#include "actors/entity/ids.hpp"

namespace resalehub::picture {

using id_list = std::vector<picture_id>;

/// Sent by an entity that begins (+1) or ceases (-1) to show the picture. The reply is empty. Each
/// delivery takes effect once, so the sum is right in any order.
struct count_use {
  std::int64_t change;
};
/// Like `count_use`, for a use that moderation begins or ceases to hide. It is stored as an event.
struct count_hidden_use {
  std::int64_t change;
};
/// Counts a use and hides it, from data format 7 on. An order or a dispute keeps the picture in
/// this way, and the gateway shows it only to those who may read them.
struct count_private_use {
  std::int64_t change;
};
RESALEHUB_DESCRIBE(count_private_use, change)
RESALEHUB_DESCRIBE(count_use, change)
RESALEHUB_DESCRIBE(count_hidden_use, change)

inline id_list as_list(const std::optional<picture_id>& one) {
  return one ? id_list{*one} : id_list{};
}

/// Reports to the pictures that are in only one of the lists. A list must have no duplicates.
template <class Count = count_use>
void report_uses(const id_list& before, const id_list& after, std::vector<effect>& effects);

/// Ends a use, and takes the picture off its public address at once unless something else shows it.
void withdraw_use(const picture_id& id, std::vector<effect>& effects);

}  // namespace resalehub::picture
