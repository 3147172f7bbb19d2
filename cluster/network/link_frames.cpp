#include "cluster/network/link_frames.hpp"

#include <algorithm>
#include <cstdint>
#include <cstring>
#include <utility>

namespace resalehub {
namespace {

constexpr std::size_t buffer_bytes_min = 16 * 1024;  ///< the size of the largest TLS record
/// A receive buffer above this size is freed after the frame that needed it.
constexpr std::size_t buffer_bytes_kept = 256 * 1024;

}  // namespace

void append_frame(std::string& out, std::string_view payload) {
  const auto size = static_cast<std::uint32_t>(payload.size());
  for (int shift = 24; shift >= 0; shift -= 8) out += static_cast<char>(size >> shift & 0xFF);
  out += payload;
}

std::string frame_of(std::string_view payload) {
  std::string out;
  append_frame(out, payload);
  return out;
}

/// Returns the payload length from the next frame's header, if the header is complete.
std::optional<std::size_t> frame_reader::announced_payload_bytes() const {
  if (unread_bytes() < frame_header_bytes) return std::nullopt;
  std::size_t size = 0;
  for (std::size_t i = 0; i < frame_header_bytes; ++i)
    size = size << 8 | static_cast<unsigned char>(buffer_[begin_ + i]);
  return size;
}

bool frame_reader::exceeds_limit() const { return announced_payload_bytes() > payload_bytes_max_; }

std::optional<std::string_view> frame_reader::take() {
  const auto size = announced_payload_bytes();
  if (!size || *size > payload_bytes_max_ || unread_bytes() - frame_header_bytes < *size)
    return std::nullopt;
  const std::string_view payload(buffer_.get() + begin_ + frame_header_bytes, *size);
  begin_ += frame_header_bytes + *size;
  return payload;
}

std::span<char> frame_reader::receive_buffer() {
  const auto unread = unread_bytes();
  const auto needed =
      std::max(frame_header_bytes + announced_payload_bytes().value_or(0), buffer_bytes_min);
  const bool is_oversized = buffer_bytes_ > buffer_bytes_kept && needed <= buffer_bytes_kept;
  if (needed > buffer_bytes_ || is_oversized) {
    auto fresh = std::make_unique_for_overwrite<char[]>(needed);
    std::copy_n(buffer_.get() + begin_, unread, fresh.get());
    buffer_ = std::move(fresh);
    buffer_bytes_ = needed;
  } else if (begin_ > 0) {
    std::memmove(buffer_.get(), buffer_.get() + begin_, unread);
  }
  begin_ = 0;
  end_ = unread;
  return {buffer_.get() + unread, buffer_bytes_ - unread};
}

}  // namespace resalehub
