#include "gateway/auth/public_key.hpp"

#include <openssl/core_names.h>
#include <openssl/err.h>
#include <openssl/param_build.h>
#include <openssl/x509.h>

#include "base/check.hpp"

namespace resalehub {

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
  const auto to_number = [](std::string_view bytes) -> openssl_pointer<BIGNUM> {
    return {BN_bin2bn(input_bytes(bytes), static_cast<int>(bytes.size()), nullptr), BN_free};
  };
  const auto n = to_number(modulus), e = to_number(exponent);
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

}  // namespace resalehub
