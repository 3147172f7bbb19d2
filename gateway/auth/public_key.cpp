#include "gateway/auth/public_key.hpp"

#include <openssl/core_names.h>
#include <openssl/ec.h>
#include <openssl/err.h>
#include <openssl/param_build.h>
#include <openssl/x509.h>

#include "base/check.hpp"

namespace resalehub {
namespace {

openssl_pointer<BIGNUM> to_bignum(std::string_view bytes) {
  return {BN_bin2bn(input_bytes(bytes), static_cast<int>(bytes.size()), nullptr), BN_free};
}

template <class Object>
std::string encode_der(int (*encode)(const Object*, unsigned char**), const Object* object) {
  const int size = encode(object, nullptr);
  check(size > 0, "OpenSSL encodes a key or a signature");
  std::string der(static_cast<std::size_t>(size), '\0');
  auto* at = output_bytes(der);
  encode(object, &at);
  return der;
}

}  // namespace

std::optional<public_key> public_key::if_supported(openssl_pointer<EVP_PKEY> key) {
  ERR_clear_error();  // the thread's TLS connections read the same queue
  if (!key) return std::nullopt;
  const int type = EVP_PKEY_get_base_id(key.get());
  const int bits = EVP_PKEY_get_bits(key.get());
  const bool is_supported = type == EVP_PKEY_ED25519 || (type == EVP_PKEY_EC && bits == 256) ||
                            (type == EVP_PKEY_RSA && bits >= 2048 && bits <= 4096);
  if (!is_supported) return std::nullopt;
  return public_key{std::move(key)};
}

std::optional<public_key> public_key::from_der(std::string_view der) {
  const auto* at = input_bytes(der);
  return if_supported({d2i_PUBKEY(nullptr, &at, static_cast<long>(der.size())), EVP_PKEY_free});
}

std::optional<public_key> public_key::from_rsa(std::string_view modulus,
                                               std::string_view exponent) {
  const auto n = to_bignum(modulus), e = to_bignum(exponent);
  const openssl_pointer<OSSL_PARAM_BLD> builder{OSSL_PARAM_BLD_new(), OSSL_PARAM_BLD_free};
  check(OSSL_PARAM_BLD_push_BN(builder.get(), OSSL_PKEY_PARAM_RSA_N, n.get()) == 1 &&
            OSSL_PARAM_BLD_push_BN(builder.get(), OSSL_PKEY_PARAM_RSA_E, e.get()) == 1,
        "OpenSSL takes two numbers");
  const openssl_pointer<OSSL_PARAM> numbers{OSSL_PARAM_BLD_to_param(builder.get()),
                                            OSSL_PARAM_free};
  const openssl_pointer<EVP_PKEY_CTX> reader{EVP_PKEY_CTX_new_id(EVP_PKEY_RSA, nullptr),
                                             EVP_PKEY_CTX_free};
  EVP_PKEY* key = nullptr;
  if (EVP_PKEY_fromdata_init(reader.get()) == 1)
    EVP_PKEY_fromdata(reader.get(), &key, EVP_PKEY_PUBLIC_KEY, numbers.get());
  return if_supported({key, EVP_PKEY_free});
}

std::optional<public_key> public_key::from_p256(std::string_view x, std::string_view y) {
  using namespace std::string_literals;
  if (x.size() != p256_number_bytes || y.size() != p256_number_bytes) return std::nullopt;
  // A SubjectPublicKeyInfo (RFC 5480): the names of algorithm and curve, and an uncompressed point.
  auto der =
      "\x30\x59\x30\x13\x06\x07\x2a\x86\x48\xce\x3d\x02\x01"
      "\x06\x08\x2a\x86\x48\xce\x3d\x03\x01\x07\x03\x42\x00\x04"s;
  return from_der(der.append(x).append(y));
}

std::optional<public_key> public_key::from_ed25519(std::string_view bytes) {
  return if_supported(
      {EVP_PKEY_new_raw_public_key(EVP_PKEY_ED25519, nullptr, input_bytes(bytes), bytes.size()),
       EVP_PKEY_free});
}

std::string public_key::to_der() const { return encode_der<EVP_PKEY>(i2d_PUBKEY, key_.get()); }

bool public_key::has_signed(std::string_view message, std::string_view signature) const {
  const openssl_pointer<EVP_MD_CTX> verifier{EVP_MD_CTX_new(), EVP_MD_CTX_free};
  const auto* digest =
      EVP_PKEY_get_base_id(key_.get()) == EVP_PKEY_ED25519 ? nullptr : EVP_sha256();
  const bool is_valid =
      EVP_DigestVerifyInit(verifier.get(), nullptr, digest, nullptr, key_.get()) == 1 &&
      EVP_DigestVerify(verifier.get(), input_bytes(signature), signature.size(),
                       input_bytes(message), message.size()) == 1;
  ERR_clear_error();
  return is_valid;
}

bool public_key::has_signed_token(std::string_view message, std::string_view signature) const {
  if (EVP_PKEY_get_base_id(key_.get()) != EVP_PKEY_EC) return has_signed(message, signature);
  if (signature.size() != std::size_t{2} * p256_number_bytes) return false;
  const openssl_pointer<ECDSA_SIG> numbers{ECDSA_SIG_new(), ECDSA_SIG_free};
  ECDSA_SIG_set0(numbers.get(), to_bignum(signature.substr(0, p256_number_bytes)).release(),
                 to_bignum(signature.substr(p256_number_bytes)).release());
  return has_signed(message, encode_der<ECDSA_SIG>(i2d_ECDSA_SIG, numbers.get()));
}

}  // namespace resalehub
