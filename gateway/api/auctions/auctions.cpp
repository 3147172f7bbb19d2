#include "actors/auctions/bidder.hpp"
#include "actors/catalog/listing/listing.hpp"
#include "actors/market/active_settings.hpp"
#include "actors/trade/sale_terms.hpp"
#include "gateway/api/catalog/listing_quotes.hpp"
#include "gateway/api/shared/screening.hpp"
#include "gateway/routing/authentication.hpp"
#include "gateway/routing/route_templates.hpp"

namespace resalehub {
namespace {

/// Returns the country that the bidder names, or else those of the saved addresses.
task<result<std::vector<std::string>>> read_bidder_countries(const request_context& context) {
  CO_TRY(named, read_buyer_country(context));
  std::vector<std::string> countries;
  if (!named.empty()) {
    countries.push_back(std::move(named));
  } else {
    CO_TRY(saved, co_await context.call(context.user(), user::list_addresses{}));
    for (const auto& one : saved.data) countries.push_back(one.address.country.value);
  }
  co_return countries;
}

task<std::optional<problem>> admit_bidder(const request_context& context) {
  CO_TRY(id, context.path_id<listing_id>());
  CO_TRY(quote, co_await context.call(id, listing::read_quote{}));
  CO_TRY_VOID(co_await check_not_blocked(context, quote.seller_id));
  CO_TRY(countries, co_await read_bidder_countries(context));
  const wanted_deal bid{.kind = deal_kind::bid, .buyer = context.user(), .countries = countries};
  CO_TRY_VOID(check_may_trade(context.services().settings().get(), quote, bid));
  // Further bids need no fresh check: a ban removes them, and the next one comes here again.
  CO_TRY(session, co_await authenticate(context.loop, context.request, freshness::exact));
  if (!session || session->rights.is_suspended) co_return account_suspended_problem();
  auto request = context.request_to(bidder::derive_id(context.user()),
                                    bidder::admit{.listing = id, .trust = context.rights.trust});
  request.expected_version.reset();  // If-Match names a version of the listing
  // An admission expires, so the retry of a refused bid must pass the limit again.
  request.mode = request_mode::command;
  request.id = {};
  CO_TRY_VOID(co_await context.call(std::move(request)));
  co_return std::nullopt;
}

template <class Command, class Body>
handler_result relay_as_bidder(request_context& context, const Body& body) {
  Command command{.body = body};
  if constexpr (std::is_same_v<Command, auctions::buy_now>)
    command.reservation_ms = *context.services().options.set->checkout_reservation_ms;
  auto response = co_await context.relay_to_path<Command, listing::protocol>(command);
  if (response || response.problem().code != auctions::needs_admission) co_return response;
  CO_TRY_VOID(co_await admit_bidder(context));
  command.is_admitted = true;
  co_return co_await context.relay_to_path<Command, listing::protocol>(command);
}

handler_result place_bid(request_context& context, const auctions::bid_body& body) {
  const auctions::wanted_bid wanted{.maximum = body.maximum,
                                    .listing_version = body.listing_version.value};
  co_return co_await relay_as_bidder<auctions::place_bid>(context, wanted);
}

handler_result offer_to_next_bidder(request_context& context,
                                    const auctions::next_offer_body& body) {
  return context.relay_to_path<auctions::offer_to_next, listing::protocol>({.price = body.price});
}

handler_result strike_bidder(request_context& context) {
  CO_TRY(person, context.path_id<user_id>(1));
  const auctions::strike_bidder command{person};
  co_return co_await context.relay_to_path<auctions::strike_bidder, listing::protocol>(command);
}

/// Unlike `entity_routes::query`, it never responds with 304, because the view has the time.
handler_result read_listing_auction(request_context& context) {
  return context.relay_to_path<auctions::read_auction, listing::protocol>({});
}

handler_result list_own_bids(request_context& context) {
  // While auctions are off, the list exists only for people who have bid before.
  if (!context.services().settings()->document().auctions)
    CO_TRY_VOID(co_await context.call(bidder::derive_id(context.user()), bidder::read{}));
  list_query bids{.index = bidder::bids_index(context.user()),
                  .slot = context.user().slot,
                  .kind = listing_id::kind};
  request_envelope query = context.request_to<auctions::read_auction, listing::protocol>({}, {});
  co_return co_await respond_with_replies(
      context, std::move(bids), std::move(query),
      take_document<listing::protocol::reply_to<auctions::read_auction>>);
}

}  // namespace

api_resource auction_routes() {
  using enum http_method;
  using api = entity_routes<listing::protocol>;
  const parameter_spec country{
      .name = "country",
      .description =
          "The country to deliver to, such as `DE`. It is checked at your first bid. "
          "The default is any of your saved addresses."};
  api_resource resource{
      .name = "Auctions",
      .description =
          "A listing of one piece can be sold by auction if the settings have `auctions`. A bid is "
          "a hidden maximum. The winner pays by starting a checkout with the `offer_id`.",
      .scope = "listings",
      .path_parameters = {{"id", "The id of the listing."}, {"user_id", "The id of a bidder."}},
      .example_values = R"({
        "title": "City bicycle, 28 inches", "status": "running", "reserve_status": "none",
        "duration_s": 604800, "extension_s": 120, "payment_s": 172800, "reserve": null,
        "buy_now_price": null, "buyer_fee": null, "listing_version": 4, "terms": null,
        "next_price": null, "offer_id": null, "bids": 1, "leader": 1, "bidder": 1, "number": 1,
        "end_reason": null, "is_second_chance": null, "display_name": "Mara",
        "is_leading": true, "allowed_actions": ["place_bid"]
      })",
      .open_to = circle::sellers,
      .routes = {
          api::command<auctions::plan_auction, auctions::terms_body>(
              {.at = {put, "/v1/listings/{id}/auction"},
               .summary = "Sells a listing by auction.",
               .description = "The listing's price is the starting price. The auction starts when "
                              "the listing is on sale. From the first bid on, neither can change.",
               .problems = {code::invalid_transition, code::currency_mismatch}}),
          {.at = {get, "/v1/listings/{id}/auction"},
           .open_to = circle::viewers,
           .summary = "Returns the auction of a listing.",
           .description = "Only you see `my_bid`, and only the seller sees `terms`.",
           .caller = access::optional_sign_in,
           .handler = read_listing_auction,
           .responses = {json_response_spec<auctions::view>()}},
          {.at = {del, "/v1/listings/{id}/auction"},
           .summary = "Gives a listing a fixed price again.",
           .description = "A published listing can then be bought at its `price` at once.",
           .handler =
               [](request_context& context) {
                 return context.relay_to_path<auctions::drop_auction, listing::protocol>({});
               },
           .problems = {code::invalid_transition}},
          {.at = {post, "/v1/listings/{id}/bids"},
           .urgency = urgency::finishing,
           .open_to = circle::buyers,
           .summary = "Places a bid, or raises yours.",
           .description = "A bid binds. The same `maximum` again changes nothing, so you can "
                          "retry. One below `minimum_bid` is refused with `price_changed`, and a "
                          "`listing_version` from before an edit with `version_conflict`. While an "
                          "edit waits for a moderator, `invalid_transition` has the reason "
                          "`edit_in_review`.",
           .parameters = {country},
           .handler = with_body<place_bid>,
           .responses = {json_response_spec<auctions::view>()},
           .problems = {code::invalid_transition, code::price_changed, code::currency_mismatch,
                        code::forbidden, code::user_blocked, code::too_much_reserved,
                        code::delivery_unavailable},
           .scope = "offers"},
          api::query<auctions::read_bids>(
              {.at = {get, "/v1/listings/{id}/bids"},
               .open_to = circle::viewers,
               .summary = "Returns the latest 50 bids, newest first.",
               .description = "`price` is that of the auction after the bid. `bidder` is a number "
                              "that holds only in this auction.",
               .caller = access::optional_sign_in}),
          {.at = {post, "/v1/listings/{id}/auction/buy-now"},
           .open_to = circle::buyers,
           .summary = "Wins an auction without bids at its `buy_now_price`.",
           .description = "You have the time of a checkout's reservation to "
                          "pay. After it, the auction goes on.",
           .parameters = {country},
           .handler = with_body<relay_as_bidder<auctions::buy_now, auctions::buy_now_body>>,
           .responses = {json_response_spec<auctions::view>()},
           .problems = {code::invalid_transition, code::price_changed, code::forbidden,
                        code::user_blocked, code::too_much_reserved, code::delivery_unavailable},
           .scope = "offers"},
          {.at = {post, "/v1/listings/{id}/auction/offer-to-next"},
           .summary = "Offers an unpaid or unsold item to the highest remaining bidder.",
           .description =
               "The price is that bidder's maximum, unless you send a lower `price`. "
               "The lowest is the auction's `price`: as if the people who have not paid "
               "had never bid. Either can be below the reserve. The bidder need not buy.",
           .handler = with_optional_body<offer_to_next_bidder>,
           .responses = {json_response_spec<auctions::view>()},
           .problems = {code::invalid_transition, code::currency_mismatch},
           .checks_standing = true},
          api::query<auctions::read_next_bid>(
              {.at = {get, "/v1/listings/{id}/auction/next-bid"},
               .summary = "Returns the maximum of the highest remaining bidder.",
               .description = "Only the seller can ask, and only while `offer_to_next` is allowed.",
               .problems = {code::invalid_transition},
               .since_format = 9}),
          api::command<auctions::end_auction, auctions::end_body>(
              {.at = {post, "/v1/listings/{id}/auction/end"},
               .open_to = circle::everybody,
               .summary = "Ends an auction that has bids, without a sale.",
               .description =
                   "The bidders get the reason, and the listing is paused. It is refused in the "
                   "last 12 hours, or in the last tenth of an auction below five days.",
               .problems = {code::invalid_transition},
               .since_format = 9}),
          api::command<auctions::lower_maximum, auctions::maximum_body>(
              {.at = {post, "/v1/listings/{id}/bids/lower"},
               .urgency = urgency::finishing,
               .open_to = circle::viewers,
               .summary = "Lowers the maximum of the leading bid.",
               .description =
                   "You still lead. A maximum below the price is refused with `price_changed`.",
               .problems = {code::invalid_transition, code::price_changed, code::currency_mismatch,
                            code::forbidden},
               .scope = "offers",
               .since_format = 9}),
          {.at = {get, "/v1/admin/listings/{id}/bidders"},
           .summary = "Lists the bidders of an auction, highest first.",
           .caller = access::staff,
           .handler =
               [](request_context& context) {
                 return context.relay_to_path<auctions::read_bidders, listing::protocol>({});
               },
           .responses = {json_response_spec<auctions::bidder_list>()},
           .since_format = 9},
          {.at = {del, "/v1/admin/listings/{id}/bidders/{user_id}"},
           .summary = "Removes a person's bids, or ends their unpaid win.",
           .description = "The person is notified, gets no mark, and can bid again.",
           .caller = access::staff,
           .handler = strike_bidder,
           .problems = {code::invalid_transition},
           .since_format = 9},
          list_route<auctions::view>({.at = {get, "/v1/me/bids"},
                                      .open_to = circle::viewers,
                                      .summary = "Lists the auctions in which you have bid.",
                                      .description = "It has the latest 500, newest first.",
                                      .handler = list_own_bids,
                                      .problems = {code::not_found},
                                      .scope = "offers"}),
      }};
  for (auto& row : resource.routes)
    row.since_format = std::max(row.since_format, auctions::place_bid::since_format);
  return resource;
}

}  // namespace resalehub
