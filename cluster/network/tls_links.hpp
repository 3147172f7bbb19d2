#pragma once
/// The implementation of `links` that real nodes use: one TCP connection with TLS 1.3 to every
/// other node of the cluster. `node` owns it. Of two nodes, the one with the higher number dials,
/// and dials again after a failure. All connections are served by one thread. See `link_frames.hpp`
/// for the byte format and `link_handshake.hpp` for the checks. Without certificates, only nodes on
/// the same machine can be connected, over plain TCP. Certificate files are read again when they
/// change; established connections are not affected.

#include <array>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "base/ports.hpp"
#include "base/result.hpp"
#include "cluster/network/link_handshake.hpp"
#include "cluster/network/link_metrics.hpp"
#include "cluster/network/links.hpp"

namespace resalehub {

struct link_options {
  tls_files files;  ///< set the paths of certificate, key and authority together, or none
  std::size_t message_bytes_max;
  /// Limit on the messages that wait for one node, by lane.
  std::array<std::size_t, 2> queue_bytes_max;
  std::int64_t heartbeat_ms;     ///< an empty frame is sent after this time without a message
  std::int64_t dead_ms;          ///< a connection is closed if nothing was received for this time
  std::int64_t handshake_ms;     ///< time limit for connecting and the whole handshake
  std::int64_t join_request_ms;  ///< time limit for the reply to a join request
  std::int64_t retry_ms_max;     ///< limit for the growing pause between attempts to dial
  std::int64_t files_check_ms;   ///< how often to look for renewed certificates
  std::size_t half_open_max;     ///< limit on incoming connections that are in their handshake
  std::int64_t retry_ms_min = 50;
  std::int64_t accepts_per_s_max = 200;
  /// Addresses at which this node looks for its peers while it reaches no majority.
  std::vector<std::string> search_addresses = {};
  std::int64_t search_ms = 2000;  ///< time without a majority before each search
  int threads = 1;                ///< among which the established connections are divided
};

/// The clock and the random generator, which must outlive the links.
struct link_ports {
  clock_port& clock;
  entropy_port& entropy;
  // These two are called on the links' thread, perhaps several times.
  /// The node at this address belongs to the cluster that has replaced this node's.
  std::function<void(const std::string& address)> on_successor = [](const std::string&) {};
  /// The peers keep refusing this process, because another one runs as the same node.
  std::function<void()> on_duplicate = [] {};
};

struct greeting {
  std::string address;
  link_fault fault;  ///< `none` if both nodes accept each other
  link_hello hello;  ///< without a name if none has arrived
};

class link_loop;

class tls_links final : public links {
 public:
  /// Fails if the certificate files cannot be used; the detail is a sentence for the operator.
  static result<std::unique_ptr<tls_links>> make(link_options options, link_identity identity,
                                                 link_ports ports);
  ~tls_links() override;

  /// Binds the port where other nodes connect (0: any free port) and returns it. Connections are
  /// accepted once the links are started. On failure the detail is a sentence for the operator.
  result<std::uint16_t> listen(const std::string& address, std::uint16_t port);

  /// Sets the address that this node's hello announces. Call it before `start`.
  void announce_address(std::string address);
  /// Reads the certificate files again, also if they look unchanged. Any thread.
  void reload_certificates();

  void start(link_listener& listener) override;
  void stop() override;
  void set_peers(std::vector<peer> peers) override;
  [[nodiscard]] bool send(node_number to, lane way, std::string message) override;

  using join_callback = std::function<void(result<std::string>)>;
  /// Sends a join request to one address after the other until a node replies. Calls `answered` on
  /// the links' thread with the reply or the last failure, unless the links are stopped before. The
  /// failure is `forbidden` if every node belongs to another cluster. Any thread.
  void request_join(std::vector<std::string> addresses, std::string request,
                    join_callback answered);
  /// Only exchanges hellos with the node at this address, within `handshake_ms`. Calls `ended` on
  /// the links' thread. Any thread.
  void greet(std::string address, std::function<void(greeting)> ended);

  const link_metrics& metrics() const;

 private:
  explicit tls_links(std::shared_ptr<link_loop> loop);

  std::shared_ptr<link_loop> loop_;
};

}  // namespace resalehub
