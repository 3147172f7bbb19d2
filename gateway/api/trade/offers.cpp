#include "actors/trade/offer.hpp"
#include "gateway/api/catalog/listing_quotes.hpp"
#include "gateway/routing/entity_lists.hpp"
#include "gateway/routing/route_templates.hpp"

namespace resalehub {
namespace {

handler_result make_offer(request_context& context, const offer::make_body& body) {
  CO_TRY(listing, context.path_id<listing_id>());
  const auto quote = co_await fetch_quote_to_contact_seller(context, listing);
  const auto& options = context.services().options;
  const offer::make command{.body = body,
                            .listing = quote ? *quote : listing::quote{},
                            .durations = {.response_ms = *options.set->offers_response_ms,
                                          .reservation_ms = *options.set->offers_reservation_ms}};
  const offer_id id{listing.slot, context.ulid_from_idempotency_key("offer")};
  // Send the command even if the listing could not be read: a retry gets its first response.
  auto response = co_await context.send(context.request_to(id, command));
  co_return replayed_response_or_problem(std::move(response), quote);
}

handler_result list_offers(request_context& context) {
  list_query offers{.index = offer::person_offers_index(context.user())};
  const auto wanted = context.query_parameters.text_value("role");
  if (wanted) offers.matches_row = [wanted](std::string_view value) { return value == wanted; };
  if (wanted == "seller") offers.slot = context.user().slot;
  return respond_with_entity_list(context, std::move(offers), offer::read{});
}

}  // namespace

api_resource offer_routes() {
  using enum http_method;
  using api = entity_routes<offer::protocol>;
  return {
      .name = "Offers",
      .description =
          "A buyer proposes a price for one piece; the other side accepts, counters or rejects. "
          "The buyer pays for an accepted offer by starting a checkout with its `offer_id`.",
      .scope = "offers",
      .path_parameters = {{"id", "The id of the offer, or of the listing."}},
      .example_values = R"({
        "title": "City bicycle, 28 inches", "display_name": "Mara", "by": "buyer", "quantity": 1,
        "status": "pending_seller", "allowed_actions": ["withdraw"]
      })",
      .routes = {
          {.at = {post, "/v1/listings/{id}/offers"},
           .summary = "Proposes a price for a listing.",
           .description = "Nothing is reserved yet. Your earlier offer for this listing is "
                          "superseded if it is still pending.",
           .key = idempotency_key_rule::required,
           .handler = with_body<make_offer>,
           .responses = {json_response_spec<offer::view>(201)},
           .problems = {code::forbidden, code::user_blocked, code::currency_mismatch,
                        code::insufficient_stock},
           .checks_standing = true},
          list_route<offer::view>(
              {.at = {get, "/v1/offers"},
               .summary = "Lists your offers, newest first.",
               .description = "A new offer appears here within a second.",
               .parameters = {{.name = "role",
                               .kind = parameter_kind::choice,
                               .description = "Only the offers in which you have this role.",
                               .choices = "buyer|seller"}},
               .handler = list_offers}),
          api::query<offer::read>({.at = {get, "/v1/offers/{id}"},
                                   .summary = "Returns an offer.",
                                   .description = "Only its buyer and its seller can see it."}),
          api::command<offer::accept>(
              {.at = {post, "/v1/offers/{id}/accept"},
               .summary = "Accepts the price that the other side has proposed.",
               .description = "The items are reserved at this price until `expires_at`. If they "
                              "are not available, the offer stays pending.",
               .problems = {code::invalid_transition, code::insufficient_stock, code::forbidden,
                            code::idempotency_in_progress},
               .example_values = R"({"status": "accepted"})",
               .checks_standing = true}),
          api::command<offer::counter, offer::counter_body>(
              {.at = {post, "/v1/offers/{id}/counter"},
               .summary = "Proposes another price.",
               .description = "An offer has at most five proposals.",
               .problems = {code::invalid_transition, code::limit_exceeded, code::forbidden,
                            code::currency_mismatch},
               .checks_standing = true}),
          api::command<offer::reject>(
              {.at = {post, "/v1/offers/{id}/reject"},
               .summary = "Declines the proposal of the other side and ends the offer.",
               .problems = {code::invalid_transition},
               .example_values = R"({"status": "rejected", "allowed_actions": []})"}),
          api::command<offer::withdraw>(
              {.at = {post, "/v1/offers/{id}/withdraw"},
               .summary = "Takes your proposal back and ends the offer.",
               .description =
                   "The buyer can also withdraw an accepted offer, which releases its items.",
               .problems = {code::invalid_transition},
               .example_values = R"({"status": "withdrawn", "allowed_actions": []})"}),
      }};
}

}  // namespace resalehub
