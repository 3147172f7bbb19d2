#include "gateway/server/request_head.hpp"

#include <algorithm>
#include <array>
#include <cstring>
#include <utility>

#include "gateway/server/ascii.hpp"
#include "gateway/server/request_rules.hpp"

namespace resalehub {
namespace {

enum : std::uint8_t { in_token = 1, in_value = 2 };

constexpr std::array<std::uint8_t, 256> make_byte_classes() {
  std::array<std::uint8_t, 256> byte_classes{};
  for (int byte = '0'; byte <= '9'; ++byte) byte_classes[byte] = in_token;
  for (int byte = 'A'; byte <= 'Z'; ++byte) byte_classes[byte] = in_token;
  for (int byte = 'a'; byte <= 'z'; ++byte) byte_classes[byte] = in_token;
  for (char byte : std::string_view("!#$%&'*+-.^_`|~")) byte_classes[byte] = in_token;
  for (int byte = 0x20; byte <= 0xFF; ++byte) byte_classes[byte] |= in_value;
  byte_classes['\t'] |= in_value;
  byte_classes[0x7F] = 0;
  return byte_classes;
}
constexpr auto byte_classes = make_byte_classes();

bool is_in_byte_class(char byte, std::uint8_t where) {
  return (byte_classes[static_cast<unsigned char>(byte)] & where) != 0;
}

// The parser accepts any digit in place of each 1 of "HTTP/1.1", so that a wrong version gets an
// error of its own.
constexpr std::string_view version_pattern = "HTTP/1.1";
constexpr std::uint8_t leading_lines_max = 4;

/// Returns true if the next eight bytes are all from 0x20 to 0x7E.
bool are_eight_printable(const char* bytes) {
  constexpr std::uint64_t ones = 0x0101010101010101;
  std::uint64_t word = 0;
  std::memcpy(&word, bytes, sizeof word);
  return ((word | (word + ones) | (word - ones * 0x20)) & (ones * 0x80)) == 0;
}

}  // namespace

bool is_token_byte(char byte) { return is_in_byte_class(byte, in_token); }

bool is_token(std::string_view text) {
  return !text.empty() && std::all_of(text.begin(), text.end(), is_token_byte);
}

// -- the state machine ---

head_outcome head_reader::read(std::string_view bytes) {
  while (position_ < bytes.size() && phase_ < phase::complete) parse_next(bytes);
  if (phase_ == phase::complete) return head_outcome::complete;
  return phase_ == phase::refused ? head_outcome::refused : head_outcome::need_more;
}

void head_reader::restart() {
  phase_ = phase::leading;
  position_ = 0;
  leading_lines_ = 0;
  version_digits_ = 0;
  target_scan_ = {};
  spans_.clear();
  auto fields = std::exchange(head_.fields, {});
  fields.clear();
  head_ = {};
  head_.fields = std::move(fields);
  refusal_ = {};
}

void head_reader::refuse(code why, std::string_view detail) {
  refusal_ = {why, detail};
  phase_ = phase::refused;
}

void head_reader::parse_next(std::string_view bytes) {
  char byte = bytes[position_];
  bool in_line = phase_ >= phase::method && phase_ <= phase::version;
  bool line_ends = version_digits_ == version_pattern.size() && byte == '\r';
  if (in_line && position_ >= size_limit_offset() && !line_ends)
    return refuse(code::uri_too_long, "The request line is too long.");
  if (phase_ >= phase::field_start && position_ >= size_limit_offset())
    return refuse(code::header_fields_too_large, "The headers are too large.");
  switch (phase_) {
    case phase::leading: return skip_leading_empty_line(byte);
    case phase::leading_feed: return expect_line_feed(byte, phase::leading);
    case phase::method: return scan_method(bytes);
    case phase::target_start:
    case phase::target: return scan_target(bytes);
    case phase::version: return scan_version(byte);
    case phase::line_feed:
      expect_line_feed(byte, phase::field_start);
      return phase_ == phase::field_start ? finish_request_line(bytes) : void();
    case phase::field_start: return start_field(byte);
    case phase::name: return scan_header_name(bytes);
    case phase::value_start:
    case phase::value: return scan_header_value(bytes);
    case phase::value_feed:
      expect_line_feed(byte, phase::field_start);
      return phase_ == phase::field_start ? finish_header_value(bytes) : void();
    case phase::last_feed:
      expect_line_feed(byte, phase::complete);
      return phase_ == phase::complete ? finish_head(bytes) : void();
    case phase::complete:
    case phase::refused: return;
  }
}

std::size_t head_reader::size_limit_offset() const {
  return phase_ < phase::field_start ? request_line_at_ + limits_.request_line_bytes
                                     : headers_at_ + limits_.header_block_bytes;
}

void head_reader::expect_line_feed(char byte, phase next) {
  if (byte != '\n') return refuse(code::malformed_request, "A line ends with CR but no LF.");
  ++position_;
  phase_ = next;
}

// -- the request line ---

void head_reader::skip_leading_empty_line(char byte) {
  if (byte == '\r') {
    if (++leading_lines_ > leading_lines_max)
      return refuse(code::malformed_request, "There are too many empty lines before the request.");
    phase_ = phase::leading_feed;
    ++position_;
    return;
  }
  request_line_at_ = position_;
  phase_ = phase::method;
}

void head_reader::scan_method(std::string_view bytes) {
  auto end = std::min(bytes.size(), size_limit_offset());
  while (position_ < end && is_token_byte(bytes[position_])) ++position_;
  if (position_ == end) return;
  if (bytes[position_] != ' ' || position_ == request_line_at_)
    return refuse(code::malformed_request, "The method is malformed.");
  head_.method = method_named(bytes.substr(request_line_at_, position_ - request_line_at_));
  target_at_ = ++position_;
  phase_ = phase::target_start;
}

void head_reader::scan_target(std::string_view bytes) {
  auto end = std::min(bytes.size(), size_limit_offset());
  auto rest = bytes.substr(position_, end > position_ ? end - position_ : 0);
  position_ += static_cast<std::uint32_t>(target_scan_.validate_next(rest));
  if (position_ > target_at_) phase_ = phase::target;
  if (position_ == end) return;
  if (bytes[position_] != ' ' || phase_ == phase::target_start || !target_scan_.is_complete())
    return refuse(code::malformed_request, "The request target is malformed.");
  ++position_;
  phase_ = phase::version;
}

void head_reader::scan_version(char byte) {
  if (version_digits_ == version_pattern.size()) {
    if (byte != '\r') return refuse(code::malformed_request, "The HTTP version is malformed.");
    phase_ = phase::line_feed;
  } else {
    char expected = version_pattern[version_digits_];
    if (ascii::is_digit(expected) ? !ascii::is_digit(byte) : byte != expected)
      return refuse(code::malformed_request, "The HTTP version is malformed.");
    if (version_digits_ == 5) version_major_ = byte;
    if (version_digits_ == 7) head_.version_minor = byte - '0';
    ++version_digits_;
  }
  ++position_;
}

void head_reader::finish_request_line(std::string_view bytes) {
  if (version_major_ != '1')
    return refuse(code::http_version_not_supported, "Only HTTP/1.1 is served.");
  auto target_size = position_ - 2 - version_pattern.size() - 1 - target_at_;
  // Only check the target now. finish_head() splits it again and stores the parts, because the
  // buffer may move while the headers arrive.
  auto method_name = bytes.substr(request_line_at_, target_at_ - 1 - request_line_at_);
  if (!split_target(bytes.substr(target_at_, target_size), method_name)) {
    if (const auto why = check_method_supported(head_.method, method_name))
      return refuse(why->code, why->detail);
    return refuse(code::malformed_request, "The request target is neither a path nor a URL.");
  }
  headers_at_ = position_;
}

// -- the fields ---

void head_reader::start_field(char byte) {
  if (byte == '\r') {
    phase_ = phase::last_feed;
    ++position_;
    return;
  }
  if (ascii::is_blank(byte))
    return refuse(code::malformed_request, "Folded headers are not supported.");
  if (spans_.size() >= limits_.header_fields)
    return refuse(code::header_fields_too_large, "There are too many headers.");
  name_at_ = position_;
  phase_ = phase::name;
}

void head_reader::scan_header_name(std::string_view bytes) {
  auto end = std::min(bytes.size(), size_limit_offset());
  while (position_ < end && is_token_byte(bytes[position_])) ++position_;
  if (position_ == end) return;
  if (bytes[position_] != ':' || position_ == name_at_)
    return refuse(code::malformed_request, "A header name is malformed.");
  name_size_ = position_ - name_at_;
  value_at_ = ++position_;
  has_non_ascii_ = false;
  phase_ = phase::value_start;
}

void head_reader::scan_header_value(std::string_view bytes) {
  auto end = std::min(bytes.size(), size_limit_offset());
  if (phase_ == phase::value_start) {
    while (position_ < end && ascii::is_blank(bytes[position_])) ++position_;
    if (position_ == end) return;
    value_at_ = position_;
    phase_ = phase::value;
  }
  unsigned char seen = 0;
  auto at = position_;  // a member would be written to memory for each byte
  while (at + 8 <= end && are_eight_printable(&bytes[at])) at += 8;  // tokens and cookies are long
  while (at < end && is_in_byte_class(bytes[at], in_value))
    seen |= static_cast<unsigned char>(bytes[at++]);
  position_ = at;
  has_non_ascii_ = has_non_ascii_ || seen >= 0x80;
  if (position_ == end) return;
  if (bytes[position_] != '\r')
    return refuse(code::malformed_request, "A header value contains an invalid character.");
  ++position_;
  phase_ = phase::value_feed;
}

void head_reader::finish_header_value(std::string_view bytes) {
  auto end = position_ - 2;
  while (end > value_at_ && ascii::is_blank(bytes[end - 1])) --end;
  spans_.push_back({name_at_, name_size_, value_at_, end - value_at_, has_non_ascii_});
}

void head_reader::finish_head(std::string_view bytes) {
  auto target_size = headers_at_ - 2 - version_pattern.size() - 1 - target_at_;
  head_.method_name = bytes.substr(request_line_at_, target_at_ - 1 - request_line_at_);
  head_.target = *split_target(bytes.substr(target_at_, target_size), head_.method_name);
  head_.size = position_;
  for (const auto& span : spans_) {
    auto name = bytes.substr(span.name_at, span.name_size);
    if (span.has_non_ascii && is_header_read_by_gateway(name))
      return refuse(code::malformed_request,
                    "A standard header contains characters other than ASCII.");
    head_.fields.push_back({name, bytes.substr(span.value_at, span.value_size)});
  }
  if (auto refusal = validate_head(head_, limits_)) {
    refusal_ = *refusal;
    phase_ = phase::refused;
  }
}

}  // namespace resalehub
