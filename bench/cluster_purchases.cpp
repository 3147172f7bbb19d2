// The benchmark `cluster.purchases`: complete purchases on three nodes, by cart and in one request.
// The ceilings are those of PostgreSQL with one synchronous standby.

#include <algorithm>
#include <cmath>

#include "bench/benchmarks.hpp"
#include "bench/local_nodes.hpp"
#include "bench/others/postgres.hpp"
#include "bench/shoppers.hpp"

namespace resalehub::bench {
namespace {

constexpr std::size_t node_count = 3;

/// One of our two ways to buy, beside one of PostgreSQL's.
struct pairing {
  const char* name;
  sql_shape shape;
  std::optional<double> floor, goal;
  std::vector<postgres_pair::outcome> rounds;
};

purchase_duties duties_of(const purchase_series& ours) {
  return {.response_bytes = std::lround(ours.response_bytes()),
          .events = std::lround(ours.each(&usage::public_events))};
}

figure figure_of(const pairing& one, const purchase_series& ours, bool with_our_details) {
  auto found = ours.rate(one.name);
  if (!with_our_details) found.details.clear();
  found.floor = one.floor;
  found.goal = one.goal;
  if (one.rounds.empty()) return found;
  const auto all_of = [&](double postgres_pair::outcome::*what) {
    std::vector<double> values;
    for (const auto& round : one.rounds) values.push_back(round.*what);
    return values;
  };
  const auto per_s = all_of(&postgres_pair::outcome::per_s);
  found.ceiling = median(per_s);
  found.details.insert(
      found.details.end(),
      {{"postgres_lowest", std::ranges::min(per_s)},
       {"postgres_highest", std::ranges::max(per_s)},
       {"postgres_us", median(all_of(&postgres_pair::outcome::processor_us))},
       {"postgres_after_load_share", median(all_of(&postgres_pair::outcome::after_load_share))},
       {"postgres_connections", static_cast<double>(one.rounds.front().connections)}});
  return found;
}

}  // namespace

void measure_cluster_purchases(const settings& all, report& into) {
  const work_directory place(all.directory);
  const local_nodes nodes(all, place.path(), node_count);
  const shop where(nodes.endpoints().front());
  std::optional<postgres_pair> postgres;
  if (const auto reason = postgres_pair::missing_reason(all)) into.note(*reason);
  else if (!all.compares_programs) postgres.emplace(all);
  wait_until_quiet(nodes);

  purchase_series carts({.seconds = all.seconds});
  purchase_series at_once({.kind = purchase_kind::at_once, .seconds = all.seconds});
  pairing of_carts[] = {
      {.name = "cluster.purchases", .shape = sql_shape::bare_call},
      {.name = "cluster.purchases_statements", .shape = sql_shape::bare_statements},
      {.name = "cluster.purchases_requests",
       .shape = sql_shape::call_per_request,
       .floor = 1,
       .goal = 1.5}};
  pairing of_at_once{.name = "cluster.purchases_at_once",
                     .shape = sql_shape::at_once,
                     .floor = 0.7,
                     .goal = 1};
  const auto measure_postgres = [&](pairing& one, const purchase_series& ours) {
    if (!postgres) return;
    if (one.rounds.empty()) postgres->prepare(one.shape, duties_of(ours));
    one.rounds.push_back(postgres->buy_for(all.seconds, one.shape));
  };
  for (int round = 0; round < all.rounds; ++round) {
    all.take_turn();
    carts.measure(nodes, where);
    for (auto& one : of_carts) measure_postgres(one, carts);
    at_once.measure(nodes, where);
    measure_postgres(of_at_once, at_once);
  }

  for (const auto& one : of_carts)
    if (postgres || one.floor) into.add(figure_of(one, carts, one.floor.has_value()));
  into.add(carts.processor_time("cluster.purchase_time"));
  carts.report_rows("cluster", into);
  into.add(figure_of(of_at_once, at_once, true));
  if (!postgres) return;
  into.note("Ceilings: PostgreSQL, synced on two servers. Of purchases: bare SQL in one call.");
  into.note("Of _statements: the same transaction, with a round trip for each statement.");
  into.note("Of _requests: a call for each request, with ledger, outbox and stored responses.");
  into.note("Of _at_once: one listing in one call, with these duties.");
}

}  // namespace resalehub::bench
