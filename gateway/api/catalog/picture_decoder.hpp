#pragma once
/// Turns an uploaded file into the files that are served, and bounds the memory that uploads take
/// on this node. Decoding has its own threads. Any loop may call the functions.

#include <array>
#include <atomic>
#include <memory>

#include "actors/catalog/picture.hpp"
#include "config/options.hpp"
#include "gateway/auth/worker_pool.hpp"

namespace resalehub {

struct decoded_picture {
  picture::manifest manifest;
  std::vector<std::string> files;  ///< the bytes of each file of the manifest
};

class picture_decoder {
 public:
  explicit picture_decoder(const options& set)
      : set_(set), threads_(set.pictures_threads, set.pictures_queue) {}

  /// Counts an upload until the result is destroyed. Fails with `overloaded` if the node has too
  /// many. One person gets a quarter of them, so that a slow sender cannot keep all others out.
  result<std::shared_ptr<void>> admit(const picture_id& id);

  /// Fails with upload_mismatch unless `bytes` are the announced file, and else with
  /// unsupported_media, image_too_large or image_damaged.
  task<result<decoded_picture>> decode(const picture::source& announced, std::string_view bytes);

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
