#include "cluster/raft/election.hpp"

#include <algorithm>

namespace resalehub {
namespace {

std::uint64_t voter_position(member_number member, const membership& members) {
  const auto found = std::find(members.voters.begin(), members.voters.end(), member);
  return static_cast<std::uint64_t>(found - members.voters.begin());
}

}  // namespace

int election_timeout_ticks(const election_timeout_inputs& at, const membership& members,
                           std::uint64_t random) {
  const auto ticks = static_cast<std::uint64_t>(at.election_ticks);
  const bool follows =
      at.leader != at.self && members.is_voter(at.leader) && members.is_voter(at.self);
  if (!follows) return static_cast<int>(ticks + random % ticks);
  // Divide the range of timeouts into one slot for each follower.
  const auto followers = members.voters.size() - 1;
  const auto distance =
      voter_position(at.self, members) + followers - voter_position(at.leader, members);
  const auto rank = distance % (followers + 1);
  const auto slot = at.group % 2 == 0 ? rank : followers - 1 - rank;
  // Add one tick to the shortest timeout: voters ignore a candidate until they have missed the
  // leader for the whole election timeout themselves. Leave out the last tick of each slot, because
  // the ticks of two nodes are not simultaneous.
  const auto width = std::max<std::uint64_t>(ticks / followers, 2) - 1;
  const auto timeout = ticks + 1 + slot * ticks / followers + random % width;
  return static_cast<int>(std::min(timeout, 2 * ticks - 1));
}

}  // namespace resalehub
