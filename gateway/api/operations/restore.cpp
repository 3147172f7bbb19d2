// Routes that show and confirm a restore, and list what the providers have done since its backup.

#include "gateway/api/operations/restore.hpp"

#include <boost/asio/steady_timer.hpp>

#include "actors/accounting/billing.hpp"
#include "actors/accounts/user/user.hpp"
#include "actors/money/balance.hpp"
#include "actors/money/months.hpp"
#include "actors/money/payment.hpp"
#include "actors/trade/checkout/checkout.hpp"
#include "config/carrier_choice.hpp"
#include "config/payment_keys.hpp"
#include "gateway/api/market/connections/service_options.hpp"
#include "gateway/api/operations/founded_cluster.hpp"
#include "gateway/routing/entity_lists.hpp"
#include "gateway/routing/route_templates.hpp"
#include "gateway/server/worker_pool.hpp"

namespace resalehub {
namespace {

constexpr milliseconds reconciliation_poll_interval{100};
constexpr int reconciliation_polls_max = 50;

task<result<restore_record>> read_restore_record(request_context& context) {
  CO_TRY(record, co_await read_founded_cluster(context));
  if (!record.restore) co_return problem{code::invalid_transition, "This market was not restored."};
  co_return *record.restore;
}

auto send_restore_command(request_context& context, const controller::command& command) {
  return context.send(
      context.make_request(controller_id(), request_mode::command, packed(command)));
}

handler_result read_restore(request_context& context) {
  CO_TRY(record, co_await read_founded_cluster(context));
  restore_status status{.moment = {}, .restored_at = {}, .money_paused = false};
  if (const auto& restore = record.restore)
    status = {.moment = restore->moment,
              .restored_at = restore->restored_at,
              .money_paused = restore->is_money_paused(),
              .is_copy = is_copy(restore)};
  co_return json_response(200, status);
}

/// A carrier that the owner has connected counts before the key of its credentials is entered.
controller::confirm_restore make_restore_confirmation(const gateway_services& services,
                                                      const connections::state& connected) {
  const auto& set = services.current();
  constexpr auto carrier = connections::service::sendcloud;
  const bool awaits_carrier =
      connected.of(carrier).saved && !is_locked_by_operator(carrier, set) &&
      suits_payment_mode(carrier, services.ports.cluster->local_view()->market.payments);
  const reconciliation::providers outside{
      .has_payments = payment_keys_of(set).is_provider,
      .has_carrier = carrier_of(set) == "sendcloud" || awaits_carrier};
  if (outside == reconciliation::providers{}) return {};
  return {.providers = outside};
}

handler_result confirm_restore(request_context& context) {
  CO_TRY(record, co_await read_founded_cluster(context));
  boost::asio::steady_timer timer{context.loop.executor};
  // A node that has just founded its cluster learns the data format with the next roster.
  for (int polls = 0; context.services().ports.entities.cluster_format() < record.format; ++polls) {
    if (polls == reconciliation_polls_max)
      co_return problem{code::shard_unavailable, "The cluster is still starting."};
    timer.expires_after(reconciliation_poll_interval);
    co_await timer.async_wait(boost::asio::use_awaitable_t<loop_executor>{});
  }
  CO_TRY(connected,
         co_await context.call(connections::derive_id(context.parts()), connections::read{}));
  const controller::command confirmation = make_restore_confirmation(context.services(), connected);
  CO_TRY_VOID(co_await send_restore_command(context, confirmation));
  for (int polls = 0; polls < reconciliation_polls_max; ++polls) {
    CO_TRY(restore, co_await read_restore_record(context));
    if (!restore.is_reconciling) break;
    timer.expires_after(reconciliation_poll_interval);
    co_await timer.async_wait(boost::asio::use_awaitable_t<loop_executor>{});
  }
  co_return co_await read_restore(context);
}

handler_result release_restored_money(request_context& context) {
  CO_TRY(restore, co_await read_restore_record(context));
  if (!restore.is_confirmed)
    co_return problem{code::invalid_transition, "Confirm the restore first."};
  const controller::command release = reconciliation::release_money{restore.restored_at};
  CO_TRY_VOID(co_await send_restore_command(context, release));
  co_return co_await read_restore(context);
}

/// Returns the months that were not invoiced in the backup, and have ended by `until`.
std::vector<std::string> find_months_at_risk(const billing::view& invoices, instant moment,
                                             instant until) {
  std::set<std::string> months;
  for (const auto& one : invoices.months)
    if (one.closed_at.value_or(until) > moment && accounting::end_of(one.month) <= until)
      months.insert(one.month);
  for (auto month = accounting::month_of(moment);
       invoices.is_on && accounting::end_of(month) <= until; month = accounting::month_after(month))
    months.insert(month);
  return {months.begin(), months.end()};
}

handler_result read_restore_details(request_context& context) {
  const auto& services = context.services();
  CO_TRY(restore, co_await read_restore_record(context));
  const billing::read read;
  CO_TRY(invoices, co_await context.call(billing::derive_id(context.parts()), read));
  const auto replaced_at = restore.is_confirmed ? restore.restored_at : services.now();
  restore_details shown{
      .is_reconciling = restore.is_reconciling.has_value(),
      .invoice_months = find_months_at_risk(invoices, restore.moment, replaced_at)};
  backup_state location;
  const std::function<void()> look = [&] { location = services.ports.read_backups(); };
  if (is_copy(restore)) co_await services.verify_thread->run(look);
  if (!location.backups.empty() && location.backups.back().moment > restore.restored_at)
    shown.original_seen_at = location.backups.back().moment;
  co_return json_response(200, shown);
}

task<result<restore_finding>> show_lost_charge(request_context& context,
                                               reconciliation::finding found) {
  CO_TRY(paid, co_await context.call(payment_id{found.subject_id.value()}, payment::read{}));
  auto read = context.request_to(paid.checkout_id, checkout::read{});
  read.by = found.person_id.value_or(user_id{});
  const auto bought = co_await context.call(std::move(read));
  const bool is_undecided =
      std::ranges::count(paid.attention, payment::attention_reason::order_lost) > 0;
  const bool is_returned =
      paid.refunded.amount + paid.charged_back.amount >= paid.captured.amount ||
      std::ranges::any_of(paid.refunds,
                          [](const auto& one) { return one.reason == "late_payment"; });
  if (paid.captured.amount == 0) found.detail = "The money has not arrived.";
  else if (paid.status == payment::phase::charged_back)
    found.detail = "The refund or the earnings wait for an open chargeback.";
  else if (!is_undecided) found.detail = is_returned ? "The buyer gets it back." : "It is kept.";
  else if (bought && bought->status == checkout::phase::completed)
    found.detail = "Refund it: the buyer has paid this checkout again.";
  else if (found.sales.empty())
    found.detail = "It names no seller. If you keep it, pay the seller yourself.";
  co_return restore_finding{.found = std::move(found), .needs_person = is_undecided};
}

/// Shows the debt as it is now, while there is one.
task<result<restore_finding>> show_overpaid_seller(request_context& context,
                                                   reconciliation::finding found) {
  auto read = context.request_to(balance_id{found.subject_id.value()}, balance::read{});
  read.by = staff_caller;
  CO_TRY(sums, co_await context.call(std::move(read)));
  auto& overpaid = found.amount.value();
  std::int64_t debt = 0;
  for (const auto& one : sums.balances)
    if (one.available.currency == overpaid.currency) debt = -one.available.amount;
  if (debt > 0) overpaid.amount = debt;
  co_return restore_finding{.found = std::move(found), .needs_person = debt > 0};
}

/// Returns nothing if the restore has lost the account.
task<result<std::optional<std::string>>> read_restored_email(request_context& context,
                                                             user_id person) {
  const auto account = co_await context.call(person, user::read_as_staff{});
  if (account) co_return std::optional{account->profile.email.value};
  if (account.problem().code != code::not_found) co_return account.problem();
  co_return std::optional<std::string>{};
}

task<result<restore_finding>> show_finding(request_context& context, const listed_row& row) {
  const auto found =
      unpack_trusted<reconciliation::finding>(row.value, "a stored finding can be read");
  result<restore_finding> shown =
      restore_finding{.found = found, .needs_person = needs_person(found.kind)};
  if (found.kind == reconciliation::finding_kind::charge_without_order)
    shown = co_await show_lost_charge(context, found);
  if (found.kind == reconciliation::finding_kind::seller_overpaid)
    shown = co_await show_overpaid_seller(context, found);
  if (!shown || !shown->needs_person || !found.person_id) co_return shown;
  CO_TRY(email, co_await read_restored_email(context, *found.person_id));
  shown->email = email;
  for (const auto& sale : found.sales) {
    CO_TRY(of_seller, co_await read_restored_email(context, sale.seller));
    shown->seller_emails.push_back(of_seller.value_or(""));
  }
  co_return shown;
}

handler_result list_restore_findings(request_context& context) {
  CO_TRY(record, co_await read_founded_cluster(context));
  const auto id = reconciliation::derive_id(record.restore.value_or(restore_record{}).restored_at);
  const list_query rows{.index = reconciliation::findings_index(id), .slot = id.slot};
  CO_TRY(page, co_await read_index_page(context, rows));
  std::vector<document_ptr> items;
  for (const auto& row : page.rows) {
    CO_TRY(shown, co_await show_finding(context, row));
    items.push_back(to_document(std::move(shown)));
  }
  co_return list_response(context, std::move(items), page.last_key);
}

}  // namespace

void add_restore_routes(api_resource& backups) {
  using enum http_method;
  backups.routes.insert(
      backups.routes.end(),
      {admin_route({.at = {get, "/admin/restore"},
                    .summary = "Shows the restore from which this cluster has started.",
                    .handler = read_restore,
                    .responses = {json_response_spec<restore_status>()}}),
       admin_route({.at = {get, "/admin/restore/details"},
                    .summary = "Shows the progress and the risks of a restore.",
                    .handler = read_restore_details,
                    .responses = {json_response_spec<restore_details>()},
                    .problems = {code::invalid_transition},
                    .example_values = R"({"invoice_months": ["2026-01"]})"}),
       admin_route({.at = {post, "/admin/restore/confirm"},
                    .summary = "Confirms that a restored market replaces the original.",
                    .description =
                        "The market takes over the backup location, and books what its providers "
                        "have done since the backup. `money_paused` stays true until then; the "
                        "response waits up to five seconds for that.",
                    .handler = confirm_restore,
                    .responses = {json_response_spec<restore_status>()},
                    .problems = {code::invalid_transition}}),
       admin_route({.at = {post, "/admin/restore/release"},
                    .summary = "Lets money move although a provider has not answered yet.",
                    .handler = release_restored_money,
                    .responses = {json_response_spec<restore_status>()},
                    .problems = {code::invalid_transition},
                    .since_format = 9}),
       admin_route(list_route<restore_finding>(
           {.at = {get, "/admin/restore/findings"},
            .summary = "Lists what the confirmation has booked, after what needs a person.",
            .handler = list_restore_findings,
            .example_values =
                R"({"kind": "charge_without_order", "provider_ref": "pi_3Nq", "detail": "",
                                  "sales": [], "seller_emails": [],
                                  "subject_id": "pay_VF413HFM8DKN4HV8VW6KXXS31Z5N3"})"}))});
}

}  // namespace resalehub
