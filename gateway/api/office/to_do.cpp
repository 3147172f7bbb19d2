#include "gateway/api/office/to_do.hpp"

#include <algorithm>

#include "actors/staff/to_do.hpp"
#include "actors/trade/order/order.hpp"
#include "base/log.hpp"
#include "gateway/routing/route_templates.hpp"

namespace resalehub::to_do {
namespace {

struct kind_count {
  work_kind kind;
  std::int64_t count;
};
struct list {
  std::vector<row> data = {};
  std::vector<kind_count> counts = {};
  bool has_more = false;
};
RESALEHUB_DESCRIBE(kind_count, kind, count)
RESALEHUB_DESCRIBE(list, data, counts, has_more)

rows_result read_rows_for(loop_state& loop, const access_rights& rights, steady_instant deadline) {
  const auto is_own = [&](work_kind kind) { return rights.has_role(handling_of(kind).role); };
  std::vector<row> rows;
  for (const auto& one : all_queues()) {
    if (std::ranges::none_of(one.kinds, is_own)) continue;
    CO_TRY(found, co_await one.read(loop, deadline));
    for (auto& each : found)
      if (is_own(each.work.kind)) rows.push_back(std::move(each));
  }
  co_return rows;
}

/// A fraud warning has no deadline, but its parcel may leave at any moment.
auto rank_of(const row& one) {
  const auto& work = one.work;
  const auto pace = handling_of(work.kind).pace;
  return std::tuple{work.kind != work_kind::fraud_warning, !work.due_at, work.due_at,
                    pace == mail_pace::own ? mail_pace::daily : pace, one.created_at};
}

task<result<done>> add_facts_of_orders(const request_context& context, std::vector<row>& rows) {
  std::vector<entity_id> ids;
  for (const auto& one : rows)
    if (one.work.order_id && one.title.empty()) ids.push_back(*one.work.order_id);
  CO_TRY(orders, co_await read_each<order::read>(context.loop, ids, context.deadline));
  for (auto& one : rows) {
    const auto sold =
        std::ranges::find(orders, one.work.order_id.value_or(order_id{}), &order::view::id);
    if (sold == orders.end()) continue;
    if (one.title.empty()) one.title = sold->lines.front().item.title;
    if (!one.person) one.person = sold->seller;
  }
  co_return done{};
}

handler_result get_list(request_context& context) {
  CO_TRY(rows, co_await read_rows_for(context.loop, context.rights, context.deadline));
  // A moderator may not decide on their own content, and must not learn that it was reported.
  std::erase_if(rows, [&](const row& one) {
    return handling_of(one.work.kind).role == staff_role::moderator && one.person &&
           one.person->id == context.user();
  });
  list shown;
  for (const auto kind : enum_values<work_kind>)
    if (const auto count = std::ranges::count(rows, kind, [](auto& one) { return one.work.kind; }))
      shown.counts.push_back({.kind = kind, .count = count});
  const auto& given = context.query_parameters;
  std::erase_if(rows, [kind = given.text_value("kind"),
                       id = given.text_value("subject_id")](auto& one) {
    return (kind && *kind != name_of(one.work.kind)) || (id && *id != to_text(one.work.subject_id));
  });
  std::ranges::stable_sort(rows, {}, rank_of);
  const auto limit = static_cast<std::size_t>(given.integer_value("limit").value());
  shown.has_more = rows.size() > limit;
  if (shown.has_more) rows.resize(limit);
  CO_TRY_VOID(co_await add_facts_of_orders(context, rows));
  shown.data = std::move(rows);
  co_return json_response(200, std::move(shown));
}

task<result<done>> try_to_report(loop_state& loop) {
  const auto& shared = loop.shared;
  const access_rights all{.roles = {staff_role::administrator}};
  CO_TRY(rows, co_await read_rows_for(loop, all, shared.deadline()));
  std::ranges::stable_sort(rows, {}, rank_of);
  report_rows report;
  for (const auto& one : rows) report.rows.push_back(one.work);
  const auto id = derive_id(shared.ports.entities.parts());
  CO_TRY_VOID(
      co_await loop.entities->call(request_to(id, report, gateway_caller, shared.deadline())));
  co_return done{};
}

std::string_view kind_choices() {
  static const auto choices = [] {
    std::string names;
    for (const auto kind : enum_values<work_kind>) names.append("|").append(name_of(kind));
    return names.substr(1);
  }();
  return choices;
}

}  // namespace

const std::vector<queue>& all_queues() {
  static const auto all = [] {
    std::vector<queue> joined;
    for (auto* const of_area :
         {money_queues, trade_queues, staff_queues, shipping_queues, membership_queues})
      std::ranges::move(of_area(), std::back_inserter(joined));
    return joined;
  }();
  return all;
}

task<void> report_list(loop_state& loop) {
  const auto reported = co_await try_to_report(loop);
  if (!reported) log_event(log_level::info, "to_do_not_read", {{"why", reported.problem().detail}});
}

}  // namespace resalehub::to_do

namespace resalehub {

api_resource to_do_routes() {
  return {.name = "To do",
          .description = "Everything that waits for staff, as far as your roles can do it.",
          .example_values = R"({
            "subject_id": "pay_VF413HFM8DKN4HV8VW6KXXS31Z5N3", "title": "City bicycle", "count": 1,
            "display_name": "Mara", "link": "/staff/payments/pay_VF413HFM8DKN4HV8VW6KXXS31Z5N3"
          })",
          .routes = {
              {.at = {http_method::get, "/v1/admin/to-do"},
               .summary = "Lists the work that waits, the most urgent first.",
               .description = "`counts` ignores the filters. The list has at most 500 "
                              "entities of each queue. `link` is a page of the shop.",
               .caller = access::staff,
               .parameters = {{.name = "kind",
                               .kind = parameter_kind::choice,
                               .description = "Only the rows of this kind.",
                               .choices = to_do::kind_choices()},
                              {.name = "subject_id", .description = "Only the rows about this id."},
                              limit_parameter},
               .handler = to_do::get_list,
               .responses = {json_response_spec<to_do::list>()},
               .since_format = 9}}};
}

}  // namespace resalehub
