#include "gateway/api/accounts/proof_of_work.hpp"

#include <openssl/evp.h>

#include "actors/accounts/quota.hpp"
#include "actors/market/active_settings.hpp"
#include "gateway/auth/base64url.hpp"
#include "gateway/auth/digest.hpp"
#include "gateway/auth/json_members.hpp"
#include "gateway/auth/signed_value.hpp"
#include "gateway/routing/route_templates.hpp"
#include "gateway/server/client_address.hpp"

namespace resalehub {
namespace {

/// A client derives 4,096 keys on average. The node derives one, on its event loop.
constexpr std::string_view work_key_prefix = "000";
constexpr int work_iterations = 250;
constexpr int work_key_bytes = 32;
constexpr milliseconds work_lifetime = std::chrono::minutes{10};
/// It takes this many network addresses to use up the free forms of the market.
constexpr std::int64_t free_form_shares = 6;

/// The content of a challenge's `signature`. The parameters that a client returns are ignored.
struct signed_work {
  std::string nonce;  ///< hexadecimal, like `salt`
  std::string salt;
  instant expires_at;
};
// NOLINTBEGIN(readability-identifier-naming): ALTCHA prescribes these names.
struct work_parameters {
  std::string algorithm = "PBKDF2/SHA-256";  //!< The function that derives a key.
  std::int64_t cost = work_iterations;       //!< The number of its iterations.
  std::int64_t keyLength = work_key_bytes;   //!< The bytes of a derived key.
  //! Find a key whose hexadecimal form starts like this.
  std::string keyPrefix{work_key_prefix};
  //! Hexadecimal. The password is these bytes, followed by a counter of four big-endian bytes.
  std::string nonce;
  std::string salt;  //!< Hexadecimal.
  //! The end of the challenge, as Unix time in seconds.
  std::int64_t expiresAt;
};
// NOLINTEND(readability-identifier-naming)
//! A proof of work to solve, in version 2 of ALTCHA's format.
struct work_challenge {
  work_parameters parameters;  //!< Say which key to find.
  std::string signature;       //!< Send it back unchanged, with the parameters.
};
RESALEHUB_DESCRIBE(signed_work, nonce, salt, expires_at)
RESALEHUB_DESCRIBE(work_parameters, algorithm, cost, keyLength, keyPrefix, nonce, salt, expiresAt)
RESALEHUB_DESCRIBE(work_challenge, parameters, signature)

handler_result issue_work_challenge(request_context& context) {
  const auto& shared = context.services();
  std::string random;
  while (random.size() < 32) append_u64(random, shared.ports.entropy.next());
  const signed_work work{.nonce = to_hex(random.substr(0, 16)),
                         .salt = to_hex(random.substr(16)),
                         .expires_at = shared.now() + work_lifetime};
  const work_challenge view{.parameters = {.nonce = work.nonce,
                                           .salt = work.salt,
                                           .expiresAt = work.expires_at.unix_ms / 1000},
                            .signature = sign_value(shared.keys, work)};
  co_return json_response(200, view);
}

/// Returns the key in hexadecimal.
std::string derive_work_key(const signed_work& work, std::uint32_t counter) {
  auto password = from_hex(work.nonce);
  for (const int shift : {24, 16, 8, 0}) password += static_cast<char>(counter >> shift);
  const auto salt = from_hex(work.salt);
  std::string key(work_key_bytes, '\0');
  const int status = PKCS5_PBKDF2_HMAC(
      password.data(), static_cast<int>(password.size()),
      reinterpret_cast<const unsigned char*>(salt.data()), static_cast<int>(salt.size()),
      work_iterations, EVP_sha256(), work_key_bytes, reinterpret_cast<unsigned char*>(key.data()));
  check(status == 1, "OpenSSL offers PBKDF2 with SHA-256");
  return to_hex(key);
}

/// Returns the challenge that this payload solves, unless it is forged or has expired.
std::optional<signed_work> read_solved_work(const gateway_services& shared, std::string base64) {
  std::erase(base64, '=');
  std::ranges::replace(base64, '+', '-');
  std::ranges::replace(base64, '/', '_');
  const json_members payload{from_base64url(base64).value_or("")};
  const json_members challenge{payload.get<raw_json>("challenge").text};
  const json_members solution{payload.get<raw_json>("solution").text};
  auto work = read_signed_value<signed_work>(shared.keys, challenge.get("signature"), shared.now());
  const auto key = solution.get("derivedKey");
  if (!work || !key.starts_with(work_key_prefix) ||
      key != derive_work_key(*work, solution.get<std::uint32_t>("counter")))
    return std::nullopt;
  return work;
}

problem work_problem(const std::string& reason) {
  return problem{code::work_required,
                 "Solve a new challenge of GET /v1/challenge, and send it in the header Altcha."}
      .with("reason", reason);
}

/// Refuses with work_required and this `reason` if the quota has no permit left.
task<std::optional<problem>> take_form_permit(const request_context& context, std::string name,
                                              quota::take rule, const char* reason) {
  const auto id = quota::derive_id(mac_of(context.services().keys.code, name), context.parts());
  auto request = context.gateway_request_to(id, rule);
  // All visitors share one space of idempotency keys, so the body is part of the id.
  if (!context.key.empty())
    request.id = derive_request_id(to_text(id), context.row.at.pattern, context.key,
                                   std::to_string(context.in_format9.fingerprint));
  const auto taken = co_await context.call(std::move(request));
  if (taken) co_return std::nullopt;
  if (taken.problem().code != code::rate_limited) co_return taken.problem();
  co_return work_problem(reason);
}

}  // namespace

task<std::optional<problem>> check_proof_of_work(const request_context& context) {
  const auto safeguards = context.services().settings()->safeguards();
  if (const auto payload = context.request.field("altcha")) {
    const auto work = read_solved_work(context.services(), std::string{*payload});
    if (!work) co_return work_problem("invalid");
    // The window outlasts the challenge also on a node whose clock is behind.
    const quota::take once{.permits = 1, .window_ms = 2 * work_lifetime};
    co_return co_await take_form_permit(context, "work " + work->nonce, once, "used");
  }
  const quota::take of_market{.permits = safeguards.forms_per_hour.value,
                              .window_ms = std::chrono::hours{1}};
  const quota::take of_client{
      .permits = (of_market.permits + free_form_shares - 1) / free_form_shares,
      .window_ms = of_market.window_ms};
  const auto client = "forms " + client_limit_key(context.request);
  CO_TRY_VOID(co_await take_form_permit(context, client, of_client, "missing"));
  co_return co_await take_form_permit(context, "forms", of_market, "missing");
}

api_resource proof_of_work_routes() {
  return {
      .name = "Proof of work",
      .description =
          "Sign-ups and visitors' forms beyond a normal rate are refused with "
          "`work_required`. Solve a challenge, and repeat the request with the header `Altcha`.",
      .example_values = R"({
            "algorithm": "PBKDF2/SHA-256", "cost": 250, "keyLength": 32, "keyPrefix": "000",
            "nonce": "9f2c41d07be3a6583c1e74b09d5f28a6", "salt": "51e8b7a3c90d46f2e17a8c35b4d6092f",
            "expiresAt": 1798732800, "signature": "kqtzaWduZWRfd29yaw"
          })",
      .open_to = circle::everybody,
      .routes = {{.at = {http_method::get, "/v1/challenge"},
                  .summary = "Returns an ALTCHA challenge for one request within ten minutes.",
                  .caller = access::anonymous,
                  .handler = issue_work_challenge,
                  .responses = {json_response_spec<work_challenge>()}}}};
}

}  // namespace resalehub
