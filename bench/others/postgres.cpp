#include "bench/others/postgres.hpp"

#include <pwd.h>
#include <unistd.h>

#include <algorithm>
#include <chrono>
#include <cmath>
#include <cstdio>
#include <fstream>
#include <iterator>
#include <numeric>
#include <sstream>
#include <stdexcept>
#include <thread>

#include "bench/others/purchase_sql.hpp"
#include "bench/shoppers.hpp"

namespace resalehub::bench {
namespace {

namespace files = std::filesystem;

constexpr const char* database_user = "postgres";

/// Returns the programs of the newest installed version, or an empty path.
files::path newest_programs() {
  std::error_code none;
  files::path newest;
  double version = 0;
  for (const auto& entry : files::directory_iterator("/usr/lib/postgresql", none)) {
    const auto found = std::strtod(entry.path().filename().c_str(), nullptr);
    const auto bin = entry.path() / "bin";
    if (found <= version || ::access((bin / "postgres").c_str(), X_OK) != 0 ||
        ::access((bin / "pgbench").c_str(), X_OK) != 0)
      continue;
    version = found;
    newest = bin;
  }
  return newest;
}

/// PostgreSQL refuses to run as root, so it runs as the user `postgres`.
std::vector<std::string> unprivileged(std::vector<std::string> arguments) {
  if (::geteuid() == 0)
    arguments.insert(arguments.begin(), {"/usr/bin/setpriv", "--reuid", database_user, "--regid",
                                         database_user, "--clear-groups"});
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
  const std::vector<std::string> set{"port=" + std::to_string(at.port),
                                     "listen_addresses=" + at.address,
                                     "unix_socket_directories=",
                                     "max_connections=200",
                                     "shared_buffers=256MB",
                                     "fsync=on",
                                     "synchronous_commit=on"};
  for (const auto& one : set) arguments.insert(arguments.end(), {"-c", one});
  return unprivileged(arguments);
}

/// Returns the rate of each report "progress: 2.0 s, 634.0 tps, ..." in the output of pgbench.
std::vector<double> progress_rates(const std::string& output) {
  std::vector<double> rates;
  std::istringstream lines(output);
  for (std::string line; std::getline(lines, line);)
    if (double rate = 0; std::sscanf(line.c_str(), "progress: %*f s, %lf tps", &rate) == 1)
      rates.push_back(rate);
  return rates;
}

}  // namespace

std::optional<std::string> postgres_pair::missing_reason(const settings& all) {
  const std::string end = ", so purchases have no ceiling.";
  if (newest_programs().empty())
    return "PostgreSQL is not installed (Debian package postgresql)" + end;
  if (::geteuid() != 0) return std::nullopt;
  if (::getpwnam(database_user) == nullptr)
    return "PostgreSQL does not run as root, and there is no user postgres" + end;
  files::create_directories(all.directory);
  const auto folder = files::absolute(all.directory);
  child_process look(unprivileged({"/usr/bin/test", "-x", folder.string()}), "/dev/null");
  if (look.wait_for_end() == 0) return std::nullopt;
  return "The user postgres cannot enter " + folder.string() + end;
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
  run_program(unprivileged({(programs_ / "initdb").string(), "-D", first.string(), "-U",
                            database_user, "-A", "trust", "-E", "UTF8", "--locale", "C"}),
              output_file());
  primary_.emplace(server_command(programs_, first, first_), place_.path() / "first.log");
  wait_for("the first server", [&] { return ask("SELECT 'here'").starts_with("here"); });
  sql(purchase_tables(shop_listings));
  run_program(unprivileged({(programs_ / "pg_basebackup").string(), "-D", second.string(), "-R",
                            "-X", "stream", "-c", "fast", "-h", first_.address, "-p",
                            std::to_string(first_.port), "-U", database_user}),
              output_file());
  standby_.emplace(server_command(programs_, second, second_), place_.path() / "second.log");
  sql("ALTER SYSTEM SET synchronous_standby_names = '*'");
  sql("SELECT pg_reload_conf()");
  wait_for("the standby",
           [&] { return ask("SELECT sync_state FROM pg_stat_replication").starts_with("sync"); });
}

void postgres_pair::sql(const std::string& text) const {
  run_program({(programs_ / "psql").string(), "-X", "-q", "-A", "-t", "-v", "ON_ERROR_STOP=1", "-h",
               first_.address, "-p", std::to_string(first_.port), "-U", database_user, "-c", text},
              output_file());
}

/// Returns the result of a query, or an empty string if the server does not answer.
std::string postgres_pair::ask(const std::string& query) const {
  try {
    sql(query);
  } catch (const std::runtime_error&) {
    return {};
  }
  return text_of(output_file());
}

std::string postgres_pair::run_pgbench(long seconds, shape wanted) const {
  const auto script = place_.path() / "purchase.sql";
  std::ofstream(script) << (wanted == shape::one_transaction ? purchase_as_one_transaction()
                                                             : purchase_as_steps());
  run_program({(programs_ / "pgbench").string(),
               "-n",
               "-M",
               "prepared",
               "-c",
               std::to_string(shoppers_count),
               "-j",
               "1",
               "--max-tries",
               "100",
               "-T",
               std::to_string(seconds),
               "--progress=1",
               "-f",
               script.string(),
               "-h",
               first_.address,
               "-p",
               std::to_string(first_.port),
               "-U",
               database_user,
               database_user},
              output_file());
  return text_of(output_file());
}

/// Each run of pgbench opens new connections, which first fill their caches and prepare their
/// statements. So the warm-up is part of the same run.
postgres_pair::outcome postgres_pair::buy_for(double seconds, shape wanted) const {
  const auto used = [&] {
    return tree_processor_s(primary_->id()) + tree_processor_s(standby_->id());
  };
  const auto warm_up_s = std::lround(std::ceil(seconds / 5));
  const auto measured_s = std::max(1L, std::lround(seconds));
  const auto before = used();
  // One second more, because pgbench may omit the last report.
  const auto text = run_pgbench(warm_up_s + measured_s + 1, wanted);
  const auto processor_us = 1e6 * (used() - before);
  const auto number_after = [&](const std::string& label) {
    const auto at = text.find(label);
    if (at == text.npos) throw std::runtime_error("unexpected output of pgbench: " + text);
    return std::strtod(text.c_str() + at + label.size(), nullptr);
  };
  if (number_after("number of failed transactions: ") > 0)
    throw std::runtime_error("pgbench reports failed transactions: " + text);
  auto rates = progress_rates(text);
  if (std::ssize(rates) <= warm_up_s) throw std::runtime_error("pgbench reports no rate: " + text);
  rates.erase(rates.begin(), rates.begin() + warm_up_s);
  return {.per_s = std::reduce(rates.begin(), rates.end()) / static_cast<double>(rates.size()),
          .processor_us = processor_us / number_after("transactions actually processed: ")};
}

}  // namespace resalehub::bench
