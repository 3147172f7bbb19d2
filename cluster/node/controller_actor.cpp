#include "cluster/node/controller_actor.hpp"

#include <algorithm>
#include <caf/actor_cast.hpp>
#include <caf/send.hpp>
#include <functional>
#include <utility>

#include "base/bug.hpp"
#include "base/encoding/message_pack.hpp"
#include "base/log.hpp"
#include "cluster/node/format_gate.hpp"
#include "cluster/node/peer_router_actor.hpp"

namespace resalehub {
namespace {

constexpr int report_ticks = 5;  ///< ticks between two reports, and between two rounds of placement
/// Leaders are balanced by their load over this many rounds without a step of placement. A single
/// report is too noisy: a partition that has just changed its leader looks idle in it.
constexpr int leader_load_rounds = 20;
/// After so many rounds, every running node has reported to a new controller.
constexpr int first_reports_rounds = 3;
constexpr milliseconds request_deadline{5000};

/// The tickets of requests to the controller entity. Each kind of request has one, because only one
/// request of each kind may be pending.
enum controller_request_ticket : std::uint64_t {
  registering = 1,
  reading_record,
  recording_map,
  opening_format,
  recording_members,
  recording_resizing,
  starting_resizing,
  recording_outages
};

/// Sends responses of the controller entity to this actor.
class controller_response_sink final : public response_sink {
 public:
  explicit controller_response_sink(caf::actor_addr actor) : actor_(std::move(actor)) {}
  void deliver(std::vector<response_envelope> batch) override {
    if (auto actor = caf::actor_cast<caf::actor>(actor_)) caf::anon_send(actor, std::move(batch));
  }

 private:
  caf::actor_addr actor_;
};

bool contains(const std::vector<member_number>& list, member_number member) {
  return std::find(list.begin(), list.end(), member) != list.end();
}

placement::group_view group_view_of(const group_report& report) {
  placement::group_view group{.partition = report.partition,
                              .members = report.members,
                              .leader = report.leader,
                              .index = report.index,
                              .progress = {},
                              .load = 0,
                              .bytes = report.bytes.value_or(0)};
  std::set<member_number> others;
  for (const auto* list :
       {&report.members.voters, &report.members.learners, &report.members.outgoing})
    others.insert(list->begin(), list->end());
  others.erase(report.leader);
  for (const auto member : others)
    group.progress.push_back({.member = member,
                              .active = contains(report.active, member),
                              .caught_up = contains(report.caught_up, member)});
  return group;
}

bool is_data_node(const controller::node_summary& node) {
  return node.standing != node_standing::removed &&
         node.profile.role != controller::node_role::gateway;
}

/// Returns no node while the nodes of the previous version would count in another way, or no
/// members are recorded yet.
std::vector<node_number> find_nodes_without_replicas(const controller::view& record) {
  std::vector<node_number> found;
  if (!has_format<10>(record.format) || record.partitions.empty() ||
      has_bug(bug::absent_nodes_counted))
    return found;
  for (const auto& node : record.nodes)
    if (node.standing != node_standing::removed &&
        !controller::has_replica_on(record.partitions, node.number))
      found.push_back(node.number);
  return found;
}

/// Emptied partitions have no work, so they are balanced by themselves. Otherwise a node could get
/// them in place of its share of the others.
std::vector<placement::action> plan_placement(placement::cluster_view cluster,
                                              const partition_map& map) {
  const auto is_emptied = [&](const placement::group_view& group) {
    return group.partition < map.ranges.size() && map.ranges[group.partition].empty() &&
           !(map.move && map.move->target == group.partition);
  };
  auto emptied = cluster;
  std::erase_if(cluster.groups, is_emptied);
  std::erase_if(emptied.groups, std::not_fn(is_emptied));
  auto actions = placement::next_actions(cluster);
  if (!emptied.groups.empty())
    std::ranges::move(placement::next_actions(emptied), std::back_inserter(actions));
  return actions;
}

bool is_placing_replicas(const placement::cluster_view& cluster,
                         const std::vector<placement::action>& actions) {
  const auto is_changing = [](const placement::group_view& group) {
    return group.leader == 0 || !group.members.learners.empty() ||
           group.members.is_joint_consensus();
  };
  const auto changes_members = [](const placement::action& action) {
    return !std::holds_alternative<placement::lead>(action.what);
  };
  return std::ranges::any_of(cluster.groups, is_changing) ||
         std::ranges::any_of(actions, changes_members);
}

counter runtime_metrics::*counter_of(placement::move_reason reason) {
  switch (reason) {
    case placement::move_reason::workers: return &runtime_metrics::splits_for_workers;
    case placement::move_reason::placement: return &runtime_metrics::splits_for_placement;
    case placement::move_reason::load: return &runtime_metrics::splits_for_load;
    case placement::move_reason::size: return &runtime_metrics::splits_for_size;
    default: return &runtime_metrics::merges_of_surplus;
  }
}

}  // namespace

controller_actor::controller_actor(caf::actor_config& config, node_context& node)
    : event_based_actor(config),
      node_(node),
      sink_(std::make_shared<controller_response_sink>(address())),
      sizes_(node, {.reader = node.reader.get(), .send_to_actor = [&node](finished_read read) {
                      caf::anon_send(node.controller, std::move(read));
                    }}) {}

caf::behavior controller_actor::make_behavior() {
  exit_node_on_exception(*this, node_.ports.on_fatal_error);
  return {[this](const leader_hint& partition_zero) {
            const bool ran = is_active_controller();
            partition_zero_leader_ = partition_zero.node;
            if (!is_active_controller()) node_.counters.replicas_missing = 0;
            if (ran || !is_active_controller()) return;
            runs_since_us_ = now_us();
            leaders_known_at_tick_ = ticks_ + first_reports_rounds * report_ticks;
            reports_.clear();
            published_nodes_.clear();
            measured_.reset();
            replacements_ = {};
            leader_load_.restart(node_.ports.clock->steady_now());
          },
          [this](partition_report& report) {
            add_to_own_report(report);
            if (report.is_cacheable) cached_reports_[report.partition] = report;
          },
          [this](const idleness_change& change) { cached_reports_.erase(change.partition); },
          [this](peer_report_received& peer) {
            if (!is_active_controller()) return;
            for (const auto& group : peer.report.leads) {
              leader_load_.add(group.partition, group.load);
              if (measured_) load_.add(group.partition, group.load);
            }
            const auto last = reports_.find(peer.node);
            auto had_space_at_us = now_us();
            if (peer.report.cause == ailment::little_space)
              had_space_at_us =
                  last != reports_.end() ? last->second.had_space_at_us : runs_since_us_;
            reports_[peer.node] = {std::move(peer.report), now_us(), had_space_at_us};
          },
          [this](const disk_report& now) { disk_ = now; },
          [](finished_read& read) { read.deliver(); },
          [this](std::vector<response_envelope>& answers) {
            for (const auto& answer : answers) on_controller_response(answer);
          },
          [this](node_stopping) {
            if (!std::exchange(stopping_, true)) send_node_report();
          },
          [this](controller_tick) { tick(); }};
}

// -- on every node --------------------------------------------------------------------------------

void controller_actor::tick() {
  sizes_.tick();
  if (++ticks_ % report_ticks != 0) return;
  send_node_report();
  if (!node_.registered.load(std::memory_order_relaxed)) announce_this_node();
  read_record();
}

void controller_actor::read_record() {
  if (is_active_controller())  // the controller's response starts a round of placement
    send_to_controller_entity(reading_record, request_mode::query,
                              packed_as<controller::query>(controller::read{}));
}

/// Sends the collected partition reports to the leader of partition 0 and requests new ones.
void controller_actor::send_node_report() {
  update_metrics();
  own_report_.stopping = stopping_;
  own_report_.cause = node_.own_ailment;
  own_report_.format = node_.own_format_report();
  own_report_.workers = node_.options.workers;
  if (disk_ && has_format<10>(node_.cluster_format)) own_report_.disk = *disk_;
  for (auto& group : own_report_.leads) group.bytes = sizes_.bytes_of(group.partition);
  if (node_.cluster_format < own_report_.format.program)  // see format_gate.hpp
    caf::anon_send(node_.peer_router, message_to_all{own_report_});
  if (partition_zero_leader_ != 0)
    caf::anon_send(node_.peer_router, message_to_node{.to = partition_zero_leader_,
                                                      .message = std::move(own_report_)});
  own_report_ = {};
  const partition_report_request request{caf::actor_cast<caf::actor>(this)};
  for (keys::partition_number p = 0; p < node_.partitions.size(); ++p) {
    const auto cached = cached_reports_.find(p);
    if (cached == cached_reports_.end()) caf::anon_send(node_.partitions[p], request);
    else add_to_own_report(cached->second);
  }
}

void controller_actor::add_to_own_report(const partition_report& report) {
  if (report.has_replica) own_report_.holds.push_back(report.partition);
  if (report.leads) own_report_.leads.push_back(*report.leads);
}

void controller_actor::update_metrics() const {
  std::uint64_t behind = 0;
  std::uint64_t silent = 0;
  for (const auto& group : own_report_.leads) {
    for (const auto& one : group_view_of(group).progress) {
      behind += !one.caught_up;
      silent += !one.active;
    }
  }
  auto& counters = node_.counters;
  counters.leaderships.store(own_report_.leads.size(), std::memory_order_relaxed);
  counters.replicas.store(own_report_.holds.size(), std::memory_order_relaxed);
  counters.members_behind.store(behind, std::memory_order_relaxed);
  counters.members_silent.store(silent, std::memory_order_relaxed);
}

/// Sends the controller entity the addresses that this process uses. The node that created the
/// cluster joins it in this way; every other node has joined before it started (`join_cluster`).
void controller_actor::announce_this_node() {
  const auto& join = node_.options.join_request;
  if (node_.options.founder)
    return send_to_controller_entity(registering, request_mode::command,
                                     packed_as<controller::command>(join));
  const controller::announce announce{.number = node_.options.self,
                                      .key = join.key,
                                      .region = join.region,
                                      .address = join.address,
                                      .http = join.http,
                                      .admin = join.admin,
                                      .profile = join.profile};
  send_to_controller_entity(registering, request_mode::command,
                            packed_as<controller::command>(announce));
}

void controller_actor::send_to_controller_entity(std::uint64_t ticket, request_mode mode,
                                                 std::string body) {
  if (!pending_.insert(ticket).second) return;
  request_envelope request;
  request.to = controller_id();
  request.by = runtime_caller;
  request.mode = mode;
  request.body = std::move(body);
  request.deadline = node_.ports.clock->steady_now() + request_deadline;
  request.ticket = ticket;
  request.sink = sink_;
  node_.host.entities->send(std::move(request));
}

void controller_actor::on_controller_response(const response_envelope& answer) {
  pending_.erase(answer.ticket);
  if (answer.ticket == registering) {
    const bool is_final = answer.outcome.ok() || !answer.outcome.problem().retryable();
    node_.registered.store(is_final, std::memory_order_relaxed);
    if (!answer.outcome.ok() && is_final) {
      log_event(log_level::error, "node_refused", {{"why", answer.outcome.problem().detail}});
      node_.ports.on_refused(answer.outcome.problem());
    }
  } else if (answer.ticket == recording_members && answer.outcome) {
    read_record();
  } else if (answer.ticket == starting_resizing && answer.outcome) {
    if (slot_move move; unpack(answer.outcome->bytes, move)) on_resizing_started(move);
  } else if (answer.ticket == reading_record && answer.outcome && is_active_controller()) {
    controller::view record;
    if (unpack(answer.outcome->bytes, record)) run_placement_round(record);
  }
}

// -- on the node that leads partition 0 -----------------------------------------------------------

/// Runs after `tick` has read the controller's state: placement::next_actions decides what to
/// change, and the leaders of the partitions get commands to do it. New nodes get their first
/// replicas in the same way.
void controller_actor::run_placement_round(const controller::view& record) {
  publish_roster(record);
  open_format_gate(record);
  exchange_maps(record);
  record_outages(record);
  // Only a recorded learner is promoted. So once the record shows no replica on a draining node, a
  // late command can give it at most a learner. The round starts again after the recording.
  if (record_members(record)) return;
  const auto reports = newest_report_by_partition();
  const auto now = node_.ports.clock->steady_now();
  leader_load_.advance(now, node_.options.tick * report_ticks * leader_load_rounds);
  const auto cluster = cluster_view_of(record);
  node_.counters.replicas_missing = placement::count_missing_voters(
      cluster, static_cast<std::size_t>(std::ranges::count_if(record.nodes, is_data_node)));
  replacements_.update(record, cluster);
  auto actions = plan_placement(cluster, record.map);
  if (!actions.empty()) leader_load_.restart(now);
  pace_leadership_moves(actions);
  for (const auto& action : actions)
    if (const auto found = reports.find(action.partition); found != reports.end())
      send_replica_command(action, *found->second);
  if (has_automatic_resizing(record))
    resize_partitions(record, cluster, is_placing_replicas(cluster, actions));
  else measured_.reset();
}

/// The peer router passes a changed list on to all nodes, which then accept connections of new
/// nodes.
void controller_actor::publish_roster(const controller::view& record) {
  roster current{.version = record.version, .nodes = {}};
  current.format = record.format;
  current.restore = record.restore;
  current.outages = record.outages;
  if (record.in_maintenance) current.in_maintenance = *record.in_maintenance;
  current.automatic_partitions = record.resizing.automatic;
  auto without_replicas = find_nodes_without_replicas(record);
  if (!without_replicas.empty()) current.without_replicas = without_replicas;
  for (const auto& node : record.nodes)
    current.nodes.push_back({.node = node.number,
                             .name = node.name,
                             .region = node.region,
                             .address = node.address,
                             .http = node.http,
                             .admin = node.admin,
                             .standing = std::string(name_of(node.standing))});
  const auto known = node_.local_view();
  if (current.nodes == published_nodes_ && current.format == node_.cluster_format &&
      current.restore == known->restore && current.outages == operations_of(node_.host)->outages &&
      current.in_maintenance == published_maintenance_ &&
      without_replicas == published_without_replicas_ &&
      has_automatic_resizing(record) == known->market.automatic_partitions)
    return;
  published_nodes_ = current.nodes;
  published_maintenance_ = current.in_maintenance;
  published_without_replicas_ = std::move(without_replicas);
  caf::anon_send(node_.peer_router, std::move(current));
}

std::map<keys::partition_number, const group_report*> controller_actor::newest_report_by_partition()
    const {
  std::map<keys::partition_number, const group_report*> newest;
  for (const auto& [node, received] : reports_) {
    if (now_us() - received.at_us > node_.options.unreachable_after.count() * 1000) continue;
    for (const auto& group : received.report.leads) {
      auto& at = newest[group.partition];
      if (at == nullptr || at->index < group.index) at = &group;
    }
  }
  return newest;
}

/// The controller entity makes the map that starts a move, and the move's source the next two.
void controller_actor::exchange_maps(const controller::view& record) {
  const auto known = node_.map.current();
  // A stopping node starts no move, because a trial cannot end while slots are being moved.
  if (stopping_ && record.map.is_copying()) return;
  if (record.map.version > known->version) caf::anon_send(node_.peer_router, record.map);
  else if (record.map.version < known->version)
    send_to_controller_entity(recording_map, request_mode::command,
                              packed_as<controller::command>(controller::record_map{*known}));
}

void controller_actor::open_format_gate(const controller::view& record) {
  format_reports formats;
  for (const auto& [node, received] : reports_) formats[node] = received.report.format;
  if (const auto opening = make_gate_opening(record, formats))
    send_to_controller_entity(opening_format, request_mode::command,
                              packed_as<controller::command>(*opening));
}

/// A majority has elected this node, and each of its nodes has announced its `served_at` before.
void controller_actor::record_outages(const controller::view& record) {
  if (!node_.can_serve() || node_.clock.state() != clock_state::right || record.nodes.empty())
    return;
  const controller::record_outages command{.version = record.version,
                                           .outages = node_.outages.updated(record.outages)};
  if (command.outages != record.outages)
    send_to_controller_entity(recording_outages, request_mode::command,
                              packed_as<controller::command>(command));
}

/// Returns false if the record has the reported members already.
bool controller_actor::record_members(const controller::view& record) {
  std::map<keys::partition_number, std::uint64_t> recorded;
  for (const auto& one : record.partitions) recorded[one.partition] = one.index;
  controller::record_members command;
  for (const auto& [partition, group] : newest_report_by_partition())
    if (group->index > recorded[partition] &&
        command.changed.size() < controller::recorded_partitions_max)
      command.changed.push_back(
          {.partition = partition, .members = group->members, .index = group->index});
  if (command.changed.empty()) return false;
  send_to_controller_entity(recording_members, request_mode::command,
                            packed_as<controller::command>(command));
  return true;
}

/// Returns the state of the cluster for placement::next_actions. A node that has not reported yet
/// counts as silent since this node began to run the cluster, not for longer.
placement::cluster_view controller_actor::cluster_view_of(const controller::view& record) const {
  placement::cluster_view view;
  view.options = node_.options.placement;
  for (const auto& node : record.nodes) {
    const auto found = reports_.find(node.number);
    const bool reported = found != reports_.end();
    const auto silent_ms = (now_us() - (reported ? found->second.at_us : runs_since_us_)) / 1000;
    // A gateway node is permanently drained: it gets no replicas and gives up those that it has.
    const bool is_gateway = node.profile.role == controller::node_role::gateway;
    const bool is_in_maintenance =
        record.in_maintenance && std::ranges::count(*record.in_maintenance, node.number) > 0;
    view.nodes.push_back(
        {.number = node.number,
         .region = node.region,
         .standing = is_gateway ? node_standing::draining : node.standing,
         .reachable = reported && silent_ms <= node_.options.unreachable_after.count() &&
                      !found->second.report.stopping,
         .dead = silent_ms > node_.options.replace_after.count() && !is_in_maintenance,
         .cause = reported ? found->second.report.cause : ailment::none,
         .labels = node.profile.labels});
    if (!reported) continue;
    const auto full_ms = (now_us() - found->second.had_space_at_us) / 1000;
    view.nodes.back().stays_full = full_ms > node_.options.replace_after.count() &&
                                   !is_in_maintenance && !has_bug(bug::full_disk_kept);
    if (const auto& disk = found->second.report.disk)
      view.nodes.back().room_bytes = disk->room_bytes;
  }
  const auto reports = newest_report_by_partition();
  for (const auto& [partition, group] : reports) view.groups.push_back(group_view_of(*group));
  // Partitions without a report get no commands, but their replicas count for the balance of nodes.
  for (const auto& recorded : record.partitions)
    if (!reports.contains(recorded.partition))
      view.groups.push_back({.partition = recorded.partition,
                             .members = recorded.members,
                             .leader = 0,
                             .index = recorded.index,
                             .progress = {},
                             .load = 0});
  const auto mean_bytes = mean_replica_bytes();
  for (auto& group : view.groups) {
    group.bytes = std::max(group.bytes, mean_bytes);
    group.preferred = node_.preference_of(group.partition);
    if (const auto& rates = leader_load_.rates();
        !rates.empty() && rates.back().contains(group.partition))
      group.load = rates.back().at(group.partition);
    const auto& move = record.map.move;
    group.is_copying = move && move->source == group.partition && record.map.is_copying();
  }
  return view;
}

/// Stands in for the size of a partition, which is measured only for automatic splits, and seldom.
std::uint64_t controller_actor::mean_replica_bytes() const {
  std::uint64_t bytes = 0;
  std::uint64_t replicas = 0;
  for (const auto& [node, received] : reports_) {
    const auto& report = received.report;
    if (!report.disk || report.holds.empty()) continue;
    bytes += report.disk->state_bytes;
    replicas += report.holds.size();
  }
  return replicas > 0 ? bytes / replicas : 0;
}

/// Reports are up to two rounds old. Moves that were planned on a mixture of old and new ones would
/// undo each other without end. A full batch is far from the balance, so the next one need not
/// wait. With slow disks or links, the moves themselves take about two election timeouts.
void controller_actor::pace_leadership_moves(std::vector<placement::action>& actions) {
  const auto is_move = [](const placement::action& one) {
    return std::holds_alternative<placement::lead>(one.what);
  };
  const auto moving_ticks =
      2 * std::max(node_.pace.load().usual_ticks - node_.options.raft.election_ticks, 0);
  if (ticks_ < leaders_known_at_tick_) std::erase_if(actions, is_move);
  else if (actions.size() < node_.options.placement.actions_max &&
           std::ranges::any_of(actions, is_move))
    leaders_known_at_tick_ = ticks_ + first_reports_rounds * report_ticks + moving_ticks;
}

/// Sends an action to the partition's leader, where partition_actor::execute_replica_command
/// carries it out.
void controller_actor::send_replica_command(const placement::action& action,
                                            const group_report& group) {
  replica_command command{.partition = action.partition,
                          .index = action.index,
                          .kind = replica_command_kind::change,
                          .voters = {},
                          .learners = {},
                          .added = {},
                          .to = 0};
  if (const auto* add = std::get_if<placement::add_learner>(&action.what)) {
    command.voters = group.members.voters;
    command.learners = group.members.learners;
    command.added.push_back(add->node);
  } else if (const auto* set = std::get_if<placement::set_members>(&action.what)) {
    command.voters = set->voters;
    command.learners = set->learners;
  } else if (const auto* lead = std::get_if<placement::lead>(&action.what)) {
    command.kind = replica_command_kind::lead;
    command.to = lead->member;
  }
  caf::anon_send(node_.peer_router,
                 message_to_node{.to = node_of(group.leader), .message = std::move(command)});
}

// -- automatic splits and merges ------------------------------------------------------------------

bool controller_actor::has_automatic_resizing(const controller::view& record) const {
  return record.resizing.automatic.value_or(node_.options.market.automatic_partitions);
}

void controller_actor::resize_partitions(const controller::view& record,
                                         const placement::cluster_view& cluster, bool is_placing) {
  auto view = resizing_view_of(record, cluster);
  if (view.controller_age < node_.options.tick * report_ticks * first_reports_rounds) return;
  const auto workers = placement::count_workers(view.nodes);
  const auto now = node_.ports.clock->steady_now();
  const std::pair subject{view.map.version, workers};
  if (std::exchange(measured_, subject) != subject || placement::find_obstacle(view))
    load_.restart(now);
  load_.advance(now, view.options.window);
  view.rates = load_.rates();
  view.is_placing = is_placing;
  const auto plan = placement::plan_resizing(view);
  if (plan.step && !pending_.contains(starting_resizing)) {
    pending_reason_ = plan.step->reason;
    const controller::resize command{.version = record.version, .step = *plan.step};
    send_to_controller_entity(starting_resizing, request_mode::command,
                              packed_as<controller::command>(command));
  } else if (!plan.step &&
             (plan.phase != record.resizing.phase || workers != record.resizing.workers)) {
    const controller::record_resizing command{.phase = plan.phase, .workers = workers};
    send_to_controller_entity(recording_resizing, request_mode::command,
                              packed_as<controller::command>(command));
  }
}

placement::resizing_view controller_actor::resizing_view_of(
    const controller::view& record, const placement::cluster_view& cluster) const {
  placement::resizing_view view{.options = node_.options.resizing,
                                .record = record.resizing,
                                .now = node_.ports.clock->now(),
                                .controller_age = milliseconds{(now_us() - runs_since_us_) / 1000},
                                .format = record.format,
                                .map = controller::map_of(record),
                                .parts = node_.options.parts,
                                .preferences = cluster.options.preferences};
  for (std::size_t i = 0; i < record.nodes.size(); ++i) {
    const auto& node = record.nodes[i];
    if (!is_data_node(node)) continue;
    placement::data_node one{.is_draining = node.standing == node_standing::draining,
                             .is_usable = cluster.nodes[i].usable()};
    if (const auto found = reports_.find(node.number); found != reports_.end()) {
      one.workers = found->second.report.workers;
      one.program_format = found->second.report.format.program;
    }
    view.nodes.push_back(one);
  }
  for (const auto& [partition, group] : newest_report_by_partition())
    if (group->bytes) view.bytes[partition] = *group->bytes;
  return view;
}

void controller_actor::on_resizing_started(const slot_move& move) {
  count(&node_.counters, counter_of(pending_reason_));
  log_event(log_level::info, "automatic_move_started",
            {{"reason", name_of(pending_reason_)},
             {"source", move.source},
             {"target", move.target},
             {"first_slot", move.slots.first},
             {"slots", move.slots.size()}});
}

}  // namespace resalehub
