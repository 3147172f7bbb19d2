#include "bench/others/postgres.hpp"

#include <pwd.h>
#include <unistd.h>

#include <chrono>
#include <fstream>
#include <iterator>
#include <stdexcept>
#include <thread>

namespace resalehub::bench {
namespace {

namespace files = std::filesystem;

constexpr const char* database_user = "postgres";
constexpr double trial_s = 0.5;  ///< for each size of the pool

/// Returns the programs of the newest installed version, or an empty path.
files::path newest_programs() {
  std::error_code none;
  files::path newest;
  double version = 0;
  for (const auto& entry : files::directory_iterator("/usr/lib/postgresql", none)) {
    const auto found = std::strtod(entry.path().filename().c_str(), nullptr);
    const auto bin = entry.path() / "bin";
    if (found <= version || ::access((bin / "postgres").c_str(), X_OK) != 0) continue;
    version = found;
    newest = bin;
  }
  return newest;
}

/// PostgreSQL refuses to run as root, so it runs as the user `postgres`.
std::vector<std::string> unprivileged(std::vector<std::string> arguments) {
  if (::geteuid() == 0)
    arguments.insert(arguments.begin(), {"/usr/bin/setpriv", "--reuid", database_user, "--regid",
                                         database_user, "--clear-groups", "--pdeathsig", "KILL"});
  return arguments;
}

std::string text_of(const files::path& path) {
  std::ifstream file(path);
  return {std::istreambuf_iterator<char>(file), {}};
}

void run_program(const std::vector<std::string>& arguments, const files::path& output) {
  child_process process(arguments, output);
  if (process.wait_for_end() != 0)
    throw std::runtime_error(arguments.front() + " failed: " + text_of(output));
}

template <typename Condition>
void wait_for(const char* what, const Condition& holds) {
  for (int looks = 0; !holds(); ++looks) {
    if (looks == 600)
      throw std::runtime_error(std::string("PostgreSQL: not within 30 seconds: ") + what);
    std::this_thread::sleep_for(std::chrono::milliseconds(50));
  }
}

std::vector<std::string> server_command(const files::path& programs, const files::path& folder,
                                        const endpoint& at) {
  std::vector<std::string> arguments{(programs / "postgres").string(), "-D", folder.string()};
  const std::vector<std::string> set{
      "port=" + std::to_string(at.port), "listen_addresses=" + at.address,
      "unix_socket_directories=", "max_connections=100", "shared_buffers=1GB", "fsync=on",
      "synchronous_commit=on",
      "hot_standby=off",  // nobody reads there
      // No checkpoint falls into a run, as hardly a compaction falls into ours.
      "max_wal_size=16GB", "checkpoint_timeout=1h",
      // It would also run in our turns. Each run ends with a vacuum of its own.
      "autovacuum=off",
      // A plan is made once, when the tables may be empty, and must still suit when they are full.
      "plan_cache_mode=force_generic_plan", "enable_seqscan=off", "enable_bitmapscan=off",
      "jit=off"};
  for (const auto& one : set) arguments.insert(arguments.end(), {"-c", one});
  return unprivileged(arguments);
}

}  // namespace

std::optional<std::string> postgres_pair::missing_reason(const settings& all) {
  if (newest_programs().empty())
    return "Not measured: PostgreSQL is not installed (Debian package postgresql).";
  if (::geteuid() != 0) return std::nullopt;
  if (::getpwnam(database_user) == nullptr)
    return "Not measured: PostgreSQL does not run as root, and there is no user postgres.";
  files::create_directories(all.directory);
  const auto folder = files::absolute(all.directory);
  child_process look(unprivileged({"/usr/bin/test", "-x", folder.string()}), "/dev/null");
  if (look.wait_for_end() == 0) return std::nullopt;
  return "Not measured: the user postgres cannot enter " + folder.string() + '.';
}

postgres_pair::postgres_pair(const settings& all)
    : programs_(newest_programs()),
      place_(files::absolute(all.directory)),
      first_{.port = free_port()},
      second_{.port = free_port()} {
  const auto first = place_.path() / "first", second = place_.path() / "second";
  if (::geteuid() == 0) {
    const auto* owner = ::getpwnam(database_user);
    if (::chown(place_.path().c_str(), owner->pw_uid, owner->pw_gid) != 0)
      throw std::runtime_error("the folder cannot be given to the user postgres");
  }
  const auto output = place_.path() / "output";
  run_program(unprivileged({(programs_ / "initdb").string(), "-D", first.string(), "-U",
                            database_user, "-A", "trust", "-E", "UTF8", "--locale", "C"}),
              output);
  primary_.emplace(server_command(programs_, first, first_), place_.path() / "first.log");
  wait_for("the first server", [&] {
    try {
      control_.emplace(first_);
    } catch (const std::runtime_error&) {
      // The server is still starting.
    }
    return control_.has_value();
  });
  control_->run(purchase_tables());
  run_program(unprivileged({(programs_ / "pg_basebackup").string(), "-D", second.string(), "-R",
                            "-X", "stream", "-c", "fast", "-h", first_.address, "-p",
                            std::to_string(first_.port), "-U", database_user}),
              output);
  standby_.emplace(server_command(programs_, second, second_), place_.path() / "second.log");
  control_->run("ALTER SYSTEM SET synchronous_standby_names = '*'");
  control_->run("SELECT pg_reload_conf()");
  wait_for("the standby",
           [&] { return control_->run("SELECT sync_state FROM pg_stat_replication") == "sync"; });
  buyers_.emplace(first_);
}

void postgres_pair::prepare(sql_shape shape, const purchase_duties& duties) {
  control_->run(purchase_functions(shape, duties));
  buyers_->buy(shape, shoppers_count, trial_s);
  double best_per_s = -1;
  for (auto connections = shoppers_count; connections >= 8; connections /= 2) {
    buyers_->drain();
    const auto per_s = buyers_->buy(shape, connections, trial_s);
    if (per_s <= best_per_s) continue;
    best_per_s = per_s;
    connections_[shape] = connections;
  }
  buyers_->drain();
  if (control_->run(count_orders) != std::to_string(buyers_->purchases()))
    throw std::runtime_error("the tables of PostgreSQL do not agree with the purchases");
  catch_up();
}

double postgres_pair::used_s() const {
  return tree_processor_s(primary_->id()) + tree_processor_s(standby_->id());
}

void postgres_pair::catch_up() {
  buyers_->drain();
  control_->run(vacuum_queues);
  wait_until_quiet([this] { return used_s(); }, 2);
}

postgres_pair::outcome postgres_pair::buy_for(double seconds, sql_shape shape) {
  const auto connections = connections_.at(shape);
  const auto purchases_before = buyers_->purchases();
  const auto before_s = used_s();
  const auto per_s = buyers_->buy(shape, connections, seconds);
  const auto answered_s = used_s();
  catch_up();
  const auto after_s = used_s();
  return {.per_s = per_s,
          .processor_us = 1e6 * (after_s - before_s) /
                          static_cast<double>(buyers_->purchases() - purchases_before),
          .after_load_share = (after_s - answered_s) / (after_s - before_s),
          .connections = connections};
}

}  // namespace resalehub::bench
