#pragma once
/// Reads the options of a node: cluster, entities, storage and the connections between nodes.

#include "cluster/node/node.hpp"
#include "config/options.hpp"

namespace resalehub {

/// Returns the settings of a node. Tests call it with `options{}` to get the defaults, and then
/// change single settings.
node_options node_options_of(const options& set);

/// Returns "address:port", with brackets around an IPv6 address. Returns an empty text for port 0,
/// because the real port is not known before the listener is open.
std::string host_and_port(const std::string& address, std::uint16_t port);

/// These three describe a new cluster. An existing one has the values in its data directories.
/// `nodes` is the number of nodes with these options that are known to start together.
std::uint32_t new_cluster_partitions(const options& set, std::uint32_t nodes = 1);
market_parts new_cluster_parts(const options& set);
/// The payment mode is left empty, because the first start records it.
market_record new_market_record(const options& set);

payment_mode payment_mode_of(const options& set);

}  // namespace resalehub
