// The benchmark `reads`: linearizable reads of listings by authenticated users on 64 connections.
// The ceiling is a minimal Beast server that sends the same bytes, with one thread or with one for
// each core, whichever is faster.

#include <algorithm>
#include <deque>
#include <fstream>
#include <set>
#include <thread>

#include "bench/benchmarks.hpp"
#include "bench/readers.hpp"

namespace resalehub::bench {
namespace {

constexpr double floor_ratio = 0.6, goal_ratio = 0.8;

struct bare_server {
  bare_server(const settings& all, const std::filesystem::path& answer, unsigned thread_count)
      : threads(thread_count),
        process({(all.programs / "bench/bare_beast").string(), std::to_string(at.port),
                 answer.string(), std::to_string(threads)},
                answer.parent_path() / "beast.log") {
    wait_for_listener(at, process);
  }

  unsigned threads;
  endpoint at{.port = free_port()};
  child_process process;
  std::vector<double> per_s;
  std::uint64_t answers = 0;
};

}  // namespace

void measure_reads(const settings& all, report& into) {
  const work_directory place(all.directory);
  const server node(all, place.path());
  const shop where(node.http());
  const auto requests = prepare_reads(where);

  const auto answer = place.path() / "answer";
  std::ofstream(answer) << send_once(node.http(), {.method = "GET",
                                                   .path = "/v1/listings/" + where.listings[0],
                                                   .token = where.people[0].token});
  std::deque<bare_server> bare;
  if (!all.compares_programs)
    for (const auto threads : std::set{1U, std::max(1U, std::thread::hardware_concurrency())})
      bare.emplace_back(all, answer, threads);
  wait_until_quiet(node);

  std::vector<double> per_s;
  latency_histogram latency;
  usage before, after;
  std::uint64_t answers = 0;
  for (int round = 0; round < all.rounds; ++round) {
    all.take_turn();
    for (auto& one : bare) {
      const auto run = read_for(all.seconds, {one.at}, requests);
      one.per_s.push_back(run.per_s());
      one.answers += run.all_answers;
    }
    before += usage_of(node);
    const auto run = read_for(all.seconds, {node.http()}, requests);
    after += usage_of(node);
    per_s.push_back(run.per_s());
    latency.add(run.latency);
    answers += run.all_answers;
  }
  auto found = median_figure("reads.64", per_s, "reads/s");
  found.floor = floor_ratio;
  found.goal = goal_ratio;
  add_latency(found, latency);
  add_costs(found, before, after, answers);
  for (const auto& one : bare) {
    found.ceiling = std::max(found.ceiling.value_or(0), median(one.per_s));
    const auto name = "bare_" + std::to_string(one.threads) + "_threads";
    found.details.emplace_back(name + "_per_s", median(one.per_s));
    found.details.emplace_back(
        name + "_us", 1e6 * processor_s(one.process.id()) / static_cast<double>(one.answers));
  }
  into.add(std::move(found));
}

}  // namespace resalehub::bench
