#include "config/cores.hpp"

#include <sched.h>

#include <algorithm>
#include <array>
#include <fstream>
#include <iterator>
#include <sstream>
#include <vector>

#include "base/check.hpp"
#include "config/options.hpp"

namespace resalehub {
namespace {

constexpr int cores_max = 4096;  ///< the upper bound of node.cores
/// The workers share one queue, and the search threads one index, so more would mostly wait.
constexpr int chosen_threads_max = 32;
constexpr int shards_max = 8;

/// A line of /proc/self/mountinfo that mounts control groups with processor quotas.
struct group_mount {
  bool is_version_2;
  std::string root;  ///< the group that is mounted
  std::string folder;
};

bool has_cpu_controller(const std::string& names) {
  return ("," + names + ",").find(",cpu,") != std::string::npos;
}

/// The kernel writes a space in a path as \040, and a backslash as \134.
std::string unescape_mount_path(std::string path) {
  for (auto at = path.find('\\'); at != std::string::npos; at = path.find('\\', at + 1)) {
    if (path.compare(at, 4, "\\040") == 0) path.replace(at, 4, " ");
    else if (path.compare(at, 4, "\\134") == 0) path.replace(at, 4, "\\");
  }
  return path;
}

std::optional<group_mount> parse_group_mount(const std::string& line) {
  constexpr std::ptrdiff_t fields_before_separator_min = 6;
  std::istringstream text{line};
  const std::vector<std::string> fields{std::istream_iterator<std::string>{text}, {}};
  const auto separator = std::ranges::find(fields, "-");
  if (separator - fields.begin() < fields_before_separator_min || fields.end() - separator < 4)
    return std::nullopt;
  const auto& type = separator[1];
  if (type != "cgroup2" && (type != "cgroup" || !has_cpu_controller(separator[3])))
    return std::nullopt;
  return group_mount{.is_version_2 = type == "cgroup2",
                     .root = unescape_mount_path(fields[3]),
                     .folder = unescape_mount_path(fields[4])};
}

/// Returns the path of the process's group below the mount: empty, or with a slash before each
/// name. `groups` has lines of the form number:controllers:path.
std::optional<std::string> find_own_group(const std::string& groups, const group_mount& mount) {
  std::istringstream lines{groups};
  for (std::string number, controllers, path; std::getline(lines, number, ':') &&
                                              std::getline(lines, controllers, ':') &&
                                              std::getline(lines, path);) {
    if (mount.is_version_2 ? !controllers.empty() : !has_cpu_controller(controllers)) continue;
    if (path == "/") path.clear();
    const auto root = mount.root == "/" ? std::string{} : mount.root;
    if ((path + "/").starts_with(root + "/") && !(path + "/").starts_with("/../"))
      return path.substr(root.size());
  }
  return std::nullopt;
}

/// A group without a quota has "max" (version 2) or -1 (version 1).
std::optional<int> read_group_quota(const text_file_reader& read, const std::string& folder,
                                    bool is_version_2) {
  std::istringstream text{is_version_2 ? read(folder + "/cpu.max")
                                       : read(folder + "/cpu.cfs_quota_us") + " " +
                                             read(folder + "/cpu.cfs_period_us")};
  std::int64_t quota_us = 0;
  std::int64_t period_us = 0;
  if (!(text >> quota_us >> period_us) || quota_us <= 0 || period_us <= 0) return std::nullopt;
  return static_cast<int>(std::min<std::int64_t>((quota_us - 1) / period_us + 1, cores_max));
}

std::string read_system_file(const std::string& path) {
  std::ostringstream text;
  text << std::ifstream{path}.rdbuf();
  return text.str();
}

int count_allowed_cores() {
  std::array<cpu_set_t, 8> allowed{};  // one set holds 1,024 cores
  if (::sched_getaffinity(0, sizeof allowed, allowed.data()) != 0) return 1;
  return std::clamp(CPU_COUNT_S(sizeof allowed, allowed.data()), 1, cores_max);
}

}  // namespace

std::optional<int> find_core_quota(const text_file_reader& read) {
  const auto groups = read("/proc/self/cgroup");
  std::istringstream mounts{read("/proc/self/mountinfo")};
  std::optional<int> lowest;
  for (std::string line; std::getline(mounts, line);) {
    const auto mount = parse_group_mount(line);
    auto group = mount ? find_own_group(groups, *mount) : std::nullopt;
    for (; group; group->resize(group->rfind('/'))) {
      if (const auto quota = read_group_quota(read, mount->folder + *group, mount->is_version_2))
        lowest = std::min(*quota, lowest.value_or(cores_max));
      if (group->empty()) break;
    }
  }
  return lowest;
}

void detect_cores(options& set) {
  if (*set.node_cores != 0) return;
  const auto allowed = count_allowed_cores();
  const auto quota = find_core_quota(read_system_file).value_or(allowed);
  const auto refused =
      set.node_cores.set(std::to_string(std::min(allowed, quota)),
                         quota < allowed ? "quota of the control group" : "processor affinity");
  check(!refused, "node.cores accepts each number up to cores_max");
}

thread_counts thread_counts_of(const options& set) {
  const auto cores = std::max(static_cast<int>(*set.node_cores), 1);
  const auto choose = [](const option<std::int64_t>& given, int share) {
    return *given != 0 ? static_cast<int>(*given) : std::clamp(share, 1, chosen_threads_max);
  };
  const bool has_replicas = *set.node_role != "gateway";
  const bool has_clients = *set.node_role != "data";
  // A read spends most of its time on its loop, so one loop would leave the second core idle.
  const auto cores_of_loops =
      std::max(has_replicas ? cores / 3 : 2 * cores / 3, std::min(cores, 2));
  return {.cores = cores,
          .workers = choose(set.cluster_workers, has_replicas ? cores / 2 : cores / 8),
          .loops = choose(set.http_threads, has_clients ? cores_of_loops : 1),
          .search_threads = choose(set.search_threads,
                                   has_replicas ? std::max(cores / 4, std::min(cores, 2)) : 1),
          .shards = std::clamp(cores / 4, 1, shards_max)};
}

}  // namespace resalehub
