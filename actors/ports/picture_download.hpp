#pragma once
/// The contract with the downloader of pictures. An import job calls the port with a packed
/// `request` for each address in its file. The answer is a packed `outcome`, also if the address
/// has no usable picture. A repeated call gives the same picture, whose id is a hash of the file.

#include <optional>
#include <string>
#include <string_view>

#include "actors/entity/ids.hpp"
#include "base/described.hpp"

namespace resalehub::picture_download {

inline constexpr std::string_view port = "picture_download";

struct request {
  job_id job;
  user_id owner;
  std::string url;
  std::string carried;  ///< comes back in the outcome, so that the job need not keep it
};

struct outcome {
  std::optional<picture_id> picture = {};
  std::string failure = {};  ///< why there is no picture, for its owner
  std::string carried = {};
};
RESALEHUB_DESCRIBE(request, job, owner, url, carried)
RESALEHUB_DESCRIBE(outcome, picture, failure, carried)

}  // namespace resalehub::picture_download
