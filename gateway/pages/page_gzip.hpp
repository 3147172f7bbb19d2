#pragma once
/// Compresses pages. All pages of a language end with the same settings of the market, which are
/// longer than the rest of a listing's page. So that ending is compressed once, and appended to the
/// compressed start of each page.

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

struct z_stream_s;

namespace resalehub {

/// A value, any thread.
struct page_ending {
  explicit page_ending(std::string given);

  std::string text;
  std::string deflated;
  std::uint64_t checksum;  ///< CRC-32 of `text`
};

/// Keeps zlib's buffers between pages. Only one thread may use an object.
class page_compressor {
 public:
  page_compressor();
  ~page_compressor();

  /// Returns `start` and `ending` as one file in the format gzip.
  std::string compress(std::string_view start, const page_ending& ending);

 private:
  std::unique_ptr<z_stream_s> stream_;
};

}  // namespace resalehub
