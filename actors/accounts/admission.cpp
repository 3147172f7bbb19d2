#include "actors/accounts/admission.hpp"

#include <algorithm>

#include "actors/ports/messaging.hpp"

namespace resalehub::admission {

problem denied_problem(const std::string& reason, const std::string& sentence) {
  return problem{code::signup_denied, sentence}.with("reason", reason);
}

std::optional<problem> check_email(const rules& of, std::string_view email) {
  for (const auto& domain : of.denied_domains)
    if (email.ends_with("@" + domain) || email.ends_with("." + domain))
      return denied_problem("domain", "Use an e-mail address of another domain.");
  return std::nullopt;
}

std::optional<problem> check_phone(const rules& of, std::string_view phone) {
  if (!messaging::is_phone_number(phone))
    return invalid_field("/phone", code::validation_failed,
                         "must be an international number such as +4915112345678");
  const auto matches = [&](const std::string& prefix) { return phone.starts_with(prefix); };
  if (of.sms_prefixes.empty() || std::ranges::any_of(of.sms_prefixes, matches)) return std::nullopt;
  return invalid_field("/phone", code::out_of_range, "we send no SMS to such numbers");
}

std::optional<problem> check_sign_up(const rules& of, std::string_view email, bool is_invited) {
  if (auto refusal = check_email(of, email)) return refusal;
  if (is_invited || !of.requires_invitation) return std::nullopt;
  return denied_problem("invitation", "You need a valid invitation.");
}

std::vector<named_quota> quotas_of_code(const rules& of, const std::string& client,
                                        const user_id& account, const std::string& address) {
  constexpr std::chrono::days day{1};
  std::vector<named_quota> all{
      {"client " + client, {of.client_codes_per_h, std::chrono::hours{1}}}};
  if (!account.is_none())
    all.push_back({"account " + to_text(account), {of.account_codes_per_day, day}});
  if (messaging::is_phone_number(address)) {
    all.push_back({"prefix " + address.substr(0, 7), {of.prefix_sms_per_day, day}});
    all.push_back({"sms", {of.sms_per_day, day}});
  }
  return all;
}

}  // namespace resalehub::admission
