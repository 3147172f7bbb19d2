#include "gateway/auth/web_push_crypto.hpp"

#include <openssl/core_names.h>
#include <openssl/evp.h>

#include <memory>

#include "base/check.hpp"
#include "gateway/auth/base64url.hpp"
#include "gateway/auth/digest.hpp"
#include "gateway/auth/p256_key.hpp"

namespace resalehub {
namespace {

constexpr std::size_t p256_point_bytes = 65;

std::string public_point_of(const EVP_PKEY* key) {
  std::string point(p256_point_bytes, '\0');
  std::size_t size = 0;
  EVP_PKEY_get_octet_string_param(key, OSSL_PKEY_PARAM_ENCODED_PUBLIC_KEY, output_bytes(point),
                                  point.size(), &size);
  check(size == point.size(), "a P-256 key has an uncompressed public point");
  return point;
}

std::optional<std::string> ecdh_secret(EVP_PKEY* own, std::string_view peer_point) {
  const openssl_pointer<EVP_PKEY> peer{EVP_PKEY_new(), EVP_PKEY_free};
  const openssl_pointer<EVP_PKEY_CTX> exchange{EVP_PKEY_CTX_new(own, nullptr), EVP_PKEY_CTX_free};
  std::string secret(p256_number_bytes, '\0');
  auto size = secret.size();
  const bool is_derived =
      peer_point.size() == p256_point_bytes && EVP_PKEY_copy_parameters(peer.get(), own) == 1 &&
      EVP_PKEY_set1_encoded_public_key(peer.get(), input_bytes(peer_point), peer_point.size()) ==
          1 &&
      EVP_PKEY_derive_init(exchange.get()) == 1 &&
      EVP_PKEY_derive_set_peer(exchange.get(), peer.get()) == 1 &&
      EVP_PKEY_derive(exchange.get(), output_bytes(secret), &size) == 1;
  return is_derived ? std::optional{secret} : std::nullopt;
}

/// HKDF with SHA-256 (RFC 5869), for at most 32 bytes.
std::string hkdf(std::string_view salt, std::string_view secret, const std::string& info,
                 std::size_t size) {
  return hmac_sha256(hmac_sha256(salt, secret), info + '\1').substr(0, size);
}

std::string encrypt_aes128gcm(std::string_view key, std::string_view nonce, std::string_view text) {
  constexpr int tag_bytes = 16;
  const openssl_pointer<EVP_CIPHER_CTX> cipher{EVP_CIPHER_CTX_new(), EVP_CIPHER_CTX_free};
  std::string out(text.size() + tag_bytes, '\0');
  auto* tag = output_bytes(out) + text.size();
  int size = 0;
  check(
      EVP_EncryptInit(cipher.get(), EVP_aes_128_gcm(), input_bytes(key), input_bytes(nonce)) == 1 &&
          EVP_EncryptUpdate(cipher.get(), output_bytes(out), &size, input_bytes(text),
                            static_cast<int>(text.size())) == 1 &&
          EVP_EncryptFinal_ex(cipher.get(), tag, &size) == 1 &&
          EVP_CIPHER_CTX_ctrl(cipher.get(), EVP_CTRL_GCM_GET_TAG, tag_bytes, tag) == 1,
      "OpenSSL encrypts with AES-GCM");
  return out;
}

}  // namespace

std::string p256_public_key(const secret_key& private_key) {
  return public_point_of(load_p256_key(private_key).get());
}

std::string vapid_authorization(const secret_key& private_key, std::string_view claims_json) {
  const auto token = make_es256_token(private_key, R"({"typ":"JWT","alg":"ES256"})", claims_json);
  return "vapid t=" + token + ", k=" + to_base64url(p256_public_key(private_key));
}

std::optional<std::string> encrypt_web_push(std::string_view text, const web_push_secrets& with) {
  using namespace std::string_literals;
  const auto own = load_p256_key(with.private_key);
  const auto shared = ecdh_secret(own.get(), with.browser_key);
  if (!shared) return std::nullopt;
  const auto own_point = public_point_of(own.get());
  const auto secret =
      hkdf(with.auth, *shared, "WebPush: info\0"s + with.browser_key + own_point, 32);
  const auto key = hkdf(with.salt, secret, "Content-Encoding: aes128gcm\0"s, 16);
  const auto nonce = hkdf(with.salt, secret, "Content-Encoding: nonce\0"s, 12);
  // RFC 8188: the salt, the record size 4096, the key with its size. The byte 2 ends the last
  // record.
  return with.salt + "\0\0\x10\0\x41"s + own_point +
         encrypt_aes128gcm(key, nonce, std::string{text} + '\2');
}

}  // namespace resalehub
