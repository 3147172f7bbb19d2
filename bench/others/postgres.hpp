#pragma once
/// PostgreSQL with one synchronous standby, to compare purchases with. A commit is synced on two
/// servers, as with a majority of three nodes. It gets prepared statements, stored functions, plans
/// that use the indexes, and the number of connections with which it is fastest.

#include <map>
#include <optional>
#include <string>

#include "bench/others/postgres_client.hpp"

namespace resalehub::bench {

class postgres_pair {
 public:
  /// Returns a sentence if PostgreSQL is not installed or cannot use the directory.
  static std::optional<std::string> missing_reason(const settings& all);

  /// Starts both servers, fills the tables and waits until the standby is synchronous.
  explicit postgres_pair(const settings& all);

  /// Call this once for a shape, before `buy_for`. It creates the functions, warms up all
  /// connections, tries pools of 64, 32, 16 and 8 of them, and checks what the purchases wrote.
  void prepare(sql_shape shape, const purchase_duties& duties);

  struct outcome {
    double per_s = 0;
    double processor_us = 0;      ///< of both servers, for a purchase
    double after_load_share = 0;  ///< of that time: the last drain, vacuum, the standby's replay
    std::size_t connections = 0;
  };
  /// Measures purchases, and waits until both servers are quiet.
  outcome buy_for(double seconds, sql_shape shape);

 private:
  double used_s() const;
  void catch_up();

  std::filesystem::path programs_;
  work_directory place_;
  endpoint first_, second_;
  std::optional<child_process> primary_, standby_;
  // Declared after the servers, which do not stop while they have clients.
  std::optional<postgres_connection> control_;
  std::optional<postgres_buyers> buyers_;
  std::map<sql_shape, std::size_t> connections_;
};

}  // namespace resalehub::bench
