#include "gateway/api/catalog/webp_encoder.hpp"

#include <webp/encode.h>

#include "base/check.hpp"

namespace resalehub {
namespace {

constexpr float webp_quality = 78;
/// From 0 (fast) to 6 (small). The uploader waits for the encoding.
constexpr int webp_method = 2;

int append_webp_bytes(const std::uint8_t* bytes, std::size_t size, const WebPPicture* of) {
  static_cast<std::string*>(of->custom_ptr)->append(reinterpret_cast<const char*>(bytes), size);
  return 1;
}

}  // namespace

std::optional<std::string> encode_webp(const std::uint8_t* rgba, std::uint32_t width,
                                       std::uint32_t height) {
  WebPConfig config;
  WebPPicture pixels;
  check(WebPConfigInit(&config) != 0 && WebPPictureInit(&pixels) != 0,
        "libwebp has the version of its header");
  config.quality = webp_quality;
  config.method = webp_method;
  std::string file;
  pixels.width = static_cast<int>(width);
  pixels.height = static_cast<int>(height);
  pixels.writer = append_webp_bytes;
  pixels.custom_ptr = &file;
  const bool is_encoded = WebPPictureImportRGBA(&pixels, rgba, 4 * pixels.width) != 0 &&
                          WebPEncode(&config, &pixels) != 0;
  WebPPictureFree(&pixels);
  if (!is_encoded) return std::nullopt;
  return file;
}

}  // namespace resalehub
