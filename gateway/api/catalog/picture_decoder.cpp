#include "gateway/api/catalog/picture_decoder.hpp"

#include <utility>

#include "gateway/api/catalog/webp_encoder.hpp"
#include "gateway/api/shared/jpeg_maker.hpp"
#include "gateway/auth/digest.hpp"
#include "rust/picture.h"

namespace resalehub {
namespace {

problem too_many_uploads_problem() {
  problem full{code::overloaded, "Too many pictures are being uploaded. Try again in a moment."};
  full.retry_after_ms = 1000;
  return full;
}

/// Returns "52 megapixels", or "1500 pixels" for a limit that is no multiple of the large unit.
std::string picture_limit_text(std::int64_t limit, const char* unit, std::int64_t large,
                               const char* large_unit) {
  return limit % large == 0 ? std::to_string(limit / large) + ' ' + large_unit
                            : std::to_string(limit) + ' ' + unit;
}

/// Returns the media type by the first bytes of a file, or the refusal of another type.
result<std::string> picture_type_of(std::string_view bytes) {
  const auto has_at = [&](std::size_t at, std::string_view mark) {
    return bytes.size() > at && bytes.substr(at).starts_with(mark);
  };
  if (has_at(0, "\xFF\xD8\xFF")) return std::string{"image/jpeg"};
  if (has_at(0, "\x89PNG")) return std::string{"image/png"};
  if (has_at(0, "RIFF") && has_at(8, "WEBP")) return std::string{"image/webp"};
  if (has_at(4, "ftyp"))
    return problem{code::unsupported_media,
                   "The file is HEIC, AVIF or a film. Convert it to JPEG, PNG or WebP."};
  return problem{code::unsupported_media, "The file is not a JPEG, PNG or WebP picture."};
}

problem picture_refusal(resalehub_picture_outcome outcome, std::int64_t pixels_max) {
  const auto pixels = picture_limit_text(pixels_max, "pixels", 1'000'000, "megapixels");
  const auto too_large = [&](std::string detail) {
    return problem{code::image_too_large, std::move(detail)}
        .with("pixels_max", pixels_max)
        .with("side_max", resalehub_picture_side_max);
  };
  switch (outcome) {
    case resalehub_picture_has_script:
      return {code::unsupported_media, "The file contains a script or a web page."};
    case resalehub_picture_animated: return {code::unsupported_media, "The picture is animated."};
    case resalehub_picture_too_large:
      return too_large("A picture may have at most " + pixels + ", and " +
                       std::to_string(resalehub_picture_side_max) + " pixels on a side.");
    case resalehub_picture_needs_too_much_memory:
      return too_large(
          "The picture needs more memory than one of " + pixels +
          " with 8 bits for each colour, or than its own size justifies. Save it as JPEG.");
    default: return {code::image_damaged, "The file is truncated or damaged."};
  }
}

/// Collects the files of a picture, the narrowest first.
struct picture_file_collector {
  opaque_files formats;
  bool is_out_of_memory = false;
  std::optional<picture::file> widest_jpeg = {};
  std::vector<picture::file> files = {};
  std::vector<std::string> contents = {};  ///< of `files`

  /// Returns false, and adds nothing, if a file of this size would be too large.
  bool add(const resalehub_picture_size& size) {
    std::string encoded;
    if (size.is_transparent || formats == opaque_files::webp) {
      auto webp = encode_webp(size.rgba, size.width, size.height);
      is_out_of_memory |= !webp;
      encoded = std::move(webp).value_or("");
    } else {
      encoded.assign(reinterpret_cast<const char*>(size.jpeg), size.jpeg_size);
    }
    if (encoded.size() > picture::file_bytes_max) return false;

    const auto describe = [&](const std::string& file) {
      return picture::file{.width = size.width,
                           .height = size.height,
                           .bytes = file.size(),
                           .sha256 = to_hex(sha256_digest(file))};
    };
    if (files.empty() && formats == opaque_files::webp && !size.is_transparent) {
      const auto jpeg = convert_to_jpeg(encoded);
      is_out_of_memory |= !jpeg;
      if (jpeg && jpeg->size() > picture::file_bytes_max) return false;
      if (jpeg) widest_jpeg = describe(*jpeg);
    }
    files.insert(files.begin(), describe(encoded));
    contents.insert(contents.begin(), std::move(encoded));
    return true;
  }
};

result<decoded_picture> convert_picture(const picture_to_decode& given, std::int64_t pixels_max) {
  const auto digest = sha256_digest(given.bytes);
  if (const auto* announced = given.announced;
      announced != nullptr &&
      (given.bytes.size() != announced->bytes || digest != from_hex(announced->sha256)))
    return problem{code::upload_mismatch, "The file does not have the announced size and hash."};
  TRY(type, picture_type_of(given.bytes));

  picture_file_collector collected{.formats = given.formats};
  const resalehub_picture_job job{
      .bytes = reinterpret_cast<const std::uint8_t*>(given.bytes.data()),
      .size = given.bytes.size(),
      .pixels_max = static_cast<std::uint64_t>(pixels_max),
      .widths = picture::widths.data(),
      .width_count = given.is_check_only ? 1 : picture::widths.size(),
      .wants_jpeg = given.formats == opaque_files::jpeg,
      .add_size =
          [](void* receiver, const resalehub_picture_size* size) {
            return static_cast<picture_file_collector*>(receiver)->add(*size);
          },
      .receiver = &collected};
  resalehub_picture_facts facts{};
  const auto outcome = resalehub_picture_convert(&job, &facts);
  if (outcome != resalehub_picture_converted) return picture_refusal(outcome, pixels_max);
  if (collected.is_out_of_memory) return too_many_uploads_problem();

  const bool is_webp = facts.is_transparent || given.formats == opaque_files::webp;
  picture::manifest manifest{.content_type = is_webp ? "image/webp" : "image/jpeg",
                             .files = std::move(collected.files),
                             .perceptual_hash = facts.perceptual_hash};
  if (facts.has_qr_code) manifest.has_qr_code = true;
  if (collected.widest_jpeg) manifest.widest_jpeg = *collected.widest_jpeg;
  return decoded_picture{.source_type = type,
                         .source_sha256 = to_hex(digest),
                         .manifest = std::move(manifest),
                         .files = std::move(collected.contents)};
}

}  // namespace

std::optional<problem> check_picture_file_size(const options& set, std::uint64_t bytes) {
  const auto bytes_max = *set.pictures_upload_bytes;
  if (std::cmp_less_equal(bytes, bytes_max)) return std::nullopt;
  const auto limit = picture_limit_text(bytes_max, "bytes", 1 << 20, "MiB");
  return problem{code::payload_too_large, "The file of a picture may have at most " + limit + '.'}
      .with("max_bytes", bytes_max);
}

result<std::shared_ptr<void>> picture_decoder::admit(slot_number owner_slot) {
  auto& own = counts_->by_slot[owner_slot % counts_->by_slot.size()];
  const auto of_node = ++counts_->total;
  const auto of_person = ++own;
  std::shared_ptr<void> permit{&own, [counts = counts_](std::atomic<std::size_t>* counted) {
                                 --*counted;
                                 --counts->total;
                               }};
  const std::size_t uploads_max = set_.pictures_queue;
  if (of_node + of_person > uploads_max + 1) return too_many_uploads_problem();
  return permit;
}

task<result<decoded_picture>> picture_decoder::decode(const picture_to_decode& job) {
  result<decoded_picture> out = too_many_uploads_problem();
  const auto work = [&] { out = convert_picture(job, *set_.pictures_pixels); };
  co_await threads_.run(work);
  co_return out;
}

}  // namespace resalehub
