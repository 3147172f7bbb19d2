#include "gateway/api/office/overview.hpp"

#include "actors/market/active_settings.hpp"
#include "actors/money/balance.hpp"
#include "actors/money/payment.hpp"
#include "actors/money/payout.hpp"
#include "actors/staff/approval.hpp"
#include "actors/staff/moderation_case.hpp"
#include "actors/staff/restriction.hpp"
#include "actors/staff/support_ticket.hpp"
#include "actors/trade/dispute/dispute.hpp"
#include "gateway/api/office/overview_sums.hpp"
#include "gateway/api/shared/partition_scans.hpp"
#include "gateway/routing/route_templates.hpp"

namespace resalehub {
namespace {

// -- figures --------------------------------------------------------------------------------------

constexpr std::int64_t overview_buckets_max = 62;
/// Two periods of the most months must fit between 1970 and this day.
constexpr std::string_view overview_day_min = "1990-01-01";
constexpr std::string_view overview_day_max = "9998-12-31";

result<day_number> last_day_of_overview(const request_context& context) {
  const auto text = context.query_parameters.text_value("until");
  if (!text) return day_number_of(context.services().now());
  const auto start = from_rfc3339(std::string{*text} + "T00:00:00Z");
  if (!start || *text < overview_day_min || *text > overview_day_max)
    return parameter_problem("until", "until must be a day from 1990 on, such as 2026-01-31.");
  return day_number_of(*start);
}

result<std::optional<currency>> currency_of_overview(const request_context& context) {
  const auto text = context.query_parameters.text_value("currency");
  const auto unit = text ? currency::from_stored_text(*text) : std::nullopt;
  if (text && !unit) return parameter_problem("currency", "currency must be a code such as EUR.");
  return unit;
}

/// Each page continues after the last key of the one before, so the range limits the rounds.
task<result<done>> read_overview_totals(request_context& context, overview::bucket_sums& sums) {
  const scan range{.index = std::string{totals_index},
                   .from = sums.first_key(),
                   .to = sums.end_key(),
                   .limit = 1000};
  auto unfinished = scans_of_all_partitions(context, range);
  while (!unfinished.empty()) {
    auto scans = std::exchange(unfinished, {});
    auto pages = co_await context.loop.entities->scan_all(scans);
    for (std::size_t n = 0; n < pages.size(); ++n) {
      CO_TRY(rows, std::move(pages[n]));
      for (const auto& row : rows)
        sums.add(row.key, unpack_trusted<figure_sums>(row.value, "totals can be read"));
      if (rows.empty()) continue;
      scans[n].from = rows.back().key + '\0';
      unfinished.push_back(std::move(scans[n]));
    }
  }
  co_return done{};
}

handler_result get_overview(request_context& context) {
  const auto& given = context.query_parameters;
  const auto by = *enum_from_name<overview::bucket_length>(*given.text_value("by"));
  const auto count =
      given.integer_value("count").value_or(by == overview::bucket_length::day ? 30 : 12);
  CO_TRY(until, last_day_of_overview(context));
  CO_TRY(unit, currency_of_overview(context));
  overview::bucket_sums sums{by, until, static_cast<std::size_t>(count)};
  CO_TRY_VOID(co_await read_overview_totals(context, sums));
  co_return json_response(200,
                          sums.make_view(unit, context.services().settings()->document().currency));
}

// -- filling in -----------------------------------------------------------------------------------

struct fill_progress {
  bool is_complete;
  std::int64_t percent;
  bool awaits_upgrade;
};
RESALEHUB_DESCRIBE(fill_progress, is_complete, percent, awaits_upgrade)

task<result<fill_progress>> read_fill_progress(const request_context& context) {
  // The gate of a retired format opens just after the start, and then there is more to fill in.
  if (context.services().ports.entities.cluster_format() < oldest_written_format)
    co_return fill_progress{.is_complete = false, .percent = 0, .awaits_upgrade = true};
  CO_TRY(unfilled, co_await count_unfilled_slots(context));
  const auto filled = std::max<std::int64_t>(slots_max - unfilled, 0);
  co_return fill_progress{.is_complete = unfilled == 0,
                          .percent = filled * 100 / slots_max,
                          .awaits_upgrade = false};
}

handler_result get_fill_progress(request_context& context) {
  CO_TRY(progress, co_await read_fill_progress(context));
  co_return json_response(200, progress);
}

// -- attention ------------------------------------------------------------------------------------

constexpr std::uint32_t attention_count_max = 100;

struct attention_counts {
  std::uint64_t disputes = 0;
  std::uint64_t cases = 0;
  std::uint64_t appeals = 0;
  std::uint64_t tickets = 0;
  std::uint64_t approvals = 0;
  std::uint64_t payouts = 0;
  std::uint64_t payments = 0;
  std::uint64_t debts = 0;
  std::uint64_t count_max = attention_count_max;
};
RESALEHUB_DESCRIBE(attention_counts, disputes, cases, appeals, tickets, approvals, payouts,
                   payments, debts, count_max)

struct attention_queue {
  std::uint64_t attention_counts::*count;
  std::string index;
};

std::vector<attention_queue> attention_queues() {
  return {{&attention_counts::disputes, std::string{dispute::review_index}},
          {&attention_counts::cases, std::string{moderation_case::queue_index}},
          {&attention_counts::appeals, std::string{restriction::appeals_index}},
          {&attention_counts::tickets, support_ticket::desk_index(support_ticket::phase::open)},
          {&attention_counts::approvals, std::string{approval::pending_index}},
          {&attention_counts::payouts, std::string{payout::stuck_index}},
          {&attention_counts::payments, std::string{payment::attention_index}},
          {&attention_counts::debts, std::string{balance::debts_index}}};
}

handler_result get_attention_counts(request_context& context) {
  const auto queues = attention_queues();
  std::vector<scan> scans;
  scans.reserve(queues.size());
  for (const auto& one : queues)
    scans.push_back({.index = one.index,
                     .limit = attention_count_max,
                     .deadline = context.deadline,
                     .skips_chat = true});
  auto pages = co_await context.loop.entities->scan_all(std::move(scans));
  attention_counts counts;
  for (std::size_t n = 0; n < pages.size(); ++n) {
    CO_TRY(rows, std::move(pages[n]));
    counts.*queues[n].count = rows.size();
  }
  co_return json_response(200, counts);
}

// -- routes ---------------------------------------------------------------------------------------

route overview_route(std::string_view pattern) {
  return {
      .at = {http_method::get, pattern},
      .summary = "Returns the market's figures for a period and for the period before it.",
      .description =
          "Days are those of UTC. An order counts with its fees, refunds and disputes on "
          "the day on which it was placed, and a listing on the day of its creation.",
      .caller = access::administrator,
      .parameters = {{.name = "by",
                      .kind = parameter_kind::choice,
                      .description = "The length of a bucket. Weeks begin on Monday.",
                      .choices = "day|week|month",
                      .default_value = "day"},
                     {.name = "count",
                      .kind = parameter_kind::integer,
                      .description = "Buckets in a period. The default is 30 days, or else 12.",
                      .low = 1,
                      .high = overview_buckets_max},
                     {.name = "until",
                      .description =
                          "A day in the last bucket, such as 2026-01-31. The default is today."},
                     {.name = "currency",
                      .description = "Only orders in this currency count. The default is the one "
                                     "with the most orders."}},
      .handler = get_overview,
      .responses = {json_response_spec<overview::view>()}};
}

route attention_route(std::string_view pattern) {
  return {.at = {http_method::get, pattern},
          .summary = "Counts what waits for staff.",
          .description = "Each count stops at `count_max`.",
          .caller = access::administrator,
          .handler = get_attention_counts,
          .responses = {json_response_spec<attention_counts>()}};
}

route fill_progress_route(std::string_view pattern) {
  return {.at = {http_method::get, pattern},
          .summary = "Tells whether figures and lists include everything from before an upgrade.",
          .description = "`awaits_upgrade`: they stay empty until the format gate has opened.",
          .caller = access::staff,
          .handler = get_fill_progress,
          .responses = {json_response_spec<fill_progress>()}};
}

}  // namespace

task<std::optional<problem>> check_filled_in(const request_context& context) {
  CO_TRY(progress, co_await read_fill_progress(context));
  if (progress.is_complete) co_return std::nullopt;
  co_return problem{code::invalid_transition,
                    "The list is incomplete until the upgrade has filled it in: see "
                    "GET /v1/admin/overview/progress."};
}

api_resource overview_routes() {
  return {.name = "Overview",
          .description = "The market's figures by day, week and month, and what waits for staff.",
          .example_values = R"({
        "from": "2026-01-31", "to": "2026-01-31", "category": "bicycles", "currency": "EUR",
        "currencies": ["EUR"], "percent": 100, "count_max": 100
      })",
          .routes = {
              overview_route("/v1/admin/overview"),
              attention_route("/v1/admin/overview/attention"),
              fill_progress_route("/v1/admin/overview/progress"),
              admin_route(overview_route("/admin/overview")),
              admin_route(attention_route("/admin/overview/attention")),
              admin_route(fill_progress_route("/admin/overview/progress")),
          }};
}

}  // namespace resalehub
