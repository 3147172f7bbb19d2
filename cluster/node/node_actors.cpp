#include "cluster/node/node_actors.hpp"

#include <algorithm>
#include <caf/actor_system.hpp>
#include <caf/send.hpp>
#include <utility>

#include "actors/runtime/actor_scheduler.hpp"
#include "base/encoding/message_pack.hpp"
#include "cluster/node/controller_actor.hpp"
#include "cluster/node/format_gate.hpp"
#include "cluster/node/forwarding_actor.hpp"
#include "cluster/node/health/outage_causes.hpp"
#include "cluster/node/joining.hpp"
#include "cluster/node/leader_directory.hpp"
#include "cluster/node/partition_actor.hpp"
#include "cluster/node/peer_router_actor.hpp"

namespace resalehub {
namespace {

constexpr milliseconds join_deadline{5000};

/// Turns the reply of the controller entity into the response to the node that joins.
class join_response_sink final : public response_sink {
 public:
  join_response_sink(const node_actors_options& options, std::function<void(std::string)> reply)
      : cluster_(options.cluster),
        secret_(options.secret),
        parts_(options.parts),
        market_(options.market),
        reply_(std::move(reply)) {}

  void deliver(std::vector<response_envelope> batch) override {
    for (auto& one : batch) reply_(encoded(response_of(std::move(one.outcome))));
  }

 private:
  join_response response_of(result<answer> outcome) const {
    join_response response;
    controller::join_outcome join_outcome;
    if (!outcome) {
      response.refused = std::move(outcome).problem();
    } else if (!unpack(outcome->bytes, join_outcome)) {
      response.refused = problem{code::internal, "the controller's reply could not be read"};
    } else if (join_outcome.number == 0) {
      response.replaces = join_outcome.replaces;
      response.refused = problem{code::shard_unavailable, "another node has this name"};
    } else {
      response.cluster = cluster_;
      response.secret = secret_;
      response.chat_slots = parts_.chat_slots;
      response.market = market_;
      response.known.restore = join_outcome.restore;
      response.node = join_outcome.number;
      response.partitions = join_outcome.partitions;
      response.known.format = join_outcome.format;
      response.known.version = 1;  // the lowest version, so the controller's roster replaces this
      for (const auto& other : join_outcome.peers)
        response.known.nodes.push_back({.node = other.number,
                                        .name = other.name,
                                        .region = {},
                                        .address = other.address,
                                        .http = {},
                                        .admin = {},
                                        .standing = "active"});
    }
    return response;
  }

  const std::string cluster_;
  const std::string secret_;
  const market_parts parts_;
  const market_record market_;
  const std::function<void(std::string)> reply_;
};

}  // namespace

/// Sends the pushes of this node's entities to its subscribed clients and to the other nodes.
class node_actors::cluster_push_sink final : public push_network {
 public:
  explicit cluster_push_sink(const node_context& node) : node_(node) {}
  void publish(std::vector<push> batch) override {
    caf::anon_send(node_.peer_router, remote_pushes{.pushes = batch, .missed = false});
    if (node_.ports.watchers) node_.ports.watchers->publish(std::move(batch));
  }
  void listen(std::string_view channel, std::function<void()> then) override {
    caf::anon_send(node_.peer_router,
                   listener_change{push_routes::bucket_of(channel), std::move(then)});
  }
  void stop_listening(std::string_view channel) override {
    caf::anon_send(node_.peer_router, listener_change{push_routes::bucket_of(channel), {}});
  }

 private:
  const node_context& node_;
};

node_actors::node_actors(const node_actors_options& options, const node_actors_ports& ports)
    : context_(options, ports, *this), pushes_(std::make_unique<cluster_push_sink>(context_)) {
  context_.host.pushes = pushes_.get();
}

node_actors::~node_actors() = default;

// -- start and stop -------------------------------------------------------------------------------

/// With `lazy_init`, an actor runs only when it gets its first message. By then `context_` contains
/// the handles of all actors.
void node_actors::start() {
  context_.start_storage_workers();
  auto& system = *context_.ports.system;
  context_.spawn_missing_partitions(*context_.map.current());
  context_.controller = system.spawn<controller_actor, caf::lazy_init>(context_);
  context_.peer_router = system.spawn<peer_router_actor, caf::lazy_init>(context_);
  for (std::size_t n = 0; n < context_.forwarders.size(); ++n)
    context_.forwarders[n].actor = system.spawn<forwarding_actor, caf::lazy_init>(context_, n);
  for (const auto& partition : context_.partitions) caf::anon_send(partition, partition_flush{});
  caf::anon_send(context_.peer_router, peer_router_tick{});
}

void node_actors::tick_unless_busy() {
  ++context_.timers_fired;
  if (!context_.is_tick_queued.exchange(true)) send_ticks();
}

void node_actors::tick() {
  ++context_.timers_fired;
  send_ticks();
}

void node_actors::send_ticks() {
  const deferred_wakeup together;
  caf::anon_send(context_.peer_router, peer_router_tick{});
  caf::anon_send(context_.controller, controller_tick{});
  if (context_.search_index) context_.search_index->wake();
}

void node_actors::hand_over_leadership(std::shared_ptr<handover_progress> progress) {
  context_.is_stopping = true;
  caf::anon_send(context_.controller, node_stopping{});
  for (const auto& partition : context_.partitions)
    caf::anon_send(partition, handover_request{progress});
}

void node_actors::end_actors(stop_mode mode) {
  const auto reason =
      mode == stop_mode::immediate ? caf::exit_reason::kill : caf::exit_reason::user_shutdown;
  if (context_.controller) caf::anon_send_exit(context_.controller, reason);
  for (const auto& partition : context_.partitions) caf::anon_send_exit(partition, reason);
  if (context_.peer_router) caf::anon_send_exit(context_.peer_router, reason);
  for (const auto& one : context_.forwarders)
    if (one.actor) caf::anon_send_exit(one.actor, reason);
}

void node_actors::stop() {
  end_actors(stop_mode::graceful);
  context_.ports.system->await_all_actors_done();
  context_.writes.stop();
  context_.state_applier.reset();
  // The readers end last, because the applier gives them work.
  context_.reader.reset();
  context_.search_worker.reset();
}

bool node_actors::ready() const {
  const auto& node = context_;
  if (node.partitions_with_leader.load(std::memory_order_relaxed) < node.map.count()) return false;
  if (!node.active.load(std::memory_order_relaxed) || node.writes.is_hanging()) return false;
  if (node.turns_clients_away || node.own_ailment == ailment::hanging_disk) return false;
  if (!node.clock.describe_fault().empty() || node.counters.stalled_leaders > 0) return false;
  if (node.outages.is_in_outage() && node.can_serve()) return false;
  const auto space = node.disk_space.load(std::memory_order_relaxed);
  const bool leads = std::find(node.leads.begin(), node.leads.end(), true) != node.leads.end();
  // A full node leads only if no better one can, and the market must then stay readable.
  return space == disk_space_level::enough || leads;
}

std::string node_actors::describe_outage() const {
  const auto known = health();
  const auto& own = known->own();
  auto sentence = own.sentence + (own.sentence.ends_with('.') ? "" : ".");
  if (own.cause == ailment::hanging_disk) return sentence + " Check its disk.";
  if (own.cause == ailment::wrong_clock || context_.turns_clients_away) return sentence;
  std::string outage;
  if (context_.counters.stalled_leaders > 0) outage = describe_stalled_leader(*known);
  else if (context_.partitions_with_leader < context_.map.count())
    outage = describe_missing_leaders(*known);
  if (own.cause == ailment::none || own.cause == ailment::indexing) return outage;
  return outage.empty() ? sentence : sentence + " " + outage;
}

void node_actors::set_disk_space_level(disk_space_level now) {
  context_.disk_space.store(now, std::memory_order_relaxed);
  // A sleeping follower has to notice that it cannot accept entries.
  for (const auto& partition : context_.partitions) caf::anon_send(partition, partition_flush{});
}

void node_actors::report_disk(disk_report now) { caf::anon_send(context_.controller, now); }

void node_actors::stop_replaced_cluster(std::string evidence) {
  caf::anon_send(context_.peer_router,
                 message_to_node{.to = context_.options.self,
                                 .message = cluster_replaced{std::move(evidence)}});
}

node_actors::queue_lengths node_actors::partition_queue_lengths() const {
  queue_lengths lengths;
  for (const auto& queue : context_.partition_queues) {
    const std::uint64_t length = queue.load(std::memory_order_relaxed);
    lengths.total += length;
    lengths.longest = std::max(lengths.longest, length);
  }
  return lengths;
}

// -- requests -------------------------------------------------------------------------------------

/// Every request to an entity starts here. It goes directly to its partition's actor if this node
/// leads the partition (continues in partition_actor::accept), otherwise to a forwarding actor,
/// which sends it to the leader's node.
void node_actors::send(request_envelope request) {
  if (auto refusal = check_request_format(request, context_.cluster_format, context_.ports.kinds))
    return refuse(request, *std::move(refusal));
  const auto partition = context_.map.partition_of(request);
  if (context_.leads[partition].load(std::memory_order_relaxed))
    context_.send_to_partition(std::move(request));
  else context_.send_to_forwarder(std::move(request));
}

void node_actors::list(scan request) {
  if (request.index == verification_index && context_.search_index)
    return context_.search_index->verify(std::move(request));
  const bool here =
      request.is_linearizable() &&
      context_.leads[context_.map.partition_of(request)].load(std::memory_order_relaxed);
  if (here) context_.send_to_partition(std::move(request));
  else context_.send_to_forwarder(std::move(request));
}

void node_actors::request_cluster_status(cluster_status_callback callback) {
  caf::anon_send(context_.peer_router, cluster_status_request{std::move(callback)});
}

void node_actors::send_replica_command(node_number leader, replica_command command) {
  caf::anon_send(context_.peer_router,
                 message_to_node{.to = leader, .message = std::move(command)});
}

void node_actors::inject_fault(node_number into, node_fault fault) {
  caf::anon_send(context_.peer_router, message_to_node{.to = into, .message = fault});
}

// -- other nodes ----------------------------------------------------------------------------------

void node_actors::on_connected(node_number from, std::uint64_t incarnation) {
  intake_.add_peer(from);
  caf::anon_send(context_.peer_router, peer_connected{from, incarnation});
}

void node_actors::on_disconnected(node_number from) {
  context_.send_to_forwarders(peer_disconnected{from});
  caf::anon_send(context_.peer_router, peer_disconnected{from});
}

void node_actors::on_message(node_number from, std::uint64_t, std::string message) {
  intake_.receive(from, message);
}

/// A partition then takes the requests in one turn, so they share a log entry and a response.
void node_actors::on_messages(node_number from, std::uint64_t incarnation,
                              std::vector<std::string>& messages) {
  const deferred_wakeup together;
  link_listener::on_messages(from, incarnation, messages);
}

/// Handles the request of a node that wants to join the cluster and waits in `join_cluster`
/// (joining.cpp). The controller entity decides (`on(state, join)` in controller.cpp), and
/// `join_response_sink` sends its decision back.
void node_actors::on_join_request(std::string name, std::string request,
                                  std::function<void(std::string)> reply) {
  // Answer refusals at once, because a joiner without an answer waits long before it tries again.
  const auto refuse = [&reply](problem why) {
    join_response refusal;
    refusal.refused = std::move(why);
    reply(encoded(refusal));
  };
  auto join = decode_join_request(request);
  if (!join) return refuse({code::malformed_request, "That node cannot read the join request."});
  const auto& own = context_.options;
  if (!join->market.empty() && join->market != market_id_of(own.secret))
    return refuse({code::forbidden, other_market_text(market_id_of(own.secret), join->market)});
  const bool takes_mode = join->follows_browser && own.market.is_mode_from_browser;
  if (!takes_mode && !join->payments.empty() && join->payments != own.market.payments.text())
    return refuse({code::forbidden, "The market pays through " + own.market.payments.text() +
                                        ", but this node is set up for " + join->payments + "."});
  // The node that created the cluster has to be the first in the controller's record.
  if (!context_.registered.load(std::memory_order_relaxed))
    return refuse({code::shard_unavailable, "That node is still starting."});
  join->name = std::move(name);  // trust only the name in the joiner's certificate
  join->partitions = 0;          // only the founding node may set the partition count
  request_envelope command;
  command.to = controller_id();
  command.by = runtime_caller;
  command.id = context_.ports.entropy->random_request_id();
  command.body = packed_as<controller::command>(*join);
  command.deadline = context_.ports.clock->steady_now() + join_deadline;
  command.sink = std::make_shared<join_response_sink>(context_.options, std::move(reply));
  send(std::move(command));
}

}  // namespace resalehub
