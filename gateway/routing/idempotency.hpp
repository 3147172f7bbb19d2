#pragma once
/// Idempotency keys: reads the key of a request and derives the request id under which the entity
/// stores its response. Also computes a fingerprint of the request, by which the entity notices
/// that a key is reused for another one. The dispatcher calls it on the request's loop.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "base/id.hpp"
#include "base/result.hpp"
#include "gateway/auth/secrets.hpp"
#include "gateway/routing/route.hpp"
#include "gateway/server/http_message.hpp"

namespace resalehub {

/// Returns the Idempotency-Key. Fails with idempotency_key_required if there is none, and with
/// malformed_request if there are two or it is not 1 to 255 printable ASCII characters.
result<std::string> idempotency_key_of(const http_request& request);

/// What makes an idempotency key unique: a request is a retry of another one only if all these
/// members and the key are equal.
struct idempotency_scope {
  entity_id caller;  ///< the signed-in user; none for an anonymous request
  std::string_view method;
  std::string_view pattern;
  std::string_view path;
};
request_id idempotent_request_id_of(const idempotency_scope& scope, std::string_view key);

/// Returns true if the route honours an Idempotency-Key without requiring one.
bool takes_optional_key(const route& row);

/// Sets the members of the context that follow from the key. Every route refuses a malformed key,
/// also one that would ignore it.
std::optional<problem> read_idempotency_key(request_context& context);

/// Sets the fingerprint of a request with a key, once its body is parsed. It covers the values of
/// the body without the empty members. So the order of members, white space and optional members
/// that a later version adds do not change it.
void add_fingerprint(request_context& context);

/// Hashes a canonical body with a secret key, because the body may contain a password. Never
/// returns 0, which stands for "no body".
std::uint64_t body_fingerprint_of(const secret_key& key, std::string_view canonical_body);

}  // namespace resalehub
