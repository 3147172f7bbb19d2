// The benchmark `cluster.mixed` sends all kinds of requests together, as fast as three nodes
// answer.

#include <algorithm>

#include "bench/benchmarks.hpp"
#include "bench/browsed_market.hpp"
#include "bench/chat_load.hpp"
#include "bench/local_nodes.hpp"
#include "bench/shoppers.hpp"

namespace resalehub::bench {
namespace {

/// People who each sell one listing, whose title has four of sixteen words.
class busy_market {
 public:
  explicit busy_market(const endpoint& to)
      : people_(sign_up_sellers(to, people_count)),
        listings_(publish_listings(to, people_, {.listings = people_count})) {
    send_all(to, {.count = people_count,
                  .at =
                      [&](std::size_t n) {
                        return request{.method = "PATCH",
                                       .path = "/v1/listings/" + listings_[n],
                                       .token = people_[n].token,
                                       .body = R"({"description":"Used.","title":")" +
                                               words(4, ' ') + R"("})"};
                      },
                  .take = [](std::size_t, const reply& answer) { expect(answer, 200); }});
  }

  request read() {
    return {.method = "GET", .path = "/v1/listings/" + listings_[random_() % people_count]};
  }
  request search() { return {.method = "GET", .path = "/v1/search?limit=10&q=" + words(2, '+')}; }
  /// The buyers take turns, because a person cannot pay for one listing twice at once.
  request purchase() {
    const auto buyer = purchases_ % people_count;
    const auto distance = 1 + purchases_++ / people_count % (people_count - 1);
    return purchase_at_once(people_[buyer], listings_[(buyer + distance) % people_count]);
  }

 private:
  static constexpr std::size_t people_count = 300;

  std::string words(std::size_t count, char between) {
    std::array all{"red",  "blue", "green", "small", "large", "old",  "new",  "bike",
                   "lamp", "coat", "chair", "table", "phone", "book", "shoe", "clock"};
    std::ranges::shuffle(all, random_);
    std::string text = all.front();
    for (std::size_t n = 1; n < count; ++n) (text += between) += all.at(n);
    return text;
  }

  std::mt19937 random_{1};
  std::size_t purchases_ = 0;
  std::vector<person> people_;
  std::vector<std::string> listings_;
};

}  // namespace

void measure_cluster_mixed(const settings& all, report& into) {
  const work_directory place(all.directory);
  const local_nodes nodes(all, place.path(), 3);
  busy_market market(nodes.endpoints().front());
  const chat_market chat(nodes.endpoints().front());
  std::mt19937 random{1};
  const auto next = [&] {
    const auto percent = random() % 100;
    if (percent < 55) return market.read();
    if (percent < 85) return market.search();
    return percent < 95 ? message_to(chat.rooms[random() % chat.rooms.size()]) : market.purchase();
  };
  const auto mixed = repeat_requests([&](std::string& out) { append(out, next()); });
  std::vector<double> per_s;
  latency_histogram latency;
  for (int round = 0; round < all.rounds; ++round) {
    wait_until_quiet(nodes);
    all.take_turn();
    const auto run = run_load(
        nodes.endpoints(),
        {.connections = 64, .warm_up_s = all.seconds / 5, .measured_s = all.seconds}, mixed);
    per_s.push_back(run.per_s());
    latency.add(run.latency);
  }
  auto found = median_figure("cluster.mixed", per_s, "requests/s");
  add_latency(found, latency);
  into.add(std::move(found));
  into.note("55 % reads, 30 % searches, 10 % chat messages and 5 % purchases in one request.");
}

}  // namespace resalehub::bench
