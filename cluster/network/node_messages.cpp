#include "cluster/network/node_messages.hpp"

#include <algorithm>

#include "base/encoding/message_pack.hpp"

namespace resalehub {

BOOST_DESCRIBE_ENUM(request_mode, command, keyed, query, inspect, erase, backup, move, progress,
                    fault)
BOOST_DESCRIBE_ENUM(replica_command_kind, change, lead)
BOOST_DESCRIBE_ENUM(family, records, events, rows, requests, queue)
RESALEHUB_DESCRIBE(listed_row, partition, key, value)
RESALEHUB_DESCRIBE(replica_query, to, caller, body)
RESALEHUB_DESCRIBE(push, channel, sequence, type, body)
RESALEHUB_DESCRIBE(applied_position, index, term, inconsistent_until)
RESALEHUB_DESCRIBE(snapshot_chunk, partition, as_of, column_family, from, to, rows, members, last)

RESALEHUB_DESCRIBE(search_mark, term, index)
RESALEHUB_DESCRIBE(raft_message_batch, partition, from, to, steps, mark)
RESALEHUB_DESCRIBE(membership_query, partition, member)
RESALEHUB_DESCRIBE(membership_ended, partition, member)
RESALEHUB_DESCRIBE(replica_checksum, partition, member, index, sum)
RESALEHUB_DESCRIBE(idle_group, partition, term)
RESALEHUB_DESCRIBE(idle_announcement, groups)
RESALEHUB_DESCRIBE(request_identity, id, fingerprint)
RESALEHUB_DESCRIBE(remote_request, ticket, to, caller, mode, request, fingerprint, body,
                   remaining_ms, expected_version, trace, record_refusal, staff_request, partition,
                   needs_proof, expected_leadership, day, second_identity)
RESALEHUB_DESCRIBE(remote_requests, requests)
RESALEHUB_DESCRIBE(leader_hint, partition, node, term)
RESALEHUB_DESCRIBE(remote_response, ticket, success, refused, redirect, replayed, commit,
                   leadership)
RESALEHUB_DESCRIBE(remote_responses, answers, delays)
RESALEHUB_DESCRIBE(remote_scan, ticket, index, from, to, descending, limit, linearizable,
                   partitions, remaining_ms, search, accepts_stale, query, slot, map_version, slots,
                   accepts_followers, needs_proof, copied)
RESALEHUB_DESCRIBE(remote_rows, ticket, rows, refused, redirect, age)
RESALEHUB_DESCRIBE(copied_row, key, value)
RESALEHUB_DESCRIBE(followed_partitions, partitions, sent_at_ms)
RESALEHUB_DESCRIBE(row_page_request, partition, after, from)
RESALEHUB_DESCRIBE(row_page, partition, after, until, from, next, slots, rows, complete_at_ms)
RESALEHUB_DESCRIBE(row_pages, pages, is_response)
RESALEHUB_DESCRIBE(leadership_announcement, partitions, load, recent, map_version, clock, served_at,
                   searchable, stamps, vitals, followed)
RESALEHUB_DESCRIBE(channel_interest, number, is_complete, added, removed)
RESALEHUB_DESCRIBE(remote_pushes, pushes, missed, interest, acknowledged)
RESALEHUB_DESCRIBE(snapshot_part, session, number, from, to, chunk, probed_chunks)
RESALEHUB_DESCRIBE(snapshot_acknowledgement, partition, session, number, from, to, arrived, ended,
                   has_gap)
RESALEHUB_DESCRIBE(group_report, partition, members, leader, index, active, caught_up, load, bytes)
RESALEHUB_DESCRIBE(format_report, program, directory, delay_passed)
RESALEHUB_DESCRIBE(disk_report, room_bytes, state_bytes)
RESALEHUB_DESCRIBE(node_report, leads, holds, stopping, format, workers, cause, disk)
RESALEHUB_DESCRIBE(node_fault, duration_ms, peer, sync_delay_ms, is_for_all)
RESALEHUB_DESCRIBE(cluster_replaced, evidence)
RESALEHUB_DESCRIBE(replica_command, partition, index, kind, voters, learners, added, to)

std::string encoded(const node_message& message) { return packed(message); }

std::optional<node_message> decode_node_message(std::string_view bytes) {
  node_message message;
  if (!unpack(bytes, message)) return std::nullopt;
  return message;
}

bool holds_replicas(const roster& known, node_number node) {
  return !known.without_replicas || std::ranges::count(*known.without_replicas, node) == 0;
}

std::vector<peer> peers_of(const roster& known, node_number self) {
  std::vector<peer> peers;
  for (const auto& node : known.nodes)
    if (node.node != self && node.standing != "removed")
      peers.push_back({.node = node.node,
                       .name = node.name,
                       .address = node.address,
                       .holds_replicas = holds_replicas(known, node.node)});
  return peers;
}

clock_voters clock_voters_of(const roster& known, node_number self) {
  clock_voters voters{.includes_self = holds_replicas(known, self)};
  for (const auto& one : peers_of(known, self))
    if (one.holds_replicas) voters.peers.insert(one.node);
  return voters;
}

}  // namespace resalehub
