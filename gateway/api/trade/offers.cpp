#include <algorithm>
#include <set>

#include "actors/entity/row_key.hpp"
#include "actors/trade/offer/offer.hpp"
#include "gateway/api/catalog/listing_quotes.hpp"
#include "gateway/api/shared/partition_scans.hpp"
#include "gateway/api/shared/screening.hpp"
#include "gateway/routing/entity_lists.hpp"
#include "gateway/routing/route_templates.hpp"

namespace resalehub {
namespace {

offer::durations offer_durations(const request_context& context) {
  const auto& options = *context.services().options.set;
  return {.response_ms = *options.offers_response_ms,
          .reservation_ms = *options.offers_reservation_ms};
}

handler_result make_offer(request_context& context, const offer::make_body& body) {
  CO_TRY(listing, context.path_id<listing_id>());
  const auto quote = co_await fetch_quote_to_contact_seller(context, listing);
  const offer::make command{.body = body,
                            .listing = quote ? *quote : listing::quote{},
                            .durations = offer_durations(context)};
  const offer_id id{listing.slot, context.ulid_from_idempotency_key("offer")};
  // Send the command even if the listing could not be read: a retry gets its first response.
  auto response = co_await context.send(context.request_to(id, command));
  co_return replayed_response_or_problem(std::move(response), quote);
}

task<result<std::vector<listing::quote>>> fetch_bundle_quotes(const request_context& context,
                                                              const std::vector<listing_id>& ids) {
  auto answers = co_await context.call_each(ids, listing::read_quote{});
  std::vector<listing::quote> quotes;
  for (std::size_t i = 0; i < ids.size(); ++i) {
    if (!answers[i]) co_return problem{answers[i].problem()}.with("listing_id", to_text(ids[i]));
    quotes.push_back(*std::move(answers[i]));
  }
  CO_TRY_VOID(co_await check_not_blocked(context, quotes.front().seller_id));
  CO_TRY_VOID(co_await count_contact(context, ids.front()));
  co_return quotes;
}

handler_result make_bundle_offer(request_context& context, const offer::bundle_body& body) {
  if (body.listing_ids.size() < 2 || body.listing_ids.size() > offer::bundle_size_max)
    co_return invalid_field(
        "/listing_ids", code::out_of_range,
        "must have 2 to " + std::to_string(offer::bundle_size_max) + " listings");
  std::vector<listing_id> ids;
  for (const auto& written : body.listing_ids) {
    CO_TRY(one, parse_id<listing_id>(written));
    ids.push_back(one);
  }
  const auto quotes = co_await fetch_bundle_quotes(context, ids);
  offer::make command{.body = {.amount = body.amount},
                      .listing = {},
                      .durations = offer_durations(context)};
  if (quotes) {
    command.listing = quotes->front();
    command.others.assign(quotes->begin() + 1, quotes->end());
  }
  const offer_id id{ids.front().slot, context.ulid_from_idempotency_key("offer")};
  auto response = co_await context.send(context.request_to(id, command));
  co_return replayed_response_or_problem(std::move(response), quotes);
}

/// The other side may have made a new proposal since the caller has read the offer.
handler_result accept_offer(request_context& context) {
  context.replay_if_refused<offer::accept>();
  if (!context.expected_version)
    co_return problem{code::version_required,
                      "Send the `version` of the offer that you have seen as If-Match, such as "
                      "\"v3\"."};
  co_return co_await context.relay_to_path(offer::accept{});
}

// -- lists and counts -----------------------------------------------------------------------------

bool covers_listing(const offer::view& shown, const listing_id& wanted) {
  return shown.summary.listing_id == wanted ||
         std::any_of(shown.bundle.begin(), shown.bundle.end(),
                     [&](const offer::bundle_item& one) { return one.listing_id == wanted; });
}

role side_in_offer(const offer::view& shown, const user_id& person) {
  return shown.summary.seller_id == person ? role::seller : role::buyer;
}

/// Empty members do not filter.
struct offer_filter {
  user_id person;
  std::optional<role> side = {};
  std::optional<listing_id> listing = {};
  std::set<offer::phase> statuses = {};
  bool only_due = false;

  bool wants_only_open() const {
    return only_due || (!statuses.empty() && std::ranges::all_of(statuses, offer::is_open));
  }
  bool matches(const offer::open_entry& row) const {
    return (!side || side == row.side) && (!only_due || row.is_due);
  }
  bool matches(const offer::view& shown) const {
    return (!listing || covers_listing(shown, *listing)) &&
           (statuses.empty() || statuses.contains(shown.status)) &&
           (!only_due || offer::waits_for(shown.status, side_in_offer(shown, person)));
  }
};

result<offer_filter> read_offer_filter(const request_context& context) {
  const auto& given = context.query_parameters;
  offer_filter wanted{.person = context.user(),
                      .only_due = given.text_value("needs_action") == "true"};
  if (const auto side = given.text_value("role")) wanted.side = enum_from_name<role>(*side);
  if (const auto written = given.text_value("listing_id")) {
    TRY(listing, parse_id<listing_id>(std::string{*written}));
    wanted.listing = listing;
  }
  for (const auto& name : given.text_values("status"))
    wanted.statuses.insert(enum_from_name<offer::phase>(name).value());
  return wanted;
}

handler_result list_offers(request_context& context) {
  CO_TRY(wanted, read_offer_filter(context));
  list_query offers{.index = offer::person_offers_index(context.user())};
  if (wanted.side == role::seller) offers.slot = context.user().slot;
  if (wanted.listing) offers.slot = wanted.listing->slot;
  offers.matches_entity = [filter = &wanted](const json_document& reply) {
    return filter->matches(dynamic_cast<const typed_document<offer::view>&>(reply).value);
  };
  bool reads_open_offers = false;
  if (wanted.wants_only_open()) reads_open_offers = co_await has_newest_indexes(context);
  if (reads_open_offers) {
    offers.index = offer::open_offers_index(context.user());
    offers.matches_row = [filter = &wanted](std::string_view value) {
      return filter->matches(unpack_trusted<offer::open_entry>(value));
    };
    offers.read_rows = [of = &context, list = offers](const std::string& after, std::size_t limit) {
      return read_current_rows(of->loop, make_scan_after_key(*of, list, after, limit));
    };
  } else if (wanted.side) {
    offers.matches_row = [side = name_of(*wanted.side)](std::string_view value) {
      return value == side;
    };
  }
  co_return co_await respond_with_entity_list(context, std::move(offers), offer::read{});
}

constexpr std::uint32_t counted_open_offers_max = 10'000;
/// Until an upgrade has filled in the index of the open offers, only the latest ones are counted.
constexpr std::uint32_t counted_latest_offers_max = 50;

struct offer_counts {
  std::int64_t open = 0;         //!< The number of open offers.
  std::int64_t need_action = 0;  //!< Those that wait for you.
};
struct offer_summary {
  offer_counts buyer;   //!< The offers that you have made.
  offer_counts seller;  //!< The offers for your listings.
};
RESALEHUB_DESCRIBE(offer_counts, open, need_action)
RESALEHUB_DESCRIBE(offer_summary, buyer, seller)

handler_result summarise_offers(request_context& context) {
  offer_summary summary;
  const auto count = [&](role side, bool is_due) {
    auto& own = side == role::seller ? summary.seller : summary.buyer;
    ++own.open;
    if (is_due) ++own.need_action;
  };
  const bool reads_open_offers = co_await has_newest_indexes(context);
  const auto& person = context.user();
  const scan range{.index = reads_open_offers ? offer::open_offers_index(person)
                                              : offer::person_offers_index(person),
                   .limit = reads_open_offers ? counted_open_offers_max : counted_latest_offers_max,
                   .deadline = context.deadline};
  CO_TRY(rows, co_await read_current_rows(context.loop, range));
  std::vector<offer_id> ids;
  for (const auto& row : rows) {
    if (reads_open_offers) {
      const auto entry = unpack_trusted<offer::open_entry>(row.value);
      count(entry.side, entry.is_due);
    } else if (const auto id = row_key::id_at_end<offer_id>(row.key)) {
      ids.push_back(*id);
    }
  }
  if (ids.empty()) co_return json_response(200, summary);
  const auto replies = co_await context.call_each(ids, offer::read{});
  for (const auto& one : replies) {
    if (!one && one.problem().code != code::not_found) co_return one.problem();
    if (!one || !offer::is_open(one->status)) continue;
    const auto side = side_in_offer(*one, person);
    count(side, offer::waits_for(one->status, side));
  }
  co_return json_response(200, summary);
}

}  // namespace

api_resource offer_routes() {
  using enum http_method;
  using api = entity_routes<offer::protocol>;
  return {
      .name = "Offers",
      .description =
          "A buyer proposes a price for one piece, or for a bundle of listings; the other side "
          "accepts, counters or rejects. The buyer pays for an accepted offer by starting a "
          "checkout with its `offer_id`.",
      .scope = "offers",
      .path_parameters = {{"id", "The id of the offer, or of the listing."}},
      .example_values = R"({
        "title": "City bicycle, 28 inches", "display_name": "Mara", "by": "buyer", "quantity": 1,
        "status": "pending_seller", "allowed_actions": ["withdraw"], "bundle": [],
        "parcel_size": null
      })",
      .open_to = circle::everybody,
      .routes = {
          {.at = {post, "/v1/listings/{id}/offers"},
           .open_to = circle::buyers,
           .summary = "Proposes a price for a listing.",
           .description = "Nothing is reserved yet. Your earlier offer for this listing is "
                          "superseded if it is still pending.",
           .key = idempotency_key_rule::required,
           .handler = with_body<make_offer>,
           .responses = {json_response_spec<offer::view>(201)},
           .problems = {code::forbidden, code::user_blocked, code::currency_mismatch,
                        code::insufficient_stock},
           .checks_standing = true},
          {.at = {post, "/v1/offers"},
           .open_to = circle::buyers,
           .summary = "Proposes one price for a bundle of listings.",
           .description = "A bundle is one piece each of 2 to 20 listings of one seller. All its "
                          "amounts are sums; `bundle` has the share of each listing. Your pending "
                          "offers for any of them are superseded.",
           .key = idempotency_key_rule::required,
           .handler = with_body<make_bundle_offer>,
           .responses = {json_response_spec<offer::view>(201)},
           .problems = {code::not_found, code::forbidden, code::user_blocked,
                        code::currency_mismatch, code::insufficient_stock, code::invalid_transition,
                        code::delivery_unavailable},
           .example_values = R"({"listing_ids": ["lst_VF413HFM8DKN4HV8VW6KXXS31Z5N3",
                                                 "lst_VF413HFM8DKN4HV8VW6KXXS31Z5N4"]})",
           .checks_standing = true},
          list_route<offer::view>(
              {.at = {get, "/v1/offers"},
               .summary = "Lists your offers, newest first.",
               .description = "A new offer appears here within a second.",
               .parameters = {{.name = "role",
                               .kind = parameter_kind::choice,
                               .description = "Only the offers in which you have this role.",
                               .choices = "buyer|seller"},
                              {.name = "listing_id",
                               .description = "Only the offers for this listing, also bundles."},
                              {.name = "status",
                               .kind = parameter_kind::choice,
                               .description = "Only the offers with one of these statuses.",
                               .choices = "pending_seller|pending_buyer|accepting|accepted|"
                                          "checking_out|ordered|rejected|withdrawn|expired|"
                                          "superseded",
                               .times_max = 10},
                              {.name = "needs_action",
                               .kind = parameter_kind::choice,
                               .description = "Only the offers that you must answer or pay.",
                               .choices = "true"}},
               .handler = list_offers,
               .problems = {code::not_found}}),
          {.at = {get, "/v1/me/offer-summary"},
           .summary = "Counts your open offers, and those that you must answer or pay.",
           .description = "It counts your latest 10,000 open offers.",
           .handler = summarise_offers,
           .responses = {json_response_spec<offer_summary>()}},
          api::query<offer::read>({.at = {get, "/v1/offers/{id}"},
                                   .summary = "Returns an offer.",
                                   .description = "Only its buyer and its seller can see it."}),
          {.at = {post, "/v1/offers/{id}/accept"},
           .open_to = circle::traders,
           .summary = "Accepts the price that the other side has proposed.",
           .description = "Send the offer's `ETag` as `If-Match`, so that you accept only the "
                          "proposal that you have seen. "
                          "The items are reserved at this price until `expires_at`. If one "
                          "is not available, none is reserved, and the offer stays pending.",
           .handler = accept_offer,
           .responses = {json_response_spec<offer::view>()},
           .problems = {code::invalid_transition, code::insufficient_stock, code::forbidden,
                        code::idempotency_in_progress, code::version_required},
           .example_values = R"({"status": "accepted"})",
           .checks_standing = true},
          api::command<offer::counter, offer::counter_body>(
              {.at = {post, "/v1/offers/{id}/counter"},
               .open_to = circle::traders,
               .summary = "Proposes another price.",
               .description = "An offer has at most five proposals. The seller can also propose a "
                              "`parcel_size` for all items, which stays for the later proposals.",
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
