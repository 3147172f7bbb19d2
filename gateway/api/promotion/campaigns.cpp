#include "actors/market/active_settings.hpp"
#include "actors/promotion/campaign.hpp"
#include "gateway/api/catalog/listing_quotes.hpp"
#include "gateway/api/shared/option_amounts.hpp"
#include "gateway/api/shared/removals.hpp"
#include "gateway/auth/ad_token.hpp"
#include "gateway/routing/entity_lists.hpp"
#include "gateway/routing/route_templates.hpp"

namespace resalehub {

struct ad_event_body {
  //! The `ad_token` of a search hit. It is valid for an hour.
  text<1, 1000, text_form::secret> token;
  //! `impression` when the hit is shown, and `click` when it is opened.
  campaign::interaction type;
};
RESALEHUB_DESCRIBE(ad_event_body, token, type)

namespace {

campaign::terms advertising_terms(const request_context& context) {
  const auto& options = context.services().options;
  const auto main = context.services().settings()->document().currency;
  return {.bid_min = {*options.set->ads_bid_min, main},
          .credit = amount_of_option(options.set->ads_credit, main)};
}

task<result<bool>> owns_listings(const request_context& context,
                                 const std::vector<listing_id>& ids) {
  if (ids.size() > campaign::listings_max) co_return false;
  for (const auto& id : ids) {
    if (id.is_none()) co_return false;
    const auto quote = co_await context.call(id, listing::read_quote{});
    if (!quote && quote.problem().code != code::not_found) co_return quote.problem();
    if (!quote || quote->seller_id != context.user()) co_return false;
  }
  co_return true;
}

handler_result create_campaign(request_context& context, const campaign::settings& body) {
  if (!context.services().settings()->has_paid_clicks())
    co_return problem{code::invalid_transition, "The owner has turned paid clicks off."};
  if (!context.services().settings()->has_checkout())
    co_return problem{code::invalid_transition,
                      "Campaigns are paid from sales, and this market has only classified ads."};
  CO_TRY(owns, co_await owns_listings(context, body.listing_ids));
  const campaign_id id{context.user().slot, context.ulid_from_idempotency_key("campaign")};
  auto request = context.request_to(id, campaign::create{.settings = body,
                                                         .terms = advertising_terms(context),
                                                         .owns_listings = owns});
  co_return co_await context.relay(std::move(request));
}

handler_result edit_campaign(request_context& context, const campaign::edit_body& body) {
  CO_TRY(owns, co_await owns_listings(context, body.values.listing_ids));
  campaign::edit command{.changes = body,
                         .terms = advertising_terms(context),
                         .owns_listings = owns};
  CO_TRY_VOID(add_removals(context.query_parameters, command.changes));
  co_return co_await context.relay_to_path(command);
}

handler_result list_campaigns(request_context& context) {
  return respond_with_entity_list(
      context,
      {.index = campaign::seller_campaigns_index(context.user()), .slot = context.user().slot},
      campaign::read{});
}

handler_result list_campaign_days(request_context& context) {
  return respond_with_rows_of_entity<campaign::day_figures>(context, campaign::read{},
                                                            campaign::days_index);
}

handler_result record_ad_event(request_context& context, const ad_event_body& body) {
  const auto& services = context.services();
  const auto claims = read_ad_token(services.keys.advertising, body.token.value, services.now());
  if (!claims) co_return invalid_field("/token", code::validation_failed, "is invalid or expired");
  auto request = context.request_to(
      claims->campaign, campaign::record{.type = body.type, .click_price = claims->click_price});
  request.mode = request_mode::keyed;
  request.id = ad_event_id(*claims, body.type);
  auto response = co_await context.send(std::move(request));
  if (response) response->version = 0;  // an ETag would reveal the campaign's traffic
  co_return to_http_response(std::move(response));
}

}  // namespace

api_resource campaign_routes() {
  using enum http_method;
  using api = entity_routes<campaign::protocol>;
  return {
      .name = "Advertising",
      .description =
          "A campaign bids for the sponsored places of searches that its listings "
          "match. A click costs the next lower bid and is taken from your balance.",
      .scope = "advertising",
      .path_parameters = {{"id", "The id of the campaign."}},
      .example_values = R"({
        "bid": {"amount": 20, "currency": "EUR"}, "budget": {"amount": 1500, "currency": "EUR"},
        "spent": {"amount": 84, "currency": "EUR"}, "impressions": 310, "clicks": 7,
        "daily_budget": null, "schedule": null, "status": "active", "is_out_of_credit": false,
        "allowed_actions": ["edit", "pause", "end"], "token": "hqhjYW1wYWlnbg"
      })",
      .open_to = circle::everybody,
      .routes = {
          {.at = {post, "/v1/campaigns"},
           .open_to = circle::sellers,
           .summary = "Creates a campaign as a draft.",
           .description = "All amounts have the main currency of the market.",
           .key = idempotency_key_rule::required,
           .handler = with_body<create_campaign>,
           .responses = {json_response_spec<campaign::view>(201)},
           .problems = {code::not_found, code::invalid_transition},
           .example_values = R"({"status": "draft", "allowed_actions": ["edit", "start", "end"]})"},
          list_route<campaign::view>({.at = {get, "/v1/campaigns"},
                                      .summary = "Lists your campaigns, newest first.",
                                      .handler = list_campaigns}),
          api::query<campaign::read>(
              {.at = {get, "/v1/campaigns/{id}"}, .summary = "Returns one of your campaigns."}),
          {.at = {patch, "/v1/campaigns/{id}"},
           .open_to = circle::sellers,
           .summary = "Changes a campaign.",
           .description = "Fields that you leave out stay as they are. An exhausted campaign "
                          "continues when you raise its budget.",
           .parameters = {remove_parameter("daily_budget|schedule")},
           .handler = with_body<edit_campaign>,
           .responses = {json_response_spec<campaign::view>()},
           .problems = {code::invalid_transition}},
          api::command<campaign::start>(
              {.at = {post, "/v1/campaigns/{id}/start"},
               .open_to = circle::sellers,
               .summary = "Starts a campaign, at once or as its schedule says.",
               .description = "If your credit is used up, it pauses with `is_out_of_credit`.",
               .problems = {code::invalid_transition}}),
          api::command<campaign::pause>(
              {.at = {post, "/v1/campaigns/{id}/pause"},
               .summary = "Pauses a campaign.",
               .problems = {code::invalid_transition},
               .example_values =
                   R"({"status": "paused", "allowed_actions": ["edit", "resume", "end"]})"}),
          api::command<campaign::resume>({.at = {post, "/v1/campaigns/{id}/resume"},
                                          .open_to = circle::sellers,
                                          .summary = "Resumes a paused campaign.",
                                          .problems = {code::invalid_transition}}),
          api::command<campaign::end>(
              {.at = {post, "/v1/campaigns/{id}/end"},
               .summary = "Ends a campaign permanently.",
               .example_values = R"({"status": "ended", "allowed_actions": []})"}),
          list_route<campaign::day_figures>(
              {.at = {get, "/v1/campaigns/{id}/stats"},
               .summary = "Lists the figures of a campaign by day, newest first.",
               .description = "Days are in UTC. A day without impressions and clicks is left out.",
               .handler = list_campaign_days}),
          {.at = {post, "/v1/ads/events"},
           .open_to = circle::viewers,
           .summary = "Reports that a sponsored place was seen or clicked.",
           .description = "`token` is the `ad_token` of a search hit, and is valid for an hour. A "
                          "repetition gets the first response and does not count again.",
           .caller = access::optional_sign_in,
           .handler = with_body<record_ad_event>,
           .responses = {json_response_spec<campaign::receipt>()},
           .problems = {code::idempotency_in_progress}},
      }};
}

}  // namespace resalehub
