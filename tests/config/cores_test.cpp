#include "config/cores.hpp"

#include <catch2/catch.hpp>
#include <map>

#include "config/options.hpp"

using namespace resalehub;

namespace {

using system_files = std::map<std::string, std::string>;

/// Returns 0 if there is no quota.
int quota_in(system_files files) {
  return find_core_quota([&](const std::string& path) { return files[path]; }).value_or(0);
}

system_files version_2(const std::string& group) {
  return {{"/proc/self/cgroup", "0::" + group + "\n"},
          {"/proc/self/mountinfo",
           "22 1 8:1 / / rw - ext4 /dev/sda1 rw\n"
           "30 22 0:26 / /sys/fs/cgroup rw,nosuid shared:4 - cgroup2 cgroup2 rw,nsdelegate\n"}};
}

std::vector<int> counts_with(
    std::initializer_list<std::pair<std::string_view, const char*>> given) {
  options set;
  for (const auto& [name, text] : given)
    for (auto* one : set.all)
      if (one->name() == name) REQUIRE_FALSE(one->set(text, "test"));
  const auto threads = thread_counts_of(set);
  return {threads.workers, threads.loops, threads.search_threads};
}

}  // namespace

TEST_CASE("a container's quota is rounded up to whole cores, and a damaged one is ignored") {
  const auto [text, cores] = GENERATE(table<std::string, int>({{"400000 100000\n", 4},
                                                               {"250000 100000\n", 3},
                                                               {"1000 100000\n", 1},
                                                               {"9223372036854775807 1", 4096},
                                                               {"max 100000\n", 0},
                                                               {"100000 0\n", 0},
                                                               {"100000", 0},
                                                               {"", 0}}));
  auto files = version_2("/");
  files["/sys/fs/cgroup/cpu.max"] = text;
  CHECK(quota_in(files) == cores);
}

TEST_CASE("the lowest quota of a control group and its ancestors counts") {
  auto files = version_2("/pods/pod:1/app");
  files["/sys/fs/cgroup/pods/other/cpu.max"] = "100000 100000\n";
  files["/sys/fs/cgroup/pods/pod:1/app/cpu.max"] = "800000 100000\n";
  CHECK(quota_in(files) == 8);
  files["/sys/fs/cgroup/pods/pod:1/cpu.max"] = "max 100000\n";
  files["/sys/fs/cgroup/pods/cpu.max"] = "300000 50000\n";
  CHECK(quota_in(files) == 6);
}

TEST_CASE("version 1 of control groups is found beside version 2, below the mounted group") {
  system_files files{
      {"/proc/self/cgroup", "5:cpuset:/other\n4:cpu,cpuacct:/docker/ab/node\n0::/\n"},
      {"/proc/self/mountinfo",
       "31 30 0:27 / /cg/unified rw - cgroup2 cgroup2 rw\n"
       "32 30 0:28 / /cg/cpuset rw - cgroup cgroup rw,cpuset\n"
       "33 30 0:29 /docker/a /cg/foreign rw - cgroup cgroup rw,cpu,cpuacct\n"
       "34 30 0:29 /docker/ab /cg/my\\040cpu ro master:9 - cgroup cgroup rw,cpu,cpuacct\n"}};
  const auto limit = [&](const std::string& folder, const char* quota_us) {
    files[folder + "/cpu.cfs_quota_us"] = quota_us;
    files[folder + "/cpu.cfs_period_us"] = "100000\n";
  };
  limit("/cg/cpuset", "100000\n");
  limit("/cg/foreign", "100000\n");
  limit("/cg/my cpu/node", "-1\n");
  CHECK(quota_in(files) == 0);
  limit("/cg/my cpu", "500000\n");
  CHECK(quota_in(files) == 5);
  limit("/cg/my cpu/node", "200000\n");
  CHECK(quota_in(files) == 2);
}

TEST_CASE("without a visible control group there is no quota") {
  CHECK(quota_in({}) == 0);
  CHECK(quota_in({{"/proc/self/cgroup", "0"}, {"/proc/self/mountinfo", "- cgroup2\n-\n"}}) == 0);
  auto outside = version_2("/../other");
  outside["/sys/fs/cgroup/cpu.max"] = "100000 100000\n";
  CHECK(quota_in(outside) == 0);
}

TEST_CASE("threads follow the cores and the role, unless their number is set") {
  using counts = std::vector<int>;
  CHECK(counts_with({}) == counts{1, 1, 1});
  for (const auto* role : {"all", "gateway", "data"})
    CHECK(counts_with({{"node.cores", "2"}, {"node.role", role}}) ==
          counts{1, role == std::string_view{"data"} ? 1 : 2,
                 role == std::string_view{"gateway"} ? 1 : 2});
  CHECK(counts_with({{"node.cores", "8"}}) == counts{4, 2, 2});
  CHECK(counts_with({{"node.cores", "32"}}) == counts{16, 10, 8});
  CHECK(counts_with({{"node.cores", "4096"}}) == counts{32, 32, 32});
  CHECK(counts_with({{"node.cores", "32"}, {"node.role", "gateway"}}) == counts{4, 21, 1});
  CHECK(counts_with({{"node.cores", "32"}, {"node.role", "data"}}) == counts{16, 1, 8});
  CHECK(counts_with({{"node.cores", "32"}, {"cluster.workers", "1"}, {"http.threads", "99"}}) ==
        counts{1, 99, 8});
}
