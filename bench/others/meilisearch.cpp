#include "bench/others/meilisearch.hpp"

#include <unistd.h>

#include <chrono>
#include <cstdlib>
#include <sstream>
#include <stdexcept>
#include <thread>

#include "base/encoding/json.hpp"

namespace resalehub::bench {
namespace {

std::optional<std::string> find_program() {
  const char* path = std::getenv("PATH");
  std::istringstream folders{path != nullptr ? path : ""};
  for (std::string folder; std::getline(folders, folder, ':');)
    if (const auto file = folder + "/meilisearch"; ::access(file.c_str(), X_OK) == 0) return file;
  return std::nullopt;
}

std::string json_of(std::span<const search::document> listings) {
  std::string json;
  for (const auto& one : listings) {
    json += json.empty() ? '[' : ',';
    json += R"({"id":)" + to_json(one.card.id) + R"(,"title":)" + to_json(one.card.title) +
            R"(,"description":)" + to_json(one.description) + R"(,"category":)" +
            to_json(one.card.category) + R"(,"condition":)" + to_json(one.card.condition) +
            R"(,"price":)" + to_json(one.card.price) + "}";
  }
  return json + ']';
}

}  // namespace

std::optional<std::string> meilisearch::missing_reason() {
  if (find_program()) return std::nullopt;
  return "The program meilisearch is not on the PATH. conda-forge has a package of that name.";
}

meilisearch::meilisearch(const std::filesystem::path& place,
                         std::span<const search::document> listings)
    : http_{.port = free_port()},
      process_({*find_program(), "--no-analytics", "--log-level", "ERROR", "--http-addr",
                http_.address + ":" + std::to_string(http_.port), "--db-path",
                (place / "meilisearch").string(), "--dump-dir", (place / "dumps").string()},
               place / "meilisearch.log") {
  wait_for_listener(http_, process_);
  run_task({.method = "PATCH",
            .path = "/indexes/listings/settings",
            .body = R"({"searchableAttributes":["title","description"],)"
                    R"("filterableAttributes":["category","condition"]})"});
  run_task({.method = "POST",
            .path = "/indexes/listings/documents?primaryKey=id",
            .body = json_of(listings)});
}

void meilisearch::run_task(const request& change) {
  constexpr int seconds_max = 1800;
  const auto number = static_cast<int>(number_in(send_once(http_, change), "taskUid"));
  for (int waited = 0; waited < seconds_max; ++waited) {
    const auto task =
        send_once(http_, {.method = "GET", .path = "/tasks/" + std::to_string(number)});
    if (text_in(task, "status") == "succeeded") return;
    if (text_in(task, "status") == "failed") throw std::runtime_error("Meilisearch: " + task);
    std::this_thread::sleep_for(std::chrono::seconds{1});
  }
  throw std::runtime_error("Meilisearch has not finished a task in half an hour");
}

request meilisearch::search_for(const std::string& words) {
  return {.method = "POST",
          .path = "/indexes/listings/search",
          .body = R"({"facets":["category","condition"],"limit":20,"q":)" + to_json(words) + "}"};
}

}  // namespace resalehub::bench
