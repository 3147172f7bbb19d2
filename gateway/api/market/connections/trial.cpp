// Routes that show what the end of a trial would remove, and that end it.

#include "actors/accounting/invoice_series.hpp"
#include "actors/entity/staff_list.hpp"
#include "actors/market/market.hpp"
#include "gateway/api/market/connections/connection_routes.hpp"
#include "gateway/api/market/trial_port.hpp"
#include "gateway/api/shared/change_report.hpp"
#include "gateway/routing/fresh_proof.hpp"
#include "gateway/routing/route_templates.hpp"
#include "gateway/server/worker_pool.hpp"

namespace resalehub {
namespace {

constexpr std::uint32_t trial_rows_counted_max = 1000;

BOOST_DEFINE_ENUM_CLASS(trial_target, live, test, none)

struct trial_choice {
  trial_target target;
  std::optional<trial_obstacle> obstacle;
};
struct trial_counts {
  std::uint32_t orders = 0;
  std::uint32_t payouts = 0;
  std::uint32_t coupons = 0;
  std::uint32_t invoices = 0;
};
struct trial_status {
  std::string payment_mode;
  std::vector<trial_choice> choices = {};
  trial_counts to_remove = {};
  std::optional<trial_end_failure> last_failure = {};
};
struct trial_end_body {
  trial_target target;
};
RESALEHUB_DESCRIBE(trial_choice, target, obstacle)
RESALEHUB_DESCRIBE(trial_counts, orders, payouts, coupons, invoices)
RESALEHUB_DESCRIBE(trial_status, payment_mode, choices, to_remove, last_failure)
RESALEHUB_DESCRIBE(trial_end_body, target)

payment_mode mode_of_target(trial_target target) {
  return {.provider = target == trial_target::none ? "none" : "stripe",
          .mode = std::string{name_of(target)}};
}

task<result<std::optional<trial_obstacle>>> find_cluster_obstacle(const request_context& context) {
  using enum trial_obstacle_reason;
  const auto& ports = context.services().ports;
  const auto view = ports.cluster->local_view();
  std::optional<trial_obstacle> found;
  if (view->is_money_paused())
    found = {unconfirmed_restore, "This market was restored, and that is not confirmed yet."};
  for (const auto& [name, is_connected] : view->connected)
    if (!is_connected) found = {node_missing, "The node " + name + " is not connected."};
  if (found || view->connected.empty()) co_return found;

  const auto& own_name = *context.services().options.set->node_name;
  const auto is_own = [&](const log_progress& log) {
    return view->names.contains(log.node) && view->names.at(log.node) == own_name;
  };
  std::vector<request_envelope> requests;
  for (keys::partition_number p = 0; p < ports.partitions.count(); ++p)
    requests.emplace_back(context.make_request({}, request_mode::progress, {})).partition = p;
  auto responses = co_await context.loop.entities->send_all(std::move(requests));
  for (auto& response : responses) {
    CO_TRY(group, unpack_answer<group_progress>(std::move(response)));
    if (std::ranges::none_of(group.logs, is_own))
      found = {partition_elsewhere, "The node " + own_name + " lacks a replica of a partition."};
  }
  co_return found;
}

/// Returns no choice for a market that takes real payments.
task<result<std::vector<trial_choice>>> list_trial_choices(const request_context& context) {
  const auto& shared = context.services();
  if (shared.ports.trial == nullptr) co_return no_resource_problem();
  const auto recorded = shared.ports.cluster->local_view()->market.payments;
  std::vector<trial_choice> choices;
  if (!recorded.is_trial() && !recorded.is_none()) co_return choices;
  CO_TRY(of_cluster, co_await find_cluster_obstacle(context));
  const auto ask_node = [&] {
    for (const auto target : enum_values<trial_target>) {
      const auto wanted = mode_of_target(target);
      if (!recorded.may_change_to(wanted)) continue;
      const auto of_node = shared.ports.trial->find_obstacle(wanted);
      choices.push_back({target, of_node ? of_node : of_cluster});
    }
  };
  co_await shared.verify_thread->run(ask_node);
  co_return choices;
}

bool is_imported_order_row(const listed_row& row) {
  const auto listed = unpack_trusted<staff_list::entry>(row.value, "a list's row can be read");
  return std::ranges::count(listed.marks, "imported") > 0;
}

task<result<trial_counts>> count_trial_trade(const request_context& context) {
  using namespace staff_list;
  trial_counts counts;
  const std::pair<std::string, std::uint32_t*> sources[] = {
      {index_of(subject::orders, all_group), &counts.orders},
      {index_of(subject::orders, new_orders_group), &counts.orders},
      {index_of(subject::payouts, all_group), &counts.payouts},
      {index_of(subject::coupons, all_group), &counts.coupons},
      {std::string{invoice_series::invoices_index}, &counts.invoices}};
  for (const auto& source : sources) {
    scan newest{.index = source.first, .limit = trial_rows_counted_max};
    CO_TRY(rows, co_await context.read_rows(std::move(newest)));
    if (source.second == &counts.orders) std::erase_if(rows, is_imported_order_row);
    *source.second = std::min<std::uint32_t>(*source.second + rows.size(), trial_rows_counted_max);
  }
  co_return counts;
}

handler_result read_trial(request_context& context) {
  const auto& ports = context.services().ports;
  CO_TRY(choices, co_await list_trial_choices(context));
  trial_status status{.payment_mode = ports.cluster->local_view()->market.payments.mode,
                      .choices = std::move(choices),
                      .last_failure = ports.trial->last_failure()};
  if (!status.choices.empty()) {
    CO_TRY(counts, co_await count_trial_trade(context));
    status.to_remove = counts;
  }
  co_return json_response(200, std::move(status));
}

handler_result end_trial(request_context& context, const trial_end_body& body) {
  CO_TRY_VOID(co_await check_fresh_second_factor(context));
  CO_TRY(choices, co_await list_trial_choices(context));
  if (choices.empty()) co_return problem{code::invalid_transition, "This market is live."};
  const auto chosen = std::ranges::find(choices, body.target, &trial_choice::target);
  if (chosen == choices.end())
    co_return problem{code::invalid_transition, "The market cannot change to this mode."};
  if (chosen->obstacle) co_return problem{code::invalid_transition, chosen->obstacle->detail};
  // The keys may have been revoked since they were saved, and there is no way back.
  if (body.target == trial_target::live) {
    CO_TRY(tried, co_await check_connected_service(context, connections::service::stripe));
    if (!tried.passed)
      co_return problem{code::invalid_transition,
                        tried.findings.front().subject + ": " + tried.findings.front().advice};
  }
  const std::string mode{name_of(body.target)};
  CO_TRY_VOID(co_await report_to_administrators(context, user::alert_topic::trial_ending, mode));

  const auto& ports = context.services().ports;
  auto note = context.request_to(market::derive_id(context.parts()), market::note_trial_end{});
  // The audit log has only commands that write something. This one writes its idempotency record.
  note.mode = request_mode::keyed;
  note.id = ports.entropy.random_request_id();
  CO_TRY_VOID(co_await context.call(std::move(note)));
  if (!ports.trial->begin(mode_of_target(body.target)))
    co_return problem{code::invalid_transition, "The trial is being ended already."};
  co_return json_response(202, body);
}

}  // namespace

api_resource trial_routes() {
  return {
      .name = "Trial",
      .description = "A market is in a trial while it pays through the sandbox or with test keys.",
      .example_values = R"({"payment_mode": "sandbox", "orders": 3, "payouts": 1, "coupons": 0,
                            "invoices": 0, "detail": "The node node-2 is not connected."})",
      .routes = {
          {.at = {http_method::get, "/v1/admin/market/trial"},
           .summary = "Shows how the trial can end, and what that removes.",
           .description =
               "`payment_mode` is `sandbox`, `test`, `live` or `none`. A live market "
               "has no `choices`, and one without payments only `live`. Each count ends at 1,000. "
               "`last_failure` is that of the node that answers.",
           .caller = access::administrator,
           .handler = read_trial,
           .responses = {json_response_spec<trial_status>()},
           .since_format = 8},
          {.at = {http_method::post, "/v1/admin/market/trial/end"},
           .summary = "Removes the trial's trade, and restarts all nodes in another payment mode.",
           .description = "It needs a fresh second factor. Afterwards, read the trial until it has "
                          "the new `payment_mode` or a new `last_failure`.",
           .caller = access::administrator,
           .handler = with_body<end_trial>,
           .responses = {json_response_spec<trial_end_body>(202, "The nodes restart now.")},
           .problems = {code::invalid_transition, code::second_factor_required},
           .is_owner_only = true,
           .since_format = 8},
      }};
}

}  // namespace resalehub
