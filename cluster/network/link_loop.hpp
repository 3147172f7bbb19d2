#pragma once
/// Accepts, dials, checks and closes the connections to other nodes, and passes their messages to
/// the listener. Only `tls_links` uses it. It has a thread of its own, on which everything runs but
/// the functions marked otherwise. With further threads, all take turns at getting a new peer, and
/// encrypt, send and receive its messages.

#include <boost/asio/co_spawn.hpp>
#include <boost/asio/detached.hpp>
#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>
#include <functional>
#include <list>
#include <map>
#include <memory>
#include <shared_mutex>
#include <string>
#include <thread>
#include <vector>

#include "cluster/network/link_acceptor.hpp"
#include "cluster/network/link_connection.hpp"
#include "cluster/network/link_queue.hpp"
#include "cluster/network/tls_links.hpp"

namespace resalehub {

class link_loop : public std::enable_shared_from_this<link_loop> {
 public:
  link_loop(link_options options, link_identity identity, link_ports ports);
  ~link_loop();

  // -- owner's thread ---
  result<done> load_certificates();
  result<std::uint16_t> listen(const std::string& address, std::uint16_t port);
  void announce_address(std::string address) { identity_.address = std::move(address); }
  void start(link_listener& listener);
  void stop();

  // -- any thread ---
  void post(std::function<void()> work) { boost::asio::post(io_, std::move(work)); }
  void spawn(link_task<void> task) {
    boost::asio::co_spawn(io_, std::move(task), boost::asio::detached);
  }
  bool send(node_number to, lane way, std::string message);
  const link_metrics& metrics() const { return metrics_; }

  void set_peers(std::vector<peer> peers);
  void reload_certificates();
  link_task<void> request_join(std::vector<std::string> addresses, std::string request,
                               tls_links::join_callback answered);
  link_task<void> greet(std::string address, std::function<void(greeting)> ended);

 private:
  using connection = std::shared_ptr<link_connection>;

  struct io_thread : boost::asio::io_context {
    io_thread() : io_context(1) {}
    using io_context::shutdown;
    boost::asio::executor_work_guard<link_executor> keep_running{get_executor()};
    std::thread thread;
  };
  /// The messages to one node, and the thread of all connections to it.
  struct peer_queue : link_queue {
    peer_queue(const link_queue_limits& limits, link_executor on);
    const link_executor thread;
    std::weak_ptr<link_connection> sender;  ///< only `thread` uses this
  };
  struct peer_link {
    peer who;
    peer_queue* queue = nullptr;
    connection established;  ///< the connection to the peer; null while there is none
    std::uint64_t last_incarnation = 0;
    std::int64_t dial_at_us = 0;
    std::int64_t greet_at_us = 0;
    int failed_dials = 0;
    bool is_dialing = false;
    /// The address in the peer's last hello, if that differs from the one in `who`.
    std::string announced_address;
  };

  // -- incoming connections ---
  void accept(link_socket socket);
  void close_oldest_handshake_if_full();
  link_task<void> serve_incoming(connection from);
  link_task<link_fault> handshake_as_server(connection from);
  link_task<link_fault> read_join_request(connection from);
  link_task<void> answer_join_request(connection from, std::string reply);

  // -- outgoing connections ---
  void schedule_dial(peer_link& to);
  link_task<void> dial(peer who);
  link_task<link_fault> exchange_hellos_as_client(connection to, const peer* expected);
  void on_refused_as_duplicate();
  link_task<result<std::string>> request_join_from(std::string address, std::string request);

  // -- peers at new addresses ---
  void search_peers_without_majority(std::int64_t now);
  void learn_address(const link_hello& hello);

  // -- all connections ---
  connection make_connection(link_socket socket);
  link_task<link_fault> read_hello(connection from);
  hello_expectation hello_expectation_for(const link_connection& from) const;
  void close_pending_connection(const connection& pending, link_fault reason);
  bool establish_connection(const connection& pending);
  void disconnect(peer_link& from, link_fault reason);
  link_task<void> exchange_messages(connection with, peer_queue& queue);
  peer_link* find_peer_link(node_number node);
  peer_queue& send_queue_of(node_number node);

  // -- timers ---
  void schedule_timeout_check();
  void check_timeouts();
  void maintain_peer_link(peer_link& one, std::int64_t now);
  std::int64_t now_us() const { return ports_.clock.monotonic_us(); }

  /// The I/O contexts are declared first, so that they are destroyed last.
  std::vector<io_thread> threads_;
  boost::asio::io_context& io_ = threads_.front();
  link_options options_;
  link_identity identity_;
  link_ports ports_;
  link_metrics metrics_;
  reloadable_tls_context tls_;
  link_listener* listener_ = nullptr;
  link_acceptor acceptor_;
  link_timer timer_;
  std::map<node_number, peer_link> peers_;
  std::list<connection> pending_;  ///< connections that are not established yet, the oldest first
  std::int64_t timeouts_checked_us_ = 0;
  std::int64_t files_check_at_us_ = 0;
  std::int64_t search_at_us_ = 0;
  std::int64_t searches_ = 0;                       ///< since this node last reached a majority
  std::optional<std::int64_t> duplicate_since_us_;  ///< the first refusal as a duplicate

  std::shared_mutex queues_mutex_;
  /// The send queue of each node. `queues_mutex_` guards the map; entries are never removed.
  std::map<node_number, peer_queue> queues_;
};

}  // namespace resalehub
