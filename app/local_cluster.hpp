#pragma once
/// The folder of a cluster that `resalehub up` runs on one machine: which nodes there are, their
/// addresses, and the command that starts each of them. Runs on the main thread.
///   FOLDER/cluster.json   the nodes; also read by `resalehub ctl --dir`
///   FOLDER/certificates/  the cluster's certificate authority and the nodes' certificates
///   FOLDER/n1/            data folder of the node n1
///   FOLDER/n1.log         its log

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "base/ports.hpp"
#include "base/result.hpp"

namespace resalehub {

/// One node of the local cluster. Its addresses have the form HOST:PORT.
struct local_node {
  std::string node;   ///< the node's name, such as "n1"
  std::string http;   ///< address of the node's public listener
  std::string admin;  ///< address of the node's admin listener
  std::string links;  ///< listener for connections from other nodes
  std::string dir;    ///< data folder
};

class local_cluster {
 public:
  /// Reads the cluster of a folder. The result is empty if the folder contains no cluster.
  static result<std::optional<local_cluster>> read(const std::string& folder);
  /// Creates the folder and the certificate authority; the cluster has no nodes yet. The public
  /// port of the first node will be `http_base`.
  static result<local_cluster> create(const std::string& folder, std::uint16_t http_base,
                                      instant now, entropy_port& entropy);

  /// Adds a node: creates its certificate and saves its name and addresses in cluster.json.
  result<local_node> add_node(instant now, entropy_port& entropy);

  const std::vector<local_node>& nodes() const { return nodes_; }
  std::string log_path(const local_node& node) const { return folder_ + "/" + node.node + ".log"; }
  /// Returns the command line that starts the node. `config_file` may be empty.
  std::vector<std::string> serve_command_line(const local_node& node, const std::string& program,
                                              const std::string& config_file) const;

 private:
  local_cluster(std::string folder, std::uint16_t http_base)
      : folder_(std::move(folder)), http_base_(http_base) {}
  std::string certificates_folder() const { return folder_ + "/certificates"; }
  result<done> save() const;

  std::string folder_;  ///< absolute path of the cluster's folder
  std::uint16_t http_base_;
  std::vector<local_node> nodes_;
};

}  // namespace resalehub
