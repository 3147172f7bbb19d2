// The benchmark `cluster.ban`: bans one person after another while three nodes are busy with chat
// messages, and measures the time from the request until all nodes refuse the person's cached
// token.

#include <bitset>

#include "bench/benchmarks.hpp"
#include "bench/chat_load.hpp"
#include "bench/local_nodes.hpp"

namespace resalehub::bench {
namespace {

constexpr std::size_t node_count = 3;
constexpr std::size_t ban_count = 300;
constexpr std::size_t connection_count = 64;
constexpr double p99_ms_max = 1000;

/// The first connections read the person's account, one at each node. The next one is the
/// moderator's. It posts chat messages between the bans, like all others.
class observed_bans {
 public:
  observed_bans(person moderator, std::vector<person> people, script load)
      : moderator_(std::move(moderator)), people_(std::move(people)), load_(std::move(load)) {}

  bool ask(std::size_t connection, std::string& out) {
    if (current() == people_.size()) return false;
    const auto& target = people_[current()];
    if (connection < node_count) {
      asked_about_[connection] = current();
      append(out, {.method = "GET", .path = "/v1/me", .token = target.token});
    } else if (connection == node_count && admitted_.all() && banned_ns_ == 0) {
      banned_ns_ = now_ns();
      append(out, {.method = "POST",
                   .path = "/v1/admin/users/" + target.id + "/ban",
                   .token = moderator_.token,
                   .body = R"({"reason":"spam","reference":"Terms, section 4"})"});
    } else {
      return load_.ask(connection, out);
    }
    return true;
  }

  void take(std::size_t connection, const reply& answer) {
    if (connection >= node_count) return expect(answer, answer.status == 200 ? 200 : 201);
    if (asked_about_[connection] != current()) return;
    if (answer.status != 401 || banned_ns_ == 0) expect(answer, 200);
    (answer.status == 200 ? admitted_ : refused_).set(connection);
    if (!refused_.all()) return;
    latency_.record(now_ns() - std::exchange(banned_ns_, 0));
    admitted_ = refused_ = {};
  }

  const latency_histogram& latency() const { return latency_; }

 private:
  std::size_t current() const { return latency_.count(); }

  person moderator_;
  std::vector<person> people_;
  script load_;
  std::array<std::size_t, node_count> asked_about_{};
  std::bitset<node_count> admitted_, refused_;
  std::int64_t banned_ns_ = 0;
  latency_histogram latency_;
};

}  // namespace

void measure_cluster_ban(const settings& all, report& into) {
  const work_directory place(all.directory);
  local_nodes nodes(all, place.path(), node_count);
  const auto& first = nodes.nodes().front();
  const chat_market market(first.http);
  chat_load load(market.rooms);
  const auto moderator = sign_up_staff(nodes.admin(), nodes.endpoints(), "moderator");
  observed_bans bans(moderator, sign_up(first.http, ban_count), load.requests());
  const auto run =
      run_load(nodes.endpoints(), {.connections = connection_count},
               {.ask = [&](std::size_t which, std::string& out) { return bans.ask(which, out); },
                .take = [&](std::size_t which, const reply& answer) { bans.take(which, answer); }});
  into.add({.name = "cluster.ban_p99",
            .value = bans.latency().quantile_us(0.99) / 1000,
            .unit = "ms",
            .most = p99_ms_max,
            .details = {{"bans", double{ban_count}},
                        {"p50_ms", bans.latency().quantile_us(0.5) / 1000},
                        {"requests_per_s", run.per_s()}}});
}

}  // namespace resalehub::bench
