#include "gateway/pages/page_gzip.hpp"

#include <zlib.h>

#include "base/check.hpp"

namespace resalehub {
namespace {

/// RFC 1952: the magic number, the method deflate, no flags, no time, an unknown system.
constexpr std::string_view gzip_header{"\x1f\x8b\x08\0\0\0\0\0\0\xff", 10};

const Bytef* as_zlib_bytes(std::string_view text) {
  return reinterpret_cast<const Bytef*>(text.data());
}

void start_deflating(z_stream& stream, int level) {
  constexpr int memory_level = 8;
  // With negative window bits, zlib writes neither header nor checksum.
  const int status =
      deflateInit2(&stream, level, Z_DEFLATED, -MAX_WBITS, memory_level, Z_DEFAULT_STRATEGY);
  check(status == Z_OK, "zlib gets its memory");
}

/// After Z_SYNC_FLUSH the output ends on a whole byte, so blocks of another stream can follow.
void append_deflated(std::string& out, z_stream& stream, std::string_view text, int flush) {
  constexpr std::size_t flush_bytes_max = 16;
  const auto begin = out.size();
  out.resize(begin + deflateBound(&stream, text.size()) + flush_bytes_max);
  stream.next_in = const_cast<Bytef*>(as_zlib_bytes(text));  // zlib does not change its input
  stream.avail_in = static_cast<uInt>(text.size());
  stream.next_out = reinterpret_cast<Bytef*>(out.data() + begin);
  stream.avail_out = static_cast<uInt>(out.size() - begin);
  deflate(&stream, flush);
  check(stream.avail_in == 0 && stream.avail_out > 0, "the output of zlib is within its bound");
  out.erase(out.size() - stream.avail_out);
}

void append_little_endian_32(std::string& out, std::uint64_t number) {
  for (int shift = 0; shift < 32; shift += 8) out += static_cast<char>((number >> shift) & 0xFF);
}

}  // namespace

std::string gzip_whole(std::string_view text) {
  std::string out{gzip_header};
  z_stream stream{};
  start_deflating(stream, Z_BEST_SPEED);
  append_deflated(out, stream, text, Z_FINISH);
  deflateEnd(&stream);
  append_little_endian_32(out, crc32_z(0, as_zlib_bytes(text), text.size()));
  append_little_endian_32(out, text.size());
  out.shrink_to_fit();
  return out;
}

page_ending::page_ending(std::string given)
    : text(std::move(given)), checksum(crc32_z(0, as_zlib_bytes(text), text.size())) {
  z_stream stream{};
  start_deflating(stream, Z_DEFAULT_COMPRESSION);
  append_deflated(deflated, stream, text, Z_FINISH);
  deflateEnd(&stream);
}

page_compressor::page_compressor() : stream_(std::make_unique<z_stream>()) {
  start_deflating(*stream_, Z_BEST_SPEED);
}

page_compressor::~page_compressor() { deflateEnd(stream_.get()); }

const page_compressor::compressed_start& page_compressor::compress_start(const std::string& start) {
  constexpr std::size_t recent_bytes_max = std::size_t{16} << 20;
  if (const auto found = recent_.find(start); found != recent_.end()) return found->second;
  compressed_start made{.deflated = {}, .checksum = crc32_z(0, as_zlib_bytes(start), start.size())};
  deflateReset(stream_.get());
  append_deflated(made.deflated, *stream_, start, Z_SYNC_FLUSH);
  made.deflated.shrink_to_fit();
  if (recent_bytes_ > recent_bytes_max) {
    recent_.clear();
    recent_bytes_ = 0;
  }
  recent_bytes_ += start.size() + made.deflated.size();
  return recent_.emplace(start, std::move(made)).first->second;
}

std::string page_compressor::compress(const std::string& start, const page_ending& ending) {
  const auto& [deflated, checksum] = compress_start(start);
  std::string out{gzip_header};
  (out += deflated) += ending.deflated;
  append_little_endian_32(
      out, crc32_combine(checksum, ending.checksum, static_cast<z_off_t>(ending.text.size())));
  append_little_endian_32(out, start.size() + ending.text.size());
  return out;
}

}  // namespace resalehub
