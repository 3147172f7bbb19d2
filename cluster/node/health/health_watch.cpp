#include "cluster/node/health/health_watch.hpp"

#include <algorithm>
#include <utility>

#include "base/log.hpp"

namespace resalehub {
namespace {

/// A node that has started or joined has this long to connect to all others.
constexpr milliseconds connecting_time{5000};
constexpr milliseconds timer_window{500};
/// An idle node with peers syncs this often, so a bad disk is known before a buyer waits for it.
constexpr milliseconds idle_probe_interval{10'000};
constexpr milliseconds election_timeout_max{5000};
/// Vitals also take a way around a link on which they would arrive outdated.
constexpr std::int64_t relayed_trip_us_min = 500'000;
constexpr int relayed_announcements = 3;  ///< for so many intervals, relayed vitals are valid

bool differ_in_links(const node_vitals& one, const node_vitals& other) {
  return !std::ranges::equal(one.links, other.links, {}, &link_reading::is_up,
                             &link_reading::is_up);
}

void log_change(const std::string& name, ailment before, const node_vitals& now) {
  const auto is_notable = [](ailment cause) {
    return is_sickness(cause) || cause == ailment::recovering || cause == ailment::maintenance;
  };
  if (now.cause == before) return;
  if (is_notable(now.cause))
    log_event(is_sickness(now.cause) ? log_level::warning : log_level::info, "node_unwell",
              {{"name", name}, {"cause", name_of(now.cause)}, {"detail", now.sentence}});
  else if (now.cause == ailment::none && is_notable(before))
    log_event(log_level::info, "node_well", {{"name", name}});
}

}  // namespace

health_watch::health_watch(node_context& node)
    : node_(node), health_(*node.health()), own_(health_.nodes.at(health_.self)) {}

// -- inputs ---------------------------------------------------------------------------------------

void health_watch::log_rebuilt_replicas(const roster& known) const {
  for (const auto& [node, name] : health_.names) {
    const bool has_failed =
        health_.has_lost(node) || health_.ailment_of(node) == ailment::little_space;
    if (has_failed && health_.holds_replicas(node) && !holds_replicas(known, node))
      log_event(log_level::info, "replicas_rebuilt", {{"name", name}});
  }
}

void health_watch::on_roster(const roster& known) {
  // Version 1 is the list from the response to a join, which says nothing about replicas.
  if (std::exchange(knows_replica_holders_, known.version > 1)) log_rebuilt_replicas(known);
  std::map<node_number, watched_peer> kept;
  health_.names = {{health_.self, node_.options.join_request.name}};
  for (const auto& one : known.nodes) {
    if (one.node == health_.self || one.standing == "removed") continue;
    if (!peers_.contains(one.node)) links_count_from_ = node_.clock.steady_now() + connecting_time;
    health_.names[one.node] = one.name;
    kept[one.node] = peers_[one.node];
    kept[one.node].is_in_other_region = one.region != node_.options.join_request.region;
  }
  peers_ = std::move(kept);
  health_.without_replicas.clear();
  for (const auto& [node, name] : health_.names)
    if (!holds_replicas(known, node)) health_.without_replicas.insert(node);
  std::erase_if(health_.nodes, [&](const auto& one) { return !health_.names.contains(one.first); });
  is_in_maintenance_ = std::ranges::count(known.in_maintenance, health_.self) > 0;
  has_news_ = true;
}

void health_watch::on_connected(node_number peer, std::uint64_t incarnation) {
  if (peers_.contains(peer)) peers_[peer].link.on_connected(incarnation);
  // The peer's machine may have started again, and with it the monotonic clock.
  if (health_.nodes.contains(peer)) health_.nodes[peer].made_us = INT64_MIN;
  has_news_ = true;
}

void health_watch::on_disconnected(node_number peer) {
  if (peers_.contains(peer)) peers_[peer].link.on_disconnected(node_.clock.monotonic_us());
  health_.nodes.erase(peer);
  has_news_ = true;
}

void health_watch::on_announcement(node_number from, const leadership_announcement& announcement,
                                   std::int64_t arrived_us) {
  if (!announcement.stamps || !peers_.contains(from) || !peers_[from].link.is_up()) return;
  if (const auto trip_us = peers_[from].link.on_stamps(*announcement.stamps, arrived_us))
    node_.peer_trips.at({health_.names.at(from)}).record_us(*trip_us);
  for (const auto& vitals : announcement.vitals) {
    const auto peer = peers_.find(vitals.node);
    const auto known = health_.nodes.find(vitals.node);
    if (peer == peers_.end() ||
        (known != health_.nodes.end() && known->second.made_us >= vitals.made_us))
      continue;
    if (vitals.node != from)
      peer->second.relayed_until =
          node_.clock.steady_now() +
          node_.options.tick * leadership_announcement::interval_ticks * relayed_announcements;
    accept_vitals(vitals);
  }
}

void health_watch::accept_vitals(const node_vitals& vitals) {
  auto& known = health_.nodes[vitals.node];
  log_change(health_.names.at(vitals.node), known.cause, vitals);
  has_news_ = has_news_ || known.cause != vitals.cause || known.is_suspect != vitals.is_suspect ||
              differ_in_links(known, vitals);
  known = vitals;
}

void health_watch::add_vitals(node_number to, leadership_announcement& announcement) const {
  if (!peers_.contains(to)) return;
  announcement.stamps = peers_.at(to).link.make_stamps(node_.clock.monotonic_us());
  announcement.vitals.push_back(own_);
  if (!health_.nodes.contains(to)) return;
  for (const auto& link : health_.nodes.at(to).links) {
    const auto found = health_.nodes.find(link.peer);
    const bool is_poor = !link.is_up || link.trip_us > relayed_trip_us_min;
    if (is_poor && found != health_.nodes.end() && link.peer != health_.self &&
        peers_.at(link.peer).link.is_up())
      announcement.vitals.push_back(found->second);
  }
}

// -- ticks ----------------------------------------------------------------------------------------

bool health_watch::tick(bool is_announcement_due) {
  node_.writes.tick(node_.options.tick);
  measure_timers();
  if (is_announcement_due) measure_disk();
  const auto local = find_local_ailment();
  const bool has_news = std::exchange(has_news_, false);
  if (std::exchange(local_cause_, local.cause) == local.cause && !has_news &&
      !is_announcement_due && !probation_.is_watching() && node_.writes.wait() < timer_window)
    return false;
  const auto before = std::tuple{own_.cause, own_.is_suspect, own_.fault.empty()};
  judge(local);
  publish();
  return has_news || before != std::tuple{own_.cause, own_.is_suspect, own_.fault.empty()};
}

void health_watch::measure_disk() {
  if (const auto sync_us = node_.writes.take_mean_sync_us()) {
    syncs_.add(*sync_us);
    synced_at_ = node_.clock.steady_now();
    node_.has_waiting_request = false;
  }
  probe_disk();
}

void health_watch::measure_timers() {
  const auto now = node_.clock.steady_now();
  const auto fired = static_cast<std::int64_t>(node_.timers_fired - timers_fired_);
  if (now - timers_read_at_ < timer_window || fired == 0) return;
  const auto passed_us = (now - std::exchange(timers_read_at_, now)).count() * 1000;
  timer_delays_.add(
      std::max<std::int64_t>(passed_us / fired - node_.options.tick.count() * 1000, 0));
  timers_fired_ += fired;
}

/// While any disk is slow, all nodes need fresh measurements to compare.
void health_watch::probe_disk() {
  if (peers_.empty() || !has_disk_space(node_.host, disk_space_level::enough)) return;
  const bool is_any_slow = std::ranges::any_of(
      health_.nodes, [](const auto& one) { return one.second.sync_us > slow_sync_us_min; });
  if (is_any_slow || syncs_.empty() || node_.has_waiting_request || !own_.fault.empty() ||
      node_.clock.steady_now() - synced_at_ >= idle_probe_interval)
    node_.writes.probe();
}

/// Returns an ailment that needs no comparison with peers, and ends with its cause.
symptom health_watch::find_local_ailment() const {
  const auto named = [&](ailment cause, std::string_view text) {
    return symptom{.cause = cause, .sentence = node_.options.join_request.name + std::string{text}};
  };
  if (node_.is_stopping) return named(ailment::stopping, " is stopping");
  if (node_.counters.damaged != 0) return named(ailment::damaged_data, " has damaged data");
  if (const auto fault = node_.clock.describe_fault(); !fault.empty())
    return named(ailment::wrong_clock, ": " + fault);
  if (!has_disk_space(node_.host, disk_space_level::enough))
    return named(ailment::little_space, ": the disk is nearly full");
  if (!node_.active) return named(ailment::draining, " is being drained");
  if (!node_.is_index_built()) return named(ailment::indexing, " builds its search index");
  if (is_in_maintenance_) return named(ailment::maintenance, " is in maintenance");
  return {};
}

void health_watch::judge(const symptom& local) {
  const auto now = node_.clock.steady_now();
  const auto wait = node_.writes.wait();
  own_.made_us = node_.clock.monotonic_us();
  own_.links.clear();
  for (const auto& [number, peer] : peers_) {
    auto& link = own_.links.emplace_back(peer.link.read(number, own_.made_us));
    if (!peer.is_in_other_region) link.usual_us = 0;
    if (!link.is_up && now >= peer.relayed_until) health_.nodes.erase(number);
  }
  if (!syncs_.empty() || wait.count() > 0)
    own_.sync_us = std::max(syncs_.at_most(), (wait - node_.options.tick).count() * 1000);
  own_.late_us = timer_delays_.at_most();
  own_.fault = node_.faults.describe(health_.names);

  auto found = diagnose_machine(
      health_,
      {.sync_us = syncs_.at_least(), .late_us = timer_delays_.at_least(), .write_wait = wait});
  if (now >= links_count_from_) {
    // A slow node without a majority must not look better than its fast peers without one.
    auto of_links =
        found.cause == ailment::none ? diagnose_links(health_) : diagnose_isolation(health_);
    if (of_links.cause > found.cause) found = std::move(of_links);
  }
  const auto is_suspect = [this](node_number node) {
    return health_.nodes.contains(node) && health_.nodes.at(node).is_suspect;
  };
  if (found.cause == ailment::none && health_.is_majority(is_suspect)) probation_.forgive_links();
  auto state = probation_.update(found, now);
  const auto& name = node_.options.join_request.name;
  if (state.cause == ailment::recovering) state.sentence.insert(0, name + " ");
  if (local.cause > state.cause) state = local;

  const auto before = std::exchange(own_.cause, state.cause);
  own_.sentence = std::move(state.sentence);
  own_.is_suspect = probation_.is_suspect(now) || now < node_.started_at + connecting_time ||
                    local.cause >= ailment::little_space;
  log_change(name, before, own_);
  if (own_.cause == ailment::hanging_disk && before != own_.cause)
    log_event(log_level::error, "disk_hangs", {{"detail", own_.sentence}});
  if (before == ailment::hanging_disk && before != own_.cause)
    log_event(log_level::info, "disk_responds");
}

void health_watch::publish() {
  if (node_.options.adapts_election_timeout) node_.pace = choose_election_pace();
  node_.publish_health(health_);
}

/// An election takes two round trips, and a sync each on the candidate and on a voter.
election_pace health_watch::choose_election_pace() const {
  std::vector<std::int64_t> syncs_us;
  for (const auto& [node, vitals] : health_.nodes) syncs_us.push_back(vitals.sync_us.value_or(0));
  std::ranges::sort(syncs_us);
  const auto& options = node_.options;
  const auto ticks_for = [&](std::int64_t trip_us) {
    const milliseconds time{2 * (trip_us + syncs_us[(syncs_us.size() - 1) / 2]) / 1000};
    const auto ticks = static_cast<int>(std::min(time, election_timeout_max) / options.tick) + 2;
    return std::max(ticks, options.raft.election_ticks);
  };
  std::int64_t usual_us = 0;
  std::int64_t longest_us = 0;
  for (const auto& link : own_.links) {
    longest_us = std::max(longest_us, link.trip_us);
    if (!is_sickness(health_.ailment_of(link.peer))) usual_us = std::max(usual_us, link.trip_us);
  }
  return {.usual_ticks = ticks_for(usual_us), .longest_ticks = ticks_for(longest_us)};
}

}  // namespace resalehub
