#include "cluster/network/link_loop.hpp"

#include <algorithm>
#include <ranges>
#include <utility>

#include "base/encoding/message_pack.hpp"
#include "base/log.hpp"
#include "base/this_thread.hpp"
#include "cluster/network/link_frames.hpp"

namespace resalehub {
namespace {

namespace asio = boost::asio;
using boost::system::error_code;

/// Limit on the join requests that wait for a reply.
constexpr std::ptrdiff_t join_requests_max = 16;
constexpr std::int64_t searches_per_log_line = 15;

}  // namespace

link_loop::link_loop(link_options options, link_identity identity, link_ports ports)
    : threads_(options.threads),
      options_(std::move(options)),
      identity_(std::move(identity)),
      ports_(std::move(ports)),
      tls_(make_link_tls_context(options_.files, identity_.name)),
      acceptor_(io_.get_executor(), ports_.clock, options_.accepts_per_s_max,
                [this](link_socket socket) { accept(std::move(socket)); }),
      timer_(io_) {}

/// A connection uses two contexts, so the coroutines of all must end before any is destroyed.
link_loop::~link_loop() {
  stop();
  for (auto& one : threads_ | std::views::reverse) one.shutdown();
}

// -- start and stop -------------------------------------------------------------------------------

result<done> link_loop::load_certificates() {
  auto loaded = tls_.load();
  if (loaded && tls_.get() == nullptr)
    log_event(log_level::warning, "links_without_certificates",
              {{"detail", "Only nodes on this machine can be connected."}});
  files_check_at_us_ = now_us() + options_.files_check_ms * 1000;
  return loaded;
}

result<std::uint16_t> link_loop::listen(const std::string& address, std::uint16_t port) {
  error_code error;
  const auto parsed = asio::ip::make_address(address, error);
  if (error)
    return problem{code::validation_failed, "links.address: " + address + " is not an IP address."};
  if (tls_.get() == nullptr && !parsed.is_loopback())
    return problem{code::validation_failed,
                   "Without certificates, other nodes can connect to a loopback address only: set "
                   "links.certificate, links.key and links.authority, or listen on 127.0.0.1."};
  error = acceptor_.listen({parsed, port});
  if (error)
    return problem{code::internal, "Cannot listen for other nodes on " + address + " port " +
                                       std::to_string(port) + ": " + error.message() + "."};
  return acceptor_.port();
}

void link_loop::start(link_listener& listener) {
  check(listener_ == nullptr, "links are started once");
  listener_ = &listener;
  post([this] {
    timeouts_checked_us_ = now_us();
    schedule_timeout_check();
  });
  for (auto& one : threads_)
    one.thread = std::thread([&one] {
      name_thread("links");
      use_batch_scheduling();
      one.run();
    });
}

void link_loop::stop() {
  for (auto& one : threads_) one.stop();
  if (!threads_.front().thread.joinable()) return;
  for (auto& one : threads_) one.thread.join();
  for (auto& [node, one] : peers_) one.queue->close();
  peers_.clear();
  pending_.clear();
  metrics_.connected = metrics_.half_open = 0;
}

// -- peers ----------------------------------------------------------------------------------------

bool link_loop::send(node_number to, lane way, std::string message) {
  if (message.size() > options_.message_bytes_max) {
    log_event(log_level::error, "link_message_too_large",
              {{"node", to}, {"bytes", message.size()}});
  } else {
    const std::shared_lock lock(queues_mutex_);
    const auto found = queues_.find(to);
    if (found != queues_.end() && found->second.push(way, std::move(message))) return true;
  }
  metrics_.sends_refused.fetch_add(1, std::memory_order_relaxed);
  return false;
}

/// Returns the queue of messages to this node. The first call for a node creates it.
link_loop::peer_queue& link_loop::send_queue_of(node_number node) {
  const std::unique_lock lock(queues_mutex_);
  const link_queue_limits limits{.waiting_bytes = options_.queue_bytes_max};
  auto& thread = threads_[(queues_.size() + 1) % threads_.size()];
  return queues_.try_emplace(node, limits, thread.get_executor()).first->second;
}

link_loop::peer_queue::peer_queue(const link_queue_limits& limits, link_executor on)
    : link_queue(limits,
                 [this] {
                   asio::post(thread, [this] {
                     if (const auto to = sender.lock()) to->send_queued_messages();
                   });
                 }),
      thread(std::move(on)) {}

link_loop::peer_link* link_loop::find_peer_link(node_number node) {
  const auto found = peers_.find(node);
  return found == peers_.end() ? nullptr : &found->second;
}

void link_loop::set_peers(std::vector<peer> peers) {
  std::map<node_number, peer_link> kept;
  for (auto& who : peers) {
    if (who.node == 0 || who.node == identity_.node) continue;
    auto known = peers_.extract(who.node);
    peer_link one = known.empty() ? peer_link{} : std::move(known.mapped());
    one.who.holds_replicas = who.holds_replicas;  // no reason to connect again
    if (one.who != who) {
      const bool has_followed = one.who.name == who.name && one.announced_address == who.address;
      if (one.established && !has_followed) disconnect(one, link_fault::unwanted);
      one.failed_dials = 0;
      one.dial_at_us = 0;
      one.announced_address.clear();
    }
    one.queue = &send_queue_of(who.node);
    one.who = std::move(who);
    kept.insert_or_assign(one.who.node, std::move(one));
  }
  for (auto& [node, removed] : peers_)
    if (removed.established) disconnect(removed, link_fault::unwanted);
  peers_ = std::move(kept);
  check_timeouts();
}

// -- all connections ------------------------------------------------------------------------------

link_loop::connection link_loop::make_connection(link_socket socket) {
  auto made =
      std::make_shared<link_connection>(std::move(socket), tls_.get(), ports_.clock, metrics_);
  made->deadline_us = now_us() + options_.handshake_ms * 1000;
  pending_.push_back(made);
  metrics_.half_open.store(pending_.size(), std::memory_order_relaxed);
  return made;
}

link_task<link_fault> link_loop::read_hello(connection from) {
  std::string_view frame;
  auto fault = co_await from->read_frame(frame);
  if (fault != link_fault::none) co_return fault;
  if (!unpack(frame, from->hello)) co_return link_fault::malformed;
  if (is_of_successor(from->hello, identity_)) ports_.on_successor(from->hello.address);
  co_return link_fault::none;
}

hello_expectation link_loop::hello_expectation_for(const link_connection& from) const {
  const auto found = peers_.find(from.hello.node);
  const bool is_known = found != peers_.end();
  auto process = from.hello.name == identity_.name ? identity_.process : 0;
  for (const auto& [node, one] : peers_)
    if (one.established && one.who.name == from.hello.name)
      process = one.established->hello.process;
  return {.ours = identity_,
          .certificate_name = from.peer_certificate_name(),
          .known = is_known ? &found->second.who : nullptr,
          .last_incarnation = is_known ? found->second.last_incarnation : 0,
          .connected_process = process};
}

/// Closes a connection that was not established. The reason `none` means that a join request was
/// answered.
void link_loop::close_pending_connection(const connection& pending, link_fault reason) {
  reason = pending->end_reason(reason);
  pending->close(reason);
  pending_.remove(pending);
  metrics_.half_open.store(pending_.size(), std::memory_order_relaxed);
  if (reason == link_fault::none) return;
  metrics_.count_fault(reason);
  const bool is_usual = reason == link_fault::unreachable || reason == link_fault::connection_lost;
  log_event(is_usual ? log_level::debug : log_level::warning, "link_refused",
            {{"why", name_of(reason)},
             {"address", pending->remote_address()},
             {"name", pending->hello.name}});
  if (reason == link_fault::unexpected_tls)
    log_event(log_level::warning, "links_without_certificates",
              {{"detail",
                "Another node uses TLS. Set links.certificate, links.key and links.authority on "
                "this node, too, and restart it."}});
}

/// Makes `pending` the connection to its peer. Returns false if the peer was removed or has
/// connected from a later process during the handshake.
bool link_loop::establish_connection(const connection& pending) {
  const auto& hello = pending->hello;
  auto* to = find_peer_link(hello.node);
  if (to == nullptr || to->who.name != hello.name ||
      (hello.process == 0 && hello.incarnation < to->last_incarnation) || pending->is_closed())
    return false;
  if (to->established) disconnect(*to, link_fault::replaced);
  pending_.remove(pending);
  metrics_.half_open.store(pending_.size(), std::memory_order_relaxed);
  to->established = pending;
  duplicate_since_us_.reset();
  to->last_incarnation = hello.incarnation;
  to->failed_dials = 0;
  to->queue->open();
  pending->set_frame_bytes_max(options_.message_bytes_max);
  metrics_.connected.fetch_add(1, std::memory_order_relaxed);
  metrics_.connections.fetch_add(1, std::memory_order_relaxed);
  log_event(log_level::info, "link_connected", {{"node", hello.node}, {"name", hello.name}});
  listener_->on_connected(hello.node, hello.incarnation);
  pending->move_to(to->queue->thread);
  asio::co_spawn(to->queue->thread, exchange_messages(pending, *to->queue), asio::detached);
  return true;
}

void link_loop::disconnect(peer_link& from, link_fault reason) {
  const auto ended = std::exchange(from.established, nullptr);
  ended->close(reason);
  from.queue->close();
  schedule_dial(from);
  metrics_.connected.fetch_sub(1, std::memory_order_relaxed);
  metrics_.count_fault(reason);
  log_event(log_level::warning, "link_ended",
            {{"node", from.who.node}, {"name", from.who.name}, {"why", name_of(reason)}});
  listener_->on_disconnected(from.who.node);
}

/// Sends the queue and passes messages to the listener until the connection ends. It runs on the
/// thread of the queue.
link_task<void> link_loop::exchange_messages(connection with, peer_queue& queue) {
  queue.sender = with;
  with->start_sending(queue);
  const auto node = with->hello.node;
  auto fault = link_fault::none;
  std::vector<std::string> messages;
  while (fault == link_fault::none && !with->is_closed()) {
    while (const auto frame = with->take_frame())
      if (!frame->empty()) messages.emplace_back(*frame);  // an empty frame is a heartbeat
    metrics_.messages_received.fetch_add(messages.size(), std::memory_order_relaxed);
    with->if_open([&] { listener_->on_messages(node, with->hello.incarnation, messages); });
    messages.clear();
    fault = co_await with->receive();
  }
  post([this, with, node, fault] {
    auto* to = find_peer_link(node);
    if (to != nullptr && to->established == with) disconnect(*to, fault);
  });
}

// -- incoming connections -------------------------------------------------------------------------

void link_loop::accept(link_socket socket) {
  metrics_.accepted.fetch_add(1, std::memory_order_relaxed);
  close_oldest_handshake_if_full();
  spawn(serve_incoming(make_connection(std::move(socket))));
}

/// If too many handshakes are pending, closes the oldest incoming connection without a hello: it is
/// the least likely to be a peer, because peers complete their handshake soon.
void link_loop::close_oldest_handshake_if_full() {
  const auto is_handshaking = [](const connection& one) {
    return one->is_incoming() && one->state == link_connection::phase::handshake &&
           !one->is_closed();
  };
  const auto count = std::count_if(pending_.begin(), pending_.end(), is_handshaking);
  if (static_cast<std::size_t>(count) < options_.half_open_max) return;
  const auto oldest = std::find_if(pending_.begin(), pending_.end(), is_handshaking);
  (*oldest)->close(link_fault::too_many_pending);
}

link_task<void> link_loop::serve_incoming(connection from) {
  auto fault = co_await handshake_as_server(from);
  if (fault == link_fault::none && from->hello.node != 0) {
    if (establish_connection(from)) co_return;
    fault = link_fault::unknown_node;
  }
  if (fault == link_fault::none) fault = co_await read_join_request(from);
  if (fault != link_fault::none) close_pending_connection(from, fault);
}

/// Makes the TLS handshake, checks the dialer's hello, and answers with this node's hello.
link_task<link_fault> link_loop::handshake_as_server(connection from) {
  auto fault = co_await from->start_tls_as_server();
  if (fault == link_fault::none) fault = co_await read_hello(from);
  if (fault == link_fault::unexpected_tls) {
    // A plain reply shows the dialer that this node does not speak TLS.
    const auto plain = frame_of(packed(make_hello(identity_, fault)));
    co_await from->write(plain);
  }
  if (fault != link_fault::none) co_return fault;
  fault = check_client_hello(from->hello, hello_expectation_for(*from));
  if (fault == link_fault::none) learn_address(from->hello);
  const auto reply = frame_of(packed(make_hello(identity_, fault)));
  auto written = co_await from->write(reply);
  co_return fault == link_fault::none ? written : fault;
}

/// Reads a join request and passes it to the listener. The connection stays open until the listener
/// replies.
link_task<link_fault> link_loop::read_join_request(connection from) {
  const auto joining = std::count_if(pending_.begin(), pending_.end(), [](const connection& one) {
    return one->is_incoming() && one->state == link_connection::phase::join_request;
  });
  if (joining >= join_requests_max) co_return link_fault::too_many_pending;
  from->state = link_connection::phase::join_request;
  from->deadline_us = now_us() + options_.join_request_ms * 1000;
  from->set_frame_bytes_max(options_.message_bytes_max);
  std::string_view request;
  auto fault = co_await from->read_frame(request);
  if (fault != link_fault::none) co_return fault;
  // The listener may reply after the links and the connection are gone.
  auto reply = [weak_loop = weak_from_this(), weak_from = std::weak_ptr(from)](std::string text) {
    const auto self = weak_loop.lock();
    if (!self) return;
    self->post([loop = self.get(), weak_from, text = std::move(text)]() mutable {
      const auto to = weak_from.lock();
      if (to) loop->spawn(loop->answer_join_request(to, std::move(text)));
    });
  };
  listener_->on_join_request(from->hello.name, std::string(request), std::move(reply));
  co_return link_fault::none;
}

link_task<void> link_loop::answer_join_request(connection from, std::string reply) {
  if (from->is_closed()) co_return;
  const auto frame = frame_of(reply);
  auto fault = co_await from->write(frame);
  close_pending_connection(from, fault);
}

// -- outgoing connections -------------------------------------------------------------------------

/// Sets the time of the next attempt to dial. The pause grows with every failure. A random part
/// keeps nodes from dialing at the same moment.
void link_loop::schedule_dial(peer_link& to) {
  const auto shift = std::min(to.failed_dials, 16);
  const auto longest_us = std::min(options_.retry_ms_max, options_.retry_ms_min << shift) * 1000;
  const auto random_us = ports_.entropy.next() % static_cast<std::uint64_t>(longest_us / 2 + 1);
  to.dial_at_us = now_us() + longest_us / 2 + static_cast<std::int64_t>(random_us);
}

link_task<void> link_loop::dial(peer who) {
  auto made = make_connection(link_socket(io_));
  auto fault = co_await made->connect(who.address);
  if (fault == link_fault::none) fault = co_await exchange_hellos_as_client(made, &who);
  // Look the peer up again: the list of peers may have changed while this coroutine connected.
  auto* to = find_peer_link(who.node);
  if (to != nullptr) to->is_dialing = false;
  if (fault == link_fault::none && establish_connection(made)) co_return;
  if (to != nullptr) {
    if (fault == link_fault::unreachable && to->failed_dials == 0)  // log only the first failure
      log_event(log_level::info, "link_unreachable",
                {{"node", who.node}, {"address", who.address}});
    ++to->failed_dials;
    schedule_dial(*to);
  }
  close_pending_connection(made, fault == link_fault::none ? link_fault::unwanted : fault);
}

/// Sends our hello and checks the dialed node's. `expected` is null for a join request.
link_task<link_fault> link_loop::exchange_hellos_as_client(connection to, const peer* expected) {
  auto ours = make_hello(identity_, link_fault::none);
  // A node that has joined already sends a join request to find out whether it was removed. It uses
  // node number 0, too, because the number decides whether the other node expects a join request.
  if (expected == nullptr) ours.node = 0;
  const auto frame = frame_of(packed(ours));
  auto fault = co_await to->write(frame);
  if (fault == link_fault::none) fault = co_await read_hello(to);
  if (fault != link_fault::none) co_return fault;
  if (!to->hello.refused.empty())
    log_event(log_level::warning, "link_refused_by_peer",
              {{"address", to->remote_address()}, {"detail", to->hello.refused}});
  if (to->hello.refused == duplicate_node_refusal) on_refused_as_duplicate();
  auto expectation = hello_expectation_for(*to);
  expectation.known = expected;
  fault = check_server_hello(to->hello, expectation);
  if (fault == link_fault::none) learn_address(to->hello);
  co_return fault;
}

/// After a power loss, the peers take the previous process for connected until `dead_ms` is over.
void link_loop::on_refused_as_duplicate() {
  if (metrics_.connected > 0) return;
  if (!duplicate_since_us_) duplicate_since_us_ = now_us();
  if (now_us() - *duplicate_since_us_ > 3 * options_.dead_ms * 1000) ports_.on_duplicate();
}

link_task<void> link_loop::request_join(std::vector<std::string> addresses, std::string request,
                                        tls_links::join_callback answered) {
  result<std::string> answer = problem{code::shard_unavailable, "No address of a node is known."};
  bool all_foreign = true;
  for (const auto& address : addresses) {
    auto reply = co_await request_join_from(address, request);
    all_foreign = all_foreign && !reply && reply.problem().code == code::forbidden;
    // A single outdated address does not mean that this node belongs to another cluster.
    if (!reply && !all_foreign) reply.problem().code = code::shard_unavailable;
    answer = std::move(reply);
    if (answer) break;
  }
  answered(std::move(answer));
}

link_task<result<std::string>> link_loop::request_join_from(std::string address,
                                                            std::string request) {
  auto made = make_connection(link_socket(io_));
  auto fault = co_await made->connect(address);
  if (fault == link_fault::none) fault = co_await exchange_hellos_as_client(made, nullptr);
  if (fault == link_fault::none) {
    made->state = link_connection::phase::join_request;
    made->deadline_us = now_us() + options_.join_request_ms * 1000;
    made->set_frame_bytes_max(options_.message_bytes_max);
    const auto frame = frame_of(request);
    fault = co_await made->write(frame);
  }
  std::string_view reply;
  if (fault == link_fault::none) fault = co_await made->read_frame(reply);
  if (fault == link_fault::none) {
    std::string text(reply);
    close_pending_connection(made, link_fault::none);
    co_return text;
  }
  fault = made->end_reason(fault);
  close_pending_connection(made, fault);
  // A restored node may still have the addresses of the earlier cluster in its option join.
  if (fault == link_fault::other_cluster &&
      (identity_.market.empty() || made->hello.market != identity_.market))
    co_return problem{code::forbidden, "The node at " + address + " belongs to another cluster."};
  if (fault == link_fault::protocol_error)
    co_return problem{code::shard_unavailable,
                      "The node at " + address +
                          " does not speak TLS: give it a certificate (links.certificate, "
                          "links.key, links.authority) and restart it."};
  auto detail = made->hello.refused.empty()
                    ? "The node at " + address + " did not answer (" + std::string(name_of(fault)) +
                          ")." +
                          (tls_.get() == nullptr && fault == link_fault::connection_lost
                               ? " If it uses TLS, this node needs links.certificate, too."
                               : "")
                    : "The node at " + address + " refused: " + made->hello.refused;
  co_return problem{code::shard_unavailable, std::move(detail)};
}

// -- peers at new addresses -----------------------------------------------------------------------

/// The controller records new addresses, but it needs a majority. Until there is one, the nodes
/// tell each other their addresses in their hellos.
void link_loop::search_peers_without_majority(std::int64_t now) {
  std::size_t counted = 1;
  std::size_t reached = 1;
  for (const auto& [node, one] : peers_) {
    if (!one.who.holds_replicas) continue;
    ++counted;
    if (one.established) ++reached;
  }
  const bool has_majority = 2 * reached > counted;
  if (has_majority) searches_ = 0;
  if (!has_majority && search_at_us_ != 0 && now < search_at_us_) return;
  const bool is_due = !has_majority && search_at_us_ != 0;
  search_at_us_ = has_majority ? 0 : now + options_.search_ms * 1000;
  if (!is_due) return;
  for (const auto& address : options_.search_addresses) spawn(greet(address, {}));
  if (searches_++ % searches_per_log_line != 0) return;
  std::string missing, tried;
  for (const auto& [node, one] : peers_)
    if (!one.established && one.who.holds_replicas)
      missing += (missing.empty() ? "" : ", ") + one.who.name + " at " + one.who.address;
  for (const auto& address : options_.search_addresses)
    tried += (tried.empty() ? "" : ", ") + address;
  log_event(
      log_level::warning, "no_majority",
      {{"missing", missing},
       {"also_trying", tried.empty() ? "nothing: list new addresses in the option join" : tried}});
}

link_task<void> link_loop::greet(std::string address, std::function<void(greeting)> ended) {
  auto made = make_connection(link_socket(io_));
  auto fault = co_await made->connect(address);
  if (fault == link_fault::none) fault = co_await exchange_hellos_as_client(made, nullptr);
  close_pending_connection(made, fault);
  if (ended) ended({.address = std::move(address), .fault = fault, .hello = made->hello});
}

/// Call this only with a hello whose name matches its certificate.
void link_loop::learn_address(const link_hello& hello) {
  if (hello.cluster != identity_.cluster || hello.address.empty()) return;
  for (auto& [node, one] : peers_) {
    if (one.who.name != hello.name || one.who.address == hello.address ||
        one.announced_address == hello.address)
      continue;
    log_event(log_level::info, "peer_moved", {{"name", hello.name}, {"address", hello.address}});
    one.announced_address = hello.address;
    one.failed_dials = 0;
    one.dial_at_us = 0;
  }
}

// -- timers ---------------------------------------------------------------------------------------

void link_loop::schedule_timeout_check() {
  // Every check wakes the thread, so check often only during dials and handshakes.
  const bool is_connected = pending_.empty() && metrics_.connected == peers_.size();
  const auto interval_ms = is_connected
                               ? std::clamp<std::int64_t>(options_.heartbeat_ms / 2, 5, 250)
                               : std::clamp<std::int64_t>(options_.heartbeat_ms / 4, 5, 50);
  timer_.expires_after(std::chrono::milliseconds{interval_ms});
  timer_.async_wait([this](error_code error) {
    if (error) return;
    check_timeouts();
    schedule_timeout_check();
  });
}

void link_loop::check_timeouts() {
  const auto now = now_us();
  // If this process was suspended, the peers' messages of that time have not been read yet.
  const auto pause_us = now - timeouts_checked_us_ - options_.dead_ms * 500;
  timeouts_checked_us_ = now;
  for (const auto& one : pending_)
    if (now >= one->deadline_us) one->close(link_fault::handshake_timeout);
  for (auto& [node, one] : peers_) {
    if (one.established && pause_us > 0) one.established->discount_process_suspension(pause_us);
    maintain_peer_link(one, now);
  }
  search_peers_without_majority(now);
  if (now < files_check_at_us_) return;
  files_check_at_us_ = now + options_.files_check_ms * 1000;
  if (tls_.files_changed()) reload_certificates();
}

void link_loop::reload_certificates() {
  if (options_.files.empty()) return;
  auto& outcomes = tls_.reload() ? metrics_.reloads : metrics_.reloads_failed;
  outcomes.fetch_add(1, std::memory_order_relaxed);
}

void link_loop::maintain_peer_link(peer_link& one, std::int64_t now) {
  if (!one.established) {
    // A successor at that address would never dial this node, nor would the peers of its double.
    if (identity_.node < one.who.node && !identity_.market.empty() && now >= one.greet_at_us) {
      one.greet_at_us = now + options_.search_ms * 1000;
      spawn(greet(one.who.address, {}));
    }
    if (identity_.node < one.who.node || one.is_dialing || now < one.dial_at_us) return;
    one.is_dialing = true;
    auto who = one.who;
    // A removed node may have announced the address, so the recorded one is tried in turn.
    if (!one.announced_address.empty() && one.failed_dials % 2 == 0)
      who.address = one.announced_address;
    spawn(dial(std::move(who)));
  } else if (now - one.established->last_received_us() > options_.dead_ms * 1000) {
    disconnect(one, link_fault::heartbeat_timeout);
  } else if (now - one.established->last_sent_us() >= options_.heartbeat_ms * 1000) {
    asio::post(one.queue->thread, [to = one.established] { to->send_heartbeat(); });
  }
}

}  // namespace resalehub
