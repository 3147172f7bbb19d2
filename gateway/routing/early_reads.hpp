#pragma once
/// Reads the data for one command without waiting for a majority, and finds out while the command
/// commits whether that data was current
/// (docs/internals/decisions/0009-commands-carry-data-of-other-entities.md). Used by the request's
/// coroutine only.

#include <map>

#include "gateway/routing/entity_client.hpp"

namespace resalehub {

class early_reads {
 public:
  explicit early_reads(entity_client& entities) : entities_(entities) {}

  /// Like `entity_client::send_all`. The very first query must go to the partition of the command.
  task<std::vector<result<answer>>> read(std::vector<request_envelope> queries);
  /// Sends the command. It is refused if the first query was not current. It may take effect
  /// although later ones were not.
  task<result<answer>> send(request_envelope command);
  /// Returns false if a deposed leader may have answered a query for the last command. Further
  /// queries then wait for their proofs, so a second attempt is the last.
  bool were_current() const { return were_current_; }

 private:
  entity_client& entities_;
  std::optional<std::uint64_t> first_leadership_;
  std::map<std::uint64_t, request_envelope> query_by_leadership_;  ///< of the other leaders
  bool were_current_ = true;
};

}  // namespace resalehub
