#include "storage/file_keys.hpp"

#include <sodium.h>

#include <algorithm>

#include "config/options.hpp"

namespace resalehub {
namespace {

constexpr std::string_view header_magic = "\x89RHENC1\n";
constexpr std::size_t key_id_at = 8;
constexpr std::size_t nonce_at = 24;
constexpr std::size_t header_hash_at = 48;
static_assert(header_hash_at - nonce_at == crypto_stream_xchacha20_NONCEBYTES);

constexpr std::size_t keystream_block_bytes = 64;
constexpr std::size_t secret_characters_min = 32;

const unsigned char* as_unsigned(const char* bytes) {
  return reinterpret_cast<const unsigned char*>(bytes);
}
unsigned char* as_unsigned(char* bytes) { return reinterpret_cast<unsigned char*>(bytes); }

std::string hash_header(std::string_view header) {
  std::string hash(file_header_bytes - header_hash_at, '\0');
  crypto_generichash(as_unsigned(hash.data()), hash.size(), as_unsigned(&header[key_id_at]),
                     header_hash_at - key_id_at, nullptr, 0);
  return hash;
}

}  // namespace

void file_cipher::apply(std::uint64_t offset, std::span<char> bytes) const {
  if (header.empty() || bytes.empty()) return;
  auto block = offset / keystream_block_bytes;
  const auto apply_from_block = [&](std::span<char> part) {
    auto* data = as_unsigned(part.data());
    crypto_stream_xchacha20_xor_ic(data, data, part.size(), as_unsigned(&header[nonce_at]), block,
                                   key.data());
  };
  if (const auto skipped = offset % keystream_block_bytes; skipped != 0) {
    char padded[keystream_block_bytes] = {};
    const auto count = std::min(bytes.size(), keystream_block_bytes - skipped);
    std::copy_n(bytes.data(), count, padded + skipped);
    apply_from_block(padded);
    std::copy_n(padded + skipped, count, bytes.data());
    bytes = bytes.subspan(count);
    ++block;
  }
  apply_from_block(bytes);
}

std::string file_cipher::decrypt(std::string file) const {
  file.erase(0, header.size());
  apply(0, file);
  return file;
}

result<file_keys> file_keys::make(std::string_view secret, std::string_view previous_secret,
                                  entropy_port& entropy) {
  // A forgotten variable must not decrypt the directory.
  if (secret.empty() && !previous_secret.empty())
    return problem{code::internal,
                   "Set storage.encryption_secret to the new secret, or to `none` to decrypt the "
                   "data directory."};
  file_keys made;
  made.entropy_ = &entropy;
  if (!secret.empty() && secret != "none") {
    if (secret.size() < secret_characters_min)
      return problem{code::internal,
                     "Set storage.encryption_secret to at least 32 random characters."};
    made.current_ = derive_key(secret);
  }
  if (!previous_secret.empty()) made.previous_ = derive_key(previous_secret);
  return made;
}

result<file_keys> file_keys::make(const options& set, entropy_port& entropy) {
  return make(*set.storage_encryption_secret, *set.storage_previous_encryption_secret, entropy);
}

file_keys::named_key file_keys::derive_key(std::string_view secret) {
  unsigned char root[crypto_kdf_KEYBYTES];
  crypto_generichash(root, sizeof root, as_unsigned(secret.data()), secret.size(), nullptr, 0);
  named_key key{.id = std::string(nonce_at - key_id_at, '\0')};
  crypto_kdf_derive_from_key(as_unsigned(key.id.data()), key.id.size(), 1, "storage_", root);
  crypto_kdf_derive_from_key(key.bytes.data(), key.bytes.size(), 2, "storage_", root);
  return key;
}

file_cipher file_keys::make_cipher() const {
  if (!current_) return {};
  auto header = std::string{header_magic} + current_->id;
  header.resize(header_hash_at);
  entropy_->fill_with_random_bytes(&header[nonce_at], header_hash_at - nonce_at);
  return {.header = header + hash_header(header), .key = current_->bytes};
}

result<file_cipher> file_keys::find_cipher(const std::string& path, std::string_view start) const {
  const bool has_magic = header_magic.starts_with(start.substr(0, header_magic.size()));
  if (start.size() < file_header_bytes) {
    // A file that ends within its header, after a crash, has no content and needs no key.
    return file_cipher{.header = std::string(has_magic ? file_header_bytes : 0, '\0')};
  }
  const auto header = start.substr(0, file_header_bytes);
  // Either mark identifies an encrypted file, so that a flipped bit cannot make it look plain.
  const bool has_hash = header.ends_with(hash_header(header));
  if (!has_magic && !has_hash) return file_cipher{};
  if (!has_magic || !has_hash)
    return problem{code::internal, "The encryption header of " + path + " is damaged."};
  for (const auto& key : {current_, previous_})
    if (key && header.substr(key_id_at).starts_with(key->id))
      return file_cipher{.header = std::string{header}, .key = key->bytes};
  return problem{code::internal,
                 "The file " + path +
                     (empty() ? " is encrypted: set storage.encryption_secret."
                              : " is encrypted with another secret: set that one as "
                                "storage.encryption_secret, or during a rotation as "
                                "storage.previous_encryption_secret.")};
}

bool file_keys::is_current(const file_cipher& cipher) const {
  return current_ ? cipher.key == current_->bytes : cipher.header.empty();
}

std::string file_keys::encrypt(std::string content) const {
  const auto cipher = make_cipher();
  cipher.apply(0, content);
  return cipher.header + content;
}

}  // namespace resalehub
