#include "app/command_line.hpp"

#include <catch2/catch.hpp>
#include <iostream>
#include <sstream>

#include "app/console.hpp"

using namespace resalehub;

namespace {

/// Returns the exit code, or nothing if the program continues.
std::optional<int> parse(std::vector<const char*> words, command_line& into) {
  words.insert(words.begin(), "resalehub");
  std::ostringstream help;
  auto* const standard_output = std::cout.rdbuf(help.rdbuf());
  const auto code = parse_command_line(static_cast<int>(words.size()), words.data(), into);
  std::cout.rdbuf(standard_output);
  return code;
}

/// The same for `resalehub serve WORDS`, which also loads the options.
std::optional<int> serve(options& set, std::vector<const char*> words) {
  words.insert(words.begin(), "serve");
  command_line line;
  if (const auto code = parse(words, line)) return code;
  if (load_all_options(set, line.node_flags, nullptr)) return exit_usage_error;
  return std::nullopt;
}

}  // namespace

TEST_CASE("an unknown flag or a missing value is a usage error") {
  options set;
  CHECK(serve(set, {"--http.prot", "1"}) == exit_usage_error);
  CHECK(serve(set, {"--http.port"}) == exit_usage_error);
  CHECK(serve(set, {"stray"}) == exit_usage_error);
  CHECK(serve(set, {"--http.port", "70000"}) == exit_usage_error);
}

TEST_CASE("a malformed endpoint is a usage error") {
  options set;
  for (const auto* text : {"8080", "127.0.0.1:", "::1:8080", "127.0.0.1:x", "127.0.0.1:70000"}) {
    INFO(text);
    CHECK(serve(set, {"--http", text}) == exit_usage_error);
  }
}

TEST_CASE("flags and their short forms set options") {
  options set;
  CHECK_FALSE(serve(set, {"--http", "0.0.0.0:0", "--admin=[::1]:9081", "--data-dir", "/tmp/x",
                          "--cluster.partitions", "8", "--log.requests=false"}));
  CHECK(*set.http_address == "0.0.0.0");
  CHECK(*set.http_port == 0);
  CHECK(*set.admin_address == "::1");
  CHECK(*set.admin_port == 9081);
  CHECK(*set.data_dir == "/tmp/x");
  CHECK(*set.cluster_partitions == 8);
  CHECK_FALSE(*set.log_requests);
}

TEST_CASE("help exits with status 0") {
  command_line line;
  for (const auto* command : {"serve", "up", "ctl", "cert"})
    CHECK(parse({command, "--help"}, line) == 0);
  CHECK(parse({"--help"}, line) == 0);
  CHECK(parse({}, line) == exit_usage_error);
}

TEST_CASE("the command line selects a subcommand and sets its options") {
  command_line line;
  CHECK_FALSE(parse({"ctl", "remove", "n2", "--dead", "--admin", "10.0.0.1:9080", "--json"}, line));
  CHECK(line.chosen == subcommand::ctl);
  CHECK(line.ctl.action == ctl_action::remove);
  CHECK(line.ctl.name == "n2");
  CHECK(line.ctl.dead);
  CHECK(line.ctl.admin_address == "10.0.0.1:9080");
  CHECK(line.ctl.json);
  CHECK_FALSE(parse({"config", "explain", "--json"}, line));
  CHECK(line.chosen == subcommand::config_explain);
  CHECK(parse({"ctl", "drain", "n1?x"}, line) == exit_usage_error);
  CHECK(parse({"up", "--dir", "x", "--add", "--nodes", "3"}, line) == exit_usage_error);
}
