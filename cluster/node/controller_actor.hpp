#pragma once
/// Runs the cluster. Every node has one of these actors. It reports regularly how the node's
/// partitions are doing. On the node that leads partition 0, it also collects the reports of all
/// nodes, compares them with the record in the controller entity
/// (cluster/placement/controller.hpp), and sends commands to the partitions' leaders so that every
/// partition has enough replicas in the right places. It also starts automatic splits and merges.
///
/// The reports are not stored. A node that starts to run the cluster waits for new ones first.

#include <caf/event_based_actor.hpp>
#include <cstdint>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "cluster/node/node_context.hpp"
#include "cluster/node/partition_actor.hpp"
#include "cluster/node/partition_sizes.hpp"
#include "cluster/node/replacement_log.hpp"
#include "cluster/placement/controller.hpp"

namespace resalehub {

// The actor also receives `leader_hint` for partition 0, `partition_report`,
// `idleness_change`, `finished_read`, `disk_report` and `peer_report_received`.
struct controller_tick {};
/// Sent when this node is about to stop and should not get any leaderships.
struct node_stopping {};

class controller_actor : public caf::event_based_actor {
 public:
  controller_actor(caf::actor_config& config, node_context& node);
  caf::behavior make_behavior() override;
  const char* name() const override { return "controller"; }

 private:
  struct received_report {
    node_report report;
    std::int64_t at_us;
    std::int64_t had_space_at_us;  ///< the time of the last report without `little_space`
  };

  // -- on every node ------------------------------------------------------------------------------
  void tick();
  void send_node_report();
  void add_to_own_report(const partition_report& report);
  void update_metrics() const;
  void announce_this_node();
  void send_to_controller_entity(std::uint64_t ticket, request_mode mode, std::string body);
  void on_controller_response(const response_envelope& answer);

  // -- on the node that leads partition 0 ---------------------------------------------------------
  bool is_active_controller() const { return partition_zero_leader_ == node_.options.self; }
  void run_placement_round(const controller::view& record);
  void publish_roster(const controller::view& record);
  void open_format_gate(const controller::view& record);
  void record_outages(const controller::view& record);
  void exchange_maps(const controller::view& record);
  void read_record();
  bool record_members(const controller::view& record);
  placement::cluster_view cluster_view_of(const controller::view& record) const;
  std::uint64_t mean_replica_bytes() const;
  std::map<keys::partition_number, const group_report*> newest_report_by_partition() const;
  void pace_leadership_moves(std::vector<placement::action>& actions);
  void send_replica_command(const placement::action& action, const group_report& group);
  bool has_automatic_resizing(const controller::view& record) const;
  void resize_partitions(const controller::view& record, const placement::cluster_view& cluster,
                         bool is_placing);
  placement::resizing_view resizing_view_of(const controller::view& record,
                                            const placement::cluster_view& cluster) const;
  void on_resizing_started(const slot_move& move);

  std::int64_t now_us() const { return node_.ports.clock->monotonic_us(); }

  node_context& node_;
  const std::shared_ptr<response_sink> sink_;
  node_number partition_zero_leader_ = 0;
  int ticks_ = 0;
  node_report own_report_;  ///< collected from this node's partitions since the last report
  std::map<keys::partition_number, partition_report> cached_reports_;  ///< of idle partitions
  partition_sizes sizes_;
  std::optional<disk_report> disk_;  ///< of this node
  bool stopping_ = false;
  std::set<std::uint64_t> pending_;  ///< tickets of requests to the controller entity
  std::map<node_number, received_report> reports_;
  std::int64_t runs_since_us_ = 0;  ///< time at which this node began to run the cluster
  int leaders_known_at_tick_ = 0;   ///< until then, the reports may lack a change of leaders
  std::vector<known_node> published_nodes_;
  std::vector<node_number> published_maintenance_;
  std::vector<node_number> published_without_replicas_;
  replacement_log replacements_;
  placement::load_meter leader_load_;  ///< since the last step of placement
  placement::load_meter load_;         ///< for splits and merges
  /// The version of the map and the number of workers that `load_` describes.
  std::optional<std::pair<std::uint64_t, std::uint32_t>> measured_;
  placement::move_reason pending_reason_ = {};  ///< of the last `controller::resize`
};

}  // namespace resalehub

CAF_ALLOW_UNSAFE_MESSAGE_TYPE(resalehub::controller_tick)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(resalehub::node_stopping)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(resalehub::disk_report)
