#include "gateway/providers/message_attempt.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "actors/community/inbox.hpp"
#include "base/text.hpp"
#include "gateway/providers/response_reading.hpp"

namespace resalehub {
namespace {

constexpr std::size_t reason_bytes_max = 300;

/// Providers quote the recipient and sometimes the text. Codes and phone numbers have six digits
/// or more.
std::string loggable_reason(std::string text, const std::string& recipient) {
  constexpr std::string_view digits = "0123456789";
  constexpr std::string_view mask = "...";
  const auto address = lowercased(recipient);
  for (auto at = lowercased(text).find(address); at != std::string::npos && !address.empty();
       at = lowercased(text).find(address, at + mask.size()))
    text.replace(at, address.size(), mask);
  for (auto at = text.find_first_of(digits); at != std::string::npos;) {
    const auto size = std::min(text.find_first_not_of(digits, at), text.size()) - at;
    if (size >= 6) text.replace(at, size, mask);
    at = text.find_first_of(digits, at + (size >= 6 ? mask.size() : size));
  }
  return to_printable_ascii(std::string{trimmed(text, " \r\n").substr(0, reason_bytes_max)});
}

/// Servers also refuse the sender, the EHLO name or relaying in their reply to RCPT TO. Only the
/// enhanced status (RFC 3463, RFC 7505) tells that the mailbox or its domain is the cause.
bool refuses_mailbox(const smtp_reply& reply) {
  if (reply.step != smtp_step::recipient || reply.status < 500 || reply.text.size() < 4)
    return false;
  const auto words = std::string_view{reply.text}.substr(4);
  constexpr std::string_view final_statuses[] = {"5.1.1", "5.1.2",  "5.1.3",
                                                 "5.1.6", "5.1.10", "5.2.1"};
  return std::ranges::count(final_statuses, words.substr(0, words.find(' '))) > 0;
}

messaging::outcome outcome_of_sms(const client_response& response) {
  // Twilio's codes for a number that is invalid, has unsubscribed, or is no mobile number.
  constexpr std::int64_t recipient_codes[] = {21211, 21610, 21614};
  const auto body = nlohmann::json::parse(response.body, nullptr, false);
  const auto error = body.find("code");
  const bool names_recipient = error != body.end() && error->is_number_integer() &&
                               std::ranges::count(recipient_codes, error->get<std::int64_t>()) > 0;
  return names_recipient ? messaging::outcome::refused : messaging::outcome::failed;
}

messaging::outcome outcome_of_push(const messaging::outgoing_message& message, int status) {
  using enum messaging::outcome;
  if (status == 404 || status == 410) return gone;
  // Either the operator's contact is refused, or the subscription was made for another key.
  if (status == 401 || status == 403)
    return message.failed_attempts + 1 >= inbox::attempts_max ? gone : failed;
  // Microsoft's service throttles with 406.
  return status >= 500 || status == 406 || status == 408 || status == 429 ? failed : refused;
}

std::string provider_words(const client_response& response) {
  auto words = std::to_string(response.status);
  for (const auto* name : {"x-wns-status", "x-wns-error-description"})
    if (const auto field = response.fields.find(name); field != response.fields.end())
      words += " " + field->second;
  return words + " " + response.body;
}

}  // namespace

message_attempt judge_mail_reply(const messaging::outgoing_message& message,
                                 const smtp_reply& reply) {
  using enum messaging::outcome;
  if (reply.is_accepted()) return {.outcome = accepted};
  return {.outcome = refuses_mailbox(reply) ? gone : failed,
          .reason = loggable_reason(reply.text, message.to)};
}

message_attempt judge_http_response(const messaging::outgoing_message& message,
                                    const result<client_response>& response, instant now) {
  using enum messaging::outcome;
  const bool is_push = message.channel == messaging::channel::push;
  if (!response) {
    const auto& why = response.problem();
    const auto final_outcome = is_push && why.code == code::forbidden ? gone : refused;
    return {.outcome = why.retryable() ? failed : final_outcome, .reason = why.detail};
  }
  if (response->status / 100 == 2) return {.outcome = accepted};
  return {
      .outcome = is_push ? outcome_of_push(message, response->status) : outcome_of_sms(*response),
      .reason = loggable_reason(provider_words(*response), message.to),
      .retry_after = requested_pause(*response, now)};
}

}  // namespace resalehub
