#include "gateway/routing/idempotency.hpp"

#include <algorithm>

namespace resalehub {
namespace {

constexpr std::size_t key_size_max = 255;

}  // namespace

result<std::string> idempotency_key_of(const http_request& request) {
  const auto count = request.header_count("idempotency-key");
  if (count > 1)
    return problem{code::malformed_request, "Send the header Idempotency-Key only once."};
  const auto key = count == 1 ? *request.field("idempotency-key") : std::string_view{};
  if (key.empty())
    return problem{code::idempotency_key_required,
                   "Send a header Idempotency-Key, for example a new UUID."};
  const bool printable =
      std::all_of(key.begin(), key.end(), [](char c) { return c >= 0x20 && c <= 0x7e; });
  if (key.size() > key_size_max || !printable)
    return problem{code::malformed_request,
                   "Make the Idempotency-Key 1 to 255 printable ASCII characters long."};
  return std::string{key};
}

request_id idempotent_request_id_of(const idempotency_scope& scope, std::string_view key) {
  const std::string caller = scope.caller.is_none() ? "anonymous" : to_text(scope.caller);
  std::string operation{scope.method};
  operation += ' ';
  operation += scope.pattern;
  return derive_request_id(caller, operation, scope.path, key);
}

std::uint64_t body_fingerprint_of(const secret_key& key, std::string_view canonical_body) {
  const auto value = u64_at(mac_of(key, canonical_body), 0);
  return value == 0 ? 1 : value;
}

}  // namespace resalehub
