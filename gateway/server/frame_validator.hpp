#pragma once
/// Refuses frames of WebSocket clients that the Beast library would accept: binary messages, too
/// many fragments, too many control frames in a second, close frames with an invalid code or
/// reason. Beast itself refuses wrong masks, reserved bits and lengths. Each connection has
/// its own validator; the result does not depend on how the bytes are split. No I/O, no clock.

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "gateway/server/http_limits.hpp"

namespace resalehub {

/// Why a frame was refused: code and reason for the close frame that the client gets.
struct protocol_violation {
  std::uint16_t code;
  std::string_view reason;  ///< text of the close frame; must be a string literal
};

class frame_validator {
 public:
  explicit frame_validator(const http_limits& limits) : limits_(limits) {}

  /// Checks the next bytes of the stream and returns how many of them Beast may read. If that is
  /// not all of them, violation() is set, and the connection must be closed.
  std::size_t validate(std::string_view bytes, std::int64_t now_us);
  const std::optional<protocol_violation>& violation() const { return violation_; }

 private:
  enum class phase : std::uint8_t { opcode, length, extended_length, mask, payload };

  // The functions that return bool return false after a violation.
  bool accept_header_byte(unsigned char byte, std::int64_t now_us);
  bool start_frame(unsigned char byte, std::int64_t now_us);
  bool check_control_frame_rate(std::int64_t now_us);
  void finish_length_field();
  std::size_t skip_payload(std::string_view bytes);
  bool finish_frame();
  bool refuse(std::uint16_t code, std::string_view reason);

  const http_limits& limits_;
  std::optional<protocol_violation> violation_;
  phase phase_ = phase::opcode;
  std::uint8_t opcode_ = 0;
  bool masked_ = false;
  bool has_reserved_bits_ = false;
  std::uint8_t header_bytes_due_ = 0;  ///< bytes still to come of the extended length or the mask
  std::uint8_t mask_[4] = {};
  std::uint64_t payload_left_ = 0;
  std::uint32_t fragments_ = 0;  ///< number of fragments received of the current message
  std::uint32_t controls_ = 0;   ///< pings and pongs in the second that began at controls_since_us_
  std::int64_t controls_since_us_ = 0;
  std::string close_payload_;
};

/// Returns whether a client may send this close code (RFC 6455 section 7.4).
bool is_valid_close_code(std::uint16_t code);

}  // namespace resalehub
