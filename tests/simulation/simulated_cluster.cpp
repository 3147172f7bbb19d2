#include "tests/simulation/simulated_cluster.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "base/encoding/message_pack.hpp"
#include "cluster/node/joining.hpp"
#include "cluster/node/node_settings.hpp"
#include "tests/simulation/fault_effects.hpp"

namespace resalehub::simulation {
namespace {

constexpr virtual_ns tick_ns = 50 * millisecond_ns;
constexpr virtual_ns condition_interval_ns = 20 * millisecond_ns;
/// Factors by which a disk is slower than the fastest one. A bug that answers before data is synced
/// shows only when the sync takes long enough.
const std::vector<virtual_ns> slowdowns{1, 1, 1, 4, 20};

/// Ignores the events of the links of a node that has not joined yet.
class discarding_listener final : public link_listener {
 public:
  void on_connected(node_number, std::uint64_t) override {}
  void on_disconnected(node_number) override {}
  void on_message(node_number, std::uint64_t, std::string) override {}
  void on_join_request(std::string, std::string, std::function<void(std::string)>) override {}
};

/// Returns true if a workload compares all public events at its end, so that none may expire.
bool compares_all_events(const run_options& of) {
  constexpr std::array<std::string_view, 7> readers{
      "auctions", "feed", "lasting", "notifications", "splits", "webhooks", "wishes"};
  return std::ranges::find_first_of(of.workloads, readers) != of.workloads.end();
}

/// Returns times after which data expires within a run.
retention_times short_retention() {
  constexpr milliseconds time{1500};
  return {.guest_carts = time,
          .checkouts = time,
          .sign_ins = time,
          .notifications = time,
          .events = time};
}

/// Each limit keeps its ordinary value in half of the runs, and has its lowest one in a quarter.
void draw_limits(const run_options& of, node_actors_options& out) {
  random_stream random(of.seed, "options/limits");
  const auto draw = [&]<class Limit>(Limit& limit, std::int64_t lowest, std::int64_t highest) {
    const auto between = random.between(lowest, highest);
    if (const auto dice = random.below(4); dice < 2)
      limit = static_cast<Limit>(dice == 0 ? lowest : between);
  };
  draw(out.log_tail_bytes_max, 4096 * of.partitions, 1 << 17);
  draw(out.sync_every_bytes, 16'384, 1 << 18);
  draw(out.entities_memory_bytes, 1, 1 << 17);
  draw(out.forwarders, 1, 3);
  draw(out.limits.outbox_in_flight, 4, 16);
  draw(out.limits.pending_requests_max, 64, 512);
  draw(out.limits.chain_steps_max, 0, 8);
  draw(out.limits.batch_bytes_max, 2048, 16'384);
  draw(out.limits.idempotency_records_erased_max, 8, 256);
  draw(out.limits.retry_max, 500, 10'000);
  draw(out.limits.retry_join_wait, 1, 500);
  draw(out.limits.fan_out_interval, 0, 1000);
  draw(out.limits.move_step_bytes, 4096, 65'536);
  draw(out.limits.move_backlog_bytes_max, 65'536, 1 << 20);
  draw(out.limits.fill_step_entities, 2, 32);
  draw(out.snapshot_chunk_bytes, 4096, 65'536);
  draw(out.row_page_bytes, 1, 4096);
}

node_actors_options options_for(const run_options& of) {
  auto out = node_options_of(options{}).actors;
  out.tick = milliseconds{tick_ns / millisecond_ns};
  out.unreachable_after = milliseconds{2000};
  out.replace_after = milliseconds{8000};
  out.clocks.jump_hold = milliseconds{0};  // workloads reach distant timers by moving all clocks
  out.clocks.outage = milliseconds{0};
  out.check_interval = milliseconds{0};
  if (of.has_regions()) {
    out.placement.preferences = placement::divide_into_homes(region_names);
    out.read_age_max = *options{}.cluster_read_age_max_ms;
  }
  out.market.automatic_partitions = false;  // the workload "resizing" turns them on
  if (of.has_resizing()) {
    random_stream thresholds(of.seed, "options/resizing");
    out.resizing = {.window = milliseconds{250},
                    .hold = milliseconds{thresholds.between(500, 4000)},
                    .split_requests_per_s = static_cast<std::uint64_t>(thresholds.between(4, 30)),
                    .split_bytes = std::uint64_t{128 << 10} << thresholds.below(4)};
  }
  out.limits.filled_formats = list_filled_formats();
  if (of.limits == size_limits::small) {
    out.log_tail_bytes_max = 4096 * of.partitions;
    out.sync_every_bytes = 16'384;
    out.entities_memory_bytes = 8'192 * of.partitions;
    out.limits.outbox_in_flight = 4;
    out.forwarders = 1 + of.seed % 3;
    out.limits.chain_steps_max = of.seed % 8;  // so that chains end after every possible step
    out.limits.batch_bytes_max = 2048;
    out.limits.move_step_bytes = 4096;
    out.row_page_bytes = 512;
    out.limits.fill_step_entities = 2;
    out.limits.move_backlog_bytes_max = 65'536;
  }
  if (of.limits == size_limits::mixed) draw_limits(of, out);
  if (!of.workloads.empty() && of.seed % 5 == 0) out.limits.retention = short_retention();
  if (compares_all_events(of)) out.limits.retention.events = milliseconds{0};
  return out;
}

const store_options small_stores{.directory = {},
                                 .cache_bytes = 1u << 20,
                                 .write_buffer_bytes = 1u << 20,
                                 .journal_bytes = 64u << 10};

}  // namespace

/// A client that waits for a response. One of the two callbacks is set.
struct simulated_cluster::pending_request {
  machine_number at = 0;
  entity_id to;
  std::function<void(client_response)> on_response;
  std::function<void(client_rows)> rows;
};

class simulated_cluster::client_sink final : public response_sink, public scan_sink {
 public:
  client_sink(simulated_cluster& of, machine_number at, std::uint64_t generation)
      : cluster_(of), at_(at), generation_(generation) {}
  void deliver(std::vector<response_envelope> batch) override {
    for (auto& one : batch) {
      auto found = take_waiting(one.ticket);
      if (!found) continue;
      if (one.outcome) check_version(*one.outcome, found->to);
      auto response = std::make_shared<client_response>(std::move(one.outcome));
      cluster_.time_.after(0, [on_response = std::move(found->on_response), response] {
        on_response(std::move(*response));
      });
    }
  }
  void deliver_scan(scan_response scan) override {
    auto found = take_waiting(scan.ticket);
    if (!found) return;
    auto response = std::make_shared<client_rows>(std::move(scan.outcome));
    cluster_.time_.after(
        0, [on_response = std::move(found->rows), response] { on_response(std::move(*response)); });
  }

 private:
  /// Invariant A2: a response contains only committed changes.
  void check_version(const answer& given, const entity_id& of) {
    auto committed = cluster_.log_checker_.committed_version(of);
    if (const auto skipped = cluster_.skipped_versions_.find(of);
        committed > 0 && skipped != cluster_.skipped_versions_.end())
      committed += skipped->second;
    if (given.version > committed)
      cluster_.report_violation("A2", "version " + std::to_string(given.version) + " of " +
                                          to_text(of) + " is in a response, but only " +
                                          std::to_string(committed) + " is committed");
  }

  /// Returns nothing if the process that answers has crashed meanwhile.
  std::optional<pending_request> take_waiting(std::uint64_t ticket) {
    auto& machine = cluster_.at(at_);
    if (machine.generation != generation_ || !machine.running ||
        !machine.running->failure().empty())
      return std::nullopt;
    auto found = cluster_.clients_.extract(ticket);
    if (found.empty()) return std::nullopt;
    return std::move(found.mapped());
  }

  simulated_cluster& cluster_;
  const machine_number at_;
  const std::uint64_t generation_;
};

simulated_cluster::simulated_cluster(const run_options& options, trace& log,
                                     std::function<const entity_kind*(kind_prefix)> kinds,
                                     node_hooks hooks)
    : options_(options),
      log_(log),
      network_(time_, log,
               {.seed = options.seed,
                .line = {},
                .between_regions_ns =
                    options.has_regions() ? options.region_round_trip_ms * millisecond_ns / 2 : 0}),
      log_checker_(options.partitions,
                   [this](std::string invariant, std::string sentence) {
                     // Expected after a flipped bit: the next start detects the loss, and the node
                     // is replaced.
                     const bool has_flipped_bit =
                         std::any_of(machines_.begin(), machines_.end(),
                                     [](const auto& one) { return one->has_flipped_bit; });
                     if (invariant == "R8" && has_flipped_bit) return;
                     report_violation(std::move(invariant), std::move(sentence));
                   }),
      environment_{.time = time_,
                   .simulated_network = network_,
                   .logs = log_checker_,
                   .webhook_receiver = webhook_receiver_,
                   .seed = options.seed,
                   .options = options_for(options),
                   .kinds =
                       [kinds = std::move(kinds)](kind_prefix prefix) {
                         return prefix == controller_kind()->prefix ? controller_kind()
                                                                    : kinds(prefix);
                       },
                   .stores = small_stores,
                   .hooks = std::move(hooks),
                   .has_settings = std::ranges::count(options.workloads, "notices") > 0 ||
                                   std::ranges::count(options.workloads, "seller_report") > 0 ||
                                   std::ranges::count(options.workloads, "fees") > 0 ||
                                   std::ranges::count(options.workloads, "labels") > 0 ||
                                   std::ranges::count(options.workloads, "restores") > 0 ||
                                   std::ranges::count(options.workloads, "bundles") > 0 ||
                                   std::ranges::count(options.workloads, "extras") > 0 ||
                                   std::ranges::count(options.workloads, "tricks") > 0,
                   .has_extras = std::ranges::count(options.workloads, "extras") > 0,
                   .has_watchers = !options.workloads.empty()},
      turn_random_(options.seed, "world/turns"),
      cost_random_(options.seed, "world/costs"),
      disk_random_(options.seed, "world/disks"),
      fault_random_(options.seed, "world/chance") {
  random_stream slowdown_random(options.seed, "world/paces");
  for (machine_number number = 1; number <= options.machines; ++number) {
    auto made = std::make_unique<simulated_machine>();
    made->number = number;
    made->disk = crash_test_env::make(crash_test_env::background::driven);
    made->persisted.name = "n" + std::to_string(number);
    made->persisted.key = "key-" + std::to_string(number) + "-1";
    made->clock = std::make_unique<node_clock>(time_);
    made->log_slowdown = slowdown_random.one_of(slowdowns);
    made->state_slowdown = slowdown_random.one_of(slowdowns);
    machines_.push_back(std::move(made));
  }
}

simulated_cluster::~simulated_cluster() {
  for (auto& one : machines_) one->running.reset();
}

void simulated_cluster::note(machine_number machine, std::string_view what, std::uint64_t first,
                             std::string text) {
  log_.note({time_.now(), machine, what, first, 0, 0, std::move(text)});
}

void simulated_cluster::report_violation(std::string invariant, std::string sentence) {
  if (first_violation_) return;
  for (const auto& one : machines_)
    for (keys::partition_number p = 0; p < partition_count() && is_up(one->number); ++p)
      one->running->use_stores([&] { note(one->number, "stored", 0, one->running->describe(p)); });
  note(0, "violated", 0, invariant + ": " + sentence);
  first_violation_ = violation{std::move(invariant), std::move(sentence)};
}

partition_map simulated_cluster::newest_map() const {
  auto newest = partition_map::initial(options_.partitions);
  for (const auto& one : machines_)
    if (one->persisted.known.map.version > newest.version) newest = one->persisted.known.map;
  return newest;
}

keys::partition_number simulated_cluster::partition_of(slot_number slot) const {
  const auto map = newest_map();
  keys::partition_number partition = 0;
  while (!map.ranges.at(partition).contains(slot)) ++partition;
  return partition;
}

bool simulated_cluster::start_cluster() {
  auto& first = at(1);
  first.persisted.founder = true;
  first.persisted.node = 1;
  first.persisted.partitions = options_.partitions;
  for (auto& one : machines_) start(*one);
  std::size_t joined = 0;
  for (const auto& one : machines_) joined += one->absent ? 0 : 1;
  const auto wanted = std::min(environment_.options.placement.replication, joined);
  bool complete = false;
  bool waiting = false;
  const bool begun = run_until_true(
      [&] {
        if (complete || std::exchange(waiting, true)) return complete;
        resalehub::request_envelope request;
        request.to = controller_id();
        request.by = operator_caller;
        request.mode = request_mode::query;
        request.body = packed_as<controller::query>(controller::read{});
        request.deadline = steady_at(1) + milliseconds{5000};
        send(1, std::move(request), [&](client_response response) {
          waiting = false;
          controller::view view;
          if (!response || !*response || !unpack((*response)->bytes, view)) return;
          std::size_t full = 0;
          for (const auto& one : view.partitions)
            full += one.members.voters.size() == wanted && !one.members.is_joint_consensus();
          complete = view.nodes.size() == joined && (full == partition_count() || joined == 1);
        });
        return false;
      },
      60 * second_ns);
  // The callback of the last request uses local variables, so wait for it.
  run_until_true([&] { return !waiting; }, 10 * second_ns);
  note(0, begun ? "cluster started" : "cluster did not start");
  return begun;
}

// -- processes ------------------------------------------------------------------------------------

bool simulated_cluster::is_up(machine_number number) const {
  const auto& of = *machines_.at(number - 1);
  return of.running && of.running->failure().empty();
}

void simulated_cluster::start(simulated_machine& of) {
  if (of.running || of.joining || of.down || of.absent) return;
  // A flipped bit in the last record of a log looks like a write that was cut off by a crash, so
  // the node would start without it. Give it a new disk instead.
  if (of.has_flipped_bit && options_.machines > 1) replace(of);
  if (of.persisted.is_damaged) {
    ++counts_["nodes rebuilt"];
    replace(of);
    of.persisted.is_rebuild = true;
  }
  if (options_.has_regions()) of.persisted.region = region_of(of.number);
  if (of.persisted.node == 0 && !of.persisted.founder) return join(of);
  start_node(of);
}

void simulated_cluster::start_node(simulated_machine& of) {
  of.disk->set_time(static_cast<std::uint64_t>(of.clock->now().unix_ms) * 1000);
  ++of.generation;
  of.log_planned = of.state_planned = of.read_planned = false;
  of.busy_until = time_.now();
  note(of.number, "start", of.persisted.node);
  ++counts_["starts"];
  of.running = std::make_unique<process>(environment_, process_machine{.number = of.number,
                                                                       .persisted = of.persisted,
                                                                       .clock = *of.clock,
                                                                       .disk = *of.disk});
  if (!of.running->failure().empty()) return restart_if_failed(of);
  plan_disk_work(of);
  tick(of, of.generation);
}

/// Sends a join request to a random node every half second until one admits this node.
void simulated_cluster::join(simulated_machine& of) {
  note(of.number, "join");
  ++of.generation;
  of.join_listener = std::make_unique<discarding_listener>();
  of.joining = std::make_unique<simulated_links>(network_, of.number,
                                                 identity{0, of.persisted.name, of.generation});
  of.joining->start(*of.join_listener);
  auto ask_for_admission = std::make_shared<std::function<void()>>();
  auto replaces = std::make_shared<node_number>(0);
  const auto generation = of.generation;
  *ask_for_admission = [this, &of, generation, replaces, again = std::weak_ptr(ask_for_admission)] {
    if (of.generation != generation || !of.joining) return;
    const auto other = static_cast<machine_number>(1 + fault_random_.below(options_.machines));
    controller::join who{of.persisted.key,    of.persisted.name, "", address_of(of.number), "", "",
                         options_.partitions, *replaces};
    who.region = of.persisted.region;
    who.profile = of.persisted.profile;
    who.format = of.persisted.program_format;
    who.is_rebuild = of.persisted.is_rebuild;
    auto on_response = [this, &of, generation, replaces](std::string text) {
      const auto response = decode_join_response(text);
      if (of.generation != generation || !of.joining || !response) return;
      if (response->replaces != 0) *replaces = response->replaces;
      if (response->refused) return;
      of.persisted.node = response->node;
      of.persisted.partitions = response->partitions;
      of.persisted.known = response->known;
      of.persisted.directory_format = response->known.format;
      time_.after(0, [this, &of, generation] {
        if (of.generation != generation || !of.joining) return;
        of.joining.reset();
        start(of);
      });
    };
    of.joining->request_join(address_of(other), encoded(who), std::move(on_response));
    time_.after(500 * millisecond_ns, [ask_for_admission = again.lock()] {
      if (ask_for_admission) (*ask_for_admission)();
    });
  };
  (*ask_for_admission)();
}

void simulated_cluster::crash(simulated_machine& of) {
  of.joining.reset();
  ++of.generation;
  if (!of.running) return;
  note(of.number, "crash");
  ++counts_["crashes"];
  auto found = of.disk->after_crash(disk_random_.next());
  of.running.reset();
  of.disk = std::move(found);
  of.paused = false;
  forget_clients(of.number);
}

void simulated_cluster::forget_clients(machine_number number) {
  std::vector<std::uint64_t> gone;
  for (const auto& [ticket, who] : clients_)
    if (who.at == number) gone.push_back(ticket);
  for (const auto ticket : gone) {
    auto who = std::make_shared<pending_request>(std::move(clients_.extract(ticket).mapped()));
    time_.after(0, [who] {
      if (who->on_response) who->on_response(std::nullopt);
      else who->rows(std::nullopt);
    });
  }
}

/// The new node keeps the name of the old one, so the controller counts the old one as lost.
void simulated_cluster::replace(simulated_machine& of) {
  crash(of);
  note(of.number, "replace");
  of.disk = crash_test_env::make(crash_test_env::background::driven);
  log_checker_.replaced(of.number);
  ++of.disks;
  of.has_flipped_bit = of.has_damaged_table = false;
  auto name = of.persisted.name;
  of.persisted = {};
  of.persisted.name = std::move(name);
  of.persisted.incarnation = of.disks * 1'000'000;
  of.persisted.key = "key-" + std::to_string(of.number) + "-" + std::to_string(of.disks);
}

/// Starts a node again that exited by itself, as a supervisor like systemd does.
void simulated_cluster::restart_if_failed(simulated_machine& of) {
  if (!of.running || of.running->failure().empty()) return;
  note(of.number, "failed", 0, of.running->failure());
  ++counts_["nodes failed"];
  if (!of.persisted.barred.empty()) report_violation("R4", of.persisted.barred);
  if (of.has_damaged_table && describes_damage(of.running->failure()))
    of.persisted.is_damaged = true;
  const bool has_flipped_bit = of.has_flipped_bit;
  crash(of);
  if (has_flipped_bit && options_.machines > 1) replace(of);
  restart_later(of, 1000 * millisecond_ns);
}

bool simulated_cluster::read_state(simulated_machine& of,
                                   const std::function<void(const state_store&)>& read) {
  if (!is_up(of.number)) return false;
  const bool complete = of.running->use_stores([&] { read(of.running->state()); });
  restart_if_failed(of);
  return complete;
}

void simulated_cluster::restart_later(simulated_machine& of, virtual_ns delay) {
  time_.after(delay, [this, &of] { start(of); });
}

// -- running --------------------------------------------------------------------------------------

void simulated_cluster::tick(simulated_machine& of, std::uint64_t generation) {
  if (of.generation != generation || !of.running) return;
  of.running->tick();
  if (const auto& node = of.running->actors().shared_context();
      std::exchange(of.noted_ailment, node.own_ailment) != node.own_ailment)
    note(of.number, "health", 0, node.health()->own().sentence);
  run_when_resumed(of, time_.now() + tick_ns, [this, &of, generation] { tick(of, generation); });
}

/// A timer or a write that ends during a pause is noticed soon after the process continues.
void simulated_cluster::run_when_resumed(simulated_machine& of, virtual_ns at,
                                         std::function<void()> work) {
  time_.at(at, [this, &of, work = std::move(work)]() mutable {
    if (!of.paused) return work();
    run_when_resumed(of, time_.now() + 5 * millisecond_ns, std::move(work));
  });
}

void simulated_cluster::handle_one_message(simulated_machine& of) {
  of.running->step(turn_random_);
  constexpr std::uint64_t cost_us_max = 40;
  of.busy_until =
      time_.now() + (2 + static_cast<virtual_ns>(cost_random_.below(cost_us_max))) * microsecond_ns;
  plan_disk_work(of);
  restart_if_failed(of);
}

/// Plans the next run of the log writer, the applier and the reader, if they have work. Each takes
/// a random time, multiplied by the slowness of the disk.
void simulated_cluster::plan_disk_work(simulated_machine& of) {
  const auto generation = of.generation;
  const auto plan = [&](bool& planned, virtual_ns takes, auto round) {
    if (std::exchange(planned, true)) return;
    // Look again each second, because `end_faults` may end a stall early.
    const auto begin = std::clamp(of.stalled_until, time_.now(), time_.now() + second_ns);
    run_when_resumed(of, begin + takes, [this, &of, &planned, generation, round] {
      if (of.generation != generation || !of.running) return;
      planned = false;
      if (time_.now() >= of.stalled_until) round(*of.running);
      plan_disk_work(of);
      restart_if_failed(of);
    });
  };
  if (of.running->log_pending())
    plan(of.log_planned,
         of.sync_delay + (200 + static_cast<virtual_ns>(cost_random_.below(2000))) *
                             microsecond_ns * of.log_slowdown,
         [](process& who) { who.run_log_writer(); });
  if (of.running->state_pending() && (of.is_round_due || of.running->is_state_urgent()))
    plan(of.state_planned,
         (50 + static_cast<virtual_ns>(cost_random_.below(3000))) * microsecond_ns *
             of.state_slowdown,
         [this, &of](process& who) {
           who.run_applier();
           start_round_interval(of);
         });
  if (of.running->read_pending())
    plan(of.read_planned,
         of.read_delay + (20 + static_cast<virtual_ns>(cost_random_.below(300))) * microsecond_ns *
                             of.state_slowdown,
         [](process& who) { who.run_one_read(); });
}

void simulated_cluster::start_round_interval(simulated_machine& of) {
  of.is_round_due = false;
  const auto end = time_.now() + applier::round_interval.count() * millisecond_ns;
  time_.at(end, [this, &of, round = ++of.rounds] {
    if (of.rounds != round) return;
    of.is_round_due = true;
    if (of.running) plan_disk_work(of);
  });
}

simulated_machine* simulated_cluster::choose_next() {
  std::vector<simulated_machine*> ready;
  for (auto& one : machines_)
    if (one->running && !one->paused && one->busy_until <= time_.now() && one->running->has_work())
      ready.push_back(one.get());
  return ready.empty() ? nullptr : ready[turn_random_.below(ready.size())];
}

void simulated_cluster::run_until(virtual_ns end) {
  while (!first_violation_ && time_.now() < end) {
    if (const auto next = time_.next_at(); next && *next <= time_.now()) {
      time_.step();
      continue;
    }
    if (auto* of = choose_next()) {
      handle_one_message(*of);
      continue;
    }
    auto next = end;
    if (const auto event = time_.next_at()) next = std::min(next, *event);
    for (const auto& one : machines_)
      if (one->running && !one->paused && one->running->has_work())
        next = std::min(next, one->busy_until);
    time_.run_until(next);
  }
}

bool simulated_cluster::run_until_true(const std::function<bool()>& condition, virtual_ns limit) {
  const auto end = time_.now() + limit;
  while (!first_violation_ && time_.now() < end) {
    if (condition()) return true;
    run_for(condition_interval_ns);
  }
  return condition();
}

// -- clients --------------------------------------------------------------------------------------

void simulated_cluster::send(machine_number number, resalehub::request_envelope request,
                             std::function<void(client_response)> on_response) {
  auto& of = at(number);
  if (!is_up(number)) {
    time_.after(millisecond_ns,
                [on_response = std::move(on_response)] { on_response(std::nullopt); });
    return;
  }
  request.ticket = next_client_++;
  request.sink = std::make_shared<client_sink>(*this, number, of.generation);
  clients_[request.ticket] = {.at = number,
                              .to = request.to,
                              .on_response = std::move(on_response),
                              .rows = {}};
  of.running->actors().send(std::move(request));
}

void simulated_cluster::list(machine_number number, scan request,
                             std::function<void(client_rows)> on_response) {
  auto& of = at(number);
  if (!is_up(number)) {
    time_.after(millisecond_ns,
                [on_response = std::move(on_response)] { on_response(std::nullopt); });
    return;
  }
  request.ticket = next_client_++;
  request.sink = std::make_shared<client_sink>(*this, number, of.generation);
  clients_[request.ticket] = {.at = number,
                              .to = {},
                              .on_response = {},
                              .rows = std::move(on_response)};
  of.running->actors().list(std::move(request));
}

// -- faults ---------------------------------------------------------------------------------------

void simulated_cluster::schedule_faults(const schedule& faults) {
  const auto now = time_.now();
  for (const auto& one : faults)
    time_.at(now + one.at_ms * millisecond_ns, [this, one] { apply(one); });
}

/// The newest membership of a partition that any running node has stored.
std::optional<stored_membership> simulated_cluster::members_of(keys::partition_number partition) {
  std::optional<stored_membership> newest;
  for (const auto& one : machines_) {
    stored_membership known;
    std::string bytes;
    if (is_up(one->number))
      one->running->use_stores([&] { bytes = one->running->state().members(partition); });
    if (bytes.empty() || !unpack(bytes, known)) continue;
    if (!newest || known.index > newest->index) newest = std::move(known);
  }
  return newest;
}

/// Returns whether each partition with a voter on this machine has two more running voters with
/// intact disks, so that no data is lost with this machine.
bool simulated_cluster::can_lose(const simulated_machine& of) {
  for (keys::partition_number p = 0; p < partition_count(); ++p) {
    const auto known = members_of(p);
    if (!known || known->members.is_joint_consensus()) return false;
    bool here = false;
    std::size_t others = 0;
    for (const auto member : known->members.voters)
      for (const auto& one : machines_) {
        if (one->persisted.node != node_of(member)) continue;
        here = here || one.get() == &of;
        others += one.get() != &of && is_up(one->number) && !one->has_flipped_bit;
      }
    if (here && others < 2) return false;
  }
  return true;
}

void simulated_cluster::apply(const fault& one) {
  if (newest_map().move) ++counts_["faults begun during a split or merge"];
  note(0, "fault", static_cast<std::uint64_t>(one.kind), to_text(one));
  if (one.kind == fault_kind::days_pass) return pass_days(one);
  if (one.kind == fault_kind::flapping_link || one.kind == fault_kind::stutter) return repeat(one);
  if (simulation::apply_fault(one, network_, time_)) return;
  for (const auto number : one.machines.list()) {
    auto& of = at(number);
    if (simulation::apply_fault(one, *of.clock, time_)) continue;
    if (!apply_to_disk(one, of) && !apply_to_actors(one, of)) apply_to_process(one, of);
  }
}

bool simulated_cluster::apply_to_disk(const fault& one, simulated_machine& of) {
  const auto duration = one.duration_ms * millisecond_ns;
  if (one.kind == fault_kind::write_failure) {
    of.disk->fail_write(static_cast<int>(one.strength) + 1);
  } else if (one.kind == fault_kind::sync_failure) {
    of.disk->fail_sync(static_cast<int>(one.strength) + 1);
  } else if (one.kind == fault_kind::stalled_disk) {
    of.stalled_until = std::max(of.stalled_until, time_.now() + duration);
  } else if (one.kind == fault_kind::slow_disk) {
    of.sync_delay = one.strength * millisecond_ns;
    time_.after(duration, [&of] { of.sync_delay = 0; });
  } else if (one.kind == fault_kind::full_disk) {
    if (one.strength > 0) {
      if (of.running)
        of.running->actors().set_disk_space_level(static_cast<disk_space_level>(one.strength));
    } else {
      of.disk->set_capacity(of.disk->bytes_used() + 1);
    }
    time_.after(duration, [&of] {
      of.disk->set_capacity(0);
      if (of.running) of.running->actors().set_disk_space_level(disk_space_level::enough);
    });
  } else if (one.kind == fault_kind::rolled_back_disk) {
    schedule_rollback(of, duration);
  } else if (one.kind == fault_kind::damaged_table) {
    damage_table(of, static_cast<std::uint64_t>(one.strength));
  } else if (one.kind == fault_kind::flipped_bit) {
    if (can_lose(of))
      of.has_flipped_bit = !of.disk->flip_bit(static_cast<std::uint64_t>(one.strength)).empty();
  } else {
    return false;
  }
  return true;
}

/// A node exits when one of its own actors dies. A stall stops all actors of the node for a quarter
/// of the duration.
bool simulated_cluster::apply_to_actors(const fault& one, simulated_machine& of) {
  if (one.kind == fault_kind::actor_stall) {
    const auto duration = one.duration_ms * millisecond_ns;
    of.busy_until = std::max(of.busy_until, time_.now() + duration / 4);
    return true;
  }
  if (one.kind != fault_kind::actor_kill && one.kind != fault_kind::actor_throw) return false;
  if (!of.running) return true;
  of.running->fail_with("an actor was killed");
  restart_if_failed(of);
  return true;
}

void simulated_cluster::apply_to_process(const fault& one, simulated_machine& of) {
  const auto duration = one.duration_ms * millisecond_ns;
  if (one.kind == fault_kind::pause) return pause(of, duration);
  if (one.kind == fault_kind::crash_loop) {
    for (std::int64_t turn = 0; turn < one.strength; ++turn)
      time_.after(duration * turn / one.strength, [this, &of] {
        crash(of);
        restart_later(of, 100 * millisecond_ns);
      });
    return;
  }
  const auto spread_ms = one.kind == fault_kind::crash_all ? one.strength : 0;
  const auto delay_ms = fault_random_.below(static_cast<std::uint64_t>(spread_ms) + 1);
  if (one.kind == fault_kind::replace && !can_lose(of)) return;
  time_.after(static_cast<virtual_ns>(delay_ms) * millisecond_ns,
              [this, &of, empties = one.kind == fault_kind::replace] {
                of.down = true;
                empties ? replace(of) : crash(of);
              });
  time_.after(duration + spread_ms * millisecond_ns, [this, &of] {
    of.down = false;
    start(of);
  });
}

void simulated_cluster::pause(simulated_machine& of, virtual_ns duration) {
  if (!of.running || of.paused) return;
  of.paused = true;
  network_.pause(of.number);
  time_.after(duration, [this, &of, generation = of.generation] {
    network_.resume(of.number);
    if (of.generation == generation) of.paused = false;
  });
}

void simulated_cluster::make_steady() {
  network_.end_outliers();
  for (auto& one : machines_) one->log_slowdown = one->state_slowdown = 1;
}

void simulated_cluster::end_faults() {
  ++healings_;
  network_.heal();
  for (auto& one : machines_) {
    one->down = false;
    one->paused = false;
    one->stalled_until = one->sync_delay = 0;
    one->disk->set_capacity(0);
    one->disk->fail_sync(0);
    one->disk->fail_write(0);
    one->disk->fail_read(0);
    one->clock->correct();
    start(*one);
  }
  note(0, "all faults ended");
}

}  // namespace resalehub::simulation
