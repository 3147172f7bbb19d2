#include "app/live_defaults.hpp"

#include <filesystem>

#include "base/check.hpp"
#include "base/log.hpp"
#include "base/text.hpp"
#include "config/load.hpp"
#include "config/payment_keys.hpp"
#include "config/stage.hpp"

namespace resalehub {
namespace {

constexpr auto created_token_file = "admin-token";
constexpr auto created_backup_secret_file = "backup-secret";
constexpr auto local_backups_folder = "backups";

std::string read_created_secret(const std::string& data_dir, const char* name) {
  auto value = "file:" + data_dir + '/' + name;
  return read_secret_file(value) ? std::string{} : value;
}

std::string read_or_make_secret(const options& set, const char* name, entropy_port* entropy) {
  auto stored = read_created_secret(*set.data_dir, name);
  if (!stored.empty() || entropy == nullptr) return stored;
  std::string bytes(32, '\0');
  entropy->fill_with_random_bytes(bytes.data(), bytes.size());
  return to_hex(bytes);
}

void set_live_default(any_option& which, const std::string& value) {
  if (value.empty()) return;
  const auto refused = which.set(value, std::string{live_default_source});
  check(!refused, "an option for a text accepts every text");
}

bool encrypts_data_directory(const options& set) {
  return !set.storage_encryption_secret->empty() && *set.storage_encryption_secret != "none";
}

void add_local_backups(options& set, entropy_port* entropy) {
  // A secret in a plain file beside the backups would undo the encryption of the data directory.
  if (set.backup_secret->empty())
    set_live_default(set.backup_secret,
                     encrypts_data_directory(set)
                         ? *set.storage_encryption_secret
                         : read_or_make_secret(set, created_backup_secret_file, entropy));
  if (!set.backup_secret->empty())
    set_live_default(set.backup_location, *set.data_dir + '/' + local_backups_folder);
}

result<done> store_created_secret(const options& set, const option<std::string>& secret,
                                  const char* name, const std::string& advice) {
  if (!is_live_default(secret) || read_created_secret(*set.data_dir, name) == *secret)
    return done{};
  TRY_VOID(write_file_atomically(*set.data_dir, name, *secret + '\n'));
  log_event(log_level::warning, "secret_created",
            {{"file", *set.data_dir + '/' + name}, {"detail", advice}});
  return done{};
}

}  // namespace

bool is_going_live(const options& set, const std::optional<directory_identity>& identity) {
  if (!has_live_payments(set)) return false;
  if (!identity) return set.join->empty();
  const auto& market = identity->market;
  // The mode is missing after `cluster init`, and in data from before modes were recorded.
  if (!market.payments.is_recorded()) return market.first_format == data_format;
  return !market.payments.is_live();
}

void add_live_defaults(options& set, entropy_port* entropy) {
  if (!has_live_payments(set)) return;
  if (set.admin_token->empty() && !is_allowed_unsafe(set, "admin_without_token"))
    set_live_default(set.admin_token, read_or_make_secret(set, created_token_file, entropy));
  std::optional<directory_identity> identity;
  if (const auto stored = data_directory::read_identity(*set.data_dir)) identity = *stored;
  if (set.backup_location->empty() && !is_allowed_unsafe(set, "no_backups") &&
      !is_going_live(set, identity))
    add_local_backups(set, entropy);
}

result<done> store_live_defaults(const options& set) {
  TRY_VOID(store_created_secret(set, set.admin_token, created_token_file,
                                "Payments are live, so the admin listener wants this token. To "
                                "choose another one, set admin.token."));
  if (encrypts_data_directory(set)) return done{};
  return store_created_secret(set, set.backup_secret, created_backup_secret_file,
                              "Payments are live, so this node takes backups, which no one can "
                              "restore without this secret.");
}

std::string created_token_path(const std::string& data_dir) {
  return data_dir + '/' + created_token_file;
}

std::string read_created_token(const std::string& data_dir) {
  return read_created_secret(data_dir, created_token_file);
}

std::optional<problem> check_room_for_local_backup(const options& set) {
  namespace files = std::filesystem;
  auto needed = 2 * static_cast<std::uintmax_t>(*set.storage_free_min_bytes);
  std::error_code failed;
  for (files::directory_iterator entry{*set.data_dir + "/state", failed}, end;
       !failed && entry != end; entry.increment(failed)) {
    std::error_code gone;  // a compaction may have deleted the file
    // The store's files are compressed, so a backup may be larger than they are.
    if (const auto size = entry->file_size(gone); !gone) needed += 3 * size;
  }
  if (files::space(*set.data_dir, failed).available >= needed) return std::nullopt;
  return problem{code::internal, "The disk of " + *set.data_dir +
                                     " has no room for a backup. Connect a bucket at "
                                     "/owner/services, or set backup.location."};
}

}  // namespace resalehub
