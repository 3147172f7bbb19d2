#include "gateway/auth/webhook_secret.hpp"

#include <sodium.h>

#include "gateway/auth/digest.hpp"

namespace resalehub {

webhook_secret::webhook_secret(const secrets& keys, const entity_id& endpoint,
                               std::uint64_t version)
    : key_(hmac_sha256(std::string(keys.webhook.begin(), keys.webhook.end()),
                       to_text(endpoint) + '.' + std::to_string(version))) {}

std::optional<webhook_secret> webhook_secret::from_text(std::string_view text) {
  webhook_secret secret;
  secret.key_.resize(sizeof(secret_key));
  const auto base64 = text.substr(text.find('_') + 1);
  const int failed = sodium_base642bin(reinterpret_cast<unsigned char*>(secret.key_.data()),
                                       secret.key_.size(), base64.data(), base64.size(), nullptr,
                                       nullptr, nullptr, sodium_base64_VARIANT_ORIGINAL);
  return failed == 0 && secret.text() == text ? std::optional{secret} : std::nullopt;
}

std::string webhook_secret::text() const { return "whsec_" + to_padded_base64(key_); }

std::string webhook_secret::sign(const std::string& id, const std::string& timestamp,
                                 const std::string& body) const {
  return "v1," + to_padded_base64(hmac_sha256(key_, id + '.' + timestamp + '.' + body));
}

}  // namespace resalehub
