// The benchmark `office`: one node's market grows to a tenth of `--orders`, and then to all of
// them. At each size, a restarted node answers the overview and the first page of each list, and
// exports all orders. The times are ratios of the large market to the small one. Below 250,000
// orders, the small market cannot fill the pages of 50 payouts and coupons.

#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cstdlib>
#include <stdexcept>
#include <utility>

#include "bench/benchmarks.hpp"
#include "bench/market_settings.hpp"
#include "bench/shoppers.hpp"

namespace resalehub::bench {
namespace {

constexpr double ratio_most = 2;
/// For the cache and the accounts whose names are read. 300,000 orders are a file of 52 MiB.
constexpr double export_growth_mib_most = 32;
constexpr std::size_t reads_per_round = 100;
constexpr double mebibyte = 1 << 20;

struct office_page {
  std::string name;
  std::string path;
};

/// For each 1,000 orders, a market has 100 listings, 10 buyers, 2 sellers with a payout each, and 2
/// coupons. One order in ten is shipped, and one in a hundred received. At each size, the same
/// 20 tickets wait for staff.
struct growing_market {
  person owner;
  person first_seller;
  std::size_t orders = 0;
};

request post(const person& who, std::string path, std::string body = "{}") {
  return {.method = "POST", .path = std::move(path), .token = who.token, .body = std::move(body)};
}

void expect_success(std::size_t, const reply& answer) {
  if (answer.status >= 300) expect(answer, 200);
}

void send_each(const endpoint& to, std::size_t count, std::function<request(std::size_t)> at) {
  send_all(to, {.count = count, .at = std::move(at), .take = expect_success});
}

std::vector<person> add_sellers(const endpoint& to, std::size_t count) {
  const auto sellers = sign_up_sellers(to, count);
  send_each(to, count, [&](std::size_t n) {
    return post(sellers[n], "/v1/me/seller/coupons",
                R"({"percent_off":5,"code":"C)" + std::to_string(fresh_number()) + R"("})");
  });
  send_each(to, count,
            [&](std::size_t n) { return post(sellers[n], "/v1/me/seller/payout-account"); });
  send_each(to, count, [&](std::size_t n) {
    auto choice = post(sellers[n], "/v1/sandbox/bank", R"({"behaviour":"pays"})");
    choice.method = "PUT";
    return choice;
  });
  return sellers;
}

void grow(const server& node, growing_market& market, std::size_t orders) {
  const auto& to = node.http();
  const auto count = orders - std::exchange(market.orders, orders);
  const auto buyers = sign_up(to, std::max<std::size_t>(count / 100, 64));
  const auto sellers = add_sellers(to, std::max<std::size_t>(count / 500, 1));
  if (market.first_seller.id.empty())
    send_each(to, 20, [&](std::size_t n) {
      auto ticket = post(buyers[n], "/v1/support-tickets", R"({"subject":"Help","text":"How?"})");
      ticket.keyed = true;
      return ticket;
    });
  // The number of listings is a multiple of that of sellers, so purchase n is of seller n.
  const auto listings = publish_listings(to, sellers, {.listings = sellers.size() * 50});
  std::vector<std::string> paths(count);
  send_all(to, {.count = count,
                .at =
                    [&](std::size_t n) {
                      return purchase_at_once(buyers[n % buyers.size()],
                                              listings[n % listings.size()]);
                    },
                .take =
                    [&](std::size_t n, const reply& answer) {
                      expect(answer, 201);
                      const auto id = answer.body.substr(answer.body.find("\"ord_") + 1);
                      paths[n] = "/v1/orders/" + std::string{id.substr(0, id.find('"'))};
                    },
                .connections = std::min<std::size_t>(buyers.size(), 256)});
  // Every tenth turn of the sellers is shipped, so that these orders are spread over the time.
  const auto shipped = [&](std::size_t n) {
    return n / sellers.size() * sellers.size() * 10 + n % sellers.size();
  };
  const auto shipped_count = std::max<std::size_t>(count / 10 / sellers.size(), 1) * sellers.size();
  send_each(to, shipped_count, [&](std::size_t n) {
    return post(sellers[n % sellers.size()], paths[shipped(n)] + "/ship", R"({"carrier":"DHL"})");
  });
  send_each(to, shipped_count / 10, [&](std::size_t n) {
    return post(buyers[shipped(n) % buyers.size()], paths[shipped(n)] + "/confirm-receipt");
  });
  wait_until_quiet(node);
  send_each(node.admin(), 1, [](std::size_t) {
    return request{.method = "POST", .path = "/admin/payouts/run", .body = "{}", .keyed = true};
  });
  wait_until_quiet(node);
  if (market.first_seller.id.empty()) market.first_seller = sellers.front();
}

std::vector<office_page> pages_of(const growing_market& market) {
  const std::string lists = "/v1/admin/lists/";
  return {{"overview", "/v1/admin/overview"},
          {"overview_by_month", "/v1/admin/overview?by=month"},
          {"attention", "/v1/admin/overview/attention"},
          {"to_do", "/v1/admin/to-do"},
          {"people", lists + "people?limit=50"},
          {"listings", lists + "listings?limit=50"},
          {"orders", lists + "orders?limit=50"},
          {"orders_by_status", lists + "orders?limit=50&status=received"},
          {"orders_by_date", lists + "orders?limit=50&from=2020-01-01&to=2999-12-31"},
          {"orders_of_seller", lists + "orders?limit=50&seller=" + market.first_seller.id},
          {"payouts", lists + "payouts?limit=50"},
          {"coupons", lists + "coupons?limit=50"}};
}

double page_ms(const server& node, const person& owner, const office_page& page) {
  std::vector<double> times;
  send_all(node.http(), {.count = reads_per_round,
                         .at =
                             [&](std::size_t) {
                               return request{"GET", page.path, owner.token};
                             },
                         .take =
                             [&](std::size_t, const reply& answer) {
                               expect(answer, 200);
                               if (answer.body.starts_with(R"({"data":[])"))
                                 throw std::runtime_error("the list is empty: " + page.path);
                               times.push_back(static_cast<double>(answer.took_ns) / 1e6);
                             },
                         .connections = 1});
  return median(times);
}

/// Each round reads all pages, so a disturbance does not hit all rounds of one page.
std::vector<double> time_pages(const settings& all, const server& node,
                               const growing_market& market) {
  const auto pages = pages_of(market);
  std::vector<std::vector<double>> rounds(pages.size());
  for (int round = 0; round < all.rounds; ++round)
    for (std::size_t n = 0; n < pages.size(); ++n)
      rounds[n].push_back(page_ms(node, market.owner, pages[n]));
  std::vector<double> medians(pages.size());
  std::ranges::transform(rounds, medians.begin(), median);
  return medians;
}

struct export_costs {
  double before_mib = 0, peak_mib = 0, file_mib = 0, seconds = 0;
};

/// Asks in HTTP/1.0, so that the body has no chunks and its lines can be counted as they arrive.
export_costs export_orders(const server& node, const growing_market& market) {
  const auto resident_mib = [&] {
    return static_cast<double>(resident_bytes(node.id())) / mebibyte;
  };
  prove_identity(node.http(), market.owner);
  export_costs costs{.before_mib = resident_mib()};
  const auto start_ns = now_ns();
  const int socket = connect_to(node.http());
  const auto head =
      "GET /v1/admin/exports/orders HTTP/1.0\r\nHost: localhost\r\n"
      "Authorization: Bearer " +
      market.owner.token + "\r\n\r\n";
  ::send(socket, head.data(), head.size(), MSG_NOSIGNAL);
  std::size_t orders = 0;
  std::array<char, 1 << 16> buffer;
  char previous = 0;
  for (ssize_t size; (size = ::read(socket, buffer.data(), buffer.size())) > 0;) {
    for (const char c : std::string_view{buffer.data(), static_cast<std::size_t>(size)})
      orders += std::exchange(previous, c) == '\n' && c == 'o';  // the line begins with "ord_"
    costs.file_mib += static_cast<double>(size) / mebibyte;
    costs.peak_mib = std::max(costs.peak_mib, resident_mib());
  }
  ::close(socket);
  costs.seconds = static_cast<double>(now_ns() - start_ns) / 1e9;
  if (orders != market.orders)
    throw std::runtime_error("the export has " + std::to_string(orders) + " orders");
  return costs;
}

struct office_costs {
  std::vector<double> pages_ms;
  export_costs of_export;
};

office_costs measure_size(const settings& all, const work_directory& place, growing_market& market,
                          std::size_t orders) {
  {
    // The list of payouts needs sellers who are paid on the day of their first sale.
    const server node(all, place.path(),
                      {"orders.hold_until_completed=false", "payouts.first_sales_hold_ms=0"});
    change_settings(node, R"({"safeguards":{"payout_checks":false}})");
    if (market.orders == 0)
      market.owner = sign_up_staff(node.admin(), node.endpoints(), "administrator");
    grow(node, market, orders);
  }
  office_costs costs;
  {
    const server node(all, place.path());
    wait_until_quiet(node);
    costs.pages_ms = time_pages(all, node, market);
  }
  // The export could use unseen what tcmalloc keeps from the start, and would fill a large cache.
  ::setenv("TCMALLOC_AGGRESSIVE_DECOMMIT", "true", 1);
  const server node(all, place.path(), {"storage.state_cache_bytes=8388608"});
  ::unsetenv("TCMALLOC_AGGRESSIVE_DECOMMIT");
  wait_until_quiet(node);
  costs.of_export = export_orders(node, market);
  return costs;
}

}  // namespace

void measure_office(const settings& all, report& into) {
  const work_directory place(all.directory);
  growing_market market;
  const auto small = measure_size(all, place, market, all.orders / 10);
  const auto large = measure_size(all, place, market, all.orders);
  const auto pages = pages_of(market);
  for (std::size_t n = 0; n < pages.size(); ++n)
    into.add({.name = "office." + pages[n].name,
              .value = large.pages_ms[n] / small.pages_ms[n],
              .unit = "large/small",
              .most = ratio_most,
              .details = {{"small_ms", small.pages_ms[n]}, {"large_ms", large.pages_ms[n]}}});
  const auto &few = small.of_export, &many = large.of_export;
  into.add({.name = "office.export_memory",
            .value = many.peak_mib - many.before_mib,
            .unit = "MiB more",
            .most = export_growth_mib_most,
            .details = {{"small_mib_more", few.peak_mib - few.before_mib},
                        {"small_peak_ratio", few.peak_mib / few.before_mib},
                        {"large_peak_ratio", many.peak_mib / many.before_mib},
                        {"large_before_mib", many.before_mib},
                        {"large_file_mib", many.file_mib},
                        {"large_s", many.seconds}}});
}

}  // namespace resalehub::bench
