#pragma once
/// Three nodes of etcd with default options, to compare replicated commands with. For each command
/// there is a put with the same number of bytes, sent by the same load generator to etcd's
/// HTTP/JSON gateway.

#include <deque>
#include <optional>
#include <string>
#include <vector>

#include "bench/harness.hpp"

namespace resalehub::bench {

class etcd_nodes {
 public:
  /// Returns a sentence if etcd is not installed.
  static std::optional<std::string> missing_reason();

  /// Starts the nodes and waits until all answer.
  etcd_nodes(const settings& all, const std::filesystem::path& place);

  const std::vector<endpoint>& endpoints() const { return endpoints_; }
  double used_s() const;  ///< processor time of all nodes

 private:
  void start(const std::filesystem::path& place, std::size_t which, const std::string& cluster);

  std::vector<endpoint> endpoints_, links_;
  std::deque<child_process> processes_;
};

/// Puts with new keys.
script etcd_puts();

}  // namespace resalehub::bench
