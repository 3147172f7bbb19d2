// The benchmarks `moving`: `resalehub market import` brings a market into one new node or three,
// with two kills on the way. The staff's exports and `verify` check the result. The same then runs
// with ten times the records. Below 50,000 orders, the small file does not fill the command's
// buffers, so the ratio of memory says nothing.

#include <signal.h>
#include <sys/socket.h>
#include <unistd.h>

#include <array>
#include <chrono>
#include <fstream>
#include <iterator>
#include <stdexcept>
#include <thread>

#include "bench/benchmarks.hpp"
#include "bench/local_nodes.hpp"
#include "bench/test_data.hpp"

namespace resalehub::bench {
namespace {

constexpr std::size_t growth = 10;
constexpr double memory_ratio_most = 1.25;
constexpr std::chrono::milliseconds poll_interval{5};

/// There are as many listings as orders, and a tenth as many people. Every fifth person sells. The
/// orders come first, because a file need not be sorted.
void write_market_file(const std::filesystem::path& path, std::size_t orders) {
  const auto people = orders / 10;
  const auto seller_of = [&](std::size_t listing) { return listing % (people / 5) * 5; };
  const auto price_of = [](std::size_t listing) {
    return R"({"amount":)" + std::to_string(500 + listing % 9000) + R"(,"currency":"EUR"})";
  };
  const auto time_of = [](std::size_t n) {
    return std::to_string(2018 + n % 6) + "-0" + std::to_string(1 + n % 7) + "-" +
           std::to_string(10 + n % 17) + "T12:00:00Z";
  };
  std::ofstream file(path);
  file << R"({"type":"market","format":1,"source":"benchmark"})" << '\n';
  for (std::size_t n = 0; n < orders; ++n)
    file << R"({"type":"order","id":"o)" << n << R"(","buyer":"p)"
         << (seller_of(n) + 1 + n % (people - 1)) % people << R"(","seller":"p)" << seller_of(n)
         << R"(","placed_at":")" << time_of(n) << R"(","lines":[{"listing":"l)" << n
         << R"(","title":"Bicycle )" << n << R"(","unit_price":)" << price_of(n) << "}]}\n";
  for (std::size_t n = 0; n < orders; ++n)
    file << R"({"type":"listing","id":"l)" << n << R"(","seller":"p)" << seller_of(n)
         << R"(","title":"Bicycle )" << n
         << R"(","description":"Three gears, new tyres and a scratch on the frame. It was kept )"
         << R"(in a dry cellar.","category":"bikes","price":)" << price_of(n)
         << R"(,"quantity":2,"sold":1,"created_at":")" << time_of(n) << "\"}\n";
  for (std::size_t n = 0; n < people; ++n)
    file << R"({"type":"person","id":"p)" << n << R"(","email":"person)" << n
         << R"(@example.org","email_verified":true,"display_name":"Person )" << n
         << R"(","created_at":"2017-03-01T09:00:00Z"})" << '\n';
  file << R"({"type":"end","records":)" << people + 2 * orders << "}\n";
  if (!file.flush()) throw std::runtime_error("the market file cannot be written");
}

std::string text_of(const std::filesystem::path& path) {
  std::ifstream file(path);
  return {std::istreambuf_iterator<char>(file), {}};
}

std::string address_of(const endpoint& at) { return at.address + ":" + std::to_string(at.port); }

struct import_costs {
  double seconds = 0, check_s = 0, peak_mib = 0, command_s = 0;
};

/// Kills the node that the command talks to during the listings, and the next one, if there is
/// one, during the orders. Each starts again at once.
import_costs import_with_kills(const settings& all, const std::filesystem::path& place,
                               local_nodes& cluster, std::size_t orders) {
  const auto log = place / "import.log";
  const auto start_ns = now_ns();
  const auto elapsed_s = [&] { return static_cast<double>(now_ns() - start_ns) / 1e9; };
  child_process command({all.resalehub, "market", "import", place / "market.ndjson", "--admin",
                         address_of(cluster.nodes()[0].admin), "--scratch-dir", place},
                        log);
  import_costs costs;
  // Returns false if the command ends first.
  const auto watch_until = [&](const std::function<bool()>& has_happened) {
    for (; !command.ended(); std::this_thread::sleep_for(poll_interval)) {
      try {
        costs.peak_mib = static_cast<double>(resident_bytes_max(command.id())) / (1 << 20);
        costs.command_s = processor_s(command.id());
      } catch (const std::runtime_error&) {
        continue;  // it is ending
      }
      if (has_happened()) return true;
    }
    return false;
  };
  const auto watch_until_line = [&](const char* line, double delay_s) {
    const bool is_seen = watch_until([&] { return text_of(log).find(line) != std::string::npos; });
    const auto due_s = elapsed_s() + delay_s;
    if (!is_seen || !watch_until([&] { return elapsed_s() >= due_s; }))
      throw std::runtime_error("the import has ended too early:\n" + text_of(log));
  };

  watch_until_line("importing people", 0);
  costs.check_s = elapsed_s();
  const double into_type_s = static_cast<double>(orders) / 100'000;
  watch_until_line("importing listings", into_type_s);
  cluster.kill(0);
  cluster.start(0);
  watch_until_line("importing orders", into_type_s);
  // A small import could end before the first node is back.
  ::kill(command.id(), SIGSTOP);
  cluster.wait_until_ready(0);
  const auto second = 1 % cluster.nodes().size();
  cluster.kill(second);
  ::kill(command.id(), SIGCONT);
  cluster.start(second);
  watch_until([] { return false; });
  costs.seconds = elapsed_s();
  if (command.wait_for_end() != 0) throw std::runtime_error("the import failed:\n" + text_of(log));
  cluster.wait_until_ready(second);
  return costs;
}

/// Asks in HTTP/1.0, so that the body has no chunks. Each item's line starts with its id.
std::size_t count_exported(const endpoint& at, const person& owner, const std::string& list,
                           std::string_view id_prefix) {
  const int socket = connect_to(at);
  const auto head = "GET /v1/admin/exports/" + list +
                    " HTTP/1.0\r\nHost: localhost\r\nAuthorization: Bearer " + owner.token +
                    "\r\n\r\n";
  ::send(socket, head.data(), head.size(), MSG_NOSIGNAL);
  std::size_t items = 0;
  std::string line;
  std::array<char, 1 << 16> buffer;
  for (ssize_t size; (size = ::read(socket, buffer.data(), buffer.size())) > 0;)
    for (const char c : std::string_view{buffer.data(), static_cast<std::size_t>(size)}) {
      if (c != '\n') line += c;
      else items += std::exchange(line, {}).starts_with(id_prefix);
    }
  ::close(socket);
  return items;
}

void check_market(const settings& all, const std::filesystem::path& place,
                  const local_nodes& cluster, std::size_t orders) {
  const auto& node = cluster.nodes().back();
  child_process verify({all.resalehub, "verify", "--admin", address_of(node.admin)},
                       place / "verify.log");
  if (verify.wait_for_end() != 0)
    throw std::runtime_error("verify has failed:\n" + text_of(place / "verify.log"));

  const auto owner = sign_up_staff(node.admin, cluster.endpoints(), "administrator");
  wait_until_quiet(cluster);
  const auto expect_count = [&](const char* list, std::string_view prefix, std::size_t wanted) {
    prove_identity(node.http, owner);
    if (const auto found = count_exported(node.http, owner, list, prefix); found != wanted)
      throw std::runtime_error("the export has " + std::to_string(found) + " " + list + ", not " +
                               std::to_string(wanted));
  };
  expect_count("people", "usr_", orders / 10 + 1);
  expect_count("listings", "lst_", orders);
  expect_count("orders", "ord_", orders);
}

import_costs measure_size(const settings& all, report& into, const std::string& name,
                          std::size_t nodes, std::size_t orders) {
  const work_directory place(all.directory);
  write_market_file(place.path() / "market.ndjson", orders);
  local_nodes cluster(all, place.path(), nodes);
  const auto costs = import_with_kills(all, place.path(), cluster, orders);
  check_market(all, place.path(), cluster, orders);
  const auto records = static_cast<double>(orders / 10 + 2 * orders);
  into.add({.name = name,
            .value = records / costs.seconds,
            .unit = "records/s",
            .details = {{"records", records},
                        {"seconds", costs.seconds},
                        {"check_s", costs.check_s},
                        {"command_processor_s", costs.command_s},
                        {"command_peak_mib", costs.peak_mib}}});
  return costs;
}

void measure_moving(const settings& all, report& into, const std::string& name, std::size_t nodes) {
  const auto small = measure_size(all, into, name + ".small", nodes, all.moving_orders);
  const auto large = measure_size(all, into, name + ".large", nodes, growth * all.moving_orders);
  into.add({.name = name + ".time", .value = large.seconds / small.seconds, .unit = "large/small"});
  into.add({.name = name + ".memory",
            .value = large.peak_mib / small.peak_mib,
            .unit = "large/small",
            .most = memory_ratio_most});
}

}  // namespace

void measure_moving_to_node(const settings& all, report& into) {
  measure_moving(all, into, "moving.node", 1);
}

void measure_moving_to_cluster(const settings& all, report& into) {
  measure_moving(all, into, "moving.cluster", 3);
}

}  // namespace resalehub::bench
