#include "config/stage.hpp"

#include <algorithm>

#include "config/load.hpp"
#include "config/payment_keys.hpp"

namespace resalehub {

namespace {

/// Returns a function that adds an unsafe setting to `found`, unless allow_unsafe names it.
auto make_reporter(const options& set, std::vector<std::string>& found) {
  return [&set, &found](bool is_unsafe, const std::string& name, const std::string& advice) {
    if (is_unsafe && !is_allowed_unsafe(set, name)) found.push_back(name + ": " + advice);
  };
}

bool is_remote_url(std::string_view url, std::string_view scheme) {
  if (!url.starts_with(scheme)) return false;
  url.remove_prefix(scheme.size());
  url = url.substr(0, url.find_first_of("/?#"));
  url.remove_prefix(url.rfind('@') + 1);  // 0 without credentials
  const auto host = url.substr(0, url.find(':'));
  const bool is_loopback_address =
      host.starts_with("127.") && host.find_first_not_of("0123456789.") == std::string_view::npos;
  return !is_loopback_address && host != "localhost" && !url.starts_with("[::1]");
}

}  // namespace

bool is_allowed_unsafe(const options& set, std::string_view name) {
  return (*set.stage == "development" && !has_live_payments(set)) ||
         std::ranges::count(*set.allow_unsafe, name) > 0;
}

std::vector<std::string> find_unsafe_settings(const options& set) {
  std::vector<std::string> found;
  const auto report_if = make_reporter(set, found);

  report_if(*set.payments_provider == "sandbox", "sandbox_payments",
            "buyers pay nothing; set payments.provider");
  report_if(payment_keys_of(set).has_test_key, "test_keys",
            "buyers pay nothing; use Stripe's live keys");
  report_if(set.mail_url->empty(), "sandbox_mail", "no e-mail is sent; set mail.url");
  report_if(set.http_certificate->empty() && *set.node_role != "data", "plain_http",
            "set http.certificate, unless TLS ends at a proxy");
  // With live payments, the node creates a token.
  report_if(set.admin_token->empty() && !has_live_payments(set), "admin_without_token",
            "every user of this machine controls the market; set admin.token");
  report_if(set.admin_token.source() == visible_token_source, "admin_without_token",
            "every user of this machine can read the flag --admin.token; write file:PATH");
  report_if(*set.providers_allow_private_addresses, "private_addresses",
            "webhooks can reach your network; turn off providers.allow_private_addresses");
  return found;
}

std::vector<std::string> find_go_live_obstacles(const options& set) {
  std::vector<std::string> found;
  const auto report_if = make_reporter(set, found);
  // A trial in production allows sandbox_mail and example_sender, so this has a name of its own.
  report_if(set.mail_url->empty() || set.mail_from->ends_with(".example"), "live_without_mail",
            "sellers cannot verify their address, which payouts need; set mail.url and mail.from");
  report_if(set.backup_location->empty() || set.backup_secret->empty(), "no_backups",
            "a lost disk loses the market; set backup.location and backup.secret");
  return found;
}

std::vector<std::string> find_unfinished_settings(const options& set) {
  std::vector<std::string> found;
  const auto report_if = make_reporter(set, found);
  const auto keys = payment_keys_of(set);
  report_if(keys.is_provider && !keys.has_form_key && !keys.are_awaited, "no_card_form",
            "buyers cannot enter a card; set stripe.publishable_key");
  report_if(!set.mail_url->empty() && set.mail_from->ends_with(".example"), "example_sender",
            "mail servers refuse this sender; set mail.from");
  return found;
}

std::vector<std::string> find_plain_urls(const options& set) {
  std::vector<std::string> names;
  for (const auto* url : {&set.messaging_site_url, &set.stripe_url, &set.sendcloud_url,
                          &set.sendcloud_points_url, &set.s3_url, &set.backup_s3_url, &set.sms_url,
                          &set.signup_hook_url, &set.oidc_issuer, &set.otlp_url})
    if (is_remote_url(**url, "http://")) names.emplace_back(url->name());
  if (!*set.mail_starttls && is_remote_url(*set.mail_url, "smtp://"))
    names.emplace_back(set.mail_url.name());
  return names;
}

std::vector<std::string> find_discouraged_settings(const options& set) {
  std::vector<std::string> found;
  const auto report_if = make_reporter(set, found);
  report_if(set.messaging_site_url->empty(), "no_site_url",
            "pages, sitemaps and the feed repeat the host that a request names; set "
            "messaging.site_url");
  for (const auto& name : find_plain_urls(set))
    report_if(true, "plain_urls",
              name + " does not use TLS, so the network can read what is sent there");
  return found;
}

}  // namespace resalehub
