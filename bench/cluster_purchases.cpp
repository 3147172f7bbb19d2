// The benchmark `cluster.purchases`: complete purchases on three nodes. The ceiling is PostgreSQL
// with one synchronous standby.

#include "bench/benchmarks.hpp"
#include "bench/local_nodes.hpp"
#include "bench/others/postgres.hpp"
#include "bench/shoppers.hpp"

namespace resalehub::bench {
namespace {

constexpr std::size_t node_count = 3;
constexpr double floor_ratio = 0.2;

struct postgres_results {
  std::vector<double> per_s, stepwise_per_s, processor_us, stepwise_us;
};

void add_comparison(figure& to, const postgres_results& results) {
  to.ceiling = median(results.per_s);
  to.floor = floor_ratio;
  to.details.emplace_back("postgres_us", median(results.processor_us));
  to.details.emplace_back("postgres_stepwise_per_s", median(results.stepwise_per_s));
  to.details.emplace_back("postgres_stepwise_us", median(results.stepwise_us));
}

void measure_postgres(const settings& all, const postgres_pair& postgres,
                      postgres_results& results) {
  const auto whole = postgres.buy_for(all.seconds, postgres_pair::shape::one_transaction);
  results.per_s.push_back(whole.per_s);
  results.processor_us.push_back(whole.processor_us);
  const auto stepwise = postgres.buy_for(all.seconds, postgres_pair::shape::transaction_per_step);
  results.stepwise_per_s.push_back(stepwise.per_s);
  results.stepwise_us.push_back(stepwise.processor_us);
}

}  // namespace

void measure_cluster_purchases(const settings& all, report& into) {
  const work_directory place(all.directory);
  const local_nodes nodes(all, place.path(), node_count);
  const shop where(nodes.endpoints().front());
  std::optional<postgres_pair> postgres;
  if (const auto reason = postgres_pair::missing_reason(all)) into.note(*reason);
  else postgres.emplace(all);

  std::vector<double> per_s, requests_per_s;
  latency_histogram latency;
  usage before, after;
  std::uint64_t count = 0, repeats = 0;
  postgres_results results;
  for (int round = 0; round < all.rounds; ++round) {
    before += usage_of(nodes);
    const auto run = buy_for(all.seconds, nodes.endpoints(), where);
    after += usage_of(nodes);
    per_s.push_back(run.per_s);
    requests_per_s.push_back(run.requests_per_s);
    latency.add(run.latency);
    count += run.count;
    repeats += run.repeats;
    if (postgres) measure_postgres(all, *postgres, results);
  }
  figure found{.name = "cluster.purchases", .value = median(per_s), .unit = "purchases/s"};
  add_latency(found, latency);
  add_costs(found, before, after, count);
  found.details.emplace_back("requests_per_s", median(requests_per_s));
  found.details.emplace_back("repeated", static_cast<double>(repeats));
  if (postgres) add_comparison(found, results);
  into.add(std::move(found));
  if (postgres)
    into.note(
        "Ceiling: PostgreSQL with a purchase in one transaction, synced on two disks; "
        "stepwise: with one transaction for each request.");
}

}  // namespace resalehub::bench
