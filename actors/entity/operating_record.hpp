#pragma once
/// The facts about the operation of the market on which rules and timers depend. The node publishes
/// the record as a whole; any thread may read a published one.

#include <memory>
#include <optional>
#include <vector>

#include <algorithm>
#include "base/described.hpp"
#include "base/time.hpp"

namespace resalehub {

/// A time in which nobody could use the market.
struct outage {
  instant from;
  instant until;
};
RESALEHUB_DESCRIBE(outage, from, until)

/// The event with which an entity extends its deadline (outage_rules.hpp).
struct outages_counted {
  milliseconds lost{};
  instant until;  ///< the end of the last outage that is included
};
RESALEHUB_DESCRIBE(outages_counted, lost, until)

/// The backups in the location, as this node has last read them.
struct kept_backups {
  instant read_at = {};
  std::vector<instant> moments = {};

  bool may_have_one_between(instant from, instant until) const {
    return read_at <= until ||
           std::ranges::any_of(moments, [&](instant one) { return from <= one && one <= until; });
  }
};

struct operating_record {
  bool is_copy = false;              ///< the market was restored, and nobody has confirmed that yet
  bool is_in_outage = false;         ///< an outage is not in `outages` yet, so no timer may fire
  std::vector<outage> outages = {};  ///< oldest first; none before data format 8
  /// Not set without a backup location.
  std::optional<kept_backups> backups = {};
  bool is_reconciling = false;  ///< see `restore_record::is_reconciling`

  /// Returns true while the providers may have moved money of which the market does not know.
  bool awaits_reconciliation() const { return is_copy || is_reconciling; }
};

using operating_pointer = std::shared_ptr<const operating_record>;

}  // namespace resalehub
