#include "bench/market_settings.hpp"

#include <chrono>
#include <nlohmann/json.hpp>
#include <stdexcept>
#include <thread>

namespace resalehub::bench {
namespace {

constexpr std::int64_t spreading_ns_max = 60'000'000'000;

nlohmann::json fetch_json(const endpoint& at, const request& what) {
  const auto response = send_accepted(at, what);
  return nlohmann::json::parse(response.substr(response.find("\r\n\r\n")));
}

}  // namespace

void change_settings(const endpoint& admin, const std::vector<endpoint>& nodes,
                     std::string_view patch) {
  auto wanted = fetch_json(admin, {.method = "GET", .path = "/admin/market"});
  wanted.merge_patch(nlohmann::json::parse(patch));
  const auto saved =
      fetch_json(admin, {.method = "PUT", .path = "/admin/market", .body = wanted.dump()});
  const auto deadline_ns = now_ns() + spreading_ns_max;
  for (const auto& node : nodes)
    while (fetch_json(node, {.method = "GET", .path = "/v1/market"}) != saved) {
      if (now_ns() > deadline_ns) throw std::runtime_error("a node lacks the new settings");
      std::this_thread::sleep_for(std::chrono::milliseconds{5});
    }
}

}  // namespace resalehub::bench
