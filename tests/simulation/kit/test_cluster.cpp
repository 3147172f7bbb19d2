#include "tests/simulation/kit/test_cluster.hpp"

#include <caf/actor_system.hpp>
#include <caf/event_based_actor.hpp>
#include <caf/send.hpp>

#include "actors/entity_kinds.hpp"
#include "cluster/node/partition_actor.hpp"

namespace resalehub::simulation {
namespace {

run_options options_of(const cluster_options& options) {
  if (options.machines == 0 || options.partitions == 0)
    throw cluster_failure("a cluster needs a machine and a partition");
  run_options out;
  out.seed = options.seed;
  out.machines = options.machines;
  out.partitions = options.partitions;
  out.limits = options.limits;
  return out;
}

std::string machine_text(machine_number which) { return "machine " + std::to_string(which); }

/// The reports of all replicas that take themselves for the leader of their partition.
using leader_reports = std::map<keys::partition_number, std::vector<group_report>>;

class report_collector final : public caf::event_based_actor {
 public:
  report_collector(caf::actor_config& config, std::shared_ptr<leader_reports> reports)
      : event_based_actor(config), reports_(std::move(reports)) {}
  caf::behavior make_behavior() override {
    return {[this](const partition_report& report) {
      if (report.leads) (*reports_)[report.partition].push_back(*report.leads);
    }};
  }

 private:
  std::shared_ptr<leader_reports> reports_;
};

}  // namespace

test_cluster::test_cluster(const cluster_options& options)
    : options_(options),
      cluster_(std::make_unique<simulated_cluster>(
          options_of(options), log_, find_entity_kind,
          interposer_.hooks(options.has_chains, options.settings))),
      random_(options.seed, "kit") {
  interposer_.set_cluster(*cluster_);
  cluster_->environment().flaky = options.flaky;
  for (const auto& kind : entity_kinds()) interposer_.add_kind(kind);
  for (const auto machine : options.absent_machines.list()) cluster_->at(machine).absent = true;
}

test_cluster::~test_cluster() = default;

void test_cluster::register_kind(const entity_kind& kind) {
  check(!started_, "entity kinds are registered before the cluster starts");
  interposer_.add_kind(kind);
}

void test_cluster::start_cluster() {
  if (std::exchange(started_, true)) return;
  if (!cluster_->start_cluster()) fail("the cluster does not start");
}

// -- requests -------------------------------------------------------------------------------------

pending_response test_cluster::send_packed(const entity_id& to, request_mode mode, std::string body,
                                           const request_options& how) {
  start_cluster();
  pending_response out;
  out.name_ = interposer_.make_record({}, to, type_in(body)).name();
  resalehub::request_envelope request;
  request.to = to;
  const bool is_of_market = to == controller_id() || find_entity_kind(to.kind) != nullptr;
  request.by = how.caller.is_none() && is_of_market ? unnamed_caller : how.caller;
  request.mode = mode;
  request.id = derive_request_id("kit", std::to_string(++requests_));
  request.fingerprint = requests_;
  request.body = std::move(body);
  request.expected_version = how.expected_version;
  retry_policy retries;
  retries.timeout_ms = options_.request_timeout.count();
  retries.machine = how.machine;
  send_with_retries(
      {*cluster_, random_}, std::move(request),
      [place = out.response_](client_response response) { *place = std::move(response); }, retries);
  return out;
}

result<answer> test_cluster::wait(const pending_response& response) {
  constexpr milliseconds last_attempt{10'000};
  cluster_->run_until_true([&] { return response.arrived(); },
                           (options_.request_timeout + last_attempt).count() * millisecond_ns);
  check_invariants();
  if (!response.arrived() || !**response.response_)
    fail("a request got no final response: " + response.name_);
  return ***response.response_;
}

client_response test_cluster::send_once(machine_number to, resalehub::request_envelope request) {
  start_cluster();
  auto place = std::make_shared<std::optional<client_response>>();
  request.deadline = cluster_->steady_at(to) + milliseconds{5000};
  cluster_->send(to, std::move(request),
                 [place](client_response response) { *place = std::move(response); });
  cluster_->run_until_true([&] { return place->has_value(); }, 60 * second_ns);
  check_invariants();
  if (!*place) fail("a node has not answered within a minute");
  return std::move(**place);
}

std::vector<listed_row> test_cluster::list(const scan& request) {
  start_cluster();
  const auto until = cluster_->time().now() + options_.request_timeout.count() * millisecond_ns;
  while (cluster_->time().now() < until) {
    auto place = std::make_shared<std::optional<client_rows>>();
    const auto machine = static_cast<machine_number>(1 + random_.below(options_.machines));
    auto one = request;
    one.deadline = cluster_->steady_at(machine) + milliseconds{3000};
    cluster_->list(machine, std::move(one),
                   [place](client_rows rows) { *place = std::move(rows); });
    cluster_->run_until_true([&] { return place->has_value(); }, 10 * second_ns);
    check_invariants();
    if (*place && **place && ***place) return ****place;
    run_for(milliseconds{100});
  }
  fail("no node has listed the rows");
}

// -- time -----------------------------------------------------------------------------------------

void test_cluster::run_for(milliseconds time) {
  start_cluster();
  cluster_->run_for(time.count() * millisecond_ns);
  check_invariants();
}

void test_cluster::run_until(std::string_view description, const std::function<bool()>& condition,
                             milliseconds limit) {
  start_cluster();
  const bool reached = cluster_->run_until_true(condition, limit.count() * millisecond_ns);
  check_invariants();
  if (!reached) fail("not within the limit: " + std::string(description));
}

// -- faults of messages and actors ----------------------------------------------------------------

std::size_t test_cluster::add_fault(const actor_fault& fault) {
  start_cluster();
  if (const auto why = interposer_.find_obstacle(fault); !why.empty())
    fail(to_text(fault) + " cannot happen: " + why);
  return interposer_.inject(fault);
}

void test_cluster::inject(const actor_fault& fault) { add_fault(fault); }

held_messages test_cluster::hold(const message_selector& message) {
  return held_messages{add_fault(delay(message, until_released))};
}

void test_cluster::release(held_messages which) {
  interposer_.end_fault(static_cast<std::size_t>(which));
}

void test_cluster::take_down(kind_prefix kind, milliseconds time) {
  const auto number =
      add_fault(refuse({.type = {}, .filter = {.times = INT_MAX, .to_kind = kind}}));
  cluster_->time().after(time.count() * millisecond_ns,
                         [this, number] { interposer_.end_fault(number); });
}

void test_cluster::kill_entity(const entity_id& who) {
  interposer_.record(to_text(who) + " is killed");
  if (!interposer_.kill_entity(who)) fail(to_text(who) + " is not in memory");
}

void test_cluster::kill_partition_leader(keys::partition_number which, int nth_commit) {
  start_cluster();
  interposer_.kill_partition_leader(which, nth_commit);
}

// -- faults of disks ------------------------------------------------------------------------------

void test_cluster::fail_disk(machine_number of, storage_step step, int nth) {
  start_cluster();
  auto& disk = *cluster_->at(of).disk;
  step == storage_step::sync ? disk.fail_sync(nth) : disk.fail_write(nth);
  interposer_.record(std::string(step == storage_step::sync ? "sync" : "write") + " no. " +
                     std::to_string(nth) + " of " + machine_text(of) + " fails");
}

void test_cluster::stall_disk(machine_number of, storage_step step, disk_stall how) {
  start_cluster();
  interposer_.stall_disk(of, step, how);
}

void test_cluster::fill_disk(machine_number of, milliseconds time) {
  start_fault(fault_kind::full_disk, {of}, {}, time);
}

void test_cluster::slow_disk(machine_number of, milliseconds delay, milliseconds time) {
  start_fault(fault_kind::slow_disk, {of}, {}, time, delay.count());
}

void test_cluster::hang_disk(machine_number of, milliseconds time) {
  start_fault(fault_kind::stalled_disk, {of}, {}, time);
}

// -- faults of clocks -----------------------------------------------------------------------------

void test_cluster::move_clock(machine_number of, milliseconds by) {
  interposer_.record("the clock of " + machine_text(of) + " moves by " +
                     std::to_string(by.count()) + " ms");
  cluster_->at(of).clock->jump(by);
}

void test_cluster::drift_clock(machine_number of, std::int64_t per_million) {
  interposer_.record("the clock of " + machine_text(of) + " drifts");
  cluster_->at(of).clock->drift(per_million);
}

void test_cluster::freeze_clock(machine_number of) {
  interposer_.record("the clock of " + machine_text(of) + " stops");
  cluster_->at(of).clock->freeze();
}

void test_cluster::correct_clock(machine_number of) { cluster_->at(of).clock->correct(); }

// -- faults of machines and the network -----------------------------------------------------------

void test_cluster::start_fault(fault_kind kind, machine_set some, machine_set others,
                               milliseconds time, std::int64_t strength) {
  start_cluster();
  const fault one{.kind = kind,
                  .machines = some,
                  .others = others,
                  .duration_ms = time.count(),
                  .strength = strength};
  interposer_.record(to_text(one));
  cluster_->schedule_faults({one});
  cluster_->run_for(microsecond_ns);
  check_invariants();
}

void test_cluster::crash_machine(machine_number which, milliseconds time) {
  start_fault(fault_kind::crash, {which}, {}, time);
}

void test_cluster::stop_machine(machine_number which) {
  start_cluster();
  interposer_.record(machine_text(which) + " stops");
  auto& of = cluster_->at(which);
  of.down = true;
  cluster_->crash(of);
}

void test_cluster::start_machine(machine_number which) {
  auto& of = cluster_->at(which);
  of.down = false;
  cluster_->start(of);
}

void test_cluster::pause_machine(machine_number which, milliseconds time) {
  start_fault(fault_kind::pause, {which}, {}, time);
}

void test_cluster::replace_machine(machine_number which) {
  start_cluster();
  interposer_.record(machine_text(which) + " loses its disk");
  auto& of = cluster_->at(which);
  of.down = true;
  cluster_->replace(of);
  cluster_->time().after(second_ns, [this, which] { start_machine(which); });
}

void test_cluster::disconnect(machine_set some, machine_set others, milliseconds time) {
  start_fault(fault_kind::partition, some, others, time);
}

void test_cluster::slow_links(machine_set some, machine_set others, milliseconds round_trip,
                              milliseconds time) {
  start_fault(fault_kind::delay_spike, some, others, time, round_trip.count() * 1000 / 2);
}

void test_cluster::flap_links(machine_set some, machine_set others, milliseconds time) {
  start_fault(fault_kind::flapping_link, some, others, time, 2000);
}

void test_cluster::stutter_machine(machine_number which, milliseconds time) {
  start_fault(fault_kind::stutter, {which}, {}, time, 90);
}

void test_cluster::pass_days(int days, machine_set down) {
  start_cluster();
  if (days < 0) fail("days cannot pass backwards; move_clock can");
  for (const auto machine : down.list()) stop_machine(machine);
  interposer_.record(std::to_string(days) + " days pass");
  cluster_->skip_time(std::chrono::days{days});
  run_for(std::chrono::seconds{5});  // the other machines elect leaders and erase what has expired
  for (const auto machine : down.list()) start_machine(machine);
}

simulated_backup test_cluster::back_up() {
  run_until("no split or merge runs", [this] { return cluster_->back_up().has_value(); });
  return cluster_->back_up().value();
}

void test_cluster::restore(const simulated_backup& backup, milliseconds downtime) {
  interposer_.record("the market is restored");
  if (!cluster_->restore(backup, downtime)) fail("the restored cluster does not start");
  check_invariants();
}

void test_cluster::confirm_restore() {
  if (!cluster_->confirm_restore()) fail("the restore is not confirmed within five minutes");
  check_invariants();
}

void test_cluster::end_faults() {
  start_cluster();
  interposer_.remove_pending();
  cluster_->end_faults();
}

// -- membership and leaders -----------------------------------------------------------------------

void test_cluster::add_machine(machine_number which) {
  start_cluster();
  auto& of = cluster_->at(which);
  of.absent = false;
  cluster_->start(of);
}

void test_cluster::drain_machine(machine_number which) {
  const controller::drain command{cluster_->at(which).persisted.node};
  const auto response = execute(controller_id(), controller::command{command});
  if (!response) fail("a drain is refused: " + response.problem().detail);
}

node_vitals test_cluster::health_of(machine_number which) {
  start_cluster();
  if (!cluster_->is_up(which)) fail(machine_text(which) + " does not run");
  return cluster_->at(which).running->actors().health()->own();
}

/// Asks all replicas for a report, and believes those leaders that reach a majority of their
/// voters.
std::vector<partition_status> test_cluster::partitions() {
  start_cluster();
  auto reports = std::make_shared<leader_reports>();
  for (machine_number machine = 1; machine <= options_.machines; ++machine) {
    if (!cluster_->is_up(machine)) continue;
    const auto& partitions = cluster_->at(machine).running->actors().partition_actors();
    const auto collector = partitions[0].home_system().spawn<report_collector>(reports);
    for (const auto& one : partitions) caf::anon_send(one, partition_report_request{collector});
    cluster_->time().after(second_ns, [address = caf::actor_cast<caf::actor_addr>(collector)] {
      if (auto still_there = caf::actor_cast<caf::actor>(address))
        caf::anon_send_exit(still_there, caf::exit_reason::kill);
    });
  }
  run_for(milliseconds{100});
  std::vector<partition_status> out(options_.partitions);
  for (const auto& [partition, all] : *reports)
    for (const auto& report : all) {
      auto& status = out[partition];
      const bool has_majority = report.active.size() * 2 > report.members.voters.size();
      if (!has_majority || report.index < status.index) continue;
      status = {.leader = interposer_.machine_of(node_of(report.leader)),
                .voters = {},
                .learners = {},
                .index = report.index};
      for (const auto one : report.members.voters)
        status.voters.push_back(interposer_.machine_of(node_of(one)));
      for (const auto one : report.members.learners)
        status.learners.push_back(interposer_.machine_of(node_of(one)));
    }
  return out;
}

keys::partition_number test_cluster::partition_of(const entity_id& who) const {
  return cluster_->partition_of(who.slot);
}

machine_number test_cluster::leader_of(const entity_id& who) {
  const auto which = partition_of(who);
  machine_number found = 0;
  run_until("the partition has a leader",
            [&] { return (found = partitions()[which].leader) != 0; });
  return found;
}

void test_cluster::move_leadership(keys::partition_number which, machine_number to) {
  interposer_.record("the leadership of partition " + std::to_string(which) + " moves to " +
                     machine_text(to));
  const auto node = cluster_->at(to).persisted.node;
  run_until("the leadership has moved", [&] {
    const auto now = partitions()[which];
    if (now.leader == to) return true;
    if (now.leader == 0 || !cluster_->is_up(now.leader)) return false;
    replica_command command{.partition = which,
                            .index = now.index,
                            .kind = replica_command_kind::lead,
                            .voters = {},
                            .learners = {},
                            .added = {},
                            .to = 0};
    auto& leader = *cluster_->at(now.leader).running;
    stored_membership members;
    if (!unpack(leader.state().members(which), members)) return false;
    for (const auto one : members.members.voters)
      if (node_of(one) == node) command.to = one;
    caf::anon_send(leader.actors().partition_actors()[which], std::move(command));
    for (int n = 0; n < 10; ++n)
      if (partitions()[which].leader == to) return true;
    return false;
  });
}

// -- results --------------------------------------------------------------------------------------

std::string test_cluster::fault_report() const {
  std::string out = "seed " + std::to_string(options_.seed);
  for (const auto& one : interposer_.happened()) out += "\n  " + one;
  for (const auto& one : interposer_.pending()) out += "\n  has not happened: " + one;
  for (const std::string port : {"payment", "payout", "carrier"})
    if (cluster_->environment().is_flaky(port)) out += "\n  the " + port + " provider is flaky";
  return out;
}

std::vector<message_record> test_cluster::messages() const {
  auto all = waiting_messages();
  all.insert(all.begin(), interposer_.messages().begin(), interposer_.messages().end());
  return all;
}

std::vector<message_record> test_cluster::waiting_messages(milliseconds time) const {
  std::map<std::string, message_record> by_key;
  const auto read = [&](const state_store& store, keys::partition_number partition, instant until) {
    for (const auto& [key, effect] : read_outbox(store, partition)) {
      const auto from = keys::parse_outbox(key).entity;
      if (const auto* call = std::get_if<queued_call>(&effect))
        (by_key[key] = interposer_.make_record(from, {}, type_in(call->request))).receiver =
            call->port + "_port";
      if (const auto* sent = std::get_if<queued_send>(&effect))
        by_key[key] = interposer_.make_record(from, sent->to, type_in(sent->command));
    }
    const auto prefix = keys::timer_prefix(partition);
    store.scan({family::queue, prefix, keys::prefix_end_key(prefix)},
               [&](std::string_view key, std::string_view command) {
                 const auto timer = keys::parse_timer(key);
                 if (timer.due > until) return false;
                 by_key[std::string{key}] =
                     interposer_.make_record(timer.entity, timer.entity, type_in(command));
                 return true;
               });
  };
  for (machine_number machine = 1; machine <= options_.machines; ++machine)
    cluster_->read_state(cluster_->at(machine), [&](const state_store& store) {
      for (keys::partition_number p = 0; p < cluster_->partition_count(); ++p)
        read(store, p, cluster_->now_at(machine) + time);
    });
  std::vector<message_record> all;
  for (const auto& [key, record] : by_key)
    all.emplace_back(record).what = message_record::fate::waiting;
  return all;
}

void test_cluster::check_invariants() const {
  if (const auto& violation = cluster_->first_violation())
    fail(violation->invariant + ": " + violation->sentence);
}

void test_cluster::fail(std::string_view why) const {
  throw cluster_failure(std::string(why) + "; " + fault_report() + "\n" +
                        draw_text(waiting_messages()));
}

}  // namespace resalehub::simulation
