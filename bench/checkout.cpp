// Two benchmarks on one node. `checkout.purchases`: complete purchases and what they write. Their
// ceiling is how many RocksDB alone could store, with one entry for each commit of a purchase.
// `checkout.add`: the time to add the first and the fiftieth line to a cart.

#include "bench/benchmarks.hpp"
#include "bench/shoppers.hpp"

namespace resalehub::bench {
namespace {

constexpr double log_entries_max = 12;

// -- adding to a cart -----------------------------------------------------------------------------

request adding(const person& who, const std::string& cart, const std::string& listing) {
  return {.method = "POST",
          .path = "/v1/carts/" + cart + "/items",
          .token = who.token,
          .body = R"({"listing_id":")" + listing + R"(","quantity":1})",
          .keyed = true};
}

/// Returns the id of the last line of a cart.
std::string last_line_in(std::string_view cart) {
  const auto last = cart.rfind(R"("listing_id":)");
  const auto object = cart.rfind('{', last);
  return std::string(text_in(cart.substr(object), "id"));
}

/// Adds and removes the last line of a cart with this many lines repeatedly. Returns the latency of
/// adding it.
latency_histogram add_at(const settings& all, const endpoint& to, std::size_t lines,
                         const std::vector<std::string>& ids) {
  const auto who = std::move(sign_up(to, 1).front());
  const auto opened =
      send_once(to, {.method = "POST", .path = "/v1/carts", .token = who.token, .body = "{}"});
  const std::string cart(text_in(opened, "id"));
  send_all(to, {.count = lines - 1,
                .at = [&](std::size_t which) { return adding(who, cart, ids[which]); },
                .take = [](std::size_t, const reply& answer) { expect(answer, 200); },
                .connections = 1});
  std::string line;
  latency_histogram latency;
  run_load(to, {.connections = 1, .measured_s = all.seconds},
           {.ask =
                [&](std::size_t, std::string& out) {
                  append(out, line.empty() ? adding(who, cart, ids[lines - 1])
                                           : request{.method = "DELETE",
                                                     .path = "/v1/carts/" + cart + "/items/" + line,
                                                     .token = who.token});
                  return true;
                },
            .take =
                [&](std::size_t, const reply& answer) {
                  expect(answer, 200);
                  if (line.empty()) latency.record(answer.took_ns);
                  line = line.empty() ? last_line_in(answer.body) : "";
                }});
  return latency;
}

void report_adding(const settings& all, const endpoint& to, const std::vector<std::string>& ids,
                   report& into) {
  latency_histogram first, fiftieth;
  for (int round = 0; round < all.rounds; ++round) {
    all.take_turn();
    first.add(add_at(all, to, 1, ids));
    fiftieth.add(add_at(all, to, 50, ids));
  }
  const auto compare = [&](const char* name, double share, double most) {
    figure found{.name = name,
                 .value = fiftieth.quantile_us(share) / first.quantile_us(share),
                 .unit = "times",
                 .most = most,
                 .goal = 1.2};
    found.details = {{"at_1_line_us", first.quantile_us(share)},
                     {"at_50_lines_us", fiftieth.quantile_us(share)}};
    into.add(std::move(found));
  };
  compare("checkout.add_p50", 0.50, 1.5);
  compare("checkout.add_p99", 0.99, 2);
}

// -- purchases ------------------------------------------------------------------------------------

/// Counts the log entries of a purchase. There is only one buyer, because several share entries.
void report_log_entries(const settings& all, const server& node, const shop& where, report& into) {
  purchase_series alone({.buyers = 1, .seconds = all.seconds});
  alone.measure(node, where);
  into.add({.name = "checkout.log_entries",
            .value = alone.each(&usage::log_entries),
            .unit = "entries",
            .most = log_entries_max,
            .details = alone.rate({}).details});
}

}  // namespace

void measure_checkout_purchases(const settings& all, report& into) {
  const work_directory place(all.directory);
  const server node(all, place.path());
  const shop where(node.http());
  wait_until_quiet(node);

  purchase_series carts({.seconds = all.seconds});
  std::vector<double> ceiling_per_s;
  for (int round = 0; round < all.rounds; ++round) {
    all.take_turn();
    if (!all.compares_programs) ceiling_per_s.push_back(measure_rocksdb(all, {}));
    carts.measure(node, where);
  }
  auto found = carts.rate("checkout.purchases");
  if (!ceiling_per_s.empty()) found.ceiling = median(ceiling_per_s) / carts.each(&usage::commits);
  into.add(std::move(found));
  carts.report_rows("checkout", into);

  all.take_turn();
  purchase_series mixed({.kind = purchase_kind::mixed_cart, .seconds = all.seconds});
  mixed.measure(node, where);
  into.add(mixed.rate("checkout.mixed_carts"));
  report_log_entries(all, node, where, into);
  into.note("A cart has 1 to 5 listings of one seller; a mixed one has a seller for each line.");
}

void measure_checkout_add(const settings& all, report& into) {
  const work_directory place(all.directory);
  const server node(all, place.path());
  const auto seller = sign_up_seller(node.http());
  report_adding(all, node.http(), publish_listings(node.http(), seller, {.listings = 50}), into);
}

}  // namespace resalehub::bench
