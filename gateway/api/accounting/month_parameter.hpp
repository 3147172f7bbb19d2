#pragma once
/// The query parameter that names the month of a statement or of invoices. Any thread.

#include "actors/accounting/months.hpp"
#include "gateway/routing/request_context.hpp"

namespace resalehub {

inline constexpr parameter_spec month_parameter{
    .name = "month",
    .description = "A month in UTC, such as 2026-01. The default is the current one."};

inline result<std::string> month_of_request(const request_context& context) {
  const auto given = context.query_parameters.text_value("month");
  if (!given) return accounting::month_of(context.services().now());
  if (!accounting::is_month(std::string{*given}))
    return parameter_problem("month", "Give the parameter month a value such as 2026-01.");
  return std::string{*given};
}

}  // namespace resalehub
