#pragma once
/// Private keys on the curve P-256, and JSON Web Tokens that are signed with them (ES256). Web push
/// and the client secret for Apple use them. A key is its big-endian scalar. Any thread.

#include <optional>

#include "gateway/auth/public_key.hpp"
#include "gateway/auth/secrets.hpp"

namespace resalehub {

/// Returns nothing unless the text is an unencrypted private key on P-256 in PEM.
std::optional<secret_key> read_p256_key(std::string_view pem);
openssl_pointer<EVP_PKEY> load_p256_key(const secret_key& private_key);
std::string make_es256_token(const secret_key& private_key, std::string_view header_json,
                             std::string_view claims_json);

}  // namespace resalehub
