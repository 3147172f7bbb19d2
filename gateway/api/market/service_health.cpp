#include "gateway/api/market/service_health.hpp"

#include "gateway/routing/route_templates.hpp"

namespace resalehub {
namespace {

struct trouble_view {
  std::string subject;
  std::string probe;
  instant since;
  std::string detail;
};
struct waiting_change_view {
  std::string service;
  instant due_at;
};
struct trouble_list {
  std::vector<trouble_view> data;
  std::vector<waiting_change_view> waiting_changes;
};
RESALEHUB_DESCRIBE(trouble_view, subject, probe, since, detail)
RESALEHUB_DESCRIBE(waiting_change_view, service, due_at)
RESALEHUB_DESCRIBE(trouble_list, data, waiting_changes)

handler_result list_troubles(request_context& context) {
  CO_TRY(health, co_await read_service_health(context));
  const bool sees_causes = context.rights.has_role(staff_role::administrator);
  trouble_list shown;
  for (const auto& record : health.probes.subjects) {
    if (!record.began_at) continue;
    for (const auto& one : record.failures)
      shown.data.push_back({.subject = std::string{name_of(record.subject)},
                            .probe = std::string{name_of(one.probe)},
                            .since = *record.began_at,
                            .detail = sees_causes ? one.failure.value_or("") : ""});
  }
  for (const auto& one : health.services.services)
    if (one.pending)
      shown.waiting_changes.push_back(
          {.service = std::string{name_of(one.service)}, .due_at = one.pending->due_at});
  co_return json_response(200, std::move(shown));
}

}  // namespace

bool service_health::has_worked(troubles::trouble_subject subject,
                                connections::service service) const {
  const auto check = services.of(service).last_check;
  return (check && check->passed) || probes.of(subject).has_worked;
}

task<result<service_health>> read_service_health(const request_context& context) {
  const auto& shared = context.services();
  service_health out{.probed_after = shared.now() - 2 * *shared.options.set->trouble_interval_ms};
  const auto parts = context.parts();
  CO_TRY(services, co_await context.call(connections::derive_id(parts), connections::read{}));
  CO_TRY(probes, co_await context.call(troubles::derive_id(parts), troubles::read{}));
  out.services = std::move(services);
  out.probes = std::move(probes);
  co_return out;
}

api_resource trouble_routes() {
  return {
      .name = "Troubles",
      .description = "What fails in the market, for the banners of staff.",
      .example_values = R"({
            "subject": "mail", "probe": "mail_server", "detail": "Connection refused",
            "service": "backups"
          })",
      .routes = {{.at = {http_method::get, "/v1/admin/market/troubles"},
                  .summary = "Lists what fails now, and the changes of services that wait.",
                  .description = "A failure is listed once it has lasted for "
                                 "`trouble.interval_ms`, and a sick node after at most 5 s. Only "
                                 "administrators get its `detail`.",
                  .caller = access::staff,
                  .handler = list_troubles,
                  .responses = {json_response_spec<trouble_list>()}}}};
}

}  // namespace resalehub
