#include "gateway/server/frame_validator.hpp"

#include <algorithm>

#include "gateway/server/utf8_scan.hpp"

namespace resalehub {
namespace {

enum opcode : std::uint8_t {
  continuation = 0,
  text_frame = 1,
  binary = 2,
  close = 8,
  ping = 9,
  pong = 10,
};
constexpr std::uint8_t control_bytes_max = 125;
constexpr std::int64_t second_us = 1'000'000;

bool is_utf8(std::string_view text) {
  utf8_scan scan;
  return std::all_of(
             text.begin(), text.end(),
             [&](char byte) { return scan.validate_next(static_cast<unsigned char>(byte)); }) &&
         scan.at_character_boundary();
}

}  // namespace

bool is_valid_close_code(std::uint16_t code) {
  if (code >= 3000) return code <= 4999;
  return code >= 1000 && code <= 1014 && code != 1004 && code != 1005 && code != 1006;
}

std::size_t frame_validator::validate(std::string_view bytes, std::int64_t now_us) {
  std::size_t at = 0;
  while (at < bytes.size() && !violation_) {
    if (phase_ == phase::payload) {
      at += skip_payload(bytes.substr(at));
      // Withhold the last byte of a refused close frame, so that Beast never sees a complete one.
      if (payload_left_ == 0 && !finish_frame()) --at;
    } else if (accept_header_byte(static_cast<unsigned char>(bytes[at]), now_us)) {
      ++at;
    }
  }
  return at;
}

bool frame_validator::refuse(std::uint16_t code, std::string_view reason) {
  violation_ = protocol_violation{code, reason};
  return false;
}

bool frame_validator::accept_header_byte(unsigned char byte, std::int64_t now_us) {
  switch (phase_) {
    case phase::opcode: return start_frame(byte, now_us);
    case phase::length:
      masked_ = (byte & 0x80) != 0;
      // Beast itself refuses malformed frames, so refuse only well-formed binary messages here.
      if (opcode_ == binary && masked_ && !has_reserved_bits_ && fragments_ == 0)
        return refuse(4400, "Binary messages are not supported.");
      payload_left_ = byte & 0x7F;
      header_bytes_due_ = payload_left_ == 126 ? 2 : payload_left_ == 127 ? 8 : 0;
      phase_ = phase::extended_length;
      if (header_bytes_due_ > 0) payload_left_ = 0;
      else finish_length_field();
      break;
    case phase::extended_length:
      payload_left_ = payload_left_ << 8 | byte;
      if (--header_bytes_due_ == 0) finish_length_field();
      break;
    case phase::mask:
      mask_[4 - header_bytes_due_] = byte;
      if (--header_bytes_due_ == 0) phase_ = phase::payload;
      break;
    case phase::payload: break;
  }
  // A frame without a payload ends with its header.
  if (phase_ == phase::payload && payload_left_ == 0) return finish_frame();
  return true;
}

void frame_validator::finish_length_field() {
  header_bytes_due_ = masked_ ? 4 : 0;
  phase_ = masked_ ? phase::mask : phase::payload;
}

bool frame_validator::start_frame(unsigned char byte, std::int64_t now_us) {
  opcode_ = byte & 0x0F;
  phase_ = phase::length;
  has_reserved_bits_ = (byte & 0x70) != 0;
  if (opcode_ == ping || opcode_ == pong) return check_control_frame_rate(now_us);
  if (opcode_ == close) close_payload_.clear();
  if (opcode_ != continuation && opcode_ != text_frame) return true;
  bool last = (byte & 0x80) != 0;
  if (++fragments_ > limits_.websocket_fragments)
    return refuse(4400, "The message has too many fragments.");
  if (last) fragments_ = 0;
  return true;
}

bool frame_validator::check_control_frame_rate(std::int64_t now_us) {
  if (now_us - controls_since_us_ >= second_us) {
    controls_since_us_ = now_us;
    controls_ = 0;
  }
  if (++controls_ > limits_.websocket_pings_per_second)
    return refuse(4429, "Too many control frames in a second.");
  return true;
}

std::size_t frame_validator::skip_payload(std::string_view bytes) {
  auto count = static_cast<std::size_t>(std::min<std::uint64_t>(payload_left_, bytes.size()));
  if (opcode_ == close)
    for (std::size_t i = 0; i < count && close_payload_.size() < control_bytes_max; ++i) {
      auto mask = masked_ ? mask_[close_payload_.size() % 4] : 0;
      close_payload_ += static_cast<char>(static_cast<unsigned char>(bytes[i]) ^ mask);
    }
  payload_left_ -= count;
  return count;
}

bool frame_validator::finish_frame() {
  phase_ = phase::opcode;
  if (opcode_ != close || close_payload_.empty()) return true;
  if (close_payload_.size() == 1) return refuse(1002, "A close code must have two bytes.");
  auto high = static_cast<unsigned char>(close_payload_[0]);
  auto low = static_cast<unsigned char>(close_payload_[1]);
  if (!is_valid_close_code(static_cast<std::uint16_t>(high << 8 | low)))
    return refuse(1002, "The close code is invalid.");
  if (!is_utf8(std::string_view(close_payload_).substr(2)))
    return refuse(1007, "The close reason is not valid UTF-8.");
  return true;
}

}  // namespace resalehub
