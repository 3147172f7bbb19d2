#pragma once
/// Compares the replicas of one partition, which finds wrong rows in intact files. The leader
/// appends a mark to the log. Each replica opens a snapshot of its rows at that entry, hashes a
/// little of it on each tick, and sends the checksum to the other voters. A replica reports damage
/// if a majority of the voters agrees on another checksum. Part of the partition's actor.

#include "cluster/node/node_context.hpp"
#include "cluster/raft/replica.hpp"

namespace resalehub {

class replica_comparison {
 public:
  replica_comparison(keys::partition_number partition, node_context& node, replica& own,
                     read_ports reader);

  void tick(bool may_propose);
  /// See `replica_owner::on_comparison_mark`.
  std::function<void()> on_mark(std::uint64_t index);
  void receive(const replica_checksum& checksum);
  void cancel();

  bool is_running() const { return rows_ != nullptr; }
  instant due() const { return due_; }  ///< when a leader starts the next comparison

 private:
  instant next_turn() const;
  void hash_next_rows();
  void judge();

  const keys::partition_number partition_;
  node_context& node_;
  replica& replica_;
  background_reads reads_;
  instant due_ = next_turn();
  std::shared_ptr<snapshot_reader> rows_;
  bool is_reading_ = false;
  replica_checksum own_;
  std::map<node_number, replica_checksum> latest_;  ///< complete ones, also of this node
};

}  // namespace resalehub
