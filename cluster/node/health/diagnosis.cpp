#include "cluster/node/health/diagnosis.hpp"

#include <algorithm>
#include <tuple>
#include <utility>

#include "base/bug.hpp"
#include "cluster/node/health/write_watch.hpp"

namespace resalehub {
namespace {

/// A time is slow if it exceeds so many times that of the peers, plus the least slow time.
constexpr std::int64_t slow_factor = 5;
constexpr std::int64_t slow_trip_us_min = 30'000;
constexpr std::int64_t late_timer_us_min = 20'000;
constexpr milliseconds overdue_write_min{2000};
constexpr std::uint32_t failing_breaks = 3;

std::string ms_text(std::int64_t duration_us) {
  return std::to_string(std::max<std::int64_t>(duration_us / 1000, 1)) + " ms";
}

/// Of two middle values, returns the higher one. Returns nothing if no peer has a value. A node
/// without replicas has other work, so it is no measure.
template <class Read>
std::optional<std::int64_t> median_of_peers(const cluster_health& health, Read read) {
  std::vector<std::int64_t> values;
  for (const auto& [node, vitals] : health.nodes)
    if (const std::optional<std::int64_t> value = read(vitals);
        value && node != health.self && health.holds_replicas(node))
      values.push_back(*value);
  if (values.empty()) return std::nullopt;
  std::ranges::sort(values);
  return values[values.size() / 2];
}

/// With `is_strict`, a link also counts if it is only half as bad, or if only one end says so. The
/// vitals of a node with bad links arrive late.
ailment grade(const node_vitals& one, const node_vitals& other, std::int64_t typical_us,
              bool is_strict) {
  const auto* there = one.link_to(other.node);
  const auto* back = other.link_to(one.node);
  if (there == nullptr || back == nullptr) return ailment::none;
  const auto of_both = [&](auto a, auto b) { return is_strict ? std::max(a, b) : std::min(a, b); };
  if (of_both(there->breaks, back->breaks) + is_strict >= failing_breaks)
    return ailment::failing_link;
  if (!there->is_up && !back->is_up && !has_bug(bug::cut_link_ignored))
    return ailment::missing_link;
  const auto expected_us = std::max({typical_us, there->usual_us, back->usual_us});
  const auto limit_us = (slow_factor * expected_us + slow_trip_us_min) / (is_strict ? 2 : 1);
  const bool is_slow = typical_us > 0 && of_both(there->trip_us, back->trip_us) > limit_us;
  return is_slow ? ailment::slow_link : ailment::none;
}

/// Counts strictly, so that a node whose links are all near the limit does not share the blame.
std::ptrdiff_t count_poor_links(const cluster_health& health, const node_vitals& of,
                                std::int64_t typical_us) {
  return std::ranges::count_if(health.nodes, [&](const auto& other) {
    return !other.second.is_suspect && grade(of, other.second, typical_us, true) != ailment::none;
  });
}

/// Returns true if the node holds no replicas, and has poor links to most nodes that do. However
/// many such nodes there are, they must not make those with the replicas look sick.
bool is_badly_attached(const cluster_health& health, const node_vitals& of,
                       std::int64_t typical_us) {
  return !health.holds_replicas(of.node) && health.is_majority([&](node_number other) {
    const auto found = health.nodes.find(other);
    return found != health.nodes.end() &&
           grade(of, found->second, typical_us, true) != ailment::none;
  });
}

std::string list_names(const cluster_health& health, const std::vector<node_number>& nodes) {
  std::string text;
  for (const auto node : nodes) text.append(text.empty() ? "" : ", ").append(health.names.at(node));
  return text;
}

std::string describe_links(const cluster_health& health, ailment cause,
                           const std::vector<node_number>& peers) {
  const auto& name = health.names.at(health.self);
  const auto list = list_names(health, peers);
  if (cause == ailment::missing_link) return name + " cannot reach " + list;
  if (cause == ailment::failing_link) return name + " keeps losing contact with " + list;
  return name + ": a round trip to " + list + " takes " +
         ms_text(health.own().link_to(peers.front())->trip_us) + ", between other nodes " +
         ms_text(typical_trip_us(health));
}

}  // namespace

/// Without a majority, this node may have no vitals of those that it misses.
symptom diagnose_isolation(const cluster_health& health) {
  std::vector<node_number> lost;
  bool is_failing = true;
  for (const auto& link : health.own().links) {
    if (link.is_up || !health.holds_replicas(link.peer)) continue;
    lost.push_back(link.peer);
    is_failing = is_failing && link.breaks >= failing_breaks;
  }
  if (lost.empty() || health.is_majority([&](node_number node) { return !health.has_lost(node); }))
    return {};
  const auto cause = is_failing ? ailment::failing_link : ailment::missing_link;
  return {.cause = cause, .sentence = describe_links(health, cause, lost)};
}

symptom diagnose_machine(const cluster_health& health, const own_delays& delays) {
  const auto& name = health.names.at(health.self);
  const auto late_us = median_of_peers(health, [](const auto& one) { return one.late_us; });
  const auto sync_us = median_of_peers(health, [](const auto& one) { return one.sync_us; });
  const bool is_disk_slow = sync_us && delays.sync_us > slow_factor * *sync_us + slow_sync_us_min &&
                            !has_bug(bug::slow_disk_ignored);
  const bool is_overdue = sync_us && !is_disk_slow && delays.write_wait >= overdue_write_min &&
                          delays.write_wait.count() * 1000 > slow_factor * *sync_us;
  if ((is_overdue || delays.write_wait >= write_watch::hanging_after) &&
      !has_bug(bug::hanging_disk_ignored))
    return {.cause = ailment::hanging_disk,
            .sentence = describe_write_wait(name, delays.write_wait)};
  // Pauses also prolong syncs, so they are named first.
  if (late_us && delays.late_us > slow_factor * *late_us + late_timer_us_min)
    return {.cause = ailment::stalling,
            .sentence = name + ": the process keeps pausing, and its timers are " +
                        ms_text(delays.late_us) + " late"};
  if (!is_disk_slow) return {};
  return {.cause = ailment::slow_disk,
          .sentence = name + ": a sync of the disk takes " + ms_text(delays.sync_us) +
                      ", on other nodes " + ms_text(*sync_us)};
}

symptom diagnose_links(const cluster_health& health) {
  if (auto isolation = diagnose_isolation(health); isolation.cause != ailment::none)
    return isolation;
  const auto& own = health.own();
  const auto typical_us = typical_trip_us(health);
  std::map<ailment, std::vector<node_number>> peers_by_grade;
  const bool is_outlier = is_badly_attached(health, own, typical_us);
  bool is_own_fault = is_outlier;
  for (const auto& [node, other] : health.nodes) {
    const auto found = grade_link(own, other, typical_us);
    if (found == ailment::none) continue;
    const auto own_links = count_poor_links(health, own, typical_us);
    const auto other_links = count_poor_links(health, other, typical_us);
    if (std::tuple{is_badly_attached(health, other, typical_us), other.is_suspect, other_links} >
        std::tuple{is_outlier, own.is_suspect, own_links})
      continue;
    peers_by_grade[found].push_back(node);
    is_own_fault = is_own_fault || own_links > std::max<std::ptrdiff_t>(other_links, 1);
  }
  if (peers_by_grade.empty()) return {};
  const auto& [cause, peers] = *peers_by_grade.rbegin();
  return {.cause = cause,
          .sentence = describe_links(health, cause, peers),
          .is_own_fault = is_own_fault};
}

std::int64_t typical_trip_us(const cluster_health& health) {
  const auto peers_needed = std::max<std::size_t>(health.count_replica_holders() / 2, 1);
  std::vector<std::int64_t> distances;
  for (const auto& [node, vitals] : health.nodes) {
    if (!health.holds_replicas(node)) continue;
    std::vector<std::int64_t> trips;
    for (const auto& link : vitals.links)
      if (link.trip_us > 0 && health.holds_replicas(link.peer)) trips.push_back(link.trip_us);
    std::ranges::sort(trips);
    if (trips.size() >= peers_needed) distances.push_back(trips[peers_needed - 1]);
  }
  std::ranges::sort(distances);
  return distances.empty() ? 0 : distances[(distances.size() - 1) / 2];
}

ailment grade_link(const node_vitals& one, const node_vitals& other, std::int64_t typical_us) {
  return grade(one, other, typical_us, false);
}

bool should_turn_clients_away(const cluster_health& health) {
  const auto& own = health.own();
  if (own.cause < ailment::slow_link || own.cause > ailment::missing_link) return false;
  const auto typical_us = typical_trip_us(health);
  const auto is_able = [&](node_number node) {
    const auto found = health.nodes.find(node);
    // A sick node may lack the vitals of well ones. One that misses links may be the last to run.
    if (found == health.nodes.end()) return own.cause != ailment::missing_link;
    const auto& other = found->second;
    const bool may_lead = harm_of(other.cause) <= harm_of(ailment::maintenance);
    return node != health.self && (may_lead || (concerns_links(other.cause) && !other.is_suspect));
  };
  const auto is_badly_linked = [&](node_number node) {
    const auto found = health.nodes.find(node);
    return found != health.nodes.end() &&
           grade_link(own, found->second, typical_us) != ailment::none;
  };
  bool is_slowed = !concerns_links(own.cause) || health.is_majority(is_badly_linked);
  for (const auto& [node, other] : health.nodes)
    if (other.cause == ailment::none && health.holds_replicas(node) && is_badly_linked(node))
      is_slowed = true;
  return is_slowed && health.is_majority(is_able);
}

}  // namespace resalehub
