#include "bench/others/postgres_client.hpp"

#include <poll.h>

#include <stdexcept>

namespace resalehub::bench {
namespace {

constexpr std::array<Oid, 3> parameter_types{20, 23, 1007};  // bigint, int, int[]
constexpr std::int64_t drain_interval_ns = 250'000'000;      ///< `feed.fan_out_interval_ms`
constexpr int time_limit_ms = 30'000;

std::string array_of(const std::vector<std::size_t>& numbers) {
  std::string text;
  for (const auto number : numbers) text += (text.empty() ? "{" : ",") + std::to_string(number);
  return text + '}';
}

void wait_for_any(std::vector<pollfd>& sockets) {
  if (::poll(sockets.data(), sockets.size(), time_limit_ms) <= 0)
    throw std::runtime_error("PostgreSQL has not answered a statement");
}

}  // namespace

// -- one connection -------------------------------------------------------------------------------

postgres_connection::postgres_connection(const endpoint& to)
    : connection_(PQconnectdb(("hostaddr=" + to.address + " port=" + std::to_string(to.port) +
                               " user=postgres dbname=postgres sslmode=disable gssencmode=disable"
                               " connect_timeout=30")
                                  .c_str()),
                  PQfinish) {
  if (PQstatus(connection_.get()) != CONNECTION_OK) fail();
}

void postgres_connection::fail() const {
  throw std::runtime_error(std::string("PostgreSQL: ") + PQerrorMessage(connection_.get()));
}

std::string postgres_connection::take(PGresult* result) const {
  const std::unique_ptr<PGresult, decltype(&PQclear)> owner(result, PQclear);
  const auto status = PQresultStatus(result);
  if (status != PGRES_COMMAND_OK && status != PGRES_TUPLES_OK && status != PGRES_EMPTY_QUERY)
    fail();
  return PQntuples(result) > 0 ? PQgetvalue(result, 0, 0) : "";
}

std::string postgres_connection::run(const std::string& sql) {
  return take(PQexec(connection_.get(), sql.c_str()));
}

void postgres_connection::send(const std::string& statement, const parameters& values) {
  auto& name = prepared_[statement];
  if (name.empty()) {
    name = "s" + std::to_string(prepared_.size());
    take(PQprepare(connection_.get(), name.c_str(), statement.c_str(), parameter_types.size(),
                   parameter_types.data()));
  }
  const std::array texts{values[0].c_str(), values[1].c_str(), values[2].c_str()};
  if (PQsendQueryPrepared(connection_.get(), name.c_str(), texts.size(), texts.data(), nullptr,
                          nullptr, 0) == 0)
    fail();
}

bool postgres_connection::receive() {
  if (PQconsumeInput(connection_.get()) == 0) fail();
  while (PQisBusy(connection_.get()) == 0) {
    auto* result = PQgetResult(connection_.get());
    if (result == nullptr) return true;
    take(result);
  }
  return false;
}

// -- the buyers -----------------------------------------------------------------------------------

postgres_buyers::postgres_buyers(const endpoint& to) : drainer_(to) {
  while (buyers_.size() < shoppers_count)
    buyers_.push_back({.connection = postgres_connection(to)});
}

double postgres_buyers::buy(sql_shape shape, std::size_t connections, double seconds) {
  const purchase_plan plan{
      .kind = shape == sql_shape::at_once ? purchase_kind::at_once : purchase_kind::cart,
      .seconds = seconds};
  const bool has_outbox = shape == sql_shape::at_once || shape == sql_shape::call_per_request;
  std::vector<std::vector<std::string>> by_lines;
  while (by_lines.size() <= lines_max)
    by_lines.push_back(purchase_statements(shape, by_lines.size()));
  const auto start = [&](buyer& one) {
    const auto listings = chooser_.next(plan.kind);
    ++purchases_;
    one.values = {std::to_string(purchases_), std::to_string(purchases_ % shoppers_count),
                  array_of(listings)};
    one.statements = &by_lines[listings.size()];
    one.next = 0;
  };
  const auto send = [](buyer& one) {
    one.connection.send((*one.statements)[one.next++], one.values);
  };

  const auto measured_from = now_ns() + static_cast<std::int64_t>(plan.warm_up_s() * 1e9);
  const auto measured_to = measured_from + static_cast<std::int64_t>(seconds * 1e9);
  std::vector<pollfd> sockets;
  for (std::size_t i = 0; i < connections; ++i) {
    sockets.push_back({.fd = buyers_[i].connection.socket(), .events = POLLIN});
    start(buyers_[i]);
    send(buyers_[i]);
  }
  sockets.push_back({.fd = drainer_.socket(), .events = POLLIN});
  auto drain_at = now_ns() + drain_interval_ns;
  double measured = 0;
  for (auto buying = connections; buying > 0;) {
    wait_for_any(sockets);
    const auto now = now_ns();
    if (sockets.back().revents != 0 && drainer_.receive()) is_draining_ = false;
    if (has_outbox && !is_draining_ && now >= drain_at) {
      drainer_.send(drain_outbox, {"0", "0", "{}"});
      is_draining_ = true;
      drain_at = now + drain_interval_ns;
    }
    for (std::size_t i = 0; i < connections; ++i) {
      auto& one = buyers_[i];
      if (sockets[i].revents == 0 || !one.connection.receive()) continue;
      if (one.next == one.statements->size()) {
        if (now >= measured_to) {
          sockets[i].fd = -1;
          --buying;
          continue;
        }
        if (now >= measured_from) ++measured;
        start(one);
      }
      send(one);
    }
  }
  return measured / seconds;
}

void postgres_buyers::drain() {
  std::vector<pollfd> socket{{.fd = drainer_.socket(), .events = POLLIN}};
  for (; is_draining_; is_draining_ = !drainer_.receive()) wait_for_any(socket);
  drainer_.run(drain_outbox);
}

}  // namespace resalehub::bench
