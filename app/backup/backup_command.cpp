#include "app/backup/backup_command.hpp"

#include "actors/accounts/deletion.hpp"
#include "actors/runtime/stored_rows.hpp"
#include "app/backup/new_cluster.hpp"
#include "app/backup/rehearsal.hpp"
#include "app/backup/running_market.hpp"
#include "app/backup/stopped_market.hpp"
#include "app/console.hpp"
#include "app/stop_signals.hpp"
#include "cluster/node/node_settings.hpp"

namespace resalehub {
namespace {

/// Scripts rely on the three columns of the short form.
std::string describe_backups(const backup_catalog& backups, bool is_long = false) {
  text_row head{"MOMENT", "BYTES", "ADDED"};
  if (is_long) head.insert(head.end(), {"KIND", "TAKEN", "WRITER"});
  std::vector<text_row> rows;
  for (const auto& one : backups) {
    rows.push_back({to_rfc3339(one.moment), std::to_string(one.bytes),
                    std::to_string(one.added_bytes), one.is_full ? "full" : "changes",
                    one.due ? "scheduled" : "manually",
                    one.writer.empty() ? "unknown" : one.writer});
    rows.back().resize(head.size());
  }
  return format_table(head, rows);
}

class backup_command {
 public:
  backup_command(backup_store& store, const backup_options& wanted, const options& set,
                 const backup_ports& ports)
      : store_(store), wanted_(wanted), options_(set), ports_(ports) {}

  /// Returns the text to print.
  result<std::string> run();

 private:
  result<backup_summary> create();
  result<std::string> restore(const backup_location& location,
                              const std::vector<backup_manifest>& chain);
  result<write_list> make_later_erasures(const backup_location& location,
                                         const backup_manifest& newest,
                                         const std::vector<backup_manifest>& restored);

  backup_store& store_;
  const backup_options& wanted_;
  const options& options_;
  const backup_ports ports_;
};

result<std::string> backup_command::run() {
  if (wanted_.chosen == backup_subcommand::create) {
    TRY(made, create());
    if (made.older_than) print_error(describe_rollback(*made.older_than));
    return describe_backups({made});
  }
  if (wanted_.chosen == backup_subcommand::rehearse)
    return rehearse_restore(store_, options_, ports_, wanted_.is_gentle);
  TRY(location, backup_location::open(store_));
  if (const auto& missing = location.missing_catalog()) {
    if (location.catalog().empty()) return *missing;
    const auto text =
        missing->detail + " The backups were found without it; the next one writes it.";
    if (wanted_.chosen == backup_subcommand::verify) return problem{missing->code, text};
    print_error(text);
  }
  if (const auto newer = find_recent_rollback(location.catalog()))
    print_error(describe_rollback(*newer));
  if (wanted_.chosen == backup_subcommand::list)
    return describe_backups(location.catalog(), wanted_.is_long);

  const auto* chosen = find_backup_at(location.catalog(), wanted_.at);
  if (chosen == nullptr) return problem{code::not_found, "No backup is that old."};
  TRY(manifest, location.load_manifest(chosen->manifest));
  TRY(chain, location.load_chain(manifest));
  if (wanted_.chosen == backup_subcommand::restore) return restore(location, chain);
  TRY_VOID(location.read_chunks(chain, [](std::string_view) {}));
  return "the backup of " + to_rfc3339(chosen->moment) + " is complete and undamaged";
}

result<backup_summary> backup_command::create() {
  const backup_plan plan{
      .full_interval = wanted_.full ? milliseconds{0} : *options_.backup_full_interval_ms,
      .thin = [this](const backup_catalog& all) -> std::optional<backup_catalog> {
        if (wanted_.keep == 0) return std::nullopt;
        return thin_manual_backups(all, wanted_.keep);
      }};
  if (!wanted_.stopped)
    return back_up_running_market(
        options_, options_, host_and_port(*options_.admin_address, options_.admin_port), plan,
        {.clock = ports_.clock,
         .entropy = ports_.entropy,
         .pause = [this](milliseconds time) { return ports_.signals.pause(time); },
         .on_retry = [](const std::string& why) { print_error("starting again: " + why); }});

  TRY(market, stopped_market::open(options_, wanted_.other_folders, ports_.clock, ports_.entropy));
  auto made = write_backup(*market, store_, plan);
  if (made) print_error(describe_possible_loss(made->moment));
  return made;
}

result<std::string> backup_command::restore(const backup_location& location,
                                            const std::vector<backup_manifest>& chain) {
  auto source = chain.back().source;
  if (source.format < oldest_data_format || source.format > data_format)
    return problem{code::internal, "Restore the backup with the version that created it."};
  if (!options_.market_id->empty())
    if (auto foreign = check_same_market(chain.back(), *options_.market_id)) return *foreign;
  TRY(intact, location.load_newest_intact());
  const auto& newest = intact ? intact->manifest : chain.back();
  source.market.generation = next_generation(newest.source, ports_.clock.now());
  TRY(erasures, make_later_erasures(location, newest, chain));
  const cluster_seed seed{.source = source,
                          .restore = restore_record{.moment = source.moment,
                                                    .restored_at = ports_.clock.now(),
                                                    .source_cluster = source.cluster,
                                                    .is_isolated = true},
                          .import_rows = [&](state_store& state) {
                            auto read = location.read_chunks(
                                chain, [&](std::string_view rows) { state.import_rows(rows); });
                            if (read) state.import_rows(erasures.bytes());
                            return read;
                          }};
  TRY_VOID(create_cluster(seed, options_, ports_.entropy));
  return "restored the backup of " + to_rfc3339(source.moment) +
         "; start the first node with --data-dir " + *options_.data_dir + "\n" +
         std::string{copy_advice};
}

/// Returns outbox rows that erase the accounts which were erased between `restored` and the newest
/// backup. The partitions deliver them as soon as they start.
result<write_list> backup_command::make_later_erasures(
    const backup_location& location, const backup_manifest& newest,
    const std::vector<backup_manifest>& restored) {
  TRY(missing, location.find_erasures(newest));
  for (const auto& one : restored)
    for (const auto& id : one.erasures) missing.erase(id);
  const auto erase =
      packed_as<deletion::command>(deletion::erase_now{*options_.limits_request_deadline_ms});
  write_list rows;
  for (const auto& id : missing) {
    const auto partition = initial_partition_of(id.slot, restored.back().source.partitions);
    const entity_id no_sender;  // the outbox delivers such a command as an operator
    rows.put(family::queue, keys::outbox_key(partition, no_sender, ports_.entropy.next()),
             encoded(queued_effect{queued_send{.to = id, .command = erase, .tag = {}}}));
  }
  return rows;
}

}  // namespace

int run_backup(const backup_options& wanted, const options& set, const backup_ports& ports) {
  auto store =
      backup_store::open(set, ports.clock, *set.backup_retry_ms, pause_until_signal(ports.signals));
  if (!store) return print_error(store.problem().detail);
  const auto text = backup_command{*store, wanted, set, ports}.run();
  return text ? print(*text) : print_error(text.problem().detail, exit_refused);
}

}  // namespace resalehub
