#pragma once
/// The sending end of snapshots: a partition's leader sends the partition's rows to members that
/// lack log entries which the leader has already deleted. `replica` owns one and calls it on its
/// partition's actor; the receiving end is snapshot_receiver.
///
/// The next chunk is sent when the previous one is acknowledged. A chunk without an acknowledgement
/// is sent again, so a broken connection costs one chunk, not the whole snapshot.

#include <cstdint>
#include <functional>
#include <map>
#include <memory>

#include "base/ports.hpp"
#include "cluster/network/message_sender.hpp"
#include "cluster/raft/raft_group.hpp"
#include "storage/background_reads.hpp"

namespace resalehub {

class snapshot_sender {
 public:
  /// Called when a member has the whole snapshot, or when sending it has failed.
  using finished_callback = std::function<void(member_number to, snapshot_outcome outcome)>;

  snapshot_sender(keys::partition_number partition, const state_store& store, read_ports reader,
                  const message_sender& sender, entropy_port& entropy, finished_callback finished)
      : partition_(partition),
        store_(store),
        reads_(std::move(reader)),
        sender_(sender),
        entropy_(entropy),
        finished_(std::move(finished)) {}

  void begin(member_number from, member_number to);
  void receive(const snapshot_acknowledgement& acknowledgement);
  void tick();
  void abort_all() { sessions_.clear(); }  ///< ends all snapshots without calling back
  bool is_sending() const { return !sessions_.empty(); }
  bool is_sending_to(member_number member) const { return sessions_.contains(member); }

 private:
  struct session {
    std::shared_ptr<snapshot_reader> reader;
    snapshot_part part;       ///< the last chunk that was sent, with its number and receiver
    bool is_reading = false;  ///< `part` is acknowledged, and the next chunk is being read
    int silent_ticks = 0;
  };
  void read_and_send_next_chunk(session& one);
  session* find_session(member_number to, std::uint64_t number);
  void send_current_chunk(const session& one) const;

  keys::partition_number partition_;
  const state_store& store_;
  background_reads reads_;
  const message_sender& sender_;
  entropy_port& entropy_;
  finished_callback finished_;
  std::map<member_number, session> sessions_;
};

}  // namespace resalehub
