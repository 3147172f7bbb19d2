#pragma once
/// Computes how long a follower waits for a silent leader before it starts an election. Called by
/// `replica` whenever the leader, the term or the members change. A pure function.
///
/// Followers of one leader get different timeouts, so that they do not start elections at the same
/// time and split the votes. The order differs between groups, so that the leaderships of a lost
/// node do not all go to the same other node.

#include <cstdint>

#include "cluster/network/membership.hpp"

namespace resalehub {

struct election_timeout_inputs {
  std::uint64_t group;
  member_number self;
  member_number leader;  ///< the current leader; 0 if it is unknown
  int election_ticks;
};

/// Returns the election timeout in ticks, in [election_ticks, 2 * election_ticks). Without a known
/// leader it depends only on `random`, which may be any number.
int election_timeout_ticks(const election_timeout_inputs& at, const membership& members,
                           std::uint64_t random);

}  // namespace resalehub
