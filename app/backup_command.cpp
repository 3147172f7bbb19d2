#include "app/backup_command.hpp"

#include <algorithm>
#include <filesystem>
#include <set>

#include "actors/community/deletion.hpp"
#include "actors/entity/row_key.hpp"
#include "actors/runtime/slot_ownership.hpp"
#include "app/admin_client.hpp"
#include "app/backup_store.hpp"
#include "app/console.hpp"
#include "app/stop_signals.hpp"
#include "cluster/network/node_messages.hpp"
#include "cluster/node/node.hpp"
#include "cluster/node/node_settings.hpp"
#include "cluster/node/partition_backup.hpp"
#include "cluster/placement/controller.hpp"
#include "gateway/auth/base64url.hpp"
#include "gateway/server/http_server_settings.hpp"

namespace resalehub {
namespace {

constexpr std::size_t average_chunk_bytes = 128 * 1024;
constexpr int backup_attempts = 5;
constexpr milliseconds backup_retry_pause{2000};

struct backup_manifest {
  started_backup source;
  std::vector<std::string> chunks;    ///< names of files that each hold a write_list
  std::vector<deletion_id> erasures;  ///< the erasures that the chunks contain
  /// Erasures of earlier backups that the chunks lack, because a restore is still repeating them.
  std::vector<deletion_id> pending_erasures = {};
};
RESALEHUB_DESCRIBE(backup_manifest, source, chunks, erasures, pending_erasures)

struct backup_summary {
  instant moment;
  std::string manifest;  ///< the name of its file
  std::uint64_t bytes;
  std::uint64_t added_bytes;  ///< in chunks that the backup before it does not have
};
RESALEHUB_DESCRIBE(backup_summary, moment, manifest, bytes, added_bytes)
using backup_catalog = std::vector<backup_summary>;  ///< oldest first

/// Cuts the rows of a partition into chunks. The hash of a row's key decides whether a chunk ends
/// after it, so a changed row leaves the other chunks as they were in the last backup.
class row_chunker final : public write_visitor {
 public:
  explicit row_chunker(const backup_cipher& cipher) : cipher_(cipher) {}

  void put(family column_family, std::string_view key, std::string_view value) override {
    if (is_row_of_controller(column_family, key)) return;
    if (column_family == family::rows && keys::is_in_index(key, deletion::erasures_index))
      erasures.push_back(row_key::id_at_end<deletion_id>(key).value());
    if (column_family == family::rows && keys::is_in_index(key, slot_ownership_index))
      check(unpack(value, ownership), "the slots of a partition can be read");
    rows_.put(column_family, key, value);
    if (u64_at(cipher_.hash_of(key), 0) % average_chunk_bytes < key.size() + value.size())
      end_chunk();
  }
  void erase(family, std::string_view) override { fail("a snapshot has only puts"); }
  void erase_range(family, std::string_view, std::string_view) override {
    fail("a snapshot has only puts");
  }
  void end_chunk() {
    if (!rows_.empty()) chunks.push_back(compress_write_list(std::exchange(rows_, {}).take()));
  }

  std::vector<std::string> chunks;
  std::vector<deletion_id> erasures;
  slot_ownership ownership;

 private:
  /// The controller lists the nodes, and a restored cluster has other ones.
  static bool is_row_of_controller(family column_family, std::string_view key) {
    static const auto prefix = keys::entity_record_key(0, controller_id());
    return (column_family == family::records || column_family == family::events) &&
           key.starts_with(prefix);
  }

  const backup_cipher& cipher_;
  write_list rows_;
};

std::string describe_backups(const backup_catalog& backups) {
  std::vector<text_row> rows;
  for (const auto& one : backups)
    rows.push_back(
        {to_rfc3339(one.moment), std::to_string(one.bytes), std::to_string(one.added_bytes)});
  return format_table({"MOMENT", "BYTES", "ADDED"}, rows);
}

/// Returns the erasures that `other` knows and the chunks of `backup` do not contain.
std::vector<deletion_id> find_missing_erasures(const backup_manifest& backup,
                                               const backup_manifest& other) {
  std::set<deletion_id> missing{other.erasures.begin(), other.erasures.end()};
  missing.insert(other.pending_erasures.begin(), other.pending_erasures.end());
  for (const auto& id : backup.erasures) missing.erase(id);
  return {missing.begin(), missing.end()};
}

/// Returns true if a file is missing or damaged, and false if it may be readable later.
bool is_lost_file(const problem& why) {
  return why.code == code::not_found || why.code == code::gone;
}

/// Returns the names in a folder, without the one that an empty file system has.
std::vector<std::string> list_folder(const std::filesystem::path& path, std::error_code& failed) {
  std::vector<std::string> names;
  for (std::filesystem::directory_iterator entry(path, failed), end; !failed && entry != end;
       entry.increment(failed))
    if (entry->path().filename() != "lost+found") names.push_back(entry->path().filename());
  return names;
}

/// Moves a data directory into its parent folder, which may be a mount point. The file `identity`
/// moves last: without it no node starts on a part of the data.
std::optional<problem> move_into_parent(const std::filesystem::path& from) {
  const auto to = from.parent_path();
  std::error_code failed;
  for (const auto& name : list_folder(from, failed))
    if (!failed && name != "identity") std::filesystem::rename(from / name, to / name, failed);
  if (auto failure = sync_directory(to)) return failure;
  if (!failed) std::filesystem::rename(from / "identity", to / "identity", failed);
  if (!failed) std::filesystem::remove(from, failed);
  if (failed)
    return problem{code::internal, from.string() + " cannot be moved: " + failed.message()};
  return sync_directory(to);
}

class backup_command {
 public:
  backup_command(backup_store& store, const options& set, const backup_ports& ports)
      : store_(store), options_(set), ports_(ports) {}

  /// Returns the text to print.
  result<std::string> run(const backup_options& wanted);

 private:
  result<backup_manifest> load_newest_intact_manifest();
  result<std::string> create(std::size_t keep);
  result<backup_summary> copy_snapshots(const backup_manifest& previous,
                                        std::set<std::string>& stored);
  result<done> prune(std::size_t keep, std::set<std::string> unused);
  result<std::string> restore(const backup_manifest& manifest);
  result<done> fill_data_directory(const std::string& path, const backup_manifest& manifest);
  result<write_list> make_later_erasures(const backup_manifest& restored);
  result<done> read_chunks(const backup_manifest& manifest,
                           const std::function<void(std::string_view)>& use);

  template <class T>
  result<T> load(const std::string& name) {
    const auto content = store_.read(name);
    if (!content) return content.problem();
    if (T value{}; unpack(*content, value)) return value;
    return problem{code::internal, "Another version of resalehub wrote the file " + name + "."};
  }
  template <class T>
  result<T> decrypt(const result<parsed_json<encrypted_backup_part>>& response) {
    if (!response) return response.problem();
    const auto content =
        store_.cipher().decrypt(from_base64url(response->value.encrypted).value_or(""));
    if (T value{}; content && unpack(*content, value)) return value;
    return problem{code::forbidden, "The node has another backup.secret."};
  }
  std::optional<problem> check_stop_signal() {
    if (ports_.signals.pause(milliseconds{0})) return std::nullopt;
    return problem{code::internal, "A signal has stopped the command."};
  }

  backup_store& store_;
  const options& options_;
  const backup_ports ports_;
  backup_catalog catalog_;
};

result<std::string> backup_command::run(const backup_options& wanted) {
  const bool creates = wanted.chosen == backup_subcommand::create;
  if (auto found = load<backup_catalog>(backup_store::catalog_name)) catalog_ = *std::move(found);
  else if (!creates || found.problem().code != code::not_found) return found.problem();
  if (creates) return create(wanted.keep);
  if (wanted.chosen == backup_subcommand::list) return describe_backups(catalog_);

  const auto chosen = std::find_if(catalog_.rbegin(), catalog_.rend(), [&](const auto& one) {
    return !wanted.at || one.moment <= *wanted.at;
  });
  if (chosen == catalog_.rend()) return problem{code::not_found, "No backup is that old."};
  const auto manifest = load<backup_manifest>(chosen->manifest);
  if (!manifest) return manifest.problem();
  if (wanted.chosen == backup_subcommand::restore) return restore(*manifest);
  if (auto read = read_chunks(*manifest, [](std::string_view) {}); !read) return read.problem();
  return "the backup of " + to_rfc3339(chosen->moment) + " is complete and undamaged";
}

/// Returns an empty manifest if there is none.
result<backup_manifest> backup_command::load_newest_intact_manifest() {
  for (auto one = catalog_.rbegin(); one != catalog_.rend(); ++one) {
    auto manifest = load<backup_manifest>(one->manifest);
    if (manifest || !is_lost_file(manifest.problem())) return manifest;
    print_error("skipping the backup of " + to_rfc3339(one->moment) +
                " and its list of erased accounts: " + manifest.problem().detail);
  }
  return backup_manifest{};
}

// -- create ---------------------------------------------------------------------------------------

result<std::string> backup_command::create(std::size_t keep) {
  const auto previous = load_newest_intact_manifest();
  if (!previous) return previous.problem();
  std::set<std::string> stored{previous->chunks.begin(), previous->chunks.end()};
  auto made = copy_snapshots(*previous, stored);
  for (int attempt = 1; !made; ++attempt) {
    const auto why = made.problem().code;
    const bool is_temporary = why == code::gone || why == code::shard_unavailable ||
                              why == code::deadline_exceeded || why == code::overloaded;
    if (!is_temporary || attempt == backup_attempts || !ports_.signals.pause(backup_retry_pause))
      return made.problem();
    print_error("starting again: " + made.problem().detail);
    made = copy_snapshots(*previous, stored);
  }
  // The catalog is written last, so it never lists an incomplete backup.
  catalog_.push_back(*made);
  if (auto saved = store_.write(backup_store::catalog_name, packed(catalog_)); !saved)
    return saved.problem();
  if (keep != 0)
    if (auto pruned = prune(keep, std::move(stored)); !pruned) return pruned.problem();
  return describe_backups({*made});
}

/// Writes the manifest of a new backup, and those of its chunks that are not in `stored`.
result<backup_summary> backup_command::copy_snapshots(const backup_manifest& previous,
                                                      std::set<std::string>& stored) {
  admin_client node{{.addresses = {host_and_port(*options_.admin_address, options_.admin_port)},
                     .token = *options_.admin_token,
                     .tls = admin_tls_files(options_)}};
  const auto source = decrypt<started_backup>(node.start_backup());
  if (!source) return source.problem();
  backup_manifest manifest{.source = *source, .chunks = {}, .erasures = {}};
  backup_summary summary{.moment = source->moment, .manifest = {}, .bytes = 0, .added_bytes = 0};

  std::map<std::int64_t, row_chunker> unfinished;
  const auto partitions = std::max(source->partitions, source->map.group_count());
  for (std::uint32_t i = 0; i < partitions; ++i) unfinished.emplace(i, store_.cipher());
  // The partitions take turns, because a leader closes a snapshot that is not read.
  for (std::int64_t position = 0; !unfinished.empty(); ++position) {
    for (auto next = unfinished.begin(); next != unfinished.end();) {
      if (auto stopped = check_stop_signal()) return *stopped;
      auto& [partition, chunker] = *next;
      const auto part =
          decrypt<backup_rows>(node.read_backup({source->backup, partition, position}));
      if (!part) return part.problem();
      check(resalehub::visit(part->rows, chunker), "the rows of a snapshot can be read");
      // A node with an outdated map may have left out a partition.
      if (chunker.ownership.version > source->map.version) return slots_moved_problem();
      if (part->is_last) chunker.end_chunk();
      for (const auto& id : std::exchange(chunker.erasures, {})) manifest.erasures.push_back(id);
      for (const auto& chunk : std::exchange(chunker.chunks, {})) {
        const auto& name = manifest.chunks.emplace_back(store_.name_of_content(chunk));
        summary.bytes += chunk.size();
        if (stored.contains(name)) continue;
        if (auto saved = store_.write(name, chunk); !saved) return saved.problem();
        stored.insert(name);
        summary.added_bytes += chunk.size();
      }
      next = part->is_last ? unfinished.erase(next) : std::next(next);
    }
  }
  manifest.pending_erasures = find_missing_erasures(manifest, previous);
  const auto content = packed(manifest);
  summary.manifest = store_.name_of_content(content);
  if (auto saved = store_.write(summary.manifest, content); !saved) return saved.problem();
  return summary;
}

/// Deletes all but the newest `keep` backups, and those chunks of `unused` that none of the rest
/// needs. A file is deleted before the file that names it, so the next run finishes an interrupted
/// one.
result<done> backup_command::prune(std::size_t keep, std::set<std::string> unused) {
  const auto first_kept =
      catalog_.end() - static_cast<std::ptrdiff_t>(std::min(keep, catalog_.size()));
  for (auto one = catalog_.begin(); one != catalog_.end(); ++one) {
    const auto manifest = load<backup_manifest>(one->manifest);
    if (!manifest && is_lost_file(manifest.problem())) continue;
    if (!manifest) return manifest.problem();
    for (const auto& name : manifest->chunks) {
      if (one < first_kept) unused.insert(name);
      else unused.erase(name);
    }
  }
  std::vector<std::string> names{unused.begin(), unused.end()};
  for (auto one = catalog_.begin(); one != first_kept; ++one) names.push_back(one->manifest);
  for (const auto& name : names) {
    if (auto stopped = check_stop_signal()) return *stopped;
    if (auto removed = store_.remove(name); !removed) return removed;
  }
  catalog_.erase(catalog_.begin(), first_kept);
  return store_.write(backup_store::catalog_name, packed(catalog_));
}

// -- restore --------------------------------------------------------------------------------------

result<std::string> backup_command::restore(const backup_manifest& manifest) {
  namespace files = std::filesystem;
  if (manifest.source.format < oldest_data_format || manifest.source.format > data_format)
    return problem{code::internal, "Restore the backup with the version that created it."};
  std::error_code failed;
  const auto target = (files::absolute(*options_.data_dir) / "").lexically_normal().parent_path();
  const bool is_new = files::create_directory(target, failed);
  if (is_new) files::permissions(target, files::perms::owner_all, failed);
  if (!failed && !list_folder(target, failed).empty())
    return problem{code::already_exists, "The folder " + target.string() + " is not empty."};
  if (failed)
    return problem{code::internal, target.string() + " cannot be used: " + failed.message()};
  if (is_new)
    if (auto failure = sync_directory(target.parent_path())) return *failure;
  const auto unfinished = target / "unfinished-restore";
  const auto filled = fill_data_directory(unfinished, manifest);
  if (!filled) {
    files::remove_all(is_new ? target : unfinished, failed);
    return filled.problem();
  }
  if (auto failure = move_into_parent(unfinished)) return *failure;
  return "restored the backup of " + to_rfc3339(manifest.source.moment) +
         "; start the first node with --data-dir " + target.string();
}

/// Creates the first node of a cluster with a new id, so that no node of the old one can connect.
result<done> backup_command::fill_data_directory(const std::string& path,
                                                 const backup_manifest& manifest) {
  const auto erasures = make_later_erasures(manifest);
  if (!erasures) return erasures.problem();
  const auto identity = node::init_cluster(path, manifest.source.partitions,
                                           {manifest.source.chat_slots}, ports_.entropy);
  if (!identity) return identity.problem();
  const auto storage_keys = file_keys::make(options_, ports_.entropy);
  if (!storage_keys) return storage_keys.problem();
  const auto directory = data_directory::open(path, *identity, *storage_keys);
  if (!directory) return directory.problem();
  const auto key = (*directory)->load_or_create_secret("cluster", manifest.source.cluster_secret);
  if (!key) return key.problem();
  roster known;
  known.map = manifest.source.map;
  for (auto& group : known.map.added) group.founders = {static_cast<node_number>(identity->node)};
  if (known.map.version > 0)
    if (auto saved = (*directory)->save_peers(encoded(node_message{known})); !saved) return saved;
  auto settings = node_options_of(options_).state_store;
  settings.directory = (*directory)->state_path();
  settings.env = (*directory)->env();
  const auto state = state_store::open(settings);
  if (!state) return state.problem();
  auto read = read_chunks(manifest, [&](std::string_view rows) { (*state)->import_rows(rows); });
  if (!read) return read;
  (*state)->import_rows(erasures->bytes());
  (*state)->sync();
  return done{};
}

/// Returns outbox rows that erase the accounts which were erased between `restored` and the newest
/// backup. The partitions deliver them as soon as they start.
result<write_list> backup_command::make_later_erasures(const backup_manifest& restored) {
  const auto newest = load_newest_intact_manifest();
  if (!newest) return newest.problem();
  const auto erase =
      packed_as<deletion::command>(deletion::erase_now{*options_.limits_request_deadline_ms});
  write_list rows;
  for (const auto& id : find_missing_erasures(restored, *newest)) {
    const auto partition = initial_partition_of(id.slot, restored.source.partitions);
    const entity_id no_sender;  // an operator's commands have none
    rows.put(family::queue, keys::outbox_key(partition, no_sender, ports_.entropy.next()),
             encoded(queued_effect{queued_send{.to = id, .command = erase, .tag = {}}}));
  }
  return rows;
}

result<done> backup_command::read_chunks(const backup_manifest& manifest,
                                         const std::function<void(std::string_view)>& use) {
  for (const auto& name : manifest.chunks) {
    if (auto stopped = check_stop_signal()) return *stopped;
    const auto rows = store_.read(name);
    if (!rows) return rows.problem();
    use(*rows);
  }
  return done{};
}

}  // namespace

int run_backup(const backup_options& wanted, const options& set, const backup_ports& ports) {
  auto store = backup_store::open(set, ports.clock);
  if (!store) return print_error(store.problem().detail);
  const auto text = backup_command{*store, set, ports}.run(wanted);
  return text ? print(*text) : print_error(text.problem().detail, exit_refused);
}

}  // namespace resalehub
