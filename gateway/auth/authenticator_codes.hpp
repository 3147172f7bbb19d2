#pragma once
/// The codes of an authenticator app (TOTP, RFC 6238) and its recovery codes. They are derived from
/// the cluster's secret and a seed when they are needed, so no event, log entry or idempotency
/// record contains a key or a code. Values, any thread.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "actors/entity/ids.hpp"
#include "base/time.hpp"
#include "gateway/auth/secrets.hpp"

namespace resalehub {

inline constexpr std::uint32_t recovery_code_count = 10;

/// Returns the six digits for a step of 30 seconds since 1970.
std::string totp_code(std::string_view key, std::int64_t step);

class authenticator_codes {
 public:
  authenticator_codes(const secrets& keys, const user_id& account, std::uint64_t seed);

  /// Returns the key as people type it into their app: base32.
  std::string key_text() const;
  /// Returns a code such as "K3JXA-7QW2M". `number` is less than `recovery_code_count`.
  std::string recovery_code(std::uint32_t number) const;

  /// Returns the step of a code, if that is the present one or next to it. Like the next function,
  /// it ignores spaces, hyphens and the case of letters.
  std::optional<std::int64_t> find_step(std::string_view entered, instant now) const;
  std::optional<std::uint32_t> find_recovery_code(std::string_view entered) const;

 private:
  std::string app_key() const;

  std::string root_;
};

}  // namespace resalehub
