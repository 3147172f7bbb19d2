#pragma once
/// The restore from which a cluster has started. The controller records it, and the roster brings
/// it to every node. Values, any thread.

#include <string>

#include <optional>
#include "base/described.hpp"
#include "base/time.hpp"

namespace resalehub {

struct restore_record {
  instant moment;              ///< later changes of the earlier cluster are lost
  instant restored_at;         ///< when the new cluster was created
  std::string source_cluster;  ///< the id of the earlier cluster; empty if it is unknown
  /// An operator has said that this market replaces the original.
  bool is_confirmed = false;
  /// Until then the market is a copy (docs/operate/backup.md). If false, only money waits.
  bool is_isolated = false;
  /// Set from the confirmation until the market has booked what its providers did after `moment`.
  /// Money and deadlines wait meanwhile.
  since_format<9, bool> is_reconciling = {};

  bool is_money_paused() const { return !is_confirmed || is_reconciling; }
};
RESALEHUB_DESCRIBE(restore_record, moment, restored_at, source_cluster, is_confirmed, is_isolated,
                   is_reconciling)

inline bool is_copy(const std::optional<restore_record>& restore) {
  return restore && restore->is_isolated && !restore->is_confirmed;
}

}  // namespace resalehub
