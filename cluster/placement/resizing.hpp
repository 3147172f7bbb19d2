#pragma once
/// Decides when partitions split and merge (docs/operate/partitions.md). Few partitions are fast,
/// because each log entry then carries many decisions. So a cluster gets one partition for each
/// actor worker, with equal shares of the slots, and more only where one is too busy or too large.
///
/// All functions are pure. The node that leads partition 0 calls `plan_resizing` in each round of
/// placement. A plan has at most one step, and depends on no earlier plan, so another node can
/// continue at any time.

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <vector>

#include "actors/runtime/partition_map.hpp"
#include "cluster/placement/placement.hpp"

namespace resalehub::placement {

/// Limit on the partitions that a cluster gets for its workers.
inline constexpr std::uint32_t counted_workers_max = 512;
/// A partition with fewer slots is not split for load or size: its data is that of a few people.
inline constexpr std::uint32_t split_slots_min = 16;
/// A partition is split for load only if it was too busy in so many windows in a row.
inline constexpr std::size_t load_windows = 6;

BOOST_DEFINE_ENUM_CLASS(move_reason, manual, workers, placement, load, size, surplus)
BOOST_DEFINE_ENUM_CLASS(resizing_phase, off, settled, measuring, moving, placing, held,
                        node_unavailable, draining, upgrading)

struct started_move {
  move_reason reason = move_reason::manual;
  instant at;
};
RESALEHUB_DESCRIBE(started_move, reason, at)

/// The part of the controller entity's state that concerns automatic splits and merges.
struct resizing_record {
  /// An operator's decision. Without one, `market_record::automatic_partitions` counts.
  std::optional<bool> automatic = {};
  resizing_phase phase = resizing_phase::measuring;
  std::uint32_t workers = 0;
  std::optional<started_move> last_move = {};
};
RESALEHUB_DESCRIBE(resizing_record, automatic, phase, workers, last_move)

/// The options cluster.resize_* and cluster.split_*.
struct resizing_options {
  milliseconds window;
  milliseconds hold;
  std::uint64_t split_requests_per_s;
  std::uint64_t split_bytes;
};

// -- what is known --------------------------------------------------------------------------------

/// A number for each partition.
using partition_figures = std::map<partition_number, std::uint64_t>;

/// Turns the reported requests of partitions into rates, one set for each window of time.
class load_meter {
 public:
  /// Discards all measurements. Call it when they no longer describe the cluster.
  void restart(steady_instant now);
  void add(partition_number partition, std::uint64_t requests) { requests_[partition] += requests; }
  /// Completes the running window if it has lasted for `window`.
  void advance(steady_instant now, milliseconds window);
  /// Returns the requests per second in the last `load_windows` complete windows, oldest first.
  const std::deque<partition_figures>& rates() const { return rates_; }

 private:
  steady_instant window_start_;
  partition_figures requests_;
  std::deque<partition_figures> rates_;
};

/// A node that is meant to hold replicas: neither a gateway nor removed.
struct data_node {
  bool is_draining = false;
  bool is_usable = true;  ///< see `node_view::usable`
  std::uint32_t workers = 1;
  std::uint32_t program_format = data_format;
};

struct resizing_view {
  resizing_options options;
  resizing_record record = {};
  instant now = {};
  milliseconds controller_age = {};    ///< how long this node has run the cluster
  std::uint32_t format = data_format;  ///< of the cluster
  std::vector<data_node> nodes = {};
  bool is_placing = false;  ///< a partition has no leader, or replicas are being moved
  partition_map map = {};
  market_parts parts = {};
  slot_preferences preferences = {};
  std::deque<partition_figures> rates = {};  ///< of a `load_meter`, since nodes or map last changed
  partition_figures bytes = {};              ///< lacks the partitions that are not measured yet
};

// -- what is to be done ---------------------------------------------------------------------------

struct resizing_step {
  move_reason reason = move_reason::surplus;
  partition_number partition = 0;
  /// A split moves the slots from this one on. If it is not set, the partition merges.
  std::optional<slot_number> split_at = {};
};
RESALEHUB_DESCRIBE(resizing_step, reason, partition, split_at)

struct resizing_plan {
  resizing_phase phase;
  std::optional<resizing_step> step = {};
};

/// Returns the number of equal partitions with which a cluster of so many workers should start.
std::uint32_t initial_partitions_for(std::uint32_t workers);

/// Returns the workers of all nodes together, at most `counted_workers_max`.
std::uint32_t count_workers(const std::vector<data_node>& nodes);

/// Returns why nothing may move: a move, an upgrade, a drain or an unusable node. Load that is
/// measured meanwhile says nothing about the time afterwards.
std::optional<resizing_phase> find_obstacle(const resizing_view& view);

/// Returns the next step of a cluster with automatic partitions. The first of these counts:
///   1. split where a home or a label ends;
///   2. merge two neighbours within one worker's share, unless they are busy or large together;
///   3. split where a worker's share ends;
///   4. split a partition that is too large, then one that has much more than its share of load.
/// A merge never leaves fewer partitions than workers.
resizing_plan plan_resizing(const resizing_view& view);

}  // namespace resalehub::placement
