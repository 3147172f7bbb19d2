#include "actors/ports/psp.hpp"

#include <algorithm>
#include "base/backoff.hpp"

namespace resalehub::psp {

namespace {

/// Returns true if the text contains 12 or more digits in a row, like a card number (ISO/IEC 7812).
/// Card numbers must not be stored, not even as a part of a token.
bool contains_card_number(std::string_view method) {
  std::size_t digits = 0;
  return std::any_of(method.begin(), method.end(), [&](char c) {
    digits = c >= '0' && c <= '9' ? digits + 1 : 0;
    return digits >= 12;
  });
}

}  // namespace

std::optional<problem> check_payment_method(std::string_view method) {
  const auto follows = [&](std::string_view prefix) {
    return method.size() > prefix.size() && method.starts_with(prefix);
  };
  const bool token = (follows("pm_") || follows("ctoken_")) && method.size() <= 200 &&
                     std::all_of(method.begin(), method.end(), [](char c) {
                       return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') ||
                              (c >= '0' && c <= '9') || c == '_';
                     });
  if (token && !contains_card_number(method)) return std::nullopt;
  return invalid_field("/payment_method", code::validation_failed,
                       "a payment method is a token such as pm_card_visa");
}

milliseconds backoff(std::uint32_t repeats) {
  return resalehub::backoff{std::chrono::seconds{2}, std::chrono::hours{1}}.after(repeats);
}

}  // namespace resalehub::psp
