#include "tests/simulation/network.hpp"

#include <algorithm>
#include <deque>
#include <vector>

#include "base/check.hpp"

namespace resalehub::simulation {

struct network::attached_machine {
  endpoint* attached_endpoint = nullptr;  ///< null while no process runs on the machine
  identity who;
  /// Counts the processes so far; events for an earlier one are dropped.
  std::uint64_t process = 0;
  std::map<machine_number, identity> expected;
  bool paused = false;
  std::vector<std::function<void()>> pending_notifications;  ///< events that arrived during a pause
};

/// One end of a connection, with the queue of messages that it sends.
struct network::side {
  side(machine_number self, machine_number peer, const network_options& options)
      : machine(self),
        out(options.line),
        latency_random(options.seed, "path/" + std::to_string(self) + ">" + std::to_string(peer)),
        fault_random(options.seed, "luck/" + std::to_string(self) + ">" + std::to_string(peer)) {}

  struct kept {
    identity from;
    std::uint64_t to_process = 0;
    virtual_ns connection_opened_at = 0;
    std::string message;
  };

  machine_number machine;
  /// The process that uses the connection, see attached_machine::process.
  std::uint64_t process = 0;
  identity who;
  bool open_reported = false;  ///< the process knows that the connection is open
  wire out;
  bool discards_messages = false;  ///< a message was silently lost, so later ones cannot arrive
  bool send_scheduled = false;     ///< an event will send the next message when the line is free
  virtual_ns blocked_since = -1;
  random_stream latency_random;
  random_stream fault_random;
  /// The last ones to arrive: a fault may repeat them after a reconnect.
  std::deque<std::string> recent;
  std::vector<kept> late;  ///< messages that arrive after the next reconnect
};

struct network::link {
  enum class phase : std::uint8_t { idle, dialing, up, closing };

  link(machine_number low, machine_number high, const network_options& options)
      : ends{side(low, high, options), side(high, low, options)} {}

  side ends[2];
  phase state = phase::idle;
  virtual_ns opened_at = 0;
  std::uint64_t generation = 0;  ///< counts connections; events of an earlier one are ignored
  int ends_to_notify = 0;        ///< sides that have not noticed yet that the connection closed
};

network::network(timeline& time, trace& log, network_options options)
    : time_(time), log_(log), options_(std::move(options)) {}
network::~network() = default;

network::attached_machine& network::at(machine_number machine) {
  auto& found = attached_machines_[machine];
  if (!found) found = std::make_unique<attached_machine>();
  return *found;
}

network::link& network::link_between(machine_number a, machine_number b) {
  check(a != b, "a machine needs no link to itself");
  const auto key = std::minmax(a, b);
  auto& found = links_[{key.first, key.second}];
  if (!found) found = std::make_unique<link>(key.first, key.second, options_);
  return *found;
}

bool network::is_running(const side& of) {
  const auto& there = at(of.machine);
  return there.attached_endpoint != nullptr && there.process == of.process;
}

bool network::is_blocked(const link& of, int from) {
  const auto sender = of.ends[from].machine;
  const auto receiver = of.ends[1 - from].machine;
  return at(sender).paused || network_faults_.between(sender, receiver).blocked;
}

virtual_ns network::draw_travel_time(link& of, int from) {
  auto& sender = of.ends[from];
  const auto state = network_faults_.between(sender.machine, of.ends[1 - from].machine);
  const bool is_distant = region_of(sender.machine) != region_of(of.ends[1 - from].machine);
  return sender.latency_random.draw_latency(options_.travel_time) + state.extra_ns +
         (is_distant ? options_.between_regions_ns : 0);
}

void network::notify(machine_number machine, std::uint64_t process,
                     std::function<void(endpoint&)> what) {
  auto& there = at(machine);
  if (there.attached_endpoint == nullptr || there.process != process) return;
  if (!there.paused) return what(*there.attached_endpoint);
  there.pending_notifications.push_back(
      [this, machine, process, what = std::move(what)] { notify(machine, process, what); });
}

// -- processes ------------------------------------------------------------------------------------

void network::attach(machine_number machine, identity who, endpoint& attached_endpoint) {
  auto& there = at(machine);
  check(there.attached_endpoint == nullptr, "one process at a time runs on a machine");
  there.attached_endpoint = &attached_endpoint;
  there.who = std::move(who);
  ++there.process;
  log_.note(
      {time_.now(), machine, "attached", there.who.node, there.who.incarnation, 0, there.who.name});
  for (auto& [machines, of] : links_) {
    if (machines.first != machine && machines.second != machine) continue;
    // The peer has not noticed yet that the previous process ended. The new one closes the
    // connection.
    if (of->state == link::phase::up) close(*of, of->ends[0].machine == machine ? 0 : 1);
    dial_if_wanted(*of);
  }
}

void network::detach(machine_number machine) {
  auto& there = at(machine);
  if (there.attached_endpoint == nullptr) return;
  there.attached_endpoint = nullptr;
  there.expected.clear();
  there.pending_notifications.clear();
  there.paused = false;
  log_.note({time_.now(), machine, "detached", there.who.node, there.who.incarnation});
  constexpr std::uint32_t power_loss_per_million = 250'000;
  for (auto& [machines, of] : links_) {
    if (of->state != link::phase::up) continue;
    const int gone = of->ends[0].machine == machine ? 0 : 1;
    if (of->ends[gone].machine != machine) continue;
    const bool silent =
        of->ends[gone].fault_random.chance(power_loss_per_million) || is_blocked(*of, gone);
    const auto delay = silent ? draw_silence(*of, gone) : draw_travel_time(*of, gone);
    time_.after(delay, [this, link = of.get(), gone, generation = of->generation] {
      if (link->generation == generation) close(*link, 1 - gone);
    });
  }
}

void network::set_peers(machine_number self, std::map<machine_number, identity> peers) {
  peers.erase(self);
  at(self).expected = std::move(peers);
  for (const auto& [peer, who] : at(self).expected) link_between(self, peer);
  for (auto& [machines, of] : links_) {
    if (machines.first != self && machines.second != self) continue;
    if (of->state == link::phase::up && !wanted_by_both(*of))
      close(*of, of->ends[0].machine == self ? 0 : 1);
    dial_if_wanted(*of);
  }
}

bool network::wanted_by_both(const link& of) {
  const auto expects = [&](const side& one, const side& other) {
    const auto& here = at(one.machine);
    const auto& there = at(other.machine);
    const auto found = here.expected.find(other.machine);
    return here.attached_endpoint != nullptr && there.attached_endpoint != nullptr &&
           found != here.expected.end() && found->second.node == there.who.node &&
           found->second.name == there.who.name;
  };
  return expects(of.ends[0], of.ends[1]) && expects(of.ends[1], of.ends[0]);
}

// -- connecting -----------------------------------------------------------------------------------

void network::dial_if_wanted(link& of) {
  if (of.state != link::phase::idle || !wanted_by_both(of)) return;
  of.state = link::phase::dialing;
  const auto pause =
      of.ends[0].latency_random.between(options_.reconnect_ns_min, options_.reconnect_ns_max);
  time_.after(pause, [this, &of] { dial(of); });
}

void network::dial(link& of) {
  of.state = link::phase::idle;
  if (!wanted_by_both(of)) return;
  const bool paused = at(of.ends[0].machine).paused || at(of.ends[1].machine).paused;
  if (paused || is_blocked(of, 0) || is_blocked(of, 1)) return dial_if_wanted(of);
  establish(of);
}

void network::establish(link& of) {
  ++of.generation;
  of.state = link::phase::up;
  of.opened_at = time_.now();
  const virtual_ns reported_at[2] = {time_.now(), time_.now() + draw_travel_time(of, 0)};
  for (int index = 0; index < 2; ++index) {
    auto& one = of.ends[index];
    one.process = at(one.machine).process;
    one.who = at(one.machine).who;
    one.out = wire(options_.line);
    one.out.set_earliest_arrival(reported_at[1 - index]);
    one.discards_messages = one.send_scheduled = one.open_reported = false;
    one.blocked_since = -1;
  }
  log_.note({time_.now(), of.ends[0].machine, "connected", of.ends[1].machine, of.generation});
  for (int index = 0; index < 2; ++index) {
    report_open(of, index, reported_at[index]);
    deliver_late_messages(of, 1 - index, reported_at[index]);
  }
}

void network::report_open(link& of, int whom, virtual_ns when) {
  time_.at(when, [this, &of, whom, generation = of.generation] {
    auto& one = of.ends[whom];
    if (of.generation != generation || !is_running(one)) return;
    one.open_reported = true;
    const auto peer = of.ends[1 - whom].machine;
    const auto who = of.ends[1 - whom].who;
    notify(one.machine, one.process,
           [peer, who](endpoint& attached_endpoint) { attached_endpoint.on_connected(peer, who); });
  });
}

void network::deliver_late_messages(link& of, int from, virtual_ns opened) {
  auto& sender = of.ends[from];
  constexpr virtual_ns spread_ns = second_ns;
  for (auto& kept : sender.late) {
    const auto when = opened + 1 + sender.fault_random.between(0, spread_ns);
    time_.at(when, [this, &of, from, kept = std::move(kept), generation = of.generation]() mutable {
      auto& receiver = of.ends[1 - from];
      if (of.generation != generation || kept.to_process != receiver.process ||
          !is_running(receiver))
        return;
      if (kept.connection_opened_at < expired_before_ && can_expire_(kept.message)) return;
      ++counts_.late;
      const auto peer = of.ends[from].machine;
      log_.note({time_.now(), receiver.machine, "arrived late", peer, kept.message.size(),
                 hash_of(kept.message)});
      auto late = [peer, kept = std::move(kept)](endpoint& attached_endpoint) {
        attached_endpoint.on_message(peer, kept.from, kept.message);
      };
      notify(receiver.machine, receiver.process, std::move(late));
    });
  }
  sender.late.clear();
}

// -- disconnecting --------------------------------------------------------------------------------

virtual_ns network::draw_silence(link& of, int from) {
  return of.ends[from].fault_random.between(options_.silence_ns_min, options_.silence_ns_max);
}

/// The receiver closes the connection when no heartbeat has arrived for some time.
void network::close_after_silence(link& of, int from) {
  const auto since = of.ends[from].blocked_since;
  time_.after(draw_silence(of, from), [this, &of, from, since, generation = of.generation] {
    if (of.generation != generation || of.state != link::phase::up) return;
    const auto& sender = of.ends[from];
    const bool still = since >= 0 && sender.blocked_since == since;
    if (sender.discards_messages || still) close(of, 1 - from);
  });
}

void network::close(link& of, int noticed_by) {
  log_.note({time_.now(), of.ends[noticed_by].machine, "disconnected",
             of.ends[1 - noticed_by].machine, of.generation});
  for (int from = 0; from < 2; ++from) keep_for_late_delivery(of, from);
  ++of.generation;
  of.state = link::phase::closing;
  of.ends_to_notify = 2;
  report_closed(of, noticed_by, 0);
  const int other = 1 - noticed_by;
  const bool reachable = !is_blocked(of, noticed_by);
  report_closed(of, other,
                reachable ? draw_travel_time(of, noticed_by) : draw_silence(of, noticed_by));
}

void network::keep_for_late_delivery(link& of, int from) {
  auto& sender = of.ends[from];
  auto& receiver = of.ends[1 - from];
  const auto state = network_faults_.between(sender.machine, receiver.machine);
  constexpr std::size_t late_max = 64;
  const auto keep = [&](std::string& message, std::uint32_t per_million) {
    if (sender.late.size() >= late_max || !sender.fault_random.chance(per_million)) return false;
    sender.late.push_back({sender.who, receiver.process, of.opened_at, std::move(message)});
    return true;
  };
  for (auto& message : sender.recent) keep(message, state.duplication_per_million);
  sender.recent.clear();
  for (auto& message : sender.out.take_undelivered())
    if (!keep(message, state.late_delivery_per_million)) ++counts_.lost;
}

void network::report_closed(link& of, int whom, virtual_ns delay) {
  time_.after(delay, [this, &of, whom, generation = of.generation] {
    if (of.generation != generation) return;
    auto& one = of.ends[whom];
    const bool was_open = one.open_reported;
    one.open_reported = false;
    if (--of.ends_to_notify == 0) {
      of.state = link::phase::idle;
      dial_if_wanted(of);
    }
    const auto peer = of.ends[1 - whom].machine;
    const auto who = of.ends[1 - whom].who;
    if (!was_open) return;
    notify(one.machine, one.process, [peer, who](endpoint& attached_endpoint) {
      attached_endpoint.on_disconnected(peer, who);
    });
  });
}

/// Called after each change of faults and pauses. A direction that is now blocked starts to wait
/// for missing heartbeats; one that is open again delivers the messages in flight.
void network::update_blocked_links() {
  for (auto& [machines, of] : links_) {
    if (of->state != link::phase::up) continue;
    for (int from = 0; from < 2; ++from) {
      auto& sender = of->ends[from];
      if (is_blocked(*of, from)) {
        if (sender.blocked_since >= 0) continue;
        sender.blocked_since = time_.now();
        close_after_silence(*of, from);
        continue;
      }
      sender.blocked_since = -1;
      time_.after(0, [this, link = of.get(), from, generation = of->generation] {
        if (link->generation == generation) deliver_due(*link, from);
      });
    }
  }
}

// -- messages -------------------------------------------------------------------------------------

bool network::send(machine_number from, machine_number to, lane way, std::string message) {
  auto& between = link_between(from, to);
  const int index = between.ends[0].machine == from ? 0 : 1;
  auto& sender = between.ends[index];
  if (!sender.open_reported || !is_running(sender)) return false;
  if (between.state != link::phase::up) {
    ++counts_.lost;  // the sender has not noticed yet that the connection closed
    return true;
  }
  if (!sender.out.queue(way, message)) return false;
  send_queued(between, index);
  return true;
}

void network::send_queued(link& of, int from) {
  auto& sender = of.ends[from];
  while (sender.out.has_queued() && sender.out.free_at() <= time_.now()) {
    const auto state = network_faults_.between(sender.machine, of.ends[1 - from].machine);
    auto outcome = transmission_outcome::complete;
    if (sender.fault_random.chance(state.corruption_per_million))
      outcome = transmission_outcome::corrupted;
    if (sender.fault_random.chance(state.silent_loss_per_million))
      outcome = transmission_outcome::silently_lost;
    if (sender.fault_random.chance(state.loss_per_million)) outcome = transmission_outcome::lost;
    const auto due = sender.out.depart(
        {time_.now(), draw_travel_time(of, from), state.bytes_per_second, outcome});
    time_.at(due, [this, &of, from, generation = of.generation] {
      if (of.generation == generation) deliver_due(of, from);
    });
  }
  if (!sender.out.has_queued() || sender.send_scheduled) return;
  sender.send_scheduled = true;
  time_.at(sender.out.free_at(), [this, &of, from, generation = of.generation] {
    if (of.generation != generation) return;
    of.ends[from].send_scheduled = false;
    send_queued(of, from);
  });
}

/// Delivers the messages that are due. If the direction is blocked, they wait until it opens again
/// or the connection closes.
void network::deliver_due(link& of, int from) {
  const auto generation = of.generation;
  while (of.generation == generation && of.state == link::phase::up) {
    auto& sender = of.ends[from];
    if (sender.discards_messages || is_blocked(of, from) || at(of.ends[1 - from].machine).paused)
      return;
    auto one = sender.out.arrive(time_.now());
    if (!one) return;
    deliver(of, from, std::move(*one));
  }
}

void network::deliver(link& of, int from, frame_in_flight one) {
  auto& sender = of.ends[from];
  auto& receiver = of.ends[1 - from];
  auto& message = one.what.message;
  switch (one.outcome) {
    case transmission_outcome::lost: ++counts_.lost; return close(of, 1 - from);
    case transmission_outcome::silently_lost:
      sender.discards_messages = true;
      return close_after_silence(of, from);
    case transmission_outcome::corrupted: {
      const auto checksum = hash_of(message);
      const auto other_bits = static_cast<char>(1 + sender.fault_random.below(255));
      if (message.empty()) message = "x";
      else message[sender.fault_random.below(message.size())] ^= other_bits;
      check(hash_of(message) != checksum, "a checksum detects one wrong byte");
      ++counts_.corrupted;
      return close(of, 1 - from);
    }
    case transmission_outcome::complete: break;
  }
  log_.note(
      {time_.now(), receiver.machine, "arrived", sender.machine, message.size(), hash_of(message)});
  if (network_faults_.between(sender.machine, receiver.machine).duplication_per_million > 0) {
    constexpr std::size_t recent_max = 16;
    if (sender.recent.size() == recent_max) sender.recent.pop_front();
    sender.recent.push_back(message);
  }
  auto* attached_endpoint = is_running(receiver) ? at(receiver.machine).attached_endpoint : nullptr;
  if (attached_endpoint != nullptr)
    attached_endpoint->on_message(sender.machine, sender.who, std::move(message));
}

void network::send_join_request(join_request what, std::function<void(std::string)> answered) {
  auto& between = link_between(what.from, what.to);
  const int from = between.ends[0].machine == what.from ? 0 : 1;
  const auto process = at(what.from).process;
  const auto way = draw_travel_time(between, from);
  time_.after(
      way, [this, &between, from, process, what = std::move(what), answered = std::move(answered)] {
        auto& there = at(what.to);
        if (is_blocked(between, from) || there.attached_endpoint == nullptr || there.paused) return;
        auto reply = [this, &between, from, process, answered](std::string text) {
          time_.after(draw_travel_time(between, 1 - from),
                      [this, &between, from, process, answered, text = std::move(text)] {
                        if (is_blocked(between, 1 - from)) return;
                        const auto sender = between.ends[from].machine;
                        notify(sender, process, [answered, text](endpoint&) { answered(text); });
                      });
        };
        there.attached_endpoint->on_join_request(what.name, what.request, std::move(reply));
      });
}

// -- faults ---------------------------------------------------------------------------------------

network_faults::number network::begin(const fault& one) {
  const auto which = network_faults_.begin(one);
  update_blocked_links();
  return which;
}

void network::end(network_faults::number which) {
  network_faults_.end(which);
  update_blocked_links();
}

void network::reset(machine_set some, machine_set others) {
  for (auto& [machines, of] : links_) {
    const auto [low, high] = machines;
    const bool meant = (some.has(low) && others.has(high)) || (some.has(high) && others.has(low));
    if (meant && of->state == link::phase::up) close(*of, 0);
  }
}

void network::pause(machine_number machine) {
  at(machine).paused = true;
  update_blocked_links();
}

void network::resume(machine_number machine) {
  auto& there = at(machine);
  there.paused = false;
  // In their order, and before the messages that wait in the connections.
  for (auto& notification : there.pending_notifications) time_.after(0, std::move(notification));
  there.pending_notifications.clear();
  update_blocked_links();
}

void network::expire_late_messages(std::function<bool(std::string_view)> matches) {
  expired_before_ = time_.now();
  can_expire_ = std::move(matches);
}

void network::heal() {
  network_faults_.clear();
  for (auto& [machine, there] : attached_machines_)
    if (there->paused) resume(machine);
  update_blocked_links();
}

}  // namespace resalehub::simulation
