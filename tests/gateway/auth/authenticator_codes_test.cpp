#include "gateway/auth/authenticator_codes.hpp"

#include <catch2/catch.hpp>

#include "base/text.hpp"

namespace resalehub {

TEST_CASE("the codes of an authenticator app are those of RFC 6238", "[sign_in]") {
  const std::string key = "12345678901234567890";
  CHECK(totp_code(key, 59 / 30) == "287082");
  CHECK(totp_code(key, 1'111'111'109 / 30) == "081804");
  CHECK(totp_code(key, 20'000'000'000 / 30) == "353130");
}

TEST_CASE("a recovery code belongs to one account and one app", "[sign_in]") {
  const auto keys = derive_secrets({1});
  const user_id ann{1, ulid{1}};
  const authenticator_codes own{keys, ann, 7};
  const auto written = own.recovery_code(9);
  CHECK(own.find_recovery_code(' ' + lowercased(written)) == 9U);
  CHECK_FALSE(own.find_recovery_code(own.recovery_code(recovery_code_count)));
  CHECK_FALSE(own.find_recovery_code(""));
  CHECK_FALSE(authenticator_codes{keys, ann, 8}.find_recovery_code(written));
  CHECK_FALSE(authenticator_codes{keys, user_id{1, ulid{2}}, 7}.find_recovery_code(written));
}

}  // namespace resalehub
