#include "cluster/network/link_handshake.hpp"

#include <openssl/ssl.h>

#include <utility>

#include "base/data_format.hpp"
#include "cluster/network/certificates.hpp"

namespace resalehub {
namespace {

problem unusable_tls_file_problem(const std::string& path, const std::string& reason) {
  return {code::internal, "The file " + path + " cannot be used: " + reason + "."};
}

/// Returns the reason as a sentence for the operator of the refused node.
std::string refusal_text_for(link_fault fault) {
  switch (fault) {
    case link_fault::other_version:
      return "The versions of the two nodes' programs are too far apart.";
    case link_fault::other_cluster: return "This node belongs to another cluster.";
    case link_fault::unknown_node:
      return "No node with that number is expected: it was removed, has not finished joining, or "
             "`ctl fault` has cut this link.";
    case link_fault::wrong_name:
      return "The node's name differs from its certificate or from the cluster's record.";
    case link_fault::old_incarnation:
      return "The same node has connected from a later process: is there a copy of its data?";
    case link_fault::duplicate_node: return std::string{duplicate_node_refusal};
    default: return "Refused: " + std::string(name_of(fault)) + ".";
  }
}

bool is_other_cluster(const link_hello& hello, const link_identity& ours) {
  return !hello.cluster.empty() && !ours.cluster.empty() && hello.cluster != ours.cluster;
}

link_fault check_version_and_name(const link_hello& hello, const hello_expectation& expected) {
  if (hello.version != link_version || hello.format < expected.ours.peer_format_min)
    return link_fault::other_version;
  if (hello.name.empty()) return link_fault::malformed;
  if (expected.certificate_name.value_or(hello.name) != hello.name) return link_fault::wrong_name;
  return link_fault::none;
}

link_fault check_peer_against_roster(const link_hello& hello, const hello_expectation& expected) {
  if (hello.cluster != expected.ours.cluster) return link_fault::other_cluster;
  if (expected.ours.node == 0 || expected.known == nullptr) return link_fault::unknown_node;
  if (hello.node != expected.known->node) return link_fault::unknown_node;
  if (hello.name != expected.known->name) return link_fault::wrong_name;
  // A rollback of the disk lowers the incarnation, so it only counts for nodes without `process`.
  if (hello.process == 0 && hello.incarnation < expected.last_incarnation)
    return link_fault::old_incarnation;
  return link_fault::none;
}

}  // namespace

reloadable_tls_context make_link_tls_context(tls_files files, const std::string& name) {
  auto configure = [files, name](SSL_CTX* context) -> result<done> {
    if (files.authority.empty())
      return unusable_tls_file_problem("links.authority", "no path is configured");
    const auto certified = node_name_in_certificate(SSL_CTX_get0_certificate(context));
    if (certified != name)
      return unusable_tls_file_problem(
          files.certificate,
          "it is for the node '" + certified + "', but this node's name is '" + name + "'");
    SSL_CTX_set_min_proto_version(context, TLS1_3_VERSION);
    SSL_CTX_set_session_cache_mode(context, SSL_SESS_CACHE_OFF);
    SSL_CTX_set_num_tickets(context, 0);
    SSL_CTX_set_options(context, SSL_OP_NO_TICKET | SSL_OP_NO_RENEGOTIATION);
    SSL_CTX_set_max_early_data(context, 0);
    return done{};
  };
  return {std::move(files), std::move(configure)};
}

link_hello make_hello(const link_identity& ours, link_fault refusal) {
  return {.version = link_version,
          .cluster = ours.cluster,
          .node = ours.node,
          .name = ours.name,
          .incarnation = ours.incarnation,
          .refused = refusal == link_fault::none ? std::string{} : refusal_text_for(refusal),
          .address = ours.address,
          .format = data_format,
          .process = ours.process,
          .market = ours.market,
          .generation = ours.is_unconfirmed() ? 0 : ours.generation};
}

bool is_of_successor(const link_hello& hello, const link_identity& ours) {
  return is_other_cluster(hello, ours) && hello.market == ours.market &&
         hello.generation > ours.generation;
}

link_fault check_client_hello(const link_hello& hello, const hello_expectation& expected) {
  if (const auto fault = check_version_and_name(hello, expected); fault != link_fault::none)
    return fault;
  if (is_other_cluster(hello, expected.ours)) return link_fault::other_cluster;
  if (expected.connected_process != 0 && hello.process != expected.connected_process)
    return link_fault::duplicate_node;
  if (hello.node == 0) return expected.ours.node == 0 ? link_fault::unknown_node : link_fault::none;
  if (const auto fault = check_peer_against_roster(hello, expected); fault != link_fault::none)
    return fault;
  return hello.node > expected.ours.node ? link_fault::none : link_fault::wrong_direction;
}

link_fault check_server_hello(const link_hello& hello, const hello_expectation& expected) {
  if (is_other_cluster(hello, expected.ours)) return link_fault::other_cluster;
  if (!hello.refused.empty()) return link_fault::refused_by_peer;
  if (const auto fault = check_version_and_name(hello, expected); fault != link_fault::none)
    return fault;
  return expected.known == nullptr ? link_fault::none : check_peer_against_roster(hello, expected);
}

}  // namespace resalehub
