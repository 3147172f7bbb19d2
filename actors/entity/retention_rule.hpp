#pragma once
/// How a kind of entity declares which of its data expires (docs/operate/sizing.md). The kind
/// sets `entity_kind::retention`, and the runtime deletes (actors/runtime/host/retention_step.hpp).
/// The sweep finds entities by their records, which only kinds with a rule always store: a kind
/// that gets its first rule must give its older entities records. Values and pure functions, any
/// thread.

#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "actors/entity/entity.hpp"
#include "actors/entity/retention_times.hpp"
#include "base/check.hpp"

namespace resalehub {

/// The rows of one index, which expire in the order of their keys.
struct expiring_rows {
  std::string index;
  /// Returns the time from which a row's age counts, or nothing while the row is needed.
  std::function<std::optional<instant>(std::string_view value)> time_of;
  /// The newest expired row stays, so that readers can tell deleted rows from missing ones.
  bool keeps_one = false;
};

/// An entity that is deleted as a whole once it has not changed for the retention time.
struct disposable_entity {
  instant not_before = {};
  std::vector<row_location> stored_rows = {};  ///< the rows of its `store_row` effects
};

/// A value of `retention_rule::first_decisions_min` for kinds with a large state, of which most
/// entities have a short history.
inline constexpr std::size_t decisions_worth_a_snapshot = 16;

struct retention_rule {
  milliseconds retention_times::*time;
  /// A decision is deleted from the history if it has only these events. The state does not change.
  std::vector<std::string_view> events = {};
  /// A shortened history needs a further snapshot, so the first shortening waits for this many
  /// expired decisions.
  std::size_t first_decisions_min = 1;
  expiring_rows (*rows)(const entity_id& id, std::string_view state) = nullptr;
  /// Returns nothing if the entity must stay. Such a kind must accept that a late command finds no
  /// entity, and must live in the slot of its `data_owners`, so that it has no holder rows.
  std::optional<disposable_entity> (*as_disposable)(std::string_view state,
                                                    instant changed_at) = nullptr;
};

template <class... Event>
std::vector<std::string_view> event_names() {
  return {type_name<Event>()...};
}

}  // namespace resalehub
