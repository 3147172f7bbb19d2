// The hashes of "password" are test vectors of the reference implementation of Argon2, and that of
// "U*U" is one of crypt_blowfish. Python's argon2-cffi and bcrypt have made the others.

#include "gateway/auth/password_formats.hpp"

#include <sodium.h>

#include <catch2/catch.hpp>

using namespace resalehub;

namespace {

const std::string sample_bcrypt_tail = "$CCCCCCCCCCCCCCCCCCCCC.E5YPO9kmyuRGyh0XouQYb4YMJKvyOeW";
const std::string sample_argon2_tail = "$c29tZXNhbHQ$bQk8UB/VmZZF4Oo79iDXuL5/0ttZwg2f/5U52iv1cDc";

bool signs_in_with(const std::string& written, const std::string& password) {
  REQUIRE(sodium_init() >= 0);
  const auto hash = normalize_password_hash(written, {});
  REQUIRE(hash.ok());
  return is_password_of(*hash, password);
}

}  // namespace

TEST_CASE("hashes of other programs match their password and no other") {
  const std::vector<std::pair<std::string, std::string>> samples{
      {"$2a$05" + sample_bcrypt_tail, "U*U"},
      {"$2y$05" + sample_bcrypt_tail, "U*U"},
      {"$2b$04$B2.xwlh3WOdxYXhXVnoyo.FI.fgEBGtMal4ntkfFPqwCbcoXFEmfu", "Grüße aus Köln"},
      {"$argon2id$v=19$m=256,t=2,p=2" + sample_argon2_tail, "password"},
      {"$argon2id$v=19$m=256,p=2,t=2" + sample_argon2_tail + "=", "password"},
      {"$argon2i$v=19$m=256,t=2,p=2$c29tZXNhbHQ$T/XOJ2mh1/TIpJHfCdQan76Q5esCFVoT5MAeIM1Oq2E",
       "password"},
      {"$argon2i$v=19$m=64,t=1,p=2$c29tZXNhbHQ$4NdXAeVb29oBX5LJaNrP+A", "abc"}};
  for (const auto& [hash, password] : samples) {
    INFO(hash);
    CHECK(signs_in_with(hash, password));
    CHECK_FALSE(signs_in_with(hash, password + "x"));
    CHECK_FALSE(signs_in_with(hash, password + '\0'));
  }
}

TEST_CASE("bcrypt counts the first 72 bytes of a password") {
  const std::string hash = "$2b$04$gbgjLjHOHXUkR2gQ5gTkqeWiCmHgaw840EwBbUof/.9vn6qRMwrsq";
  CHECK_FALSE(signs_in_with(hash, std::string(71, 'x')));
  CHECK(signs_in_with(hash, std::string(72, 'x')));
  CHECK(signs_in_with(hash, std::string(72, 'x') + std::string(700, 'y')));
}

TEST_CASE("a hash that is malformed, unknown or too costly is refused with the cause") {
  const auto argon2 = [](const std::string& costs) {
    return "$argon2id$v=19$" + costs + sample_argon2_tail;
  };
  const std::vector<std::pair<std::string, std::string>> samples{
      {"5f4dcc3b5aa765d61d8327deb882cf99", "must start with"},
      {"$2x$05" + sample_bcrypt_tail, "must start with"},
      {"$argon2d$v=19$m=256,t=2,p=2" + sample_argon2_tail, "must start with"},
      {"$2a$", "60 characters"},
      {"$2a$05" + sample_bcrypt_tail.substr(0, 53) + "!", "60 characters"},
      {"$2a$03" + sample_bcrypt_tail, "from 4 to 14"},
      {"$2a$15" + sample_bcrypt_tail, "from 4 to 14"},
      {"$argon2i$m=256,t=2,p=2" + sample_argon2_tail, "v=19"},
      {argon2("m=256,t=2"), "parameters"},
      {argon2("m=15,t=2,p=2"), "parameters"},
      {argon2("m=256,t=2,p=2,keyid=AA"), "parameters"},
      {argon2("m=99999999999,t=2,p=2"), "parameters"},
      {argon2("m=262145,t=1,p=1"), "too costly"},
      {argon2("m=262144,t=5,p=1"), "too costly"},
      {argon2("m=4096,t=1,p=65"), "too costly"},
      {"$argon2id$v=19$m=256,t=2,p=2$c29tZXNhbHQ", "base64"},
      {"$argon2id$v=19$m=256,t=2,p=2$c29tZXNhbHQ$c29tZXNhbHQ", "base64"},
      {argon2("m=256,t=2,p=2") + "$", "base64"}};
  for (const auto& [hash, cause] : samples) {
    INFO(hash);
    const auto outcome = normalize_password_hash(hash, {});
    REQUIRE_FALSE(outcome.ok());
    CHECK_THAT(outcome.problem().detail, Catch::Contains(cause));
  }
  CHECK(normalize_password_hash(argon2("m=262144,t=4,p=64"), {}).ok());
  CHECK(normalize_password_hash("$2b$14" + sample_bcrypt_tail, {}).ok());
}

TEST_CASE("a hash costs more than ours if it takes more memory or more time") {
  const auto is_costly = [](const std::string& hash) { return costs_more_than(hash, 65536, 2); };
  CHECK(!is_costly("$argon2id$v=19$m=65536,t=2,p=1$salt$digest"));
  CHECK(!is_costly("$argon2i$v=19$m=4096,t=3,p=4$salt$digest"));
  CHECK(is_costly("$argon2id$v=19$m=65537,t=1,p=1$salt$digest"));
  CHECK(is_costly("$argon2id$v=19$m=65536,t=3,p=1$salt$digest"));
  CHECK(!is_costly("$2b$10" + sample_bcrypt_tail));
  CHECK(is_costly("$2b$11" + sample_bcrypt_tail));
}
