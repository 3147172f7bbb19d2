// The benchmark `auction`: 200 people bid on one item, each on a connection of their own, while
// 1,000 connections watch its price. The ceiling is the rate of `hot` on the same server. A bid
// that higher ones overtake on the way is refused as too low, and does not count.

#include <algorithm>

#include <nlohmann/json.hpp>
#include "bench/benchmarks.hpp"
#include "bench/market_settings.hpp"
#include "bench/test_data.hpp"
#include "bench/websocket.hpp"

namespace resalehub::bench {
namespace {

constexpr std::size_t bidder_count = 200;
constexpr std::size_t watcher_count = 1'000;
constexpr std::size_t largest_step = 10'000;
constexpr double bids_per_second_of_measuring = 2'000;
constexpr double floor_ratio = 0.5;
constexpr double last_price_ms_max = 250;

struct measured_bids {
  std::vector<double> per_s, last_price_ms;
  latency_histogram latency;
  usage before, after;
  std::uint64_t answers = 0, accepted = 0;
};

std::string start_auction(const endpoint& to, const person& seller) {
  auto listing = publish_listings(to, seller, {.listings = 1, .quantity = 1}).front();
  send_accepted(to, {.method = "PUT",
                     .path = "/v1/listings/" + listing + "/auction",
                     .token = seller.token,
                     .body = R"({"duration_s":86400})"});
  return listing;
}

void measure_round(const server& node, const std::string& listing,
                   const std::vector<person>& bidders, std::size_t count, measured_bids& into) {
  std::size_t sent = 0, accepted = 0;
  std::int64_t last_accepted_ns = 0;
  const auto page = send_once(node.http(), {.method = "GET", .path = "/v1/listings/" + listing});
  const auto seen = nlohmann::json::parse(page.substr(page.find("\r\n\r\n"))).at("version").dump();
  const auto next_bid_of = [&](const person& bidder) {
    return request{.method = "POST",
                   .path = "/v1/listings/" + listing + "/bids",
                   .token = bidder.token,
                   .body = R"({"maximum":{"currency":"EUR","amount":)" +
                           std::to_string(++sent * largest_step) + R"(},"listing_version":)" +
                           seen + "}"};
  };
  // A person's first bid takes several steps, so in the crowd it would always be overtaken. Like
  // the checkouts of `hot`, these bids come before the measurement.
  for (const auto& one : bidders) send_accepted(node.http(), next_bid_of(one));
  const auto watchers = subscribe_to_listing(node.http(), listing, watcher_count);
  const auto bid = [&](std::size_t connection, std::string& out) {
    if (sent == bidders.size() + count) return false;
    append(out, next_bid_of(bidders[connection]));
    return true;
  };
  const auto take = [&](std::size_t, const reply& answer) {
    if (answer.status == 409 && text_in(answer.body, "code") == "price_changed") return;
    expect(answer, 200);
    ++accepted;
    last_accepted_ns = now_ns();
  };
  into.before += usage_of(node);
  const auto run = run_load(node.http(), {.connections = bidders.size()}, {bid, take});
  // Only the message with the last price has this count. The time includes reading all before it.
  const auto all_bids = R"("bids":)" + std::to_string(bidders.size() + accepted) + ",";
  for (const auto& one : watchers) one.receive_until(all_bids);
  into.last_price_ms.push_back(static_cast<double>(now_ns() - last_accepted_ns) / 1e6);
  into.after += usage_of(node);
  into.per_s.push_back(static_cast<double>(accepted) / run.seconds);
  into.latency.add(run.latency);
  into.answers += run.all_answers;
  into.accepted += accepted;
}

}  // namespace

void measure_auction(const settings& all, report& into) {
  const work_directory place(all.directory);
  const server node(all, place.path(), {"limits.websocket_ticket_ms=600000"});
  const auto& http = node.http();
  change_settings(node, R"({"auctions":{}})");
  const auto seller = sign_up_seller(http);
  const auto count = static_cast<std::size_t>(all.seconds * bids_per_second_of_measuring);

  std::vector<double> hot_per_s;
  measured_bids bids;
  for (int round = 0; round < all.rounds; ++round) {
    all.take_turn();
    const unpaid_checkouts hot(http, count, publish_listings(http, seller, {.listings = 1}));
    wait_until_quiet(node);
    hot_per_s.push_back(reserve_all(http, hot.checkouts).per_s());
    hot.cancel_all(http);
    // A newcomer may bid in only a few auctions at a time.
    const auto bidders = sign_up(http, bidder_count);
    wait_until_quiet(node);
    measure_round(node, start_auction(http, seller), bidders, count, bids);
  }
  auto rate = median_figure("auction.bids", bids.per_s, "bids/s");
  rate.ceiling = median(hot_per_s);
  rate.floor = floor_ratio;
  rate.details.emplace_back("accepted_share",
                            static_cast<double>(bids.accepted) / static_cast<double>(bids.answers));
  add_latency(rate, bids.latency);
  add_costs(rate, bids.before, bids.after, bids.answers);
  into.add(std::move(rate));
  into.add({.name = "auction.last_price",
            .value = std::ranges::max(bids.last_price_ms),
            .unit = "ms",
            .most = last_price_ms_max,
            .details = {{"median_ms", median(bids.last_price_ms)}}});
}

}  // namespace resalehub::bench
