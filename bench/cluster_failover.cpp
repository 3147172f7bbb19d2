// The benchmark `cluster.failover`: kills a leader many times, and measures the longest time
// between two acknowledged writes to a partition that it led.

#include <algorithm>
#include <set>
#include <span>
#include <stdexcept>

#include "bench/benchmarks.hpp"
#include "bench/chat_load.hpp"
#include "bench/local_nodes.hpp"

namespace resalehub::bench {
namespace {

constexpr std::size_t node_count = 3;
constexpr std::size_t rooms_watched = 8;
constexpr double before_kill_s = 0.5;
constexpr double after_kill_s = 1.5;  ///< the run also waits for the requests that are open then
constexpr double median_ms_max = 250;
constexpr double longest_ms_max = 1500;

/// Returns rooms that the node leads, in as many different partitions as possible.
std::vector<owned> rooms_led_by(const local_nodes& nodes, std::size_t leader,
                                const std::vector<owned>& rooms) {
  std::set<double> partitions;
  std::vector<owned> chosen, others;
  // A room is in its buyer's partition, and each buyer has one of the first 64 rooms.
  for (const auto& room : std::span{rooms}.first(128)) {
    const auto where = nodes.admin_response(leader, "/admin/where/" + room.id);
    if (where.find(R"("leader":")" + nodes.nodes()[leader].name + '"') == where.npos) continue;
    (partitions.insert(number_in(where, "partition")).second ? chosen : others).push_back(room);
  }
  chosen.insert(chosen.end(), others.begin(), others.end());
  if (chosen.empty()) throw std::runtime_error(nodes.nodes()[leader].name + " leads no room");
  chosen.resize(std::min(chosen.size(), rooms_watched));
  return chosen;
}

/// Writes to the rooms through the other nodes, kills the leader meanwhile, and measures the
/// longest gap.
class observed_kill {
 public:
  observed_kill(local_nodes& nodes, std::size_t killed, const std::vector<owned>& rooms)
      : nodes_(nodes), killed_(killed), rooms_(rooms), lines_(rooms.size()) {}

  double run_ms();
  std::uint64_t repeated() const { return repeated_; }

 private:
  struct line {
    std::int64_t acknowledged_ns = 0;
    std::int64_t longest_ns = 0;
  };

  void ask(const owned& room, std::string& out);
  void take(line& one, const reply& answer);

  local_nodes& nodes_;
  std::size_t killed_;
  const std::vector<owned>& rooms_;
  std::vector<line> lines_;
  std::int64_t kill_ns_ = 0;  ///< 0 after the kill
  std::uint64_t repeated_ = 0;
};

void observed_kill::ask(const owned& room, std::string& out) {
  if (kill_ns_ != 0 && now_ns() >= kill_ns_) {
    nodes_.kill(killed_);
    kill_ns_ = 0;
  }
  append(out, message_to(room));
}

void observed_kill::take(line& one, const reply& answer) {
  if (answer.status != 200) expect(answer, 201);
  const auto now = now_ns();
  if (one.acknowledged_ns != 0)
    one.longest_ns = std::max(one.longest_ns, now - one.acknowledged_ns);
  one.acknowledged_ns = now;
}

double observed_kill::run_ms() {
  kill_ns_ = now_ns() + static_cast<std::int64_t>(before_kill_s * 1e9);
  const auto run = run_load(
      nodes_.endpoints_without(killed_),
      {.connections = rooms_.size(), .measured_s = before_kill_s + after_kill_s},
      {.ask =
           [this](std::size_t which, std::string& out) {
             ask(rooms_[which], out);
             return true;
           },
       .take = [this](std::size_t which, const reply& answer) { take(lines_[which], answer); }});
  repeated_ = run.repeats;
  std::int64_t longest_ns = 0;
  for (const auto& one : lines_) longest_ns = std::max(longest_ns, one.longest_ns);
  return static_cast<double>(longest_ns) / 1e6;
}

double quantile(std::vector<double> values, double share) {
  std::sort(values.begin(), values.end());
  const auto last = static_cast<double>(values.size() - 1);
  return values[static_cast<std::size_t>(share * last + 0.5)];
}

}  // namespace

void measure_cluster_failover(const settings& all, report& into) {
  const work_directory place(all.directory);
  local_nodes nodes(all, place.path(), node_count);
  const chat_market market(nodes.endpoints().front());
  std::vector<double> gaps_ms, balanced_s;
  double repeated = 0;
  for (std::size_t kill = 0; kill < all.kills; ++kill) {
    all.take_turn();
    const auto killed = kill % node_count;
    const auto rooms = rooms_led_by(nodes, killed, market.rooms);
    observed_kill one(nodes, killed, rooms);
    gaps_ms.push_back(one.run_ms());
    repeated += static_cast<double>(one.repeated());
    const auto started = now_ns();
    nodes.start(killed);
    nodes.wait_until_ready(killed);
    nodes.wait_until_balanced();
    balanced_s.push_back(static_cast<double>(now_ns() - started) / 1e9);
  }
  into.add({.name = "cluster.failover_p50",
            .value = median(gaps_ms),
            .unit = "ms",
            .most = median_ms_max,
            .rounds = gaps_ms,
            .details = {{"kills", static_cast<double>(all.kills)},
                        {"repeated_writes", repeated},
                        {"back_and_even_s", median(balanced_s)}}});
  into.add({.name = "cluster.failover_p99", .value = quantile(gaps_ms, 0.99), .unit = "ms"});
  into.add({.name = "cluster.failover_max",
            .value = *std::max_element(gaps_ms.begin(), gaps_ms.end()),
            .unit = "ms",
            .most = longest_ms_max});
}

}  // namespace resalehub::bench
