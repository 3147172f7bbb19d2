// The benchmark `pages`: visitors read the HTML of listings on 64 connections, without and with
// gzip. The ceiling is the JSON of the same listings, asked for in the same way. For `gzip_first`,
// each request names one of many hosts, so that the node has not compressed that page before.

#include "bench/benchmarks.hpp"
#include "bench/readers.hpp"

namespace resalehub::bench {
namespace {

constexpr double floor_ratio = 0.25;

struct visit_kind {
  std::string name;
  std::string encoding;
  int hosts = 1;
};

std::vector<std::string> prepare_visits(const std::vector<std::string>& listings,
                                        const std::string& folder, const visit_kind& kind) {
  std::vector<std::string> prepared;
  for (int host = 0; host < kind.hosts; ++host)
    for (const auto& id : listings)
      prepared.push_back("GET " + folder + id + " HTTP/1.1\r\nHost: shop" + std::to_string(host) +
                         ".test\r\nAccept-Encoding: " + kind.encoding + "\r\n\r\n");
  return prepared;
}

figure compare_with_json(const settings& all, const server& node,
                         const std::vector<std::string>& listings, const visit_kind& kind) {
  const auto for_json = prepare_visits(listings, "/v1/listings/", kind);
  const auto for_html = prepare_visits(listings, "/listings/", kind);
  std::vector<double> json_per_s, html_per_s;
  latency_histogram latency;
  usage before, after;
  std::uint64_t answers = 0;
  for (int round = 0; round < all.rounds; ++round) {
    all.take_turn();
    json_per_s.push_back(read_for(all.seconds, {node.http()}, for_json).per_s());
    before += usage_of(node);
    const auto run = read_for(all.seconds, {node.http()}, for_html);
    after += usage_of(node);
    html_per_s.push_back(run.per_s());
    latency.add(run.latency);
    answers += run.all_answers;
  }
  figure found{.name = "pages." + kind.name,
               .value = median(html_per_s),
               .unit = "pages/s",
               .ceiling = median(json_per_s),
               .floor = floor_ratio,
               .rounds = html_per_s};
  add_latency(found, latency);
  add_costs(found, before, after, answers);
  return found;
}

}  // namespace

void measure_pages(const settings& all, report& into) {
  const work_directory place(all.directory);
  const server node(all, place.path());
  const auto listings =
      publish_listings(node.http(), sign_up_seller(node.http()), {.listings = shop_listings});
  for (const auto& kind :
       {visit_kind{"identity", "identity"}, {"gzip", "gzip"}, {"gzip_first", "gzip", 20}})
    into.add(compare_with_json(all, node, listings, kind));
}

}  // namespace resalehub::bench
