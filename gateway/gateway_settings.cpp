#include "gateway/gateway_settings.hpp"

#include <fstream>
#include <iterator>

#include "actors/market/presets.hpp"
#include "actors/sandbox/sandbox_payment.hpp"
#include "base/encoding/json.hpp"
#include "config/payment_keys.hpp"
#include "gateway/api/catalog/imports/text_encoding.hpp"
#include "gateway/auth/psp_signature.hpp"
#include "gateway/messages/message_renderer.hpp"

namespace resalehub {
namespace {

rate_rules rate_rules_from_options(const options& set) {
  rate_rules rates{};
  auto put = [&](rate_class which, std::int64_t permits, std::int64_t window_s) {
    rates[rate_class_index(which)] = {.permits = permits, .window_s = window_s};
  };
  put(rate_class::read, *set.limits_requests_per_s, 1);
  put(rate_class::write, *set.limits_requests_per_s, 1);
  put(rate_class::sign_up, *set.limits_signup_per_min, 60);
  put(rate_class::login, *set.limits_login_per_min, 60);
  put(rate_class::chat, *set.limits_messages_per_min, 60);
  put(rate_class::listing_import, *set.limits_imports_per_h, 3600);
  put(rate_class::ticket_opening, *set.limits_tickets_per_h, 3600);
  put(rate_class::upload, *set.limits_uploads_per_h, 3600);
  put(rate_class::live, *set.limits_websocket_messages_per_min, 60);
  return rates;
}

result<std::vector<market::category>> load_categories(const std::string& path) {
  std::ifstream file{path, std::ios::binary};
  if (!file) return problem{code::not_found, "catalog.categories: " + path + " cannot be read"};
  const auto json = decode_text(std::string{std::istreambuf_iterator<char>{file}, {}});
  auto tree = json ? market::read_category_file(json->text) : json.problem();
  if (!tree) return problem{code::validation_failed, path + ": " + tree.problem().detail};
  return tree;
}

bool is_switched_on(const std::string& choice, bool automatically) {
  return choice == "auto" ? automatically : choice == "true";
}

std::optional<balance::first_sales_hold> first_sales_hold_of(const options& set) {
  const auto& hold = set.payouts_first_sales_hold_ms;
  if (hold->count() == 0 || (!has_live_payments(set) && !is_set_by_operator(hold)))
    return std::nullopt;
  return balance::first_sales_hold{.count = static_cast<std::uint32_t>(*set.payouts_first_sales),
                                   .hold_ms = *set.payouts_first_sales_hold_ms};
}

}  // namespace

result<std::vector<currency>> provider_currencies_of(const options& set) {
  std::vector<currency> all;
  for (const auto& name : *set.payments_currencies) {
    const auto unit = currency::from_text(name);
    if (!unit)
      return problem{code::validation_failed,
                     "payments.currencies: " + name + " is not a currency of ISO 4217"};
    all.push_back(*unit);
  }
  return all;
}

result<market::market_settings> default_settings_of(const options& set) {
  TRY_VOID(provider_currencies_of(set));
  for (const auto& country : *set.payouts_countries)
    if (country.size() != 2 ||
        country.find_first_not_of("ABCDEFGHIJKLMNOPQRSTUVWXYZ") != std::string::npos)
      return problem{code::validation_failed,
                     "payouts.countries: " + country + " is not a code of two capital letters"};
  auto settings = market::default_settings();
  TRY(files, message_files::load(*set.messaging_texts));
  if (const auto name = files.shop_name()) settings.name = *name;
  if (!set.catalog_categories->empty()) {
    TRY(categories, load_categories(*set.catalog_categories));
    settings.categories = std::move(categories);
  }
  const auto main_currency = currency::from_text(*set.catalog_currency);
  if (!main_currency)
    return problem{code::validation_failed,
                   "catalog.currency: " + *set.catalog_currency + " is not a currency of ISO 4217"};
  settings.currency = *main_currency;
  if (*set.orders_commission_bp > 0) settings.fees = {{.percent_bp = *set.orders_commission_bp}};
  return settings;
}

psp::webhook_reader make_sandbox_webhook_reader(const std::string& secret) {
  const auto read = [secret](std::string_view signature, std::string_view body,
                             instant now) -> result<psp::webhook> {
    TRY_VOID(check_psp_signature(secret, signature, body, now));
    if (auto event = from_json<psp::webhook>(body)) return event;
    return problem{code::malformed_request, "Send `id`, `type` and `payment_reference` as JSON."};
  };
  return {.provider = std::string{sandbox_charge::provider_name},
          .signature_header = "sandbox-signature",
          .read = read};
}

gateway_options gateway_options_of(const options& set) {
  const service_drivers sandbox{
      .psp_webhooks = make_sandbox_webhook_reader(*set.payments_sandbox_webhook_secret)};
  return {
      .set = &set,
      .tokens = {.issuer = *set.auth_issuer,
                 .audience = *set.auth_audience,
                 .lifetime_s = set.auth_access_ms->count() / 1000,
                 .key_rotation_s = set.auth_key_rotation_ms->count() / 1000},
      .secure_cookies = !set.http_certificate->empty(),
      .session_recheck_ms = set.auth_session_recheck_ms->count(),
      .passwords = {.passes = set.auth_argon2_passes,
                    .memory_kib = static_cast<std::uint64_t>(*set.auth_argon2_memory_bytes) / 1024,
                    .threads = set.auth_argon2_threads,
                    .queue_max = set.auth_argon2_queue},
      .sign_in = *sign_in_options_of(set),
      .order_terms = {.commission_bp = *set.orders_commission_bp,
                      .ship_ms = *set.orders_ship_ms,
                      .receive_ms = *set.orders_receive_ms,
                      .return_ms = *set.orders_return_ms,
                      .hold_ms = *set.orders_hold_ms,
                      .holds_until_completed = *set.orders_hold_until_completed != "false",
                      .first_sales = first_sales_hold_of(set)},
      .dispute_terms = {.response_ms = *set.disputes_response_ms,
                        .review_ms = *set.disputes_review_ms,
                        .appeal_ms = *set.disputes_appeal_ms,
                        .limit_ms = *set.disputes_limit_ms},
      .needs_verified_sellers =
          has_live_payments(set) ||
          is_switched_on(*set.payouts_needs_verified_email, *set.stage == "production"),
      .messages = std::make_shared<const message_renderer>(*message_renderer::from_options(set)),
      .rates = rate_rules_from_options(set),
      .drivers = [sandbox]() -> const service_drivers& { return sandbox; },
      .origins = *set.http_origins,
      .subscriptions_max = set.limits_websocket_subscriptions,
      .homes = placement::divide_into_homes(*set.cluster_homes)};
}

}  // namespace resalehub
