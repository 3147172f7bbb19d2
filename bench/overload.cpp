// The benchmarks `overload.*`: measure the capacity for purchases in one request, and then offer
// multiples of it, whatever the responses are. Meanwhile, other buyers pay what they had reserved.
// Each rate gets a new cluster, so that it inherits neither data nor a backlog.

#include <sstream>

#include "bench/benchmarks.hpp"
#include "bench/crowd.hpp"
#include "bench/local_nodes.hpp"
#include "bench/shoppers.hpp"

namespace resalehub::bench {
namespace {

constexpr double multiples[] = {0.5, 0.75, 1.5, 3, 10};
constexpr double judged_multiple = 3;
constexpr double refusal_free_below = 0.8;
constexpr std::size_t crowd_buyers = 2000;
constexpr std::size_t reserved_checkouts = 200;

struct overload_outcome {
  double per_s = 0;           ///< purchases that were completed while the crowd lasted
  latency_histogram latency;  ///< of all completed purchases
  double refused = 0, timed_out = 0, failed_otherwise = 0, unsent = 0;
  double paid = 0;  ///< of the reserved checkouts, at the first attempt

  void count(const reply& answer) {
    if (answer.status < 300) latency.record(answer.took_ns);
    else if (answer.status == 503) ++refused;
    else if (answer.status == 504) ++timed_out;
    else ++failed_otherwise;
  }
  double responses() const {
    return static_cast<double>(latency.count()) + refused + timed_out + failed_otherwise;
  }
};

double measure_capacity(const settings& all, std::size_t node_count) {
  const work_directory place(all.directory);
  const local_nodes nodes(all, place.path(), node_count);
  shop where(nodes.endpoints().front());
  where.people = sign_up(nodes.endpoints().front(), crowd_buyers);
  wait_until_quiet(nodes);
  const purchase_plan plan{.kind = purchase_kind::at_once,
                           .buyers = shoppers_count * node_count,
                           .seconds = all.overload_s};
  return buy(nodes.endpoints(), where, plan).per_s;
}

request payment_of(const owned& checkout) {
  return {.method = "POST",
          .path = "/v1/checkouts/" + checkout.id + "/complete",
          .token = checkout.owner->token,
          .body = R"({"payment_method":"pm_card_visa"})",
          .keyed = true};
}

overload_outcome offer(const settings& all, std::size_t node_count, double per_s) {
  const work_directory place(all.directory);
  const local_nodes nodes(all, place.path(), node_count);
  const auto first = nodes.endpoints().front();
  const shop where(first);
  const auto buyers = sign_up(first, crowd_buyers);
  const auto payers = sign_up(first, reserved_checkouts);
  const auto reserved = start_checkouts(first, reserved_checkouts, payers, where.listings);
  reserve_all(first, reserved);
  wait_until_quiet(nodes);

  // The payments take the places of evenly spread purchases.
  const auto spacing = static_cast<std::uint64_t>(per_s * all.overload_s) / reserved.size() + 1;
  listing_chooser chooser;
  overload_outcome out;
  std::int64_t end_ns = 0;
  const auto ask = [&](std::uint64_t number, std::string& text) {
    if (number == 0) end_ns = now_ns() + static_cast<std::int64_t>(all.overload_s * 1e9);
    const auto& listing = where.listings[chooser.next(purchase_kind::at_once).front()];
    append(text, number % spacing == 0 ? payment_of(reserved[number / spacing])
                                       : purchase_at_once(buyers[number % buyers.size()], listing));
  };
  const auto take = [&](std::uint64_t number, const reply& answer) {
    out.count(answer);
    if (answer.status >= 300) return;
    if (number % spacing == 0) ++out.paid;
    if (now_ns() < end_ns) out.per_s += 1 / all.overload_s;
  };
  out.unsent = static_cast<double>(run_crowd(
      nodes.endpoints(), {.per_s = per_s, .seconds = all.overload_s}, {.ask = ask, .take = take}));
  return out;
}

void add_figures(double multiple, double capacity, const overload_outcome& run, report& into) {
  std::ostringstream suffix;
  suffix << "_x" << multiple;
  const auto name = [&](const char* what) { return "overload." + (what + suffix.str()); };
  figure rate{.name = name("rate"),
              .value = run.per_s,
              .unit = "purchases/s",
              .ceiling = capacity,
              .details = {{"refused", run.refused},
                          {"timed_out", run.timed_out},
                          {"failed_otherwise", run.failed_otherwise},
                          {"unsent", run.unsent}}};
  figure p99{.name = name("p99"), .value = run.latency.quantile_us(0.99) / 1000, .unit = "ms"};
  if (multiple == judged_multiple) {
    rate.floor = 0.75;
    rate.goal = 0.9;
    p99.most = 3000;
    p99.goal = 500;
  }
  into.add(std::move(rate));
  into.add(std::move(p99));
  if (multiple < refusal_free_below)
    into.add({.name = name("refused"), .value = run.refused, .unit = "requests", .most = 0});
  if (multiple != judged_multiple) return;
  const auto unpaid = 100 * (1 - run.paid / reserved_checkouts);
  const auto timed_out = 100 * run.timed_out / run.responses();
  into.add({.name = name("timed_out"), .value = timed_out, .unit = "%", .most = 1, .goal = 0});
  into.add({.name = name("unpaid"), .value = unpaid, .unit = "%", .most = 1, .goal = 0});
}

void measure_overload(const settings& all, std::size_t node_count, report& into) {
  all.take_turn();
  const auto capacity = measure_capacity(all, node_count);
  into.add({.name = "overload.capacity", .value = capacity, .unit = "purchases/s"});
  for (const auto multiple : multiples) {
    all.take_turn();
    add_figures(multiple, capacity, offer(all, node_count, multiple * capacity), into);
  }
}

}  // namespace

void measure_overload_of_node(const settings& all, report& into) { measure_overload(all, 1, into); }

void measure_overload_of_cluster(const settings& all, report& into) {
  measure_overload(all, 3, into);
}

}  // namespace resalehub::bench
