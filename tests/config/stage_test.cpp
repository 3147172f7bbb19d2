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
