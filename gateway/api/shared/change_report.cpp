#include "gateway/api/shared/change_report.hpp"

#include "actors/accounts/user/user.hpp"
#include "actors/market/active_settings.hpp"
#include "base/log.hpp"

namespace resalehub {

task<std::optional<problem>> report_to_administrators(const request_context& context,
                                                      user::alert_topic topic, std::string detail,
                                                      bool had_safeguards) {
  const auto& shared = context.services();
  if (!context.row.is_for_staff() || !(had_safeguards || shared.settings()->safeguards().on) ||
      shared.ports.entities.cluster_format() < user::report_change::since_format)
    co_return std::nullopt;
  const user::report_change command{.topic = topic, .detail = std::move(detail)};
  // The request must not have the route's idempotency key, If-Match or entry in the audit log.
  auto request = request_to(context.user(), command, gateway_caller, shared.deadline());
  const auto sent = co_await context.call(std::move(request));
  if (sent) co_return std::nullopt;
  log_event(log_level::error, "change_not_reported",
            {{"topic", name_of(topic)}, {"why", sent.problem().detail}});
  co_return sent.problem();
}

}  // namespace resalehub
