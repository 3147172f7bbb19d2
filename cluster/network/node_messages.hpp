#pragma once
/// All messages that the nodes of a cluster send to each other. Each is one alternative of
/// `node_message`; `message_sender` encodes it, and the receiving node's `peer_intake` passes
/// it to the actor that handles it.
///
/// Nodes of neighbouring versions understand each other: a message is encoded with its field names,
/// a receiver ignores unknown fields, and a field that the sender does not have keeps its default
/// below. A message of an unknown type is dropped and counted.
///
/// Deadlines are sent as the remaining time, because the nodes' clocks may differ.

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "actors/entity/entity.hpp"
#include "actors/runtime/host/clock_guard.hpp"
#include "actors/runtime/partition_map.hpp"
#include "actors/runtime/request.hpp"
#include "actors/runtime/work_delays.hpp"
#include "cluster/network/links.hpp"
#include "cluster/network/membership.hpp"
#include "cluster/network/node_vitals.hpp"
#include "cluster/network/restore_record.hpp"
#include "cluster/network/row_pages.hpp"
#include "storage/state_store.hpp"

namespace resalehub {

// -- Raft -----------------------------------------------------------------------------------------

/// According to the leader of `term`, no entry after `index` changes the results of a search.
struct search_mark {
  std::uint64_t term = 0;
  std::uint64_t index = 0;
  friend auto operator<=>(const search_mark&, const search_mark&) = default;
};

/// Raft messages from one member of a partition's group to another, in order.
struct raft_message_batch {
  keys::partition_number partition = 0;
  member_number from = 0;
  member_number to = 0;
  std::vector<std::string> steps;        ///< the Raft messages, as raft-rs has encoded them
  std::optional<search_mark> mark = {};  ///< only a leader sets it
};

/// Sent to all nodes by a replica that has had no leader for a long time: it may have been removed
/// from its group while it was disconnected.
struct membership_query {
  keys::partition_number partition = 0;
  member_number member = 0;
};
/// Answers a `membership_query` if the member was removed; the member's node then deletes the
/// replica. There is no answer for a member that still belongs to the group.
struct membership_ended {
  keys::partition_number partition = 0;
  member_number member = 0;
};

/// The checksum of a replica's rows after a log entry (cluster/node/health/replica_comparison.hpp).
struct replica_checksum {
  keys::partition_number partition = 0;
  member_number member = 0;
  std::uint64_t index = 0;
  std::uint64_t sum = 0;
};

struct idle_group {
  keys::partition_number partition = 0;
  std::uint64_t term = 0;
  friend auto operator<=>(const idle_group&, const idle_group&) = default;
};
/// Stands for the heartbeats, and the responses to them, of all idle groups that the sender and the
/// receiver share (cluster/node/idle_partitions.hpp).
struct idle_announcement {
  /// Announcements are this many ticks further apart than heartbeats, and a sleeping follower waits
  /// that much longer for its leader. The default interval equals that of the `node_report`, so
  /// both messages usually leave in one write to the socket.
  static constexpr int extra_ticks = 3;

  std::vector<idle_group> groups;  ///< sorted
};

// -- requests to entities -------------------------------------------------------------------------

/// A request to an entity, forwarded to the node that leads its partition. The fields mean the same
/// as in `request_envelope`.
struct remote_request {
  std::uint64_t ticket = 0;  ///< identifies the request; the response repeats this number
  entity_id to;
  remote_caller caller;
  request_mode mode = request_mode::command;
  request_id request;
  std::uint64_t fingerprint = 0;
  std::string body;
  std::int64_t remaining_ms = 0;
  std::optional<std::uint64_t> expected_version;
  std::string trace;
  bool record_refusal = false;
  std::string staff_request = {};
  std::optional<keys::partition_number> partition = {};
  bool needs_proof = true;
  std::uint64_t expected_leadership = 0;
  since_format<9, std::uint32_t> day = {};  ///< `delivery_day`
  since_format<10, request_identity> second_identity = {};
};
struct remote_requests {
  std::vector<remote_request> requests;
};

/// The leader of a partition as far as the sender knows. `node` is 0 if the sender knows no leader.
struct leader_hint {
  keys::partition_number partition = 0;
  node_number node = 0;
  std::uint64_t term = 0;
};

/// The response to a forwarded request. Exactly one of `success`, `refused` and `redirect` is set.
struct remote_response {
  std::uint64_t ticket = 0;
  std::optional<answer> success;
  std::optional<problem> refused;
  /// Set if the responding node does not lead the partition and has not processed the request.
  std::optional<leader_hint> redirect;
  bool replayed = false;  ///< `refused` is the recorded result of an earlier attempt
  std::optional<commit_token> commit = {};  ///< belongs to `success`
  std::uint64_t leadership = 0;             ///< belongs to `success`
};
struct remote_responses {
  std::vector<remote_response> answers;
  since_format<9, work_delays> delays = {};  ///< those of the sender, while it has any
};

/// Asks a node for the rows of an index in the key range [from, to).
struct remote_scan {
  std::uint64_t ticket = 0;  ///< identifies the request; the response repeats this number
  std::string index;
  std::string from;
  std::string to;  ///< end of the key range; if empty, the scan goes to the end of the index
  bool descending = false;
  std::uint32_t limit = 0;
  /// If true, `partitions` contains one partition, which the receiver should lead, and the rows
  /// include every write that was acknowledged before. If false, the receiver merges the rows of
  /// its own replicas, which may be stale.
  bool linearizable = false;
  std::vector<keys::partition_number> partitions;
  std::int64_t remaining_ms = 0;
  std::string search = {};  ///< as in `scan`
  bool accepts_stale = false;
  std::optional<replica_query> query = {};
  std::optional<slot_number> slot = {};  ///< as in `scan`; it overrules `partitions`
  std::uint64_t map_version = 0;         ///< the version of the sender's partition map
  /// The slots of each of `partitions` in that map; empty if its version is 0.
  std::vector<slot_range> slots = {};
  bool accepts_followers = false;
  bool needs_proof = true;
  /// Only in a node's request to itself: see `search_part::copied`.
  since_format<9, std::vector<keys::partition_number>> copied = {};
};
struct remote_rows {
  std::uint64_t ticket = 0;
  std::vector<listed_row> rows;
  std::optional<problem> refused;
  /// Set if the responding node does not lead the partition and has scanned nothing.
  std::optional<leader_hint> redirect;
  data_age age = {};
};

/// A reading of a node's counters, for the charts of the console.
struct node_load {
  std::string node;
  instant at;
  std::uint64_t decisions = 0;
  std::uint64_t members_behind = 0;
  std::vector<std::uint64_t> requests;  ///< API requests in each bucket of `duration_histogram`
};
RESALEHUB_DESCRIBE(node_load, node, at, decisions, members_behind, requests)

/// Tells a peer which partitions the sender leads, how busy and how well it is, and its time.
struct leadership_announcement {
  static constexpr int interval_ticks = 10;

  std::vector<leader_hint> partitions;
  std::optional<node_load> load = {};
  /// For a peer in the same region: the partitions whose stale reads the sender answers, sorted.
  std::optional<std::vector<keys::partition_number>> recent = {};
  std::uint64_t map_version = 0;  ///< the version of the sender's partition map
  std::optional<clock_reading> clock = {};
  std::optional<instant> served_at = {};  ///< see cluster/node/health/outage_watch.hpp
  /// The partitions that the sender can search, as their leader or follower.
  std::optional<std::vector<keys::partition_number>> searchable = {};
  std::optional<trip_stamps> stamps = {};
  /// Of the sender, and of the nodes that it reaches but the receiver does not.
  std::vector<node_vitals> vitals = {};
  since_format<9, followed_partitions> followed = {};
};

/// A change of the buckets of channels to which the sender listens (cluster/node/push_routes.hpp).
struct channel_interest {
  std::uint64_t number = 0;  ///< the receiver acknowledges this number, unless it is 0
  bool is_complete = false;  ///< `added` replaces all earlier buckets
  std::vector<std::uint32_t> added = {};
  std::vector<std::uint32_t> removed = {};
};
/// Entities' notifications for clients that are connected to the receiving node.
struct remote_pushes {
  std::vector<push> pushes;
  bool missed = false;  ///< earlier pushes to this node were lost
  std::optional<channel_interest> interest = {};
  std::uint64_t acknowledged = 0;  ///< the number of a `channel_interest` of the receiver
};

// -- snapshots of partitions ----------------------------------------------------------------------

/// One part of a snapshot. A leader sends the state of a partition to a member that lacks log
/// entries which the leader has already deleted (cluster/raft/snapshot_sender.hpp).
struct snapshot_part {
  std::uint64_t session = 0;  ///< a random id that all parts of one snapshot share
  std::uint64_t number = 0;   ///< number of the chunk, starting at 1
  member_number from = 0;
  member_number to = 0;
  snapshot_chunk chunk;
  /// If not 0, this part is a probe: it asks whether so many chunks have arrived before it. A probe
  /// has no rows, and its `number` is 0.
  std::uint64_t probed_chunks = 0;
};
struct snapshot_acknowledgement {
  keys::partition_number partition = 0;
  std::uint64_t session = 0;
  std::uint64_t number = 0;  ///< the receiver has stored all chunks up to this one
  member_number from = 0;    ///< the receiver of the snapshot
  member_number to = 0;      ///< the sender of the snapshot
  bool arrived = false;      ///< the member has the whole state and continues from the log
  bool ended = false;        ///< the receiver takes no more parts of this session
  bool has_gap = false;      ///< a probe has shown that chunks were lost
};

// -- the controller and the nodes -----------------------------------------------------------------

/// The state of one partition's group, reported by its leader.
struct group_report {
  keys::partition_number partition = 0;
  membership members;
  member_number leader = 0;
  std::uint64_t index = 0;               ///< index of the log entry that last changed the members
  std::vector<member_number> active;     ///< the leader, and members that answered it recently
  std::vector<member_number> caught_up;  ///< members that lack few log entries or none
  std::uint64_t load = 0;                ///< requests decided since the last report
  std::optional<std::uint64_t> bytes = {};  ///< see partition_sizes.hpp
};
/// A node's progress towards a new data format (cluster/node/format_gate.hpp).
struct format_report {
  std::uint32_t program = oldest_data_format;    ///< the newest format that the node reads
  std::uint32_t directory = oldest_data_format;  ///< the mark of its data directory
  bool delay_passed = false;                     ///< it has run for `cluster.format_delay_ms`
};
using format_reports = std::map<node_number, format_report>;
struct disk_report {
  /// The free bytes beyond twice `storage.free_min_bytes`. The margin keeps a node that has been
  /// relieved from getting its replicas back until it is full again.
  std::uint64_t room_bytes = 0;
  std::uint64_t state_bytes = 0;  ///< the table files of all its replicas
};
/// Sent regularly by every node to the leader of partition 0, where the controller runs.
struct node_report {
  std::vector<group_report> leads;
  std::vector<keys::partition_number> holds;  ///< all partitions with a replica on this node
  bool stopping = false;  ///< the node is stopping: others should take over its leaderships
  format_report format = {};
  std::uint32_t workers = 1;  ///< the threads that run its actors
  ailment cause = ailment::none;
  since_format<10, disk_report> disk = {};
};

/// Slows down the disk of the receiver, or cuts one of its links (injected_faults.hpp).
struct node_fault {
  milliseconds duration_ms = {};                   ///< 0 ends the previous fault
  node_number peer = 0;                            ///< the other end of the link; 0: the disk
  std::optional<milliseconds> sync_delay_ms = {};  ///< without it, the disk hangs
  bool is_for_all = false;  ///< the receiver passes it on, so it gets around a cut link
};

enum class replica_command_kind : std::uint8_t { change, lead };
/// Sent by the controller, or by an operator, to the leader of a partition: change the members, or
/// transfer the leadership. It is ignored if the members have changed since `index`.
struct replica_command {
  keys::partition_number partition = 0;
  std::uint64_t index = 0;
  replica_command_kind kind = replica_command_kind::change;
  /// For a `change` command: the new voters, which must be members already.
  std::vector<member_number> voters;
  /// For a `change` command: the existing members that will be learners.
  std::vector<member_number> learners;
  /// For a `change` command: the nodes that get a new learner.
  std::vector<node_number> added;
  /// For a `lead` command: the member that should become the leader.
  member_number to = 0;
};

/// Sent by a node that has met the successor of its cluster. Every receiver stops for good.
struct cluster_replaced {
  std::string evidence;  ///< where the successor was met, as the end of a sentence
};

struct known_node {
  node_number node = 0;
  std::string name;
  std::string region;
  std::string address;   ///< host:port to which other nodes connect
  std::string http;      ///< host:port of the public HTTP listener
  std::string admin;     ///< host:port of the admin HTTP listener
  std::string standing;  ///< the node's status: "active", "draining" or "removed"
  friend bool operator==(const known_node&, const known_node&) = default;
};
/// All nodes of the cluster, as the controller has recorded them. A node keeps the roster with the
/// highest version.
struct roster {
  std::uint64_t version = 0;
  std::vector<known_node> nodes;
  std::uint32_t format = oldest_data_format;  ///< the data format of the cluster
  /// Has its own version, of which a node also keeps the highest. Empty while that is 0.
  partition_map map = {};
  std::optional<restore_record> restore = {};
  std::optional<bool> automatic_partitions = {};  ///< overrules that of the `market_record`
  std::vector<outage> outages = {};
  std::vector<node_number> in_maintenance = {};
  /// Gateways, nodes that have just joined, and nodes whose replicas have moved away. They count
  /// for no majority. Not set if there is none, and before the gate: all nodes then count.
  since_format<10, std::vector<node_number>> without_replicas = {};
  static constexpr std::string_view packed_only_if_set[] = {"in_maintenance"};
};

RESALEHUB_DESCRIBE(known_node, node, name, region, address, http, admin, standing)
RESALEHUB_DESCRIBE(roster, version, nodes, format, map, restore, automatic_partitions, outages,
                   in_maintenance, without_replicas)

bool holds_replicas(const roster& known, node_number node);
/// Returns the nodes that `self` connects to: all but itself and removed ones.
std::vector<peer> peers_of(const roster& known, node_number self);
clock_voters clock_voters_of(const roster& known, node_number self);

// -- encoding -------------------------------------------------------------------------------------

using node_message =
    std::variant<raft_message_batch, membership_query, membership_ended, remote_request,
                 remote_responses, remote_scan, remote_rows, leadership_announcement, remote_pushes,
                 snapshot_part, snapshot_acknowledgement, node_report, replica_command, roster,
                 idle_announcement, cluster_replaced, replica_checksum, remote_requests, node_fault,
                 row_pages, row_page_request>;

std::string encoded(const node_message& message);
/// Returns nothing if the bytes are invalid or the message is of an unknown type.
std::optional<node_message> decode_node_message(std::string_view bytes);

}  // namespace resalehub
