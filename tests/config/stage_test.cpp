#include "config/stage.hpp"

#include <catch2/catch.hpp>

using namespace resalehub;

TEST_CASE("each unsafe setting is found unless it is allowed by name") {
  options all;
  const auto set = [](any_option& which, const char* text) { REQUIRE(!which.set(text, "test")); };
  const auto names = [&] {
    std::string joined;
    for (const auto& one : find_unsafe_settings(all)) joined += one.substr(0, one.find(':')) + ' ';
    return joined;
  };
  CHECK(names().empty());
  set(all.stage, "production");
  CHECK(names() == "sandbox_payments sandbox_mail plain_http admin_without_token ");

  set(all.payments_provider, "stripe");
  set(all.stripe_api_secret, "rk_test_1");
  set(all.mail_url, "smtps://mail.example");
  set(all.http_certificate, "shop.pem");
  set(all.admin_token, "operators-only-4711");
  set(all.providers_allow_private_addresses, "true");
  CHECK(names() == "test_keys private_addresses ");
  set(all.allow_unsafe, "private_addresses");
  CHECK(names() == "test_keys ");
  set(all.stripe_api_secret, "rk_live_1");
  CHECK(names().empty());
}

TEST_CASE("live payments have the checks of production in every stage") {
  options all;
  const auto set = [](any_option& which, const char* text) { REQUIRE(!which.set(text, "test")); };
  const auto names = [](const std::vector<std::string>& found) {
    std::string joined;
    for (const auto& one : found) joined += one.substr(0, one.find(':')) + ' ';
    return joined;
  };
  set(all.stripe_api_secret, "sk_live_1");
  CHECK(find_unsafe_settings(all).empty());
  set(all.payments_provider, "stripe");
  CHECK(names(find_unsafe_settings(all)) == "sandbox_mail plain_http ");

  set(all.allow_unsafe, "plain_http,sandbox_mail,example_sender");
  CHECK(find_unsafe_settings(all).empty());
  CHECK(names(find_go_live_obstacles(all)) == "live_without_mail no_backups ");
  set(all.mail_url, "smtps://mail.example");
  set(all.backup_location, "/backups");
  CHECK(names(find_go_live_obstacles(all)) == "live_without_mail no_backups ");
  set(all.mail_from, "shop@example.org");
  set(all.backup_secret, "a secret of more than 32 characters");
  CHECK(find_go_live_obstacles(all).empty());
}

TEST_CASE("an address of another machine without TLS is discouraged, and stops no start") {
  options all;
  const auto set = [](any_option& which, const char* text) { REQUIRE(!which.set(text, "test")); };
  set(all.stage, "production");
  CHECK(find_discouraged_settings(all).at(0).starts_with("no_site_url: "));
  set(all.messaging_site_url, "https://shop.example");
  set(all.otlp_url, "http://user:word@127.0.0.1:4318");
  set(all.signup_hook_url, "http://[::1]:9/hook");
  set(all.sendcloud_points_url, "http://localhost/v2");
  set(all.mail_url, "smtp://mail.example:587");
  CHECK(find_discouraged_settings(all).empty());

  const auto refused = find_unsafe_settings(all);
  set(all.stripe_url, "http://stripe.example");
  set(all.sendcloud_url, "http://127.0.0.1.example/v3");
  set(all.s3_url, "http://localhost:1@bucket.example/localhost");
  set(all.mail_starttls, "false");
  CHECK(find_plain_urls(all) ==
        std::vector<std::string>{"stripe.url", "sendcloud.url", "s3.url", "mail.url"});
  CHECK(find_discouraged_settings(all).size() == 4);
  CHECK(find_unsafe_settings(all) == refused);
  set(all.allow_unsafe, "plain_urls");
  CHECK(find_discouraged_settings(all).empty());
}
