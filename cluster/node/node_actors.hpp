#pragma once
/// All actors of one node. Requests to entities (`send`, `list`) and messages of other nodes enter
/// here and are passed to the right actor. `node` gives it the real stores, links and threads, the
/// simulator its own. One thread constructs, starts and stops it; everything else may be called
/// from any thread and does not wait.

#include <memory>
#include <string>
#include <vector>

#include "cluster/network/links.hpp"
#include "cluster/node/cluster_admin.hpp"
#include "cluster/node/node_context.hpp"
#include "cluster/node/peer_intake.hpp"

namespace resalehub {

struct handover_progress;

class node_actors : public entity_router, public cluster_admin, public link_listener {
 public:
  node_actors(const node_actors_options& options, const node_actors_ports& ports);
  ~node_actors() override;

  /// Creates the actors. Call it before the links start.
  void start();
  void tick();
  /// Skips the tick while the previous one waits in the peer router's mailbox. Otherwise ticks
  /// would pile up on an overloaded node, and let its election timeouts pass at once.
  void tick_unless_busy();
  /// Call before `stop`. Asks every partition that this node leads to transfer its leadership, and
  /// the cluster not to give this node new ones. Repeat it until `progress` shows that no
  /// leadership is left.
  void hand_over_leadership(std::shared_ptr<handover_progress> progress);
  /// Ends all actors and waits for them, then for the log writer and the applier.
  void stop();
  enum class stop_mode { graceful, immediate };
  /// Asks the actors to end and does not wait for them. For the simulator, which runs the actors
  /// itself.
  void end_actors(stop_mode mode);

  // -- entity_router ------------------------------------------------------------------------------
  void send(request_envelope request) override;
  void list(scan request) override;
  market_parts parts() const override { return context_.options.parts; }
  std::uint32_t cluster_format() const override { return context_.cluster_format; }
  push_network& broadcast() const { return *pushes_; }

  // -- cluster_admin ------------------------------------------------------------------------------
  void request_cluster_status(cluster_status_callback callback) override;
  std::shared_ptr<const local_cluster_view> local_view() const override {
    return context_.local_view();
  }
  std::shared_ptr<const cluster_health> health() const override { return context_.health(); }
  void inject_fault(node_number into, node_fault fault) override;
  void send_replica_command(node_number leader, replica_command command) override;
  void open_format_gate() override { context_.ports.mark_directory(); }
  void request_purge() override { ++context_.purges_requested; }
  bool is_purge_pending() const override {
    return context_.purges_served < context_.purges_requested;
  }

  // -- link_listener ------------------------------------------------------------------------------
  void on_connected(node_number from, std::uint64_t incarnation) override;
  void on_disconnected(node_number from) override;
  void on_message(node_number from, std::uint64_t incarnation, std::string message) override;
  void on_messages(node_number from, std::uint64_t incarnation,
                   std::vector<std::string>& messages) override;
  void on_join_request(std::string name, std::string request,
                       std::function<void(std::string)> reply) override;

  /// Returns true if this node should get requests: every partition has a leader that can be
  /// reached from here, no operator wants the node to leave, its clock is right and its disk has
  /// space. A node that is short of space stays ready while it still leads partitions, and a slow
  /// one while no majority is well.
  bool ready() const;
  /// Returns a sentence for the operator that says what keeps this node from serving.
  std::string describe_outage() const;
  void set_disk_space_level(disk_space_level now);
  /// The controller moves no replica to this node for which the report shows no room.
  void report_disk(disk_report now);
  void stop_replaced_cluster(std::string evidence);  ///< see `cluster_replaced`
  node_context& shared_context() { return context_; }
  const runtime_metrics& metrics() const { return context_.counters; }
  const partition_actor_list& partition_actors() const { return context_.partitions; }

 private:
  class cluster_push_sink;
  struct queue_lengths {
    std::uint64_t total = 0;
    std::uint64_t longest = 0;
  };
  queue_lengths partition_queue_lengths() const;
  void send_ticks();

  node_context context_;
  peer_intake intake_{context_};
  computed_gauge requests_queued_{context_.counters.all, "resalehub_entity_requests_queued",
                                  "Requests that wait in the mailboxes of partitions.",
                                  [this] { return partition_queue_lengths().total; }};
  computed_gauge requests_queued_max_{context_.counters.all, "resalehub_entity_requests_queued_max",
                                      "The same for the partition with the longest queue.",
                                      [this] { return partition_queue_lengths().longest; }};
  computed_gauge scans_queued_{context_.counters.all, "resalehub_index_scans_queued",
                               "List requests that wait.",
                               [this] { return context_.list_queue.load(); }};
  computed_gauge forwards_queued_{context_.counters.all, "resalehub_forwarded_requests_queued",
                                  "Requests for partitions on other nodes that wait.",
                                  [this] { return context_.forwarding_queue.load(); }};
  computed_gauges peers_up_{
      context_.counters.all, "resalehub_peer_up",
      "1 if this node is connected to that node, else 0.", "peer", [this] {
        const auto view = local_view();
        return computed_gauges::values_by_label{view->connected.begin(), view->connected.end()};
      }};
  computed_gauges ailments_{
      context_.counters.all, "resalehub_node_unwell",
      "1 for the reason why this node should lead nothing, and 0 for the others.", "cause", [this] {
        computed_gauges::values_by_label values;
        for (const auto cause : enum_values<ailment>)
          if (cause != ailment::none)
            values[std::string{name_of(cause)}] = cause == context_.own_ailment;
        return values;
      }};
  computed_gauge money_paused_{
      context_.counters.all, "resalehub_money_paused",
      "1 while refunds and payouts wait for the confirmation of a restore.",
      [this] { return local_view()->is_money_paused(); }};
  computed_gauge last_outage_{
      context_.counters.all, "resalehub_outage_end_timestamp_seconds",
      "End of the last outage by which deadlines were extended; 0 if there was none.", [this] {
        const auto known = operations_of(context_.host);
        return known->outages.empty() ? 0 : known->outages.back().until.unix_ms / 1000;
      }};
  computed_gauge copy_{context_.counters.all, "resalehub_market_is_copy",
                       "1 while the market is a restored copy, which touches nothing outside.",
                       [this] { return is_copy(local_view()->restore); }};
  std::unique_ptr<push_network> pushes_;
};

}  // namespace resalehub
