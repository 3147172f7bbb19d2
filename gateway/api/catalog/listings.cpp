#include "actors/catalog/listing/listing.hpp"
#include "actors/catalog/listing/listing_check.hpp"
#include "actors/catalog/listing/listing_delivery.hpp"
#include "actors/entity/row_key.hpp"
#include "actors/market/active_settings.hpp"
#include "actors/trade/sale_line.hpp"
#include "gateway/api/catalog/bulk_changes.hpp"
#include "gateway/api/catalog/listing_quotes.hpp"
#include "gateway/api/catalog/listing_search.hpp"
#include "gateway/api/catalog/listing_spam.hpp"
#include "gateway/api/catalog/mixed_search.hpp"
#include "gateway/api/catalog/own_listings.hpp"
#include "gateway/api/search_aids/place_lookup.hpp"
#include "gateway/api/shared/partition_scans.hpp"
#include "gateway/api/shared/picture_files.hpp"
#include "gateway/api/shared/removals.hpp"
#include "gateway/api/shared/screening.hpp"
#include "gateway/routing/entity_lists.hpp"
#include "gateway/routing/route_templates.hpp"
#include "search/matcher.hpp"

namespace resalehub {

struct category_list {
  std::vector<market::category> data;  //!< The categories of the market.
  resalehub::currency currency;        //!< The main currency of the market.
};
RESALEHUB_DESCRIBE(category_list, data, currency)

namespace {

task<std::optional<problem>> check_listing_images(const request_context& context,
                                                  const listing::details& of) {
  auto images = of.images.value_or(picture::id_list{});
  if (images.size() > listing::images_max) images.clear();  // the listing refuses that many
  return check_own_pictures(context.loop, context.user(), std::move(images));
}

handler_result create_listing(request_context& context, const listing::create_body& body) {
  CO_TRY_VOID(co_await check_listing_images(context, body.details));
  CO_TRY(seller, co_await context.call(context.user(), user::read_seller_status{}));
  const listing_id id{context.user().slot, context.ulid_from_idempotency_key("listing")};
  listing::create command{body, seller};
  co_await locate_listing(context.loop, command.body.details);
  co_return co_await context.relay(id, command);
}

handler_result edit_listing(request_context& context, const listing::edit_body& body) {
  context.replay_if_refused<listing::edit>();
  CO_TRY_VOID(co_await check_listing_images(context, body.values));
  const auto text = listing::moderated_text(body.values);
  CO_TRY(screened, co_await screen_text(context, moderation::content_kind::listing, text));
  listing::edit command{.body = body, .screening = screened};
  CO_TRY_VOID(add_removals(context.query_parameters, command.body));
  if (holds_spam(context.loop)) CO_TRY_VOID(co_await screen_edit_spam(context, command));
  co_await locate_listing(context.loop, command.body.values);
  co_return co_await context.relay_to_path(command);
}

/// Reads the texts of the listing only if there are rules for them.
handler_result publish_listing(request_context& context) {
  context.replay_if_refused<listing::publish>();
  CO_TRY(id, context.path_id<listing_id>());
  CO_TRY_VOID(co_await load_moderation_rules(context.loop));
  listing::publish publish;
  const bool checks_spam = holds_spam(context.loop);
  if (checks_spam ||
      context.loop.moderation_rules.matcher->has_rules_for(moderation::content_kind::listing)) {
    CO_TRY(draft, co_await context.call(id, listing::read{}));
    const auto text = listing::moderated_text(draft.details);
    CO_TRY(screened, co_await screen_text(context, moderation::content_kind::listing, text));
    if (checks_spam && draft.status == listing::phase::draft)
      CO_TRY_VOID(co_await screen_listing_spam(context, id, draft.details, screened));
    publish = {.screening = screened, .screened_text = text};
  }
  co_return co_await context.relay_to_path(publish);
}

/// Only its seller sees a listing differently, so others ask as a visitor and share that read. A
/// listing usually has the slot of its seller.
handler_result read_listing(request_context& context) {
  CO_TRY(id, context.path_id<listing_id>());
  const auto query = context.request_to(id, listing::read{});
  if (context.caller && context.user().slot != id.slot) {
    auto of_visitor = query;
    of_visitor.by = {};
    auto shown = co_await context.relay(std::move(of_visitor));
    const bool may_be_own =
        shown ? dynamic_cast<typed_document<listing::view>&>(*shown->document).value.seller_id ==
                    context.user()
              : shown.problem().code == code::not_found;
    if (!may_be_own) co_return shown;
  }
  co_return co_await context.relay(query);
}

handler_result mark_ad(request_context& context, const listing::mark_body& body) {
  const listing::mark command{body};
  co_return co_await context.relay_to_path(command);
}
handler_result renew_ad(request_context& context) {
  const listing::renew command;
  co_return co_await context.relay_to_path(command);
}

handler_result read_delivery_ways(request_context& context) {
  CO_TRY(id, context.path_id<listing_id>());
  CO_TRY(country, read_buyer_country(context));
  CO_TRY(shown, co_await context.call(id, listing::read{}));
  const auto quantity = context.query_parameters.integer_value("quantity").value_or(1);
  const auto item = listing::delivery_item_of(shown.details, quantity);
  const auto settings = context.services().settings();
  co_return json_response(200, find_delivery_ways(settings.get(), {&item, 1},
                                                  shown.details.price.value.currency, country));
}

/// Clients rely on an English name, which the owner need not write.
void add_english_names(std::vector<market::category>& categories,
                       const market::active_settings& settings) {
  for (auto& one : categories) {
    one.names.try_emplace("en", std::string{settings.translate(one.names, "en")});
    add_english_names(one.children, settings);
  }
}

handler_result list_categories(request_context& context) {
  const auto settings = context.services().settings();
  const auto& document = settings->document();
  category_list list{.data = document.categories, .currency = document.currency};
  add_english_names(list.data, *settings);
  auto out = json_response(200, std::move(list));
  out.fields.emplace_back("Cache-Control", "public, max-age=300");
  co_return out;
}

// -- lists ----------------------------------------------------------------------------------------

/// Responds with the listings of a list whose current state matches, because the list may be
/// slightly outdated.
handler_result respond_with_listings(const request_context& context, list_query listings,
                                     const search::matcher& filter,
                                     const own_listing_filter& status) {
  listings.matches_entity = [&filter, &status](const json_document& reply) {
    const auto& now = dynamic_cast<const typed_document<listing::view>&>(reply).value;
    return status.matches(now) && filter.passes_filters(search::make_document(now).card);
  };
  return respond_with_entity_list(context, std::move(listings), listing::read{});
}

/// Returns the keys of the hits as rows without values.
task<result<std::vector<listed_row>>> search_rows(const request_context& context,
                                                  const search::request& first_page,
                                                  std::string after, std::size_t limit) {
  auto wanted = first_page;
  wanted.after = std::move(after);
  wanted.limit = static_cast<std::uint32_t>(limit);
  wanted.with_counts = wanted.with_json = false;
  CO_TRY(found, co_await run_mixed_search(context, wanted));
  std::vector<listed_row> rows;
  for (auto& hit : found.hits) rows.emplace_back().key = std::move(hit.key);
  co_return rows;
}

handler_result browse_listings(request_context& context) {
  CO_TRY(wanted, read_search_request(context));
  const search::matcher filter{wanted};
  // A query cannot wait for a commit token, so with one the leaders answer.
  list_query listings{.index = {}, .accepts_stale = wanted.min_commits.empty()};
  listings.read_rows = [&context, &wanted](const std::string& after, std::size_t limit) {
    return search_rows(context, wanted, after, limit);
  };
  const own_listing_filter on_sale{own_status::published, {}, {}};
  co_return co_await respond_with_listings(context, std::move(listings), filter, on_sale);
}

/// Chooses the seller's index that has the requested sort order.
list_query choose_own_index(const user_id& seller, const search::request& wanted) {
  using enum search::sort_order;
  const auto group = listing::seller_index_group(seller);
  list_query out{.index = listing::publication_time_index(group), .slot = seller.slot};
  if (wanted.sort == last_created) out.index = listing::creation_time_index(group);
  if (wanted.sort != cheapest && wanted.sort != dearest) return out;
  const auto& only = wanted.criteria;
  out.index = listing::price_index(group, *only.currency);
  out.descending = wanted.sort == dearest;
  if (only.price_min) out.from = row_key::ascending(only.price_min->value);
  if (only.price_max) out.to = row_key::ascending(only.price_max->value + 1);
  return out;
}

handler_result list_own_listings(request_context& context) {
  CO_TRY(wanted, read_search_request(context));
  wanted.criteria.q.reset();
  const search::matcher filter{wanted};
  const own_listing_filter status{context};
  const auto seller = context.user();
  auto listings = choose_own_index(seller, wanted);
  bool has_index = !status.has_words();
  if (has_index && !status.sku().empty()) {
    CO_TRY(is_filled, co_await is_slot_filled_in(context, seller.slot, listing::sku_index_format));
    has_index = is_filled;
    listings = {.index = listing::sku_index(seller, status.sku()), .slot = seller.slot};
  }
  if (!has_index)
    co_return co_await respond_with_listings(context, search_own_rows(context, status), filter,
                                             status);
  listings.matches_row = [&](std::string_view value) {
    listing::filter_fields row{};
    if (!unpack(value, row) || !status.admits(row.status)) return false;
    search::card card{};
    card.category = row.category;
    card.condition = row.condition;
    card.price = row.price;
    return filter.passes_filters(card);
  };
  co_return co_await respond_with_listings(context, std::move(listings), filter, status);
}

parameter_specs own_list_parameters() {
  auto out = own_listing_parameters();
  out.push_back({.name = "sku",
                 .description = "Only listings with exactly this `sku`. Unlike `q`, it is fast "
                                "for any number of listings."});
  return out;
}

/// Returns the query parameters that the public list and the seller's own list of listings share,
/// followed by `more`.
parameter_specs listing_list_query_parameters(parameter_specs more) {
  parameter_specs out{
      {.name = "sort",
       .kind = parameter_kind::choice,
       .description = "Latest publication first, newest first, cheapest first or most expensive "
                      "first.",
       .choices = "-published_at|-created_at|price|-price",
       .default_value = "-published_at"},
      limit_parameter,
      cursor_parameter};
  out.insert(out.end(), more.begin(), more.end());
  return search_filter_parameters(out);
}

}  // namespace

api_resource listing_routes() {
  using enum http_method;
  using api = entity_routes<listing::protocol>;
  return {
      .name = "Listings",
      .description =
          "A listing offers one thing, in some quantity, at one price. Buyers see it while "
          "its status is `published`.",
      .scope = "listings",
      .path_parameters = {{"id", "The id of the listing."}},
      .example_values = R"({
        "display_name": "Mara",
        "title": "City bicycle, 28 inches",
        "description": "Three gears, new tyres, a scratch on the frame.",
        "category": "bikes.city",
        "condition": "good",
        "fields": {"frame-height": 54.5, "brand": "trek"},
        "delivery": null,
        "sku": null,
        "way_to_sell": "buy",
        "classified": null,
        "extras": null,
        "country": "DE",
        "quantity": 1,
        "status": "published",
        "published_at": "2027-03-01T12:00:00.000Z",
        "allowed_actions": ["edit", "pause", "close", "adjust_stock", "remove"]
      })",
      .open_to = circle::sellers,
      .routes = {
          {.at = {get, "/v1/categories"},
           .open_to = circle::everybody,
           .summary = "Returns the tree of categories.",
           .description = "Each listing belongs to one of them. The names are by language. "
                          "Children inherit `fields`, `way_to_sell` and `retired`. "
                          "`currency` is the main currency of the market.",
           .caller = access::anonymous,
           .handler = list_categories,
           .responses = {json_response_spec<category_list>(200, "All categories.")},
           .example_values = R"({
             "id": "bikes", "names": {"en": "Bicycles", "de": "Fahrräder"}, "children": [],
             "picture": null, "fields": [], "way_to_sell": "buy", "retired": false,
             "weight_g": null,
             "currency": "EUR"
           })"},
          {.at = {post, "/v1/listings"},
           .summary = "Creates a listing as a draft.",
           .description =
               "You need a seller account. Nobody else sees the draft until you publish it.",
           .key = idempotency_key_rule::required,
           .handler = with_body<create_listing>,
           .responses = {json_response_spec<listing::view>(201)},
           .problems = {code::not_found, code::seller_not_ready, code::already_exists},
           .example_values = R"({
             "status": "draft",
             "published_at": null,
             "allowed_actions": ["edit", "publish", "adjust_stock", "remove"]
           })"},
          {.at = {get, "/v1/listings"},
           .open_to = circle::viewers,
           .summary = "Lists the published listings of all sellers.",
           .description = "A change of a listing appears here within a second.",
           .caller = access::optional_sign_in,
           .parameters = listing_list_query_parameters({seller_parameter}),
           .handler = browse_listings,
           .responses = {page_response_spec<listing::view>()},
           .problems = {code::index_building, code::projection_lagging}},
          {.at = {get, "/v1/me/listings"},
           .open_to = circle::everybody,
           .summary = "Lists your own listings.",
           .description = "A draft counts with the time of its creation. With `q` or `sku`, the "
                          "newest listings come first, whatever `sort` says.",
           .parameters = listing_list_query_parameters(own_list_parameters()),
           .handler = list_own_listings,
           .responses = {page_response_spec<listing::view>()}},
          own_listing_count_route(),
          bulk_change_route(),
          {.at = {get, "/v1/listings/{id}"},
           .open_to = circle::viewers,
           .summary = "Returns a listing.",
           .description =
               "Everybody can see a listing that was published once. A draft or a removed "
               "listing is 404 for everybody but its seller.",
           .caller = access::optional_sign_in,
           .handler = read_listing,
           .responses = {json_response_spec<listing::view>()}},
          {.at = {get, "/v1/listings/{id}/delivery"},
           .open_to = circle::viewers,
           .summary = "Returns the ways in which a listing reaches a country, with their prices.",
           .description =
               "Without `options`, it cannot be bought from there, unless `is_arranged`: then the "
               "listing has no way of delivery, and buyer and seller arrange it.",
           .caller = access::optional_sign_in,
           .parameters = {{.name = "country",
                           .description =
                               "The buyer's country, such as `DE`. Without it, the sender's."},
                          {.name = "quantity",
                           .kind = parameter_kind::integer,
                           .description = "More pieces may need a larger parcel.",
                           .low = 1,
                           .high = line_quantity_max,
                           .default_value = "1"}},
           .handler = read_delivery_ways,
           .responses = {json_response_spec<delivery_ways>()},
           .problems = {code::not_found},
           .example_values = R"({
             "options": [{"method": "standard", "price": {"amount": 690, "currency": "EUR"}}],
             "parcel": {"size": "medium", "from": "DE", "weight_g": 5000, "length_cm": 60,
                        "width_cm": 35, "height_cm": 20},
             "is_arranged": false
           })"},
          {.at = {patch, "/v1/listings/{id}"},
           .summary = "Changes a listing.",
           .description = "Members that you leave out stay as they are. `fields` and `delivery` "
                          "are replaced as a "
                          "whole. Use stock adjustments to change the quantity.",
           .parameters = {remove_parameter("language|location")},
           .handler = with_body<edit_listing>,
           .responses = {json_response_spec<listing::view>()},
           .problems = {code::invalid_transition, code::currency_mismatch, code::content_blocked,
                        code::listing_fee_required},
           .example_values = R"({
             "title": null, "description": null, "category": null, "condition": null,
             "fields": null,
             "price": {"amount": 3900, "currency": "EUR"}
           })"},
          api::command<listing::remove>(
              {.at = {del, "/v1/listings/{id}"},
               .open_to = circle::everybody,
               .summary = "Removes a listing.",
               .description = "Nobody but you can see it any more. This cannot be undone.",
               .problems = {code::invalid_transition},
               .example_values = R"({"status": "removed", "allowed_actions": []})"}),
          {.at = {post, "/v1/listings/{id}/publish"},
           .summary = "Puts a draft on sale.",
           .description = "If it matches a moderation rule, its status can be `pending_review` or "
                          "`rejected` instead.",
           .handler = publish_listing,
           .responses = {json_response_spec<listing::view>()},
           .problems = {code::invalid_transition, code::listing_fee_required}},
          api::command<listing::pause>(
              {.at = {post, "/v1/listings/{id}/pause"},
               .open_to = circle::everybody,
               .summary = "Takes a listing off sale for a while.",
               .description = "Items that a checkout has reserved can still be bought.",
               .problems = {code::invalid_transition},
               .example_values = R"({
                 "status": "paused",
                 "allowed_actions": ["edit", "resume", "close", "adjust_stock", "remove"]
               })",
               .allows_support = true}),
          api::command<listing::resume>(
              {.at = {post, "/v1/listings/{id}/resume"},
               .summary = "Puts a paused listing on sale again.",
               .problems = {code::invalid_transition, code::listing_fee_required}}),
          api::command<listing::close>(
              {.at = {post, "/v1/listings/{id}/close"},
               .open_to = circle::everybody,
               .summary = "Takes a listing off sale for good.",
               .description = "It stays visible, but cannot be put on sale again.",
               .problems = {code::invalid_transition},
               .example_values = R"({"status": "closed", "allowed_actions": ["remove"]})"}),
          {.at = {post, "/v1/listings/{id}/mark"},
           .summary = "Marks a classified ad as available, reserved or sold.",
           .description = "A sold ad is `paused`. Another mark puts it on sale again.",
           .handler = with_body<mark_ad>,
           .responses = {json_response_spec<listing::view>()},
           .problems = {code::invalid_transition, code::listing_fee_required},
           .example_values = R"({
             "mark": "reserved", "way_to_sell": "contact",
             "classified": {"mark": "reserved", "expires_at": "2027-04-30T12:00:00.000Z"}
           })"},
          {.at = {post, "/v1/listings/{id}/renew"},
           .summary = "Starts the time of a classified ad again.",
           .description = "It also puts an expired, sold or paused ad on sale again. The ad keeps "
                          "its place among the newest listings.",
           .handler = renew_ad,
           .responses = {json_response_spec<listing::view>()},
           .problems = {code::invalid_transition, code::listing_fee_required},
           .example_values = R"({
             "way_to_sell": "contact",
             "classified": {"mark": "available", "expires_at": "2027-04-30T12:00:00.000Z"}
           })"},
          api::command<listing::adjust_stock, listing::adjust_stock_body>(
              {.at = {post, "/v1/listings/{id}/stock-adjustments"},
               .summary = "Adds to the stock of a listing, or takes from it.",
               .description =
                   "`delta` is the difference. If you send `expected_quantity`, nothing "
                   "happens unless it is the present `quantity`. You cannot take away what is "
                   "sold or reserved.",
               .key = idempotency_key_rule::required,
               .problems = {code::insufficient_stock, code::invalid_transition,
                            code::limit_exceeded, code::listing_fee_required},
               .example_values = R"({
                 "delta": 2, "reason": "Found two more in the cellar.",
                 "expected_quantity": 1, "quantity": 3, "available": 3
               })"}),
      }};
}

}  // namespace resalehub
