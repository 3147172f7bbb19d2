#include "app/local_cluster.hpp"

#include <filesystem>
#include <fstream>
#include <sstream>

#include "base/described.hpp"
#include "base/encoding/json.hpp"
#include "cluster/network/certificates.hpp"

namespace resalehub {

/// The content of cluster.json.
struct local_cluster_file {
  std::int64_t http_base;
  std::vector<local_node> nodes;
};
RESALEHUB_DESCRIBE(local_node, node, http, admin, links, dir)
RESALEHUB_DESCRIBE(local_cluster_file, http_base, nodes)

namespace {

namespace files = std::filesystem;

/// Add these offsets to a node's public port to get its admin port and its port for other nodes.
constexpr int admin_offset = 1000;
constexpr int links_offset = -1000;

problem cluster_folder_problem(std::string sentence) {
  return {code::internal, std::move(sentence)};
}

std::string loopback_address(int port) { return "127.0.0.1:" + std::to_string(port); }

std::string port_of(const std::string& address) { return address.substr(address.rfind(':') + 1); }

std::string absolute_path(const std::string& folder) {
  return files::absolute(folder).lexically_normal().string();
}

}  // namespace

result<std::optional<local_cluster>> local_cluster::read(const std::string& folder) {
  const auto absolute = absolute_path(folder);
  const auto path = absolute + "/cluster.json";
  std::error_code error;
  if (!files::exists(path, error)) return std::optional<local_cluster>();
  std::ostringstream text;
  text << std::ifstream(path).rdbuf();
  const auto content = from_json<local_cluster_file>(text.str());
  if (!content || content->http_base < 1 || content->http_base > UINT16_MAX)
    return cluster_folder_problem("The file " + path + " is damaged.");
  local_cluster found(absolute, static_cast<std::uint16_t>(content->http_base));
  found.nodes_ = content->nodes;
  return std::optional<local_cluster>(std::move(found));
}

result<local_cluster> local_cluster::create(const std::string& folder, std::uint16_t http_base,
                                            instant now, entropy_port& entropy) {
  local_cluster created(absolute_path(folder), http_base);
  std::error_code error;
  files::create_directories(created.certificates_folder(), error);
  if (error)
    return cluster_folder_problem("The folder " + created.folder_ +
                                  " cannot be created: " + error.message() + ".");
  // The certificate authority exists already if an earlier attempt failed after this step.
  if (!files::exists(created.certificates_folder() + "/ca.pem", error)) {
    const validity_period valid{.from = now, .days = authority_days};
    TRY_VOID(make_authority(created.certificates_folder(), valid, entropy));
  }
  return created;
}

result<local_node> local_cluster::add_node(instant now, entropy_port& entropy) {
  const auto count = static_cast<int>(nodes_.size());
  const auto http = http_base_ + count;
  if (http + admin_offset > UINT16_MAX || http + links_offset < 1)
    return cluster_folder_problem(
        "There are no ports left for another node. The first port, --http-base, is " +
        std::to_string(http_base_) + ".");
  const auto name = "n" + std::to_string(count + 1);
  const local_node added{.node = name,
                         .http = loopback_address(http),
                         .admin = loopback_address(http + admin_offset),
                         .links = loopback_address(http + links_offset),
                         .dir = folder_ + "/" + name};
  std::error_code error;
  if (!files::exists(certificates_folder() + "/" + name + ".pem", error)) {
    const validity_period valid{.from = now, .days = node_days};
    TRY_VOID(make_node_certificate(certificates_folder(), name, valid, entropy));
  }
  nodes_.push_back(added);
  TRY_VOID(save());
  return added;
}

/// Replaces cluster.json in one step, because another `resalehub up` may read it at the same time.
result<done> local_cluster::save() const {
  const auto path = folder_ + "/cluster.json";
  const auto new_path = path + ".unfinished";
  std::ofstream file(new_path, std::ios::trunc);
  file << to_json(local_cluster_file{.http_base = http_base_, .nodes = nodes_}) << "\n";
  file.close();
  std::error_code error;
  if (file) files::rename(new_path, path, error);
  if (!file || error) return cluster_folder_problem("The file " + path + " cannot be written.");
  return done{};
}

std::vector<std::string> local_cluster::serve_command_line(const local_node& node,
                                                           const std::string& program,
                                                           const std::string& config_file) const {
  const auto certificate = certificates_folder() + "/" + node.node;
  std::vector<std::string> words{program,  "serve",   "--data-dir", node.dir,
                                 "--http", node.http, "--admin",    node.admin};
  if (!config_file.empty()) words.insert(words.end(), {"--config", config_file});
  words.insert(
      words.end(),
      {"--node.name=" + node.node, "--links.port=" + port_of(node.links),
       "--links.certificate=" + certificate + ".pem", "--links.key=" + certificate + ".key",
       "--links.authority=" + certificates_folder() + "/ca.pem", "--log.file=" + log_path(node)});
  std::string others;
  for (const auto& one : nodes_)
    if (one.node != node.node) others += (others.empty() ? "" : ",") + one.links;
  if (!others.empty()) words.push_back("--join=" + others);
  return words;
}

}  // namespace resalehub
