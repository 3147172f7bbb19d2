#pragma once
/// The files of the shop (web/), which cmake/web.cmake embeds in the program.

#include <string_view>

namespace resalehub {

struct web_file {
  std::string_view path;  ///< URL path of the file, such as "/index.html"
  std::string_view content_type;
  std::string_view tag;  ///< ETag with its quotes; it changes with the content
  std::string_view content;
  std::string_view gzipped;  ///< the content compressed with gzip; empty if that is no smaller
  std::string_view brotli;   ///< the same with Brotli; only the first page's styles and scripts
};

/// Returns the file at this path of the web site, or null.
const web_file* find_web_file(std::string_view path);

}  // namespace resalehub
