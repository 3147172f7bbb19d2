#pragma once
/// For tests of the links' byte format.

#include <algorithm>
#include <string>
#include <string_view>
#include <vector>

#include "cluster/network/link_frames.hpp"

namespace resalehub {

/// Passes the bytes to the reader and returns the payloads of the frames that are complete. Stops
/// at a frame above the reader's limit.
inline std::vector<std::string> read_frames(frame_reader& reader, std::string_view bytes) {
  std::vector<std::string> payloads;
  while (!bytes.empty() && !reader.exceeds_limit()) {
    const auto space = reader.receive_buffer();
    const auto count = std::min(space.size(), bytes.size());
    std::copy_n(bytes.data(), count, space.data());
    reader.on_bytes_received(count);
    bytes.remove_prefix(count);
    while (const auto payload = reader.take()) payloads.emplace_back(*payload);
  }
  return payloads;
}

}  // namespace resalehub
