#include "app/backup/rebuild_commands.hpp"

#include "app/backup/backup_writer.hpp"
#include "app/backup/new_cluster.hpp"
#include "app/backup/trial_data.hpp"
#include "app/console.hpp"
#include "app/start_checks.hpp"
#include "app/stop_signals.hpp"
#include "cluster/node/health/other_clusters.hpp"
#include "cluster/node/node_settings.hpp"
#include "gateway/providers/payment_provider.hpp"

namespace resalehub {
namespace {

class row_filter final : public write_visitor {
 public:
  explicit row_filter(const std::optional<trial_rows>& removed) : removed_(removed) {}

  void put(family column_family, std::string_view key, std::string_view value) override {
    if (is_row_of_controller(column_family, key)) return;
    if (!removed_ || !removed_->contains(column_family, key, value))
      kept.put(column_family, key, value);
  }
  void erase(family column_family, std::string_view key) override {
    kept.erase(column_family, key);
  }
  void erase_range(family column_family, std::string_view from, std::string_view to) override {
    kept.erase_range(column_family, from, to);
  }

  write_list kept;

 private:
  const std::optional<trial_rows>& removed_;
};

std::string describe_next_steps(const std::string& old_files) {
  return "Start this node; further nodes join it with empty data folders. The old files are in " +
         old_files + ": delete them when all is well, because erasures do not reach them.";
}

/// Returns the description of the new cluster, unless the market is still served elsewhere.
result<started_backup> start_successor(stopped_market& market, const options& set,
                                       const backup_ports& ports) {
  TRY(source, market.start());
  TRY_VOID(check_market_is_not_served(node_options_of(set), market_id_of(source.cluster_secret),
                                      {.clock = ports.clock, .entropy = ports.entropy}));
  source.market.generation = next_generation(source, ports.clock.now());
  return source;
}

std::optional<problem> check_is_trial(const stopped_market& market, const payment_mode& recorded,
                                      const payment_mode& wanted) {
  if (recorded.is_live())
    return problem{code::invalid_transition,
                   "This market is live. The command would remove real orders and earnings."};
  if (!recorded.is_recorded() && find_payment_traces(market.first_node()).has_provider)
    return problem{code::invalid_transition,
                   "This market has payments at a provider, and their mode is not recorded yet. "
                   "Start the node once with the keys that made them."};
  if (recorded == wanted)
    return problem{code::invalid_transition,
                   "The market pays through " + wanted.text() +
                       " already. Set payments.provider and its keys to what it should use."};
  return std::nullopt;
}

}  // namespace

result<done> copy_market_rows(stopped_market& market, bool keeps_trade, state_store& state,
                              stop_signals& signals) {
  for (keys::partition_number p = 0; p < count_partitions(*market.start()); ++p) {
    std::optional<trial_rows> removed;
    if (!keeps_trade) removed.emplace(market, p);
    for (bool is_last = false; !is_last;) {
      if (!signals.pause({})) return problem{code::internal, "A signal has stopped the command."};
      TRY(part, market.read(p, 0, 0));
      row_filter filter{removed};
      check(visit(part.rows, filter), "the rows of a stopped node can be read");
      state.import_rows(filter.kept.bytes());
      is_last = part.is_last;
    }
  }
  market.close_stores();
  return done{};
}

result<cluster_seed> make_seed_without_trial(stopped_market& market, const payment_mode& wanted,
                                             const backup_ports& ports) {
  TRY(source, market.start());
  TRY_VOID(check_is_trial(market, source.market.payments, wanted));
  source.market.payments = wanted;
  source.market.generation = next_generation(source, ports.clock.now());
  auto restore = source.restore;
  // No refund or payout is left to compare, but a copy stays a copy.
  if (restore && !restore->is_isolated) restore->is_confirmed = true;
  if (restore) restore->is_reconciling.reset();
  const auto map = source.map.version > 0 ? source.map : partition_map::initial(source.partitions);
  const market_parts parts{source.chat_slots};
  const auto import_rows = [&market, &ports, map, parts](state_store& state) {
    auto imported = copy_market_rows(market, false, state, ports.signals);
    if (imported) undo_traces_of_trade(state, map, parts, ports.entropy);
    return imported;
  };
  return cluster_seed{.source = source, .restore = restore, .import_rows = import_rows};
}

int run_recover(const options& set, const std::vector<std::string>& others,
                const backup_ports& ports) {
  const auto market = stopped_market::open(set, others, ports.clock, ports.entropy);
  if (!market) return print_error(market.problem().detail, exit_refused);
  const auto successor = start_successor(**market, set, ports);
  if (!successor) return print_error(successor.problem().detail, exit_refused);
  const auto& source = *successor;
  const cluster_seed seed{.source = source,
                          .restore = restore_record{.moment = source.moment,
                                                    .restored_at = ports.clock.now(),
                                                    .source_cluster = source.cluster,
                                                    .is_isolated = true},
                          .import_rows = [&](state_store& state) {
                            return copy_market_rows(**market, true, state, ports.signals);
                          }};
  const auto old_files = replace_cluster(seed, "recovery", set, ports.entropy);
  if (!old_files) return print_error(old_files.problem().detail, exit_refused);
  return print("made a new cluster of one node from " + *set.data_dir + "\n" +
               describe_possible_loss(source.moment) + "\n" + describe_next_steps(*old_files) +
               " Never start a node of the old cluster again.\n" + std::string{copy_advice});
}

int run_go_live(const options& set, const std::vector<std::string>& others,
                const backup_ports& ports) {
  if (const auto keys = load_payment_provider(set); !keys)
    return print_error(keys.problem().detail);
  const auto market = stopped_market::open(set, others, ports.clock, ports.entropy);
  if (!market) return print_error(market.problem().detail, exit_refused);
  if (const auto alone = start_successor(**market, set, ports); !alone)
    return print_error(alone.problem().detail, exit_refused);
  const auto wanted = payment_mode_of(set);
  if (wanted.is_live()) {
    std::string faults;
    for (const auto& one : find_faults_of_services(set, ports.clock, ports.entropy))
      faults += "\n  " + one;
    if (!faults.empty()) return print_error("The market is not ready for live payments:" + faults);
  }
  auto seed = make_seed_without_trial(**market, wanted, ports);
  if (!seed) return print_error(seed.problem().detail, exit_refused);
  seed->source.market.is_mode_from_browser = false;
  const auto old_files = replace_cluster(*seed, "go-live", set, ports.entropy);
  if (!old_files) return print_error(old_files.problem().detail, exit_refused);
  return print("the market now pays through " + wanted.text() +
               "\nSettings, people, listings, conversations and imported orders and reviews are "
               "kept. Carts, offers, coupons, the trial's orders and reviews, campaigns, earnings, "
               "invoices, tax data and payout accounts are removed, and the items that the trial "
               "has sold are in stock again.\n" +
               describe_next_steps(*old_files));
}

}  // namespace resalehub
