#pragma once
/// The interface through which a node exchanges messages with the other nodes of its cluster.
/// `tls_links` implements it in production, `tests/simulation/simulated_links.hpp` in simulations.
/// There is at most one connection between two nodes. Messages of one lane arrive in the order in
/// which they were sent, and at most once. Messages are lost only together with their connection,
/// and the listeners of both nodes are then notified.

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "cluster/network/membership.hpp"

namespace resalehub {

struct peer {
  node_number node;
  std::string name;            ///< the node name in its certificate
  std::string address;         ///< host:port where it accepts connections of other nodes
  bool holds_replicas = true;  ///< only such nodes count for a majority
  friend bool operator==(const peer&, const peer&) = default;
};

/// The two priorities of messages to one node. Urgent messages overtake bulk ones (snapshots).
enum class lane : std::uint8_t { urgent, bulk };

/// Receives messages and connection changes. All functions are called on threads of the links and
/// must not block. The calls for one node never overlap; messages of different nodes may.
class link_listener {
 public:
  virtual ~link_listener() = default;
  /// `incarnation` grows with every start of the peer's process.
  virtual void on_connected(node_number from, std::uint64_t incarnation) = 0;
  virtual void on_disconnected(node_number from) = 0;
  virtual void on_message(node_number from, std::uint64_t incarnation, std::string message) = 0;
  /// Receives the messages that have arrived together, and may move them away.
  virtual void on_messages(node_number from, std::uint64_t incarnation,
                           std::vector<std::string>& messages) {
    for (auto& one : messages) on_message(from, incarnation, std::move(one));
  }
  /// Called when a node asks to join the cluster. `name` is the one in the node's certificate. Call
  /// `reply` once, from any thread.
  virtual void on_join_request(std::string name, std::string request,
                               std::function<void(std::string)> reply) = 0;
};

class links {
 public:
  virtual ~links() = default;
  /// Calls `listener` from now on until `stop` has returned. Call it once.
  virtual void start(link_listener& listener) = 0;
  virtual void stop() = 0;
  /// Replaces the list of peers: connects to new ones and disconnects from those no longer listed.
  /// Any thread.
  virtual void set_peers(std::vector<peer> peers) = 0;
  /// Queues a message, which must not be empty. Returns false if there is no connection or the
  /// lane's queue is full; the message is then dropped. Any thread; never blocks.
  [[nodiscard]] virtual bool send(node_number to, lane way, std::string message) = 0;
};

/// The links of a node without peers: every `send` fails.
class no_links final : public links {
 public:
  void start(link_listener&) override {}
  void stop() override {}
  void set_peers(std::vector<peer>) override {}
  bool send(node_number, lane, std::string) override { return false; }
};

/// Ignores all messages. For links without peers, which only join a cluster or greet its nodes.
class no_op_link_listener final : public link_listener {
 public:
  void on_connected(node_number, std::uint64_t) override {}
  void on_disconnected(node_number) override {}
  void on_message(node_number, std::uint64_t, std::string) override {}
  void on_join_request(std::string, std::string, std::function<void(std::string)>) override {}
};

}  // namespace resalehub
