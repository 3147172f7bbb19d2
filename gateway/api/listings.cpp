#include "actors/catalog/category_tree.hpp"
#include "actors/catalog/listing.hpp"
#include "actors/entity/row_key.hpp"
#include "gateway/routing/entity_lists.hpp"
#include "gateway/routing/route_templates.hpp"

namespace resalehub {
namespace {

/// Refuses a category that does not exist. Accepts nullopt, which means that an edit keeps the
/// category.
std::optional<problem> check_category(const request_context& context,
                                      const std::optional<std::string>& category) {
  if (!category || context.services().options.categories->contains(*category)) return std::nullopt;
  return invalid_field("/category", code::validation_failed,
                       "must be the id of a category: see GET /v1/categories");
}

handler_result create_listing(request_context& context) {
  const auto& body = context.body<listing::create_body>();
  if (auto refusal = check_category(context, body.details.category.value))
    co_return *std::move(refusal);
  auto seller = unpack_answer<user::seller_status>(co_await context.send(
      context.internal_query<user::query>(context.user(), user::read_seller_status{})));
  if (!seller) co_return std::move(seller).problem();
  const listing_id id{context.user().slot, context.ulid_from_idempotency_key("listing")};
  auto request = context.command<listing::command>(id, listing::create{body, *std::move(seller)});
  co_return to_http_response(co_await context.send(std::move(request)));
}

handler_result edit_listing(request_context& context) {
  const auto& body = context.body<listing::edit_body>();
  std::optional<std::string> category;
  body.for_each_present([&](auto member, std::uint64_t) {
    if (member.name == "category") category = body.values.category.value;
  });
  if (auto refusal = check_category(context, category)) co_return *std::move(refusal);
  auto command = packed_as<listing::command>(listing::edit{body});
  co_return co_await send_to_entity(context, listing_id::kind, request_mode::command,
                                    std::move(command));
}

handler_result list_categories(request_context& context) {
  const auto& options = context.services().options;
  auto out = json_response(200, options.categories->list_as_json(options.main_currency));
  out.fields.emplace_back("Cache-Control", "public, max-age=300");
  co_return out;
}

// -- lists ----------------------------------------------------------------------------------------

/// The filters in the query parameters of a list. Each listing is checked twice: by its index row,
/// which may be slightly outdated, and by its current state.
struct listing_filter {
  /// Matches the listings of this category and of its subcategories.
  std::optional<std::string> category;
  std::optional<listing::condition> condition;
  std::optional<user_id> seller;
  std::optional<resalehub::currency> currency;
  std::optional<std::int64_t> price_min;
  std::optional<std::int64_t> price_max;
  /// Without a status filter, all listings match except removed ones.
  std::optional<listing::phase> status;

  bool matches(const listing::filter_fields& one) const {
    return (!category || is_in_category(one.category)) &&
           (!condition || one.condition == *condition) && (!seller || one.seller_id == *seller) &&
           (!currency || one.price.currency == *currency) &&
           (!price_min || one.price.amount >= *price_min) &&
           (!price_max || one.price.amount <= *price_max) &&
           (status ? one.status == *status : one.status != listing::phase::removed);
  }

 private:
  bool is_in_category(std::string_view id) const {
    return id.starts_with(*category) &&
           (id.size() == category->size() || id[category->size()] == '.');
  }
};

bool is_sorted_by_price(std::string_view sort) { return sort == "price" || sort == "-price"; }

result<listing_filter> read_listing_filter(const request_context& context) {
  const auto& given = context.query_parameters;
  listing_filter out;
  if (const auto category = given.text_value("category")) out.category = std::string{*category};
  if (const auto condition = given.text_value("condition"))
    out.condition = enum_from_name<listing::condition>(*condition);
  if (const auto seller = given.text_value("seller_id")) {
    out.seller = id_from_text<user_id>(*seller);
    if (!out.seller)
      return problem{code::invalid_parameter, "The parameter seller_id must be the id of a user."}
          .at("?seller_id", code::invalid_parameter, "This is not the id of a user.");
  }
  if (const auto name = given.text_value("currency")) {
    out.currency = currency::from_text(*name);
    if (!out.currency)
      return problem{code::invalid_parameter, "The parameter currency must be a currency."}.at(
          "?currency", code::invalid_parameter, "This is not a currency of ISO 4217, as EUR is.");
  }
  out.price_min = given.integer_value("price[gte]");
  out.price_max = given.integer_value("price[lte]");
  // Amounts of different currencies cannot be compared.
  const bool needs_currency =
      out.price_min || out.price_max || is_sorted_by_price(*given.text_value("sort"));
  if (needs_currency && !out.currency) out.currency = context.services().options.main_currency;
  return out;
}

/// Chooses the smallest index that has the requested sort order.
list_query choose_list_query(const listing_filter& filter, std::string_view sort) {
  list_query out{.index = {}};
  std::string group{listing::published_listings};
  if (filter.seller) {
    group = listing::seller_index_group(*filter.seller);
    out.slot = filter.seller->slot;
  } else if (filter.category && sort != "-created_at") {
    group = listing::category_index_group(*filter.category);
  }
  if (!is_sorted_by_price(sort)) {
    out.index = sort == "-created_at" ? listing::creation_time_index(group)
                                      : listing::publication_time_index(group);
    return out;
  }
  out.index = listing::price_index(group, *filter.currency);
  out.descending = sort == "-price";
  if (filter.price_min)
    out.from = row_key::ascending(static_cast<std::uint64_t>(*filter.price_min));
  if (filter.price_max)
    out.to = row_key::ascending(static_cast<std::uint64_t>(*filter.price_max) + 1);
  return out;
}

handler_result respond_with_listings(const request_context& context, listing_filter filter) {
  auto listings = choose_list_query(filter, *context.query_parameters.text_value("sort"));
  listings.kind = listing_id::kind;
  listings.query = packed_as<listing::query>(listing::read{});
  listings.matches_row = [filter](std::string_view value) {
    listing::filter_fields row{};
    return unpack(value, row) && filter.matches(row);
  };
  listings.matches_entity = [filter](const std::string& json) {
    const auto now = from_own_json<listing::view>(json);
    return now && filter.matches({.category = now->details.category.value,
                                  .condition = now->details.condition,
                                  .seller_id = now->seller_id,
                                  .price = now->details.price.value,
                                  .status = now->status});
  };
  co_return co_await respond_with_entity_list(context, std::move(listings));
}

handler_result browse_listings(request_context& context) {
  auto filter = read_listing_filter(context);
  if (!filter) co_return std::move(filter).problem();
  filter->status = listing::phase::published;
  co_return co_await respond_with_listings(context, *std::move(filter));
}

handler_result list_own_listings(request_context& context) {
  auto filter = read_listing_filter(context);
  if (!filter) co_return std::move(filter).problem();
  filter->seller = context.user();
  if (const auto status = context.query_parameters.text_value("status"))
    filter->status = enum_from_name<listing::phase>(*status);
  co_return co_await respond_with_listings(context, *std::move(filter));
}

/// Returns the query parameters that the public list and the seller's own list of listings share,
/// followed by `more`.
parameter_specs listing_list_query_parameters(parameter_specs more) {
  const auto amount = [](std::string_view name, std::string_view description) {
    return parameter_spec{.name = name,
                          .kind = parameter_kind::integer,
                          .description = description,
                          .high = money_amount_max};
  };
  parameter_specs out{
      {.name = "category", .description = "Only listings of this category and its subcategories."},
      {.name = "condition",
       .kind = parameter_kind::choice,
       .description = "Only things in this condition.",
       .choices = "new|like_new|good|fair|poor"},
      {.name = "currency",
       .description = "Only prices in this currency, such as EUR. Without it, a filter or an order "
                      "by price takes the main currency of the market."},
      amount("price[gte]", "Only prices from this amount, in minor units."),
      amount("price[lte]", "Only prices up to this amount, in minor units."),
      {.name = "sort",
       .kind = parameter_kind::choice,
       .description = "Latest publication first, newest first, cheapest first or most expensive "
                      "first.",
       .choices = "-published_at|-created_at|price|-price",
       .default_value = "-published_at"},
      limit_parameter,
      cursor_parameter};
  out.insert(out.end(), more.begin(), more.end());
  return out;
}

}  // namespace

api_resource listing_routes() {
  using enum http_method;
  using api = entity_routes<listing_id, listing::command, listing::query, listing::view>;
  return {
      .name = "Listings",
      .description =
          "A listing offers one thing, in some quantity, at one price. Buyers see it while "
          "its status is `published`.",
      .path_parameters = {{"id", "The id of the listing."}},
      .example_values = R"({
        "display_name": "Mara",
        "title": "City bicycle, 28 inches",
        "description": "Three gears, new tyres, a scratch on the frame.",
        "category": "bikes.city",
        "condition": "good",
        "quantity": 1,
        "status": "published",
        "published_at": "2027-03-01T12:00:00.000Z",
        "allowed_actions": ["edit", "pause", "close", "adjust_stock", "remove"]
      })",
      .routes = {
          {.method = get,
           .pattern = "/v1/categories",
           .summary = "Returns the tree of categories.",
           .description = "Each listing belongs to one of them. The names are by language. "
                          "`currency` is the main currency of the market.",
           .caller = access::anonymous,
           .handler = list_categories,
           .responses = {json_response_spec<category_list>(200, "All categories.")},
           .example_values = R"({
             "id": "bikes", "names": {"en": "Bicycles", "de": "Fahrräder"}, "children": [],
             "currency": "EUR"
           })"},
          {.method = post,
           .pattern = "/v1/listings",
           .summary = "Creates a listing as a draft.",
           .description =
               "You need a seller account. Nobody else sees the draft until you publish it.",
           .key = idempotency_key_rule::required,
           .body = &json_body<listing::create_body>,
           .handler = create_listing,
           .responses = {json_response_spec<listing::view>(201)},
           .problems = {code::seller_not_ready, code::already_exists},
           .example_values = R"({
             "status": "draft",
             "published_at": null,
             "allowed_actions": ["edit", "publish", "adjust_stock", "remove"]
           })"},
          {.method = get,
           .pattern = "/v1/listings",
           .summary = "Lists the published listings of all sellers.",
           .description = "A change of a listing appears here within a second.",
           .caller = access::optional_sign_in,
           .parameters = listing_list_query_parameters(
               {{.name = "seller_id", .description = "Only listings of this user."}}),
           .handler = browse_listings,
           .responses = {page_response_spec<listing::view>()}},
          {.method = get,
           .pattern = "/v1/me/listings",
           .summary = "Lists your own listings.",
           .description = "A draft counts with the time of its creation.",
           .parameters = listing_list_query_parameters(
               {{.name = "status",
                 .kind = parameter_kind::choice,
                 .description = "Only listings with this status. Without it, all but the removed "
                                "ones.",
                 .choices = "draft|published|paused|sold_out|closed"}}),
           .handler = list_own_listings,
           .responses = {page_response_spec<listing::view>()}},
          api::query<listing::read>(
              {.method = get,
               .pattern = "/v1/listings/{id}",
               .summary = "Returns a listing.",
               .description =
                   "Everybody can see a listing that was published once. A draft or a removed "
                   "listing is 404 for everybody but its seller.",
               .caller = access::optional_sign_in}),
          {.method = patch,
           .pattern = "/v1/listings/{id}",
           .summary = "Changes a listing.",
           .description = "Fields that you leave out stay as they are. Use stock adjustments to "
                          "change the quantity.",
           .body = &json_body<listing::edit_body>,
           .handler = edit_listing,
           .responses = {json_response_spec<listing::view>()},
           .problems = {code::invalid_transition, code::currency_mismatch},
           .example_values = R"({
             "title": null, "description": null, "category": null, "condition": null,
             "price": {"amount": 3900, "currency": "EUR"}
           })"},
          api::command<listing::remove>(
              {.method = del,
               .pattern = "/v1/listings/{id}",
               .summary = "Removes a listing.",
               .description = "Nobody but you can see it any more. This cannot be undone.",
               .problems = {code::invalid_transition},
               .example_values = R"({"status": "removed", "allowed_actions": []})"}),
          api::command<listing::publish>({.method = post,
                                          .pattern = "/v1/listings/{id}/publish",
                                          .summary = "Puts a draft on sale.",
                                          .problems = {code::invalid_transition}}),
          api::command<listing::pause>(
              {.method = post,
               .pattern = "/v1/listings/{id}/pause",
               .summary = "Takes a listing off sale for a while.",
               .description = "Items that a checkout has reserved can still be bought.",
               .problems = {code::invalid_transition},
               .example_values = R"({
                 "status": "paused",
                 "allowed_actions": ["edit", "resume", "close", "adjust_stock", "remove"]
               })"}),
          api::command<listing::resume>({.method = post,
                                         .pattern = "/v1/listings/{id}/resume",
                                         .summary = "Puts a paused listing on sale again.",
                                         .problems = {code::invalid_transition}}),
          api::command<listing::close>(
              {.method = post,
               .pattern = "/v1/listings/{id}/close",
               .summary = "Takes a listing off sale for good.",
               .description = "It stays visible, but cannot be put on sale again.",
               .problems = {code::invalid_transition},
               .example_values = R"({"status": "closed", "allowed_actions": ["remove"]})"}),
          api::command<listing::adjust_stock, listing::adjust_stock_body>(
              {.method = post,
               .pattern = "/v1/listings/{id}/stock-adjustments",
               .summary = "Adds to the stock of a listing, or takes from it.",
               .description =
                   "`delta` is the difference. If you send `expected_quantity`, nothing "
                   "happens unless it is the present `quantity`. You cannot take away what is "
                   "sold or reserved.",
               .key = idempotency_key_rule::required,
               .problems = {code::insufficient_stock, code::invalid_transition,
                            code::limit_exceeded},
               .example_values = R"({
                 "delta": 2, "reason": "Found two more in the cellar.",
                 "expected_quantity": 1, "quantity": 3, "available": 3
               })"}),
      }};
}

}  // namespace resalehub
