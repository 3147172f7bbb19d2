#include "gateway/auth/id_token.hpp"

#include <algorithm>

#include "gateway/auth/base64url.hpp"
#include "gateway/auth/public_key.hpp"

namespace resalehub {

std::optional<json_members> read_id_token(std::string_view token, const id_token_rules& rules,
                                          instant now) {
  const auto decode = [](std::string_view text) { return from_base64url(text).value_or(""); };
  const auto first_dot = token.find('.'), last_dot = token.rfind('.');
  if (first_dot == last_dot) return std::nullopt;
  const auto signed_part = token.substr(0, last_dot);
  const auto has_signed = [&](const raw_json& json) {
    const json_members jwk{json.text};
    if (jwk.get("kty") != "RSA" || jwk.get("use") == "enc") return false;
    const auto key = public_key::from_rsa(decode(jwk.get("n")), decode(jwk.get("e")));
    return key && key->has_signed(signed_part, decode(token.substr(last_dot + 1)));
  };
  const json_members header{decode(token.substr(0, first_dot))};
  if (header.get("alg") != "RS256" || std::ranges::none_of(rules.keys, has_signed))
    return std::nullopt;

  json_members claims{decode(signed_part.substr(first_dot + 1))};
  constexpr std::int64_t clock_skew_s = 60;
  const auto now_s = now.unix_ms / 1000;
  const auto audiences = claims.get("aud", std::vector{claims.get("aud")});
  const bool is_valid =
      claims.get("iss") == rules.issuer && audiences == std::vector{rules.client_id} &&
      claims.get("azp", rules.client_id) == rules.client_id && claims.get("nonce") == rules.nonce &&
      claims.get<std::int64_t>("exp") > now_s - clock_skew_s &&
      claims.get<std::int64_t>("nbf") <= now_s + clock_skew_s && !claims.get("sub").empty();
  if (!is_valid) return std::nullopt;
  return claims;
}

}  // namespace resalehub
