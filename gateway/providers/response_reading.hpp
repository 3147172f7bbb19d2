#pragma once
/// Reads the parts of other servers' responses that several drivers need. Pure functions, any
/// thread.

#include "gateway/server/client_request.hpp"

namespace resalehub {

/// Reads the header Retry-After, which has seconds or a date. Returns 0 if it has neither.
milliseconds requested_pause(const client_response& response, instant now);

/// A server may send any bytes, but they are shown as JSON and in the log.
std::string to_printable_ascii(std::string bytes);

}  // namespace resalehub
