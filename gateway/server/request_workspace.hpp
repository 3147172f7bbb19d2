#pragma once
/// The buffers and parsers that a connection needs while it serves a request. http_session borrows
/// them from its session_loop for that time, so that idle connections hold no memory.

#include <cstdint>
#include <string>

#include "gateway/server/http_message.hpp"
#include "gateway/server/receive_buffer.hpp"
#include "gateway/server/request_body.hpp"
#include "gateway/server/request_head.hpp"

namespace resalehub {

struct request_workspace {
  /// A workspace whose buffers exceed this size is freed instead of reused.
  static constexpr std::size_t reusable_bytes_max = 64 * 1024;

  explicit request_workspace(const http_limits& limits) : head(limits), body(limits) {}

  receive_buffer in;
  std::string out;
  head_reader head;
  body_reader body;
  bool in_body = false;         ///< the head is complete, but the body is not
  std::int64_t started_us = 0;  ///< when the head, or later the body, began to arrive
  /// Bytes received since the start of this request, including any that follow it.
  std::size_t received_bytes = 0;
  http_request request;

  bool has_begun_request() const { return in_body || head.has_begun() || !in.empty(); }
  bool is_small_enough_to_reuse() const {
    return in.capacity() + out.capacity() + request.body.capacity() <= reusable_bytes_max;
  }
};

}  // namespace resalehub
