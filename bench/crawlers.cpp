// The benchmark `crawlers`: shoppers read listings of a market that has 100,000, while another
// client asks for the feed and the sitemaps as fast as it can. The ceiling is the same reads
// without that client. It has a new address in each round, and goes on when it is over its limit.

#include <algorithm>
#include <future>
#include <stdexcept>
#include <utility>

#include "bench/benchmarks.hpp"
#include "bench/market_settings.hpp"
#include "bench/readers.hpp"

namespace resalehub::bench {
namespace {

constexpr double floor_ratio = 0.8;
constexpr std::uint64_t listings_max = 100'000;
constexpr std::size_t crawler_connections = 2;
constexpr std::uint32_t first_crawler_address = 0x7f01'0001;  // 127.1.0.1

std::string crawler_request(const std::string& path, const std::string& host,
                            const std::string& encoding) {
  return "GET " + path + " HTTP/1.1\r\nHost: " + host + "\r\nAccept-Encoding: " + encoding +
         "\r\n\r\n";
}

/// The largest files again and again, without compression: this costs sending.
std::string repeated_request(std::size_t number, const std::string& sitemap) {
  const std::string paths[] = {"/feeds/google.xml", "/sitemap.xml", sitemap};
  return crawler_request(paths[number % std::size(paths)], "localhost", "identity");
}

/// No request is like an earlier one: this costs building.
std::string varied_request(std::size_t number, const std::string& sitemap) {
  const auto unique = std::to_string(number);
  const std::string paths[] = {"/feeds/google.xml?parts=" + std::to_string(1 + number % 16),
                               "/sitemap.xml?" + unique, sitemap + '?' + unique};
  return crawler_request(paths[number % std::size(paths)], "shop" + unique + ".test", "gzip");
}

/// Returns the path of the first sitemap of listings that the index names.
std::string find_sitemap(const server& node) {
  const auto index = send_accepted(node.http(), {.method = "GET", .path = "/sitemap.xml"});
  const auto begin = index.find("/sitemaps/listings-");
  if (begin == index.npos) throw std::runtime_error("the index names no sitemap of listings");
  return index.substr(begin, index.find('<', begin) - begin);
}

struct crawler {
  std::string name;
  std::string (*request_number)(std::size_t, const std::string& sitemap);
  std::size_t sent = 0, refused = 0;
  std::vector<double> reads_per_s;
  latency_histogram latency;
};

void read_beside(crawler& client, const settings& all, const server& node,
                 const std::vector<std::string>& reads, std::uint32_t address) {
  const auto sitemap = find_sitemap(node);
  const auto end_ns = now_ns() + static_cast<std::int64_t>(1.2 * all.seconds * 1e9);  // warm-up
  const script crawl{.ask =
                         [&](std::size_t, std::string& out) {
                           if (now_ns() > end_ns) return false;
                           out = client.request_number(client.sent++, sitemap);
                           return true;
                         },
                     .take =
                         [&](std::size_t, const reply& answer) {
                           if (answer.status == 429) ++client.refused;
                           else expect(answer, 200);
                         }};
  auto crawling = std::async(std::launch::async, [&] {
    run_load(node.http(), {.connections = crawler_connections, .client_address = address}, crawl);
  });
  const auto run = read_for(all.seconds, {node.http()}, reads);
  crawling.get();
  client.reads_per_s.push_back(run.per_s());
  client.latency.add(run.latency);
}

}  // namespace

void measure_crawlers(const settings& all, report& into) {
  const work_directory place(all.directory);
  const server node(all, place.path());
  const auto reads = prepare_reads(shop{node.http()});
  const auto sellers = sign_up_sellers(node.http(), shop_sellers);
  change_settings(node, without_spam_holds);
  stock wanted{.listings = std::min(all.listings, listings_max)};
  for (const auto& seller : sellers) wanted.photos.push_back(upload_photo(node.http(), seller));
  publish_listings(node.http(), sellers, wanted);
  wait_until_quiet(node);
  read_for(1, {node.http()}, reads);  // loads the listings and checks the tokens

  crawler clients[] = {{.name = "repeated", .request_number = repeated_request},
                       {.name = "varied", .request_number = varied_request}};
  std::vector<double> alone_per_s;
  auto address = first_crawler_address;
  for (int round = 0; round < all.rounds; ++round) {
    all.take_turn();
    alone_per_s.push_back(read_for(all.seconds, {node.http()}, reads).per_s());
    for (auto& client : clients) read_beside(client, all, node, reads, address++);
  }
  for (const auto& client : clients) {
    auto found = median_figure("crawlers." + client.name, client.reads_per_s, "reads/s");
    found.ceiling = median(alone_per_s);
    found.floor = floor_ratio;
    add_latency(found, client.latency);
    found.details.emplace_back("files", static_cast<double>(client.sent - client.refused));
    found.details.emplace_back("refused", static_cast<double>(client.refused));
    into.add(found);
  }
}

}  // namespace resalehub::bench
