#pragma once
/// The load generator for PostgreSQL, in the calling thread. Its connections stay open between
/// runs, because a new server process needs a second or more until it has loaded the catalogue and
/// planned its statements. An error of a statement ends the run with an exception.

#include <postgresql/libpq-fe.h>

#include <array>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "bench/others/purchase_sql.hpp"
#include "bench/shoppers.hpp"

namespace resalehub::bench {

class postgres_connection {
 public:
  using parameters = std::array<std::string, 3>;  ///< those of purchase_sql.hpp

  explicit postgres_connection(const endpoint& to);

  /// Runs SQL and returns its first value, or an empty string.
  std::string run(const std::string& sql);
  /// Sends a statement, which is prepared at its first use, and does not wait for the result.
  void send(const std::string& statement, const parameters& values);
  /// Call this when the socket is readable. Returns true when the result is complete.
  bool receive();
  int socket() const { return PQsocket(connection_.get()); }

 private:
  std::string take(PGresult* result) const;
  [[noreturn]] void fail() const;

  std::unique_ptr<PGconn, decltype(&PQfinish)> connection_;
  std::map<std::string, std::string> prepared_;  ///< the name of each statement
};

class postgres_buyers {
 public:
  /// Opens a connection for each of our buyers, and one that drains the outbox.
  explicit postgres_buyers(const endpoint& to);

  /// Buys through the first `connections`, as a pool of that size would, and meanwhile drains the
  /// outbox as often as our feed does. Returns the purchases per second after the warm-up.
  double buy(sql_shape shape, std::size_t connections, double seconds);
  /// Drains what the last run has left in the outbox.
  void drain();
  std::uint64_t purchases() const { return purchases_; }  ///< of all runs

 private:
  struct buyer {
    postgres_connection connection;
    postgres_connection::parameters values;
    const std::vector<std::string>* statements = nullptr;
    std::size_t next = 0;
  };

  std::vector<buyer> buyers_;
  postgres_connection drainer_;
  bool is_draining_ = false;
  listing_chooser chooser_;
  std::uint64_t purchases_ = 0;
};

}  // namespace resalehub::bench
