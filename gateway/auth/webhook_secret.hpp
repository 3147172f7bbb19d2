#pragma once
/// The secret with which the webhooks of an endpoint are signed, as the Standard Webhooks
/// specification describes. It is derived from the cluster's secret when it is needed, so no event,
/// log entry or idempotency record contains it. Values, any thread.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "base/id.hpp"
#include "gateway/auth/secrets.hpp"

namespace resalehub {

class webhook_secret {
 public:
  webhook_secret(const secrets& keys, const entity_id& endpoint, std::uint64_t version);
  /// Reads a secret that the operator has chosen, in the form of `text()`.
  static std::optional<webhook_secret> from_text(std::string_view text);

  /// Returns the secret as its owner gets it: "whsec_" and base64.
  std::string text() const;
  /// Returns one signature for the header webhook-signature: "v1," and base64.
  std::string sign(const std::string& id, const std::string& timestamp,
                   const std::string& body) const;

 private:
  webhook_secret() = default;

  std::string key_;
};

}  // namespace resalehub
