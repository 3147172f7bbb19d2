#include "app/backup_store.hpp"

#include <filesystem>
#include <future>

#include "gateway/auth/digest.hpp"
#include "storage/data_directory.hpp"

namespace resalehub {
namespace {

constexpr std::string_view bucket_scheme = "s3:";
constexpr std::size_t backup_file_bytes_max = 1u << 30;
constexpr int bucket_attempts = 3;

result<std::string> wait_for_bucket(const std::function<void(object_bucket::callback)>& call) {
  for (int attempt = 1;; ++attempt) {
    const auto response = std::make_shared<std::promise<result<std::string>>>();
    auto future = response->get_future();
    call([response](result<std::string> outcome) { response->set_value(std::move(outcome)); });
    auto outcome = future.get();
    if (outcome || outcome.problem().code == code::not_found || attempt == bucket_attempts)
      return outcome;
  }
}

}  // namespace

result<backup_store> backup_store::open(const options& set, const clock_port& clock) {
  const auto cipher = backup_cipher::make(*set.backup_secret);
  if (!cipher) return cipher.problem();
  backup_store store;
  store.cipher_ = *cipher;
  store.folder_ = *set.backup_location;
  if (store.folder_.starts_with(bucket_scheme)) {
    if (set.s3_url->empty()) return problem{code::validation_failed, "Set s3.url."};
    if (auto valid = check_s3_options(set); !valid) return valid.problem();
    store.folder_.erase(0, bucket_scheme.size());
    const async_client_options one_at_a_time{.connections_max = 1,
                                             .queued_max = 1,
                                             .addresses = address_policy::any};
    store.client_ = std::make_unique<async_client>(one_at_a_time, clock);
    store.bucket_ = make_s3_bucket(set, *store.client_, clock);
  }
  if (store.folder_.empty())
    return problem{code::validation_failed, "Set backup.location to a folder or to s3:PREFIX."};
  return store;
}

std::string backup_store::name_of_content(std::string_view content) const {
  return to_hex(cipher_.hash_of(content));
}

result<done> backup_store::write(const std::string& name, std::string_view content) {
  const auto bytes = cipher_.encrypt(content);
  if (bucket_) {
    const auto stored = wait_for_bucket([&](object_bucket::callback then) {
      bucket_->put(folder_ + "/" + name, "application/octet-stream", bytes, std::move(then));
    });
    if (!stored) return stored.problem();
    return done{};
  }
  std::error_code ignored;  // writing the file reports the error
  std::filesystem::create_directories(folder_, ignored);
  if (auto failure = write_file_atomically(folder_, name, bytes)) return *std::move(failure);
  return done{};
}

result<std::string> backup_store::read(const std::string& name) {
  const auto file = "The file " + folder_ + "/" + name;
  const auto bytes = read_encrypted(name);
  if (!bytes && bytes.problem().code == code::not_found)
    return problem{code::not_found, file + " is missing."};
  if (!bytes) return bytes.problem();
  auto content = cipher_.decrypt(*bytes);
  if (!content || (name != catalog_name && name != name_of_content(*content)))
    return problem{code::gone, file + " is damaged, or backup.secret is wrong."};
  return *std::move(content);
}

result<done> backup_store::remove(const std::string& name) {
  const auto path = folder_ + "/" + name;
  if (bucket_) {
    const auto removed = wait_for_bucket(
        [&](object_bucket::callback then) { bucket_->remove(path, std::move(then)); });
    if (!removed) return removed.problem();
    return done{};
  }
  std::error_code failed;
  std::filesystem::remove(path, failed);
  if (failed) return problem{code::internal, path + " cannot be deleted: " + failed.message()};
  return done{};
}

result<std::string> backup_store::read_encrypted(const std::string& name) {
  const auto path = folder_ + "/" + name;
  if (bucket_)
    return wait_for_bucket([&](object_bucket::callback then) {
      bucket_->get(path, backup_file_bytes_max, std::move(then));
    });
  auto found = read_whole_file(path);
  if (!found) return found.problem();
  if (!found->has_value()) return problem{code::not_found, ""};
  return **std::move(found);
}

}  // namespace resalehub
