// The program that `./test sim` runs: simulates clusters with many seeds, or shows one run in
// detail.
#include <CLI/CLI.hpp>
#include <fstream>
#include <iostream>
#include <sstream>

#include "tests/simulation/regressions.hpp"
#include "tests/simulation/runner/broken_variant_runner.hpp"
#include "tests/simulation/runner/seed_runner.hpp"

namespace {

using namespace resalehub::simulation;

struct arguments {
  seed_plan plan;
  std::optional<std::uint64_t> seed;
  detail how_much = detail::summary;
  std::string regressions;
  std::string variants;
  bool has_splits = false;
  bool has_resizing = false;
  bool has_lasting_faults = false;
};

arguments parse_arguments(int count, char** values) {
  arguments out;
  CLI::App program{
      "Simulates clusters with faults drawn from seeds and checks that they keep their promises."};
  program.name("./test sim");
  program.add_option("--seeds", out.plan.seeds, "number of seeds to run");
  program.add_option("--from", out.plan.from, "first seed (default 1)");
  program.add_option("--jobs", out.plan.jobs, "number of processes that run at the same time")
      ->check(CLI::Range(1, 256));
  program.add_option("--seed", out.seed,
                     "run only this seed and print its options, faults and trace hash");
  program
      .add_option("--workloads", out.plan.workloads,
                  "comma-separated workloads that replace those drawn by the seeds")
      ->delimiter(',');
  program.add_flag("--splits", out.has_splits, "split and merge partitions in every run");
  program.add_flag("--resizing", out.has_resizing,
                   "let the controller split and merge in every run");
  program.add_flag("--lasting", out.has_lasting_faults,
                   "heal only a majority, which must then work at its normal speed");
  const auto everything = [&](std::int64_t) { out.how_much = detail::trace; };
  program.add_flag_function("--trace", everything, "with --seed: print each event of the run");
  program
      .add_option("--regressions", out.regressions, "file of runs that failed before, to run first")
      ->check(CLI::ExistingFile);
  program.add_option(
      "--broken", out.variants,
      "comma-separated broken variants, or all: count the seeds until each one fails");
  program.add_option("--shrink-runs", out.plan.limits.shrink_runs_max,
                     "number of runs to find the fewest faults of a failure; 0: do not try");
  program.add_option("--run-seconds", out.plan.limits.run_seconds_max,
                     "time after which a run is stopped and counts as failed");
  try {
    program.parse(count, values);
  } catch (const CLI::ParseError& wrong) {
    std::exit(program.exit(wrong) == 0 ? 0 : 2);
  }
  return out;
}

std::vector<job> read_regressions(const scenario& what, const std::string& path) {
  std::ifstream file(path);
  std::ostringstream text;
  text << file.rdbuf();
  auto read = regressions_from_text(what, text.str());
  if (const auto* wrong = std::get_if<std::string>(&read)) {
    std::cerr << path << ": " << *wrong << "\n";
    std::exit(2);
  }
  return std::get<std::vector<job>>(std::move(read));
}

}  // namespace

int main(int count, char** values) {
  auto given = parse_arguments(count, values);
  auto what = linked_scenario();
  if (given.has_splits) {
    what.options = [](std::uint64_t seed) { return with_splits(linked_scenario().options(seed)); };
    if (!given.plan.workloads.empty()) given.plan.workloads.emplace_back("splits");
  }
  if (given.has_resizing) {
    what.options = [](auto seed) { return with_resizing(linked_scenario().options(seed)); };
    auto& chosen = given.plan.workloads;
    if (!chosen.empty()) chosen.insert(chosen.end(), {"splits", "resizing"});
  }
  if (given.has_lasting_faults) {
    what.options = [](auto seed) { return with_lasting_faults(linked_scenario().options(seed)); };
    if (!given.plan.workloads.empty()) given.plan.workloads.emplace_back("lasting");
  }
  if (!given.variants.empty() && !given.seed)
    return run_broken_variants(what, given.variants, given.plan);
  if (given.seed) {
    if (!given.variants.empty() && !select_variant(given.variants)) {
      std::cerr << "--seed takes one variant of base/bugs.inc, and only in the program "
                   "simulation_breakable\n";
      return 2;
    }
    auto one = draw_job(what, *given.seed);
    if (!given.plan.workloads.empty()) one.options.workloads = given.plan.workloads;
    return show_run(what, one, given.plan, given.how_much).failed == 0 ? 0 : 1;
  }
  if (!given.regressions.empty())
    given.plan.regressions = read_regressions(what, given.regressions);
  if (given.plan.regressions.empty() && given.plan.seeds == 0) {
    std::cerr << "give --seeds N, --seed S or --regressions FILE; --help lists all options\n";
    return 2;
  }
  if (given.how_much == detail::trace && given.plan.regressions.size() == 1)
    return show_run(what, given.plan.regressions[0], given.plan, given.how_much).failed == 0 ? 0
                                                                                             : 1;
  return run_seeds(what, given.plan).failed == 0 ? 0 : 1;
}
