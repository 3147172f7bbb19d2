// The program behind ./bench.sh: runs the chosen benchmarks and writes their results.

#include <CLI/CLI.hpp>
#include <algorithm>
#include <cstdio>
#include <exception>

#include "bench/benchmarks.hpp"

namespace {

using namespace resalehub::bench;

struct benchmark {
  const char* name;
  const char* sentence;
  void (*measure)(const settings&, report&);
};

constexpr benchmark benchmarks[] = {
    {"commits",
     "durable commands per second at 1, 64 and 256 connections, compared with RocksDB alone",
     measure_commits},
    {"reads",
     "reads of a listing per second at 64 connections, compared with a minimal Beast server",
     measure_reads},
    {"pages", "pages of listings per second as HTML, compared with their JSON", measure_pages},
    {"checkout",
     "complete purchases per second; time to add an item to a cart with 1 and with 50 lines",
     measure_checkout},
    {"hot", "reservations per second of one listing, compared with reservations of many listings",
     measure_hot},
    {"channel",
     "messages per second to 1,000 subscribers of a listing, compared with Redis and NATS",
     measure_channel},
    {"consumer", "99th percentile of a purchase's time, with and without a stalled event consumer",
     measure_consumer},
    {"memory",
     "bytes of memory per entity and per connection; a million listings on a node with 512 MB",
     measure_memory},
    {"search.queries",
     "searches per second, compared with the index alone; time until a change is found",
     measure_search_queries},
    {"search.meilisearch", "searches per second with facets, compared with Meilisearch",
     measure_search_meilisearch},
    {"search.fields", "searches per second with five fields, compared with searches without fields",
     measure_search_fields},
    {"search.rebuild", "memory and time for the search index of a million listings",
     measure_search_rebuild},
    {"cluster.commands",
     "commands per second on three nodes at 1, 64 and 256 connections, compared with etcd",
     measure_cluster_commands},
    {"cluster.purchases",
     "complete purchases per second on three nodes, compared with PostgreSQL and a standby",
     measure_cluster_purchases},
    {"cluster.reads", "linearizable reads per second on three nodes, compared with one node",
     measure_cluster_reads},
    {"cluster.costs",
     "processor time of commands and purchases on 1, 3 and 5 nodes, and of idle nodes",
     measure_cluster_costs},
    {"cluster.failover", "longest time without an acknowledged write after a leader is killed",
     measure_cluster_failover},
    {"cluster.ban", "time until three busy nodes refuse a banned person", measure_cluster_ban},
    {"cluster.join", "time until a fourth node has its share of partitions and leaderships",
     measure_cluster_join},
    {"cluster.recovery", "time from kill -9 until a node serves again, for logs of different sizes",
     measure_cluster_recovery},
};

/// True for the name of the benchmark, and for that of its group: `cluster` means all of
/// `cluster.*`.
bool is_called(const benchmark& one, const std::string& name) {
  return name == one.name || std::string_view(one.name).starts_with(name + '.');
}

/// Measures a round with the old and one with the new binary, `all.rounds` times, and reports the
/// ratio new/old of each figure. The order alternates, so that a steady change of the machine's
/// speed cancels out.
void compare(const benchmark& which, const settings& all, const std::filesystem::path& old_binary,
             report& into) {
  const auto measure_round = [&](const std::filesystem::path& binary) {
    settings one_round = all;
    one_round.rounds = 1;
    one_round.resalehub = binary;
    report found(which.name, false);
    which.measure(one_round, found);
    return found.figures();
  };
  std::vector<std::vector<figure>> old_rounds, new_rounds;
  for (int round = 0; round < all.rounds; ++round) {
    const bool old_first = round % 2 == 0;
    if (old_first) old_rounds.push_back(measure_round(old_binary));
    new_rounds.push_back(measure_round(all.resalehub));
    if (!old_first) old_rounds.push_back(measure_round(old_binary));
  }
  for (std::size_t i = 0; i < new_rounds.front().size(); ++i) {
    std::vector<double> old_values, new_values, ratios;
    for (std::size_t round = 0; round < new_rounds.size(); ++round) {
      old_values.push_back(old_rounds[round].at(i).value);
      new_values.push_back(new_rounds[round].at(i).value);
      ratios.push_back(new_values.back() / old_values.back());
    }
    const auto [lowest, highest] = std::minmax_element(ratios.begin(), ratios.end());
    into.add({.name = new_rounds.front()[i].name,
              .value = median(ratios),
              .unit = "new/old",
              .details = {{"lowest", *lowest},
                          {"highest", *highest},
                          {"old", median(old_values)},
                          {"new", median(new_values)}}});
  }
}

/// Runs one benchmark and writes its report. If `old_binary` is given, the report contains ratios
/// and is named NAME.against. Returns false if a figure misses its target.
bool run(const benchmark& which, const settings& all, const std::filesystem::path& old_binary,
         const std::filesystem::path& results) {
  std::printf("-- %s: %s\n", which.name, which.sentence);
  report found(which.name + std::string(old_binary.empty() ? "" : ".against"));
  const processor_monitor watch;
  if (old_binary.empty()) which.measure(all, found);
  else compare(which, all, old_binary, found);
  found.end(watch.others_share());
  found.write(results);
  return found.all_hold();
}

}  // namespace

int main(int count, char** arguments) {
  CLI::App app{
      "Measures Resale Hub. Where possible, the same run measures a ceiling: what a library or\n"
      "another database reaches alone on the same cores. A figure passes if its ratio to the\n"
      "ceiling is at least `floor`, or its value is at most `most`."};
  settings all;
  std::vector<std::string> names;
  std::filesystem::path results = "bench/results", old_binary;
  bool list = false;
  app.add_option("name", names,
                 "benchmarks to run, or `cluster` for all of that group; default: all");
  app.add_flag("--list", list, "list the benchmarks and exit");
  app.add_option("--programs", all.programs, "build directory with the programs")->required();
  app.add_option("--directory", all.directory, "directory for temporary data")->required();
  app.add_option("--results", results, "directory for the results in JSON")->capture_default_str();
  app.add_option("--seconds", all.seconds, "duration of one measurement")->capture_default_str();
  app.add_option("--rounds", all.rounds, "number of rounds; the median is reported")
      ->capture_default_str()
      ->check(CLI::Range(1, 99));
  app.add_option("--listings", all.listings, "listings created by `memory`")
      ->capture_default_str()
      ->check(CLI::PositiveNumber);
  app.add_option("--idle", all.idle_connections, "idle WebSockets opened by `memory`")
      ->capture_default_str()
      ->check(CLI::PositiveNumber);
  app.add_option("--kills", all.kills, "nodes killed by `cluster.failover`")
      ->capture_default_str()
      ->check(CLI::PositiveNumber);
  app.add_option("--log-entries", all.log_entries,
                 "size of the largest log of `cluster.recovery`, in entries")
      ->capture_default_str()
      ->check(CLI::PositiveNumber);
  app.add_option("--option", all.options, "option for the server, as name=value; may be repeated")
      ->allow_extra_args(false);
  app.add_option(
         "--against", old_binary,
         "earlier resalehub binary to compare with: prints the ratio new/old of each figure; "
         "use an even number of rounds")
      ->check(CLI::ExistingFile);
  CLI11_PARSE(app, count, arguments);
  all.resalehub = all.programs / "resalehub";

  for (const auto& name : names) {
    const auto known = [&](const benchmark& one) { return is_called(one, name); };
    if (std::any_of(std::begin(benchmarks), std::end(benchmarks), known)) continue;
    std::fprintf(stderr, "unknown benchmark %s: ./bench.sh --list shows all\n", name.c_str());
    return 2;
  }
  bool all_hold = true;
  if (!list) report::print_head();
  for (const auto& one : benchmarks) {
    if (list) std::printf("%-18s %s\n", one.name, one.sentence);
    const bool wanted =
        names.empty() || std::any_of(names.begin(), names.end(),
                                     [&](const std::string& name) { return is_called(one, name); });
    if (list || !wanted) continue;
    try {
      all_hold &= run(one, all, old_binary, results);
    } catch (const std::exception& failure) {
      std::fprintf(stderr, "%s could not be measured: %s\n", one.name, failure.what());
      return 2;
    }
  }
  return all_hold ? 0 : 1;
}
