#include <catch2/catch.hpp>

#include "config/options.hpp"
#include "gateway/auth/digest.hpp"
#include "gateway/auth/psp_signature.hpp"
#include "gateway/providers/sendcloud/provider.hpp"
#include "gateway/providers/stripe/drivers.hpp"

namespace resalehub {

TEST_CASE("Stripe's reader accepts no event without a secret") {
  const instant now{1'800'000'000'000};
  const std::string event = R"({"id": "evt_1", "type": "payout.paid", "livemode": false})";
  stripe::account_settings account{};
  for (const auto& signature : {std::string{}, make_psp_signature("", event, now)}) {
    const auto read = stripe::make_webhook_reader(account).read(signature, event, now);
    REQUIRE(!read.ok());
    CHECK(read.problem().code == code::invalid_signature);
  }
  account.webhook_secrets[1] = "whsec_connect";
  const auto signature = make_psp_signature("whsec_connect", event, now);
  CHECK(stripe::make_webhook_reader(account).read(signature, event, now).ok());
}

TEST_CASE("Sendcloud's reader accepts no event without a secret") {
  const options without_keys;
  const std::string event = R"({"action": "parcel_status_changed"})";
  const auto read =
      sendcloud::make_webhook_reader(without_keys).read(to_hex(hmac_sha256("", event)), event, {});
  REQUIRE(!read.ok());
  CHECK(read.problem().code == code::invalid_signature);
}

}  // namespace resalehub
