#include "gateway/api/catalog/bulk_changes.hpp"

#include "gateway/api/catalog/imports/job_start.hpp"
#include "gateway/api/catalog/imports/line_trials.hpp"
#include "gateway/api/catalog/imports/own_listing_rows.hpp"
#include "gateway/api/catalog/listing_quotes.hpp"

namespace resalehub {

struct listing_match {
  std::optional<own_status> status = {};  //!< Only listings with this status.
  //! Only listings that `/v1/me/listings` finds for these words.
  std::optional<text<0, 200, text_form::line>> q = {};
};
struct bulk_change_body {
  //! `publish` also resumes paused listings. `reprice` needs `price` or `percent`.
  import_job::bulk_action action;
  //! Up to 10,000 of your listings. Send either this or `matching`.
  std::optional<std::vector<listing_id>> ids = {};
  //! Chooses all your listings that pass these filters.
  std::optional<listing_match> matching = {};
  std::optional<resalehub::price> price = {};  //!< For `reprice`: the new price of each listing.
  //! For `reprice`: changes each price, so -10 takes a tenth off.
  std::optional<bounded_integer<-99, 900>> percent = {};
};
struct listing_count {
  //! The number of your listings that pass the filters.
  std::uint64_t count;
};
RESALEHUB_DESCRIBE(listing_match, status, q)
RESALEHUB_DESCRIBE(bulk_change_body, action, ids, matching, price, percent)
RESALEHUB_DESCRIBE(listing_count, count)

namespace {

using import_job::bulk_action;

constexpr std::size_t bulk_listings_max = 10'000;

std::optional<problem> check_bulk_change(const bulk_change_body& body) {
  if (body.ids.has_value() == body.matching.has_value())
    return invalid_field("/ids", code::validation_failed, "send either ids or matching");
  const int prices = int{body.price.has_value()} + int{body.percent.has_value()};
  if (prices != int{body.action == bulk_action::reprice})
    return invalid_field("/price", code::validation_failed,
                         "the action reprice needs either price or percent, the others neither");
  return std::nullopt;
}

task<result<std::set<listing_id>>> chosen_listings(request_context& context,
                                                   const bulk_change_body& body) {
  if (body.ids) co_return std::set(body.ids->begin(), body.ids->end());
  const auto& wanted = *body.matching;
  const own_listing_filter filter{wanted.status, wanted.q ? wanted.q->value : std::string{},
                                  context.services().ports.clock.now()};
  CO_TRY(found, co_await find_own_listings(context, filter));
  std::set<listing_id> ids;
  for (const auto& one : found) ids.emplace(one.id);
  co_return ids;
}

listing::wanted_status status_after(bulk_action action) {
  switch (action) {
    case bulk_action::publish: return listing::wanted_status::on_sale;
    case bulk_action::pause: return listing::wanted_status::paused;
    case bulk_action::renew: return listing::wanted_status::renewed;
    case bulk_action::remove: return listing::wanted_status::removed;
    case bulk_action::reprice: break;
  }
  return listing::wanted_status::unchanged;
}

/// Rounds half up, and makes no listing free.
result<price> new_price(const bulk_change_body& body, money old) {
  if (body.price) return *body.price;
  const auto amount = (old.amount * (100 + body.percent->value) + 50) / 100;
  const money changed{std::max(amount, std::min<std::int64_t>(old.amount, 1)), old.currency};
  return from_json<price>(to_json(changed));  // checks the range
}

/// Returns true if the line is worth sending, after it has got its new price.
result<bool> complete_line(const bulk_change_body& body, const result<listing::line_effect>& effect,
                           listing::import_line& line) {
  if (!effect) return effect.problem();
  if (body.action != bulk_action::reprice) return !effect->changed.empty();
  TRY(wanted, new_price(body, effect->before.price));
  line.fields.set(&listing::details::price, wanted);
  return wanted.value != effect->before.price;
}

handler_result start_bulk_change(request_context& context, const bulk_change_body& body) {
  CO_TRY_VOID(check_bulk_change(body));
  CO_TRY_VOID(co_await check_seller(context));
  CO_TRY(ids, co_await chosen_listings(context, body));
  if (ids.size() > bulk_listings_max)
    co_return problem{code::limit_exceeded, "Choose at most 10,000 listings at a time."}.with(
        "max", std::int64_t{bulk_listings_max});
  std::vector<import_job::valid_line> lines;
  for (const auto& id : ids)
    lines.push_back({.line = static_cast<std::uint32_t>(lines.size() + 1),
                     .target = id,
                     .command = {.seller = context.user(),
                                 .mode = listing::import_mode::update,
                                 .wanted = listing::wanted_state{status_after(body.action)}}});
  CO_TRY(effects, co_await listing_files::try_lines(context, lines));
  import_job::start command{.action = body.action, .unchanged = 0};
  for (auto& one : lines) {
    const auto is_needed = complete_line(body, effects[one.line - 1], one.command);
    if (!is_needed) {
      command.errors.push_back(import_job::make_line_error(one.line, is_needed.problem()));
      command.errors.back().listing_id = one.target;
    } else if (*is_needed) {
      command.lines.push_back(std::move(one));
    } else {
      ++*command.unchanged;
    }
  }
  co_return co_await listing_files::start_job(context, std::move(command));
}

handler_result count_own_listings(request_context& context) {
  const own_listing_filter filter{context};
  CO_TRY(found, co_await find_own_listings(context, filter));
  co_return json_response(200, listing_count{found.size()});
}

}  // namespace

route own_listing_count_route() {
  return {.at = {http_method::get, "/v1/me/listings/count"},
          .urgency = urgency::background,
          .open_to = circle::everybody,
          .summary = "Counts your own listings that match.",
          .parameters = own_listing_parameters(),
          .handler = count_own_listings,
          .responses = {json_response_spec<listing_count>()},
          .problems = {code::limit_exceeded},
          .example_values = R"({"count": 120})"};
}

route bulk_change_route() {
  return {
      .at = {http_method::post, "/v1/me/listings/bulk-changes"},
      .urgency = urgency::background,
      .summary = "Starts a job that publishes, pauses, renews, reprices or removes listings.",
      .description =
          "Name up to 10,000 listings by `ids`, or by `matching` with the filters of your list. "
          "`publish` also resumes paused listings. `reprice` needs a `price`, or a `percent` "
          "such as -10. An ad that is marked as sold stays sold. A listing that refuses does "
          "not stop the others. `GET /v1/jobs/{id}` has the progress.",
      .key = idempotency_key_rule::required,
      .rate = rate_class::upload,
      .handler = with_body<start_bulk_change>,
      .responses = {json_response_spec<import_job::view>(201)},
      .problems = {code::seller_not_ready, code::limit_exceeded},
      .example_values = R"({
            "action": "publish", "ids": null, "matching": {"status": "draft"}, "price": null,
            "percent": null, "status": "running", "ignored_columns": [], "unchanged": 0,
            "progress": {"total": 120, "created": 0, "updated": 0, "failed": 0},
            "errors_url": "/v1/jobs/job_VF413HFM8DKN4HV8VW6KXXS31Z5N3/errors",
            "skipped": 0, "notes": 0
          })",
      .since_format = 9};
}

}  // namespace resalehub
