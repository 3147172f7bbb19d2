#pragma once
/// A bucket of an object store such as S3. The gateway reads and writes its objects. Entities
/// delete them through the port, so that the outbox repeats a deletion until it has happened. The
/// driver is gateway/providers/s3_bucket.hpp. Any thread may call it, and it never blocks.

#include <functional>
#include <map>
#include <string>

#include "actors/entity/entity.hpp"

namespace resalehub {

class object_bucket {
 public:
  /// Gets the body of the response, exactly once and on any thread. All problems are retryable,
  /// except not_found for reading an object that does not exist.
  using callback = std::function<void(result<std::string>)>;

  struct expected_file {
    std::string media_type;
    std::size_t bytes;
    std::string sha256;  ///< hexadecimal
  };
  struct signed_upload {
    std::string url;
    std::map<std::string, std::string> headers;
  };

  virtual ~object_bucket() = default;
  virtual void put(const std::string& key, const std::string& media_type, std::string bytes,
                   callback done) = 0;
  virtual void get(const std::string& key, std::size_t bytes_max, callback done) = 0;
  virtual void remove(const std::string& key, callback done) = 0;
  /// Returns a PUT with which anybody can store this very file, as long as the key has no object.
  virtual signed_upload sign_upload(const std::string& key, const expected_file& file, instant from,
                                    milliseconds lifetime) const = 0;
  /// Returns the scheme, host and port of the bucket's addresses.
  virtual std::string origin() const = 0;
};

inline constexpr std::string_view bucket_port = "bucket";

inline call_port delete_from_bucket(const std::string& key) {
  return {.port = std::string{bucket_port}, .key = key, .request = key, .tag = {}};
}

}  // namespace resalehub
