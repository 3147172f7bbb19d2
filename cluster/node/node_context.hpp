#pragma once
/// State that the actors of one node share: options, stores, counters, and the handles of the other
/// actors. node_actors owns it. It fills everything in before the first actor runs and destroys it
/// after the last one has ended; from then on only the atomic members change, and any thread may
/// use them.

#include <atomic>
#include <caf/actor.hpp>
#include <caf/fwd.hpp>
#include <caf/send.hpp>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "actors/runtime/delay_board.hpp"
#include "actors/runtime/feed/event_scan.hpp"
#include "actors/runtime/host_ports.hpp"
#include "actors/runtime/local_index.hpp"
#include "actors/runtime/ports/index_rows_port.hpp"
#include "actors/runtime/privacy/erasure_step.hpp"
#include "actors/runtime/runtime_metrics.hpp"
#include "cluster/network/links.hpp"
#include "cluster/network/message_sender.hpp"
#include "cluster/node/cluster_view.hpp"
#include "cluster/node/copies/row_follower.hpp"
#include "cluster/node/fatal_errors.hpp"
#include "cluster/node/health/check_budget.hpp"
#include "cluster/node/health/diagnosis.hpp"
#include "cluster/node/health/injected_faults.hpp"
#include "cluster/node/health/outage_watch.hpp"
#include "cluster/node/health/write_watch.hpp"
#include "cluster/node/node_options.hpp"
#include "cluster/node/replica_age.hpp"
#include "storage/applier.hpp"
#include "storage/log_writer.hpp"
#include "storage/state_reader.hpp"

namespace resalehub {

/// Interfaces to the outside for the actors of a node: `node` passes the real clock, disk and
/// network, the simulator its own. All of it must outlive the actors.
struct node_actors_ports {
  caf::actor_system* system = nullptr;
  clock_port* clock = nullptr;
  entropy_port* entropy = nullptr;
  log_store* log = nullptr;
  state_store* state = nullptr;
  links* node_links = nullptr;
  push_sink* watchers = nullptr;  ///< receives the pushes of `push_network`; may be null
  std::function<const entity_kind*(kind_prefix)> kinds;
  index_rule_lookup index_rules = nullptr;
  std::map<std::string, external_port*> external_ports;
  const settings_source* settings = nullptr;  ///< see `context::settings`
  std::function<std::unique_ptr<log_writer>(log_store&, durable_callback)> make_writer;
  std::function<std::unique_ptr<applier>(state_store&, std::size_t, applied_callback)> make_applier;
  std::function<std::unique_ptr<state_reader>(const state_store&)> make_reader;
  index_plugin index = {};
  request_gate* gate = nullptr;
  /// Makes the threads of the search index. If it is empty, the index uses those of `make_reader`.
  std::function<std::unique_ptr<state_reader>(const state_store&)> make_search_worker;
  roster known;  ///< the nodes of the cluster, as stored by `save_roster`
  /// Called on an actor's thread with each new list of nodes; must not block.
  std::function<void(const roster&)> save_roster;
  std::optional<clock_record> stored_clock;
  /// Called on an actor's thread; must not block.
  std::function<void(const clock_record&)> save_clock = [](const clock_record&) {};
  /// Returns the format with which the data directory is durably marked. Any thread.
  std::function<std::uint32_t()> directory_format = [] { return data_format; };
  /// Starts to mark the data directory with `data_format`. Any thread; must not block.
  std::function<void()> mark_directory = [] {};
  const duration_histogram* api_durations = nullptr;  ///< null: the node announces no load
  fatal_error_handler on_fatal_error;
  /// Called when the controller has refused this node for good, for example because it was removed.
  std::function<void(const problem&)> on_refused = [](const problem&) {};
  /// Called with a sentence for the operator when the node must stop, and must not start on this
  /// data again.
  std::function<void(const std::string&)> on_barred = [](const std::string&) {};
  /// Called once, with a sentence for the operator, when the node has found damaged data.
  std::function<void(const std::string&)> on_damaged = [](const std::string&) {};
};

/// The actors of a node's partitions, by number. One thread may add actors while others read.
class partition_actor_list {
 public:
  explicit partition_actor_list(std::size_t capacity) : actors_(capacity) {}
  void push_back(caf::actor actor) {
    actors_.at(size_) = std::move(actor);
    ++size_;
  }
  std::size_t size() const { return size_; }
  const caf::actor& operator[](std::size_t number) const { return actors_[number]; }
  const caf::actor* begin() const { return actors_.data(); }
  const caf::actor* end() const { return begin() + size_; }

 private:
  std::vector<caf::actor> actors_;
  std::atomic<std::size_t> size_{0};
};

struct forwarder_handle {
  caf::actor actor;
  std::atomic<bool> needs_ticks{false};
};

struct node_context {
  node_context(const node_actors_options& given_options, const node_actors_ports& given_ports,
               entity_router& entities);
  ~node_context();

  /// Creates the log writer, the applier, the state reader and the search index.
  void start_storage_workers();
  /// Creates an actor for each group of the map that has none. It runs with its first message.
  void spawn_missing_partitions(const partition_map& known);
  placement::preference preference_of(keys::partition_number partition) const;

  // -- sending requests to actors of this node ----------------------------------------------------
  // CAF's mailboxes have no limit. So requests are counted when they are sent, and refused with
  // `overloaded` if too many wait. The receiving actor reduces the count when it takes a request
  // out.
  using queue_length = std::atomic<std::uint32_t>;

  /// Sends a request to its partition's actor, which handles it in partition_actor::accept.
  void send_to_partition(request_envelope request);
  void send_to_partition(scan request);
  /// Sends a request for a partition that this node does not lead.
  void send_to_forwarder(request_envelope request);
  void send_to_forwarder(scan request);
  /// Returns one of the forwarding actors; the same one for the same number.
  const caf::actor& forwarder(std::uint64_t any) const {
    return forwarders[any % forwarders.size()].actor;
  }
  const caf::actor& forwarder(const request_envelope& request) const {
    return forwarder(request.to.slot);
  }
  const caf::actor& forwarder(const scan& request) const { return forwarder(request.ticket); }
  void send_to_forwarders(const auto& message) const {
    for (const auto& one : forwarders) caf::anon_send(one.actor, message);
  }
  /// Lists rows of this node's own replicas (local_list.hpp), or searches them.
  void list_local_rows(remote_scan request, std::shared_ptr<scan_sink> sink);

  bool is_index_built() const { return !search_index || search_index->is_built(); }
  bool answers_stale_reads(keys::partition_number partition) const {
    return ages.age_of(partition) && is_index_built();
  }
  std::vector<keys::partition_number> searchable_partitions() const;
  /// Returns the partitions whose search rows this node should copy, sorted.
  std::vector<keys::partition_number> partitions_to_copy() const;
  format_report own_format_report() const;
  void report_damage(const std::string& sentence);
  /// Returns true if the node is damaged, and each of its replicas has two other voters, all of
  /// which are connected. It should then stop, and join again without its data.
  bool is_due_for_rebuild() const;

  std::shared_ptr<const local_cluster_view> local_view() const { return view_.load(); }
  void publish_view(const roster& known, const std::set<node_number>& connected);
  void publish_operations(const roster& known);
  std::shared_ptr<const cluster_health> health() const { return health_.load(); }
  /// Also wakes the partitions if the state of this node has changed.
  void publish_health(const cluster_health& now);
  milliseconds leader_wait() const;  ///< how long a request waits for its partition's leader
  /// Returns true if every partition has a leader, and the market is no copy.
  bool can_serve() const;
  /// The peer router calls this on every tick.
  void watch_for_outage(const roster& known);

  const node_actors_options options;
  runtime_metrics counters;
  clock_guard clock;
  const node_actors_ports ports;  ///< with `clock` in place of the system's clock
  outage_watch outages{clock, options.clocks.outage, ports.stored_clock};
  check_budget checks{clock, options.workers};
  const steady_instant started_at = ports.clock->steady_now();
  /// The format in the roster. The first node of a new cluster has no roster yet.
  std::atomic<std::uint32_t> cluster_format{
      options.founder && ports.known.version == 0 ? ports.directory_format() : ports.known.format};
  shared_partition_map map{options.partitions};
  /// The size of the vectors below that have an element for each partition.
  const std::size_t partitions_max = options.partitions + added_partitions_max;
  const message_sender sender;
  delay_board delays{clock, map, partitions_max};
  std::atomic<disk_space_level> disk_space{disk_space_level::enough};
  std::atomic<ailment> own_ailment{ailment::none};  ///< the same as in `health`
  std::atomic<bool> turns_clients_away{false};
  /// A request has waited for a tick. It may hang in a read, so the disk should be probed.
  std::atomic<bool> has_waiting_request{false};
  std::atomic<bool> is_stopping{false};
  std::atomic<election_pace> pace{};
  std::atomic<std::uint64_t> timers_fired{0};  ///< the ticks so far, with the skipped ones
  labelled_durations peer_trips{counters.all,
                                "resalehub_peer_round_trip_seconds",
                                "Time of a message to that node and back.",
                                {"peer"}};
  injected_faults faults{clock};
  account_events_port account_events;
  std::unique_ptr<external_port> search_port;
  index_rows_port index_rows;
  erasure_port erasures;
  host_ports host;     ///< the ports that the entity hosts of all partitions share
  host_limits limits;  ///< the limits for one partition

  std::vector<queue_length> partition_queues;
  queue_length list_queue{0};
  queue_length forwarding_queue{0};
  std::atomic<bool> is_tick_queued{false};  ///< a tick waits in the mailbox of the peer router
  /// For each partition: true if this node leads the partition and accepts its requests.
  std::vector<std::atomic<bool>> leads;
  /// For each partition: true if its rows on this node are up to date.
  std::vector<std::atomic<bool>> readable;
  /// For each partition: whether `replica::entry_for_searches` has a value, that value, and the
  /// last such entry for which a search has waited.
  std::vector<std::atomic<bool>> searchable;
  std::vector<std::atomic<std::uint64_t>> entries_for_searches;
  std::vector<std::atomic<std::uint64_t>> entries_awaited;
  replica_ages ages{readable.size(), options.read_age_max, *ports.clock};
  row_follower copies;
  /// The number of partitions whose leader this node can reach.
  std::atomic<std::uint32_t> partitions_with_leader{0};
  /// The number of partitions among which this node divides the memory for entities.
  std::atomic<std::size_t> led_with_slots{0};
  /// True once the controller has answered this node's announcement of its current addresses.
  std::atomic<bool> registered{false};
  std::atomic<bool> active{true};  ///< false: an operator drains or has removed this node
  /// The purges that operators have asked for, and how many of them a finished purge has covered.
  std::atomic<std::uint64_t> purges_requested{0};
  std::atomic<std::uint64_t> purges_served{0};
  std::optional<kept_backups> backups;  ///< only the peer router uses this

  partition_actor_list partitions{partitions_max};
  caf::actor peer_router;
  std::vector<forwarder_handle> forwarders{options.forwarders};
  caf::actor controller;
  std::unique_ptr<local_index> search_index;
  std::unique_ptr<state_reader> search_worker;
  write_watch writes{clock, counters.all};  ///< the log writer
  std::unique_ptr<resalehub::applier> state_applier;
  std::unique_ptr<state_reader> reader;

 private:
  std::vector<commit_token> await_entries_for_search(const remote_scan& request);
  void read_local_rows(remote_scan request, std::shared_ptr<scan_sink> sink,
                       std::vector<commit_token> min_commits);

  std::atomic<std::shared_ptr<const local_cluster_view>> view_;
  std::atomic<std::shared_ptr<const cluster_health>> health_;
  std::atomic<operating_pointer> operations_;
};

/// Answers a request with the problem `why`, without executing it.
void refuse(const request_envelope& request, problem why);
void refuse(const scan& request, problem why);

}  // namespace resalehub
