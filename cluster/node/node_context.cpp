#include "cluster/node/node_context.hpp"

#include <caf/actor_system.hpp>
#include <caf/send.hpp>
#include <utility>

#include "actors/ports/erasure.hpp"
#include "actors/runtime/actor_scheduler.hpp"
#include "actors/runtime/host/slot_ownership.hpp"
#include "base/bug.hpp"
#include "cluster/node/leader_directory.hpp"
#include "cluster/node/local_list.hpp"
#include "cluster/node/partition_actor.hpp"
#include "cluster/node/stale_reads.hpp"

namespace resalehub {
namespace {

problem unknown_partition_problem() {
  return {code::shard_unavailable, "this node does not know the partition yet"};
}

node_actors_ports with_clock(node_actors_ports ports, clock_port& clock) {
  ports.clock = &clock;
  return ports;
}

/// A copy outlasts the pause between two heartbeats by as much again.
milliseconds copy_age_max(const node_actors_options& options) {
  if (options.read_age_max.count() > 0) return options.read_age_max;
  return 2 * leadership_announcement::interval_ticks * options.tick;
}

template <class Request>
void send_or_refuse(const caf::actor& to, node_context::queue_length& queue, std::size_t length_max,
                    Request request) {
  if (queue.fetch_add(1, std::memory_order_relaxed) < length_max)
    return caf::anon_send(to, std::move(request));
  queue.fetch_sub(1, std::memory_order_relaxed);
  refuse(request, {code::overloaded, "too many requests wait for this partition"});
}

}  // namespace

void refuse(const request_envelope& request, problem why) {
  if (request.sink) request.sink->deliver({{request.ticket, std::move(why)}});
}

void refuse(const scan& request, problem why) {
  request.sink->deliver_scan({request.ticket, std::move(why)});
}

node_context::node_context(const node_actors_options& given_options,
                           const node_actors_ports& given_ports, entity_router& entities)
    : options(given_options),
      clock(*given_ports.clock, options.clocks, clock_voters_of(given_ports.known, options.self),
            counters.all),
      ports(with_clock(given_ports, clock)),
      sender(*ports.node_links, counters),
      account_events(entities),
      search_port(ports.index.make_port ? ports.index.make_port(entities) : nullptr),
      index_rows(entities),
      erasures(entities),
      host{.clock = ports.clock,
           .entropy = ports.entropy,
           .entities = &entities,
           .pushes = ports.watchers,
           .kinds = ports.kinds,
           .index_rules = ports.index_rules,
           .external_ports = ports.external_ports,
           .map = &map,
           .metrics = &counters,
           .disk_space = &disk_space},
      limits(options.limits),
      partition_queues(partitions_max),
      leads(partitions_max),
      readable(partitions_max),
      searchable(partitions_max),
      entries_for_searches(partitions_max),
      entries_awaited(partitions_max),
      copies({.bytes_max = options.search_copy_bytes, .age_max = copy_age_max(options)}, clock,
             counters.all) {
  host.parts = options.parts;
  host.settings = ports.settings;
  host.guard = &clock;
  host.gate = ports.gate;
  host.operations = &operations_;
  publish_operations(ports.known);
  publish_view(ports.known, {});
  publish_health({.self = options.self,
                  .names = {{options.self, options.join_request.name}},
                  .nodes = {{options.self, {.node = options.self, .is_suspect = true}}}});
  watch_for_outage(ports.known);
  host.external_ports.emplace(index_rows_port_name, &index_rows);
  host.external_ports.emplace(events_port, &account_events);
  if (search_port) host.external_ports.emplace(ports.index.port_name, search_port.get());
  host.external_ports.emplace(erasure::port, &erasures);
  if (ports.known.map.version > 0) map.update(ports.known.map);
  limits.memory_bytes = options.entities_memory_bytes / options.partitions;
}

node_context::~node_context() = default;

void node_context::start_storage_workers() {
  reader = ports.make_reader(*ports.state);
  if (ports.make_search_worker) search_worker = ports.make_search_worker(*ports.state);
  if (ports.index.make_index)
    search_index = ports.index.make_index({.store = *ports.state,
                                           .worker = search_worker ? *search_worker : *reader,
                                           .clock = *ports.clock,
                                           .readable = readable,
                                           .metrics = counters.all,
                                           .map = map,
                                           .settings = host.settings,
                                           .delays = &delays,
                                           .copies = &copies},
                                          limits.pending_requests_max);
  const auto make_writer = [this](durable_callback on_durable) {
    return ports.make_writer(*ports.log, std::move(on_durable));
  };
  writes.start(make_writer, [this](std::vector<durable_append_notice> appends) {
    const deferred_wakeup together;
    for (const auto& append : appends)
      if (append.ready != 0) caf::anon_send(partitions[append.group], append);
  });
  state_applier = ports.make_applier(*ports.state, options.sync_every_bytes,
                                     [this](std::vector<applied_notice> notices) {
                                       const deferred_wakeup together;
                                       for (const auto& notice : notices)
                                         caf::anon_send(partitions[notice.partition], notice);
                                       if (search_index) search_index->wake();
                                     });
}

format_report node_context::own_format_report() const {
  return {.program = options.join_request.format,
          .directory = ports.directory_format(),
          .delay_passed = options.format_delay.count() != 0 &&
                          ports.clock->steady_now() >= started_at + options.format_delay};
}

void node_context::report_damage(const std::string& sentence) {
  if (counters.damaged.exchange(1) == 0) ports.on_damaged(sentence);
}

bool node_context::is_due_for_rebuild() const {
  if (counters.damaged == 0 || !active || partitions_with_leader < map.count()) return false;
  const auto view = local_view();
  const auto is_up = [&](member_number voter) {
    const auto found = view->names.find(node_of(voter));
    return found != view->names.end() &&
           (found->first == options.self || view->connected.at(found->second));
  };
  for (std::size_t p = 0; p < partitions.size(); ++p) {
    stored_membership stored;
    if (!unpack(ports.state->members(static_cast<keys::partition_number>(p)), stored)) continue;
    if (stored.members.voters.size() < 3 || !std::ranges::all_of(stored.members.voters, is_up))
      return false;
  }
  return !view->connected.empty();
}

void node_context::publish_view(const roster& known, const std::set<node_number>& connected) {
  local_cluster_view view{.cluster = options.cluster,
                          .market = options.market,
                          .started_at = started_at,
                          .connected = {},
                          .restore = known.restore};
  if (known.automatic_partitions) view.market.automatic_partitions = *known.automatic_partitions;
  for (const auto& other : peers_of(known, options.self))
    view.connected[other.name] = connected.contains(other.node);
  for (const auto& one : peers_of(known, 0)) view.names[one.node] = one.name;
  view_.store(std::make_shared<const local_cluster_view>(std::move(view)));
}

void node_context::publish_operations(const roster& known) {
  const auto record = std::make_shared<operating_record>();
  record->is_copy = is_copy(known.restore);
  record->is_reconciling = known.restore && known.restore->is_reconciling;
  record->is_in_outage = outages.is_in_outage();
  record->outages = known.outages;
  if (options.has_backups || backups) record->backups = backups.value_or(kept_backups{});
  operations_.store(operating_pointer{record});
}

void node_context::publish_health(const cluster_health& now) {
  health_.store(std::make_shared<const cluster_health>(now));
  turns_clients_away = should_turn_clients_away(now);
  if (own_ailment.exchange(now.own().cause) == now.own().cause) return;
  // A sleeping leader has to notice that it must hand over.
  for (const auto& partition : partitions) caf::anon_send(partition, partition_flush{});
}

milliseconds node_context::leader_wait() const {
  // Distant voters split their votes more often, and each attempt takes up to two timeouts.
  constexpr int awaited_timeouts = 12;
  const auto extra_ticks = std::max(pace.load().usual_ticks - options.raft.election_ticks, 0);
  if (!options.adapts_leader_wait) return options.leader_wait;
  return options.leader_wait + awaited_timeouts * extra_ticks * options.tick;
}

bool node_context::can_serve() const {
  return partitions_with_leader >= map.count() && !is_copy(local_view()->restore);
}

void node_context::watch_for_outage(const roster& known) {
  if (!known.outages.empty()) outages.on_served_at(known.outages.back().until);
  const bool was_in_outage = outages.is_in_outage();
  if (const auto record = outages.tick(can_serve())) ports.save_clock(*record);
  if (outages.is_in_outage() != was_in_outage) publish_operations(known);
}

placement::preference node_context::preference_of(keys::partition_number partition) const {
  const auto known = map.current();
  auto slots = partition < known->ranges.size() ? known->ranges[partition] : slot_range{};
  if (const auto& move = known->move; slots.empty() && move && move->target == partition)
    slots = move->slots;
  return placement::preference_of(options.placement.preferences, slots.first, slots.end);
}

void node_context::spawn_missing_partitions(const partition_map& known) {
  while (partitions.size() < known.group_count()) {
    const auto number = static_cast<keys::partition_number>(partitions.size());
    std::vector<node_number> founders;
    if (number >= options.partitions)
      founders = known.added.at(number - options.partitions).founders;
    else if (options.founder) founders.push_back(options.self);
    partitions.push_back(
        ports.system->spawn<partition_actor, caf::lazy_init>(*this, number, founders));
  }
}

void node_context::send_to_partition(request_envelope request) {
  const auto partition = map.partition_of(request);
  if (partition >= partitions.size()) return refuse(request, unknown_partition_problem());
  request.queued_at_us = clock.monotonic_us();
  send_or_refuse(partitions[partition], partition_queues[partition], limits.pending_requests_max,
                 std::move(request));
}

void node_context::send_to_partition(scan request) {
  const auto partition = map.partition_of(request);
  if (partition >= partitions.size()) return refuse(request, unknown_partition_problem());
  send_or_refuse(partitions[partition], partition_queues[partition], limits.pending_requests_max,
                 std::move(request));
}

void node_context::send_to_forwarder(request_envelope request) {
  const auto& to = forwarder(request);
  send_or_refuse(to, forwarding_queue, limits.pending_requests_max, std::move(request));
}

void node_context::send_to_forwarder(scan request) {
  const auto& to = forwarder(request);
  send_or_refuse(to, forwarding_queue, limits.pending_requests_max, std::move(request));
}

std::vector<keys::partition_number> node_context::searchable_partitions() const {
  std::vector<keys::partition_number> found;
  if (!is_index_built() || counters.damaged != 0) return found;
  for (keys::partition_number p = 0; p < partitions.size(); ++p)
    if (searchable[p]) found.push_back(p);
  return found;
}

std::vector<keys::partition_number> node_context::partitions_to_copy() const {
  std::vector<keys::partition_number> found;
  const bool gets_all_replicas =
      options.join_request.profile.role != controller::node_role::gateway &&
      local_view()->names.size() <= options.placement.replication;
  // The index numbers its copies from `partitions_max` on.
  const bool has_numbers = partitions_max <= std::numeric_limits<keys::partition_number>::max() / 2;
  if (!search_index || options.search_copy_bytes == 0 || gets_all_replicas || !has_numbers)
    return found;
  const auto known = map.current();
  for (keys::partition_number p = 0; p < known->ranges.size(); ++p) {
    if (options.parts.is_chat(known->ranges[p].first)) continue;
    // A copy stays until a new replica can take over.
    if (copies.is_following(p) ? !searchable[p] : ports.state->applied(p).index == 0)
      found.push_back(p);
  }
  return found;
}

/// Returns the entries that the search needs and that are not applied. A follower hurries the
/// applier when it learns that its entry is committed.
std::vector<commit_token> node_context::await_entries_for_search(const remote_scan& request) {
  std::vector<commit_token> missing;
  for (const auto partition : request.partitions) {
    const auto index = partition < partitions_max ? entries_for_searches[partition].load() : 0;
    if (index <= ports.state->applied(partition).index) continue;
    entries_awaited[partition] = index;
    missing.push_back({.partition = partition, .index = index});
  }
  return missing;
}

/// Waits for the applier first, so that the list or search has every change that this node has
/// acknowledged. A search that accepts followers waits only for the entries that concern it.
void node_context::list_local_rows(remote_scan request, std::shared_ptr<scan_sink> sink) {
  if (list_queue.load() >= limits.pending_requests_max)
    return sink->deliver_scan(
        {request.ticket, problem{code::overloaded, "too many lists wait for the disk"}});
  std::vector<commit_token> missing;
  if (request.accepts_followers) missing = await_entries_for_search(request);
  if ((request.accepts_followers && missing.empty()) || has_bug(bug::list_misses_waiting_rows))
    return read_local_rows(std::move(request), std::move(sink), {});
  ++list_queue;
  state_applier->hurry(
      [this, missing, request = std::move(request), sink = std::move(sink)]() mutable {
        --list_queue;
        read_local_rows(std::move(request), std::move(sink), std::move(missing));
      });
}

void node_context::read_local_rows(remote_scan request, std::shared_ptr<scan_sink> sink,
                                   std::vector<commit_token> min_commits) {
  const bool is_stale = request.accepts_stale && ages.is_enabled();
  const auto* usable = is_stale ? &ages.intact() : &readable;
  if (request.slots.empty())
    for (const auto partition : request.partitions)
      request.slots.push_back(initial_slots_of(partition, map.initial_count()));
  if (is_stale) {
    auto aged = with_age_of(*this, request, sink);
    if (!aged)
      return sink->deliver_scan(
          {request.ticket, problem{code::shard_unavailable, "a replica of this node is too old"}});
    sink = std::move(aged);
  }
  if (!request.search.empty()) {
    if (!search_index)
      return sink->deliver_scan(
          {request.ticket, problem{code::internal, "this node has no search index"}});
    return search_index->search_packed(
        {.wanted = std::move(request.search),
         .partitions = std::move(request.partitions),
         .slots = std::move(request.slots),
         .deadline = ports.clock->steady_now() + milliseconds{request.remaining_ms},
         .ticket = request.ticket,
         .sink = std::move(sink),
         .readable = request.accepts_followers ? &searchable : usable,
         .min_commits = std::move(min_commits),
         .copied = request.copied.value_or(std::vector<keys::partition_number>{})});
  }
  ++list_queue;
  reader->submit([this, usable, request = std::move(request),
                  sink = std::move(sink)](const state_store& store) {
    --list_queue;
    const auto before = read_slots_version(store, request, map.initial_count());
    result<std::vector<listed_row>> rows = slots_moved_problem();
    if (before)
      rows = request.query ? query_stored_entity(*this, request, *usable)
                           : merge_partition_rows(store, ports.index_rules, request, *usable);
    if (before != read_slots_version(store, request, map.initial_count()))
      rows = slots_moved_problem();
    sink->deliver_scan({request.ticket, std::move(rows)});
  });
}

}  // namespace resalehub
