#pragma once
/// PostgreSQL with one synchronous standby, to compare purchases with. A commit is synced on two
/// disks, as with a majority of three nodes. pgbench generates the load with prepared statements
/// and the same number of connections.

#include <optional>
#include <string>
#include <vector>

#include "bench/harness.hpp"

namespace resalehub::bench {

class postgres_pair {
 public:
  /// Returns a sentence if PostgreSQL is not installed or cannot use the directory.
  static std::optional<std::string> missing_reason(const settings& all);

  /// Starts both servers, fills the tables and waits until the standby is synchronous.
  explicit postgres_pair(const settings& all);

  enum class shape {
    one_transaction,      ///< a purchase in a single transaction
    transaction_per_step  ///< one for each request that a purchase in Resale Hub needs
  };
  struct outcome {
    double per_s = 0;
    double processor_us = 0;  ///< of both servers, per purchase, including the warm-up
  };
  /// Measures purchases, after a warm-up of a fifth of the time, rounded up to whole seconds.
  outcome buy_for(double seconds, shape wanted) const;

 private:
  /// Returns what pgbench has printed.
  std::string run_pgbench(long seconds, shape wanted) const;
  void sql(const std::string& text) const;
  std::string ask(const std::string& query) const;
  std::filesystem::path output_file() const { return place_.path() / "said"; }

  std::filesystem::path programs_;
  work_directory place_;
  endpoint first_, second_;
  std::optional<child_process> primary_, standby_;
};

}  // namespace resalehub::bench
