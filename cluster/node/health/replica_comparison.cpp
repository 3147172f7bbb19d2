#include "cluster/node/health/replica_comparison.hpp"

#include <sodium.h>

#include <cstring>

#include "base/bug.hpp"
#include "base/log.hpp"

namespace resalehub {
namespace {

constexpr std::size_t hashed_bytes_per_tick = 32 << 10;

/// Each step hashes its bytes with the checksum so far as the key. Nodes of different versions
/// compare the result, so it depends neither on the size of chunks nor on their encoding.
struct row_hasher final : write_visitor {
  void put(family, std::string_view key, std::string_view value) override {
    for (const auto bytes : {key, value}) {
      unsigned char seed[crypto_shorthash_KEYBYTES]{};
      std::memcpy(seed, &sum, sizeof sum);
      crypto_shorthash(reinterpret_cast<unsigned char*>(&sum),
                       reinterpret_cast<const unsigned char*>(bytes.data()), bytes.size(), seed);
    }
  }
  void erase(family, std::string_view) override {}
  void erase_range(family, std::string_view, std::string_view) override {}

  std::uint64_t sum = 0;
};

}  // namespace

replica_comparison::replica_comparison(keys::partition_number partition, node_context& node,
                                       replica& own, read_ports reader)
    : partition_(partition), node_(node), replica_(own), reads_(std::move(reader)) {}

/// The partitions have their turns one after another, by the wall clock, so that neither a restart
/// nor a new leader puts a comparison off.
instant replica_comparison::next_turn() const {
  const auto interval = node_.options.check_interval.count();
  if (interval == 0) return {INT64_MAX};
  const std::int64_t offset = interval * partition_ / node_.map.count();
  return {((node_.clock.now().unix_ms - offset) / interval + 1) * interval + offset};
}

void replica_comparison::tick(bool may_propose) {
  if (is_running() && !is_reading_ && node_.checks.allows_step()) hash_next_rows();
  const auto next = next_turn();
  if (next == due_ || (replica_.is_leader() && !may_propose)) return;
  const bool is_due = node_.clock.now() >= std::exchange(due_, next);
  if (is_due && may_propose && !is_running() && replica_.members().voters.size() > 1)
    replica_.propose_comparison_mark();
}

std::function<void()> replica_comparison::on_mark(std::uint64_t index) {
  due_ = next_turn();
  if (is_running()) return {};
  cancel();
  const auto start = reads_.on_actor([this, index](const std::shared_ptr<snapshot_reader>& rows) {
    rows_ = rows;
    own_ = {.partition = partition_, .member = replica_.member(), .index = index, .sum = 0};
  });
  return [start, store = node_.ports.state, partition = partition_] {
    if (store->applied(partition).inconsistent_until == 0)
      start(std::shared_ptr<snapshot_reader>{store->open_snapshot(partition)});
  };
}

void replica_comparison::cancel() {
  reads_.cancel_all();
  rows_.reset();
  is_reading_ = false;
}

void replica_comparison::hash_next_rows() {
  is_reading_ = true;
  reads_.start(
      [rows = rows_, sum = own_.sum, &budget = node_.checks](const state_store&) {
        return budget.spend([&] {
          const auto chunk = rows->next(hashed_bytes_per_tick);
          row_hasher hasher;
          hasher.sum = sum;
          check(visit(chunk.rows, hasher), "the rows of a snapshot can be read");
          return std::pair{hasher.sum, chunk.last != 0};
        });
      },
      [this](std::pair<std::uint64_t, bool> step) {
        const auto [sum, is_last] = step;
        is_reading_ = false;
        own_.sum = sum;
        if (!is_last) return;
        rows_.reset();
        for (const auto voter : replica_.members().voters)
          if (voter != own_.member) (void)node_.sender.send(node_of(voter), lane::urgent, own_);
        receive(own_);
      });
}

void replica_comparison::receive(const replica_checksum& checksum) {
  latest_[node_of(checksum.member)] = checksum;
  if (checksum.index == own_.index && latest_[node_.options.self].index == own_.index) judge();
}

void replica_comparison::judge() {
  const auto& members = replica_.members();
  std::map<std::uint64_t, std::size_t> votes;  // by checksum
  for (const auto& [node, one] : latest_)
    if (one.index == own_.index && members.is_voter(one.member)) ++votes[one.sum];
  if (votes.size() > 1) {
    ++node_.counters.replicas_differed;
    log_event(log_level::error, "replicas_differ",
              {{"partition", partition_}, {"index", own_.index}});
  }
  for (const auto& [sum, voters] : votes) {
    if (sum == own_.sum && voters == members.voters.size()) ++node_.counters.replicas_compared;
    if (sum != own_.sum && 2 * voters > members.voters.size() && !has_bug(bug::checksums_ignored))
      node_.report_damage("The rows of partition " + std::to_string(partition_) +
                          " on this node differ from those of a majority of its replicas.");
  }
}

}  // namespace resalehub
