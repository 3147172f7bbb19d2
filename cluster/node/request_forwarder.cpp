#include "cluster/node/request_forwarder.hpp"

#include <algorithm>
#include <tuple>
#include <utility>

#include "actors/entity/ids.hpp"
#include "actors/runtime/runtime_metrics.hpp"
#include "base/bug.hpp"

namespace resalehub {
namespace {

/// Limit on the bodies of gathered requests. A larger one travels alone.
constexpr std::size_t gathered_bytes_max = 64u << 10;

problem no_leader_problem() {
  return {code::shard_unavailable, "this partition has no leader now"};
}
problem too_many_forwarded_problem() {
  return {code::overloaded, "too many requests wait for other nodes"};
}
problem forward_deadline_problem() {
  return {code::deadline_exceeded, "the answer did not come in time"};
}

bool is_retry_safe(request_mode mode) { return mode != request_mode::command; }

bool is_replica_behind(const problem& why) {
  return why.code == code::shard_unavailable || why.code == code::projection_lagging;
}

/// Scans that wait for chat count as requests to rooms. All other scans have one share.
kind_prefix kind_for_share(const scan& request, market_parts parts) {
  const bool reads_chat = request.slot ? parts.is_chat(*request.slot) : !request.skips_chat;
  return reads_chat ? room_id::kind : kind_prefix{};
}

remote_request make_remote_request(const request_envelope& request, std::uint64_t ticket,
                                   steady_instant now) {
  return {.ticket = ticket,
          .to = request.to,
          .caller = remote_caller::of(request.by),
          .mode = request.mode,
          .request = request.id,
          .fingerprint = request.fingerprint,
          .body = request.body,
          .remaining_ms = (request.deadline - now).count(),
          .expected_version = request.expected_version,
          .trace = request.trace,
          .record_refusal = request.record_refusal,
          .staff_request = request.staff_request,
          .partition = request.partition,
          .needs_proof = request.needs_proof,
          .expected_leadership = request.expected_leadership,
          .day = request.delivery_day,
          .second_identity = request.second_identity};
}

}  // namespace

request_forwarder::request_forwarder(node_number self, leader_directory& leaders,
                                     request_forwarder_owner& owner, const host_ports& ports,
                                     milliseconds leader_wait, std::size_t requests_max,
                                     std::uint64_t number)
    : self_(self),
      leaders_(leaders),
      owner_(owner),
      ports_(ports),
      leader_wait_(leader_wait),
      requests_max_(requests_max),
      next_ticket_(
          number << number_shift |
          (has_bug(bug::tickets_reused) ? 0 : ports.entropy->next() >> (65 - number_shift))) {}

keys::partition_number request_forwarder::partition_for(const request_envelope& request) const {
  return ports_.map->partition_of(request);
}

// -- requests -------------------------------------------------------------------------------------

bool request_forwarder::is_full_for(kind_prefix kind) const {
  return pending_count() >= requests_max_ && !shares_.is_below_share(kind, requests_max_);
}

void request_forwarder::send(request_envelope request) {
  if (leaders_.leader(partition_for(request)) == self_)
    return owner_.send_to_partition(std::move(request));
  if (is_full_for(request.to.kind)) {
    if (request.sink) responses_.add(request.sink, request.ticket, too_many_forwarded_problem());
    return;
  }
  const auto ticket = ++next_ticket_;
  const auto now = ports_.clock->steady_now();
  auto share = shares_.add(request.to.kind);
  requests_.emplace(ticket, routed_request{.envelope = std::move(request),
                                           .leader_deadline = now + leader_wait_,
                                           .sent_to = 0,
                                           .sent_at = now,
                                           .share = std::move(share)});
  send_to_leader(ticket);
}

/// Sends a request to the partition's leader, where `peer_intake` receives it. If there is no
/// leader or the link's queue is full, `tick` tries again.
void request_forwarder::send_to_leader(std::uint64_t ticket) {
  const auto found = requests_.find(ticket);
  auto& entry = found->second;
  if (entry.sent_to != 0) mark_waiting_for_leader(entry);
  const auto now = ports_.clock->steady_now();
  if (entry.envelope.deadline <= now) return finish_request(ticket, forward_deadline_problem());
  const auto leader = leaders_.leader(partition_for(entry.envelope));
  if (leader == 0) return;
  if (leader == self_) {
    auto request = std::move(entry.envelope);
    requests_.erase(found);
    return owner_.send_to_partition(std::move(request));
  }
  const auto bytes = entry.envelope.body.size();
  if (gathered_bytes_ + bytes > gathered_bytes_max) flush();
  gathered_bytes_ += bytes;
  gathered_[leader].requests.push_back(make_remote_request(entry.envelope, ticket, now));
  entry.sent_to = leader;
  entry.sent_at = now;
  if (!is_gathering_) flush();
}

void request_forwarder::flush() {
  is_gathering_ = false;
  gathered_bytes_ = 0;
  for (auto& [node, batch] : std::exchange(gathered_, {})) {
    std::vector<std::uint64_t> tickets(batch.requests.size());
    std::ranges::transform(batch.requests, tickets.begin(), &remote_request::ticket);
    if (tickets.size() == 1 ? owner_.send(node, std::move(batch.requests.front()))
                            : owner_.send(node, std::move(batch))) {
      count(ports_.metrics, &runtime_metrics::requests_forwarded, tickets.size());
      continue;
    }
    for (const auto ticket : tickets)
      if (const auto found = requests_.find(ticket); found != requests_.end())
        found->second.sent_to = 0;
  }
}

void request_forwarder::finish_request(std::uint64_t ticket, result<answer> outcome) {
  auto entry = requests_.extract(ticket);
  auto& request = entry.mapped().envelope;
  if (request.sink) responses_.add(request.sink, request.ticket, std::move(outcome));
}

void request_forwarder::receive(node_number from, remote_responses responses) {
  for (auto& one : responses.answers) {
    const auto found = requests_.find(one.ticket);
    if (found == requests_.end() || found->second.sent_to != from) continue;
    if (one.redirect) {
      leaders_.clear_leader(one.redirect->partition, from);
      leaders_.update_from_hint(*one.redirect);
      // If the two nodes have different maps, an immediate retry would be redirected again.
      if (one.redirect->partition == partition_for(found->second.envelope))
        send_to_leader(one.ticket);
      else mark_waiting_for_leader(found->second);
    } else if (one.success) {
      one.success->commit = one.commit;
      one.success->leadership = one.leadership;
      finish_request(one.ticket, std::move(*one.success));
    } else if (one.refused) {
      // The node lost its leadership while it worked on the request: try the next leader.
      const bool retry = one.refused->code == code::shard_unavailable &&
                         is_retry_safe(found->second.envelope.mode);
      one.refused->replayed = one.replayed;
      if (!retry) finish_request(one.ticket, std::move(*one.refused));
      else mark_waiting_for_leader(found->second);
    }
  }
}

/// Sends the waiting requests to the new leader. Also resends retry-safe requests that are pending
/// at the old leader, which may be disconnected: it can commit nothing any more, and the new leader
/// has everything that it did commit.
void request_forwarder::on_leader_found(keys::partition_number partition) {
  const auto leader = leaders_.leader(partition);
  std::vector<std::uint64_t> requests, lists;
  for (const auto& [ticket, entry] : requests_) {
    if (partition_for(entry.envelope) != partition) continue;
    const bool overtaken =
        leader != 0 && entry.sent_to != leader && is_retry_safe(entry.envelope.mode);
    if (entry.sent_to == 0 || overtaken) requests.push_back(ticket);
  }
  for (const auto ticket : requests) send_to_leader(ticket);
  for (const auto& [number, list] : lists_)
    if (std::count(list.waiting.begin(), list.waiting.end(), partition) > 0)
      lists.push_back(number);
  for (const auto number : lists) send_scan_parts(number);
}

void request_forwarder::on_node_lost(node_number peer) {
  flush();
  std::vector<std::uint64_t> perhaps_executed, parts;
  for (auto& [ticket, entry] : requests_) {
    if (entry.sent_to != peer) continue;
    mark_waiting_for_leader(entry);
    if (!is_retry_safe(entry.envelope.mode)) perhaps_executed.push_back(ticket);
  }
  for (const auto ticket : perhaps_executed)
    finish_request(ticket, problem{code::shard_unavailable, "the node that was asked was lost"});
  leaders_.clear_node(peer);
  for (const auto& [number, list] : lists_)
    for (const auto& [ticket, part] : list.parts)
      if (part.node == peer) parts.push_back(ticket);
  for (const auto ticket : parts) retry_scan_part_later(ticket);
}

// -- lists ----------------------------------------------------------------------------------------

void request_forwarder::route_scan(scan request) {
  if (request.is_linearizable() && leaders_.leader(ports_.map->partition_of(request)) == self_)
    return owner_.send_to_partition(std::move(request));
  const auto kind = kind_for_share(request, ports_.parts);
  if (is_full_for(kind))
    return request.sink->deliver_scan({request.ticket, too_many_forwarded_problem()});
  const auto number = ++next_ticket_;
  auto& list = lists_[number];
  list.share = shares_.add(kind);
  list.leader_deadline = ports_.clock->steady_now() + leader_wait_;
  list.needs_leaders = !request.accepts_stale && !request.accepts_followers;
  list.request = std::move(request);
  send_scan_parts(number);
}

/// Starts the scan with the current map, and discards the parts that used an older one.
void request_forwarder::plan_scan(forwarded_scan& list) {
  for (const auto& [ticket, part] : std::exchange(list.parts, {})) list_of_part_.erase(ticket);
  list.rows.clear();
  list.waiting.clear();
  list.map = ports_.map->current();
  const auto& request = list.request;
  if (request.reads_one_partition()) {
    list.waiting.push_back(ports_.map->partition_of(request));
  } else {
    for (keys::partition_number p = 0; p < list.map->ranges.size(); ++p)
      if (!request.skips_chat || !ports_.parts.is_chat(list.map->ranges[p].first))
        list.waiting.push_back(p);
  }
}

/// Removes the waiting partitions for which this node's copies answer, and returns them sorted.
std::vector<keys::partition_number> request_forwarder::take_copied_partitions(
    forwarded_scan& list) const {
  std::vector<keys::partition_number> copied;
  if (!list.request.accepts_copies || list.needs_leaders) return copied;
  std::erase_if(list.waiting, [&](keys::partition_number partition) {
    if (!owner_.has_recent_copy(partition, list.map->ranges.at(partition))) return false;
    copied.push_back(partition);
    return true;
  });
  std::ranges::sort(copied);
  return copied;
}

/// A scan over all partitions reads this node's own rows where they are up to date, and asks the
/// leaders for the others. A scan of one partition is read by its leader. Either prefers nearby
/// replicas if it accepts stale rows.
void request_forwarder::send_scan_parts(std::uint64_t number) {
  auto& list = lists_.at(number);
  if (!list.map || list.map->version != ports_.map->version()) plan_scan(list);
  const auto copied = take_copied_partitions(list);
  partitions_by_node by_node;
  if (list.request.accepts_followers && !list.needs_leaders)
    by_node = cover_partitions(list.waiting, owner_.searchable_replicas(), self_, number);
  for (const auto partition : copied) by_node[self_].push_back(partition);
  for (const auto partition : std::exchange(list.waiting, {})) {
    const auto leader = leaders_.leader(partition);
    const auto nearby =
        list.needs_leaders || !list.request.accepts_stale ? 0 : owner_.nearby_replica(partition);
    const bool here = !list.request.is_linearizable() && owner_.can_scan_locally(partition);
    if (nearby != 0) by_node[nearby].push_back(partition);
    else if (here) by_node[self_].push_back(partition);
    else if (leader == 0 || (leader == self_ && !list.request.is_linearizable()))
      list.waiting.push_back(partition);
    else by_node[leader].push_back(partition);
  }
  for (auto& [node, partitions] : by_node) {
    if (node == self_ && list.request.is_linearizable()) {
      auto request = std::move(list.request);
      lists_.erase(number);
      return owner_.send_to_partition(std::move(request));
    }
    send_scan_part(number, node, std::move(partitions), copied);
  }
}

void request_forwarder::send_scan_part(std::uint64_t number, node_number node,
                                       std::vector<keys::partition_number> partitions,
                                       const std::vector<keys::partition_number>& copied) {
  auto& list = lists_.at(number);
  const auto& request = list.request;
  const auto now = ports_.clock->steady_now();
  std::vector<slot_range> slots;
  if (list.map->version > 0 && !request.is_linearizable())
    for (const auto partition : partitions) slots.push_back(list.map->ranges.at(partition));
  remote_scan part{.ticket = ++next_ticket_,
                   .index = request.index,
                   .from = request.from,
                   .to = request.to,
                   .descending = request.descending,
                   .limit = request.limit,
                   .linearizable = request.is_linearizable(),
                   .partitions = std::move(partitions),
                   .remaining_ms = (request.deadline - now).count(),
                   .search = request.search,
                   .accepts_stale = request.accepts_stale,
                   .query = request.query,
                   .slot = request.slot,
                   .map_version = list.map->version,
                   .slots = std::move(slots),
                   .accepts_followers = request.accepts_followers && !list.needs_leaders,
                   .needs_proof = request.needs_proof};
  if (node == self_ && !copied.empty()) part.copied = copied;
  if (node != self_ && !owner_.send(node, part)) {
    list.waiting.insert(list.waiting.end(), part.partitions.begin(), part.partitions.end());
    return;
  }
  list.parts.emplace(part.ticket, scan_part{.node = node,
                                            .partitions = part.partitions,
                                            .sent_at = now,
                                            .accepts_followers = part.accepts_followers});
  list_of_part_.emplace(part.ticket, number);
  if (node == self_) owner_.scan_local_replicas(part);
}

/// Marks the partitions of a failed part of a scan as waiting; `tick` requests their rows again.
void request_forwarder::retry_scan_part_later(std::uint64_t ticket) {
  auto& list = lists_.at(list_of_part_.extract(ticket).mapped());
  const auto part = list.parts.extract(ticket);
  const auto& partitions = part.mapped().partitions;
  extend_leader_deadline(part.mapped().sent_at, list.leader_deadline);
  list.waiting.insert(list.waiting.end(), partitions.begin(), partitions.end());
}

bool request_forwarder::is_from_follower(const scan_part& part) const {
  return std::ranges::any_of(
      part.partitions, [&](auto partition) { return leaders_.leader(partition) != part.node; });
}

void request_forwarder::receive(remote_rows rows) {
  const auto found = list_of_part_.find(rows.ticket);
  if (found == list_of_part_.end()) return;
  const auto number = found->second;
  auto& list = lists_.at(number);
  if (rows.redirect) {
    const auto& part = list.parts.at(rows.ticket);
    leaders_.clear_leader(rows.redirect->partition, part.node);
    leaders_.update_from_hint(*rows.redirect);
    return retry_scan_part_later(rows.ticket);
  }
  if (rows.refused) {
    const bool had_choice =
        list.request.accepts_followers
            ? list.parts.at(rows.ticket).accepts_followers
            : list.request.accepts_stale && is_from_follower(list.parts.at(rows.ticket));
    if (had_choice && is_replica_behind(*rows.refused)) {
      const bool is_first = !std::exchange(list.needs_leaders, true);
      retry_scan_part_later(rows.ticket);
      if (is_first) send_scan_parts(number);
      return;
    }
    if (rows.refused->code == code::shard_unavailable) return retry_scan_part_later(rows.ticket);
    return respond_to_scan(number, std::move(*rows.refused));
  }
  list_of_part_.erase(found);
  list.age = std::max(list.age, rows.age);
  list.parts.erase(rows.ticket);
  list.rows.insert(list.rows.end(), std::make_move_iterator(rows.rows.begin()),
                   std::make_move_iterator(rows.rows.end()));
  respond_to_scan_if_complete(number);
}

void request_forwarder::respond_to_scan_if_complete(std::uint64_t number) {
  auto& list = lists_.at(number);
  if (!list.parts.empty() || !list.waiting.empty()) return;
  const bool descending = list.request.descending;
  std::sort(list.rows.begin(), list.rows.end(), [&](const listed_row& a, const listed_row& b) {
    const auto left = std::tie(a.key, a.partition);
    const auto right = std::tie(b.key, b.partition);
    return descending ? right < left : left < right;
  });
  if (list.rows.size() > list.request.limit) list.rows.resize(list.request.limit);
  respond_to_scan(number, std::move(list.rows));
}

void request_forwarder::respond_to_scan(std::uint64_t number,
                                        result<std::vector<listed_row>> outcome) {
  auto list = lists_.extract(number);
  for (const auto& [ticket, part] : list.mapped().parts) list_of_part_.erase(ticket);
  const auto& request = list.mapped().request;
  request.sink->deliver_scan({request.ticket, std::move(outcome), list.mapped().age});
}

// -- time -----------------------------------------------------------------------------------------

void request_forwarder::tick() {
  refuse_expired(ports_.clock->steady_now());
  std::vector<std::uint64_t> requests, lists;
  for (const auto& [ticket, entry] : requests_)
    if (entry.sent_to == 0) requests.push_back(ticket);
  for (const auto ticket : requests) send_to_leader(ticket);
  for (const auto& [number, list] : lists_)
    if (!list.waiting.empty()) lists.push_back(number);
  for (const auto number : lists) send_scan_parts(number);
}

/// Gives a request that comes back from a lost node time to find the next leader. Extends the wait
/// only if that node had the request for a while. Otherwise a request could go back and forth
/// forever between this node and one that refuses it at once.
void request_forwarder::extend_leader_deadline(steady_instant sent_at,
                                               steady_instant& leader_deadline) const {
  const auto now = ports_.clock->steady_now();
  const auto half = leader_wait_ / 2;
  if (now - sent_at >= half) leader_deadline = std::max(leader_deadline, now + half);
}

void request_forwarder::mark_waiting_for_leader(routed_request& entry) const {
  entry.sent_to = 0;
  extend_leader_deadline(entry.sent_at, entry.leader_deadline);
}

void request_forwarder::refuse_expired(steady_instant now) {
  std::vector<std::pair<std::uint64_t, problem>> requests, lists;
  for (const auto& [ticket, entry] : requests_) {
    if (entry.envelope.deadline <= now) requests.emplace_back(ticket, forward_deadline_problem());
    else if (entry.sent_to == 0 && entry.leader_deadline <= now)
      requests.emplace_back(ticket, no_leader_problem());
  }
  for (auto& [ticket, why] : requests) finish_request(ticket, std::move(why));
  for (const auto& [number, list] : lists_) {
    if (list.request.deadline <= now) lists.emplace_back(number, forward_deadline_problem());
    else if (!list.waiting.empty() && list.leader_deadline <= now)
      lists.emplace_back(number, no_leader_problem());
  }
  for (auto& [number, why] : lists) respond_to_scan(number, std::move(why));
}

void request_forwarder::refuse_all(const problem& why) {
  while (!requests_.empty()) finish_request(requests_.begin()->first, why);
  while (!lists_.empty()) respond_to_scan(lists_.begin()->first, why);
}

}  // namespace resalehub
