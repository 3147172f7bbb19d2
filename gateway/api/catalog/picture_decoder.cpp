#include "gateway/api/catalog/picture_decoder.hpp"

#include "gateway/auth/digest.hpp"
#include "rust/picture.h"

namespace resalehub {
namespace {

problem too_many_uploads_problem() {
  problem full{code::overloaded, "Too many pictures are being uploaded. Try again in a moment."};
  full.retry_after_ms = 1000;
  return full;
}

void add_decoded_file(void* receiver, std::uint32_t width, std::uint32_t height,
                      const std::uint8_t* bytes, std::size_t size) {
  auto& [manifest, files] = *static_cast<decoded_picture*>(receiver);
  files.emplace(files.begin(), reinterpret_cast<const char*>(bytes), size);
  const picture::file added{.width = width,
                            .height = height,
                            .bytes = size,
                            .sha256 = to_hex(sha256_digest(files.front()))};
  manifest.files.insert(manifest.files.begin(), added);
}

result<decoded_picture> convert_picture(const picture::source& announced, std::string_view bytes,
                                        std::uint64_t pixels_max) {
  if (bytes.size() != announced.bytes || sha256_digest(bytes) != from_hex(announced.sha256))
    return problem{code::upload_mismatch, "The file does not have the announced size and hash."};
  decoded_picture out;
  const resalehub_picture_job job{.bytes = reinterpret_cast<const std::uint8_t*>(bytes.data()),
                                  .size = bytes.size(),
                                  .media_type = announced.content_type.c_str(),
                                  .pixels_max = pixels_max,
                                  .widths = picture::widths.data(),
                                  .width_count = picture::widths.size(),
                                  .file_bytes_max = picture::file_bytes_max,
                                  .add_file = add_decoded_file,
                                  .receiver = &out};
  resalehub_picture_facts facts{};
  switch (resalehub_picture_convert(&job, &facts)) {
    case resalehub_picture_converted: break;
    case resalehub_picture_wrong_type:
      return problem{code::unsupported_media, "The file is not of the announced type."};
    case resalehub_picture_has_script:
      return problem{code::unsupported_media, "The file contains a script or a web page."};
    case resalehub_picture_animated:
      return problem{code::unsupported_media, "The picture is animated."};
    case resalehub_picture_too_large:
      return problem{code::image_too_large, "The picture is too large to be decoded."}.with(
          "pixels_max", static_cast<std::int64_t>(pixels_max));
    case resalehub_picture_damaged:
      return problem{code::image_damaged, "The file is truncated or damaged."};
  }
  out.manifest.content_type = facts.is_transparent ? "image/webp" : "image/jpeg";
  out.manifest.perceptual_hash = facts.perceptual_hash;
  return out;
}

}  // namespace

result<std::shared_ptr<void>> picture_decoder::admit(const picture_id& id) {
  auto& own = counts_->by_slot[id.slot % counts_->by_slot.size()];
  const auto of_node = ++counts_->total;
  const auto of_person = ++own;
  std::shared_ptr<void> permit{&own, [counts = counts_](std::atomic<std::size_t>* counted) {
                                 --*counted;
                                 --counts->total;
                               }};
  const std::size_t uploads_max = set_.pictures_queue;
  if (of_node > uploads_max || of_person > (uploads_max + 3) / 4) return too_many_uploads_problem();
  return permit;
}

task<result<decoded_picture>> picture_decoder::decode(const picture::source& announced,
                                                      std::string_view bytes) {
  result<decoded_picture> out = too_many_uploads_problem();
  const auto work = [&] { out = convert_picture(announced, bytes, set_.pictures_pixels); };
  co_await threads_.run(work);
  co_return out;
}

}  // namespace resalehub
