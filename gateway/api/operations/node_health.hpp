#pragma once
/// The JSON of the routes that show the health of the nodes, and that make a sandbox node sick.
/// `resalehub ctl` uses the same types.

#include <optional>
#include <string>
#include <vector>

#include "base/bounded.hpp"
#include "base/described.hpp"

namespace resalehub {

struct link_health {
  std::string to;
  std::string state;  ///< well, slow_link, failing_link or missing_link
  std::optional<std::int64_t> round_trip_us;
};
RESALEHUB_DESCRIBE(link_health, to, state, round_trip_us)

struct node_health {
  std::string node;
  std::string state;  ///< well, unreachable, unknown, or the name of an `ailment`
  std::optional<std::string> sentence = {};
  std::optional<std::int64_t> sync_us = {};
  std::vector<link_health> links = {};
  std::optional<std::string> fault = {};  ///< the injected one
};
RESALEHUB_DESCRIBE(node_health, node, state, sentence, sync_us, links, fault)

BOOST_DEFINE_ENUM_CLASS(node_fault_kind, slow_disk, hang_disk, cut_link)

struct node_fault_body {
  node_fault_kind kind = {};
  std::optional<bounded_integer<1, 60'000>> delay_ms = {};
  std::optional<text<1, 253>> peer = {};
  std::optional<bounded_integer<1, 600'000>> duration_ms = {};
};
RESALEHUB_DESCRIBE(node_fault_body, kind, delay_ms, peer, duration_ms)

}  // namespace resalehub
