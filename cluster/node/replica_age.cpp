#include "cluster/node/replica_age.hpp"

#include <algorithm>

namespace resalehub {
namespace {

/// With several proofs within the limit of the age, reads continue during an election.
constexpr int proofs_per_age_max = 5;
/// A replica without a proof answers nothing, so a lost request must be repeated soon.
constexpr milliseconds proof_interval_max{1000};

}  // namespace

std::optional<milliseconds> replica_ages::age_of(keys::partition_number partition) const {
  if (partition >= intact_.size() || !intact_[partition]) return std::nullopt;
  const std::int64_t as_of_ms = complete_as_of_ms_[partition];
  const milliseconds age{now_ms() + 1 - as_of_ms};  // rounded up
  return age <= age_max_ ? std::optional{age} : std::nullopt;
}

void replica_age_prover::on_proof_requested(std::uint64_t context) {
  const auto now = ages_.now_ms();
  next_proof_ms_ = now + std::min(ages_.age_max_ / proofs_per_age_max, proof_interval_max).count();
  pending_.push_back({.context = context, .requested_ms = now});
  while (now - pending_.front().requested_ms > ages_.age_max_.count()) pending_.pop_front();
}

void replica_age_prover::on_read_confirmed(std::uint64_t context, std::uint64_t index) {
  for (auto& one : pending_)
    if (one.context == context) one.index = index;
}

void replica_age_prover::publish(std::uint64_t applied) {
  const auto newest = std::find_if(pending_.rbegin(), pending_.rend(),
                                   [&](const proof& one) { return one.index <= applied; });
  if (newest == pending_.rend()) return;
  ages_.complete_as_of_ms_[partition_] = newest->requested_ms;
  ages_.intact_[partition_] = true;
  pending_.erase(pending_.begin(), newest.base());
}

void replica_age_prover::invalidate() {
  ages_.intact_[partition_] = false;
  pending_.clear();
}

}  // namespace resalehub
