#pragma once
/// Signatures of a payment provider's webhooks, in Stripe's format: "t=<Unix seconds>,v1=<hex>".
/// The hex digits are the HMAC-SHA256 of "<Unix seconds>.<body>". Pure functions, any thread.

#include <optional>
#include <string>
#include <string_view>

#include "base/problem.hpp"
#include "base/time.hpp"

namespace resalehub {

std::string make_psp_signature(std::string_view secret, std::string_view body, instant at);

/// Returns invalid_signature unless one of the header's `v1` values matches, and its time is within
/// five minutes of `now`. No signature matches an empty secret.
std::optional<problem> check_psp_signature(std::string_view secret, std::string_view header,
                                           std::string_view body, instant now);

}  // namespace resalehub
