#include "gateway/auth/secrets.hpp"

#include <catch2/catch.hpp>

namespace resalehub {

TEST_CASE("the derived keys never change") {
  const auto all = derive_secrets({7});
  const auto start_of_key = [](const secret_key& key) { return key[0] * 256 + key[1]; };
  // Computed with BLAKE2b of Python's hashlib.
  CHECK(start_of_key(all.signing_seed) == 0xf925);
  CHECK(start_of_key(all.refresh) == 0x53b8);
  CHECK(start_of_key(all.cursor) == 0xe2c5);
  CHECK(start_of_key(all.ticket) == 0xaba9);
  CHECK(start_of_key(all.fingerprint) == 0x2557);
  CHECK(start_of_key(all.csrf) == 0x6e7f);
  CHECK(start_of_key(all.device) == 0x95f2);
  CHECK(start_of_key(all.unsubscribe) == 0x4ebf);
  CHECK(start_of_key(all.web_push) == 0xe4ce);
  CHECK(start_of_key(all.webhook) == 0xd1d9);
  CHECK(start_of_key(all.guest) == 0x1f7b);
  CHECK(start_of_key(all.api_key) == 0x0482);
  CHECK(start_of_key(all.picture) == 0xd687);
  CHECK(start_of_key(all.code) == 0xe313);
  CHECK(start_of_key(all.signed_value) == 0x3f9f);
  CHECK(start_of_key(all.oidc) == 0xf489);
  CHECK(start_of_key(all.bank) == 0x21de);
  CHECK(start_of_key(all.upload) == 0xade5);
  CHECK(start_of_key(all.advertising) == 0x6af1);
}

}  // namespace resalehub
