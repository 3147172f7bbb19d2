#include "gateway/api/shared/change_report.hpp"

#include "actors/accounts/user/user.hpp"
#include "base/log.hpp"

namespace resalehub {

static task<std::optional<problem>> report_through_account(const request_context& context,
                                                           user_id account, user::alert_topic topic,
                                                           std::string detail) {
  const auto& shared = context.services();
  const user::report_change command{.topic = topic, .detail = std::move(detail)};
  // The request must not have the route's idempotency key, If-Match or entry in the audit log.
  auto request = request_to(account, command, gateway_caller, shared.deadline());
  const auto sent = co_await context.call(std::move(request));
  if (sent) co_return std::nullopt;
  log_event(log_level::error, "change_not_reported",
            {{"topic", name_of(topic)}, {"why", sent.problem().detail}});
  co_return sent.problem();
}

since_format<9, user_id> reporter_of(const request_context& context) {
  if (!context.row.is_for_staff()) return std::nullopt;
  return context.user();
}

task<std::optional<problem>> report_to_administrators(const request_context& context,
                                                      user::alert_topic topic, std::string detail) {
  if (!context.row.is_for_staff()) co_return std::nullopt;
  co_return co_await report_through_account(context, context.user(), topic, std::move(detail));
}

task<std::optional<problem>> report_new_roles(const request_context& context, user_id account,
                                              const std::vector<staff_role>& roles) {
  if (!context.caller) co_return std::nullopt;
  std::string names;
  for (const auto role : enum_values<staff_role>)
    if (std::ranges::count(roles, role) > 0)
      names.append(names.empty() ? "" : ", ").append(name_of(role));
  if (names.empty()) names = "–";
  co_return co_await report_through_account(context, account, user::alert_topic::roles_changed,
                                            std::move(names));
}

}  // namespace resalehub
