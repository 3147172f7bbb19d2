// The benchmark `search.visible`: the time from the acknowledgement of a change to the first search
// that finds it, at 200 changes a second. The searches have no commit token.

#include <algorithm>
#include <chrono>
#include <future>
#include <stdexcept>
#include <thread>
#include <utility>

#include "bench/benchmarks.hpp"
#include "bench/test_data.hpp"

namespace resalehub::bench {
namespace {

constexpr std::size_t seller_count = 64;
constexpr std::uint64_t listings_max = 5'000;
constexpr std::size_t editors = 4;
constexpr std::chrono::nanoseconds between_changes = std::chrono::milliseconds{5};
constexpr std::int64_t time_limit_ns = 10'000'000'000;
constexpr double p99_ms_max = 10;

struct edited_listings {
  endpoint http;
  std::vector<person> sellers;
  std::vector<std::string> ids;
};

/// Makes the changes with the numbers from `first` on. Each gives a listing a new word as its
/// title.
latency_histogram change_and_search(const edited_listings& listings, std::size_t first,
                                    std::size_t count) {
  latency_histogram latency;
  const auto begin = std::chrono::steady_clock::now();
  std::int64_t acknowledged_ns = 0;
  const auto word = [&] { return "x" + std::to_string(first + latency.count()) + "x"; };
  const auto ask = [&](std::size_t, std::string& out) {
    if (latency.count() == count) return false;
    if (acknowledged_ns != 0) {
      if (now_ns() - acknowledged_ns > time_limit_ns)
        throw std::runtime_error("a change is not found");
      append(out, {.method = "GET", .path = "/v1/search?q=" + word()});
      return true;
    }
    std::this_thread::sleep_until(begin + latency.count() * editors * between_changes);
    const auto which = (first + latency.count()) % listings.ids.size();
    append(out, {.method = "PATCH",
                 .path = "/v1/listings/" + listings.ids[which],
                 .token = listings.sellers[which % seller_count].token,
                 .body = R"({"title":")" + word() + R"("})"});
    return true;
  };
  const auto take = [&](std::size_t, const reply& answer) {
    expect(answer, 200);
    // A count of hits would not do, because the words of earlier changes match approximately.
    if (acknowledged_ns == 0) acknowledged_ns = now_ns();
    else if (answer.body.find(R"("title":")" + word() + '"') != answer.body.npos)
      latency.record(now_ns() - std::exchange(acknowledged_ns, 0));
  };
  run_load(listings.http, {}, {.ask = ask, .take = take});
  return latency;
}

}  // namespace

void measure_search_visible(const settings& all, report& into) {
  const work_directory place(all.directory);
  const server node(all, place.path());
  edited_listings listings{.http = node.http(),
                           .sellers = sign_up_sellers(node.http(), seller_count)};
  listings.ids = publish_listings(node.http(), listings.sellers,
                                  {.listings = std::min(all.listings, listings_max)});
  wait_until_quiet(node);

  const auto each = static_cast<std::size_t>(std::chrono::duration<double>(all.seconds) /
                                             (editors * between_changes)) +
                    1;
  std::size_t changes = 0;
  latency_histogram latency;
  std::vector<double> p50_ms;
  for (int round = 0; round < all.rounds; ++round) {
    all.take_turn();
    std::vector<std::future<latency_histogram>> running;
    for (std::size_t i = 0; i < editors; ++i, changes += each) {
      running.push_back(
          std::async(std::launch::async, change_and_search, std::cref(listings), changes, each));
      std::this_thread::sleep_for(between_changes);
    }
    latency_histogram of_round;
    for (auto& one : running) of_round.add(one.get());
    p50_ms.push_back(of_round.quantile_us(0.5) / 1000);
    latency.add(of_round);
  }
  into.add(median_figure("search.visible_p50", p50_ms, "ms"));
  into.add({.name = "search.visible_p99",
            .value = latency.quantile_us(0.99) / 1000,
            .unit = "ms",
            .most = p99_ms_max,
            .details = {{"changes", static_cast<double>(changes)}}});
}

}  // namespace resalehub::bench
