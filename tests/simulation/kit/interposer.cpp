#include "tests/simulation/kit/interposer.hpp"

#include <caf/actor_cast.hpp>
#include <caf/scheduled_actor.hpp>
#include <caf/send.hpp>
#include <utility>

#include "actors/runtime/host/slot_ownership.hpp"
#include "tests/simulation/kit/interposed_node.hpp"

namespace resalehub::simulation {
namespace {

constexpr virtual_ns reorder_ns_max = 500 * millisecond_ns;

/// Collects the entities that have events in a commit.
class committed_entity_ids final : public write_visitor {
 public:
  void put(family where, std::string_view key, std::string_view) override {
    if (where == family::events) found.insert(entity_in(key));
    if (where == family::rows && keys::is_in_index(key, slot_ownership_index)) moves_slots = true;
  }
  void erase(family, std::string_view) override {}
  void erase_range(family, std::string_view, std::string_view) override {}

  std::set<entity_id> found;
  bool moves_slots = false;

 private:
  /// The layout of the key is in storage/keys.hpp: partition (2 bytes), slot (2), ULID (16), kind
  /// (4), version (8).
  static entity_id entity_in(std::string_view key) {
    const auto number = [&](std::size_t from, std::size_t bytes) {
      std::uint64_t value = 0;
      for (std::size_t n = from; n < from + bytes; ++n)
        value = value << 8 | static_cast<std::uint8_t>(key[n]);
      return value;
    };
    entity_id id;
    id.slot = static_cast<slot_number>(number(2, 2));
    for (std::size_t n = 0; n < id.unique.size(); ++n)
      id.unique[n] = static_cast<std::uint8_t>(key[4 + n]);
    id.kind = kind_prefix{static_cast<std::uint32_t>(number(20, 4))};
    return id;
  }
};

std::string path_between(machine_number from, machine_number to) {
  return std::to_string(from) + " to " + std::to_string(to);
}

}  // namespace

// -- setup ----------------------------------------------------------------------------------------

node_hooks interposer::hooks(bool has_chains, const settings_source* settings) {
  node_hooks out;
  out.make_actors = [=, this](process& of, const node_actors_options& options,
                              const node_actors_ports& ports) -> std::unique_ptr<node_actors> {
    exceptions_.erase(of.machine());
    end_after_commit_.erase(of.machine());
    auto own_options = options;
    if (!has_chains) own_options.limits.chain_steps_max = 0;
    auto own_ports = ports;
    own_ports.gate = this;
    if (settings != nullptr) own_ports.settings = settings;
    return std::make_unique<interposed_node>(*this, of, own_options, own_ports);
  };
  out.before_turn = [this](process& of, caf::resumable& job) {
    acting_ = &of;
    const auto* actor = dynamic_cast<caf::scheduled_actor*>(&job);
    acting_actor_ = actor != nullptr ? actor->address() : caf::actor_addr{};
    acting_name_ = actor != nullptr ? actor->name() : "";
    ++messages_handled_;
    while (!after_messages_.empty() && after_messages_.begin()->first <= messages_handled_)
      cluster_->time().after(0, after_messages_.extract(after_messages_.begin()).mapped());
  };
  out.after_turn = [this](process&) { acting_ = nullptr; };
  return out;
}

machine_number interposer::machine_of(node_number node) const {
  for (machine_number machine = 1; machine <= cluster_->machines(); ++machine)
    if (cluster_->at(machine).persisted.node == node) return machine;
  return 0;
}

// -- faults ---------------------------------------------------------------------------------------

std::string interposer::find_obstacle(const actor_fault& fault) const {
  const auto& filter = fault.message.filter;
  if (filter.times < 1) return "`times` must be at least 1";
  if (fault.delay.count() < 0) return "the delay is negative";
  if (std::max(filter.from_machine, filter.to_machine) > cluster_->machines())
    return "the cluster has no such machine";
  if (fault.message.kind == message_kind::between_nodes) return {};
  if (!filter.to_entity.is_none()) {
    if (hits_receiver(fault.action) && kind(filter.to_entity.kind) == nullptr)
      return "the kit does not watch this entity's kind";
    return selects(fault.message, filter.to_entity) ? "" : "this entity does not take this type";
  }
  for (const auto* one : kinds_.all())
    if (selects(fault.message, {.kind = one->prefix})) return {};
  return "no selected kind of entity takes this type as a command or a query";
}

std::size_t interposer::inject(const actor_fault& fault) {
  faults_.push_back({.fault = fault});
  return faults_.size() - 1;
}

void interposer::end_fault(std::size_t number) {
  auto& one = faults_.at(number);
  one.has_ended = true;
  for (auto& send : std::exchange(one.parked, {})) cluster_->time().after(0, std::move(send));
  busy_until_ = std::max(busy_until_, cluster_->time().now());
}

bool interposer::has_copy_waiting_for_days() const {
  return std::ranges::any_of(faults_, [](const injected_fault& one) {
    return one.fault.waits_for_days && !one.parked.empty();
  });
}

bool interposer::release_copies(bool have_days_passed) {
  bool has_released = false;
  for (std::size_t n = 0; n < faults_.size(); ++n)
    if (faults_[n].fault.action == fault_action::duplicate && !faults_[n].parked.empty() &&
        (have_days_passed || !faults_[n].fault.waits_for_days)) {
      end_fault(n);
      has_released = true;
    }
  return has_released;
}

bool interposer::is_blocking() const {
  return std::ranges::any_of(faults_, [](const injected_fault& one) {
    const bool is_outage = one.fault.message.type.empty() && !one.has_ended;
    return is_outage || (one.fault.action == fault_action::delay && !one.parked.empty());
  });
}

void interposer::send_later(const actor_fault& fault, std::function<void()> send) {
  const bool is_late_copy = fault.action == fault_action::duplicate && fault.delay.count() > 0;
  if (is_late_copy) {
    ++late_copies_;
    const auto hit = fault.message.kind == message_kind::to_entity ? std::optional{messages_.back()}
                                                                   : std::nullopt;
    send = [this, hit, send] {
      --late_copies_;
      if (hit) {
        auto arrival = make_record(hit->from, hit->to, hit->type);
        arrival.what = message_record::fate::noted;
        arrival.outcome = "the copy arrives";
        add_record(std::move(arrival));
      }
      send();
    };
  }
  if (fault.delay == until_released) {
    const auto holder =
        std::ranges::find_if(faults_, [&](const auto& one) { return &one.fault == &fault; });
    return holder->parked.push_back(std::move(send));
  }
  const auto wait = std::max<virtual_ns>(fault.delay.count() * millisecond_ns, microsecond_ns);
  if (!is_late_copy) busy_until_ = std::max(busy_until_, cluster_->time().now() + wait);
  cluster_->time().after(wait, std::move(send));
}

void interposer::kill_partition_leader(keys::partition_number partition, int nth_commit) {
  partition_kills_.push_back({.partition = partition, .commits_left = nth_commit});
}

void interposer::stall_disk(machine_number machine, storage_step step, disk_stall how) {
  stalls_.push_back({.machine = machine, .step = step, .how = how});
}

bool interposer::is_loaded(const entity_actor_place& where) const {
  return cluster_->is_up(where.machine) && caf::actor_cast<caf::actor>(where.actor) != nullptr;
}

bool interposer::kill_entity(const entity_id& who) {
  const auto found = loaded_.find(who);
  if (found == loaded_.end() || !is_loaded(found->second)) return false;
  kill(found->second);
  return true;
}

void interposer::kill(const entity_actor_place& who) {
  if (auto actor = caf::actor_cast<caf::actor>(who.actor))
    caf::anon_send_exit(actor, caf::exit_reason::kill);
}

void interposer::end_node(machine_number machine, const std::string& why) {
  auto& of = cluster_->at(machine);
  cluster_->time().after(0, [this, &of, generation = of.generation, why] {
    if (of.generation != generation || !of.running) return;
    cluster_->log().note({cluster_->time().now(), of.number, "ended", 0, 0, 0, why});
    cluster_->crash(of);
    cluster_->time().after(second_ns, [this, &of] { cluster_->start(of); });
  });
}

void interposer::after_messages(std::uint64_t nth, std::function<void()> what) {
  after_messages_.emplace(messages_handled_ + nth, std::move(what));
}

void interposer::remove_pending() {
  for (std::size_t n = 0; n < faults_.size(); ++n) end_fault(n);
  kill_when_loaded_.clear();
  partition_kills_.clear();
  stalls_.clear();
  kill_after_commit_.clear();
  end_after_commit_.clear();
  exceptions_.clear();
}

// -- results --------------------------------------------------------------------------------------

void interposer::record(const std::string& what) {
  const auto ms = cluster_->time().now() / millisecond_ns;
  happened_.push_back(std::to_string(ms) + " ms: " + what);
  cluster_->log().note({cluster_->time().now(), 0, "injected", 0, 0, 0, what});
}

std::vector<std::string> interposer::pending() const {
  std::vector<std::string> out;
  for (const auto& one : faults_)
    if (one.hits == 0) out.push_back(to_text(one.fault));
  if (late_copies_ > 0) out.emplace_back("a late copy of a message arrives");
  for (const auto& [machine, one] : exceptions_)
    out.push_back("on machine " + std::to_string(machine) + ": " + one.why);
  for (const auto& machine : end_after_commit_)
    out.push_back("machine " + std::to_string(machine) + " ends at its next commit");
  for (const auto& who : kill_after_commit_)
    out.push_back(to_text(who) + " is killed at its next commit");
  for (const auto& one : partition_kills_)
    out.push_back("the leader of partition " + std::to_string(one.partition) + " is killed");
  return out;
}

// -- finding the fault that hits a message --------------------------------------------------------

const actor_fault* interposer::find_fault(std::string_view type,
                                          const std::function<bool(const actor_fault&)>& suits) {
  for (auto& one : faults_) {
    const auto& message = one.fault.message;
    if (!one.wants(type) || !suits(one.fault)) continue;
    if (++one.seen < message.filter.nth) continue;
    ++one.hits;
    record(to_text(one.fault));
    return &one.fault;
  }
  return nullptr;
}

void interposer::hold(std::string path, std::function<void()> send) {
  const auto number = next_held_++;
  held_[number] = {.path = std::move(path), .send = std::move(send)};
  cluster_->time().after(reorder_ns_max, [this, number] {
    auto found = held_.extract(number);
    if (!found.empty()) found.mapped().send();
  });
}

/// Another message passes on this path: the held ones follow it.
void interposer::release(const std::string& path) {
  for (auto at = held_.begin(); at != held_.end();) {
    if (at->second.path != path) {
      ++at;
      continue;
    }
    cluster_->time().after(microsecond_ns, std::move(at->second.send));
    at = held_.erase(at);
  }
}

// -- commits --------------------------------------------------------------------------------------

void interposer::on_commit(process& at, const committed_entries& entries) {
  if (!at.failure().empty()) return;
  if (end_after_commit_.erase(at.machine()) > 0)
    throw injected_failure("the node is killed at its next commit");
  committed_entity_ids written;
  for (const auto& list : entries.lists) (void)visit(*list, written);
  for (const auto& who : written.found) {
    const auto found = loaded_.find(who);
    if (found == loaded_.end() || found->second.machine != at.machine()) continue;
    if (kill_after_commit_.erase(who) > 0) kill(found->second);
  }
  const auto leader = leaders_.find(entries.partition);
  const bool has_decided =
      !written.found.empty() && leader != leaders_.end() && leader->second == at.machine();
  const bool leads_move =
      written.moves_slots && at.actors().shared_context().leads[entries.partition];
  if (!has_decided && !leads_move) return;
  for (auto one = partition_kills_.begin(); one != partition_kills_.end(); ++one) {
    if (one->partition != entries.partition || --one->commits_left > 0) continue;
    const auto why =
        "the leader of partition " + std::to_string(one->partition) + " is killed at a commit";
    partition_kills_.erase(one);
    record(why);
    throw injected_failure(why);
  }
}

// -- messages between nodes -----------------------------------------------------------------------

std::vector<std::string> interposer::translated(const process& from, node_number to,
                                                std::string message) {
  if (!translation_) return {std::move(message)};
  return translation_(from.machine(), machine_of(to), std::move(message));
}

interposer::send_decision interposer::on_send(interposed_links& by, const outgoing_message& what) {
  if (!by.sender().failure().empty()) return send_decision::send;
  throw_planned_exception(by.sender());
  const auto from = by.sender().machine();
  const auto to = machine_of(what.to);
  release(path_between(from, to));
  const auto* fault = find_fault(type_in(what.message), [&](const actor_fault& one) {
    const auto& filter = one.message.filter;
    return one.message.kind == message_kind::between_nodes && !hits_receiver(one.action) &&
           (filter.from_machine == 0 || filter.from_machine == from) &&
           (filter.to_machine == 0 || filter.to_machine == to);
  });
  if (fault == nullptr) return send_decision::send;
  switch (fault->action) {
    case fault_action::drop: return send_decision::taken;
    case fault_action::delay:
      send_later(*fault, by.deferred_send(what));
      return send_decision::taken;
    case fault_action::reorder:
      hold(path_between(from, to), by.deferred_send(what));
      return send_decision::taken;
    case fault_action::refuse: return send_decision::refused;
    case fault_action::duplicate:
      send_later(*fault, by.deferred_send(what));
      return send_decision::send;
    case fault_action::crash_sender:
      end_node(from, "it has sent a message");
      return send_decision::send;
    case fault_action::kill_receiver:
    case fault_action::throw_in_handler: return send_decision::send;  // see on_arrival
  }
  fail("every action is handled above");
}

bool interposer::on_arrival(process& at, node_number from, std::string_view message) {
  const auto machine = at.machine();
  const auto* fault = find_fault(type_in(message), [&](const actor_fault& one) {
    const auto& filter = one.message.filter;
    return one.message.kind == message_kind::between_nodes && hits_receiver(one.action) &&
           (filter.to_machine == 0 || filter.to_machine == machine) &&
           (filter.from_machine == 0 || filter.from_machine == machine_of(from));
  });
  if (fault == nullptr) return false;
  if (fault->action == fault_action::throw_in_handler) {
    exceptions_[machine] = exception_for(at, message, to_text(*fault));
    return false;
  }
  if (fault->when == moment::before) return end_node(machine, to_text(*fault)), true;
  end_after_commit_.insert(machine);
  return false;
}

/// Finds out which actor of the node handles the message.
interposer::planned_exception interposer::exception_for(process& at, std::string_view message,
                                                        std::string why) const {
  planned_exception out{.actor_name = "peer_router", .partition = {}, .why = std::move(why)};
  const auto read = decode_node_message(message);
  if (!read) return out;
  std::optional<keys::partition_number> partition;
  if (const auto* raft = std::get_if<raft_message_batch>(&*read)) partition = raft->partition;
  if (const auto* query = std::get_if<membership_query>(&*read)) partition = query->partition;
  if (const auto* ended = std::get_if<membership_ended>(&*read)) partition = ended->partition;
  if (const auto* part = std::get_if<snapshot_part>(&*read)) partition = part->chunk.partition;
  if (const auto* taken = std::get_if<snapshot_acknowledgement>(&*read))
    partition = taken->partition;
  if (const auto* command = std::get_if<replica_command>(&*read)) partition = command->partition;
  if (std::holds_alternative<node_report>(*read)) out.actor_name = "controller";
  if (partition) {
    out.actor_name = "partition";
    out.partition = at.actors().partition_actors()[*partition].address();
  }
  return out;
}

/// Called before an actor sends a message or uses the disk.
void interposer::throw_planned_exception(process& at) {
  if (acting_ != &at || !at.failure().empty()) return;
  const auto found = exceptions_.find(at.machine());
  if (found == exceptions_.end() || found->second.actor_name != acting_name_) return;
  if (found->second.partition && found->second.partition != acting_actor_) return;
  const auto why = found->second.why;
  exceptions_.erase(found);
  throw injected_failure(why);
}

// -- disks ----------------------------------------------------------------------------------------

void interposer::on_storage_step(process& at, storage_step step) {
  throw_planned_exception(at);
  for (auto one = stalls_.begin(); one != stalls_.end(); ++one) {
    if (one->machine != at.machine() || one->step != step || --one->how.nth > 0) continue;
    auto& of = cluster_->at(at.machine());
    const auto until = cluster_->time().now() + one->how.time.count() * millisecond_ns;
    of.stalled_until = std::max(of.stalled_until, until);
    record("the disk of machine " + std::to_string(at.machine()) + " stalls for " +
           std::to_string(one->how.time.count()) + " ms");
    stalls_.erase(one);
    return;
  }
}

}  // namespace resalehub::simulation
