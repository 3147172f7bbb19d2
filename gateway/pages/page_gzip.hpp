#pragma once
/// Compresses pages. All pages of a language end with the same settings of the market, which are
/// longer than the rest of a listing's page. So that ending is compressed once, and appended to the
/// compressed start of each page.

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <unordered_map>

struct z_stream_s;

namespace resalehub {

/// Returns the text as one file in the format gzip. Any thread.
std::string gzip_whole(std::string_view text);

/// A value, any thread.
struct page_ending {
  explicit page_ending(std::string given);

  std::string text;
  std::string deflated;
  std::uint64_t checksum;  ///< CRC-32 of `text`
};

/// Compressing a page takes longer than writing it, so this keeps 16 MiB of the recent ones. They
/// are found by their whole text, and so are never outdated. Only one thread may use an object.
class page_compressor {
 public:
  page_compressor();
  ~page_compressor();

  /// Returns `start` and `ending` as one file in the format gzip.
  std::string compress(const std::string& start, const page_ending& ending);

 private:
  struct compressed_start {
    std::string deflated;
    std::uint64_t checksum;
  };
  const compressed_start& compress_start(const std::string& start);

  std::unique_ptr<z_stream_s> stream_;
  std::unordered_map<std::string, compressed_start> recent_;
  std::size_t recent_bytes_ = 0;
};

}  // namespace resalehub
