#include "gateway/server/request_body.hpp"

#include <algorithm>

#include "gateway/server/ascii.hpp"
#include "gateway/server/request_rules.hpp"

namespace resalehub {
namespace {

constexpr std::uint8_t size_digits_max = 16;  // hexadecimal digits of a 64-bit number

bool is_allowed_in_quotes(char byte) {
  auto code = static_cast<unsigned char>(byte);
  return byte == '\t' || (code >= 0x20 && code != 0x7F);
}

}  // namespace

void body_reader::start(const request_head& head) {
  framing_ = head.framing;
  remaining_ = framing_ == body_framing::length ? head.content_length : 0;
  content_bytes_ = 0;
  extension_bytes_ = 0;
  size_digits_ = 0;
  phase_ = framing_ == body_framing::chunked ? phase::size_start : phase::complete;
}

body_reader::progress body_reader::read(std::string_view bytes, std::string& body) {
  if (framing_ != body_framing::chunked) return read_fixed_length(bytes, body);
  std::size_t taken = 0;
  while (taken < bytes.size() && phase_ < phase::complete) {
    if (phase_ == phase::content) {
      auto part = std::min<std::uint64_t>(remaining_, bytes.size() - taken);
      body.append(bytes.substr(taken, part));
      taken += part;
      remaining_ -= part;
      if (remaining_ == 0) phase_ = phase::content_return;
    } else {
      parse_byte(bytes[taken++]);
    }
  }
  if (phase_ == phase::complete) return {body_outcome::complete, taken};
  return {phase_ == phase::refused ? body_outcome::refused : body_outcome::need_more, taken};
}

body_reader::progress body_reader::read_fixed_length(std::string_view bytes, std::string& body) {
  auto part = std::min<std::uint64_t>(remaining_, bytes.size());
  body.append(bytes.substr(0, part));
  remaining_ -= part;
  return {remaining_ == 0 ? body_outcome::complete : body_outcome::need_more,
          static_cast<std::size_t>(part)};
}

void body_reader::refuse(code why, std::string_view detail) {
  refusal_ = {why, detail};
  phase_ = phase::refused;
}

void body_reader::expect_byte(char byte, char wanted, phase next) {
  if (byte != wanted)
    return refuse(code::malformed_chunk, "A line end in a chunked body is malformed.");
  phase_ = next;
}

void body_reader::parse_byte(char byte) {
  switch (phase_) {
    case phase::size_start:
    case phase::size: return scan_chunk_size(byte);
    case phase::extension_start:
    case phase::extension_name:
    case phase::extension_gap:
    case phase::extension_value_start:
    case phase::extension_token:
    case phase::extension_quoted:
    case phase::extension_escape:
    case phase::extension_end: return scan_extension(byte);
    case phase::size_feed:
      expect_byte(byte, '\n', phase::content);
      return phase_ == phase::content ? finish_chunk_size() : void();
    case phase::content_return: return expect_byte(byte, '\r', phase::content_feed);
    case phase::content_feed: return expect_byte(byte, '\n', phase::size_start);
    case phase::last_start: return scan_after_last_chunk(byte);
    case phase::last_feed: return expect_byte(byte, '\n', phase::complete);
    case phase::content:
    case phase::complete:
    case phase::refused: return;
  }
}

// -- the line before a chunk ---

void body_reader::scan_chunk_size(char byte) {
  if (phase_ == phase::size_start) {
    remaining_ = 0;
    size_digits_ = 0;
  }
  if (int digit = ascii::hex_value(byte); digit >= 0) {
    if (++size_digits_ > size_digits_max)
      return refuse(code::malformed_chunk, "A chunk size has too many digits.");
    remaining_ = remaining_ << 4 | static_cast<std::uint64_t>(digit);
    phase_ = phase::size;
    return;
  }
  if (phase_ == phase::size && byte == '\r') {
    phase_ = phase::size_feed;
  } else if (phase_ == phase::size && byte == ';') {
    phase_ = phase::extension_start;
    ++extension_bytes_;
  } else {
    refuse(code::malformed_chunk, "A chunk size is malformed.");
  }
}

void body_reader::scan_extension(char byte) {
  if (byte != '\r' && ++extension_bytes_ > limits_.chunk_extension_bytes)
    return refuse(code::malformed_chunk, "The chunk extensions are too long.");
  switch (phase_) {
    case phase::extension_start:
      if (ascii::is_blank(byte)) return;
      if (!is_token_byte(byte)) break;
      phase_ = phase::extension_name;
      return;
    case phase::extension_name:
      if (is_token_byte(byte)) return;
      if (byte == '=') phase_ = phase::extension_value_start;
      else if (ascii::is_blank(byte)) phase_ = phase::extension_gap;
      else scan_after_extension(byte);
      return;
    case phase::extension_gap:
      if (ascii::is_blank(byte)) return;
      if (byte != '=' && byte != ';') break;
      phase_ = byte == '=' ? phase::extension_value_start : phase::extension_start;
      return;
    case phase::extension_value_start:
      if (ascii::is_blank(byte)) return;
      if (byte != '"' && !is_token_byte(byte)) break;
      phase_ = byte == '"' ? phase::extension_quoted : phase::extension_token;
      return;
    case phase::extension_token: return is_token_byte(byte) ? void() : scan_after_extension(byte);
    case phase::extension_quoted:
      if (!is_allowed_in_quotes(byte)) break;
      if (byte == '"') phase_ = phase::extension_end;
      if (byte == '\\') phase_ = phase::extension_escape;
      return;
    case phase::extension_escape:
      if (!is_allowed_in_quotes(byte)) break;
      phase_ = phase::extension_quoted;
      return;
    case phase::extension_end: return scan_after_extension(byte);
    case phase::size_start:
    case phase::size:
    case phase::size_feed:
    case phase::content:
    case phase::content_return:
    case phase::content_feed:
    case phase::last_start:
    case phase::last_feed:
    case phase::complete:
    case phase::refused: break;
  }
  refuse(code::malformed_chunk, "A chunk extension is malformed.");
}

void body_reader::scan_after_extension(char byte) {
  if (byte == '\r') phase_ = phase::size_feed;
  else if (byte == ';') phase_ = phase::extension_start;
  else if (ascii::is_blank(byte)) phase_ = phase::extension_end;
  else refuse(code::malformed_chunk, "A chunk extension is malformed.");
}

void body_reader::finish_chunk_size() {
  if (remaining_ == 0) {
    phase_ = phase::last_start;
    return;
  }
  if (remaining_ > limits_.body_bytes - content_bytes_)
    return refuse(code::payload_too_large, "The body is too large.");
  content_bytes_ += remaining_;
}

// -- after the last chunk ---

void body_reader::scan_after_last_chunk(char byte) {
  if (byte == '\r') phase_ = phase::last_feed;
  else if (is_token_byte(byte)) refuse(code::trailers_not_allowed, "Trailers are not supported.");
  else refuse(code::malformed_chunk, "The last chunk is malformed.");
}

}  // namespace resalehub
