#pragma once
/// The encrypted files of backups, in a folder or an S3 bucket. The file `catalog` lists the
/// backups. Every other file is named after its content, so backups share the files that they have
/// in common. The functions block; the detail of an error is a sentence for the operator.

#include <memory>

#include "gateway/auth/backup_cipher.hpp"
#include "gateway/providers/s3_bucket.hpp"

namespace resalehub {

class backup_store {
 public:
  /// Checks the options backup.* and s3.*. The arguments must outlive the store.
  static result<backup_store> open(const options& set, const clock_port& clock);

  const backup_cipher& cipher() const { return cipher_; }
  std::string name_of_content(std::string_view content) const;
  /// Replaces the file atomically and durably.
  result<done> write(const std::string& name, std::string_view content);
  /// Fails with not_found if the file is missing, and with `gone` if it is damaged.
  result<std::string> read(const std::string& name);
  /// Succeeds also if the file is missing.
  result<done> remove(const std::string& name);

  static constexpr auto catalog_name = "catalog";

 private:
  result<std::string> read_encrypted(const std::string& name);

  backup_cipher cipher_;
  std::string folder_;  ///< a path, or the prefix of the keys in `bucket_`
  std::unique_ptr<async_client> client_;
  std::unique_ptr<object_bucket> bucket_;
};

}  // namespace resalehub
