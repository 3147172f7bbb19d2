#pragma once
/// Decodes the messages of other nodes, and passes each to the actor that handles it. It runs on
/// the threads of the links, so that no single actor sees all requests, responses and Raft
/// messages. The rare kinds of messages go to the peer router.

#include <atomic>

#include "cluster/node/node_context.hpp"

namespace resalehub {

class peer_intake {
 public:
  explicit peer_intake(node_context& node) : node_(node) {}
  /// Call this before the first message of a node, from one thread at a time.
  void add_peer(node_number peer);
  void receive(node_number from, std::string_view bytes);

 private:
  using sink_map = std::map<node_number, std::shared_ptr<response_sink>>;

  void pass_on(node_number from, raft_message_batch batch);
  void pass_on(node_number from, remote_request remote);
  void pass_on(node_number from, remote_requests batch);
  void pass_on(node_number from, remote_responses responses);
  void pass_on(node_number from, remote_scan request);
  void pass_on(node_number from, remote_rows rows);
  void pass_on(node_number from, leadership_announcement announcement);
  void pass_on(node_number from, node_message other);

  node_context& node_;
  /// One sink for each node, so that responses that are ready together travel in one message. The
  /// map is replaced atomically.
  std::atomic<std::shared_ptr<const sink_map>> sinks_{std::make_shared<sink_map>()};
};

}  // namespace resalehub
