// The benchmark `cluster.checks`: purchases on three nodes while they check their files, compare
// their replicas and rehearse a restore without a pause, and with none of these. By default each of
// them runs once a day.

#include <fstream>

#include <csignal>
#include "bench/benchmarks.hpp"
#include "bench/local_nodes.hpp"
#include "bench/shoppers.hpp"

namespace resalehub::bench {
namespace {

void restart_with_checks(local_nodes& nodes, bool has_checks) {
  const std::string interval = has_checks ? "1000" : "0";
  for (std::size_t n = 0; n < nodes.nodes().size(); ++n) {
    nodes.kill(n);
    nodes.start(n, {"--storage.check_interval_ms=" + interval});
    nodes.wait_until_ready(n);
  }
  nodes.wait_until_balanced();
}

}  // namespace

void measure_cluster_checks(const settings& all, report& into) {
  const work_directory place(all.directory);
  const auto secret = "file:" + (place.path() / "secret").string();
  std::ofstream{place.path() / "secret"} << std::string(32, 's');
  auto with_secret = all;
  with_secret.options.push_back("backup.secret=" + secret);
  local_nodes nodes(with_secret, place.path(), 3);
  const auto backup_command = [&](const std::string& action) {
    return std::vector<std::string>{
        all.resalehub,
        "backup",
        action,
        "--backup.secret=" + secret,
        "--backup.location=" + (place.path() / "backups").string(),
        "--admin.port=" + std::to_string(nodes.nodes().front().admin.port),
        "--data-dir=" + (place.path() / "scratch").string()};
  };
  const shop where(nodes.endpoints().front());
  buy(nodes.endpoints(), where, {.seconds = 2 * all.seconds});
  if (child_process{backup_command("create"), place.path() / "backup.log"}.wait_for_end() != 0)
    throw std::runtime_error("the backup has failed");

  auto rehearse = backup_command("rehearse");
  rehearse.emplace_back("--gentle");
  std::vector<double> with_per_s, without_per_s;
  for (int turn = 0; turn < 2 * all.rounds; ++turn) {
    const bool has_checks = turn % 4 == 1 || turn % 4 == 2;  // each kind goes first in turn
    restart_with_checks(nodes, has_checks);
    std::optional<child_process> rehearsal;
    if (has_checks) rehearsal.emplace(rehearse, place.path() / "rehearsal.log");
    (has_checks ? with_per_s : without_per_s)
        .push_back(buy(nodes.endpoints(), where, {.seconds = all.seconds}).per_s);
    if (rehearsal && rehearsal->ended()) throw std::runtime_error("the rehearsal has ended early");
    if (rehearsal) ::kill(rehearsal->id(), SIGKILL);
  }
  auto found = median_figure("cluster.checks", with_per_s, "purchases/s");
  found.ceiling = median(without_per_s);
  found.floor = 0.95;
  into.add(found);
}

}  // namespace resalehub::bench
