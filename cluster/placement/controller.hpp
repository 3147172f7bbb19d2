#pragma once
/// The controller: an entity that records the nodes of the cluster and the members of each
/// partition. There is one, in partition 0. Only the system and operators send it requests: nodes
/// that join or start, `resalehub ctl`, and the node that leads partition 0, which reads it to
/// place replicas (controller_actor, placement.hpp). It records decisions about placement, it does
/// not make them.
///
/// Invariants: a node number is given once and never reused; a node that was removed stays listed.

#include <string>
#include <variant>
#include <vector>

#include "actors/entity/entity_kind.hpp"
#include "actors/entity/restore_commands.hpp"
#include "actors/runtime/partition_map.hpp"
#include "cluster/network/restore_record.hpp"
#include "cluster/placement/placement.hpp"
#include "cluster/placement/resizing.hpp"

namespace resalehub {

entity_id controller_id();
const entity_kind* controller_kind();

namespace controller {

/// Limit on the nodes of a cluster, including removed ones.
inline constexpr std::size_t nodes_max = 4096;
static_assert(nodes_max < 1U << node_number_bits);
inline constexpr std::uint32_t partitions_max = slots_max;
/// Limit on the partitions in one `record_members`.
inline constexpr std::size_t recorded_partitions_max = 4096;
/// Limit on the members in each list of a membership.
inline constexpr std::size_t members_max = 32;
inline constexpr std::size_t key_bytes_max = 64;
inline constexpr std::size_t name_bytes_max = 253;
inline constexpr std::size_t region_bytes_max = 64;
inline constexpr std::size_t labels_max = 16;
inline constexpr std::size_t label_bytes_max = 64;
inline constexpr std::size_t address_bytes_max = 300;

// -- state ----------------------------------------------------------------------------------------

BOOST_DEFINE_ENUM_CLASS(node_role, all, gateway, data)

/// The options of a node that determine which replicas it gets (docs/operate/placement.md).
struct node_profile {
  node_role role = node_role::all;
  std::vector<std::string> labels = {};
};
RESALEHUB_DESCRIBE(node_profile, role, labels)

struct node {
  node_number number = 0;
  /// The name in the node's certificate; unique among nodes that were not removed.
  std::string name;
  std::string key;  ///< a random secret that identifies the node's data directory
  std::string region;
  std::string address;  ///< host:port where other nodes connect
  std::string http;     ///< host:port of the node's public listener
  std::string admin;    ///< host:port of the node's admin listener
  node_standing standing = node_standing::active;
  node_profile profile = {};
};
RESALEHUB_DESCRIBE(node, number, name, key, region, address, http, admin, standing, profile)

struct partition_members {
  placement::partition_number partition = 0;
  membership members;
  std::uint64_t index = 0;  ///< index of the log entry that set these members
};
RESALEHUB_DESCRIBE(partition_members, partition, members, index)

/// Returns true if a partition has a voter or a learner on this node.
bool has_replica_on(const std::vector<partition_members>& partitions, node_number number);

struct state {
  std::uint32_t partitions_count = 0;  ///< initial partitions; 0 until the first node joins
  node_number next_number = 1;
  std::vector<node> nodes;  ///< all nodes that have ever joined, sorted by number
  /// The members of each partition that has been recorded so far, sorted by partition.
  std::vector<partition_members> partitions;
  std::uint64_t version = 0;
  std::uint32_t format = oldest_data_format;  ///< the data format of the cluster
  partition_map map = {};                     ///< empty until the first split or merge
  std::optional<restore_record> restore = {};
  placement::resizing_record resizing = {};
  std::vector<outage> outages = {};
  std::vector<node_number> in_maintenance = {};
  static constexpr std::string_view packed_only_if_set[] = {"outages", "in_maintenance"};
};
RESALEHUB_DESCRIBE(state, partitions_count, next_number, nodes, partitions, version, format, map,
                   restore, resizing, outages, in_maintenance)

// -- commands: accepted from the system only, not from users --------------------------------------

/// Sent for a node that wants to join the cluster. The reply is a packed `join_outcome`. A node
/// whose key is known keeps its number, or is refused with `gone` if it was removed.
///
/// If a node with another key has the same name, the data directory of that node was lost. The
/// reply then names the old node, and the joiner repeats the command with that number in
/// `replaces`, which removes the old node. Because of the number, a delayed copy of the command
/// cannot remove a node that has joined in the meantime.
///
/// The first node to join is the one that created the cluster. Only it sets `partitions`; others
/// are refused until it has joined.
struct join {
  std::string key, name, region, address, http, admin;
  std::uint32_t partitions = 0;
  node_number replaces = 0;  ///< the old node to remove, as named in an earlier reply
  std::uint32_t format = oldest_data_format;  ///< the newest data format that the node reads
  node_profile profile = {};
  std::optional<restore_record> restore = {};  ///< only the first node's counts
  // The node that receives the request compares these with its own, unless they are empty.
  std::string market = {};           ///< the id of the market that the joiner expects
  std::string payments = {};         ///< the joiner's `payment_mode::text`
  std::vector<outage> outages = {};  ///< of the earlier cluster; only the first node's count
  /// The joiner still has the old node's data, which is damaged. It is refused unless the cluster
  /// can do without that data.
  bool is_rebuild = false;
  /// The joiner has no option payments.provider, so it accepts a mode from the browser.
  bool follows_browser = false;
};
/// Sent by a node that has started again, perhaps with other addresses. The reply is empty. Refused
/// with `gone` if the node was removed, and with `forbidden` if the key is not the node's.
struct announce {
  node_number number = 0;
  std::string key, region, address, http, admin;
  node_profile profile = {};
};
/// Sent by an operator to move all replicas off a node. The reply is empty. Refused for the last
/// active node.
struct drain {
  node_number node = 0;
};
struct cancel_drain {
  node_number node = 0;
};
/// Sent by an operator to remove a drained node that has no voters left. The reply is empty. The
/// node can never return. A learner is no obstacle: a command from before the drain may add one.
struct remove {
  node_number node = 0;
};
/// Sent by an operator to remove a node that will not come back, although it still has replicas.
/// The reply is empty. The replicas are replaced on other nodes.
struct remove_dead {
  node_number node = 0;
};
/// Sent by the node that leads partition 0, to record the members of partitions. The reply is
/// empty. Members that are older than the recorded ones are ignored.
struct record_members {
  std::vector<partition_members> changed;
};
/// Sent by the node that leads partition 0, to change the data format (format_gate.hpp). The reply
/// is empty. Ignored if another node has joined after `last_node`.
struct open_format {
  std::uint32_t format = 0;
  node_number last_node = 0;
};
/// Sent by an operator to move the upper half of a partition's slots to a partition that has none,
/// or else to a new one. The reply is a packed `slot_move`. Refused while another move runs.
struct split {
  placement::partition_number partition = 0;
  /// If not 0, the partition must have this many slots, so that a retry does not split it again.
  std::uint32_t slots = 0;
};
/// Like `split`, but moves all slots to the partition that has the slots below them.
struct merge {
  placement::partition_number partition = 0;
};
/// Sent by the node that leads partition 0 when a move has advanced, or after a restore. The reply
/// is empty. An older map than the recorded one is ignored.
struct record_map {
  partition_map map;
};
/// Sent by an operator when a restored market is to replace the original. The reply is
/// empty. Refused if the cluster did not start from a restore.
struct confirm_restore {
  since_format<9, reconciliation::providers> providers = {};  ///< money waits until they are asked
};
RESALEHUB_DESCRIBE(confirm_restore, providers)
/// Sent by an operator to turn automatic splits and merges on or off. The reply is empty. Turning
/// them on also ends the hold after the last move.
struct set_resizing {
  bool automatic = false;
};
/// Sent by the node that leads partition 0 when its plan has another phase. The reply is empty.
struct record_resizing {
  placement::resizing_phase phase = placement::resizing_phase::measuring;
  std::uint32_t workers = 0;
};
/// Sent by the node that leads partition 0 to start an automatic split or merge. The reply is a
/// packed `slot_move`. Refused if the record has changed since the `version` that was planned for.
struct resize {
  std::uint64_t version = 0;
  placement::resizing_step step;
};

/// Sent by the node that leads partition 0, to replace the outages. The reply is empty. Ignored if
/// the record has changed since `version`.
struct record_outages {
  static constexpr std::uint32_t since_format = 8;
  std::uint64_t version = 0;
  std::vector<outage> outages;
};
RESALEHUB_DESCRIBE(record_outages, version, outages)
/// Sent by an operator, so that a node leads nothing but keeps its replicas, or to undo that. The
/// reply is empty. Refused if no other node with replicas could lead.
struct set_maintenance {
  static constexpr std::uint32_t since_format = 9;
  node_number node = 0;
  bool is_on = true;
};
RESALEHUB_DESCRIBE(set_maintenance, node, is_on)
using command = std::variant<join, announce, drain, cancel_drain, remove, remove_dead,
                             record_members, open_format, split, merge, record_map, confirm_restore,
                             set_resizing, record_resizing, resize, record_outages,
                             reconciliation::release_money, set_maintenance>;
RESALEHUB_DESCRIBE(join, key, name, region, address, http, admin, partitions, replaces, format,
                   profile, restore, market, payments, outages, is_rebuild, follows_browser)
RESALEHUB_DESCRIBE(announce, number, key, region, address, http, admin, profile)
RESALEHUB_DESCRIBE(drain, node)
RESALEHUB_DESCRIBE(cancel_drain, node)
RESALEHUB_DESCRIBE(remove, node)
RESALEHUB_DESCRIBE(remove_dead, node)
RESALEHUB_DESCRIBE(open_format, format, last_node)
RESALEHUB_DESCRIBE(record_members, changed)
RESALEHUB_DESCRIBE(split, partition, slots)
RESALEHUB_DESCRIBE(merge, partition)
RESALEHUB_DESCRIBE(record_map, map)
RESALEHUB_DESCRIBE(set_resizing, automatic)
RESALEHUB_DESCRIBE(record_resizing, phase, workers)
RESALEHUB_DESCRIBE(resize, version, step)

// -- events ---------------------------------------------------------------------------------------

struct founded {
  std::uint32_t partitions = 0;
  std::uint32_t format = oldest_data_format;
};
struct joined {
  node_number number = 0;
  std::string key, name, region, address, http, admin;
  node_profile profile = {};
};
struct addresses_changed {
  node_number number = 0;
  std::string region, address, http, admin;
  node_profile profile = {};
};
struct drain_begun {
  node_number node = 0;
};
struct drain_cancelled {
  node_number node = 0;
};
struct removed {
  node_number node = 0;
};
struct members_recorded {
  std::vector<partition_members> changed;
};
struct format_opened {
  std::uint32_t format = 0;
};
struct map_changed {
  partition_map map;
};
struct restore_recorded {
  restore_record restore;
};
struct resizing_changed {
  placement::resizing_record resizing;
};

struct outages_recorded {
  std::vector<outage> outages;
};
RESALEHUB_DESCRIBE(outages_recorded, outages)
struct maintenance_set {
  node_number node = 0;
  bool is_on = true;
};
RESALEHUB_DESCRIBE(maintenance_set, node, is_on)
using event = std::variant<founded, joined, addresses_changed, drain_begun, drain_cancelled,
                           removed, members_recorded, format_opened, map_changed, restore_recorded,
                           resizing_changed, outages_recorded, maintenance_set>;
RESALEHUB_DESCRIBE(founded, partitions, format)
RESALEHUB_DESCRIBE(joined, number, key, name, region, address, http, admin, profile)
RESALEHUB_DESCRIBE(addresses_changed, number, region, address, http, admin, profile)
RESALEHUB_DESCRIBE(drain_begun, node)
RESALEHUB_DESCRIBE(drain_cancelled, node)
RESALEHUB_DESCRIBE(removed, node)
RESALEHUB_DESCRIBE(format_opened, format)
RESALEHUB_DESCRIBE(members_recorded, changed)
RESALEHUB_DESCRIBE(map_changed, map)
RESALEHUB_DESCRIBE(restore_recorded, restore)
RESALEHUB_DESCRIBE(resizing_changed, resizing)

// -- queries --------------------------------------------------------------------------------------

/// Reads the controller's record of all nodes and partitions; the reply is a packed `view`.
struct read {};
using query = std::variant<read>;

// -- views ----------------------------------------------------------------------------------------

struct peer_node {
  node_number number = 0;
  std::string name;
  std::string address;
};
struct join_outcome {
  /// The joining node's number; 0 if that node has to repeat its `join` with `replaces`.
  node_number number = 0;
  node_number replaces = 0;                   ///< the node that has the joiner's name
  std::uint32_t partitions = 0;               ///< number of partitions of the cluster
  std::vector<peer_node> peers;               ///< all other nodes that were not removed
  std::uint32_t format = oldest_data_format;  ///< the data format of the cluster
  std::optional<restore_record> restore = {};
};
/// The record of a node without its secret key.
struct node_summary {
  node_number number = 0;
  std::string name, region, address, http, admin;
  node_standing standing = node_standing::active;
  node_profile profile = {};
};
struct view {
  std::uint32_t partitions_count = 0;
  std::vector<node_summary> nodes;
  std::vector<partition_members> partitions;
  std::uint64_t version = 0;
  std::uint32_t format = oldest_data_format;
  partition_map map = {};
  std::optional<restore_record> restore = {};
  placement::resizing_record resizing = {};
  std::vector<outage> outages = {};
  since_format<9, std::vector<node_number>> in_maintenance = {};  ///< not set if there is none
};
RESALEHUB_DESCRIBE(peer_node, number, name, address)
RESALEHUB_DESCRIBE(join_outcome, number, replaces, partitions, peers, format, restore)
RESALEHUB_DESCRIBE(node_summary, number, name, region, address, http, admin, standing, profile)
RESALEHUB_DESCRIBE(view, partitions_count, nodes, partitions, version, format, map, restore,
                   resizing, outages, in_maintenance)

// -- rules ----------------------------------------------------------------------------------------

senders senders_of(const state& s, const command& c);
result<decision<event>> decide(const state& s, const command& c, const context& ctx);
void apply(state& s, const event& e);
result<answer> ask(const state& s, const query& q, const context& ctx);
/// Returns the map of a `state` or `view`, also if the cluster was never split or merged.
template <class Record>
partition_map map_of(const Record& record) {
  return record.map.version > 0 ? record.map : partition_map::initial(record.partitions_count);
}
/// Returns the `view` as JSON, for the system only.
std::string view_json(const state& s, const entity_id& viewer);

}  // namespace controller
}  // namespace resalehub
