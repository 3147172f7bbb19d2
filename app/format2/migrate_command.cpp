#include "app/format2/migrate_command.hpp"

#include <algorithm>

#include "app/backup/new_cluster.hpp"
#include "app/backup/rebuild_commands.hpp"
#include "app/console.hpp"
#include "app/format2/market_export.hpp"
#include "app/format2/migration_target.hpp"
#include "app/market_import/import_command.hpp"
#include "app/private_node.hpp"
#include "base/encoding/json.hpp"
#include "cluster/node/node_settings.hpp"
#include "gateway/gateway_settings.hpp"

namespace resalehub::format2 {
namespace {

/// Of categories, and of the violations that `verify` finds.
constexpr std::size_t printed_examples_max = 10;
/// The private node is not restarted after a failure, so the import retries only briefly.
constexpr std::int64_t import_retry_seconds = 30;

bool is_inside(const std::filesystem::path& path, const std::filesystem::path& folder) {
  std::error_code ignored;
  const auto inner = std::filesystem::weakly_canonical(path, ignored);
  const auto outer = std::filesystem::canonical(folder, ignored);
  return !outer.empty() && std::ranges::mismatch(inner, outer).in2 == outer.end();
}

result<std::vector<old_folder>> open_old_folders(const std::vector<std::string>& paths,
                                                 const std::filesystem::path& target) {
  std::vector<old_folder> folders;
  for (const auto& path : paths) {
    TRY(folder, old_folder::open(path));
    if (is_inside(target, path))
      return problem{code::validation_failed,
                     "Name a new folder outside " + path + " with --data-dir."};
    if (!folders.empty() && folder.cluster != folders.front().cluster)
      return problem{code::forbidden,
                     path + " belongs to another cluster than " + folders.front().path + "."};
    const auto is_same = [&](const old_folder& one) { return is_inside(path, one.path); };
    if (std::ranges::none_of(folders, is_same)) folders.push_back(std::move(folder));
  }
  return folders;
}

/// One run of `resalehub migrate`. `run` calls the steps in the order of their definition.
class migration {
 public:
  migration(std::vector<old_folder> folders, const options& set, const backup_ports& ports)
      : folders_(std::move(folders)), options_(set), ports_(ports) {}

  result<done> run() {
    TRY(defaults, default_settings_of(options_));
    TRY_VOID(file_keys::make(options_, ports_.entropy));
    TRY_VOID(target_.prepare(ports_.signals));
    TRY_VOID(export_old_market());
    settings_ = fit_settings(std::move(defaults), summary_.listings);
    TRY_VOID(import_into_private_node());
    TRY_VOID(create_result());
    TRY_VOID(target_.publish());
    print(describe_result());
    return done{};
  }

 private:
  std::filesystem::path market_file() const { return target_.work_folder() / "market.ndjson"; }

  result<done> export_old_market() {
    print("reading the old market");
    const auto copies = target_.work_folder() / "copies";
    {
      TRY(store, old_store::open(folders_, copies, options_));
      replicas_ = store.replicas_max();
      TRY(summary, write_market_file(store, market_file(), ports_));
      summary_ = std::move(summary);
    }
    std::error_code ignored;  // this only makes room: `publish` removes the whole work folder
    std::filesystem::remove_all(copies, ignored);
    return done{};
  }

  result<done> import_into_private_node() {
    const auto directory = target_.work_folder() / "node";
    if (auto wrong = private_options_.data_dir.set(directory.string(), "resalehub migrate"))
      return problem{code::internal, *std::move(wrong)};
    // With the old secret, refresh tokens stay valid. The old format keeps today's retention times
    // away. The payment mode is left to the first `serve`, because no money has moved.
    started_backup empty{};
    empty.partitions = new_cluster_partitions(options_);
    empty.chat_slots = new_cluster_parts(options_).chat_slots;
    empty.cluster_secret = folders_.front().secret;
    empty.market.first_format = format_number;
    const auto no_rows = [](state_store&) -> result<done> { return done{}; };
    TRY_VOID(fill_data_directory(directory, {empty, std::nullopt, no_rows}, private_options_,
                                 ports_.entropy));

    private_node node{ports_};
    TRY_VOID(node.start(directory, options_));
    admin_client admin{node.admin()};
    TRY_VOID(admin.save_market(to_json(settings_.document)));
    const market_import::import_options file{.path = market_file(),
                                             .scratch_folder = target_.work_folder(),
                                             .retry_seconds = import_retry_seconds};
    if (market_import::import_market(node.admin(), file, ports_.signals) != 0) {
      TRY_VOID(node.stop());  // its failure would be the cause
      return problem{code::internal, "The import of the old market has failed."};
    }
    TRY_VOID(verify_import(admin));
    return node.stop();
  }

  static result<done> verify_import(admin_client& admin) {
    print("verifying the new market");
    TRY(checked, admin.verify_market());
    auto& violations = checked.value.violations;
    if (violations.empty()) return done{};
    violations.resize(std::min(violations.size(), printed_examples_max));
    std::string text = "The new market does not pass `verify`.";
    for (const auto& one : violations) text += "\n  " + to_json(one);
    return problem{code::internal, std::move(text)};
  }

  /// The result is a new cluster, so that its first node may have any name and role.
  result<done> create_result() {
    TRY(imported, stopped_market::open(private_options_, {}, ports_.clock, ports_.entropy));
    TRY(source, imported->start());
    source.market = new_market_record(options_);
    source.market.first_format = format_number;
    const auto copy_rows = [&](state_store& state) {
      return copy_market_rows(*imported, true, state, ports_.signals);
    };
    return fill_data_directory(target_.result_folder(), {source, std::nullopt, copy_rows}, options_,
                               ports_.entropy);
  }

  std::string describe_result() const {
    const auto& work = summary_.work;
    auto text = "checkouts in progress: " + std::to_string(work.checkouts_paid) + " paid, " +
                std::to_string(work.checkouts_released) +
                " released\nsign-ups in progress: " + std::to_string(work.sign_ups_finished) +
                " finished, " + std::to_string(work.sign_ups_dropped) + " dropped\n";
    if (folders_.size() < replicas_)
      text += "warning: The cluster kept " + std::to_string(replicas_) + " replicas, and " +
              std::to_string(folders_.size()) +
              " were read. Changes that only other nodes had are missing: those of the last "
              "moment, or more if a node was down or behind. To get them, migrate again with "
              "--from for every node.\n";
    if (summary_.left_out > 0)
      text += "warning: " + std::to_string(summary_.left_out) +
              " records and cart lines are left out, because the old folders lack a person or a "
              "listing that they name.\n";
    if (const auto& unlisted = settings_.unlisted_categories; !unlisted.empty()) {
      text += "warning: The settings cannot have " + std::to_string(unlisted.size()) +
              " of the old categories. Their listings are on sale, but new ones need a category "
              "from the settings:";
      for (std::size_t i = 0; i < std::min(unlisted.size(), printed_examples_max); ++i)
        text += ' ' + unlisted[i];
      text += '\n';
    }
    return text + "migrated the market; start it with: resalehub serve --data-dir " +
           *options_.data_dir;
  }

  const std::vector<old_folder> folders_;
  const options& options_;
  const backup_ports& ports_;
  migration_target target_{absolute_data_dir(options_)};
  options private_options_;  ///< of the private node: the defaults, and its data_dir
  std::size_t replicas_ = 1;
  export_summary summary_{};
  fitted_settings settings_{};
};

}  // namespace

int run_migrate(const std::vector<std::string>& from, const options& set,
                const backup_ports& ports) {
  auto folders = open_old_folders(from, absolute_data_dir(set));
  if (!folders) return print_error(folders.problem().detail);
  const auto migrated = migration{std::move(*folders), set, ports}.run();
  if (migrated) return 0;
  return print_error(migrated.problem().detail + "\nNothing was migrated.", exit_refused);
}

std::optional<std::string> advise_migration(const std::vector<std::string>& paths) {
  std::string flags;
  for (const auto& path : paths)
    if (has_format_2(path)) flags += " --from " + path;
  if (flags.empty()) return std::nullopt;
  return "This data has format 2, which must be converted first. Nothing was changed. Run: "
         "resalehub migrate" +
         flags + " --data-dir NEW";
}

}  // namespace resalehub::format2
