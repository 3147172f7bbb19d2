#include "app/doctor_command.hpp"

#include <fcntl.h>
#include <linux/magic.h>
#include <openssl/ssl.h>
#include <sys/resource.h>
#include <sys/timex.h>
#include <sys/vfs.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <fstream>

#include "app/backup/backup_location.hpp"
#include "app/backup/backup_schedule.hpp"
#include "app/backup/rehearsal.hpp"
#include "app/build_identity.hpp"
#include "app/console.hpp"
#include "app/doctor_providers.hpp"
#include "app/format2/migrate_command.hpp"
#include "app/health/damage.hpp"
#include "app/health/doctor_bundle.hpp"
#include "app/live_defaults.hpp"
#include "app/start_checks.hpp"
#include "cluster/network/reloadable_tls_context.hpp"
#include "config/cores.hpp"
#include "config/payment_keys.hpp"
#include "gateway/server/http_server_settings.hpp"
#include "storage/data_directory.hpp"
#include "storage/health/directory_marks.hpp"
#include "storage/health/table_files.hpp"

namespace resalehub {
namespace {

class diagnosis final : public check_report {
 public:
  void require(bool holds, const std::string& fact, const std::string& advice) override {
    has_error_ |= !holds;
    print_line(holds, "error    ", fact, advice);
  }
  void recommend(bool holds, const std::string& fact, const std::string& advice) override {
    print_line(holds, "warning  ", fact, advice);
  }
  bool has_error() const { return has_error_; }
  const std::string& text() const { return text_; }

 private:
  void print_line(bool holds, const char* severity, const std::string& fact,
                  const std::string& advice) {
    const auto line = holds ? "ok       " + fact
                            : severity + fact + (advice.empty() ? "" : "\n         " + advice);
    print(line);
    text_ += line + '\n';
  }

  bool has_error_ = false;
  std::string text_;
};

std::string as_mebibytes(std::int64_t bytes) {
  return std::to_string(bytes / options::mib) + " MiB";
}

/// Returns the folder itself, or its closest parent if a node has not created it yet.
std::filesystem::path closest_existing_folder(const std::string& folder) {
  std::error_code ignored;
  auto path = std::filesystem::absolute(folder, ignored);
  while (path.has_relative_path() && !std::filesystem::exists(path, ignored))
    path = path.parent_path();
  return path;
}

/// Returns the slowest of some synced writes to a nameless file, or nothing if one fails.
std::optional<milliseconds> measure_sync(const std::filesystem::path& folder, clock_port& clock) {
  const int file = ::open(folder.c_str(), O_TMPFILE | O_WRONLY | O_DSYNC, 0600);
  if (file < 0) return std::nullopt;
  const std::string block(4096, 'x');
  std::optional<milliseconds> slowest = milliseconds{0};
  for (int i = 0; i < 20 && slowest; ++i) {
    const auto start = clock.steady_now();
    if (::write(file, block.data(), block.size()) < 0) slowest.reset();
    else slowest = std::max(*slowest, clock.steady_now() - start);
  }
  ::close(file);
  return slowest;
}

void diagnose_disk(const options& set, clock_port& clock, diagnosis& out) {
  const auto folder = closest_existing_folder(*set.data_dir);
  struct statfs disk {};
  const bool is_writable =
      ::access((folder / ".").c_str(), W_OK) == 0 && ::statfs(folder.c_str(), &disk) == 0;
  out.require(is_writable, "write access to the folder " + folder.string(),
              "Set data_dir to a folder of the user that runs the node.");
  if (!is_writable) return;
  const auto free_bytes = static_cast<std::int64_t>(disk.f_bavail) * disk.f_bsize;
  out.require(free_bytes > *set.storage_free_min_bytes, "free space: " + as_mebibytes(free_bytes),
              "Free some space: below storage.free_min_bytes, which is " +
                  as_mebibytes(*set.storage_free_min_bytes) +
                  ", the node gives up its partitions.");
  out.recommend(disk.f_type != TMPFS_MAGIC && disk.f_type != OVERLAYFS_SUPER_MAGIC &&
                    disk.f_type != NFS_SUPER_MAGIC,
                "type of the file system",
                "Move data_dir to a local disk or volume. It is in memory, in a container's own "
                "files, or on NFS.");
  if (const auto sync = measure_sync(folder, clock))
    out.recommend(*sync < *set.cluster_tick_ms,
                  "slowest synced write: " + std::to_string(sync->count()) + " ms",
                  "Use an SSD that no other program keeps busy: every change waits for a sync.");
}

void diagnose_encryption(const options& set, entropy_port& entropy, diagnosis& out) {
  const auto keys = file_keys::make(set, entropy);
  if (!keys || keys->empty()) return;
  if (const auto exists = data_directory::is_initialised(*set.data_dir); !exists || !*exists)
    return;
  const auto outdated = data_directory::count_outdated_files(*set.data_dir, *keys);
  if (!outdated) return;
  out.recommend(*outdated == 0, "files to re-encrypt: " + std::to_string(*outdated),
                "Let the node run with these options, and keep the previous secret until then.");
}

void diagnose_files(const options& set, clock_port& clock, entropy_port& entropy, diagnosis& out) {
  if (const auto damage = read_mark(*set.data_dir, damaged_mark))
    return out.require(false, *damage, describe_cure_of_damage(set, clock));
  const auto keys = file_keys::make(set, entropy);
  if (!keys || data_directory::is_in_use(*set.data_dir)) return;  // a node checks its own files
  const auto checked = check_stopped_stores(*set.data_dir, *keys);
  if (checked)
    return out.require(true, "checksums of " + std::to_string(*checked) + " table files", {});
  const auto& why = checked.problem().detail;
  out.require(false, why, describes_damage(why) ? describe_cure_of_damage(set, clock) : "");
}

void diagnose_limits(const options& set, diagnosis& out) {
  rlimit files{};
  ::getrlimit(RLIMIT_NOFILE, &files);
  const auto connections = public_connections_within(files.rlim_cur);
  out.recommend(
      std::cmp_greater_equal(connections, *set.limits_connections),
      "limit of open files: " + std::to_string(files.rlim_cur),
      "It allows only " + std::to_string(connections) +
          " connections. Raise it (ulimit -n, LimitNOFILE), or lower limits.connections.");

  if (rlimit size{}; ::getrlimit(RLIMIT_FSIZE, &size) == 0 && size.rlim_cur != RLIM_INFINITY)
    out.recommend(false, "limit on the size of a file: " + std::to_string(size.rlim_cur) + " bytes",
                  "Remove it (ulimit -f, LimitFSIZE): a write beyond it ends the node.");

  std::int64_t memory = ::sysconf(_SC_PHYS_PAGES) * ::sysconf(_SC_PAGESIZE);
  if (std::int64_t limit = 0; std::ifstream{"/sys/fs/cgroup/memory.max"} >> limit)
    memory = std::min(memory, limit);
  const auto caches = *set.entities_memory_bytes + *set.storage_state_cache_bytes;
  out.recommend(
      caches <= memory / 2,
      "memory: " + as_mebibytes(memory) + ", of which caches take " + as_mebibytes(caches),
      "Lower entities.memory_bytes and storage.state_cache_bytes to half of it.");
}

void diagnose_threads(const options& set, diagnosis& out) {
  const auto threads = thread_counts_of(set);
  out.recommend(std::max({threads.workers, threads.loops, threads.search_threads}) <= threads.cores,
                "cores: " + std::to_string(threads.cores) + " (" + set.node_cores.source() +
                    "); cluster.workers " + std::to_string(threads.workers) + ", http.threads " +
                    std::to_string(threads.loops) + ", search.threads " +
                    std::to_string(threads.search_threads),
                "More threads of one kind than cores only wait for each other. Remove the option, "
                "so that it follows the cores.");
}

void diagnose_certificate(const tls_files& files, diagnosis& out) {
  if (files.empty()) return;
  const auto subject = "certificate " + files.certificate;
  reloadable_tls_context context{files, [](ssl_ctx_st*) -> result<done> { return done{}; }};
  if (!context.load()) return;
  int days = 0;
  int seconds = 0;
  ASN1_TIME_diff(&days, &seconds, nullptr,
                 X509_get0_notAfter(SSL_CTX_get0_certificate(context.get())));
  const auto* advice = "Renew it. The node loads the new file without a restart.";
  if (days < 0 || seconds < 0) out.require(false, subject + " has expired", advice);
  else out.recommend(days >= 21, subject + ": " + std::to_string(days) + " days left", advice);
}

void diagnose_market(const start_report& start, diagnosis& out) {
  if (start.market.empty()) return;
  const auto& payments = start.identity->market.payments;
  out.recommend(true, "market " + start.market, {});
  out.recommend(start.identity->format >= oldest_written_format,
                "data format " + std::to_string(start.identity->format),
                "The next start upgrades the data, and older versions cannot open it afterwards. "
                "Create a backup, and stop all nodes first.");
  out.recommend(payments.is_recorded(),
                "payment mode: " + (payments.is_recorded() ? payments.text() : "not recorded"),
                "The next start compares the stored payments with the options, and records it.");
}

void diagnose_admin_token(const options& set, diagnosis& out) {
  if (!set.admin_token->empty())
    out.recommend(
        true,
        "admin token: " + (is_live_default(set.admin_token) ? created_token_path(*set.data_dir)
                                                            : set.admin_token.source()),
        {});
  else if (has_live_payments(set))
    out.recommend(false, "admin token: none",
                  "Every user of this machine controls the market's money. Remove "
                  "admin_without_token from allow_unsafe.");
}

void diagnose_backups(const options& set, const start_report& start, clock_port& clock,
                      diagnosis& out) {
  constexpr milliseconds manual_age_max = std::chrono::days{2};
  if (set.backup_location->empty() && *set.stage == "development")
    return out.recommend(false, "backups: none", "Set backup.location and backup.secret.");
  auto store = backup_store::open(set, clock, {}, [](milliseconds) { return std::nullopt; });
  if (!store) return;
  const auto subject = "backups in " + *set.backup_location;
  const auto location = backup_location::open(*store);
  if (!location) return out.require(false, subject, location.problem().detail);
  const auto newest = location->load_newest_intact();
  if (!newest) return out.require(false, subject, newest.problem().detail);
  const auto* advice = "Look for backup_failed in the log of the node that leads partition 0.";
  // Another node may have taken over the schedule since this one has failed.
  auto failure = read_last_backup_failure(set);
  if (failure && (!has_backup_schedule(set) || failure->at <= location->current_until()))
    failure.reset();
  if (failure)
    out.recommend(false, subject + ": the attempt of " + to_rfc3339(failure->at) + " has failed",
                  failure->detail + " Remove this cause; the node tries again by itself.");
  if (!*newest)
    return out.recommend(false, subject + ": none yet",
                         has_backup_schedule(set)
                             ? "A running cluster takes the first one within backup.interval_ms."
                             : "Run `resalehub backup create`.");
  const auto& manifest = (*newest)->manifest;
  const bool will_join = !start.identity && !set.join->empty();
  if (const auto foreign = check_same_market(manifest, start.market); foreign && !will_join)
    return out.require(false, subject, foreign->detail);
  if (const auto newer = find_recent_rollback(location->catalog()))
    out.require(false, subject, describe_rollback(*newer));
  const auto age = clock.now() - manifest.source.moment;
  const bool is_scheduled = has_backup_schedule(set);
  out.recommend(
      !failure && clock.now() - location->current_until() <=
                      (is_scheduled ? scheduled_backup_age_max(set) : manual_age_max),
      subject + ": the newest is of " + to_rfc3339(manifest.source.moment) + ", " +
          std::to_string(age.count() / 60'000) + " min old",
      is_scheduled ? advice : "Run `resalehub backup create`, or set backup.interval_ms.");
  const auto last = read_rehearsal(*store);
  if (!last)
    return out.recommend(false, "rehearsal of a restore: none yet",
                         "Run `resalehub backup rehearse`, or wait for the cluster's own.");
  const auto fact = "rehearsal of a restore at " + to_rfc3339(last->at) + ": " +
                    std::string{name_of(last->outcome)};
  if (last->outcome == rehearsal_outcome::skipped) out.recommend(false, fact, last->detail);
  else out.require(last->outcome == rehearsal_outcome::passed, fact, last->detail);
}

}  // namespace

/// A file or option that cannot be used is a fault of the start, so the later steps skip it.
int run_doctor(const command_line& line, const options& set, clock_port& clock,
               entropy_port& entropy) {
  diagnosis out;
  if (const auto advice = format2::advise_migration({*set.data_dir})) {
    out.require(false, *advice, {});
    return exit_refused;
  }
  out.require(true, std::string{"version "} + program_version + ", commit " + program_commit, {});
  const auto start = check_start(set, clock, entropy);
  for (const auto& fault : start.faults) out.require(false, fault, {});
  for (const auto& warning : start.warnings) out.recommend(false, warning, {});
  if (start.faults.empty()) out.require(true, "the checks of the start", {});
  diagnose_market(start, out);
  diagnose_admin_token(set, out);
  // The owner's own choice is in the database, which a running node has locked.
  if (has_live_payments(set)) out.recommend(true, "safeguards: on, because payments are live", {});
  else
    out.recommend(*set.safeguards_enabled, "safeguards.enabled: " + set.safeguards_enabled.text(),
                  "Turn the safeguards on, with this option or at /owner/safeguards. A choice that "
                  "the owner has saved there counts instead of the option.");
  diagnose_backups(set, start, clock, out);
  diagnose_disk(set, clock, out);
  diagnose_encryption(set, entropy, out);
  if (!start.market.empty()) diagnose_files(set, clock, entropy, out);
  diagnose_limits(set, out);
  diagnose_threads(set, out);
  timex time_status{};
  out.recommend(::adjtimex(&time_status) != TIME_ERROR, "synchronisation of the clock",
                "Run an NTP client: tokens, codes and reservations expire by this clock.");
  diagnose_certificate({*set.http_certificate, *set.http_key}, out);
  diagnose_certificate(admin_tls_files(set), out);
  diagnose_certificate({*set.links_certificate, *set.links_key, *set.links_authority}, out);
  if (!line.bundle_file.empty()) {
    const auto written = write_bundle(line.bundle_file, set, out.text());
    out.require(written.ok(), "bundle in " + line.bundle_file,
                written ? "" : written.problem().detail);
  }
  if (line.tries_providers) try_providers(set, line.test_mail_recipient, clock, entropy, out);
  return out.has_error() ? exit_refused : 0;
}

}  // namespace resalehub
