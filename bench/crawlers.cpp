// The benchmark `crawlers`: shoppers read listings of a market that has 100,000, while another
// client asks for the feed and the sitemaps as fast as it can. The ceiling is the same reads
// without that client. The safeguards are off, so no rate limit helps.

#include <algorithm>
#include <future>
#include <utility>

#include "bench/benchmarks.hpp"
#include "bench/readers.hpp"

namespace resalehub::bench {
namespace {

constexpr double floor_ratio = 0.8;
constexpr std::uint64_t listings_max = 100'000;
constexpr std::size_t crawler_connections = 2;

// A grey PNG file of 8 by 8 pixels. The feed leaves out listings without a photo.
constexpr char photo_bytes[] =
    "\x89\x50\x4e\x47\x0d\x0a\x1a\x0a\x00\x00\x00\x0d\x49\x48\x44\x52\x00\x00\x00\x08\x00\x00"
    "\x00\x08\x08\x00\x00\x00\x00\xe1\x64\xe1\x57\x00\x00\x00\x0e\x49\x44\x41\x54\x78\xda\x63"
    "\x68\x80\x02\x06\xca\x18\x00\x80\x84\x20\x01\x10\xe8\x6a\x17\x00\x00\x00\x00\x49\x45\x4e"
    "\x44\xae\x42\x60\x82";
constexpr std::string_view photo{photo_bytes, sizeof photo_bytes - 1};
constexpr std::string_view photo_sha256 =
    "d101540190353341c73b1daf7df09d93eb5f05a5091fc72c3df9979aa70e3425";

std::string upload_photo(const endpoint& to, const person& seller) {
  const auto size = std::to_string(photo.size());
  const auto started =
      send_once(to, {.method = "POST",
                     .path = "/v1/uploads",
                     .token = seller.token,
                     .body = R"({"content_type":"image/png","bytes":)" + size + R"(,"sha256":")" +
                             std::string{photo_sha256} + R"("})",
                     .keyed = true});
  bool is_sent = false;
  run_load(to, {},
           {.ask =
                [&](std::size_t, std::string& out) {
                  out = "PUT " + std::string{text_in(started, "url")} +
                        " HTTP/1.1\r\nHost: localhost\r\nContent-Type: image/png\r\n"
                        "Content-Length: " +
                        size + "\r\n\r\n" + std::string{photo};
                  return !std::exchange(is_sent, true);
                },
            .take = [](std::size_t, const reply& answer) { expect(answer, 200); }});
  const auto completed = send_once(
      to, {.method = "POST",
           .path = "/v1/uploads/" + std::string{text_in(started, "upload_id")} + "/complete",
           .token = seller.token});
  return std::string{text_in(completed, "id")};
}

std::string crawler_request(const std::string& path, const std::string& host,
                            const std::string& encoding) {
  return "GET " + path + " HTTP/1.1\r\nHost: " + host + "\r\nAccept-Encoding: " + encoding +
         "\r\n\r\n";
}

/// The largest files again and again, without compression: this costs sending.
std::string repeated_request(std::size_t number) {
  const char* paths[] = {"/feeds/google.xml", "/sitemap.xml",
                         "/sitemaps/listings-0-281474976710656.xml"};
  return crawler_request(paths[number % std::size(paths)], "localhost", "identity");
}

/// No request is like an earlier one: this costs building.
std::string varied_request(std::size_t number) {
  const auto unique = std::to_string(number);
  const std::string paths[] = {"/feeds/google.xml?parts=" + std::to_string(1 + number % 16),
                               "/sitemap.xml?" + unique,
                               "/sitemaps/listings-" + unique + "-281474976710656.xml"};
  return crawler_request(paths[number % std::size(paths)], "shop" + unique + ".test", "gzip");
}

struct crawler {
  std::string name;
  std::string (*request_number)(std::size_t);
  std::size_t sent = 0;
  std::vector<double> reads_per_s;
  latency_histogram latency;
};

void read_beside(crawler& client, const settings& all, const server& node,
                 const std::vector<std::string>& reads) {
  const auto end_ns = now_ns() + static_cast<std::int64_t>(1.2 * all.seconds * 1e9);  // warm-up
  const script crawl{.ask =
                         [&](std::size_t, std::string& out) {
                           if (now_ns() > end_ns) return false;
                           out = client.request_number(client.sent++);
                           return true;
                         },
                     .take = [](std::size_t, const reply& answer) { expect(answer, 200); }};
  auto crawling = std::async(std::launch::async, [&] {
    run_load(node.http(), {.connections = crawler_connections}, crawl);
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
  stock wanted{.listings = std::min(all.listings, listings_max)};
  for (const auto& seller : sellers) wanted.photos.push_back(upload_photo(node.http(), seller));
  publish_listings(node.http(), sellers, wanted);
  wait_until_quiet(node);
  read_for(1, {node.http()}, reads);  // loads the listings and checks the tokens

  crawler clients[] = {{.name = "repeated", .request_number = repeated_request},
                       {.name = "varied", .request_number = varied_request}};
  std::vector<double> alone_per_s;
  for (int round = 0; round < all.rounds; ++round) {
    all.take_turn();
    alone_per_s.push_back(read_for(all.seconds, {node.http()}, reads).per_s());
    for (auto& client : clients) read_beside(client, all, node, reads);
  }
  for (const auto& client : clients) {
    auto found = median_figure("crawlers." + client.name, client.reads_per_s, "reads/s");
    found.ceiling = median(alone_per_s);
    found.floor = floor_ratio;
    add_latency(found, client.latency);
    found.details.emplace_back("files", static_cast<double>(client.sent));
    into.add(found);
  }
}

}  // namespace resalehub::bench
