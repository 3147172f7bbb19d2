#include "gateway/api/market/checklist.hpp"

#include "actors/entity/staff_list.hpp"
#include "actors/extras/extra.hpp"
#include "actors/extras/prices.hpp"
#include "actors/market/active_settings.hpp"
#include "actors/market/legal_pages.hpp"
#include "actors/market/presets.hpp"
#include "actors/market/vat_number.hpp"
#include "base/text.hpp"
#include "cluster/node/node_settings.hpp"
#include "config/carrier_choice.hpp"
#include "config/payment_keys.hpp"
#include "config/stage.hpp"
#include "gateway/api/market/service_health.hpp"
#include "gateway/api/shared/terms_in_force.hpp"
#include "gateway/routing/fresh_proof.hpp"
#include "gateway/routing/route_templates.hpp"
#include "gateway/server/worker_pool.hpp"

namespace resalehub {
namespace {

BOOST_DEFINE_ENUM_CLASS(checklist_subject, settings, legal_pages, mail, payments, backups, labels,
                        duties)
BOOST_DEFINE_ENUM_CLASS(security_subject, https, second_factor)
BOOST_DEFINE_ENUM_CLASS(checklist_status, done, open, not_needed)

struct step_failure {
  instant at;
  std::string detail;
};
struct checklist_item {
  checklist_subject item;
  checklist_status status = checklist_status::done;
  std::vector<std::string> missing = {};
  std::optional<step_failure> failure = {};  ///< the latest one
  /// Keeps the step open on the owner's page only: for programs, backups are done once one exists.
  std::vector<std::string> unproved = {};

  void lacks_if(bool is_missing, std::string_view name) {
    if (!is_missing || std::ranges::count(missing, name) > 0) return;
    status = checklist_status::open;
    missing.emplace_back(name);
  }
  void fails(instant at, std::string detail, std::string_view name = "failing") {
    lacks_if(true, name);
    if (!failure || failure->at < at) failure = {.at = at, .detail = std::move(detail)};
  }
};
struct security_item {
  security_subject item;
  checklist_status status = checklist_status::done;
  std::vector<std::string> missing = {};
};
struct checklist {
  std::vector<checklist_item> data;
  /// Apart from the items, so that advice does not stop a script that waits for all of them.
  std::vector<std::string> recommended = {};
  std::vector<security_item> security = {};
  bool is_trial = false;
};
RESALEHUB_DESCRIBE(step_failure, at, detail)
RESALEHUB_DESCRIBE(checklist_item, item, status, missing, failure, unproved)
RESALEHUB_DESCRIBE(security_item, item, status, missing)
RESALEHUB_DESCRIBE(checklist, data, recommended, security, is_trial)

// -- services -------------------------------------------------------------------------------------

void add_failed_check(checklist_item& out, const std::optional<connections::service_check>& check) {
  if (!check || check->passed) return;
  std::string detail;
  for (const auto& one : check->findings)
    detail.append(detail.empty() ? "" : "\n").append(one.subject).append(": ").append(one.advice);
  out.fails(check->at, detail);
}

/// Adds the failures of the owner's checks and of the probes. Refused values do not count against
/// a service that `is_connected` with other ones.
void add_failures(checklist_item& out, const service_health& health,
                  troubles::trouble_subject subject, connections::service service,
                  bool is_connected) {
  const auto connection = health.services.of(service);
  const auto& check = connection.last_check;
  add_failed_check(out, is_connected ? check : connection.refused_entry);
  if (check && check->passed && check->at > health.probed_after) return;
  const auto record = health.probes.of(subject);
  for (const auto& one : record.failures)
    if (one.probe != troubles::probe_kind::labels)
      out.fails(record.changed_at, one.failure.value_or(""));
}

checklist_item mail_item(const options& set, const service_health& health) {
  constexpr auto subject = troubles::trouble_subject::mail;
  constexpr auto service = connections::service::mail;
  checklist_item out{checklist_subject::mail};
  out.lacks_if(set.mail_url->empty(), "no_mail_server");
  out.lacks_if(set.mail_from->ends_with(".example"), "example_sender");
  out.lacks_if(set.messaging_site_url->empty(), "no_site_url");
  add_failures(out, health, subject, service, !set.mail_url->empty());
  out.lacks_if(out.missing.empty() && !health.has_worked(subject, service), "no_mail_yet");
  return out;
}

/// The end of a trial removes its orders, so each one was paid in the market's present mode.
task<result<bool>> has_taken_payment(const request_context& context) {
  for (const auto group : std::array{staff_list::new_orders_group, staff_list::all_group}) {
    scan newest{.index = staff_list::index_of(staff_list::subject::orders, group), .limit = 20};
    CO_TRY(rows, co_await context.read_rows(std::move(newest)));
    for (const auto& row : rows) {
      CO_TRY(sold, decode_packed<staff_list::entry>(row.value));
      if (std::ranges::count(sold.marks, "imported") == 0) co_return true;
    }
  }
  if (!context.services().settings()->document().extras) co_return false;
  scan paid{.index = std::string{extra::paid_index}, .limit = 1};
  CO_TRY(bought, co_await context.read_rows(std::move(paid)));
  co_return !bought.empty();
}

bool takes_payments(const market::active_settings& settings) {
  return settings.has_checkout() || extras::settings_in(&settings) != nullptr;
}

task<result<checklist_item>> payments_item(const request_context& context,
                                           const service_health& health) {
  const auto& shared = context.services();
  const auto settings = shared.settings();
  const auto mode = payment_mode_of(shared.current());
  checklist_item out{checklist_subject::payments};
  if (mode.is_none() || !takes_payments(*settings)) {
    out.status = checklist_status::not_needed;
    out.lacks_if(market::active_settings{settings->document(), 0}.has_checkout(), "no_provider");
    co_return out;
  }
  constexpr auto service = connections::service::stripe;
  const bool has_live_keys = mode.is_live() || health.services.of(service).saved.has_value();
  out.lacks_if(mode.is_sandbox(), "sandbox_payments");
  out.lacks_if(!mode.is_sandbox() && !mode.is_live(), "test_keys");
  out.lacks_if(!mode.is_live() && has_live_keys, "trial_not_ended");
  out.lacks_if(!mode.is_sandbox() && !payment_keys_of(shared.current()).has_form_key,
               "no_card_form");
  add_failures(out, health, troubles::trouble_subject::payments, service, has_live_keys);
  const auto test = health.services.of(connections::service::stripe_test);
  if (!has_live_keys)
    add_failed_check(out, test.refused_entry ? test.refused_entry : test.last_check);
  if (mode.is_sandbox()) co_return out;
  CO_TRY(is_proved, co_await has_taken_payment(context));
  out.lacks_if(!is_proved, "no_payment_yet");
  co_return out;
}

checklist_item labels_item(const gateway_services& shared, const service_health& health) {
  constexpr auto subject = troubles::trouble_subject::labels;
  constexpr auto service = connections::service::sendcloud;
  const auto carrier = carrier_of(shared.current());
  const bool is_connected = carrier == "sendcloud" || health.services.of(service).saved.has_value();
  checklist_item out{checklist_subject::labels};
  if ((carrier == "none" && !is_connected) || !shared.settings()->has_checkout()) {
    out.status = checklist_status::not_needed;
    return out;
  }
  out.lacks_if(!is_connected, "sandbox_labels");
  add_failures(out, health, subject, service, is_connected);
  out.lacks_if(out.missing.empty() && !health.has_worked(subject, service), "not_checked");
  return out;
}

task<checklist_item> backups_item(const gateway_services& shared, const service_health& health) {
  checklist_item out{checklist_subject::backups};
  if (shared.current().backup_location->empty()) {
    out.lacks_if(true, "no_backup_location");
    add_failed_check(out, health.services.of(connections::service::backups).refused_entry);
    co_return out;
  }
  out.lacks_if(is_live_default(shared.current().backup_location), "local_backups");
  backup_state found;
  const auto read = [&] { found = shared.ports.read_backups(); };
  co_await shared.verify_thread->run(read);
  if (found.failure) out.fails(found.failure->at, found.failure->detail);
  else out.lacks_if(found.backups.empty(), "no_backup_yet");
  if (!found.rehearsal && !found.backups.empty()) out.unproved = {"not_restored_yet"};
  const auto record = health.services.of(connections::service::backups);
  if (record.awaits_sheet()) out.unproved.emplace_back("no_recovery_sheet");
  if (found.rehearsal && found.rehearsal->outcome != rehearsal_outcome::passed)
    out.fails(found.rehearsal->at, found.rehearsal->detail, "not_restored");
  co_return out;
}

// -- security -------------------------------------------------------------------------------------

security_item open_security_item(security_subject item, std::string missing) {
  return {.item = item, .status = checklist_status::open, .missing = {std::move(missing)}};
}

/// The proof is this request. A call of the node to itself would not show what visitors can reach.
security_item https_item(const options& set, const http_request& request) {
  const auto site = lowercased(*set.messaging_site_url) + '/';
  if (!site.starts_with("https://")) return open_security_item(security_subject::https, "no_https");
  const auto used = "https://" + lowercased(request.field("host").value_or("")) + '/';
  if (request.uses_tls && site.starts_with(used)) return {.item = security_subject::https};
  return open_security_item(security_subject::https, "https_not_seen");
}

security_item second_factor_item(const user::credentials& caller) {
  if (user::has_second_factor(caller.sign_in)) return {.item = security_subject::second_factor};
  return open_security_item(security_subject::second_factor, "no_own_factor");
}

// -- settings -------------------------------------------------------------------------------------

checklist_item legal_pages_item(const legal_pages::view& published) {
  checklist_item out{checklist_subject::legal_pages};
  for (const auto page : enum_values<legal_pages::page>)
    out.lacks_if(legal_pages::find_summary(published.data, page).revision == 0, name_of(page));
  return out;
}

checklist_item duties_item(const market::active_settings& settings) {
  checklist_item out{checklist_subject::duties};
  if (!market::trades_in_eu(settings.document())) {
    out.status = checklist_status::not_needed;
    return out;
  }
  const auto& duties = settings.duties();
  out.lacks_if(!duties.seller_kinds.on && settings.has_checkout(), "seller_kinds");
  out.lacks_if(!duties.notices.on, "notices");
  out.lacks_if(!duties.seller_report.on && settings.has_checkout(), "seller_report");
  out.lacks_if(!duties.keeps_vat_records() && settings.has_checkout(), "vat_records");
  const auto& invoices = duties.invoices;
  out.lacks_if(!invoices.on && !invoices.declined.value_or(false) && takes_payments(settings),
               "invoices");
  out.lacks_if(invoices.on && invoices.vat_number &&
                   market::is_malformed_vat_number(invoices.vat_number->value),
               "vat_number");
  return out;
}

std::vector<std::string> find_recommendations(const gateway_services& shared,
                                              const market::active_settings& settings) {
  const auto& set = shared.current();
  std::vector<std::string> codes;
  const bool is_live = payment_mode_of(set).is_live();
  const auto& safeguards = settings.safeguards();
  if (!safeguards.staff_second_factor) codes.emplace_back("no_second_factor");
  if (is_live && settings.has_checkout() && !order_terms_in_force(shared).first_sales)
    codes.emplace_back("no_first_sales_hold");
  if (!find_plain_urls(set).empty() && std::ranges::count(*set.allow_unsafe, "plain_urls") == 0)
    codes.emplace_back("plain_urls");
  if (is_live && !find_unsafe_settings(set).empty()) codes.emplace_back("unsafe_options");
  return codes;
}

handler_result read_checklist(request_context& context) {
  const auto& shared = context.services();
  const auto pages_id = legal_pages::market_pages_id(context.parts());
  CO_TRY(pages, co_await context.call(pages_id, legal_pages::read{}));
  CO_TRY(caller, co_await fetch_credentials(context, context.user()));
  CO_TRY(health, co_await read_service_health(context));
  CO_TRY(payments, co_await payments_item(context, health));
  const auto backups = co_await backups_item(shared, health);
  const auto& set = shared.current();
  const auto settings = shared.settings();
  checklist_item saved{checklist_subject::settings};
  saved.lacks_if(settings->revision() == 0, "not_saved");
  checklist shown{.data = {saved, legal_pages_item(pages), mail_item(set, health), payments,
                           backups, labels_item(shared, health), duties_item(*settings)},
                  .recommended = find_recommendations(shared, *settings),
                  .security = {https_item(set, context.request), second_factor_item(caller)},
                  .is_trial = payment_mode_of(set).is_trial()};
  co_return json_response(200, std::move(shown));
}

}  // namespace

route checklist_route() {
  return {
      .at = {http_method::get, "/v1/admin/market/checklist"},
      .summary = "Lists what the market lacks to go live.",
      .description =
          "An item about a service is done when the service has worked, and has its latest "
          "`failure` while it does not. Backups without a rehearsal or a confirmed recovery sheet "
          "are "
          "`done`, with a code in `unproved`. `security` tells whether this request has used HTTPS "
          "at the market's address, and whether you have a second factor. `recommended` has "
          "the codes of protections that are off; no item is open because of them.",
      .caller = access::administrator,
      .handler = read_checklist,
      .responses = {json_response_spec<checklist>()},
      .example_values = R"({"detail": "Connection refused", "unproved": []})"};
}

}  // namespace resalehub
