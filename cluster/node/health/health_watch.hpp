#pragma once
/// Keeps the one state of this node, with its reason (docs/operate/health.md). It measures the
/// node's disk, timers and links, exchanges the results with the peers in the regular
/// announcements, and publishes what it knows in `node_context::health`. Each node judges only
/// itself, so the verdict needs no controller, and everybody shows the same sentence. Only the peer
/// router calls it.

#include <map>

#include "cluster/node/health/link_meter.hpp"
#include "cluster/node/health/probation.hpp"
#include "cluster/node/node_context.hpp"

namespace resalehub {

class health_watch {
 public:
  explicit health_watch(node_context& node);

  void on_roster(const roster& known);
  void on_connected(node_number peer, std::uint64_t incarnation);
  void on_disconnected(node_number peer);
  void on_announcement(node_number from, const leadership_announcement& announcement,
                       std::int64_t arrived_us);
  /// Adds the vitals of this node, and of those nodes that `to` reaches badly or not at all.
  void add_vitals(node_number to, leadership_announcement& announcement) const;
  /// Call this on every tick. Returns true if the peers should get an announcement at once.
  bool tick(bool is_announcement_due);

 private:
  struct watched_peer {
    link_meter link;
    bool is_in_other_region = false;
    /// Until then, vitals that another node has passed on are valid.
    steady_instant relayed_until{};
  };

  void log_rebuilt_replicas(const roster& known) const;
  void accept_vitals(const node_vitals& vitals);
  void measure_disk();
  void measure_timers();
  void probe_disk();
  symptom find_local_ailment() const;
  void judge(const symptom& local);
  void publish();
  election_pace choose_election_pace() const;

  node_context& node_;
  cluster_health health_;
  node_vitals& own_;  ///< in `health_`
  std::map<node_number, watched_peer> peers_;
  probation probation_;
  recent_durations syncs_;
  recent_durations timer_delays_;
  steady_instant synced_at_ = node_.started_at;
  steady_instant timers_read_at_ = node_.started_at;
  std::uint64_t timers_fired_ = 0;
  steady_instant links_count_from_{};
  bool is_in_maintenance_ = false;
  bool knows_replica_holders_ = false;
  ailment local_cause_ = ailment::none;
  bool has_news_ = true;  ///< something has changed that the peers should know
};

}  // namespace resalehub
