#include "config/stage.hpp"

#include <algorithm>

namespace resalehub {

std::vector<std::string> find_unsafe_settings(const options& set) {
  if (*set.stage == "development") return {};
  std::vector<std::string> found;
  const auto report_if = [&](bool is_unsafe, const std::string& name, const char* advice) {
    if (is_unsafe && std::count(set.allow_unsafe->begin(), set.allow_unsafe->end(), name) == 0)
      found.push_back(name + ": " + advice);
  };
  const auto is_test_key = [](const std::string& key) { return key.find("k_test_") == 1; };

  report_if(*set.payments_provider == "sandbox", "sandbox_payments",
            "buyers pay nothing; set payments.provider");
  report_if(is_test_key(*set.stripe_api_secret) || is_test_key(*set.stripe_publishable_key),
            "test_keys", "buyers pay nothing; use Stripe's live keys");
  report_if(set.mail_url->empty(), "sandbox_mail", "no e-mail is sent; set mail.url");
  report_if(set.http_certificate->empty() && *set.node_role != "data", "plain_http",
            "set http.certificate, unless TLS ends at a proxy");
  report_if(set.admin_token->empty(), "admin_without_token",
            "every user of this machine controls the market; set admin.token");
  report_if(*set.providers_allow_private_addresses, "private_addresses",
            "webhooks can reach your network; turn off providers.allow_private_addresses");
  return found;
}

}  // namespace resalehub
