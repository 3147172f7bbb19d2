#include "cluster/node/node.hpp"

#include <atomic>
#include <caf/actor_system.hpp>
#include <caf/actor_system_config.hpp>
#include <caf/event_based_actor.hpp>
#include <caf/send.hpp>
#include <future>
#include <list>
#include <utility>

#include "actors/runtime/actor_scheduler.hpp"
#include "base/log.hpp"
#include "base/text.hpp"
#include "cluster/node/format_gate.hpp"
#include "cluster/node/health/file_check.hpp"
#include "cluster/node/health/other_clusters.hpp"
#include "cluster/node/joining.hpp"
#include "cluster/node/node_actors.hpp"
#include "cluster/node/node_purge.hpp"
#include "cluster/node/node_settings.hpp"
#include "cluster/node/partition_actor.hpp"
#include "cluster/node/peer_router_actor.hpp"
#include "cluster/node/ticker.hpp"
#include "storage/health/directory_marks.hpp"
#include "storage/storage_failure.hpp"

CAF_ALLOW_UNSAFE_MESSAGE_TYPE(resalehub::clock_record)

namespace resalehub {
namespace {

constexpr milliseconds membership_check_interval{1000};
constexpr milliseconds handover_poll_interval{10};
constexpr milliseconds disk_poll_interval{5};
constexpr milliseconds disk_check_interval{250};
constexpr milliseconds purge_poll_interval{250};
/// A damaged node waits this long for the cluster to take it as a new one.
constexpr milliseconds rebuild_wait_max{10'000};
/// After a refusal it waits this long, and a random part of it more, so that nodes take turns.
constexpr milliseconds rebuild_pause{30'000};

std::string random_bytes(entropy_port& entropy, std::size_t count) {
  std::string bytes(count, '\0');
  entropy.fill_with_random_bytes(bytes.data(), bytes.size());
  return bytes;
}

/// The identity of the first node of a new cluster.
result<directory_identity> make_first_node_identity(std::uint32_t partitions, market_parts parts,
                                                    const market_record& market,
                                                    entropy_port& entropy) {
  if (parts.chat_slots >= slots_max)
    return problem{code::validation_failed,
                   "cluster.chat_partitions must be less than cluster.partitions."};
  directory_identity identity;
  identity.cluster = to_hex(random_bytes(entropy, 16));
  identity.partitions = partitions;
  identity.chat_slots = parts.chat_slots;
  identity.market = market;
  return identity;
}

/// Stores the list of nodes, the clock and the format in the data directory. This actor has its own
/// thread, because no other actor may wait for the disk.
class directory_writer : public caf::event_based_actor {
 public:
  directory_writer(caf::actor_config& config, data_directory& directory,
                   std::atomic<std::uint32_t>& format)
      : event_based_actor(config), directory_(directory), format_(format) {}
  caf::behavior make_behavior() override {
    return {[this](const roster& known) {
              if (auto saved = directory_.save_peers(encoded(node_message{known})); !saved)
                log_event(log_level::error, "peers_not_saved", {{"why", saved.problem().detail}});
            },
            [this](const clock_record& record) { write_clock_record(directory_.path(), record); },
            [this](caf::update_atom) { mark_format(); }};
  }
  const char* name() const override { return "directory_writer"; }

 private:
  void mark_format() {
    if (format_ == data_format) return;
    if (auto saved = directory_.upgrade_format(); !saved)
      return log_event(log_level::error, "format_not_marked", {{"why", saved.problem().detail}});
    format_ = data_format;
    log_event(log_level::info, "format_marked", {{"format", data_format}});
  }

  data_directory& directory_;
  std::atomic<std::uint32_t>& format_;
};

/// The addresses of the other nodes, for the membership checker. They are written and read on
/// different threads.
class peer_addresses {
 public:
  void update(const roster& known, node_number self) {
    auto addresses = std::make_shared<std::vector<std::string>>();
    for (const auto& one : known.nodes)
      if (one.node != self && one.standing != "removed") addresses->push_back(one.address);
    all_.store(std::shared_ptr<const std::vector<std::string>>(std::move(addresses)));
  }
  std::vector<std::string> all() const {
    const auto addresses = all_.load();
    return addresses ? *addresses : std::vector<std::string>{};
  }

 private:
  std::atomic<std::shared_ptr<const std::vector<std::string>>> all_;
};

class real_node final : public node {
 public:
  real_node(const node_options& options, const node_ports& ports)
      : options_(options), ports_(ports), system_(configure_scheduler(config_, options.workers)) {}
  ~real_node() override { stop(); }

  result<done> open();
  result<done> join(const std::vector<std::string>& addresses,
                    const std::function<bool(milliseconds)>& pause);

  entity_router& entities() override { return *actors_; }
  const shared_partition_map& map() const override { return actors_->shared_context().map; }
  push_network& broadcast() override { return actors_->broadcast(); }
  cluster_admin& admin() override { return *actors_; }
  bool ready() const override {
    return actors_->ready() && (ports_.settings == nullptr || ports_.settings->is_loaded());
  }
  std::string describe_outage() const override;
  void stop_replaced_cluster(std::string evidence) override {
    actors_->stop_replaced_cluster(std::move(evidence));
  }
  void set_kept_backups(kept_backups backups) override {
    caf::anon_send(actors_->shared_context().peer_router, std::move(backups));
  }
  clock_guard& clock() override { return actors_->shared_context().clock; }
  void reload_certificates() override { links_->reload_certificates(); }
  bool leads(keys::partition_number partition) const override {
    return actors_->shared_context().leads[partition];
  }
  void hand_over_leadership() override;
  void offer_leadership_to(node_number successor) override {
    const auto progress = std::make_shared<handover_progress>();
    progress->successor = successor;
    actors_->hand_over_leadership(progress);
  }
  std::uint64_t incarnation() const override { return incarnation_; }
  void stop() override;
  data_directory& directory() override { return *directory_; }
  const state_store& stored_rows() const override { return *state_; }
  delay_board& delays() override { return actors_->shared_context().delays; }
  std::vector<waiting_delivery> waiting_deliveries() const override {
    return actors_->metrics().waiting_deliveries.list();
  }
  metric_list metrics() const override;
  disk_state disk_space() const override { return {disk_level_.load(), free_bytes_.load()}; }

 private:
  result<done> rebuild_if_damaged();
  result<done> open_data_directory(const directory_identity& fresh);
  result<done> load_identity();
  void announce_new_market() const;
  result<done> pass_gates(std::uint32_t retired_format);
  result<std::unique_ptr<tls_links>> open_links(link_identity identity);
  result<done> open_stores();
  node_actors_ports actor_ports();
  void start_membership_and_disk_checks();
  void start_purges_and_file_checks();
  void record_damage(const std::string& sentence) const;
  void update_disk_space_level();
  void report_disk();
  void on_roster(const roster& known);
  void wait_for_injected_fault() const;

  node_options options_;
  node_ports ports_;
  const std::uint64_t process_ = ports_.entropy->next() | 1;  ///< see `link_identity`
  std::uint64_t incarnation_ = 0;
  std::unique_ptr<data_directory> directory_;
  std::unique_ptr<log_store> log_;
  std::unique_ptr<state_store> state_;
  std::atomic<std::uint32_t> directory_format_{0};
  roster known_;
  peer_addresses addresses_;
  std::atomic<bool> stopped_{false};
  std::promise<void> stop_;
  const std::shared_future<void> has_stopped_ = stop_.get_future();
  bool has_handed_over_ = false;  ///< the stop is an orderly one, not a failed start
  std::atomic<disk_space_level> disk_level_{disk_space_level::enough};
  std::atomic<std::uint64_t> free_bytes_{0};
  metric_list disk_metrics_;
  computed_gauge free_bytes_gauge_{disk_metrics_, "resalehub_disk_free_bytes",
                                   "Free space on the disk of data_dir.",
                                   [this] { return free_bytes_.load(); }};
  computed_gauge disk_level_gauge_{
      disk_metrics_, "resalehub_disk_space_level",
      "0: enough space. 1: other nodes lead its partitions. 2: commands are refused. 3: "
      "replication has stopped.",
      [this] { return static_cast<std::uint64_t>(disk_level_.load()); }};
  std::unique_ptr<node_purge> purge_;
  std::optional<file_check> file_check_;
  steady_instant rebuild_at_{};
  gauge rebuilt_{disk_metrics_, "resalehub_node_rebuilt",
                 "1 if this process has given up damaged data at its start."};
  computed_gauge outdated_files_gauge_{
      disk_metrics_, "resalehub_disk_files_to_reencrypt",
      "Files that remain to be rewritten after a change of storage.encryption_secret.",
      [this] { return purge_->outdated_files(); }};
  caf::actor_system_config config_;
  caf::actor_system system_;
  std::unique_ptr<tls_links> links_;
  std::unique_ptr<membership_checker> membership_checker_;
  threaded_log_writer* writer_ = nullptr;  ///< `actors_` owns this log writer
  std::unique_ptr<node_actors> actors_;
  caf::actor directory_writer_;
  std::list<ticker> tickers_;
};

// -- start ----------------------------------------------------------------------------------------

result<done> real_node::open() {
  TRY(is_initialised, data_directory::is_initialised(options_.directory));
  const bool joins = !is_initialised && !options_.join.empty();
  TRY(first, make_first_node_identity(options_.actors.partitions, options_.actors.parts,
                                      options_.actors.market, *ports_.entropy));
  auto opened = joins ? join(options_.join, ports_.pause) : open_data_directory(first);
  if (!opened) return opened;
  if (joins && directory_->identity().market.payments != options_.payments) {
    ports_.restart();
    return problem{code::shard_unavailable, "Start this node again, in its market's payment mode."};
  }
  TRY_VOID(rebuild_if_damaged());
  TRY(start_count, directory_->increment_start_count());
  incarnation_ = start_count;
  const auto earlier_id = data_directory::read_market_id(options_.directory, ports_.storage_keys);
  if (auto loaded = load_identity(); !loaded) return loaded;
  if (earlier_id && earlier_id->empty()) announce_new_market();
  const auto retired_format = find_retired_format(directory_format_, known_);
  if (retired_format) TRY_VOID(pass_gates(*retired_format));
  auto& preferences = options_.actors.placement.preferences;
  TRY(combined,
      placement::combine_preferences(preferences, options_.label_rules, options_.actors.parts));
  preferences = std::move(combined);
  TRY(links,
      open_links({.cluster = options_.actors.cluster,
                  .name = options_.name,
                  .node = options_.actors.self,
                  .incarnation = start_count,
                  .peer_format_min = retired_format ? data_format : 0,
                  .market = market_id_of(options_.actors.secret),
                  .generation = options_.actors.market.generation,
                  .is_unconfirmed = [this] { return actors_->local_view()->is_unconfirmed(); }}));
  links_ = std::move(links);
  if (auto stores = open_stores(); !stores) {
    if (describes_damage(stores.problem().detail)) {
      if (!read_mark(options_.directory, damaged_mark)) ports_.restart();
      record_damage(stores.problem().detail);
    }
    return stores;
  }

  directory_writer_ =
      system_.spawn<directory_writer, caf::detached>(*directory_, directory_format_);
  actors_ = std::make_unique<node_actors>(options_.actors, actor_ports());
  if (const auto damage = read_mark(options_.directory, damaged_mark))
    actors_->shared_context().report_damage(*damage);
  actors_->start();
  tickers_.emplace_back("ticker", options_.actors.tick, [this] {
    const auto& writes = actors_->shared_context().writes;
    if (writes.has_failed())
      handle_storage_failure(describe_write_wait(options_.name, writes.wait()));
    actors_->tick_unless_busy();
  });
  // Load the peer list before accepting connections; an early peer would be rejected and back off.
  links_->set_peers(peers_of(known_, options_.actors.self));
  links_->start(*actors_);
  start_membership_and_disk_checks();
  start_purges_and_file_checks();
  return done{};
}

/// Joins a cluster and creates the data directory with the identity that the cluster has given to
/// this node. It has no replicas yet: the node that leads partition 0 assigns some
/// (controller_actor::run_placement_round), and each is created by its first Raft message
/// (replica::receive).
result<done> real_node::join(const std::vector<std::string>& addresses,
                             const std::function<bool(milliseconds)>& pause) {
  // The controller recognises this data directory by a random key. If the node is stopped before it
  // has stored its identity, it joins again with another key and replaces this one.
  const auto key = random_bytes(*ports_.entropy, 32);
  no_op_link_listener listener;
  TRY(links, open_links({.cluster = directory_ ? directory_->identity().cluster : "",
                         .name = options_.name,
                         .node = 0,
                         .incarnation = 1}));
  links->start(listener);
  auto request = options_.actors.join_request;
  request.key = to_hex(key);
  request.is_rebuild = directory_ != nullptr;
  request.market = options_.market_id;
  request.payments = options_.payments.text();
  request.follows_browser = options_.follows_browser;
  TRY(response, join_cluster(*links, addresses, std::move(request), pause, ports_.notify_operator));
  directory_identity identity;
  identity.cluster = response.cluster;
  identity.node = response.node;
  identity.partitions = response.partitions;
  identity.chat_slots = response.chat_slots;
  identity.format = response.known.format;
  identity.market = response.market;
  if (!identity.market.is_mode_from_browser) identity.market.payments = options_.payments;
  identity.secrets = {{"node", key}, {"cluster", response.secret}};
  TRY_VOID(directory_ ? directory_->reset(identity) : open_data_directory(identity));
  return directory_->save_peers(encoded(node_message{std::move(response.known)}));
}

/// The stores share their files among all partitions, so the whole node is replaced. As a new
/// member it cannot break a promise of the old one. If the cluster refuses, it keeps its data.
result<done> real_node::rebuild_if_damaged() {
  const auto damage = read_mark(options_.directory, damaged_mark);
  TRY(known, read_roster(options_.directory));
  if (!damage || peers_of(known, 0).size() < 3) return done{};
  const auto deadline = ports_.clock->steady_now() + rebuild_wait_max;
  bool is_stopped = false;
  auto joined = join(read_known_addresses(options_), [&](milliseconds time) {
    is_stopped = is_stopped || !ports_.pause(time);
    return !is_stopped && ports_.clock->steady_now() < deadline;
  });
  if (is_stopped || read_mark(options_.directory, barred_mark)) return joined;
  log_event(log_level::warning, joined ? "rebuild_started" : "rebuild_postponed",
            {{"why", *damage}});
  rebuilt_.store(joined ? 1 : 0);
  if (!joined)
    rebuild_at_ =
        deadline + rebuild_pause + milliseconds{ports_.entropy->next() % rebuild_pause.count()};
  return done{};
}

result<done> real_node::open_data_directory(const directory_identity& fresh) {
  TRY(directory, data_directory::open(options_.directory, fresh, ports_.storage_keys));
  directory_ = std::move(directory);
  return done{};
}

/// Reads this node's number, its keys and the last known list of nodes from the data directory.
result<done> real_node::load_identity() {
  const auto& identity = directory_->identity();
  directory_format_ = identity.format;
  auto& actors = options_.actors;
  actors.self = static_cast<node_number>(identity.node);
  actors.founder = identity.node == 1;
  actors.cluster = identity.cluster;
  actors.partitions = identity.partitions;
  actors.parts = {identity.chat_slots};
  actors.join_request.partitions = identity.partitions;
  actors.market = identity.market;
  if (!identity.market.has_safe_defaults()) actors.limits.retention = options_.chosen_retention;
  TRY(key, directory_->load_or_create_secret("node", random_bytes(*ports_.entropy, 32)));
  actors.join_request.key = to_hex(key);
  TRY(secret, directory_->load_or_create_secret("cluster", random_bytes(*ports_.entropy, 32)));
  actors.secret = std::move(secret);
  TRY(known, read_roster(options_.directory));
  known_ = std::move(known);
  actors.join_request.restore = known_.restore;
  actors.join_request.outages = known_.outages;
  ports_.set_is_copy(is_copy(known_.restore));
  return done{};
}

void real_node::announce_new_market() const {
  const auto id = market_id_of(options_.actors.secret);
  log_event(log_level::warning, "market_created",
            {{"market", id},
             {"directory", options_.directory},
             {"payments", options_.actors.market.payments.text()}});
  ports_.notify_operator("created the new, empty market " + id + " in " + options_.directory);
}

/// Marks a directory whose format this version does not write (format_gate.hpp).
result<done> real_node::pass_gates(std::uint32_t retired_format) {
  if (directory_format_ == data_format) return done{};
  no_op_link_listener listener;
  TRY(links, tls_links::make(options_.links,
                             {.cluster = options_.actors.cluster,
                              .name = options_.name,
                              .peer_format_min = data_format},
                             {*ports_.clock, *ports_.entropy}));
  links->start(listener);
  TRY_VOID(check_no_older_node_runs(*links, peers_of(known_, options_.actors.self), retired_format,
                                    ports_.pause));
  TRY_VOID(directory_->upgrade_format());
  directory_format_ = data_format;
  log_event(log_level::warning, "format_gates_passed",
            {{"from", retired_format}, {"to", data_format}});
  ports_.notify_operator("upgraded its data from format " + std::to_string(retired_format) +
                         " to " + std::to_string(data_format) +
                         "; older versions cannot open it any more");
  return done{};
}

/// Opens the port for other nodes, and stores the addresses of this node in its join request.
result<std::unique_ptr<tls_links>> real_node::open_links(link_identity identity) {
  identity.process = process_;
  link_ports ports{.clock = *ports_.clock, .entropy = *ports_.entropy};
  if (identity.node != 0) {
    ports.on_successor = [this](const std::string& address) {
      stop_replaced_cluster("runs at " + address);
    };
    ports.on_duplicate = [this] { ports_.on_removed(std::string{duplicate_node_refusal}); };
  }
  auto links = tls_links::make(options_.links, std::move(identity), std::move(ports));
  if (!links) return links;
  auto port = (*links)->listen(options_.links_address, options_.links_port);
  if (!port && options_.links_port_may_change) port = (*links)->listen(options_.links_address, 0);
  if (!port) return std::move(port).problem();
  options_.links_port = *port;  // listen on the same port again after joining
  auto& request = options_.actors.join_request;
  request.format = data_format;
  request.name = options_.name;
  request.profile = options_.profile;
  request.region = options_.region;
  request.address = options_.links_advertise.empty() ? host_and_port(options_.links_address, *port)
                                                     : options_.links_advertise;
  (*links)->announce_address(request.address);
  request.http = options_.http;
  request.admin = options_.admin;
  return links;
}

result<done> real_node::open_stores() {
  options_.log_store.env = options_.state_store.env = directory_->env();
  options_.log_store.directory = directory_->log_path();
  TRY(log, log_store::open(options_.log_store));
  log_ = std::move(log);
  options_.state_store.directory = directory_->state_path();
  TRY(state, state_store::open(options_.state_store));
  state_ = std::move(state);
  return done{};
}

node_actors_ports real_node::actor_ports() {
  node_actors_ports ports;
  ports.system = &system_;
  ports.clock = ports_.clock;
  ports.entropy = ports_.entropy;
  ports.log = log_.get();
  ports.state = state_.get();
  ports.node_links = links_.get();
  ports.watchers = ports_.pushes;
  ports.index = ports_.index;
  ports.settings = ports_.settings;
  ports.kinds = [kinds = ports_.kinds](kind_prefix prefix) {
    return prefix == controller_kind()->prefix ? controller_kind() : kinds(prefix);
  };
  ports.index_rules = ports_.index_rules;
  ports.external_ports = ports_.external_ports;
  ports.make_writer = [this](log_store& store, durable_callback durable) {
    auto writer = make_log_writer(store, [this, durable = std::move(durable)](auto appends) {
      wait_for_injected_fault();
      durable(std::move(appends));
    });
    writer_ = writer.get();
    return writer;
  };
  ports.make_applier = make_applier;
  ports.make_reader = [this](const state_store& store) {
    return make_state_reader(store, options_.reader_threads);
  };
  ports.make_search_worker = [this](const state_store& store) {
    return make_state_reader(store, options_.search_threads);
  };
  ports.api_durations = ports_.api_durations;
  ports.known = known_;
  ports.stored_clock = read_clock_record(options_.directory);
  ports.save_clock = [this](const clock_record& record) {
    caf::anon_send(directory_writer_, record);
  };
  ports.save_roster = [this](const roster& known) { on_roster(known); };
  ports.directory_format = [this] { return directory_format_.load(); };
  ports.mark_directory = [this] { caf::anon_send(directory_writer_, caf::update_atom::value); };
  ports.on_refused = [on_removed = ports_.on_removed](const problem& why) {
    on_removed(why.detail);
  };
  ports.on_barred = [this](const std::string& sentence) {
    write_mark(options_.directory, barred_mark, sentence);
    ports_.on_removed(sentence);
  };
  ports.on_damaged = [this](const std::string& sentence) { record_damage(sentence); };
  ports.on_fatal_error = [](const std::string& sentence) { fail(sentence); };
  return ports;
}

/// Called by the log writer's thread after each sync.
void real_node::wait_for_injected_fault() const {
  const auto& faults = actors_->shared_context().faults;
  const auto synced_at = ports_.clock->steady_now();
  while (faults.delays_sync(synced_at) &&
         has_stopped_.wait_for(disk_poll_interval) == std::future_status::timeout) {
  }
}

/// Called by the peer router's actor with each new list of nodes.
void real_node::on_roster(const roster& known) {
  const auto self = options_.actors.self;
  addresses_.update(known, self);
  ports_.set_is_copy(is_copy(known.restore));
  caf::anon_send(directory_writer_, known);
  for (const auto& one : known.nodes)
    if (one.node == self && one.standing == "removed")
      ports_.on_removed("This node was removed from its cluster.");
}

// -- checks while the node runs -------------------------------------------------------------------

void real_node::start_membership_and_disk_checks() {
  membership_checker_ = std::make_unique<membership_checker>(*links_, options_.actors.join_request,
                                                             ports_.on_removed);
  tickers_.emplace_back("membership", membership_check_interval, [this] {
    auto addresses = addresses_.all();
    addresses.insert(addresses.end(), options_.join.begin(), options_.join.end());
    membership_checker_->check(std::move(addresses));
  });
  const auto check_disk = [this] {
    update_disk_space_level();
    report_disk();
  };
  check_disk();
  tickers_.emplace_back("disk space", disk_check_interval, check_disk);
}

void real_node::start_purges_and_file_checks() {
  purge_ =
      std::make_unique<node_purge>(actors_->shared_context(), *directory_, options_.purge_interval);
  file_check_.emplace(actors_->shared_context());
  tickers_.emplace_back("purge", purge_poll_interval, [this] {
    file_check_->step();
    const auto& context = actors_->shared_context();
    if (ports_.clock->steady_now() >= rebuild_at_ && context.is_due_for_rebuild()) ports_.restart();
    // A purge would read the damaged file, which ends the process.
    for (bool continues = context.counters.damaged == 0; continues && !stopped_;)
      continues = purge_->step();
  });
}

void real_node::record_damage(const std::string& sentence) const {
  write_mark(options_.directory, damaged_mark, sentence);
  ports_.on_damaged(sentence);
}

void real_node::update_disk_space_level() {
  const auto free = directory_->free_bytes();
  free_bytes_ = free;
  const auto before = disk_level_.load();
  const auto now = next_disk_space_level(free, options_.free_bytes_min, before);
  if (now == before) return;
  disk_level_ = now;
  actors_->set_disk_space_level(now);
  const bool enough = now == disk_space_level::enough;
  log_event(enough ? log_level::info : log_level::error,
            enough ? "disk_space_recovered" : "disk_full",
            {{"space_level", name_of(now)},
             {"free_bytes", free},
             {"wanted_bytes", options_.free_bytes_min},
             {"directory", options_.directory}});
}

void real_node::report_disk() {
  const std::uint64_t free = free_bytes_;
  disk_report now{.room_bytes = free - std::min(free, 2 * options_.free_bytes_min)};
  for (const auto& file : state_->table_files()) now.state_bytes += file.bytes;
  actors_->report_disk(now);
}

std::string real_node::describe_outage() const {
  auto outage = actors_->describe_outage();
  if (outage.empty() || links_->metrics().connected > 0) return outage;
  const auto& files = options_.links.files;
  for (const auto& [file, days] : days_left_of_certificates())
    if (days < 0 && (file == files.certificate || file == files.authority))
      return "The other nodes refuse this one, because the certificate " + file +
             " has expired. Renew it; the node needs no restart.";
  const auto& links = links_->metrics();
  if (links.connections == 0 && links.fault_count(link_fault::refused_by_peer) > 0)
    return "Other nodes run, but refuse this one. Their log lines link_refused have the reason.";
  return outage;
}

metric_list real_node::metrics() const {
  metric_list all = disk_metrics_;
  for (const auto* more :
       {&actors_->metrics().all, &writer_->metrics().all, &links_->metrics().all})
    all.insert(all.end(), more->begin(), more->end());
  return all;
}

// -- stop -----------------------------------------------------------------------------------------

void real_node::hand_over_leadership() {
  has_handed_over_ = true;
  auto left = options_.handover;
  bool leads = true;
  while (leads && left.count() > 0) {
    const auto progress = std::make_shared<handover_progress>();
    const auto partitions = actors_->partition_actors().size();
    actors_->hand_over_leadership(progress);
    while (progress->answered < partitions && left.count() > 0) {
      left = ports_.pause(handover_poll_interval) ? left - handover_poll_interval : milliseconds{0};
    }
    leads = progress->leading > 0 || progress->answered < partitions;
  }
  log_event(log_level::info, "handed_over", {{"all", leads ? "no" : "yes"}});
}

void real_node::stop() {
  if (stopped_.exchange(true) || !links_) return;
  if (actors_) {
    // An orderly stop would wait for the disk without a limit, so a late write must end first.
    for (const auto& writes = actors_->shared_context().writes; writes.wait().count() > 0;) {
      if (writes.is_hanging())
        handle_storage_failure(describe_write_wait(options_.name, writes.wait()));
      has_stopped_.wait_for(disk_poll_interval);
    }
    stop_.set_value();
    tickers_.clear();
    caf::anon_send_exit(directory_writer_, caf::exit_reason::user_shutdown);
    actors_->stop();
    if (auto record = read_clock_record(options_.directory);
        record && record->held && has_handed_over_) {
      record->hold_left = {};
      write_clock_record(options_.directory, *record);
    }
  }
  links_->stop();
}

}  // namespace

result<std::unique_ptr<node>> node::start(const node_options& options, const node_ports& ports) {
  auto made = std::make_unique<real_node>(options, ports);
  TRY_VOID(made->open());
  return std::unique_ptr<node>(std::move(made));
}

result<done> node::init_member(const node_options& options, const node_ports& ports) {
  return real_node{options, ports}.join(options.join, ports.pause);
}

result<directory_identity> node::init_cluster(const std::string& directory,
                                              std::uint32_t partitions, market_parts parts,
                                              const market_record& market, entropy_port& entropy) {
  TRY(is_initialised, data_directory::is_initialised(directory));
  if (is_initialised)
    return problem{code::already_exists,
                   "The directory " + directory + " belongs to a node already."};
  auto identity = make_first_node_identity(partitions, parts, market, entropy);
  if (!identity) return identity;
  TRY(made, data_directory::open(directory, *identity));
  return made->identity();
}

}  // namespace resalehub
