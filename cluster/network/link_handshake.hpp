#pragma once
/// How two nodes check each other when they connect. First TLS 1.3: each side must show a
/// certificate of the cluster's authority. Then each side sends a `link_hello`, and compares the
/// other's with its certificate and the roster. A node refuses a peer with a hello that contains
/// the reason.

#include <cstdint>
#include <optional>
#include <string>

#include <functional>
#include "base/described.hpp"
#include "cluster/network/link_metrics.hpp"
#include "cluster/network/links.hpp"
#include "cluster/network/reloadable_tls_context.hpp"

namespace resalehub {

/// Makes the TLS context for connections between nodes. Call its `load` before use; that fails
/// unless the certificate is for the node `name`. There are no session tickets, so every connection
/// checks the certificates.
reloadable_tls_context make_link_tls_context(tls_files files, const std::string& name);

/// This node's identity, as it is sent to peers.
struct link_identity {
  std::string cluster;  ///< the cluster's id; empty until the node has joined
  std::string name;
  node_number node = 0;               ///< the node's number; 0 until it has joined
  std::uint64_t incarnation = 0;      ///< a counter that grows with every start of the process
  std::string address = {};           ///< where other nodes connect; empty: that is not announced
  std::uint32_t peer_format_min = 0;  ///< a node with an older `link_hello::format` is refused
  std::uint64_t process = 0;          ///< a random number of this process
  std::string market = {};            ///< the market's id; empty until the node has joined
  std::uint64_t generation = 0;       ///< see `market_record`
  /// Returns true while the cluster is a restore that nobody has confirmed.
  std::function<bool()> is_unconfirmed = [] { return false; };
};

inline constexpr std::uint32_t link_version = 1;
inline constexpr std::size_t hello_bytes_max = 4096;

/// The first frame of each side; the dialing node sends first.
struct link_hello {
  std::uint32_t version = link_version;
  std::string cluster;
  node_number node = 0;  ///< the sender's node number; 0 announces a join request
  std::string name;
  std::uint64_t incarnation = 0;
  /// Why the sender refuses the other node; empty if it does not. After a refusal the connection
  /// ends.
  std::string refused;
  std::string address = {};  ///< where the sender accepts connections of other nodes now
  std::uint32_t format = 0;  ///< the newest data format that the sender reads; 0 before format 8
  // Nodes before format 8 do not send these three.
  std::uint64_t process = 0;
  std::string market = {};
  std::uint64_t generation = 0;  ///< 0 while the cluster is unconfirmed: a copy replaces nothing
};
RESALEHUB_DESCRIBE(link_hello, version, cluster, node, name, incarnation, refused, address, format,
                   process, market, generation)

inline constexpr std::string_view duplicate_node_refusal =
    "A running process already is the node with this node.name. To add a node, give it a name of "
    "its own and an empty data folder. To move one, stop the other process first.";

/// Returns true if the sender's cluster has replaced this node's.
bool is_of_successor(const link_hello& hello, const link_identity& ours);

/// Makes this node's hello. `refusal` is the reason if the other node is refused, else `none`.
link_hello make_hello(const link_identity& ours, link_fault refusal);

/// Facts with which the hello of another node is checked.
struct hello_expectation {
  const link_identity& ours;
  /// The name in the peer's certificate; nothing without TLS.
  std::optional<std::string> certificate_name;
  const peer* known = nullptr;  ///< the peer with the hello's node number, if there is one
  /// The highest incarnation with which this peer has connected.
  std::uint64_t last_incarnation = 0;
  /// The process that has the hello's name and is connected now, or 0.
  std::uint64_t connected_process = 0;
};
/// Checks the hello of a node that dialed this one. A dialer with node number 0 may only send a
/// join request.
link_fault check_client_hello(const link_hello& hello, const hello_expectation& expected);
/// Checks the hello of a node that this one dialed. `known` is null if this node dialed to join the
/// other node's cluster.
link_fault check_server_hello(const link_hello& hello, const hello_expectation& expected);

}  // namespace resalehub
