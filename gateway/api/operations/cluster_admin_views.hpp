#pragma once
/// The JSON that the routes for cluster administration send and receive. `resalehub ctl` and
/// `resalehub up` use the same types.

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "base/bounded.hpp"
#include "base/described.hpp"
#include "base/id.hpp"
#include "cluster/placement/resizing.hpp"

namespace resalehub {

struct node_summary {
  std::string node;   ///< the node's name
  std::string state;  ///< the node's state: active, draining or removed
  bool reachable;     ///< true if the responding node is connected to the listed node
  std::string region;
  std::string http;                      ///< address of the public listener
  std::string admin;                     ///< address of the admin listener
  std::uint64_t leaders;                 ///< number of partitions that the node leads
  std::uint64_t replicas;                ///< number of replicas on the node, including learners
  std::optional<std::string> role = {};  ///< all, gateway or data; empty in a node's local view
  std::vector<std::string> labels = {};
  std::string links = {};                     ///< address at which other nodes join and connect
  since_format<9, bool> in_maintenance = {};  ///< only ever true
};
RESALEHUB_DESCRIBE(node_summary, node, state, reachable, region, http, admin, leaders, replicas,
                   role, labels, links, in_maintenance)

struct replica_summary {
  std::uint32_t partition;
  std::string node;
  bool is_leader;
  std::uint64_t index;   ///< of the last log entry that the leader knows the replica to have
  std::uint64_t behind;  ///< entries after that one in the leader's log
  std::optional<std::uint64_t> snapshot_bytes = {};  ///< of a snapshot that it is receiving
};
RESALEHUB_DESCRIBE(replica_summary, partition, node, is_leader, index, behind, snapshot_bytes)

struct partition_summary {
  std::uint32_t partition;
  std::optional<std::string> leader;  ///< node name; empty if the responding node knows no leader
  std::vector<std::string> replicas;  ///< names of the nodes with a voting replica
  std::vector<std::string> learners;  ///< names of the nodes whose replica does not vote yet
  std::optional<std::string> home = {};  ///< the region that should lead
  std::uint32_t first_slot = 0;
  std::uint32_t slots = 0;  ///< 0 after a merge
};
RESALEHUB_DESCRIBE(partition_summary, partition, leader, replicas, learners, home, first_slot,
                   slots)

/// A running split or merge.
struct move_summary {
  std::uint32_t source;
  std::uint32_t target;
  std::uint32_t first_slot;
  std::uint32_t slots;
  std::string phase;  ///< copying: the source serves the slots; clearing: the target serves them
  std::uint64_t copied_bytes;  ///< by the source's current leader
};
RESALEHUB_DESCRIBE(move_summary, source, target, first_slot, slots, phase, copied_bytes)

/// The state of automatic splits and merges.
struct resizing_status {
  bool automatic;
  placement::resizing_phase phase;
  std::uint32_t partitions;              ///< those that have slots
  std::optional<std::uint32_t> workers;  ///< of all nodes; counted only while `automatic` is true
  std::optional<placement::started_move> last_move;
};
RESALEHUB_DESCRIBE(resizing_status, automatic, phase, partitions, workers, last_move)

struct split_body {
  std::optional<bounded_integer<2, slots_max>> slots;  ///< as in `controller::split`
};
RESALEHUB_DESCRIBE(split_body, slots)

/// Where an entity is stored.
struct entity_location {
  std::string id;
  std::uint32_t partition;
  std::optional<std::string> leader;
  std::vector<std::string> replicas;
  std::optional<std::string> home = {};
};
RESALEHUB_DESCRIBE(entity_location, id, partition, leader, replicas, home)

struct node_format {
  std::string node;
  /// The newest format that the node reads. Empty if it is unreachable or does not report it.
  std::optional<std::uint32_t> program_format;
  std::optional<std::uint32_t> directory_format;
};
RESALEHUB_DESCRIBE(node_format, node, program_format, directory_format)

struct format_status {
  std::uint32_t data_format;       ///< the format that the cluster uses
  std::uint32_t program_format;    ///< the newest format that the responding node reads
  std::vector<node_format> nodes;  ///< empty if the two are equal
};
RESALEHUB_DESCRIBE(format_status, data_format, program_format, nodes)

struct purge_status {
  bool pending;  ///< a requested purge has not finished yet
};
RESALEHUB_DESCRIBE(purge_status, pending)

/// Body of a request to make another node the leader of a partition.
struct transfer_body {
  text<1, 253> to;  ///< name of the node
};
RESALEHUB_DESCRIBE(transfer_body, to)

}  // namespace resalehub
