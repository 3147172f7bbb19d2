#pragma once
/// The formats of stored data and of messages between nodes. A release reads every format from
/// `oldest_data_format` on, but writes only its own and the one before: an upgraded cluster keeps
/// the previous format until its gate opens (cluster/node/format_gate.hpp).
///
/// Everything that the previous version cannot read declares its format once, as `since_format`
/// (docs/internals/extending.md):
///
///   struct bid { static constexpr std::uint32_t since_format = 10; };   a command or query
///   since_format<10, money> reserve_price;                              a field
///   {.at = ..., .since_format = 10}                                     a route, index or figure
///
/// Code that acts differently while the gate is shut asks `has_format<10>(ctx.format)`.

#include <cstdint>
#include <optional>
#include <string>

#include "base/problem.hpp"

namespace resalehub {

/// The newest format that this version reads, and the format of a new cluster.
inline constexpr std::uint32_t data_format = 10;
/// Data of an older format passes the gates when its node starts.
inline constexpr std::uint32_t oldest_written_format = data_format - 1;
/// The oldest format that this version reads. Records and messages that name no format have it.
inline constexpr std::uint32_t oldest_data_format = 5;

/// Returns true if a cluster in `cluster_format` may store and send what `Format` has added. A call
/// stops compiling when the format before is retired, so that its other branch gets removed.
template <std::uint32_t Format>
constexpr bool has_format(std::uint32_t cluster_format) {
  static_assert(Format <= data_format, "This format does not exist yet.");
  static_assert(Format > oldest_written_format,
                "Every cluster has this format now. Remove the check and the code for older ones.");
  return cluster_format >= Format;
}

/// Returns a problem if the cluster's format is older than `needed`. Only the runtime calls this,
/// with a declared `since_format`.
inline std::optional<problem> require_format(std::uint32_t cluster_format, std::uint32_t needed) {
  // A cluster in a retired format runs only this version, also before its gate has opened.
  if (needed <= cluster_format || needed <= oldest_written_format) return std::nullopt;
  return problem{code::invalid_transition, "This needs data format " + std::to_string(needed) +
                                               ". Finish the upgrade: see `resalehub ctl format`."};
}

}  // namespace resalehub
