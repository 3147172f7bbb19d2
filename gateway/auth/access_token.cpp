#include "gateway/auth/access_token.hpp"

#include <sodium.h>

#include "base/described.hpp"
#include "base/encoding/json.hpp"
#include "base/text.hpp"
#include "gateway/auth/base64url.hpp"

namespace resalehub {
namespace {

constexpr std::size_t token_size_max = 2048;
constexpr std::size_t signature_size = crypto_sign_BYTES;

}  // namespace

/// The claims of an access token, in the order in which they are written.
struct token_payload {
  std::string iss;
  std::string aud;
  std::string sub;
  std::string sid;
  std::int64_t gen = 0;
  std::int64_t iat = 0;
  std::int64_t nbf = 0;
  std::int64_t exp = 0;
  std::string jti;
};
RESALEHUB_DESCRIBE(token_payload, iss, aud, sub, sid, gen, iat, nbf, exp, jti)

namespace {

std::string jti_of(const session_claims& claims) {
  const auto id = derive_request_id("access", to_text(claims.user), std::to_string(claims.session),
                                    std::to_string(claims.generation));
  return to_base64url({reinterpret_cast<const char*>(id.bytes.data()), id.bytes.size()});
}

problem invalid_token_problem() {
  return {code::unauthenticated, "The access token is not valid."};
}

/// The Ed25519 key of one period.
class signing_key {
 public:
  signing_key(const secret_key& seed, std::int64_t period) {
    static_assert(crypto_sign_SEEDBYTES == sizeof(secret_key));
    crypto_sign_seed_keypair(public_.data(), private_.data(),
                             signing_seed_of_period(seed, period).data());
  }

  /// Returns the encoded JWT header and the dot, with which every token begins.
  std::string header() const {
    return to_base64url(R"({"alg":"EdDSA","kid":")" + key_id() + R"(","typ":"at+jwt"})") + ".";
  }
  std::string sign(std::string_view message) const {
    std::string out(signature_size, '\0');
    crypto_sign_detached(reinterpret_cast<unsigned char*>(out.data()), nullptr,
                         reinterpret_cast<const unsigned char*>(message.data()), message.size(),
                         private_.data());
    return out;
  }
  bool has_signed(std::string_view message, std::string_view signature) const {
    return signature.size() == signature_size &&
           crypto_sign_verify_detached(reinterpret_cast<const unsigned char*>(signature.data()),
                                       reinterpret_cast<const unsigned char*>(message.data()),
                                       message.size(), public_.data()) == 0;
  }
  std::string public_json() const {
    return R"({"kty":"OKP","crv":"Ed25519","use":"sig","alg":"EdDSA","kid":")" + key_id() +
           R"(","x":")" + to_base64url(public_bytes()) + R"("})";
  }

 private:
  std::string_view public_bytes() const {
    return {reinterpret_cast<const char*>(public_.data()), public_.size()};
  }
  std::string key_id() const {
    const auto hash = derive_request_id("access-key", public_bytes());
    return to_base64url({reinterpret_cast<const char*>(hash.bytes.data()), 12});
  }

  std::array<std::uint8_t, crypto_sign_PUBLICKEYBYTES> public_{};
  std::array<std::uint8_t, crypto_sign_SECRETKEYBYTES> private_{};
};

}  // namespace

secret_key signing_seed_of_period(const secret_key& seed, std::int64_t period) {
  secret_key out;
  crypto_kdf_derive_from_key(out.data(), out.size(), static_cast<std::uint64_t>(period), "rotation",
                             seed.data());
  return out;
}

access_token_signer::access_token_signer(const secret_key& seed, access_token_rules rules)
    : seed_(seed), rules_(std::move(rules)) {}

std::string access_token_signer::issue(const session_claims& claims) const {
  const std::int64_t issued_s = claims.issued_at.unix_ms / 1000;
  const token_payload payload{.iss = rules_.issuer,
                              .aud = rules_.audience,
                              .sub = to_text(claims.user),
                              .sid = std::to_string(claims.session),
                              .gen = static_cast<std::int64_t>(claims.generation),
                              .iat = issued_s,
                              .nbf = issued_s,
                              .exp = issued_s + rules_.lifetime_s,
                              .jti = jti_of(claims)};
  const signing_key key{seed_, issued_s / rules_.key_rotation_s};
  const auto signed_part = key.header() + to_base64url(to_json(payload));
  return signed_part + '.' + to_base64url(key.sign(signed_part));
}

result<session_claims> access_token_signer::verify(std::string_view token, instant now) const {
  const auto first_dot = token.find('.');
  const auto last_dot = token.rfind('.');
  if (token.size() > token_size_max || first_dot == last_dot) return invalid_token_problem();
  const auto payload = from_base64url(token.substr(first_dot + 1, last_dot - first_dot - 1));
  const auto signature = from_base64url(token.substr(last_dot + 1));
  if (!payload || !signature) return invalid_token_problem();
  const auto read = from_json<token_payload>(*payload);
  // Refuse a token that differs from what issue() would write for its claims, even if the signature
  // is valid: another version of the server issued it.
  if (!read || to_json(*read) != *payload) return invalid_token_problem();
  const signing_key key{seed_, read->iat / rules_.key_rotation_s};
  if (!token.starts_with(key.header()) || !key.has_signed(token.substr(0, last_dot), *signature))
    return invalid_token_problem();
  const auto user = id_from_text<user_id>(read->sub);
  const auto session = parse_number<std::uint64_t>(read->sid);
  if (read->iss != rules_.issuer || read->aud != rules_.audience || !user || !session)
    return invalid_token_problem();
  const std::int64_t now_s = now.unix_ms / 1000;
  if (read->gen < 0 || read->iat < 0 || read->iat > now_s + rules_.clock_skew_s ||
      read->nbf > now_s + rules_.clock_skew_s || read->exp <= read->iat ||
      read->exp - read->iat > rules_.lifetime_s)
    return invalid_token_problem();
  if (now_s >= read->exp + rules_.clock_skew_s)
    return problem{code::token_expired, "The access token has expired."};
  session_claims claims{.user = *user,
                        .session = *session,
                        .generation = static_cast<std::uint64_t>(read->gen),
                        .issued_at = {read->iat * 1000},
                        .expires_at = {(read->exp + rules_.clock_skew_s) * 1000}};
  if (read->jti != jti_of(claims)) return invalid_token_problem();
  return claims;
}

std::string access_token_signer::key_set_json(instant now) const {
  const auto now_s = now.unix_ms / 1000;
  const auto current = now_s / rules_.key_rotation_s;
  const auto oldest = (now_s - rules_.lifetime_s - rules_.clock_skew_s) / rules_.key_rotation_s;
  std::string out = R"({"keys":[)";
  for (auto period = current; period >= oldest; --period)
    out += signing_key{seed_, period}.public_json() + ',';
  return out + signing_key{seed_, current + 1}.public_json() + "]}";
}

}  // namespace resalehub
