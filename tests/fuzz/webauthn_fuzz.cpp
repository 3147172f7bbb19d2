// Fuzzes the reader of a passkey's response. An input is the client data, a line feed, and the
// authenticator data after the hash of the party's id, which no fuzzer would guess. Each input is
// also read as an attestation object.

#include <algorithm>
#include <string>

#include "gateway/auth/attestation.hpp"
#include "gateway/auth/base64url.hpp"
#include "gateway/auth/digest.hpp"
#include "gateway/auth/webauthn.hpp"
#include "tests/fuzz/fuzzers.hpp"

namespace resalehub::fuzz {

bool fuzz_webauthn(std::string_view input) {
  if (const auto bytes = from_base64url(input))
    check(to_base64url(*bytes) == input, "bytes have only one encoding in base64url");
  if (const auto attested = webauthn::read_attestation(input))
    for (const auto& part : {attested->id, attested->x_or_modulus, attested->y_or_exponent})
      check(attested->authenticator_data.find(part) != std::string::npos,
            "the credential is a part of the authenticator data");

  const auto party = webauthn::relying_party_of("https://shop.example");
  const auto client = input.substr(0, input.find('\n'));
  const auto flags_and_count = input.substr(std::min(client.size() + 1, input.size()));
  const auto authenticator = sha256_digest(party.id).append(flags_and_count);
  const auto read = [&](const webauthn::relying_party& reader, std::string_view type) {
    return webauthn::read_ceremony(reader, type, to_base64url(client), to_base64url(authenticator));
  };
  const auto ceremony = read(party, "webauthn.get");
  if (!ceremony) return false;

  check(flags_and_count.size() >= 5 && (flags_and_count[0] & 0b101) == 0b101,
        "the user is present and verified");
  for (int i = 0; i < 4; ++i)
    check(static_cast<char>(ceremony->sign_count >> (24 - 8 * i)) == flags_and_count[1 + i],
          "the counter is big-endian");
  check(ceremony->signed_bytes == authenticator + sha256_digest(client),
        "the signature covers both parts");
  check(!read(party, "webauthn.create"), "a response has only one type");
  check(!read({.id = party.id, .origin = "https://other.example"}, "webauthn.get") &&
            !read({.id = "other.example", .origin = party.origin}, "webauthn.get"),
        "a response belongs to only one party");
  return true;
}

}  // namespace resalehub::fuzz
