#pragma once
/// The simulated network between machines. It keeps one connection for each pair of machines whose
/// processes both want it. Messages of a connection arrive in order; when one is lost, the
/// connection closes, and a new one is made after a while. The same holds for the real links
/// between nodes (TLS over TCP).
///
/// Callbacks are called from the timeline, one at a time, and may send, attach and detach. One
/// thread.

#include <functional>
#include <map>
#include <memory>
#include <string>

#include "tests/simulation/network_faults.hpp"
#include "tests/simulation/random_stream.hpp"
#include "tests/simulation/timeline.hpp"
#include "tests/simulation/trace.hpp"
#include "tests/simulation/wire.hpp"

namespace resalehub::simulation {

/// Who a process is, as its certificate and its first frame tell its peers.
struct identity {
  node_number node = 0;  ///< 0: it has not joined the cluster yet
  std::string name;
  std::uint64_t incarnation = 0;
  friend bool operator==(const identity&, const identity&) = default;
};

/// Receives the network's events for the process on a machine.
class endpoint {
 public:
  virtual ~endpoint() = default;
  virtual void on_connected(machine_number peer, const identity& who) = 0;
  virtual void on_disconnected(machine_number peer, const identity& who) = 0;
  virtual void on_message(machine_number peer, const identity& who, std::string message) = 0;
  virtual void on_join_request(std::string name, std::string request,
                               std::function<void(std::string)> reply) = 0;
};

struct network_options {
  std::uint64_t seed = 0;
  latency travel_time{.min_ns = 200 * microsecond_ns,
                      .mean_extra_ns = 300 * microsecond_ns,
                      .tail_per_million = 2'000,
                      .tail_ns_max = 200 * millisecond_ns};
  wire_options line = {};
  virtual_ns between_regions_ns = 0;  ///< added to the travel time, in each direction
  /// How long heartbeats are missing until a side closes the connection.
  virtual_ns silence_ns_min = 1'000 * millisecond_ns;
  virtual_ns silence_ns_max = 3'000 * millisecond_ns;
  virtual_ns reconnect_ns_min = 20 * millisecond_ns;
  virtual_ns reconnect_ns_max = 800 * millisecond_ns;
};

struct network_counts {
  std::uint64_t lost = 0;
  std::uint64_t corrupted = 0;
  std::uint64_t late = 0;
};

class network {
 public:
  network(timeline& time, trace& log, network_options options);
  ~network();
  network(const network&) = delete;
  network& operator=(const network&) = delete;

  // -- the process on a machine -------------------------------------------------------------------
  void attach(machine_number machine, identity who, endpoint& attached_endpoint);
  /// The process has ended. Its peers notice at once, or when they miss its heartbeats.
  void detach(machine_number machine);
  /// Sets the peers of a machine. It is connected to those that also have it as a peer.
  void set_peers(machine_number self, std::map<machine_number, identity> peers);
  /// Returns false if there is no connection or its queue is full.
  [[nodiscard]] bool send(machine_number from, machine_number to, lane way, std::string message);
  struct join_request {
    machine_number from = 0, to = 0;
    std::string name, request;
  };
  /// Sends a request outside of all connections. If it or its response is lost, `answered` is never
  /// called.
  void send_join_request(join_request what, std::function<void(std::string)> answered);

  // -- faults -------------------------------------------------------------------------------------
  network_faults::number begin(const fault& trouble);
  void end(network_faults::number which);
  void reset(machine_set some, machine_set others);
  /// Suspends the process on a machine: it neither sends nor receives, and is notified of
  /// everything when it resumes.
  void pause(machine_number machine);
  void resume(machine_number machine);
  /// Messages that match do not arrive late if their connection was opened before this call.
  void expire_late_messages(std::function<bool(std::string_view)> matches);
  /// Ends all faults and pauses.
  void heal();
  void end_outliers() { options_.travel_time.tail_per_million = 0; }

  const network_counts& counts() const { return counts_; }

 private:
  struct attached_machine;
  struct link;  ///< the connection of a pair of machines
  struct side;  ///< one end of a link

  link& link_between(machine_number a, machine_number b);
  attached_machine& at(machine_number machine);
  void notify(machine_number machine, std::uint64_t process, std::function<void(endpoint&)> what);

  bool wanted_by_both(const link& of);
  void dial_if_wanted(link& of);
  void dial(link& of);
  void establish(link& of);
  void report_open(link& of, int whom, virtual_ns when);
  void deliver_late_messages(link& of, int from, virtual_ns opened);

  bool is_running(const side& of);
  bool is_blocked(const link& of, int from);
  virtual_ns draw_travel_time(link& of, int from);
  virtual_ns draw_silence(link& of, int from);
  void send_queued(link& of, int from);
  void deliver_due(link& of, int from);
  void deliver(link& of, int from, frame_in_flight one);

  void update_blocked_links();
  void close_after_silence(link& of, int from);
  void close(link& of, int noticed_by);
  void keep_for_late_delivery(link& of, int from);
  void report_closed(link& of, int whom, virtual_ns delay);

  timeline& time_;
  trace& log_;
  network_options options_;
  network_faults network_faults_;
  network_counts counts_;
  virtual_ns expired_before_ = 0;
  std::function<bool(std::string_view)> can_expire_;
  std::map<machine_number, std::unique_ptr<attached_machine>> attached_machines_;
  std::map<std::pair<machine_number, machine_number>, std::unique_ptr<link>> links_;
};

}  // namespace resalehub::simulation
