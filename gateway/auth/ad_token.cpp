#include "gateway/auth/ad_token.hpp"

namespace resalehub {
namespace {

/// The price is the bid of a competitor, so a token hides it. A second call restores it.
void mask_click_price(const secret_key& key, ad_claims& claims) {
  const auto mask = u64_at(mac_of(key, "price " + std::to_string(claims.nonce)), 0);
  claims.click_price ^= static_cast<std::int64_t>(mask >> 1);
}

}  // namespace

std::string issue_ad_token(const secret_key& key, ad_claims claims) {
  mask_click_price(key, claims);
  return to_signed_text(key, packed(claims));
}

std::optional<ad_claims> read_ad_token(const secret_key& key, std::string_view token, instant now) {
  std::string message;
  ad_claims claims{};
  if (!verify_signed_text(key, token, message) || !unpack(message, claims) ||
      now >= claims.issued_at + ad_token_lifetime)
    return std::nullopt;
  mask_click_price(key, claims);
  return claims;
}

request_id ad_event_id(const ad_claims& claims, campaign::interaction type) {
  const auto hour = claims.issued_at.unix_ms / ad_token_lifetime.count();
  const auto source = type == campaign::interaction::click ? claims.visitor : claims.nonce;
  return derive_request_id(name_of(type), to_text(claims.campaign) + to_text(claims.listing),
                           std::to_string(hour), std::to_string(source));
}

}  // namespace resalehub
