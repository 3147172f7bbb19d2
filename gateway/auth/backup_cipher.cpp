#include "gateway/auth/backup_cipher.hpp"

#include <sodium.h>

namespace resalehub {
namespace {

constexpr std::size_t cipher_overhead = crypto_secretbox_NONCEBYTES + crypto_secretbox_MACBYTES;

const unsigned char* cipher_input(std::string_view bytes) {
  return reinterpret_cast<const unsigned char*>(bytes.data());
}
unsigned char* cipher_output(std::string& bytes) {
  return reinterpret_cast<unsigned char*>(bytes.data());
}

}  // namespace

result<backup_cipher> backup_cipher::make(std::string_view secret) {
  secret_key root;
  if (secret.size() < root.size())
    return problem{code::invalid_transition,
                   "Set backup.secret to at least 32 random characters, also on the nodes."};
  crypto_generichash(root.data(), root.size(), cipher_input(secret), secret.size(), nullptr, 0);
  backup_cipher made;
  crypto_kdf_derive_from_key(made.hash_key_.data(), root.size(), 1, "backup__", root.data());
  crypto_kdf_derive_from_key(made.encryption_key_.data(), root.size(), 2, "backup__", root.data());
  return made;
}

std::string backup_cipher::hash_of(std::string_view content) const {
  std::string hash(crypto_secretbox_NONCEBYTES, '\0');
  crypto_generichash(cipher_output(hash), hash.size(), cipher_input(content), content.size(),
                     hash_key_.data(), hash_key_.size());
  return hash;
}

std::string backup_cipher::encrypt(std::string_view content) const {
  auto bytes = hash_of(content);
  bytes.resize(cipher_overhead + content.size());
  crypto_secretbox_easy(cipher_output(bytes) + crypto_secretbox_NONCEBYTES, cipher_input(content),
                        content.size(), cipher_input(bytes), encryption_key_.data());
  return bytes;
}

std::optional<std::string> backup_cipher::decrypt(std::string_view bytes) const {
  if (bytes.size() < cipher_overhead) return std::nullopt;
  const auto box = bytes.substr(crypto_secretbox_NONCEBYTES);
  std::string content(bytes.size() - cipher_overhead, '\0');
  if (crypto_secretbox_open_easy(cipher_output(content), cipher_input(box), box.size(),
                                 cipher_input(bytes), encryption_key_.data()) != 0)
    return std::nullopt;
  return content;
}

}  // namespace resalehub
