// The workload "watchers": sellers change the price and stock of listings, while clients of all
// nodes subscribe to them and read their quotes without a proof. Checks that a quote whose
// leadership is confirmed has every acknowledged change ("quotes"), and that a subscriber gets each
// change or is notified of a loss ("pushes").

#include <map>
#include <set>

#include "actors/catalog/listing/listing.hpp"
#include "actors/entity/channels.hpp"
#include "tests/simulation/workloads/client_workload.hpp"
#include "tests/simulation/workloads/workloads.hpp"

namespace resalehub::simulation {
namespace {

class watcher_workload final : public client_workload {
 public:
  explicit watcher_workload(simulated_cluster& cluster)
      : client_workload(cluster, {.name = "watchers", .pause_ms = 500, .actions_max = 150}) {
    for (const auto* name : {"one", "two", "three"}) {
      const user_id seller{static_cast<slot_number>(random_.below(slots_max)),
                           derive_ulid("watched seller", name)};
      listings_.push_back({.seller = seller, .id = {seller.slot, derive_ulid("watched", name)}});
    }
  }

  void start() override {
    constexpr retry_policy until_done{.timeout_ms = 300'000};
    for (auto& one : listings_) {
      const listing::create what{
          {{"A thing", "", "watched", listing::condition::good, money{100, euro}}, 3},
          {one.seller, true}};
      send(
          command_to(one, what),
          [this, &one, until_done](const client_response&) {
            send(
                command_to(one, listing::publish{}),
                [this](const client_response& response) {
                  if (response && *response && ++published_ == listings_.size())
                    client_workload::start();
                },
                until_done);
          },
          until_done);
    }
  }

  void check() override {
    if (published_ < listings_.size()) return report_violation("L2", "a listing is not published");
    check_eventually("pushes", 10 * second_ns, [this] {
      for (const auto& one : listings_)
        for (const auto& [machine, watcher] : one.watchers) {
          if (!is_running(machine, *watcher)) continue;
          ++cluster_.counts()["subscriptions checked"];
          for (auto version = watcher->read + 1; version <= one.acknowledged; ++version)
            if (!watcher->pushed.contains(version))
              return "machine " + std::to_string(machine) + " has missed version " +
                     std::to_string(version) + " of " + to_text(one.id);
        }
      return std::string();
    });
  }

 private:
  struct subscription {
    std::uint64_t generation;  ///< of the machine's process
    std::uint64_t read = 0;    ///< the version that it has read at its start or after a loss
    std::set<std::uint64_t> pushed = {};
  };
  struct watched_listing {
    user_id seller;
    listing_id id;
    std::uint64_t acknowledged = 0;  ///< the highest version
    std::map<machine_number, std::shared_ptr<subscription>> watchers = {};
  };

  request_envelope command_to(const watched_listing& one, listing::command what) {
    return command_of<listing::command>(one.id, one.seller, std::move(what), fresh_key());
  }
  static request_envelope quote_of(const watched_listing& one) {
    return query_of<listing::query>(one.id, one.seller, listing::read_quote{});
  }

  void act(std::uint32_t client) override {
    auto& one = listings_[random_.below(listings_.size())];
    change_subscription(one, static_cast<machine_number>(1 + random_.below(cluster_.machines())));
    listing::edit edit;
    edit.body.set(&listing::details::price, money{random_.between(100, 1'000'000), euro});
    const listing::adjust_stock more{{.delta = 1}};
    send(random_.chance(500'000) ? command_to(one, edit) : command_to(one, more),
         [this, client, &one](const client_response& response) {
           if (response && *response)
             one.acknowledged = std::max(one.acknowledged, (*response)->version);
           for (machine_number at = 1; at <= cluster_.machines(); ++at) read_early(one, at);
           schedule_next(client);
         });
  }

  /// Reads as gateway/routing/early_reads.hpp does, and confirms in one of its two ways.
  void read_early(const watched_listing& one, machine_number at) {
    auto query = quote_of(one);
    query.needs_proof = false;
    query.deadline = cluster_.steady_at(at) + milliseconds{20'000};
    cluster_.send(at, query, [this, &one, wanted = one.acknowledged](const client_response& early) {
      if (!early || !*early || (*early)->version >= wanted) return;
      ++cluster_.counts()["quotes of deposed leaders"];
      const auto leadership = (*early)->leadership;
      auto proof = quote_of(one);
      const bool is_conditional = random_.chance(500'000);
      if (is_conditional) proof.expected_leadership = leadership;
      send(proof, [=, this](const client_response& proved) {
        if (proved && *proved && (is_conditional || (*proved)->leadership == leadership))
          report_violation(
              "quotes", "a quote before version " + std::to_string(wanted) + " counts as current");
      });
    });
  }

  bool is_running(machine_number at, const subscription& watcher) {
    return cluster_.is_up(at) && cluster_.at(at).generation == watcher.generation;
  }

  void change_subscription(watched_listing& one, machine_number at) {
    if (!cluster_.is_up(at)) return;
    auto& node = *cluster_.at(at).running;
    auto& watcher = one.watchers[at];
    if (watcher && is_running(at, *watcher)) {
      if (!random_.chance(100'000)) return;
      node.actors().broadcast().stop_listening(listing_channel(one.id));
      one.watchers.erase(at);
      return;
    }
    watcher = std::make_shared<subscription>(subscription{cluster_.at(at).generation});
    node.actors().broadcast().listen(listing_channel(one.id),
                                     [this, &one, watcher] { catch_up(one, watcher); });
    if (!followed_processes_.emplace(at, watcher->generation).second) return;
    node.watchers.on_push = [this, at, of_others = node.watchers.on_push](const push& change) {
      of_others(change);
      for (auto& each : listings_)
        if (each.watchers.contains(at) && change.channel == listing_channel(each.id))
          each.watchers[at]->pushed.insert(change.sequence);
    };
    node.watchers.on_loss = [this, at] {
      for (auto& each : listings_)
        if (each.watchers.contains(at)) catch_up(each, each.watchers[at]);
    };
  }

  void catch_up(const watched_listing& one, const std::shared_ptr<subscription>& watcher) {
    send(quote_of(one),
         [watcher](const client_response& response) {
           if (response && *response) watcher->read = std::max(watcher->read, (*response)->version);
         },
         {.timeout_ms = 300'000});
  }

  std::vector<watched_listing> listings_;
  std::set<std::pair<machine_number, std::uint64_t>> followed_processes_;
  std::size_t published_ = 0;
};

}  // namespace

std::unique_ptr<workload> make_watcher_workload(simulated_cluster& cluster) {
  return std::make_unique<watcher_workload>(cluster);
}

}  // namespace resalehub::simulation
