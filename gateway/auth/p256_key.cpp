#include "gateway/auth/p256_key.hpp"

#include <openssl/core_names.h>
#include <openssl/ec.h>
#include <openssl/err.h>
#include <openssl/pem.h>

#include "base/check.hpp"
#include "gateway/auth/base64url.hpp"

namespace resalehub {
namespace {

/// Returns the signature as JWS wants it: the two numbers, not their DER encoding.
std::string sign_es256(EVP_PKEY* key, std::string_view text) {
  const openssl_pointer<EVP_MD_CTX> signer{EVP_MD_CTX_new(), EVP_MD_CTX_free};
  auto size = static_cast<std::size_t>(EVP_PKEY_get_size(key));
  std::string der(size, '\0');
  check(EVP_DigestSignInit(signer.get(), nullptr, EVP_sha256(), nullptr, key) == 1 &&
            EVP_DigestSign(signer.get(), output_bytes(der), &size, input_bytes(text),
                           text.size()) == 1,
        "OpenSSL signs with ECDSA");
  const auto* at = input_bytes(der);
  const openssl_pointer<ECDSA_SIG> numbers{d2i_ECDSA_SIG(nullptr, &at, static_cast<long>(size)),
                                           ECDSA_SIG_free};
  std::string out(2 * p256_number_bytes, '\0');
  BN_bn2binpad(ECDSA_SIG_get0_r(numbers.get()), output_bytes(out), p256_number_bytes);
  BN_bn2binpad(ECDSA_SIG_get0_s(numbers.get()), output_bytes(out) + p256_number_bytes,
               p256_number_bytes);
  return out;
}

}  // namespace

std::optional<secret_key> read_p256_key(std::string_view pem) {
  const openssl_pointer<BIO> text{BIO_new_mem_buf(pem.data(), static_cast<int>(pem.size())),
                                  BIO_free_all};
  // Without this callback, OpenSSL asks on the terminal for the password of an encrypted key.
  const auto no_password = [](char*, int, int, void*) { return -1; };
  const openssl_pointer<EVP_PKEY> key{
      PEM_read_bio_PrivateKey(text.get(), nullptr, no_password, nullptr), EVP_PKEY_free};
  std::array<char, 32> curve{};
  BIGNUM* number = nullptr;
  if (key && EVP_PKEY_get_group_name(key.get(), curve.data(), curve.size(), nullptr) == 1 &&
      std::string_view{curve.data()} == "prime256v1")
    EVP_PKEY_get_bn_param(key.get(), OSSL_PKEY_PARAM_PRIV_KEY, &number);
  const openssl_pointer<BIGNUM> scalar{number, BN_clear_free};
  ERR_clear_error();
  secret_key out{};
  if (!scalar || BN_bn2binpad(scalar.get(), out.data(), p256_number_bytes) < 0) return std::nullopt;
  return out;
}

openssl_pointer<EVP_PKEY> load_p256_key(const secret_key& private_key) {
  // An ECPrivateKey in DER (RFC 5915): version 1, the scalar, and the name of the curve. OpenSSL
  // computes the public key when it reads this form.
  const auto der = "\x30\x31\x02\x01\x01\x04\x20" +
                   std::string(private_key.begin(), private_key.end()) +
                   "\xa0\x0a\x06\x08\x2a\x86\x48\xce\x3d\x03\x01\x07";
  const auto* at = input_bytes(der);
  auto* key = d2i_PrivateKey(EVP_PKEY_EC, nullptr, &at, static_cast<long>(der.size()));
  check(key != nullptr, "OpenSSL reads a P-256 key");
  return {key, EVP_PKEY_free};
}

std::string make_es256_token(const secret_key& private_key, std::string_view header_json,
                             std::string_view claims_json) {
  const auto signed_part = to_base64url(header_json) + '.' + to_base64url(claims_json);
  return signed_part + '.' +
         to_base64url(sign_es256(load_p256_key(private_key).get(), signed_part));
}

}  // namespace resalehub
