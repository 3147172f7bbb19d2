#include "gateway/providers/messaging_drivers.hpp"

#include <algorithm>

#include "actors/accounts/email_claim.hpp"
#include "base/json.hpp"
#include "base/log.hpp"
#include "gateway/auth/base64url.hpp"
#include "gateway/auth/web_push_crypto.hpp"
#include "gateway/providers/mail_format.hpp"
#include "gateway/routing/parameters.hpp"

namespace resalehub {
namespace {

/// The message for the shop's service worker (web/public/service_worker.js).
struct web_push_payload {
  messaging::outgoing_id id;
  std::string title;
  std::string body;
  std::string url;
};
struct vapid_claims {
  std::string aud;
  std::int64_t exp;
  std::string sub;
};
RESALEHUB_DESCRIBE(web_push_payload, id, title, body, url)
RESALEHUB_DESCRIBE(vapid_claims, aud, exp, sub)

/// A wrong password counts as a failure and not as a refusal, because the operator can correct it.
messaging::outcome outcome_of_attempt(messaging::channel channel,
                                      const result<client_response>& response) {
  using enum messaging::outcome;
  const bool is_push = channel == messaging::channel::push;
  if (!response) {
    if (response.problem().retryable()) return failed;
    return is_push && response.problem().code == code::forbidden ? gone : refused;
  }
  const auto status = response->status;
  if (status / 100 == 2) return accepted;
  if (channel == messaging::channel::email) return status >= 550 ? refused : failed;
  if (is_push && (status == 404 || status == 410)) return gone;
  return status >= 500 || status == 401 || status == 408 || status == 429 ? failed : refused;
}

result<std::string> receipt_of_attempt(const messaging::outgoing_message& message,
                                       const result<client_response>& response) {
  // This was no attempt, so the outbox repeats the call.
  if (!response && response.problem().code == code::overloaded) return response.problem();
  const auto outcome = outcome_of_attempt(message.channel, response);
  if (outcome == messaging::outcome::accepted)
    return packed(messaging::receipt{.outcome = outcome});
  log_event(log_level::warning, "message_not_sent",
            {{"id", to_text(message.id)},
             {"channel", name_of(message.channel)},
             {"outcome", name_of(outcome)},
             {"attempt", message.failed_attempts + 1},
             {"reason", response ? std::to_string(response->status) : response.problem().detail}});
  return packed(messaging::receipt{.outcome = outcome, .returned = message});
}

class messaging_driver final : public external_port {
 public:
  explicit messaging_driver(const messaging_driver_parts& parts)
      : parts_(parts), set_(parts.set), renderer_(*message_renderer::from_options(parts.set)) {}

  void perform(const std::string&, const std::string& bytes, steady_instant,
               callback done) override {
    messaging::request call;
    if (!unpack(bytes, call))
      return done(problem{code::malformed_request, "the call is no message"});
    const auto& message = std::get<messaging::outgoing_message>(call);
    auto request = make_request(message);
    if (!request) return done(receipt_of_attempt(message, request.problem()));
    parts_.client.send(*std::move(request),
                       [message, done = std::move(done)](const result<client_response>& response) {
                         done(receipt_of_attempt(message, response));
                       });
  }

 private:
  result<client_request> make_request(const messaging::outgoing_message& message) const {
    const auto rendered = renderer_.render(message, *parts_.settings.current(), parts_.keys);
    if (message.channel == messaging::channel::email) return make_mail_request(rendered);
    if (message.channel == messaging::channel::sms) return make_sms_request(rendered);
    return make_push_request(rendered, message.keys.value_or(messaging::push_keys{}));
  }

  client_request make_post(std::string url, std::string body) const {
    return {.method = "POST",
            .url = std::move(url),
            .fields = {},
            .body = std::move(body),
            .timeout = *set_.messaging_timeout_ms,
            .response_bytes_max = 4096,
            .truncates_response = true};
  }

  client_request make_mail_request(const rendered_message& mail) const {
    auto request = make_post(*set_.mail_url, format_mail(mail, *set_.mail_from));
    request.user = *set_.mail_user;
    request.password = *set_.mail_password;
    request.authority_file = *set_.mail_authority;
    request.smtp = {.from = *set_.mail_from, .to = mail.to, .requires_tls = *set_.mail_starttls};
    return request;
  }

  result<client_request> make_sms_request(const rendered_message& sms) const {
    const auto matches = [&](const std::string& prefix) { return sms.to.starts_with(prefix); };
    if (std::ranges::none_of(*set_.sms_prefixes, matches))
      return problem{code::forbidden, "sms.prefixes does not allow the number"};
    const bool is_json = set_.sms_body->starts_with('{');
    placeholder_values values{{"to", sms.to},
                              {"from", *set_.sms_from},
                              {"text", sms.text},
                              {"id", to_text(sms.id)}};
    for (auto& [name, value] : values) value = is_json ? to_json(value) : percent_encode(value);
    auto request = make_post(*set_.sms_url, fill_placeholders(*set_.sms_body, values));
    request.fields = {is_json ? "Content-Type: application/json"
                              : "Content-Type: application/x-www-form-urlencoded",
                      "Idempotency-Key: " + to_text(sms.id)};
    request.user = *set_.sms_user;
    request.password = *set_.sms_token;
    if (request.user.empty() && !request.password.empty())
      request.fields.push_back("Authorization: Bearer " + request.password);
    return request;
  }

  result<client_request> make_push_request(const rendered_message& message,
                                           const messaging::push_keys& keys) const {
    const auto payload = to_json(web_push_payload{.id = message.id,
                                                  .title = message.subject,
                                                  .body = message.text,
                                                  .url = message.url});
    if (payload.size() > web_push_bytes_max)
      return problem{code::payload_too_large, "the text is too long for a web push"};
    web_push_secrets with{.browser_key = from_base64url(keys.p256dh.value).value_or(""),
                          .auth = from_base64url(keys.auth.value).value_or(""),
                          .private_key = {},
                          .salt = std::string(16, '\0')};
    parts_.entropy.fill_with_random_bytes(with.private_key.data(), with.private_key.size());
    parts_.entropy.fill_with_random_bytes(with.salt.data(), with.salt.size());
    auto body = with.auth.empty() ? std::nullopt : encrypt_web_push(payload, with);
    if (!body) return problem{code::forbidden, "the keys of the subscription are invalid"};
    const vapid_claims claims{
        .aud = message.to.substr(0, message.to.find_first_of("/?#", message.to.find("//") + 2)),
        .exp = (parts_.clock.now() + std::chrono::hours{12}).unix_ms / 1000,
        .sub = "mailto:" + *set_.mail_from};
    auto request = make_post(message.to, *std::move(body));
    request.fields = {
        "Authorization: " + vapid_authorization(parts_.keys.web_push, to_json(claims)),
        "Content-Type: application/octet-stream", "Content-Encoding: aes128gcm", "TTL: 86400"};
    return request;
  }

  const messaging_driver_parts parts_;
  const options& set_;
  const message_renderer renderer_;
};

}  // namespace

result<done> check_messaging_options(const options& set) {
  const auto invalid = [](const char* sentence) {
    return problem{code::validation_failed, sentence};
  };
  const auto is_empty_or_url = [](const std::string& url, const std::string& scheme) {
    return url.empty() || url.starts_with(scheme + "://") || url.starts_with(scheme + "s://");
  };
  TRY_VOID(message_renderer::from_options(set));
  if (!is_empty_or_url(*set.mail_url, "smtp"))
    return invalid("mail.url must start with smtp:// or smtps://");
  if (!email_claim::normalize_email(*set.mail_from))
    return invalid("mail.from must be an e-mail address without a name");
  if (!is_empty_or_url(*set.sms_url, "http"))
    return invalid("sms.url must start with https:// or http://");
  if (!set.sms_url->empty() && set.sms_prefixes->empty())
    return invalid("sms.url needs sms.prefixes, because anybody can enter an expensive number");
  return done{};
}

bool uses_messaging_sandbox(const options& set, messaging::channel channel) {
  if (channel == messaging::channel::email) return set.mail_url->empty();
  return channel == messaging::channel::sms ? set.sms_url->empty() : *set.push_sandbox;
}

std::unique_ptr<external_port> make_messaging_driver(const messaging_driver_parts& parts) {
  return std::make_unique<messaging_driver>(parts);
}

}  // namespace resalehub
