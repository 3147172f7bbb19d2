#pragma once
/// Encodes pixels as lossy WebP with libwebp. The library never sees an uploaded file, only pixels
/// that the decoder in Rust has made. Any thread may call the function.

#include <cstdint>
#include <optional>
#include <string>

namespace resalehub {

/// `rgba` has four bytes for each pixel, row by row. Transparency is kept without loss. Returns
/// nothing if memory is lacking.
std::optional<std::string> encode_webp(const std::uint8_t* rgba, std::uint32_t width,
                                       std::uint32_t height);

}  // namespace resalehub
