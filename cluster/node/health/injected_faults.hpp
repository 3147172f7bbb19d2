#pragma once
/// The fault that an operator has injected into the disk or a link of this node, to watch the
/// cluster cope (option admin.faults). A node has one at a time, and it ends by itself. The peer
/// router sets it and cuts the link; the log writer's thread waits for it. Any thread.

#include <atomic>
#include <map>
#include <memory>
#include <string>

#include "base/ports.hpp"
#include "cluster/network/node_messages.hpp"

namespace resalehub {

class injected_faults {
 public:
  explicit injected_faults(const clock_port& clock) : clock_(clock) {}

  /// Replaces the previous fault.
  void set(const node_fault& fault);
  /// Returns true while a sync that has ended at this time must not be reported yet.
  bool delays_sync(steady_instant ended_at) const;
  node_number cut_peer() const { return current().peer; }  ///< returns 0 if no link is cut
  /// Returns a text such as "the disk hangs for another 12 s"; empty without a fault.
  std::string describe(const std::map<node_number, std::string>& names) const;

 private:
  struct timed_fault {
    node_fault fault;
    steady_instant ends_at;
  };

  /// Returns the fault with the time that is left as its duration, or an empty one.
  node_fault current() const;

  const clock_port& clock_;
  std::atomic<std::shared_ptr<const timed_fault>> latest_;
};

}  // namespace resalehub
