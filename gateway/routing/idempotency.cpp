#include "gateway/routing/idempotency.hpp"

#include <algorithm>

#include "base/encoding/json_write.hpp"
#include "gateway/routing/format9_keys.hpp"
#include "gateway/routing/request_context.hpp"

namespace resalehub {
namespace {

constexpr std::size_t key_size_max = 255;

/// Routes whose pattern starts like this ignore a key that they do not require.
constexpr std::string_view keyless_routes[] = {
    // Each attempt must check its password, code or challenge, or makes a secret that is not
    // stored.
    "/v1/auth/otp",
    "/v1/auth/verify-email",
    "/v1/auth/reauthenticate",
    "/v1/auth/second-factor/",
    "/v1/me/passkey-challenge",
    "/v1/me/authenticator-key",
    "/v1/ws/tickets",
    "/admin/invitations",
    "/admin/owner-link",
    "/admin/join-tokens",
    "/admin/users/{id}/reset-second-factor",
    "/v1/admin/users/{id}/reset-second-factor",
    "/v1/admin/market/connections",
    "/v1/admin/market/credentials-key",
    // One request sends many commands of one type, and running it again completes the work.
    "/admin/import/",
    "/admin/market/import/",
    "/admin/places",
    "/v1/admin/places",
    "/v1/admin/listing-moves",
    // These routes operate the cluster.
    "/admin/backups",
    "/admin/entities/",
    "/admin/fault",
    "/admin/format",
    "/admin/log",
    "/admin/nodes",
    "/admin/partitions",
    "/admin/purge",
    "/admin/replicas",
    "/admin/resizing",
    "/admin/restore",
    "/v1/admin/market/trial",
};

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

bool takes_optional_key(const route& row) {
  if (row.at.method == http_method::get || row.key == idempotency_key_rule::required) return false;
  // The session remembers this key, because no idempotency record lasts as long as a refresh token.
  if (row.at.pattern == "/v1/auth/refresh") return true;
  if (row.caller == access::anonymous && row.served_on != listener::admin) return false;
  return std::ranges::none_of(
      keyless_routes, [&](std::string_view start) { return row.at.pattern.starts_with(start); });
}

std::optional<problem> read_idempotency_key(request_context& context) {
  const auto& row = context.row;
  const bool is_required = row.key == idempotency_key_rule::required;
  if (!is_required && context.request.header_count("idempotency-key") == 0) return std::nullopt;
  TRY(key, idempotency_key_of(context.request));
  const auto id = idempotent_request_id_of({.caller = context.caller_id(),
                                            .method = name_of(row.at.method),
                                            .pattern = row.at.pattern,
                                            .path = context.request.path},
                                           key);
  if (is_required) {
    context.key = std::move(key);
    context.idempotent_request = id;
  } else if (takes_optional_key(row) && (context.caller || row.served_on == listener::admin)) {
    context.optional_key_id = id;  // not for visitors: two of them could choose the same key
  }
  return std::nullopt;
}

void add_fingerprint(request_context& context) {
  if (context.idempotent_request.is_none() && context.optional_key_id.is_none()) return;
  const auto& secret = context.services().keys.fingerprint;
  auto content = context.query_parameters.canonical_filters() + '\n';
  if (context.expected_version) content += std::to_string(*context.expected_version);
  content += '\n';
  if (const auto* type = context.row.handler.body)
    json_text::write_value(content, context.parsed_body.get(), *type->layout,
                           [](const value_layout&) { return true; });
  else content += mac_of(secret, context.request.body);
  context.fingerprint = body_fingerprint_of(secret, content);
  context.in_format9 = identify_in_format9(context);
}

std::uint64_t body_fingerprint_of(const secret_key& key, std::string_view canonical_body) {
  const auto value = u64_at(mac_of(key, canonical_body), 0);
  return value == 0 ? 1 : value;
}

}  // namespace resalehub
