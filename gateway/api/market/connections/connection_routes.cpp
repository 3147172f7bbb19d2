// Routes with which administrators connect mail, Stripe, Sendcloud, buckets and sign-in.

#include "gateway/api/market/connections/connection_routes.hpp"
#include "actors/money/books.hpp"
#include "base/text.hpp"
#include "gateway/api/market/connections/service_connector.hpp"
#include "gateway/api/market/connections/service_options.hpp"
#include "gateway/api/market/service_health.hpp"
#include "gateway/api/shared/change_report.hpp"
#include "gateway/routing/fresh_proof.hpp"
#include "gateway/routing/route_templates.hpp"
#include "gateway/server/worker_pool.hpp"

namespace resalehub {
namespace {

BOOST_DEFINE_ENUM_CLASS(connection_status, absent, in_use, unused, key_missing, set_by_operator,
                        off_by_operator)

struct pending_connection {
  std::optional<connections::connection_label> next = {};
  instant due_at = {};
};
struct service_view {
  connections::service service = {};
  connection_status status = connection_status::absent;
  std::optional<connections::connection_label> saved = {};
  std::optional<pending_connection> pending = {};
  std::optional<connections::service_check> last_check = {};
  std::optional<connections::service_check> refused_entry = {};
  bool change_waits = false;
  bool is_removable = false;
  option_values choices = {};
};
struct service_list {
  std::vector<service_view> data = {};
  option_values locked_choices = {};
};
struct connection_outcome {
  connections::service_check check;
  bool waits = false;
  std::optional<resalehub::recovery_sheet> recovery_sheet = {};
};
struct recovery_key_body {
  text<1, 2000, text_form::paragraph> credentials_key;
};
struct sheet_body {
  text<6, 100, text_form::printable_ascii> secret_end;
};
RESALEHUB_DESCRIBE(sheet_body, secret_end)
RESALEHUB_DESCRIBE(pending_connection, next, due_at)
RESALEHUB_DESCRIBE(service_view, service, status, saved, pending, last_check, refused_entry,
                   change_waits, is_removable, choices)
RESALEHUB_DESCRIBE(service_list, data, locked_choices)
RESALEHUB_DESCRIBE(connection_outcome, check, waits, recovery_sheet)
RESALEHUB_DESCRIBE(recovery_key_body, credentials_key)

// -- reading --------------------------------------------------------------------------------------

/// These options are no credentials, and an operator can set one without locking its service.
std::vector<const any_option*> list_service_choices(const options& set) {
  return {&set.mail_from, &set.stripe_payment_methods, &set.payouts_countries, &set.oidc_name};
}

task<result<connection_facts>> load_connection_facts(const request_context& context) {
  const auto& shared = context.services();
  if (shared.ports.credentials == nullptr) co_return no_resource_problem();
  const auto id = connections::derive_id(context.parts());
  CO_TRY(stored, co_await context.call(id, connections::read{}));
  CO_TRY(author, co_await fetch_credentials(context, context.user()));
  co_return connection_facts{.shared = shared,
                             .stored = stored,
                             .payments = shared.ports.cluster->local_view()->market.payments,
                             .author = context.user(),
                             .author_email = author.email};
}

std::optional<option_values> open_saved_values(const connection_facts& facts,
                                               connections::service which) {
  const auto saved = facts.stored.of(which).saved;
  if (!saved || is_locked_by_operator(which, facts.shared.current())) return std::nullopt;
  return facts.shared.ports.credentials->keys().open(*saved);
}

connection_status status_of_service(const connection_facts& facts, connections::service which) {
  using enum connection_status;
  const auto& set = facts.shared.current();
  if (is_locked_by_operator(which, set))
    return is_turned_on(which, set) ? set_by_operator : off_by_operator;
  if (!facts.stored.of(which).saved) return absent;
  if (!open_saved_values(facts, which)) return key_missing;
  return suits_payment_mode(which, facts.payments) ? in_use : unused;
}

/// A market cannot work without its mail server, its payment provider and its pictures. With live
/// payments, it also keeps its backups.
bool is_service_removable(const connection_facts& facts, connections::service which) {
  using enum connections::service;
  const bool is_essential = which == mail || which == stripe || which == stripe_test ||
                            which == pictures || (which == backups && facts.payments.is_live());
  const bool is_used = suits_payment_mode(which, facts.payments) &&
                       !is_locked_by_operator(which, facts.shared.current());
  return facts.stored.of(which).saved && !(is_essential && is_used);
}

service_view view_of_service(const connection_facts& facts, connections::service which) {
  const auto record = facts.stored.of(which);
  service_view shown{.service = which,
                     .status = status_of_service(facts, which),
                     .last_check = record.last_check,
                     .refused_entry = record.refused_entry,
                     .change_waits = must_change_wait(record, facts.payments),
                     .is_removable = is_service_removable(facts, which)};
  if (record.saved) shown.saved = record.saved->label;
  if (record.pending) {
    shown.pending = pending_connection{.due_at = record.pending->due_at};
    if (record.pending->next) shown.pending->next = record.pending->next->label;
  }
  auto values = open_saved_values(facts, which).value_or(option_values{});
  for (const auto* one : list_service_choices(facts.shared.current()))
    shown.choices.insert(values.extract(std::string{one->name()}));
  for (const auto* name : {"mail.url", "backup.s3_region", "s3.region"})
    shown.choices.insert(values.extract(name));
  return shown;
}

handler_result list_services(request_context& context) {
  CO_TRY(facts, co_await load_connection_facts(context));
  service_list shown;
  for (const auto which : enum_values<connections::service>)
    shown.data.push_back(view_of_service(facts, which));
  for (const auto* one : list_service_choices(context.services().current()))
    if (is_set_by_operator(*one)) shown.locked_choices.emplace(one->name(), one->text());
  co_return json_response(200, std::move(shown));
}

// -- checking and changing ------------------------------------------------------------------------

result<connections::service> service_in_path(const request_context& context) {
  const auto which = enum_from_name<connections::service>(context.path_parameters.at(0));
  if (!which) return no_resource_problem();
  return *which;
}

/// A check may take longer than a request, so the deadline starts again after it.
task<std::optional<problem>> run_service_check(request_context& context,
                                               const std::function<void()>& work) {
  const bool has_run = co_await context.services().service_check_threads->run(work);
  context.deadline = context.services().deadline();
  if (has_run) co_return std::nullopt;
  co_return problem{code::overloaded, "Other checks are running. Try again in a minute."};
}

std::string name_service_for_mail(connections::service which) {
  switch (which) {
    using enum connections::service;
    case mail: return "SMTP";
    case stripe: return "Stripe";
    case stripe_test: return "Stripe (test)";
    case sendcloud: return "Sendcloud";
    case backups: return "Backups";
    case pictures: return "S3";
    case sign_in: break;
  }
  return "OpenID Connect";
}

/// The announcement comes first, so that a failure cannot leave a change that nobody knows of.
task<std::optional<problem>> announce_and_change(const request_context& context,
                                                 const connections::change& command) {
  const auto topic = command.waits ? user::alert_topic::connection_change_waits
                                   : user::alert_topic::connection_changed;
  const auto detail = name_service_for_mail(command.service) + ": " +
                      (command.next ? command.next->label.host : "–");
  CO_TRY_VOID(co_await report_to_administrators(context, topic, detail));
  CO_TRY_VOID(co_await context.call(connections::derive_id(context.parts()), command));
  co_return std::nullopt;
}

handler_result connect_entry(request_context& context, result<service_entry> entry) {
  CO_TRY_VOID(co_await check_fresh_second_factor(context));
  if (!entry) co_return entry.problem();
  if (is_locked_by_operator(entry->service, context.services().current()))
    co_return problem{code::invalid_transition, "The server's configuration sets this service."};
  CO_TRY(facts, co_await load_connection_facts(context));
  const auto books_id = books::derive_id(context.parts());
  CO_TRY(progress,
         co_await context.call(context.gateway_request_to(books_id, books::read_progress{})));
  facts.recorded_account = progress.account.value_or("");
  CO_TRY(health, co_await read_service_health(context));
  facts.mail_fails_since = health.probes.of(troubles::trouble_subject::mail).began_at;

  connection_attempt attempt;
  const std::function<void()> work = [&] {
    attempt = facts.shared.ports.connector->connect(facts, *entry);
  };
  CO_TRY_VOID(co_await run_service_check(context, work));
  if (attempt.change) {
    const auto refusal = co_await announce_and_change(context, *attempt.change);
    // After a time-out, either set of webhooks may be the one in force.
    const std::function<void()> clean_up = [&] { attempt.clean_up(!refusal); };
    if (attempt.clean_up && !(refusal && refusal->retryable()))
      (void)co_await run_service_check(context, clean_up);
    if (refusal) co_return *refusal;
  } else {
    const connections::record_check failure{.service = entry->service,
                                            .outcome = attempt.check,
                                            .is_of_entry = true};
    CO_TRY_VOID(co_await context.call(connections::derive_id(context.parts()), failure));
  }
  const connection_outcome outcome{.check = attempt.check,
                                   .waits = attempt.change && attempt.change->waits,
                                   .recovery_sheet = attempt.sheet};
  co_return json_response(200, outcome);
}

template <class Form>
handler_result connect_service(request_context& context, const Form& form) {
  return connect_entry(context, read_service_form(form, context.services().current()));
}

handler_result check_saved_service(request_context& context) {
  CO_TRY(which, service_in_path(context));
  CO_TRY(outcome, co_await check_connected_service(context, which));
  co_return json_response(200, outcome);
}

handler_result remove_service(request_context& context) {
  CO_TRY(which, service_in_path(context));
  CO_TRY_VOID(co_await check_fresh_second_factor(context));
  CO_TRY(facts, co_await load_connection_facts(context));
  const auto record = facts.stored.of(which);
  if (!record.saved) co_return problem{code::invalid_transition, "This service is not connected."};
  if (!is_service_removable(facts, which))
    co_return problem{code::invalid_transition, "The market cannot work without this service."};
  const connections::change removal{.service = which,
                                    .waits = must_change_wait(record, facts.payments),
                                    .replaces = record.saved->sealed};
  CO_TRY_VOID(co_await announce_and_change(context, removal));
  co_return no_content();
}

template <class Command>
handler_result end_pending_change(request_context& context) {
  CO_TRY(which, service_in_path(context));
  const Command command{which};
  co_return co_await context.relay(connections::derive_id(context.parts()), command);
}

result<done> add_recovered_keys(const connection_facts& facts, const std::string& typed) {
  auto digits = lowercased(typed);
  std::erase_if(digits, [](char c) { return c <= ' ' || c == '-'; });
  bool fits = false;
  for (std::size_t at = 0; at < digits.size(); at += credential_keys::key_digits) {
    const auto key = digits.substr(at, credential_keys::key_digits);
    const auto needs_key = [&](const connections::service_record& one) {
      return one.saved && one.saved->key_id == credential_keys::id_of(key);
    };
    if (std::ranges::none_of(facts.stored.services, needs_key)) continue;
    TRY_VOID(facts.shared.ports.credentials->add_key(key));
    fits = true;
  }
  if (!fits) return problem{code::validation_failed, "This key opens none of the services."};
  return done{};
}

handler_result enter_recovery_key(request_context& context, const recovery_key_body& body) {
  CO_TRY_VOID(co_await check_fresh_second_factor(context));
  CO_TRY(facts, co_await load_connection_facts(context));
  result<done> added = done{};
  const std::function<void()> work = [&] {
    added = add_recovered_keys(facts, body.credentials_key.value);
  };
  CO_TRY_VOID(co_await run_service_check(context, work));
  if (!added) co_return added.problem();
  co_return no_content();
}

handler_result confirm_recovery_sheet(request_context& context, const sheet_body& body) {
  CO_TRY(facts, co_await load_connection_facts(context));
  const auto record = facts.stored.of(connections::service::backups);
  const auto typed = lowercased(trimmed(body.secret_end.value, " '"));
  const auto is_typed = [&](const std::optional<connections::connection>& one) {
    auto values = one ? facts.shared.ports.credentials->keys().open(*one) : std::nullopt;
    // A confirmed sheet is left out, so that nobody can guess its secret here.
    return values && one->awaits_sheet && typed.size() >= 6 &&
           (*values)["backup.secret"].ends_with(typed);
  };
  if (!record.awaits_sheet()) co_return no_content();
  const auto named =
      is_typed(record.saved) || !record.pending ? record.saved : record.pending->next;
  if (!is_typed(named))
    co_return invalid_field("/secret_end", code::validation_failed,
                            "is not the end of the secret on the newest sheet");
  const connections::confirm_sheet command{named->sealed};
  co_return co_await context.relay(connections::derive_id(context.parts()), command);
}

// -- routes ---------------------------------------------------------------------------------------

route connection_route(route row) {
  row.caller = access::administrator;
  row.is_owner_only = true;
  row.since_format = std::max(row.since_format, connections::read::since_format);
  row.problems = {code::invalid_transition, code::second_factor_required};
  return row;
}

template <class Form>
route service_form_route(std::string_view path, std::string_view summary,
                         std::string_view description, std::uint32_t since_format = 0) {
  return connection_route(
      {.at = {http_method::put, path},
       .summary = summary,
       .description = description,
       .handler = with_body<connect_service<Form>>,
       .responses = {json_response_spec<connection_outcome>(
           200, "The result of the check. The values are saved only if it has passed.")},
       .since_format = since_format});
}

constexpr std::string_view connection_example_values = R"({
  "host": "smtp.example.org", "port": 587, "from": "shop@example.org", "user": "shop",
  "password": "correct horse battery", "account": "shop@example.org", "last_four": "tery",
  "publishable_key": "pk_test_51Hx", "secret_key": "sk_test_51Hx", "public_key": "3f1c9a",
  "payment_methods": ["card"], "countries": ["FR"], "url": "https://s3.example.org/backups",
  "key_id": "AKIA4X", "region": "eu-central-1", "name": "Example", "client_id": "shop",
  "issuer": "https://id.example.org", "client_secret": "c2VjcmV0", "credentials_key": "9f86d081",
  "secret_end": "0a08c3",
  "findings": [], "passed": true, "pending": null, "refused_entry": null, "recovery_sheet": null,
  "choices": {"mail.from": "shop@example.org"}, "locked_choices": {}
})";

}  // namespace

task<result<connections::service_check>> check_connected_service(request_context& context,
                                                                 connections::service which) {
  CO_TRY(facts, co_await load_connection_facts(context));
  const auto values = open_saved_values(facts, which).value_or(option_values{});
  if (values.empty() && status_of_service(facts, which) != connection_status::set_by_operator)
    co_return problem{code::invalid_transition, "This service is not connected."};
  connections::record_check command{.service = which};
  const std::function<void()> work = [&] {
    command.outcome = facts.shared.ports.connector->check(facts, which, values);
  };
  CO_TRY_VOID(co_await run_service_check(context, work));
  CO_TRY_VOID(co_await context.call(connections::derive_id(context.parts()), command));
  co_return command.outcome;
}

api_resource connection_routes() {
  return {
      .name = "Connected services",
      .description =
          "The market's outside services. Credentials cannot be read again. A change "
          "needs a second factor that was just proved. A removal or another destination "
          "waits 48 hours if `change_waits` is set.",
      .path_parameters = {{"service", "A `service` of the list, such as `mail`."}},
      .example_values = connection_example_values,
      .routes = {
          connection_route({.at = {http_method::get, "/v1/admin/market/connections"},
                            .summary = "Lists the services with their last checks.",
                            .description = "`choices` has saved options that are no credentials, "
                                           "and `locked_choices` those that the operator has set.",
                            .handler = list_services,
                            .responses = {json_response_spec<service_list>()}}),
          service_form_route<mail_form>(
              "/v1/admin/market/connections/mail", "Checks and saves the mail server.",
              "The port is 465, 587, 2465, 2525 or 2587. You get a test mail."),
          service_form_route<stripe_form>(
              "/v1/admin/market/connections/stripe", "Checks and saves the keys of Stripe.",
              "It creates the webhook endpoints. Test keys are saved as `stripe_test`. Without "
              "`secret_key`, the saved one stays."),
          service_form_route<sendcloud_form>(
              "/v1/admin/market/connections/sendcloud", "Checks and saves the keys of Sendcloud.",
              "They are used once payments are live. A webhook that leads to another shop stays, "
              "unless you set `replaces_webhook`."),
          service_form_route<backups_form>(
              "/v1/admin/market/connections/backups", "Checks and saves the bucket for backups.",
              "Another bucket or `new_sheet` makes a new secret, which only this response shows."),
          service_form_route<picture_bucket_form>(
              "/v1/admin/market/connections/pictures", "Checks and saves the bucket for pictures.",
              "Stored pictures move there in the background. Afterwards only its key can change.",
              9),
          service_form_route<sign_in_form>("/v1/admin/market/connections/sign_in",
                                           "Checks and saves the sign-in provider.",
                                           "It must support OpenID Connect."),
          connection_route(
              {.at = {http_method::post, "/v1/admin/market/connections/{service}/check"},
               .summary = "Checks a service that is saved or that the operator has set.",
               .handler = check_saved_service,
               .responses = {json_response_spec<connections::service_check>()}}),
          connection_route(
              {.at = {http_method::post, "/v1/admin/market/connections/{service}/remove"},
               .summary = "Disconnects a service.",
               .handler = remove_service}),
          connection_route(
              {.at = {http_method::post, "/v1/admin/market/connections/{service}/cancel"},
               .summary = "Cancels the change that waits.",
               .handler = end_pending_change<connections::cancel_change>}),
          connection_route({.at = {http_method::post, "/v1/admin/market/credentials-key"},
                            .summary = "Takes the key of the recovery sheet after a restore.",
                            .handler = with_body<enter_recovery_key>}),
          {.at = {http_method::post, "/v1/admin/market/recovery-sheet/confirm"},
           .summary = "Records that you keep the recovery sheet of the backups.",
           .description = "`secret_end` has at least the last six characters of its backup secret.",
           .caller = access::administrator,
           .handler = with_body<confirm_recovery_sheet>,
           .problems = {code::invalid_transition},
           .is_owner_only = true,
           .since_format = connections::confirm_sheet::since_format},
          admin_route({.at = {http_method::post, "/admin/connections/{service}/apply"},
                       .summary = "Puts the change that waits in force now.",
                       .handler = end_pending_change<connections::finish_change>,
                       .problems = {code::invalid_transition},
                       .since_format = connections::finish_change::since_format}),
      }};
}

}  // namespace resalehub
