#include "gateway/routing/compression.hpp"

#include <zlib.h>

#include <algorithm>
#include <optional>

#include "gateway/routing/content_negotiation.hpp"

namespace resalehub {
namespace {

constexpr std::size_t compressed_body_bytes_min = 1024;

std::optional<std::string> gzip(std::string_view text) {
  constexpr int gzip_format = 16;  // adding 16 to the window bits makes zlib write gzip
  z_stream stream{};
  if (deflateInit2(&stream, Z_BEST_SPEED, Z_DEFLATED, MAX_WBITS + gzip_format, MAX_MEM_LEVEL,
                   Z_DEFAULT_STRATEGY) != Z_OK)
    return std::nullopt;
  std::string out(deflateBound(&stream, text.size()), '\0');
  // zlib does not change its input, but its type is not const.
  stream.next_in = reinterpret_cast<Bytef*>(const_cast<char*>(text.data()));
  stream.avail_in = static_cast<uInt>(text.size());
  stream.next_out = reinterpret_cast<Bytef*>(out.data());
  stream.avail_out = static_cast<uInt>(out.size());
  const int status = deflate(&stream, Z_FINISH);
  out.resize(stream.total_out);
  deflateEnd(&stream);
  if (status != Z_STREAM_END) return std::nullopt;
  return out;
}

}  // namespace

void compress_response(const http_request& request, http_response& response) {
  const bool is_read = request.method == http_method::get || request.method == http_method::head;
  if (!is_read || response.body.size() < compressed_body_bytes_min) return;
  // Embedded files have chosen their encoding: the build compresses those that gain from it.
  const bool is_encoding_chosen =
      std::any_of(response.fields.begin(), response.fields.end(), [](const auto& one) {
        return one.first == "Content-Encoding" ||
               (one.first == "Vary" && one.second == "Accept-Encoding");
      });
  if (is_encoding_chosen) return;
  response.fields.emplace_back("Vary", "Accept-Encoding");
  if (!accepts_gzip(request)) return;
  auto body = gzip(response.body);
  if (!body) return;
  response.body = *std::move(body);
  response.fields.emplace_back("Content-Encoding", "gzip");
}

}  // namespace resalehub
