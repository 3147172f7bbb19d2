#include "cluster/node/peer_intake.hpp"

#include <caf/send.hpp>

#include "cluster/node/forwarding_actor.hpp"
#include "cluster/node/partition_actor.hpp"
#include "cluster/node/peer_response_sink.hpp"

namespace resalehub {

void peer_intake::add_peer(node_number peer) {
  auto sinks = *sinks_.load();
  sinks.emplace(peer, std::make_shared<peer_response_sink>(node_, peer));
  sinks_.store(std::make_shared<const sink_map>(std::move(sinks)));
}

void peer_intake::receive(node_number from, std::string_view bytes) {
  auto message = decode_node_message(bytes);
  if (!message) return count(&node_.counters, &runtime_metrics::messages_undecodable);
  std::visit([&](auto& one) { pass_on(from, std::move(one)); }, *message);
}

/// The map that adds a partition may still wait in the peer router's mailbox.
void peer_intake::pass_on(node_number from, raft_message_batch batch) {
  const auto partition = batch.partition;
  if (partition >= node_.partitions.size()) pass_on(from, node_message{std::move(batch)});
  else caf::anon_send(node_.partitions[partition], std::move(batch));
}

/// Handles a request from the request_forwarder of another node, which assumes that this node leads
/// the partition.
void peer_intake::pass_on(node_number from, remote_request remote) {
  request_envelope request;
  request.to = remote.to;
  request.partition = remote.partition;
  request.by = remote.caller.id();
  request.mode = remote.mode;
  request.id = remote.request;
  request.fingerprint = remote.fingerprint;
  request.second_identity = remote.second_identity;
  request.record_refusal = remote.record_refusal;
  request.body = std::move(remote.body);
  request.deadline = node_.ports.clock->steady_now() + milliseconds{remote.remaining_ms};
  request.expected_version = remote.expected_version;
  request.trace = std::move(remote.trace);
  request.staff_request = std::move(remote.staff_request);
  request.needs_proof = remote.needs_proof;
  request.expected_leadership = remote.expected_leadership;
  request.delivery_day = remote.day;
  request.ticket = remote.ticket;
  request.sink = sinks_.load()->at(from);
  request.from_node = from;
  node_.send_to_partition(std::move(request));
}

void peer_intake::pass_on(node_number from, remote_requests batch) {
  for (auto& one : batch.requests) pass_on(from, std::move(one));
}

void peer_intake::pass_on(node_number from, remote_responses responses) {
  if (responses.delays) node_.delays.post_from_peer(*responses.delays);
  std::map<std::uint64_t, remote_responses> by_forwarder;
  for (auto& one : responses.answers)
    by_forwarder[request_forwarder::number_in(one.ticket)].answers.push_back(std::move(one));
  for (auto& [number, own] : by_forwarder)
    caf::anon_send(node_.forwarder(number), peer_message{from, std::move(own)});
}

void peer_intake::pass_on(node_number from, remote_scan request) {
  const auto& any = node_.forwarder(request.ticket);
  caf::anon_send(any, peer_message{from, std::move(request)});
}

void peer_intake::pass_on(node_number from, remote_rows rows) {
  const auto& asker = node_.forwarder(request_forwarder::number_in(rows.ticket));
  caf::anon_send(asker, peer_message{from, std::move(rows)});
}

void peer_intake::pass_on(node_number from, leadership_announcement announcement) {
  node_.send_to_forwarders(peer_message{from, announcement});
  // The time in the peer router's mailbox is no part of the round trip.
  caf::anon_send(node_.peer_router,
                 peer_message{from, std::move(announcement), node_.clock.monotonic_us()});
}

void peer_intake::pass_on(node_number from, node_message other) {
  caf::anon_send(node_.peer_router, peer_message{from, std::move(other)});
}

}  // namespace resalehub
