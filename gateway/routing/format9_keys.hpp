#pragma once
/// Derives the id and the fingerprint that data format 9 gives a request with an Idempotency-Key.
/// They identify the request while the gate to format 10 is shut. Afterwards they are its second
/// identity, so a retry finds a first attempt from before the gate. Runs on the request's loop.

#include "actors/runtime/request.hpp"

namespace resalehub {

struct request_context;

/// A required key has its usual id and a fingerprint of the body alone. An optional key has an id
/// that covers the whole request, and no fingerprint.
request_identity identify_in_format9(const request_context& context);

}  // namespace resalehub
