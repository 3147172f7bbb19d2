#pragma once
/// Turns an uploaded file into the files that are served, and bounds the memory that uploads take
/// on this node. Decoding has its own threads. Any loop may call the functions.

#include <array>
#include <atomic>
#include <memory>

#include "actors/catalog/picture.hpp"
#include "config/options.hpp"
#include "gateway/server/worker_pool.hpp"

namespace resalehub {

/// The files that an opaque picture gets. A transparent one gets only WebP.
enum class opaque_files {
  jpeg,  ///< the fastest, for a file that is only checked
  webp,
};

struct picture_to_decode {
  std::string_view bytes;
  const picture::source* announced = nullptr;  ///< if set, `bytes` must have its size and hash
  opaque_files formats = opaque_files::jpeg;
  bool is_check_only = false;  ///< only the narrowest file is made, which is much faster
};

struct decoded_picture {
  std::string source_type;    ///< the media type that the content of the given file has
  std::string source_sha256;  ///< hexadecimal
  picture::manifest manifest;
  std::vector<std::string> files;  ///< the bytes of each file of the manifest, by its number
};

/// Refuses a file above `pictures.upload_bytes` with payload_too_large.
std::optional<problem> check_picture_file_size(const options& set, std::uint64_t bytes);

class picture_decoder {
 public:
  explicit picture_decoder(const options& set)
      : set_(set), threads_(set.pictures_threads, set.pictures_queue) {}

  /// Counts a received upload until the result is destroyed. Fails with `overloaded` if its owner
  /// has as many places as are free, so that the owners with the most give way first.
  result<std::shared_ptr<void>> admit(slot_number owner_slot);

  /// Fails with upload_mismatch, unsupported_media, image_too_large, image_damaged or overloaded.
  task<result<decoded_picture>> decode(const picture_to_decode& job);

 private:
  struct upload_counts {
    std::atomic<std::size_t> total;
    std::array<std::atomic<std::size_t>, 1024> by_slot;  ///< people rarely share an entry
  };

  const options& set_;
  /// Shared with the admitted uploads, whose connections may outlive the gateway.
  std::shared_ptr<upload_counts> counts_ = std::make_shared<upload_counts>();
  worker_pool threads_;
};

}  // namespace resalehub
