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
  std::size_t sent_of_out = 0;
  std::string_view static_out;  ///< follows `out`
  head_reader head;
  body_reader body;
  bool in_body = false;           ///< the head is complete, but the body is not
  bool is_body_admitted = false;  ///< see http_application::check_large_body()
  std::int64_t started_us = 0;    ///< when the head began to arrive
  std::int64_t body_deadline_us = 0;
  /// Bytes received since the start of this request, including any that follow it.
  std::size_t received_bytes = 0;
  http_request request;

  bool has_begun_request() const { return in_body || head.has_begun() || !in.empty(); }
  std::size_t unsent_bytes() const { return out.size() - sent_of_out + static_out.size(); }
  void clear_output() {
    out.clear();
    sent_of_out = 0;
    static_out = {};
  }
  std::size_t buffer_bytes() const {
    return in.capacity() + out.capacity() + request.body.capacity();
  }
  bool is_small_enough_to_reuse() const { return buffer_bytes() <= reusable_bytes_max; }
};

}  // namespace resalehub
