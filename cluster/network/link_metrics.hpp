#pragma once
/// The reasons why connections between nodes end, and the metrics of these connections.

#include <cstdint>
#include <string>

#include "base/described.hpp"
#include "config/metric.hpp"

namespace resalehub {

/// Why a connection ended or was refused. Logs and metrics show these names.
enum class link_fault : std::uint8_t {
  none,
  no_certificate,     ///< the peer sent no certificate
  foreign_authority,  ///< the peer's certificate was not signed by this cluster's authority
  expired,            ///< the peer's certificate has expired or is not valid yet
  wrong_name,         ///< the names in certificate, hello and roster differ
  protocol_error,     ///< the peer does not speak TLS
  unexpected_tls,     ///< the peer speaks TLS, but this node has no certificate
  large_frame,        ///< a frame above the limit was announced
  malformed,          ///< a hello or join request could not be decoded
  other_version,
  other_cluster,
  unknown_node,     ///< the peer is not in the roster, for example because it was removed
  old_incarnation,  ///< a later process of the same node has connected before
  wrong_direction,  ///< only the node with the higher number may dial
  not_loopback,     ///< without certificates both ends must have a loopback address
  handshake_timeout,
  too_many_pending,  ///< closed because too many connections had not completed their handshake
  refused_by_peer,
  unreachable,
  heartbeat_timeout,  ///< nothing was received for `dead_ms`
  connection_lost,    ///< the peer or the network closed the connection
  replaced,           ///< the same peer has made a newer connection
  unwanted,           ///< the peer was removed from the roster
  duplicate_node,     ///< another process with the same name is connected
};
BOOST_DESCRIBE_ENUM(link_fault, none, no_certificate, foreign_authority, expired, wrong_name,
                    protocol_error, unexpected_tls, large_frame, malformed, other_version,
                    other_cluster, unknown_node, old_incarnation, wrong_direction, not_loopback,
                    handshake_timeout, too_many_pending, refused_by_peer, unreachable,
                    heartbeat_timeout, connection_lost, replaced, unwanted, duplicate_node)

/// The metrics of the connections to other nodes.
struct link_metrics {
  metric_list all;
  gauge connected{all, "resalehub_links_up", "Nodes that this node is connected to."};
  counter connections{all, "resalehub_link_connections_total",
                      "Connections to other nodes that were established."};
  counter accepted{all, "resalehub_link_accepted_total",
                   "Incoming connections at links.port, before any check."};
  gauge half_open{all, "resalehub_link_half_open",
                  "Incoming connections that have not completed their handshake."};
  counter bytes_sent{all, "resalehub_link_sent_bytes_total", "Bytes sent to other nodes."};
  counter messages_sent{all, "resalehub_link_messages_sent_total", "Messages sent to other nodes."};
  counter bytes_received{all, "resalehub_link_received_bytes_total",
                         "Bytes received from other nodes."};
  counter messages_received{all, "resalehub_link_messages_received_total",
                            "Messages received from other nodes."};
  counter sends_refused{all, "resalehub_link_sends_refused_total",
                        "Messages that were dropped: no connection, a full queue, or too large."};
  counter reloads{all, "resalehub_link_certificate_reloads_total",
                  "Changed certificate files that were loaded."};
  counter reloads_failed{
      all, "resalehub_link_certificate_reloads_failed_total",
      "Changed certificate files that were invalid; the old certificate stays in use."};
  labelled_counter faults{all,
                          "resalehub_link_faults_total",
                          "Connections that were refused or ended, by reason.",
                          {"fault"}};

  /// Sets the count of each reason to 0, so that the metrics page shows all of them.
  link_metrics() {
    boost::mp11::mp_for_each<boost::describe::describe_enumerators<link_fault>>([this](auto fault) {
      if (fault.value != link_fault::none) faults.at({fault.name});
    });
  }
  void count_fault(link_fault fault) { ++faults.at({std::string(name_of(fault))}); }
  std::uint64_t fault_count(link_fault fault) const {
    return *faults.find({std::string(name_of(fault))});
  }
};

}  // namespace resalehub
