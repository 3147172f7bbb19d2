#include "cluster/node/peer_router_actor.hpp"

#include <algorithm>
#include <caf/actor_cast.hpp>
#include <caf/send.hpp>
#include <utility>

#include "base/encoding/message_pack.hpp"
#include "base/log.hpp"
#include "cluster/node/format_gate.hpp"
#include "cluster/node/forwarding_actor.hpp"
#include "cluster/node/health/other_clusters.hpp"
#include "cluster/node/partition_actor.hpp"

namespace resalehub {
namespace {

std::optional<node_load> read_own_load(const node_context& node) {
  if (node.ports.api_durations == nullptr) return std::nullopt;
  node_load load{.node = node.options.join_request.name,
                 .at = node.ports.clock->now(),
                 .decisions = node.counters.commits,
                 .members_behind = node.counters.members_behind,
                 .requests = {}};
  for (std::size_t bucket = 0; bucket <= duration_histogram::bounds_us.size(); ++bucket)
    load.requests.push_back(node.ports.api_durations->count_in_bucket(bucket));
  return load;
}

}  // namespace

peer_router_actor::peer_router_actor(caf::actor_config& config, node_context& node)
    : event_based_actor(config), node_(node), leaders_(node.map.current()->group_count()) {}

caf::behavior peer_router_actor::make_behavior() {
  exit_node_on_exception(*this, node_.ports.on_fatal_error);
  roster_.map = node_.ports.known.map;
  roster_.restore = node_.ports.known.restore;
  roster_.outages = node_.ports.known.outages;
  update_roster(node_.ports.known);
  return {[this](const leader_hint& hint) {
            // A partition actor of this node has sent the hint. If it knows no leader, this node
            // does not lead the partition, but the leader that another node has announced stays
            // valid.
            if (hint.node == 0) leaders_.clear_leader(hint.partition, node_.options.self);
            learn_leader(hint);
            publish_new_leaders();
            if (hint.node == node_.options.self)
              send_to_all(leadership_announcement{.partitions = {hint},
                                                  .map_version = roster_.map.version,
                                                  .clock = node_.clock.own_reading()});
          },
          [this](const idleness_change& change) { idle_.update(change.partition, change.state); },
          [this](message_to_all& order) { send_to_all(order.message); },
          [this](message_to_node& order) {
            if (order.to != node_.options.self) {
              (void)send(order.to, order.message);
            } else {
              std::visit([this](auto& message) { handle_message(node_.options.self, message); },
                         order.message);
            }
          },
          [this](peer_connected peer) {
            pushes_.check_for_restored_link(peer.node, peer.incarnation);
            connected_.insert(peer.node);
            node_.clock.on_connected(peer.node);
            health_.on_connected(peer.node, peer.incarnation);
            node_.publish_view(roster_, connected_);
            pushes_.on_connected(peer.node);
            if (roster_.version > 0) (void)send(peer.node, roster_);
            announce_leaderships(peer.node);
          },
          [this](peer_disconnected peer) {
            connected_.erase(peer.node);
            node_.clock.on_disconnected(peer.node);
            health_.on_disconnected(peer.node);
            node_.publish_view(roster_, connected_);
            peer_loads_.erase(peer.node);
            formats_.erase(peer.node);
            pushes_.on_disconnected(peer.node);
            rows_.set_followed(peer.node, {});
            node_.copies.on_disconnected(peer.node);
            leaders_.clear_node(peer.node);
            idle_.on_peer_disconnected(peer.node);
            update_sleep();
            for (const auto& partition : node_.partitions)
              caf::anon_send(partition, peer_lost{peer.node});
          },
          [this](peer_message& from_peer) {
            if (const auto* news = std::get_if<leadership_announcement>(&from_peer.message))
              health_.on_announcement(from_peer.node, *news, from_peer.arrived_us);
            std::visit([&](auto& one) { handle_message(from_peer.node, one); }, from_peer.message);
          },
          [this](const peer_redirect& redirect) {
            leaders_.clear_leader(redirect.hint.partition, redirect.from);
            learn_leader(redirect.hint);
          },
          [this](const remote_pushes& own) { pushes_.publish(own.pushes); },
          [this](listener_change& change) {
            if (change.on_added) pushes_.listen(change.bucket, std::move(change.on_added));
            else pushes_.stop_listening(change.bucket);
          },
          [this](kept_backups& backups) {
            node_.backups = std::move(backups);
            node_.publish_operations(roster_);
          },
          [this](roster& newer) { update_roster(std::move(newer)); },
          [this](const partition_map& newer) { update_map(newer); },
          [this](cluster_status_request& request) { request.callback(current_cluster_status()); },
          [this](peer_router_tick) { tick(); }};
}

void peer_router_actor::on_exit() {
  // node_actors::end_actors misses a partition that this actor has added in the meantime.
  for (std::size_t p = node_.options.partitions; p < node_.partitions.size(); ++p)
    caf::anon_send_exit(node_.partitions[p], caf::exit_reason::user_shutdown);
}

void peer_router_actor::tick() {
  node_.is_tick_queued = false;
  update_clock();
  if (cut_peer_ != 0 && node_.faults.cut_peer() == 0) update_links();
  const bool is_announcement_due = ticks_ % leadership_announcement::interval_ticks == 0;
  const bool has_news = health_.tick(is_announcement_due);
  tick_partitions();
  for (const auto& one : node_.forwarders)
    if (one.needs_ticks) caf::anon_send(one.actor, forwarder_tick{});
  // A transfer of a leadership takes less than a tick, and must not make the node unready.
  const auto led = count_partitions_with_leader();
  node_.partitions_with_leader = std::max(led, std::exchange(led_at_last_tick_, led));
  pushes_.tick();
  rows_.tick(is_announcement_due);
  if (is_announcement_due) followed_ = node_.copies.follow(node_.partitions_to_copy());
  divide_entity_memory();
  formats_[node_.options.self] = node_.own_format_report();
  ++ticks_;
  if (is_announcement_due || has_news)
    for (const auto peer : connected_) announce_leaderships(peer);
  if (is_announcement_due) advance_format_gate();
}

void peer_router_actor::update_clock() {
  node_.watch_for_outage(roster_);
  node_.clock.update();
  const auto state = node_.clock.state();
  if (std::exchange(clock_state_, state) == state) return;
  // A leader has to notice whether it may decide.
  for (const auto& partition : node_.partitions) caf::anon_send(partition, partition_flush{});
}

void peer_router_actor::tick_partitions() {
  update_sleep();
  for (const auto partition : idle_.tick(node_.partitions.size(), node_.ports.clock->now()))
    caf::anon_send(node_.partitions[partition], partition_tick{});
  if (ticks_ % idle_.interval_ticks() != 0) return;
  for (const auto peer : connected_)
    if (auto announcement = idle_.take_announcement_for(peer)) (void)send(peer, *announcement);
}

void peer_router_actor::update_sleep() {
  for (const auto& silence : idle_.update_sleep()) forward_to_partition(silence.partition, silence);
}

void peer_router_actor::advance_format_gate() {
  const auto& own = formats_.at(node_.options.self);
  if (own.directory < own.program && should_mark_directory(own.program, roster_, formats_))
    node_.ports.mark_directory();
}

void peer_router_actor::divide_entity_memory() {
  const auto map = node_.map.current();
  std::size_t led = 0;
  for (std::size_t p = 0; p < map->ranges.size(); ++p)
    led += node_.leads[p] && !map->ranges[p].empty();
  if (node_.led_with_slots.exchange(led) >= led) return;
  // A sleeping leader has to notice that its share is smaller.
  for (const auto& partition : node_.partitions) caf::anon_send(partition, partition_flush{});
}

std::uint32_t peer_router_actor::count_partitions_with_leader() const {
  std::uint32_t count = 0;
  // Chat partitions always count: their outage must not take all nodes out of the load balancer.
  const auto map = node_.map.current();
  for (keys::partition_number p = 0; p < node_.map.count(); ++p) {
    const auto leader = leaders_.leader(p);
    count += leader == node_.options.self || connected_.contains(leader) ||
             node_.options.parts.is_chat(map->ranges[p].first);
  }
  return count;
}

/// Only a tick lowers the number.
void peer_router_actor::publish_new_leaders() {
  if (const auto led = count_partitions_with_leader(); led > node_.partitions_with_leader)
    node_.partitions_with_leader = led;
}

cluster_status peer_router_actor::current_cluster_status() const {
  cluster_status status{.self = node_.options.self,
                        .leaders = {},
                        .connected = {connected_.begin(), connected_.end()},
                        .formats = formats_};
  for (keys::partition_number p = 0; p < leaders_.partition_count(); ++p) {
    status.leaders.push_back(leaders_.leader(p));
    status.homes.push_back(node_.preference_of(p).home);
    auto& own = status.replicas.emplace_back();
    (void)unpack(node_.ports.state->members(p), own.stored);
    own.applied = node_.ports.state->applied(p).index;
  }
  status.known = roster_;
  if (auto own = read_own_load(node_)) status.loads.push_back(*std::move(own));
  for (const auto& [peer, load] : peer_loads_) status.loads.push_back(load);
  return status;
}

bool peer_router_actor::send(node_number to, const node_message& message) {
  return connected_.contains(to) && node_.sender.send(to, lane::urgent, message);
}

// -- leaders and nodes ----------------------------------------------------------------------------

void peer_router_actor::learn_leader(const leader_hint& hint) {
  if (hint.partition >= leaders_.partition_count()) return;
  const bool is_newly_elected = hint.node != 0 && hint.term > leaders_.hint(hint.partition).term;
  const bool has_changed = leaders_.update_from_hint(hint);
  // The old leader may have stopped before it sent all its pushes, even if it now leads again.
  if (has_changed || is_newly_elected) pushes_.note_loss();
  if (has_changed && hint.partition == 0) caf::anon_send(node_.controller, hint);
}

void peer_router_actor::send_to_all(const node_message& message) {
  for (const auto peer : connected_) (void)send(peer, message);
}

void peer_router_actor::announce_leaderships(node_number to) {
  leadership_announcement announcement{.partitions = {}, .map_version = roster_.map.version};
  for (keys::partition_number p = 0; p < leaders_.partition_count(); ++p)
    if (leaders_.leader(p) == node_.options.self)
      announcement.partitions.push_back(leaders_.hint(p));
  announcement.load = read_own_load(node_);
  announcement.clock = node_.clock.own_reading();
  announcement.served_at = node_.outages.served_at();
  health_.add_vitals(to, announcement);
  if (!followed_.empty())
    announcement.followed =
        followed_partitions{.partitions = followed_,
                            .sent_at_ms = node_.clock.steady_now() - steady_instant{}};
  const bool serves_others = node_.own_ailment == ailment::none;
  announcement.searchable.emplace();
  if (serves_others) announcement.searchable = node_.searchable_partitions();
  if (node_.ages.is_enabled() && is_in_own_region(to)) {
    announcement.recent.emplace();
    for (keys::partition_number p = 0; p < leaders_.partition_count(); ++p)
      if (serves_others && node_.answers_stale_reads(p)) announcement.recent->push_back(p);
  }
  (void)send(to, announcement);
}

bool peer_router_actor::is_in_own_region(node_number peer) const {
  const auto found = std::ranges::find(roster_.nodes, peer, &known_node::node);
  return found != roster_.nodes.end() && found->region == node_.options.join_request.region;
}

void peer_router_actor::update_roster(roster newer) {
  update_map(newer.map);
  if (newer.version <= roster_.version) return;
  newer.map = roster_.map;
  if (roster_.version > 0 && !newer.outages.empty() &&
      std::ranges::count(roster_.outages, newer.outages.back()) == 0)
    log_event(log_level::warning, "outage_recorded",
              {{"from", to_rfc3339(newer.outages.back().from)},
               {"until", to_rfc3339(newer.outages.back().until)},
               {"detail",
                "The deadlines that count against a person are extended by this time. If the "
                "market was not out, correct the clock."}});
  roster_ = std::move(newer);
  node_.cluster_format = roster_.format;
  node_.ports.save_roster(roster_);
  for (const auto& one : roster_.nodes)
    if (one.node == node_.options.self)
      node_.active.store(one.standing == "active", std::memory_order_relaxed);
  node_.clock.set_voters(clock_voters_of(roster_, node_.options.self));
  health_.on_roster(roster_);
  node_.publish_operations(roster_);
  node_.publish_view(roster_, connected_);
  update_links();
  // A node that has an outdated address of the controller's node gets the new one in this way.
  send_to_all(roster_);
}

void peer_router_actor::update_links() {
  cut_peer_ = node_.faults.cut_peer();
  auto peers = peers_of(roster_, node_.options.self);
  std::erase_if(peers, [&](const peer& one) { return one.node == cut_peer_; });
  node_.ports.node_links->set_peers(std::move(peers));
}

/// Every node passes a new map on, so that it arrives before the redirects that depend on it.
void peer_router_actor::update_map(const partition_map& newer) {
  if (newer.version <= roster_.map.version) return;
  roster_.map = newer;
  node_.ports.save_roster(roster_);
  send_to_all(roster_);
  node_.spawn_missing_partitions(newer);
  leaders_.grow_to(newer.group_count());
  node_.map.update(newer);
  publish_new_leaders();
  for (const auto& partition : node_.partitions) caf::anon_send(partition, partition_flush{});
  pushes_.note_loss();  // those of the target may overtake the last ones of the source
  if (newer.move) node_.send_to_forwarders(slots_switched{newer.move->target});
}

// -- messages of other nodes ----------------------------------------------------------------------

template <class Message>
void peer_router_actor::forward_to_partition(keys::partition_number partition, Message message) {
  if (partition < node_.partitions.size())
    caf::anon_send(node_.partitions[partition], std::move(message));
}

// The next seven messages are passed to the partition's actor, see partition_actor::raft_behavior.
void peer_router_actor::handle_message(node_number, raft_message_batch& batch) {
  const auto partition = batch.partition;
  forward_to_partition(partition, std::move(batch));
}
void peer_router_actor::handle_message(node_number from, membership_query& query) {
  forward_to_partition(query.partition, peer_membership_query{.query = query, .by = from});
}
void peer_router_actor::handle_message(node_number, membership_ended& ended) {
  forward_to_partition(ended.partition, ended);
}
void peer_router_actor::handle_message(node_number, replica_checksum& checksum) {
  forward_to_partition(checksum.partition, checksum);
}

void peer_router_actor::handle_message(node_number, snapshot_part& part) {
  const auto partition = part.chunk.partition;
  forward_to_partition(partition, std::move(part));
}
void peer_router_actor::handle_message(node_number, snapshot_acknowledgement& acknowledgement) {
  forward_to_partition(acknowledgement.partition, acknowledgement);
}
void peer_router_actor::handle_message(node_number, replica_command& command) {
  const auto partition = command.partition;
  forward_to_partition(partition, std::move(command));
}

void peer_router_actor::handle_message(node_number from, leadership_announcement& announcement) {
  // A map was lost on its way. If this node has the older one, the peer responds with its own.
  if (announcement.map_version != roster_.map.version) (void)send(from, roster_);
  if (connected_.contains(from)) node_.clock.on_reading(from, announcement.clock);
  if (connected_.contains(from)) rows_.set_followed(from, std::move(announcement.followed));
  if (announcement.served_at) node_.outages.on_served_at(*announcement.served_at);
  if (announcement.load) peer_loads_[from] = *std::move(announcement.load);
  for (const auto& hint : announcement.partitions)
    if (hint.node == from) learn_leader(hint);
}

void peer_router_actor::handle_message(node_number from, remote_pushes& pushes) {
  pushes_.receive(from, std::move(pushes));
}

void peer_router_actor::handle_message(node_number from, row_pages& pages) {
  if (const auto request = node_.copies.receive(from, std::move(pages))) (void)send(from, *request);
  if (node_.search_index) node_.search_index->wake();
}

void peer_router_actor::handle_message(node_number from, row_page_request& request) {
  rows_.respond(from, std::move(request));
}

void peer_router_actor::handle_message(node_number from, node_report& report) {
  formats_[from] = report.format;
  caf::anon_send(node_.controller, peer_report_received{.node = from, .report = std::move(report)});
}

void peer_router_actor::handle_message(node_number from, idle_announcement& announcement) {
  idle_.receive(from, std::move(announcement));
}

void peer_router_actor::handle_message(node_number from, roster& newer) {
  if (newer.map.version < roster_.map.version) (void)send(from, roster_);
  update_roster(std::move(newer));
}

void peer_router_actor::handle_message(node_number from, node_fault& fault) {
  // The node of the operator passes it to its peers, and those to theirs.
  if (fault.is_for_all) {
    fault.is_for_all = from == node_.options.self;
    send_to_all(fault);
  }
  node_.faults.set(fault);
  if (fault.duration_ms.count() > 0)
    log_event(log_level::warning, "fault_injected",
              {{"detail", node_.faults.describe(node_.health()->names)}});
  if (cut_peer_ != node_.faults.cut_peer()) update_links();
}

void peer_router_actor::handle_message(node_number, cluster_replaced& news) {
  if (std::exchange(is_replaced_, true)) return;
  send_to_all(news);
  const auto sentence = describe_replacement(news.evidence);
  log_event(log_level::error, "cluster_replaced", {{"detail", sentence}});
  node_.ports.on_barred(sentence);
}

}  // namespace resalehub
