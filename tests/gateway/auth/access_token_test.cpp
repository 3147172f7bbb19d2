#include "gateway/auth/access_token.hpp"

#include <sodium.h>

#include <catch2/catch.hpp>
#include <string>
#include <vector>

#include "gateway/auth/base64url.hpp"
#include "gateway/auth/refresh_token.hpp"
#include "gateway/auth/session_cache.hpp"
#include "gateway/auth/ticket.hpp"

using namespace resalehub;

namespace {

constexpr instant now{1'800'000'000'000};

const access_token_rules rules{.issuer = "https://resalehub.local",
                               .audience = "resalehub-api",
                               .lifetime_s = 900,
                               .key_rotation_s = 86'400,
                               .clock_skew_s = 30};

secret_key signing_key_of(std::uint8_t filling) {
  secret_key out;
  out.fill(filling);
  return out;
}

session_claims somebody() {
  return {.user = user_id{7, ulid{1, 2, 3}},
          .session = 4,
          .generation = 2,
          .issued_at = now,
          .expires_at = {}};
}

/// Returns a correctly signed token with any header and payload, as a thief of the key could make.
std::string signed_by(const secret_key& seed, const std::string& header,
                      const std::string& payload) {
  unsigned char public_key[32];
  unsigned char private_key[64];
  crypto_sign_seed_keypair(
      public_key, private_key,
      signing_seed_of_period(seed, now.unix_ms / 1000 / rules.key_rotation_s).data());
  std::string out = to_base64url(header) + "." + to_base64url(payload);
  unsigned char signature[64];
  crypto_sign_detached(signature, nullptr, reinterpret_cast<const unsigned char*>(out.data()),
                       out.size(), private_key);
  return out + "." + to_base64url({reinterpret_cast<const char*>(signature), 64});
}

struct parts {
  std::string header, payload, signature;
};
parts parts_of(const std::string& token) {
  const auto first = token.find('.');
  const auto second = token.find('.', first + 1);
  return {token.substr(0, first), token.substr(first + 1, second - first - 1),
          token.substr(second + 1)};
}

std::string changed(std::string text, const std::string& from, const std::string& to) {
  const auto at = text.find(from);
  REQUIRE(at != std::string::npos);
  return text.replace(at, from.size(), to);
}

}  // namespace

TEST_CASE("forty forged tokens are refused") {
  const auto seed = signing_key_of(1);
  const access_token_signer tokens{seed, rules};
  const auto good = tokens.issue(somebody());
  const auto [header, payload, signature] = parts_of(good);
  const auto plain_header = *from_base64url(header);
  const auto plain = *from_base64url(payload);
  const auto with_header = [&](const std::string& text) { return signed_by(seed, text, plain); };
  const auto with_payload = [&](const std::string& text) {
    return signed_by(seed, plain_header, text);
  };
  const auto kid = plain_header.substr(plain_header.find("kid"), 25);
  const std::string iat = "\"iat\":1800000000";
  const std::string exp = "\"exp\":1800000900";

  // Without changes, a token made by signed_by() is accepted. So those below are refused for their
  // change.
  REQUIRE(with_payload(plain) == good);
  REQUIRE(tokens.verify(good, now).ok());

  const std::vector<std::string> forged = {
      "",
      ".",
      "..",
      "a.b.c",
      header + "." + payload,  // two segments
      good + ".x",
      good + ".",                       // four
      "." + payload + "." + signature,  // empty segments
      header + ".." + signature,
      header + "." + payload + ".",
      good + std::string(9 * 1024, 'A'),
      with_header(changed(plain_header, "EdDSA", "none")),
      with_header(changed(plain_header, "EdDSA", "None")),
      with_header(changed(plain_header, "EdDSA", "nOnE")),
      with_header(changed(plain_header, "EdDSA", "HS256")),
      with_header(changed(plain_header, "EdDSA", "ES256")),
      to_base64url(changed(plain_header, "EdDSA", "none")) + "." + payload + ".",
      header + "." + payload + "." + to_base64url(std::string(64, '\0')),  // zero signature
      with_header(changed(plain_header, kid, "kid\":\"../../etc/passwd\"")),
      with_header(changed(plain_header, kid, "kid\":\"' OR 1=1 --\"")),
      with_header(changed(plain_header, kid, "kid\":\"" + std::string(1024, 'k') + "\"")),
      with_header(changed(plain_header, "{", R"({"jku":"https://evil.example/keys",)")),
      with_header(changed(plain_header, "{", R"({"x5u":"https://evil.example/cert",)")),
      with_header(changed(plain_header, "{", R"({"jwk":{"kty":"OKP"},)")),
      with_header(changed(plain_header, "{", R"({"crit":["exp"],)")),
      with_header(changed(plain_header, "at+jwt", "rt+jwt")),
      signed_by(signing_key_of(2), plain_header, plain),  // another key under our id
      good + "=",                                         // padding
      header + "=." + payload + "." + signature,
      header + ". " + payload + "." + signature,  // white space
      header + "." + payload + "." + signature + "\n",
      with_payload("[]"),
      with_payload("null"),
      with_payload("\"text\""),
      with_payload("{}"),
      with_payload(changed(plain, "{", R"({"iss":"https://resalehub.local",)")),  // claim twice
      with_payload(changed(plain, "\"sub\":\"", "\"sub\":1,\"was\":\"")),
      with_payload(changed(plain, "https://resalehub.local", "https://evil.example")),
      with_payload(changed(plain, "resalehub-api", "another-api")),
      with_payload(changed(plain, exp + ",", "")),              // no exp
      with_payload(changed(plain, exp, "\"exp\":2115360000")),  // ten years
      with_payload(changed(plain, iat, "\"iat\":1800000100")),  // issued in the future
      with_payload(changed(plain, "\"nbf\":1800000000", "\"nbf\":1800000100")),
      with_payload(changed(plain, "usr_", "lst_")),
      with_payload(changed(plain, "{", R"({"role":"admin",)")),
      with_payload(changed(plain, "\"gen\":2", "\"gen\":3")),  // jti is of another generation
      with_payload(plain + " "),
      issue_refresh_token(signing_key_of(1), somebody()),  // other kinds of token
      issue_ticket(signing_key_of(1), somebody(), 1, now + milliseconds{30'000}),
  };
  REQUIRE(forged.size() >= 40);
  for (const auto& token : forged) {
    CAPTURE(token);
    const auto read = tokens.verify(token, now);
    REQUIRE_FALSE(read.ok());
    CHECK(read.problem().code == code::unauthenticated);
  }
}

TEST_CASE("a token with any changed character is refused") {
  const access_token_signer tokens{signing_key_of(1), rules};
  const auto good = tokens.issue(somebody());
  for (std::size_t i = 0; i < good.size(); ++i) {
    auto bad = good;
    bad[i] = bad[i] == 'A' ? 'B' : 'A';
    if (bad == good) continue;
    CAPTURE(i);
    CHECK_FALSE(tokens.verify(bad, now).ok());
  }
}

TEST_CASE("a token expires after its lifetime plus the clock skew") {
  const access_token_signer tokens{signing_key_of(1), rules};
  const auto token = tokens.issue(somebody());
  const auto late = tokens.verify(token, now + milliseconds{930'000});
  REQUIRE_FALSE(late.ok());
  CHECK(late.problem().code == code::token_expired);
  CHECK(tokens.verify(token, now + milliseconds{929'000}).ok());
  CHECK(tokens.verify(token, now - milliseconds{30'000}).ok());
  CHECK_FALSE(tokens.verify(token, now - milliseconds{31'000}).ok());
}

TEST_CASE("equal claims give equal tokens, and decode to the same claims") {
  const access_token_signer tokens{signing_key_of(1), rules};
  const auto token = tokens.issue(somebody());
  CHECK(token == access_token_signer{signing_key_of(1), rules}.issue(somebody()));
  const auto read = tokens.verify(token, now);
  REQUIRE(read.ok());
  CHECK(read->user == somebody().user);
  CHECK(read->session == 4);
  CHECK(read->generation == 2);
  CHECK(tokens.key_set_json(now).find("Ed25519") != std::string::npos);
}

TEST_CASE("signing keys rotate with overlap, and an old key signs nothing new") {
  const access_token_signer tokens{signing_key_of(1), rules};
  const auto period_ms = 1000 * rules.key_rotation_s;
  const instant turn{(now.unix_ms / period_ms + 1) * period_ms};
  auto claims = somebody();
  claims.issued_at = {turn.unix_ms - 1};
  const auto last = tokens.issue(claims);
  claims.issued_at = turn;
  const auto next = tokens.issue(claims);
  const auto is_published = [&](const std::string& token, instant at) {
    const auto header = *from_base64url(parts_of(token).header);
    return tokens.key_set_json(at).find(header.substr(header.find("kid"), 22)) != std::string::npos;
  };
  CHECK(is_published(next, now));
  CHECK(tokens.verify(next, {turn.unix_ms - 1}).ok());  // a node whose clock is behind
  CHECK(tokens.verify(last, turn + milliseconds{928'000}).ok());
  CHECK(is_published(last, turn + milliseconds{928'000}));
  CHECK_FALSE(is_published(last, turn + milliseconds{930'000}));
  const auto signed_with_old_key = [](const std::string& header_of, const std::string& claims_of) {
    return signed_by(signing_key_of(1), *from_base64url(parts_of(header_of).header),
                     *from_base64url(parts_of(claims_of).payload));
  };
  REQUIRE(signed_with_old_key(last, last) == last);
  CHECK_FALSE(tokens.verify(signed_with_old_key(last, next), turn).ok());
  CHECK_FALSE(tokens.verify(signed_with_old_key(next, next), turn).ok());
}

TEST_CASE("base64url accepts only one encoding per value") {
  for (const auto* bad : {"A", "AB==", "AB=", "A B", "AB", "AAB", "A+/A", "AAAAA"})
    CHECK_FALSE(from_base64url(bad).has_value());
  for (const std::string bytes : {"", "a", "ab", "abc", "\xff\x00\xfe"})
    CHECK(from_base64url(to_base64url(bytes)) == bytes);
}

TEST_CASE("a refresh token that is truncated, altered or of another key is refused") {
  const auto token = issue_refresh_token(signing_key_of(3), somebody());
  CHECK_FALSE(read_refresh_token(signing_key_of(4), token));
  CHECK_FALSE(read_refresh_token(signing_key_of(3), token.substr(0, token.size() - 4)));
  CHECK_FALSE(read_refresh_token(signing_key_of(3), "rt_"));
  CHECK_FALSE(read_refresh_token(signing_key_of(3), ""));
  const auto read = read_refresh_token(signing_key_of(3), token);
  REQUIRE(read);
  CHECK(*read == somebody());
}

TEST_CASE("a ticket contains its user, expiry and id") {
  const auto until = now + milliseconds{30'000};
  const auto ticket = issue_ticket(signing_key_of(5), somebody(), 1, until);
  CHECK_FALSE(read_ticket(signing_key_of(6), ticket, now).ok());
  CHECK_FALSE(read_ticket(signing_key_of(5), ticket, until).ok());
  const auto read = read_ticket(signing_key_of(5), ticket, now);
  REQUIRE(read.ok());
  CHECK(read->claims.user == somebody().user);
  CHECK(read->claims.expires_at == somebody().expires_at);
  CHECK(read->use == read_ticket(signing_key_of(5), ticket, now)->use);
  const auto another = issue_ticket(signing_key_of(5), somebody(), 2, until);
  CHECK(read->use != read_ticket(signing_key_of(5), another, now)->use);
}

TEST_CASE("the session cache is bounded and drops expired and ended sessions") {
  session_cache cache{signing_key_of(7), 100};
  auto claims = somebody();
  claims.expires_at = now + milliseconds{1000};
  cache.insert("a", {claims, 0});
  CHECK(cache.find("b", now) == nullptr);
  REQUIRE(cache.find("a", now) != nullptr);
  CHECK(cache.find("a", now)->claims == claims);
  CHECK(cache.find("a", claims.expires_at) == nullptr);
  cache.insert("a", {claims, 0});
  cache.remove("a");
  CHECK(cache.find("a", now) == nullptr);
  for (int i = 0; i < 1000; ++i) cache.insert(std::to_string(i), {claims, 0});
  CHECK(cache.size() <= 100);
  CHECK(cache.find("999", now) != nullptr);
}
