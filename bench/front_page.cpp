// The benchmark `front`: visitors read the front page with gzip on 64 connections. The ceiling is
// nginx with a worker for each two cores, which sends the same compressed bytes from a file.

#include <algorithm>
#include <fstream>
#include <thread>

#include "bench/benchmarks.hpp"
#include "bench/browsed_market.hpp"
#include "bench/market_settings.hpp"

namespace resalehub::bench {
namespace {

constexpr const char* nginx_program = "/usr/sbin/nginx";
constexpr std::uint64_t listings_max = 24'000;

/// Writes the page and a configuration into `place`, and returns the command that serves them.
std::vector<std::string> prepare_nginx(const std::filesystem::path& place, const endpoint& at,
                                       const std::string& page) {
  std::ofstream(place / "index.html", std::ios::binary) << page;
  std::ofstream config(place / "nginx.conf");
  config << "daemon off; pid nginx.pid; user root; events {}\n"
         << "worker_processes " << std::max(1U, std::thread::hardware_concurrency() / 2) << ";\n"
         << "http { access_log off; keepalive_requests 1000000000; open_file_cache max=8;\n";
  for (const auto* kind : {"client_body", "proxy", "fastcgi", "uwsgi", "scgi"})
    config << kind << "_temp_path temp;\n";
  config << "server { listen " << at.address << ':' << at.port
         << "; root .; add_header Content-Encoding gzip; } }\n";
  return {nginx_program, "-p", place.string(), "-c", "nginx.conf", "-e", "stderr"};
}

}  // namespace

void measure_front_page(const settings& all, report& into) {
  const work_directory data(all.directory);
  const work_directory files(all.directory);
  const server node(all, data.path());
  change_settings(node, without_spam_holds);
  browsed_market market(node.endpoints(), std::min(all.listings, listings_max));
  wait_until_quiet(node);
  const auto visits = repeat_requests([&](std::string& out) { market.ask_front_page(out); });
  std::string page;
  run_load(node.http(), {},
           {.ask = [&](std::size_t which,
                       std::string& out) { return page.empty() && visits.ask(which, out); },
            .take = [&](std::size_t, const reply& answer) { page = answer.body; }});

  const endpoint nginx_at{.port = free_port()};
  std::optional<child_process> nginx;
  if (!all.compares_programs && std::filesystem::exists(nginx_program)) {
    nginx.emplace(prepare_nginx(std::filesystem::absolute(files.path()), nginx_at, page),
                  files.path() / "nginx.log");
    wait_for_listener(nginx_at, *nginx);
  }
  const load_plan plan{.connections = 64, .warm_up_s = all.seconds / 5, .measured_s = all.seconds};
  std::vector<double> per_s, nginx_per_s;
  for (int round = 0; round < all.rounds; ++round) {
    all.take_turn();
    per_s.push_back(run_load(node.http(), plan, visits).per_s());
    if (nginx) nginx_per_s.push_back(run_load(nginx_at, plan, visits).per_s());
  }
  auto found = median_figure("front.pages", per_s, "pages/s");
  if (nginx) found.ceiling = median(nginx_per_s);
  found.goal = 0.8;
  found.details.emplace_back("bytes", static_cast<double>(page.size()));
  into.add(std::move(found));
}

}  // namespace resalehub::bench
