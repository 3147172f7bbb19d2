#pragma once
/// Reads the body of an HTTP/1.1 request, delimited by Content-Length or in chunks. Like
/// head_reader it examines every byte once and in order, so the result does not depend on how the
/// bytes are split into packets. Each connection has its own; no I/O.

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "gateway/server/request_head.hpp"

namespace resalehub {

enum class body_outcome : std::uint8_t { need_more, complete, refused };

class body_reader {
 public:
  explicit body_reader(const http_limits& limits) : limits_(limits) {}

  /// Prepares for the body of this request. Call it before the first read().
  void start(const request_head& head);

  struct progress {
    body_outcome outcome;
    std::size_t taken;  ///< number of input bytes that were consumed as part of the body
  };
  /// Parses the next received bytes and appends their content to `body`. Stops at the end of the
  /// body. An empty body is complete at the first call, even if `bytes` is empty.
  progress read(std::string_view bytes, std::string& body);

  /// Returns why the body was refused. Valid after read() has returned body_outcome::refused.
  const request_refusal& refusal() const { return refusal_; }

 private:
  enum class phase : std::uint8_t {
    size_start,
    size,
    extension_start,
    extension_name,
    extension_gap,
    extension_value_start,
    extension_token,
    extension_quoted,
    extension_escape,
    extension_end,
    size_feed,
    content,
    content_return,
    content_feed,
    last_start,
    last_feed,
    complete,
    refused,
  };

  progress read_fixed_length(std::string_view bytes, std::string& body);
  void parse_byte(char byte);
  void scan_chunk_size(char byte);
  void scan_extension(char byte);
  void scan_after_extension(char byte);
  void finish_chunk_size();
  void scan_after_last_chunk(char byte);
  void expect_byte(char byte, char wanted, phase next);
  void refuse(code why, std::string_view detail);

  const http_limits& limits_;
  phase phase_ = phase::complete;
  body_framing framing_ = body_framing::none;
  std::uint64_t remaining_ = 0;      ///< bytes left to read of the body, or of the current chunk
  std::uint64_t content_bytes_ = 0;  ///< size of all chunks so far
  std::uint8_t size_digits_ = 0;
  std::size_t extension_bytes_ = 0;
  request_refusal refusal_;
};

}  // namespace resalehub
