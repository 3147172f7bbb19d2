#include "app/market_import/attachments.hpp"

#include <fstream>

#include "base/encoding/json.hpp"
#include "gateway/api/catalog/imports/adopted_pictures.hpp"
#include "gateway/api/catalog/imports/picture_urls.hpp"
#include "gateway/api/market/import/listing_record.hpp"

namespace resalehub::market_import {
namespace {

/// The highest value of pictures.upload_bytes. The node applies the market's own.
constexpr std::uintmax_t attached_file_bytes_max = 64 << 20;

problem unusable_attachment(std::string why) { return {code::validation_failed, std::move(why)}; }

problem oversized_attachment() {
  return unusable_attachment("the file is larger than the option pictures.upload_bytes allows");
}

bool is_attached_by_url(const std::string& location) {
  return location.find("://") != std::string::npos;
}

result<std::string> attached_url(const std::string& location) {
  if (auto url = listing_files::to_http_url(location)) return *std::move(url);
  return unusable_attachment(
      "a URL must start with https:// or http://, and have at most 2000 bytes");
}

/// The file may come from a stranger, so neither ".." nor a symbolic link may leave its folder.
result<std::filesystem::path> find_attached_file(const std::filesystem::path& folder,
                                                 const std::string& location) {
  const auto leaves = [](const std::filesystem::path& relative) {
    return relative.empty() || relative.is_absolute() || *relative.begin() == "..";
  };
  const auto outside = [] {
    return unusable_attachment(
        "the path must be relative to the folder of the market file, and stay inside it");
  };
  const std::filesystem::path given{location};
  if (location.find('\0') != std::string::npos || leaves(given.lexically_normal()))
    return outside();
  std::error_code failure;
  const auto root = std::filesystem::canonical(folder.empty() ? "." : folder, failure);
  auto found = failure ? root : std::filesystem::canonical(root / given, failure);
  if (failure) return unusable_attachment("the file cannot be read: " + failure.message());
  if (leaves(found.lexically_relative(root))) return outside();
  return found;
}

result<std::string> read_attached_file(const std::filesystem::path& folder,
                                       const std::string& location) {
  TRY(path, find_attached_file(folder, location));
  std::error_code failure;
  const auto size = std::filesystem::file_size(path, failure);
  if (failure) return unusable_attachment("the path names no regular file");
  if (size == 0) return unusable_attachment("the file is empty");
  if (size > attached_file_bytes_max) return oversized_attachment();
  std::string bytes(size, '\0');
  if (!std::ifstream{path, std::ios::binary}.read(bytes.data(), std::ssize(bytes)))
    return unusable_attachment("the file cannot be read: check its permissions");
  return bytes;
}

result<std::string> submit_attachment(admin_client& cluster, const std::filesystem::path& folder,
                                      const std::string& location, const user_id& owner) {
  if (is_attached_by_url(location)) {
    TRY(url, attached_url(location));
    return cluster.post(std::string{adopted_download_path},
                        to_json(adopted_download_body{.owner_id = to_text(owner), .url = url}),
                        "application/json");
  }
  TRY(bytes, read_attached_file(folder, location));
  const auto query = owner.is_none() ? "" : "?owner_id=" + to_text(owner);
  auto response = cluster.put(std::string{adopted_picture_path} + query, std::move(bytes),
                              "application/octet-stream");
  if (!response && response.problem().code == code::payload_too_large)
    return oversized_attachment();
  return response;
}

}  // namespace

result<done> check_attachment(admin_client& cluster, const std::filesystem::path& folder,
                              const std::string& location) {
  if (is_attached_by_url(location)) TRY_VOID(attached_url(location));
  else TRY_VOID(submit_attachment(cluster, folder, location, {}));
  return done{};
}

result<std::string> send_attachment(admin_client& cluster, const std::filesystem::path& folder,
                                    const std::string& location, std::size_t number,
                                    const record_links& links) {
  listing_facts listed;
  if (user_id::has_same_kind(links.id)) listed.seller = user_id{links.id};
  else if (!unpack(links.facts, listed) || number >= listing::images_max)
    return problem{code::internal, "the record takes no such picture"};
  if ((listed.done_pictures >> number & 1U) != 0) return std::string{};
  TRY(response, submit_attachment(cluster, folder, location, listed.seller));
  TRY(stored, from_json<adopted_picture>(response));
  return stored.picture_id ? to_text(*stored.picture_id) : std::string{};
}

}  // namespace resalehub::market_import
