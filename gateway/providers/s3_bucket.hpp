#pragma once
/// The driver for a bucket of Amazon S3 or of a compatible server. It knows nothing of what the
/// objects are. Requests carry Signature Version 4, which is computed here because libcurl cannot
/// sign an address for somebody else.

#include <memory>

#include "actors/ports/bucket.hpp"
#include "actors/runtime/request.hpp"
#include "config/options.hpp"
#include "gateway/providers/async_client.hpp"

namespace resalehub {

/// The detail of an error is a sentence for the operator.
result<done> check_s3_options(const options& set);

/// The arguments must outlive the bucket, and the bucket its port.
std::unique_ptr<object_bucket> make_s3_bucket(const options& set, async_client& client,
                                              const clock_port& clock);
std::unique_ptr<external_port> make_bucket_port(object_bucket& bucket);

}  // namespace resalehub
