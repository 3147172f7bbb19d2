// The workload "search_aids": owners compete to load and remove places, and nodes store tallies of
// missed searches. Checks that a country in use has exactly the rows of its load, that all other
// loads are erased in the end, and that repeated tallies count nothing twice.

#include "actors/entity/row_key.hpp"
#include "actors/market/gazetteer.hpp"
#include "actors/market/missed_searches.hpp"
#include "tests/simulation/workloads/client_workload.hpp"
#include "tests/simulation/workloads/workloads.hpp"

namespace resalehub::simulation {
namespace {

class search_aids_workload final : public client_workload {
 public:
  explicit search_aids_workload(simulated_cluster& cluster)
      : client_workload(cluster, {.name = "search_aids", .pause_ms = 1000, .actions_max = 20}) {}

  void check() override {
    // A new load ends the one that a client has left unfinished.
    const auto last = response_of(1, to_gazetteer(gazetteer::start_load{{.country = "ZZ"}}));
    if (!last || !*last) return report_violation("places", "a load was " + describe_outcome(last));
    const auto loads = decode_packed<gazetteer::started_load>((*last)->bytes).value().load;
    check_eventually("places", delivery_limit_ns, [&] { return find_wrong_load(loads); });
    check_tallies();
  }

 private:
  static constexpr std::uint64_t rows_per_command = 60;

  struct sent_tally {
    std::uint64_t count = 0;
    bool is_certain = true;  ///< every command was acknowledged, so none is still on its way
  };

  void act(std::uint32_t client) override {
    const std::string country = random_.chance(500'000) ? "DE" : "AT";
    if (random_.chance(400'000)) return store_tally(client);
    if (random_.chance(700'000)) return load(client, country);
    send(to_gazetteer(gazetteer::remove_country{country}),
         [this, client](const client_response&) { schedule_next(client); });
  }

  // -- places: the `towns` of a load are the number of its rows -----------------------------------

  void load(std::uint32_t client, const std::string& country) {
    const auto rows = rows_per_command * (1 + random_.below(4));
    send(to_gazetteer(gazetteer::start_load{{.country = country, .towns = rows}}),
         [this, client, rows](const client_response& response) {
           if (!response || !*response) return schedule_next(client);
           const auto started = decode_packed<gazetteer::started_load>((*response)->bytes).value();
           continue_load(client, started.load, rows);
         });
  }

  void continue_load(std::uint32_t client, std::uint64_t load, std::uint64_t missing) {
    if (missing == 0)
      return send(to_gazetteer(gazetteer::finish_load{load}),
                  [this, client](const client_response&) { schedule_next(client); });
    gazetteer::add_rows part{.load = load, .rows = {}};
    while (part.rows.size() < rows_per_command)
      part.rows.push_back({std::to_string(missing--), "town"});
    send(to_gazetteer(part), [this, client, load, missing](const client_response& response) {
      if (response && *response) continue_load(client, load, missing);
      else schedule_next(client);
    });
  }

  std::string find_wrong_load(std::uint64_t loads) {
    const auto machine = static_cast<machine_number>(1 + random_.below(cluster_.machines()));
    const auto found = response_of(
        machine, query_of<gazetteer::query>(places_, gateway_caller, gazetteer::read_countries{}));
    if (!found || !*found) return "the countries cannot be read";
    const auto in_use = decode_packed<gazetteer::country_list>((*found)->bytes).value().countries;
    for (std::uint64_t load = 1; load <= loads; ++load) {
      const auto country = std::ranges::find(in_use, load, &gazetteer::loaded_country::load);
      const auto expected = country != in_use.end() ? country->summary.towns : 0;
      const auto rows = rows_of(
          machine,
          {.index = gazetteer::rows_index(places_, load), .limit = all_rows, .slot = places_.slot});
      if (rows.size() != expected)
        return "load " + std::to_string(load) + " has " + std::to_string(rows.size()) +
               " rows instead of " + std::to_string(expected);
    }
    return {};
  }

  template <class Command>
  request_envelope to_gazetteer(const Command& command) {
    return command_of<gazetteer::command>(places_, operator_caller, command, fresh_key());
  }

  // -- missed searches: each client is a node with one tally --------------------------------------

  void store_tally(std::uint32_t client) {
    const missed_searches::store_tally tally{client, {{"pram", ++tallies_[client].count}}};
    send(command_of<missed_searches::command>(missed_, gateway_caller, tally, fresh_key()),
         [this, client](const client_response& response) {
           if (!response || !*response) tallies_[client].is_certain = false;
           schedule_next(client);
         });
  }

  void check_tallies() {
    std::map<std::uint64_t, std::uint64_t> stored;
    for (const auto& row : rows_of(1, {.index = std::string{missed_searches::tallies_index},
                                      .limit = all_rows,
                                      .slot = missed_.slot}))
      stored[row_key::leading_number(row.key).value()] +=
          decode_packed<missed_searches::search_counts>(row.value).value().at("pram");
    for (const auto& [client, sent] : tallies_)
      if (stored[client] > sent.count || (sent.is_certain && stored[client] < sent.count))
        report_violation("missed searches", std::to_string(sent.count) +
                                                " searches are stored as " +
                                                std::to_string(stored[client]));
  }

  const gazetteer::gazetteer_id places_ = gazetteer::derive_id({});
  const missed_searches::missed_searches_id missed_ = missed_searches::derive_id({});
  std::map<std::uint32_t, sent_tally> tallies_;  ///< by client
};

}  // namespace

std::unique_ptr<workload> make_search_aids_workload(simulated_cluster& cluster) {
  return std::make_unique<search_aids_workload>(cluster);
}

}  // namespace resalehub::simulation
