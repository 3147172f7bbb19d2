#include "config/load.hpp"

#include <catch2/catch.hpp>
#include <fstream>
#include <set>

using namespace resalehub;

namespace {

const char* const file_name = "/tmp/resalehub_load_test.toml";

/// Loads a file with this text. Returns the error, or "ok".
std::string loaded(options& all, const std::string& text) {
  std::ofstream{file_name} << text;
  const auto why = load_all_options(all, {.config_file = file_name, .given = {}}, nullptr);
  std::remove(file_name);
  return why.value_or("ok");
}
std::string loaded(const std::string& text) {
  options all;
  return loaded(all, text);
}

std::string with_environment(options& all, const char* entry) {
  const char* const environment[] = {"HOME=/root", entry, nullptr};
  return load_all_options(all, {}, environment).value_or("ok");
}

std::string with_flag(options& all, const std::string& name, const std::string& text) {
  return load_all_options(all, {.config_file = "", .given = {{name, text}}}, nullptr)
      .value_or("ok");
}

}  // namespace

TEST_CASE("an unknown key is refused with its source") {
  CHECK(loaded("[http]\nport = 1\nprot = 2\n") ==
        "http.prot (file /tmp/resalehub_load_test.toml, line 3): there is no such option");
  options all;
  CHECK(with_environment(all, "RESALEHUB_HTTP_PROT=1") ==
        "RESALEHUB_HTTP_PROT (environment): there is no such option");
  CHECK(with_flag(all, "http.prot", "1") == "http.prot (flag): there is no such option");
}

TEST_CASE("a value out of range is refused with its key, source and range") {
  CHECK(loaded("http.port = 65536") ==
        "http.port (file /tmp/resalehub_load_test.toml, line 1): 65536 is not within 0 to 65535");
  options all;
  CHECK(with_environment(all, "RESALEHUB_HTTP_PORT=-1") ==
        "http.port (environment RESALEHUB_HTTP_PORT): -1 is not within 0 to 65535");
  CHECK(
      with_flag(all, "checkout.reservation_ms", "99") ==
      "checkout.reservation_ms (flag --checkout.reservation_ms): 99 is not within 100 to 86400000");
  CHECK(with_flag(all, "log.level", "loud") ==
        "log.level (flag --log.level): \"loud\" is not one of debug, info, warning, error, off");
  CHECK(with_flag(all, "http.port", "99999999999999999999") ==
        "http.port (flag --http.port): 99999999999999999999 is not within 0 to 65535");
  CHECK(*all.http_port == 8080);
  CHECK(all.http_port.source() == "default");
}

TEST_CASE("a value of a wrong type is refused") {
  options all;
  for (const auto* text : {"", "x", "1.5", "1 ", "0x10", "+1", "1s", "1KiB"}) {
    INFO(text);
    CHECK(with_flag(all, "http.port", text) != "ok");
  }
  CHECK(with_flag(all, "log.requests", "yes") ==
        "log.requests (flag --log.requests): \"yes\" is neither true nor false");
  CHECK(loaded("http.port = 1.5").find("must be a number") != std::string::npos);
  CHECK(loaded("http.names = [1]").find("may only contain strings") != std::string::npos);
  CHECK(loaded("http = 1") != "ok");
}

TEST_CASE("a missing or malformed TOML file is refused") {
  CHECK(loaded("http.port = ").starts_with("file /tmp/resalehub_load_test.toml, line 1: "));
  CHECK(loaded("http.port = 1\nhttp.port = 2\n") != "ok");
  options all;
  const auto why = load_all_options(all, {.config_file = "/nowhere/x.toml", .given = {}}, nullptr);
  REQUIRE(why);
  CHECK(why->find("/nowhere/x.toml") != std::string::npos);
}

TEST_CASE("flags override the environment, which overrides the file") {
  options all;
  std::ofstream{file_name} << "http.port = 1\nadmin.port = 2\ncluster.partitions = 3\n";
  const char* const environment[] = {"RESALEHUB_HTTP_PORT=4", "RESALEHUB_ADMIN_PORT=5",
                                     "RESALEHUB_CONFIG=/tmp/resalehub_load_test.toml", nullptr};
  CHECK_FALSE(
      load_all_options(all, {.config_file = "", .given = {{"http.port", "6"}}}, environment));
  std::remove(file_name);
  CHECK(*all.http_port == 6);
  CHECK(*all.admin_port == 5);
  CHECK(*all.cluster_partitions == 3);
  CHECK(all.http_port.source() == "flag --http.port");
  CHECK(all.admin_port.source() == "environment RESALEHUB_ADMIN_PORT");
  CHECK(all.cluster_partitions.source() == "file /tmp/resalehub_load_test.toml, line 3");
}

TEST_CASE("values of every type are read") {
  options all;
  CHECK(loaded(all,
               "data_dir = 'x'\n[http]\nnames = ['a', 'b']\n[log]\nrequests = false\n"
               "[limits]\nidle_ms = '30s'\nbody_bytes = '2MiB'\nheader_ms = 20\n") == "ok");
  CHECK(*all.data_dir == "x");
  CHECK(*all.http_names == std::vector<std::string>{"a", "b"});
  CHECK_FALSE(*all.log_requests);
  CHECK(*all.limits_idle_ms == milliseconds{30'000});
  CHECK(*all.limits_body_bytes == 2 * 1024 * 1024);
  CHECK(*all.limits_header_ms == milliseconds{20});
  CHECK(with_environment(all, "RESALEHUB_HTTP_NAMES=c, d,,") == "ok");
  CHECK(*all.http_names == std::vector<std::string>{"c", "d"});
  CHECK(with_environment(all, "RESALEHUB_HTTP_NAMES") == "ok");
  CHECK(all.http_names->empty());
}

TEST_CASE("every default is within its bounds, and option names are unique") {
  options all;
  std::set<std::string> names;
  for (auto* one : all.all) {
    INFO(one->name());
    CHECK_FALSE(one->set(one->text(), "test"));
    CHECK(names.insert(one->environment_name()).second);
    CHECK_FALSE(one->help_text().empty());
  }
  CHECK(names.size() > 60);
}

TEST_CASE("the table of a stage overrides the rest of the file, and a flag may choose it") {
  const std::string file =
      "stage = 'staging'\nhttp.port = 1\n"
      "[stages.staging]\nhttp.port = 2\nadmin.port = 2\n[stages.production]\nhttp.port = 3\n";
  options staging;
  REQUIRE(loaded(staging, file) == "ok");
  CHECK(*staging.http_port == 2);

  options production;
  std::ofstream{file_name} << file;
  CHECK_FALSE(load_all_options(
      production, {.config_file = file_name, .given = {{"stage", "production"}}}, nullptr));
  std::remove(file_name);
  CHECK(*production.http_port == 3);
  CHECK(production.admin_port.source() == "default");
}

TEST_CASE("the tables of other stages are checked, but their secrets are not read") {
  CHECK_THAT(loaded("[stages.production]\nhttp.prot = 1"), Catch::Contains("no such option"));
  CHECK_THAT(loaded("[stages.prod]\nhttp.port = 1"), Catch::Contains("\"prod\" is not one of"));
  CHECK(loaded("[stages.production]\nadmin.token = 'file:/missing'") == "ok");
}

TEST_CASE("a flag may name the file of a secret, but not contain the secret") {
  options all;
  CHECK_THAT(with_flag(all, "mail.password", "sesame"),
             Catch::Contains("RESALEHUB_MAIL_PASSWORD") && !Catch::Contains("sesame"));
  std::ofstream{file_name} << "open sesame\r\n";
  CHECK(with_flag(all, "mail.password", std::string{"file:"} + file_name) == "ok");
  std::remove(file_name);
  CHECK(*all.mail_password == "open sesame");
  CHECK(with_flag(all, "mail.password", "file:/missing") ==
        "mail.password: the file /missing is empty or cannot be read");
}

TEST_CASE("a flag may contain admin.token only in development, and no other secret") {
  const auto load = [](options& all, const char* stage, const char* name) {
    const flags from{.config_file = "", .given = {{name, "a-secret"}, {"stage", stage}}};
    return load_all_options(all, from, nullptr).value_or("ok");
  };
  options accepted;
  REQUIRE(load(accepted, "development", "admin.token") == "ok");
  CHECK(*accepted.admin_token == "a-secret");
  CHECK_THAT(find_outdated_options(accepted).at(0),
             Catch::Contains("set RESALEHUB_ADMIN_TOKEN") && !Catch::Contains("a-secret"));

  const auto [stage, name] =
      GENERATE(table<const char*, const char*>({{"staging", "admin.token"},
                                                {"production", "admin.token"},
                                                {"development", "backup.secret"}}));
  options refused;
  CHECK_THAT(load(refused, stage, name), Catch::Contains("other users can read a command line"));
}
