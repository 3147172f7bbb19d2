#pragma once
/// Compresses responses for clients that accept gzip. Pure functions, any thread.

#include "gateway/server/http_message.hpp"

namespace resalehub {

/// Compresses the body if the client accepts gzip, the body is long enough to gain from it, and its
/// encoding is not chosen yet. Only GET responses: those of other methods may contain tokens, which
/// an attacker could guess from the size of a compressed response that also repeats his input.
void compress_response(const http_request& request, http_response& response);

}  // namespace resalehub
