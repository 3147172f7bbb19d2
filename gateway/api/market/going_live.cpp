// Routes for the first steps of a market: its first owner, and the checklist for going live.

#include "actors/accounts/user/user.hpp"
#include "actors/market/active_settings.hpp"
#include "actors/market/legal_pages.hpp"
#include "actors/market/market.hpp"
#include "actors/market/presets.hpp"
#include "cluster/node/node_settings.hpp"
#include "config/carrier_choice.hpp"
#include "config/payment_keys.hpp"
#include "config/stage.hpp"
#include "gateway/api/market/market_examples.hpp"
#include "gateway/api/market/setup_link.hpp"
#include "gateway/auth/signed_value.hpp"
#include "gateway/routing/route_templates.hpp"
#include "gateway/server/worker_pool.hpp"

namespace resalehub {
namespace {

// -- the first owner ------------------------------------------------------------------------------

constexpr milliseconds setup_link_lifetime = std::chrono::days{7};

struct setup_link {
  instant expires_at;
};
struct first_owner_body {
  signed_value_text token;
};
RESALEHUB_DESCRIBE(setup_link, expires_at)
RESALEHUB_DESCRIBE(first_owner_body, token)

/// The claim comes first, so that only one of two simultaneous callers gets the role. If the role
/// then fails, the same person can try again.
handler_result become_first_owner(request_context& context, const first_owner_body& body) {
  const auto& shared = context.services();
  CO_TRY_VOID(co_await check_setup_token(context, body.token.value));
  if (!context.caller)
    co_return problem{code::unauthenticated, "The link is valid. Sign up or sign in first."};
  const market::claim_ownership claim{context.user()};
  const auto id = market::derive_id(context.parts());
  CO_TRY_VOID(co_await context.call(context.gateway_request_to(id, claim)));
  if (shared.ports.entities.cluster_format() >= user::allow_enrolment::since_format) {
    const user::allow_enrolment enrolment{.session = context.caller->session, .link = {}};
    CO_TRY_VOID(co_await context.call(context.gateway_request_to(context.user(), enrolment)));
  }
  // The link proves access to the output of a node, which only an operator has.
  auto promotion = context.request_to(context.user(), user::set_roles{{staff_role::administrator}});
  promotion.by = operator_caller;
  CO_TRY_VOID(co_await context.call(std::move(promotion)));
  co_return no_content();
}

// -- the checklist --------------------------------------------------------------------------------

BOOST_DEFINE_ENUM_CLASS(checklist_subject, settings, legal_pages, mail, payments, backups, labels,
                        duties)
BOOST_DEFINE_ENUM_CLASS(checklist_status, done, open, not_needed)

struct checklist_item {
  checklist_subject item;
  checklist_status status = checklist_status::done;
  std::vector<std::string> missing = {};

  void lacks_if(bool is_missing, std::string_view name) {
    if (!is_missing) return;
    status = checklist_status::open;
    missing.emplace_back(name);
  }
};
struct checklist {
  std::vector<checklist_item> data;
  /// Apart from the items, so that advice does not stop a script that waits for all of them.
  std::vector<std::string> recommended = {};
};
RESALEHUB_DESCRIBE(checklist_item, item, status, missing)
RESALEHUB_DESCRIBE(checklist, data, recommended)

checklist_item legal_pages_item(const legal_pages::view& published) {
  checklist_item out{checklist_subject::legal_pages};
  for (const auto page : enum_values<legal_pages::page>)
    out.lacks_if(legal_pages::find_summary(published.data, page).revision == 0, name_of(page));
  return out;
}

checklist_item mail_item(const options& set) {
  checklist_item out{checklist_subject::mail};
  out.lacks_if(set.mail_url->empty(), "no_mail_server");
  out.lacks_if(set.mail_from->ends_with(".example"), "example_sender");
  out.lacks_if(set.messaging_site_url->empty(), "no_site_url");
  return out;
}

checklist_item payments_item(const options& set, const market::active_settings& settings) {
  checklist_item out{checklist_subject::payments};
  const auto mode = payment_mode_of(set);
  if (mode.is_none()) {
    out.status = checklist_status::not_needed;
    out.lacks_if(market::active_settings{settings.document(), 0}.has_checkout(), "no_provider");
  } else if (!settings.has_checkout()) {
    out.status = checklist_status::not_needed;
  } else {
    out.lacks_if(mode.is_sandbox(), "sandbox_payments");
    out.lacks_if(!mode.is_sandbox() && !mode.is_live(), "test_keys");
    out.lacks_if(!mode.is_sandbox() && !payment_keys_of(set).has_form_key, "no_card_form");
  }
  return out;
}

checklist_item labels_item(const options& set, const market::active_settings& settings) {
  checklist_item out{checklist_subject::labels};
  if (carrier_of(set) == "none" || !settings.has_checkout())
    out.status = checklist_status::not_needed;
  else out.lacks_if(carrier_of(set) == "sandbox", "sandbox_labels");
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
  return out;
}

std::vector<std::string> find_recommendations(const options& set,
                                              const market::active_settings& settings) {
  std::vector<std::string> codes;
  const auto& safeguards = settings.safeguards();
  if (!safeguards.on) codes.emplace_back("no_safeguards");
  if (!safeguards.on || !safeguards.staff_second_factor) codes.emplace_back("no_second_factor");
  if (payment_mode_of(set).is_live() && settings.has_checkout() &&
      set.payouts_first_sales_hold_ms->count() == 0)
    codes.emplace_back("no_first_sales_hold");
  if (!find_plain_urls(set).empty() && std::ranges::count(*set.allow_unsafe, "plain_urls") == 0)
    codes.emplace_back("plain_urls");
  return codes;
}

task<checklist_item> backups_item(const gateway_services& shared) {
  checklist_item out{checklist_subject::backups};
  out.lacks_if(shared.options.set->backup_location->empty(), "no_backup_location");
  const auto look = [&] { out.lacks_if(!shared.ports.has_backup(), "no_backup_yet"); };
  if (out.missing.empty()) co_await shared.verify_thread->run(look);
  co_return out;
}

handler_result read_checklist(request_context& context) {
  const auto& shared = context.services();
  const auto pages_id = legal_pages::market_pages_id(context.parts());
  CO_TRY(pages, co_await context.call(pages_id, legal_pages::read{}));
  const auto backups = co_await backups_item(shared);
  const auto settings = shared.settings();
  checklist_item saved{checklist_subject::settings};
  saved.lacks_if(settings->revision() == 0, "not_saved");
  co_return json_response(
      200, checklist{{saved, legal_pages_item(pages), mail_item(*shared.options.set),
                      payments_item(*shared.options.set, *settings), backups,
                      labels_item(*shared.options.set, *settings), duties_item(*settings)},
                     find_recommendations(*shared.options.set, *settings)});
}

}  // namespace

task<std::optional<problem>> check_setup_token(const request_context& context,
                                               std::string_view token) {
  const auto& shared = context.services();
  if (!read_signed_value<setup_link>(shared.keys, token, shared.now()))
    co_return problem{code::forbidden,
                      "This link is wrong or has expired. A node prints a new one when it starts."};
  scan any_staff{.index = std::string{user::staff_index}, .limit = 1};
  CO_TRY(staff, co_await context.read_rows(std::move(any_staff)));
  if (!staff.empty()) co_return problem{code::gone, "This market has an owner already."};
  co_return std::nullopt;
}

std::string make_setup_path(const secrets& keys, instant now) {
  return "/setup#" + sign_value(keys, setup_link{now + setup_link_lifetime});
}

api_resource going_live_routes() {
  return {.name = "Going live",
          .description = "The first owner of a market, and what is left to do before its launch.",
          .example_values = market_example_values,
          .routes = {
              {.at = {http_method::post, "/v1/market/owner"},
               .summary = "Makes you the first administrator.",
               .description = "`token` is the end of the link that a node prints while no account "
                              "has a role. It is valid once, and for seven days. A visitor gets "
                              "401 only for a valid one.",
               .caller = access::optional_sign_in,
               .handler = with_body<become_first_owner>,
               .problems = {code::unauthenticated, code::forbidden, code::gone,
                            code::invalid_transition},
               .is_owner_only = true},
              {.at = {http_method::get, "/v1/admin/market/checklist"},
               .summary = "Lists what the market lacks to go live.",
               .description =
                   "It is computed from the settings, the legal pages, the options of "
                   "the node that answers, and the location of the backups. `recommended` has the "
                   "codes of protections that are off; no item is open because of them.",
               .caller = access::administrator,
               .handler = read_checklist,
               .responses = {json_response_spec<checklist>()}},
          }};
}

}  // namespace resalehub
