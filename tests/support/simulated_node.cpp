#include "tests/support/simulated_node.hpp"

#include <algorithm>
#include <caf/send.hpp>
#include <cstring>
#include <utility>

#include "actors/entity_kinds.hpp"
#include "base/check.hpp"
#include "cluster/node/peer_router_actor.hpp"
#include "search/client.hpp"
#include "tests/support/manual_reader.hpp"

namespace resalehub::testing {
namespace {

caf::actor_system_config& without_threads(caf::actor_system_config& config) {
  config.set("scheduler.policy", caf::atom("testing"));
  return config;
}

class collecting_sink final : public response_sink, public scan_sink {
 public:
  void deliver(std::vector<response_envelope> batch) override {
    for (auto& response : batch) responses.push_back(std::move(response));
  }
  void deliver_scan(scan_response response) override { scans.push_back(std::move(response)); }
  std::vector<response_envelope> responses;
  std::vector<scan_response> scans;
};

/// Answers an ascending scan with the merged rows of all partitions.
class merging_sink final : public scan_sink {
 public:
  merging_sink(scan whole, std::uint32_t partitions)
      : whole_(std::move(whole)), missing_(partitions) {}
  void deliver_scan(scan_response response) override {
    if (missing_ == 0) return;
    missing_ = response.outcome ? missing_ - 1 : 0;
    if (response.outcome) {
      for (auto& row : *response.outcome) rows_.push_back(std::move(row));
      if (missing_ > 0) return;
      std::ranges::sort(rows_, {}, &listed_row::key);
      rows_.resize(std::min<std::size_t>(rows_.size(), whole_.limit));
      response.outcome = std::move(rows_);
    }
    whole_.sink->deliver_scan(std::move(response));
  }

 private:
  scan whole_;
  std::uint32_t missing_;
  std::vector<listed_row> rows_;
};

problem no_leader() { return {code::shard_unavailable, "this node does not lead the partition"}; }

class collecting_push_sink final : public push_sink {
 public:
  explicit collecting_push_sink(std::vector<push>& into) : into_(into) {}
  void publish(std::vector<push> batch) override {
    for (auto& one : batch) into_.push_back(std::move(one));
  }

 private:
  std::vector<push>& into_;
};

}  // namespace

std::uint64_t test_entropy::next() {
  state_ += 0x9e3779b97f4a7c15ull;
  auto z = state_;
  z = (z ^ (z >> 30)) * 0xbf58476d1ce4e5b9ull;
  z = (z ^ (z >> 27)) * 0x94d049bb133111ebull;
  return z ^ (z >> 31);
}

void test_entropy::fill_with_random_bytes(void* bytes, std::size_t count) {
  auto* out = static_cast<unsigned char*>(bytes);
  for (std::size_t i = 0; i < count; ++i) out[i] = static_cast<unsigned char>(next());
}

/// Takes the place of peer_router_actor: there are no other nodes, so it refuses all requests.
class lone_peer_router : public caf::event_based_actor {
 public:
  using event_based_actor::event_based_actor;
  caf::behavior make_behavior() override {
    return {[](const request_envelope& request) { refuse(request, no_leader()); },
            [](const scan& request) { refuse(request, no_leader()); }, [](const leader_hint&) {},
            [](const message_to_all&) {}};
  }
};

/// Everything that a crash ends.
struct simulated_node::running_node {
  explicit running_node(simulated_node& node)
      : pushes(node.pushed), system(without_threads(config)) {
    system.await_actors_before_shutdown(false);
    const auto settings = node_options_of(options{});
    log = opened<log_store>(node, settings.log_store, "/node/log");
    state = opened<state_store>(node, settings.state_store, "/node/state");
    context =
        std::make_unique<node_context>(options_of(node, settings.actors), ports_of(node), node);
    context->host.metrics = &node.counters;  // they survive a crash
    context->start_storage_workers();
    context->peer_router = system.spawn<lone_peer_router>();
    context->forwarders.front().actor = context->peer_router;
    context->spawn_missing_partitions(*context->map.current());
    for (const auto& partition : partition_actors()) caf::anon_send(partition, partition_flush{});
  }

  ~running_node() {
    caf::anon_send_exit(context->peer_router, caf::exit_reason::kill);
    for (const auto& partition : partition_actors())
      caf::anon_send_exit(partition, caf::exit_reason::kill);
    while (scheduler().try_run_once()) {
    }
    scheduler().clock().cancel_all();
    context.reset();
  }

  template <class Store>
  static std::unique_ptr<Store> opened(simulated_node& node, store_options settings,
                                       const std::string& directory) {
    settings.directory = directory;
    settings.env = node.env_->env();
    auto store = Store::open(settings);
    check(store.ok(), store.ok() ? "" : store.problem().detail);
    return std::move(*store);
  }

  caf::scheduler::test_coordinator& scheduler() {
    return dynamic_cast<caf::scheduler::test_coordinator&>(system.scheduler());
  }
  const partition_actor_list& partition_actors() const { return context->partitions; }

  static node_actors_options options_of(const simulated_node& node, node_actors_options options) {
    options.founder = true;
    options.partitions = node.options_.partitions;
    options.limits = node.options_.limits;
    options.entities_memory_bytes = options.limits.memory_bytes * options.partitions;
    options.log_tail_bytes_max = std::uint64_t{options.partitions} << 20;
    options.sync_every_bytes = 1u << 20;
    return options;
  }

  node_actors_ports ports_of(simulated_node& node) {
    node_actors_ports ports;
    ports.system = &system;
    ports.clock = &node.clock;
    ports.entropy = &node.entropy;
    ports.log = log.get();
    ports.state = state.get();
    ports.node_links = &links;
    ports.watchers = &pushes;
    ports.kinds = node.kinds_;
    ports.settings = node.options_.settings;
    ports.index_rules = find_index_rule;
    ports.index = search::plugin();
    ports.external_ports = node.external_ports;
    ports.make_writer = [this](log_store& store, durable_callback durable) {
      auto made = make_inline_log_writer(store, std::move(durable));
      writer = made.get();
      return made;
    };
    ports.make_applier = [this](state_store& store, std::size_t bytes, applied_callback applied) {
      auto made = make_inline_applier(store, bytes, std::move(applied));
      applier = made.get();
      return made;
    };
    ports.make_reader = [this, &node](const state_store& store) {
      auto made =
          std::make_unique<manual_reader>(store, [&node] { return node.step_order_.next(); });
      reader = made.get();
      return made;
    };
    ports.on_fatal_error = [](const std::string& sentence) { fail(sentence); };
    return ports;
  }

  no_links links;
  collecting_push_sink pushes;
  std::unique_ptr<log_store> log;
  std::unique_ptr<state_store> state;
  inline_log_writer* writer = nullptr;  ///< owned by the context
  inline_applier* applier = nullptr;
  manual_reader* reader = nullptr;
  caf::actor_system_config config;
  caf::actor_system system;
  std::unique_ptr<node_context> context;
};

simulated_node::simulated_node(kinds_lookup kinds, simulated_node_options options)
    : entropy(options.seed),
      step_order_(options.seed + 1),
      kinds_(std::move(kinds)),
      options_(options),
      env_(crash_test_env::make()) {}

simulated_node::~simulated_node() = default;

void simulated_node::start() {
  node_ = std::make_unique<running_node>(*this);
  run();
}

void simulated_node::crash() {
  auto disk = env_->after_crash(entropy.next());
  node_.reset();
  env_ = std::move(disk);
}

/// Decides at random whether an actor, a read, the log writer or the applier runs next, so that the
/// disk may be slow or fast.
bool simulated_node::step() {
  const auto turn = step_order_.next() % 8;
  if (turn == 0 && node_->applier->run_once()) return true;
  if (turn == 1 && node_->writer->run_once()) return true;
  const auto read = [this] { return !reads_stalled && node_->reader->run_one(); };
  if (turn == 2 && read()) return true;
  return node_->scheduler().try_run_once() || read() || node_->writer->run_once() ||
         node_->applier->run_once();
}

void simulated_node::run() {
  while (step()) {
  }
}

void simulated_node::run_disk() {
  while (node_->writer->run_once() || node_->applier->run_once()) {
  }
}

void simulated_node::advance(milliseconds time) {
  constexpr milliseconds tick{100};
  for (const auto end = clock.at + time; clock.at < end;) {
    clock.at = std::min(end, clock.at + tick);
    for (const auto& partition : node_->partition_actors())
      caf::anon_send(partition, partition_tick{});
    run();
  }
}

void simulated_node::send(request_envelope request) {
  if (!node_) return;  // sent by an actor while the node crashes
  node_->context->send_to_partition(std::move(request));
}

void simulated_node::list(scan request) {
  if (request.reads_one_partition()) return node_->context->send_to_partition(std::move(request));
  check(!request.descending, "a simulated node merges only ascending scans");
  request.sink = std::make_shared<merging_sink>(request, partitions());
  for (std::uint32_t n = 0; n < partitions(); ++n) {
    request.partition = static_cast<keys::partition_number>(n);
    node_->context->send_to_partition(request);
  }
}

std::optional<result<answer>> simulated_node::response_to(request_envelope request) {
  auto sink = std::make_shared<collecting_sink>();
  request.sink = sink;
  if (request.deadline == steady_instant{})
    request.deadline = clock.steady_now() + milliseconds{10000};
  send(std::move(request));
  while (sink->responses.empty() && step()) {
  }
  if (sink->responses.empty()) return std::nullopt;
  return std::move(sink->responses.front().outcome);
}

const state_store& simulated_node::state() const { return *node_->state; }

std::size_t simulated_node::rows_stored(family column_family) const {
  std::size_t rows = 0;
  node_->state->scan({column_family, "", ""},
                     [&](std::string_view, std::string_view) { return ++rows > 0; });
  return rows;
}

std::vector<listed_row> simulated_node::rows_of(const std::string& index, slot_number slot,
                                                const std::string& from, std::uint32_t limit) {
  auto sink = std::make_shared<collecting_sink>();
  scan request;
  request.index = index;
  request.slot = slot;
  request.from = from;
  request.limit = limit;
  request.deadline = clock.steady_now() + milliseconds{10000};
  request.sink = sink;
  list(std::move(request));
  while (sink->scans.empty() && step()) {
  }
  check(!sink->scans.empty() && sink->scans.front().outcome.ok(), "a scan is answered");
  return *sink->scans.front().outcome;
}

}  // namespace resalehub::testing
