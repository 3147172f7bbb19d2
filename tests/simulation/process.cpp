#include "tests/simulation/process.hpp"

#include <stdexcept>
#include <utility>

#include "actors/entity_kinds.hpp"
#include "actors/market/presets.hpp"
#include "actors/sandbox/sandbox_ports.hpp"
#include "base/encoding/message_pack.hpp"
#include "search/client.hpp"
#include "storage/file_keys.hpp"
#include "storage/storage_failure.hpp"
#include "tests/simulation/outside_providers.hpp"
#include "tests/simulation/workloads/broken_picture_port.hpp"
#include "tests/simulation/workloads/deals/parcel_labels.hpp"
#include "tests/simulation/workloads/flaky_payment_port.hpp"

namespace resalehub::simulation {
namespace {

constexpr std::uint32_t half_per_million = 500'000;

struct disk_failure : std::runtime_error {
  using std::runtime_error::runtime_error;
};

/// The process whose stores are in use. RocksDB's failure handler is global and has no other way to
/// know.
process* current_process = nullptr;

class process_scope {
 public:
  explicit process_scope(process& who) : before_(std::exchange(current_process, &who)) {}
  ~process_scope() { current_process = before_; }

 private:
  process* before_;
};

void install_storage_failure_handler() {
  static const bool once = [] {
    set_storage_failure_handler([](const std::string& sentence) {
      if (current_process != nullptr) current_process->fail_with(sentence);
      throw disk_failure(sentence);
    });
    return true;
  }();
  (void)once;
}

/// Gives the payment port access to the node's actors, which are created after the port.
class own_node_router final : public entity_router {
 public:
  explicit own_node_router(const std::unique_ptr<node_actors>& actors) : actors_(actors) {}
  void send(resalehub::request_envelope request) override { actors_->send(std::move(request)); }
  void list(scan request) override { actors_->list(std::move(request)); }

 private:
  const std::unique_ptr<node_actors>& actors_;
};

caf::actor_system_config& without_threads(caf::actor_system_config& config) {
  config.set("scheduler.policy", caf::atom("testing"));
  return config;
}

}  // namespace

bool process_environment::is_flaky(const std::string& port) const {
  if (flaky != flaky_providers::by_seed) return flaky == flaky_providers::all;
  return random_stream(seed, port).chance(half_per_million);
}

process::process(const process_environment& environment, const process_machine& on)
    : machine_(on.number),
      persisted_(on.persisted),
      clock_(on.clock),
      disk_(on.disk),
      log_checker_(environment.logs),
      hooks_(environment.hooks),
      entropy_(random_stream(environment.seed, "node/" + std::to_string(machine_) + "/" +
                                                   std::to_string(persisted_.incarnation + 1))) {
  install_storage_failure_handler();
  const process_scope scope(*this);
  ++persisted_.incarnation;
  if (environment.has_settings) {
    auto defaults = market::default_settings();
    defaults.delivery = simulated_delivery_table();
    for (const auto* of_workload :
         {"shop", "splits", "webhooks", "watched", "walked", "wished", "invoiced"})
      defaults.categories.emplace_back().id = of_workload;
    if (!defaults.duties) defaults.duties.emplace();
    defaults.duties->notices.on = true;
    if (environment.safeguards) defaults.safeguards = *environment.safeguards;
    if (const money cost{500, *currency::from_text("EUR")}; environment.has_extras)
      defaults.extras = market::extras_settings{true, {{{}, 1, cost, cost, cost, 90, cost, 90}}};
    if (environment.auctions) defaults.auctions = *environment.auctions;
    settings_ = std::make_unique<market::settings_copy>(std::move(defaults));
  }
  open_stores(environment);
  if (!failure_.empty()) return;
  links_ = std::make_unique<simulated_links>(
      environment.simulated_network, machine_,
      identity{persisted_.node, persisted_.name, persisted_.incarnation});
  system_ = std::make_unique<caf::actor_system>(without_threads(config_));
  system_->await_actors_before_shutdown(false);
  auto options = environment.options;
  options.self = persisted_.node;
  options.founder = persisted_.founder;
  options.partitions = persisted_.partitions;
  options.cluster = "simulated";
  options.secret = "secret";
  options.join_request = {persisted_.key,       persisted_.name, "", address_of(machine_), "", "",
                          persisted_.partitions};
  options.join_request.restore = persisted_.known.restore;
  options.join_request.region = persisted_.region;
  options.join_request.profile = persisted_.profile;
  options.join_request.format = persisted_.program_format;
  open_payment(environment);
  external_ports["webhook"] = &environment.webhook_receiver;
  pictures_ = std::make_unique<broken_picture_port>();
  external_ports[std::string{picture_download::port}] = pictures_.get();
  actors_ = hooks_.make_actors ? hooks_.make_actors(*this, options, ports_for(environment))
                               : std::make_unique<node_actors>(options, ports_for(environment));
  links_->start(*actors_);
  actors_->start();
  file_check_.emplace(actors_->shared_context());
}

void process::tick() {
  actors_->tick();
  file_check_->step();
  if (actors_->shared_context().is_due_for_rebuild()) fail_with("it restarts to be rebuilt");
}

void process::open_stores(const process_environment& environment) {
  // With a quarter of the seeds the nodes encrypt their files, and change the key at each start.
  if (random_stream(environment.seed, "encryption").below(4) == 0) {
    const bool is_even = persisted_.incarnation % 2 == 0;
    disk_.encrypt_with(is_even ? "even" : "odd", is_even ? "odd" : "even");
  }
  auto options = environment.stores;
  options.env = disk_.env();
  options.opening_threads = 1;
  try {
    options.directory = "/node/log";
    auto log = log_store::open(options);
    if (!log) return fail_with(log.problem().detail);
    log_ = std::move(*log);
    options.directory = "/node/state";
    auto state = state_store::open(options);
    if (!state) return fail_with(state.problem().detail);
    state_ = std::move(*state);
    for (const auto& rows : persisted_.restored_rows) {
      state_->import_rows(*rows);
      disk_.run_background();
    }
    if (!std::exchange(persisted_.restored_rows, {}).empty()) state_->sync();
    disk_.run_background();
    // A node that has lost its partition map still has the logs of added groups.
    const auto known = std::max(persisted_.partitions, persisted_.known.map.group_count());
    for (group_number group = 0; group < known || log_->load(group).member != 0; ++group)
      log_checker_.opened(machine_, group, log_->load(group), state_->applied(group).index);
  } catch (const disk_failure&) {
  }
}

/// The sandbox provider stores its charges as entities in the cluster, so it sends requests to this
/// node.
void process::open_payment(const process_environment& environment) {
  own_router_ = std::make_unique<own_node_router>(actors_);
  messaging_ = make_sandbox_messaging_port(*own_router_);
  for (const auto* name : {"email", "sms", "push"}) external_ports[name] = messaging_.get();
  const auto open = [&](std::string_view port, auto make_sandbox) {
    return environment.providers ? environment.providers->make_port(port, persisted_.known.restore)
                                 : make_sandbox(*own_router_);
  };
  payment_ = open(psp::port, make_sandbox_payment_port);
  const auto provider_stream =
      "payment/" + std::to_string(machine_) + "/" + std::to_string(persisted_.incarnation);
  if (environment.is_flaky("payment"))
    payment_ = std::make_unique<flaky_payment_port>(
        std::move(payment_), environment.time, random_stream(environment.seed, provider_stream));
  external_ports["payment"] = payment_.get();
  payout_ = open(payout_port::name, make_sandbox_payout_port);
  if (environment.is_flaky("payout"))
    payout_ = std::make_unique<flaky_payment_port>(
        std::move(payout_), environment.time,
        random_stream(environment.seed, provider_stream + "/payout"));
  external_ports["payout"] = payout_.get();
  carrier_ = open(carrier_port::name, make_sandbox_carrier_port);
  if (environment.is_flaky("carrier"))
    carrier_ = std::make_unique<flaky_payment_port>(
        std::move(carrier_), environment.time,
        random_stream(environment.seed, provider_stream + "/carrier"));
  external_ports["carrier"] = carrier_.get();
}

node_actors_ports process::ports_for(const process_environment& environment) {
  node_actors_ports ports;
  ports.system = system_.get();
  ports.clock = &clock_;
  ports.entropy = &entropy_;
  ports.log = log_.get();
  ports.state = state_.get();
  ports.node_links = links_.get();
  if (environment.has_watchers) ports.watchers = &watchers;
  ports.kinds = environment.kinds;
  ports.settings = settings_.get();
  ports.index_rules = find_index_rule;
  ports.index = search::plugin();
  ports.external_ports = external_ports;
  ports.make_writer = [this](log_store& store, durable_callback durable) {
    auto made = log_checker_.watched(machine_, make_inline_log_writer(store, std::move(durable)));
    writer_ = made.get();
    return made;
  };
  ports.make_applier = [this](state_store& store, std::size_t bytes, applied_callback applied) {
    auto made =
        log_checker_.watched(machine_, make_inline_applier(store, bytes, std::move(applied)));
    applier_ = made.get();
    return made;
  };
  ports.make_reader = [this](const state_store& store) {
    auto made = std::make_unique<testing::manual_reader>(store, [this] { return entropy_.next(); });
    reader_ = made.get();
    return made;
  };
  ports.known = persisted_.known;
  ports.save_roster = [this](const roster& known) { persisted_.known = known; };
  ports.directory_format = [this] { return persisted_.directory_format; };
  ports.mark_directory = [this] { persisted_.directory_format = data_format; };
  ports.stored_clock = persisted_.clock;
  // Most workloads move all clocks, which must not look like an outage or a step back.
  if (environment.options.clocks.outage.count() > 0)
    ports.save_clock = [this](const clock_record& record) { persisted_.clock = record; };
  ports.on_damaged = [this](const std::string&) { persisted_.is_damaged = true; };
  ports.on_barred = [this](const std::string& sentence) {
    fail_with(persisted_.barred = sentence);
  };
  ports.on_fatal_error = [this](const std::string& sentence) { fail_with(sentence); };
  return ports;
}

process::~process() {
  failure_ = "the process has ended";
  if (links_) links_->stop();
  if (actors_) {
    const process_scope scope(*this);
    actors_->end_actors(node_actors::stop_mode::immediate);
    while (scheduler().try_run_once()) {
    }
    scheduler().clock().cancel_all();
  }
  actors_.reset();
  system_.reset();
}

caf::scheduler::test_coordinator& process::scheduler() const {
  return dynamic_cast<caf::scheduler::test_coordinator&>(system_->scheduler());
}

void process::step(random_stream& random) {
  const process_scope scope(*this);
  auto& jobs = scheduler().jobs;
  const auto which = static_cast<std::ptrdiff_t>(random.below(jobs.size()));
  std::rotate(jobs.begin(), jobs.begin() + which, jobs.begin() + which + 1);
  if (hooks_.before_turn) hooks_.before_turn(*this, *jobs.front());
  scheduler().try_run_once();
  if (hooks_.after_turn) hooks_.after_turn(*this);
}

std::string process::describe(keys::partition_number partition) const {
  const auto log = log_->load(partition);
  const auto at = state_->applied(partition);
  stored_membership known;
  if (const auto bytes = state_->members(partition); !bytes.empty()) (void)unpack(bytes, known);
  std::string out =
      "partition " + std::to_string(partition) + ", member " + std::to_string(log.member) +
      ": term " + std::to_string(log.hard.term) + ", log " + std::to_string(log.compacted_index) +
      "-" + std::to_string(log.compacted_index + log.entries.size()) + ", applied " +
      std::to_string(at.index) + ", inconsistent until " + std::to_string(at.inconsistent_until) +
      ", members as of entry " + std::to_string(known.index) + ":";
  for (const auto member : known.members.voters) out += " " + std::to_string(member);
  for (const auto member : known.members.learners) out += " learner " + std::to_string(member);
  for (const auto member : known.members.outgoing) out += " outgoing " + std::to_string(member);
  return out;
}

bool process::use_stores(const std::function<void()>& what) {
  const process_scope scope(*this);
  try {
    what();
    return true;
  } catch (const disk_failure&) {
    return false;
  }
}

void process::run_log_writer() {
  use_stores([this] {
    writer_->run_once();
    disk_.run_background();
  });
}

void process::run_one_read() {
  use_stores([this] { reader_->run_one(); });
}

void process::run_applier() {
  use_stores([this] {
    applier_->run_once();
    disk_.run_background();
  });
}

}  // namespace resalehub::simulation
