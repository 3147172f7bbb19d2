#include "gateway/auth/digest.hpp"

#include <sodium.h>

namespace resalehub {
namespace {

const unsigned char* sodium_input(std::string_view bytes) {
  return reinterpret_cast<const unsigned char*>(bytes.data());
}
unsigned char* sodium_output(std::string& bytes) {
  return reinterpret_cast<unsigned char*>(bytes.data());
}

}  // namespace

std::string sha256_digest(std::string_view bytes) {
  std::string digest(crypto_hash_sha256_BYTES, '\0');
  crypto_hash_sha256(sodium_output(digest), sodium_input(bytes), bytes.size());
  return digest;
}

std::string hmac_sha256(std::string_view key, std::string_view message) {
  crypto_auth_hmacsha256_state state;
  crypto_auth_hmacsha256_init(&state, sodium_input(key), key.size());
  crypto_auth_hmacsha256_update(&state, sodium_input(message), message.size());
  std::string mac(crypto_auth_hmacsha256_BYTES, '\0');
  crypto_auth_hmacsha256_final(&state, sodium_output(mac));
  return mac;
}

std::string from_hex(std::string_view text) {
  std::string bytes(text.size() / 2, '\0');
  const int failed = sodium_hex2bin(sodium_output(bytes), bytes.size(), text.data(), text.size(),
                                    nullptr, nullptr, nullptr);
  return failed == 0 ? bytes : std::string{};
}

std::string to_padded_base64(std::string_view bytes) {
  constexpr int variant = sodium_base64_VARIANT_ORIGINAL;
  std::string text(sodium_base64_encoded_len(bytes.size(), variant), '\0');
  return sodium_bin2base64(text.data(), text.size(), sodium_input(bytes), bytes.size(), variant);
}

}  // namespace resalehub
