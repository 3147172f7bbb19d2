#pragma once
/// Lists rows of several partitions from this node's state store, merged in key order. Each node
/// has one of these actors; node_context::send_to_list_actor sends it its requests. The newest
/// commits may be missing in the rows: a commit appears after at most a heartbeat and a round of
/// the applier.

#include <caf/event_based_actor.hpp>
#include <memory>
#include <vector>

#include "cluster/network/node_messages.hpp"
#include "cluster/node/node_context.hpp"

namespace resalehub {

struct local_scan {
  remote_scan request;
  std::shared_ptr<scan_sink> sink;
};

class list_actor : public caf::event_based_actor {
 public:
  list_actor(caf::actor_config& config, node_context& node)
      : event_based_actor(config), node_(node) {}
  caf::behavior make_behavior() override;
  const char* name() const override { return "list"; }

 private:
  result<std::vector<listed_row>> merge_partition_rows(const remote_scan& request) const;

  node_context& node_;
};

}  // namespace resalehub

CAF_ALLOW_UNSAFE_MESSAGE_TYPE(resalehub::local_scan)
