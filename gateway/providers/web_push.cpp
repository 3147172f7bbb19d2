#include "gateway/providers/web_push.hpp"

#include "base/encoding/json.hpp"
#include "gateway/auth/base64url.hpp"
#include "gateway/auth/web_push_crypto.hpp"

namespace resalehub {
namespace {

constexpr std::chrono::hours push_token_lifetime{12};
constexpr std::size_t push_tokens_max = 256;  ///< customers choose the origins

/// The message for the shop's service worker (web/public/service_worker.js).
struct web_push_payload {
  messaging::outgoing_id id;
  std::string title;
  std::string body;
  std::string url;
  std::optional<std::string> image;
};
struct vapid_claims {
  std::string aud;
  std::int64_t exp;
  std::string sub;
};
RESALEHUB_DESCRIBE(web_push_payload, id, title, body, url, image)
RESALEHUB_DESCRIBE(vapid_claims, aud, exp, sub)

}  // namespace

web_push_writer::web_push_writer(const secret_key& key, std::string contact, entropy_port& entropy)
    : key_(key), contact_(std::move(contact)), entropy_(entropy) {}

result<done> web_push_writer::fill_request(const web_push& push, instant now,
                                           client_request& request) {
  const auto& message = push.message;
  const auto payload = to_json(web_push_payload{.id = message.id,
                                                .title = message.subject,
                                                .body = message.text,
                                                .url = message.url,
                                                .image = message.image_url});
  if (payload.size() > web_push_bytes_max)
    return problem{code::payload_too_large, "the text is too long for a web push"};
  web_push_secrets with{.browser_key = from_base64url(push.keys.p256dh.value).value_or(""),
                        .auth = from_base64url(push.keys.auth.value).value_or(""),
                        .private_key = {},
                        .salt = std::string(16, '\0')};
  entropy_.fill_with_random_bytes(with.private_key.data(), with.private_key.size());
  entropy_.fill_with_random_bytes(with.salt.data(), with.salt.size());
  auto body = with.auth.empty() ? std::nullopt : encrypt_web_push(payload, with);
  if (!body) return problem{code::forbidden, "the keys of the subscription are invalid"};
  const auto origin =
      message.to.substr(0, message.to.find_first_of("/?#", message.to.find("//") + 2));
  request.url = message.to;
  request.body = *std::move(body);
  request.fields = {"Authorization: " + authorization_for(origin, now),
                    "Content-Type: application/octet-stream", "Content-Encoding: aes128gcm",
                    "TTL: 86400", push.is_urgent ? "Urgency: high" : "Urgency: normal"};
  return done{};
}

std::string web_push_writer::authorization_for(const std::string& origin, instant now) {
  const std::lock_guard lock(mutex_);
  if (const auto known = tokens_.find(origin); known != tokens_.end()) {
    const auto age = now - known->second.signed_at;
    if (age >= milliseconds{} && age < push_token_lifetime / 2) return known->second.authorization;
  }
  if (tokens_.size() >= push_tokens_max) tokens_.clear();
  const vapid_claims claims{.aud = origin,
                            .exp = (now + push_token_lifetime).unix_ms / 1000,
                            .sub = contact_};
  auto& made = tokens_[origin];
  made = {.authorization = vapid_authorization(key_, to_json(claims)), .signed_at = now};
  return made.authorization;
}

}  // namespace resalehub
