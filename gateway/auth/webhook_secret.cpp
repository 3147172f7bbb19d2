#include "gateway/auth/webhook_secret.hpp"

#include "gateway/auth/digest.hpp"

namespace resalehub {

webhook_secret::webhook_secret(const secrets& keys, const entity_id& endpoint,
                               std::uint64_t version)
    : key_(hmac_sha256(std::string(keys.webhook.begin(), keys.webhook.end()),
                       to_text(endpoint) + '.' + std::to_string(version))) {}

std::string webhook_secret::text() const { return "whsec_" + to_padded_base64(key_); }

std::string webhook_secret::sign(const std::string& id, const std::string& timestamp,
                                 const std::string& body) const {
  return "v1," + to_padded_base64(hmac_sha256(key_, id + '.' + timestamp + '.' + body));
}

}  // namespace resalehub
