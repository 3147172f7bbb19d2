#pragma once
/// Sends messages to other nodes: encodes them, queues them on the links and counts them. Used by
/// the actors of a node, from any thread; never blocks.

#include "actors/runtime/runtime_metrics.hpp"
#include "cluster/network/links.hpp"
#include "cluster/network/node_messages.hpp"

namespace resalehub {

class message_sender {
 public:
  message_sender(links& node_links, runtime_metrics& counters)
      : links_(node_links), counters_(counters) {}

  /// Returns false if there is no connection to the node or its queue is full.
  bool send(node_number to, lane way, const node_message& message) const {
    const bool sent = links_.send(to, way, encoded(message));
    count(&counters_, sent ? &runtime_metrics::messages_sent : &runtime_metrics::messages_refused);
    return sent;
  }
  runtime_metrics& counters() const { return counters_; }

 private:
  links& links_;
  runtime_metrics& counters_;
};

}  // namespace resalehub
