// The workload "splits": an operator splits and merges partitions without a pause, at least once
// each, beside the other workloads of the run. Its own clients change the stock of listings. Checks
// that searches and lists over all partitions have each listing once; that the events of a listing
// reach its seller in order and with different ids; that every move ends; and that each stored row
// is then in the partition that owns its slot. Beside "resizing", the operator does nothing.

#include <set>

#include "actors/entity/row_key.hpp"
#include "actors/entity_kinds.hpp"
#include "actors/runtime/feed/event_scan.hpp"
#include "actors/runtime/host/slot_ownership.hpp"
#include "actors/runtime/row_slots.hpp"
#include "search/client.hpp"
#include "tests/simulation/workloads/client_workload.hpp"
#include "tests/simulation/workloads/workloads.hpp"

namespace resalehub::simulation {
namespace {

class split_workload final : public client_workload {
 public:
  explicit split_workload(simulated_cluster& cluster)
      : client_workload(cluster, {.name = "splits",
                                  .pause_ms = 50 * cluster.options().clients,
                                  .actions_max = 300 / cluster.options().clients}),
        faults_start_(cluster.time().now() + cluster.options().warmup_ms * millisecond_ns),
        faults_end_(faults_start_ + cluster.options().fault_phase_ms * millisecond_ns),
        versions_(cluster.options().clients) {}

  void start() override {
    client_workload::start();
    if (cluster_.options().has_resizing()) has_operator_finished_ = true;
    else cluster_.time().at(faults_start_, [this] { operate(); });
  }

  bool idle() const override { return has_operator_finished_ && client_workload::idle(); }

  void check() override {
    check_eventually("splits", delivery_limit_ns, [this] { return find_misplaced_row(); });
    for (std::uint32_t client = 0; client < versions_.size(); ++client)
      check_eventually("splits", delivery_limit_ns, [&] { return find_wrong_event(client); });
  }

 private:
  static constexpr std::size_t used_partitions_max = 4;

  // -- the operator -------------------------------------------------------------------------------

  void operate() {
    const auto map = cluster_.newest_map();
    const bool are_faults_over = cluster_.time().now() >= faults_end_;
    if (map.move) return operate_later();
    const std::size_t used = map.used_count();
    if (const auto before = std::exchange(used_partitions_, used); used != before) {
      (used > before ? has_split_ : has_merged_) = true;
      ++cluster_.counts()[used > before ? "completed splits" : "completed merges"];
    }
    has_operator_finished_ = are_faults_over && has_split_ && has_merged_;
    if (has_operator_finished_) return;
    const bool splits = used == 1 || !has_split_ ||
                        (has_merged_ && used < used_partitions_max && random_.chance(500'000));
    std::vector<keys::partition_number> candidates;
    for (keys::partition_number p = splits ? 0 : 1; p < map.ranges.size(); ++p)
      if (!map.ranges[p].empty()) candidates.push_back(p);
    const auto chosen = random_.one_of(candidates);
    controller::command what = controller::merge{chosen};
    if (splits) what = controller::split{chosen, map.ranges[chosen].size()};
    send(command_of<controller::command>(controller_id(), operator_caller, what, fresh_key()),
         [this](const client_response&) { operate_later(); });
  }

  void operate_later() {
    cluster_.time().after(random_.between(50, 700) * millisecond_ns, [this] { operate(); });
  }

  // -- the sellers --------------------------------------------------------------------------------

  user_id seller_of(std::uint32_t client) const {
    const auto name = std::to_string(client) + '/' + std::to_string(cluster_.options().seed);
    return {derive_slot(name), derive_ulid("moved seller", name)};
  }
  listing_id listing_of(std::uint32_t client) const {
    const auto seller = seller_of(client);
    return {seller.slot, seller.unique};
  }

  /// Each command adds one version to the listing, and one public event.
  void act(std::uint32_t client) override {
    const auto seller = seller_of(client);
    listing::command what = listing::adjust_stock{{1, {}, {}}};
    if (versions_[client] == 0)
      what =
          listing::create{{{"Crate", "", "splits", listing::condition::good, money{1000, euro}}, 1},
                          {seller, true}};
    if (versions_[client] == 1) what = listing::publish{};
    list_everywhere();
    send(
        command_of<listing::command>(listing_of(client), seller, what, fresh_key()),
        [this, client](const client_response& response) {
          if (!response || !*response || (*response)->version != ++versions_[client])
            report_violation("splits",
                             "a change was lost or repeated; it was " + describe_outcome(response));
          schedule_next(client);
        },
        setup_retries);
  }

  /// A fault can make a list outdated, so it needs only the listings from before the faults.
  /// Another node may show a listing up to a second later than the first one.
  void list_everywhere() {
    const bool is_search = random_.chance(500'000);
    scan request;
    if (is_search) {
      request = search::make_scan(
          {.criteria = {.category = "splits"}, .limit = all_rows, .with_json = false});
      request.accepts_followers =
          !cluster_.options().has_regions() && cluster_.options().seed % 2 == 1;
    } else {
      request.index = search::documents_index;
      request.limit = all_rows;
    }
    std::set<std::uint32_t> required;
    for (const auto& [client, at] : listed_before_faults_)
      if (at + second_ns <= cluster_.time().now()) required.insert(client);
    list(request, [this, is_search, required](const client_rows& rows) {
      if (!rows || !*rows) return;
      std::multiset<listing_id> found;
      if (is_search) {
        const auto merged = search::merge_results(*rows, all_rows);
        for (const auto& hit : merged->hits) found.insert(hit.id);
      } else {
        for (const auto& row : **rows) found.insert(*row_key::id_at_end<listing_id>(row.key));
      }
      for (std::uint32_t client = 0; client < versions_.size(); ++client) {
        const auto times = found.count(listing_of(client));
        if (times > 1 || times < required.count(client))
          report_violation("splits", "a list has a listing " + std::to_string(times) + " times");
        if (times == 1 && cluster_.time().now() < faults_start_)
          listed_before_faults_.try_emplace(client, cluster_.time().now());
      }
    });
  }

  // -- the final checks ---------------------------------------------------------------------------

  std::string find_wrong_event(std::uint32_t client) {
    const auto seller = seller_of(client);
    const event_range all{account_events_index(seller), seller.slot, 0, all_rows};
    std::set<event_id> ids;
    for (const auto& event : events_in_rows(all, rows_of(1, make_event_scan(all)))) {
      if (!ids.insert(event_id_of(event)).second) return "two events have the same id";
      if (event.version != ids.size()) return "the events of a listing are out of order";
    }
    return ids.size() == versions_[client] ? "" : "an event of a listing is missing";
  }

  std::string find_misplaced_row() {
    const auto map = cluster_.newest_map();
    std::string found = map.move ? "a move does not end" : "";
    for (machine_number number = 1; number <= cluster_.machines(); ++number)
      cluster_.read_state(cluster_.at(number), [&](const state_store& store) {
        for (keys::partition_number p = 0; p < map.ranges.size() && found.empty(); ++p)
          if (!store.members(p).empty()) found = check_replica(store, p, map.ranges[p]);
      });
    return found;
  }

  std::string check_replica(const state_store& store, keys::partition_number partition,
                            slot_range slots) const {
    const auto name = "partition " + std::to_string(partition);
    const auto owned = read_slot_ownership(store, partition, cluster_.options().partitions);
    if (owned.slots != slots || owned.phase != move_phase::none)
      return name + " differs from the map";
    std::string found;
    const auto prefix = keys::partition_prefix(partition);
    for (int number = 0; number < family_count; ++number) {
      const auto column_family = static_cast<family>(number);
      store.scan({column_family, prefix, keys::prefix_end_key(prefix)},
                 [&](std::string_view key, std::string_view value) {
                   const auto slot = slot_of_row(find_index_rule, column_family, key, value);
                   if (slot && !slots.contains(*slot))
                     found = name + " has a row of slot " + std::to_string(*slot);
                   if (!slot && !may_stay(key.substr(prefix.size())))
                     found = name + " has an index that row_slots.cpp lacks";
                   return found.empty();
                 });
    }
    return found;
  }

  /// "values" is the index of the simulator's registers, which no workload lists.
  static bool may_stay(std::string_view index) {
    return std::ranges::any_of(std::array{"feed", "audit/", "figures", "erasure_marker",
                                          "slot_ownership", "delivery_marks", "values"},
                               [&](const char* start) { return index.starts_with(start); });
  }

  const virtual_ns faults_start_, faults_end_;
  std::size_t used_partitions_ = cluster_.options().partitions;  ///< those that have slots
  bool has_split_ = false, has_merged_ = false, has_operator_finished_ = false;
  std::vector<std::uint64_t> versions_;                       ///< of each client's listing
  std::map<std::uint32_t, virtual_ns> listed_before_faults_;  ///< when a list first had each
};

}  // namespace

std::unique_ptr<workload> make_split_workload(simulated_cluster& cluster) {
  return std::make_unique<split_workload>(cluster);
}

}  // namespace resalehub::simulation
