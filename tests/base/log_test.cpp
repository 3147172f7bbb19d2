#include "base/log.hpp"

#include <catch2/catch.hpp>
#include <chrono>
#include <cstdio>
#include <filesystem>
#include <fstream>
#include <thread>

using namespace resalehub;

namespace {
std::string line(std::string_view event, log_fields fields) {
  std::string out;
  logging::append_line(out, event, fields);
  return out;
}
}  // namespace

TEST_CASE("a logged value cannot forge fields or lines") {
  CHECK(line("request", {{"target", "a\"}\n{\"event\":\"x"}}) ==
        R"("event":"request","target":"a\"}\n{\"event\":\"x"})");
  CHECK(line("request", {{"agent", "\x1B[2J\x7F"}}) ==
        "\"event\":\"request\",\"agent\":\"\\u001b[2J\xEF\xBF\xBD\"}");
  CHECK(line("request", {{"agent", "\xFF\xC3"}}) ==
        "\"event\":\"request\",\"agent\":\"\xEF\xBF\xBD\xEF\xBF\xBD\"}");
}

TEST_CASE("a long value is truncated") {
  const auto cut = line("request", {{"target", std::string(100'000, 'a')}});
  CHECK(cut.size() < logging::value_bytes_max + 50);
  CHECK(cut.ends_with("a...\"}"));
}

TEST_CASE("an unknown log level is refused") {
  CHECK_FALSE(log_level_from_text("verbose").has_value());
  CHECK(log_level_from_text("warning") == log_level::warning);
}

TEST_CASE("nothing is logged below the minimum level or before the log is open") {
  CHECK_FALSE(is_log_level_enabled(log_level::error));
  const std::string file = "/tmp/resalehub_log_test.jsonl";
  std::remove(file.c_str());
  REQUIRE(open_log({log_level::warning, file}));
  log_event(log_level::info, "quiet");
  log_event(log_level::error, "loud", {{"status", 500}, {"route", std::string{"/v1/me"}}});
  close_log();
  CHECK_FALSE(is_log_level_enabled(log_level::error));
  std::ifstream in{file};
  std::string first;
  std::string second;
  REQUIRE(std::getline(in, first));
  CHECK_FALSE(std::getline(in, second));
  CHECK(first.starts_with("{\"time\":\"20"));
  CHECK(first.ends_with(R"(Z","level":"error","event":"loud","status":500,"route":"/v1/me"})"));
  std::remove(file.c_str());
}

TEST_CASE("a line is written without a later line or a flush, also after the log was empty") {
  const std::string file = "/tmp/resalehub_log_wake_test.jsonl";
  std::remove(file.c_str());
  REQUIRE(open_log({log_level::info, file}));
  const auto deadline = std::chrono::steady_clock::now() + std::chrono::seconds{30};
  for (int lines = 0; lines < 2; ++lines) {
    const auto size = std::filesystem::file_size(file);
    log_event(log_level::info, "alone");
    while (std::filesystem::file_size(file) == size && std::chrono::steady_clock::now() < deadline)
      std::this_thread::yield();
    CHECK(std::filesystem::file_size(file) > size);
  }
  close_log();
  std::remove(file.c_str());
}

TEST_CASE("an unwritable log file is refused at startup") {
  CHECK_FALSE(open_log({log_level::info, "/proc/nowhere/log"}));
}
