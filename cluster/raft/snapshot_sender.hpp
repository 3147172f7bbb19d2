#pragma once
/// The sending end of snapshots: a partition's leader sends the partition's rows to members that
/// lack log entries which the leader has already deleted. `replica` owns one and calls it on its
/// partition's actor; the receiving end is snapshot_receiver.
///
/// Several chunks are in flight. Their number grows while acknowledgements come quickly, and
/// shrinks when they queue up. Waiting never repeats a chunk: a small probe follows the chunks
/// through the same lane, and only the answer to it, or a broken connection, shows that some were
/// lost.

#include <cstdint>
#include <deque>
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

  /// A chunk ends with the first row that makes it `chunk_bytes` long.
  void begin(member_number from, member_number to, std::size_t chunk_bytes);
  void receive(const snapshot_acknowledgement& acknowledgement);
  void on_peer_disconnected(node_number peer);
  void tick();
  void abort_all() { sessions_.clear(); }  ///< ends all snapshots without calling back
  bool is_sending() const { return !sessions_.empty(); }
  bool is_sending_to(member_number member) const { return sessions_.contains(member); }
  /// Returns nothing unless the member is receiving a snapshot.
  std::optional<std::uint64_t> acknowledged_bytes(member_number member) const;

 private:
  struct pending_chunk {
    node_message part;
    std::int64_t sent_at_tick = 0;
  };
  struct session {
    std::shared_ptr<snapshot_reader> reader;
    snapshot_part header;  ///< the members that all parts share; it has no number and no rows
    std::size_t chunk_bytes;
    std::size_t window;                      ///< limit on the size of `pending`
    std::deque<pending_chunk> pending = {};  ///< the chunks after the acknowledged ones
    std::size_t in_flight = 0;               ///< the link has accepted so many of `pending`
    std::uint64_t acknowledged = 0;
    std::uint64_t acknowledged_bytes = 0;
    int age_ticks = 0;
    bool is_reading = false;
    bool has_read_all = false;
    bool is_probed = false;  ///< a probe has left since chunks were last repeated
    int silent_ticks = 0;    ///< since the receiver has answered
    int refused_ticks = 0;   ///< since the link has accepted a part, or the receiver has answered
  };
  void fill_window(session& one);
  void read_next_chunk(session& one);
  void send_probe(session& one) const;
  bool send_part(session& one, const node_message& part) const;
  void drop_acknowledged(session& one, std::uint64_t number) const;
  void finish(member_number to, snapshot_outcome outcome);
  void log_progress(std::string_view event, const session& one) const;
  session* find_session(member_number to, std::uint64_t number);

  keys::partition_number partition_;
  const state_store& store_;
  background_reads reads_;
  const message_sender& sender_;
  entropy_port& entropy_;
  finished_callback finished_;
  std::map<member_number, session> sessions_;
  std::int64_t ticks_ = 0;
};

}  // namespace resalehub
