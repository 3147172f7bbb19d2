#include <algorithm>

#include "actors/accounts/user.hpp"
#include "actors/trade/cart.hpp"
#include "gateway/routing/listing_quotes.hpp"
#include "gateway/routing/route_templates.hpp"

namespace resalehub {
namespace {

problem unknown_line_problem() { return {code::not_found, "This cart has no such line."}; }

/// Returns the cart with the current prices and problems of its listings.
task<result<answer>> read_priced_cart(request_context& context, cart_id id) {
  auto contents = unpack_answer<cart::contents>(
      co_await context.send(context.query<cart::query>(id, cart::read_contents{})));
  if (!contents) co_return std::move(contents).problem();
  auto quotes = co_await fetch_quotes(context, contents->lines);
  if (!quotes) co_return std::move(quotes).problem();
  answer out;
  out.version = contents->version;
  out.bytes = cart::view_json_at_current_prices(std::move(*contents), *quotes);
  co_return out;
}

/// Answers a change with the priced cart. If the prices cannot be read, answers with the cart's own
/// response, because the change has taken effect.
handler_result respond_with_cart(request_context& context, cart_id id, result<answer> changed) {
  if (!changed || changed->created) co_return to_http_response(std::move(changed));
  auto priced = co_await read_priced_cart(context, id);
  co_return to_http_response(priced ? std::move(priced) : std::move(changed));
}

handler_result open_cart(request_context& context) {
  auto pointer = unpack_answer<user::open_cart_response>(
      co_await context.send(context.command<user::command>(context.user(), user::open_cart{})));
  if (!pointer) co_return std::move(pointer).problem();
  const auto id = pointer->cart_id;
  auto opened = co_await context.send(context.command<cart::command>(id, cart::open{}));
  co_return co_await respond_with_cart(context, id, std::move(opened));
}

handler_result read_cart(request_context& context) {
  auto id = context.path_id<cart_id>();
  if (!id) co_return std::move(id).problem();
  co_return to_http_response(co_await read_priced_cart(context, *id));
}

handler_result add_item(request_context& context) {
  auto id = context.path_id<cart_id>();
  if (!id) co_return std::move(id).problem();
  const auto& body = context.body<cart::add_item_body>();
  const auto listing = parse_id<listing_id>(body.listing_id);
  if (!listing) co_return listing.problem();
  std::vector<request_envelope> queries;
  queries.push_back(context.query<cart::query>(*id, cart::read_contents{}));
  queries.push_back(context.query<listing::query>(*listing, listing::read_quote{}));
  auto responses = co_await context.loop.entities->send_all(std::move(queries));
  auto contents = unpack_answer<cart::contents>(std::move(responses[0]));
  if (!contents) co_return std::move(contents).problem();
  const auto quote = unpack_answer<listing::quote>(std::move(responses[1]));
  std::erase_if(contents->lines,
                [&](const sale_line& line) { return line.item.listing_id == *listing; });
  auto others = co_await fetch_quotes(context, contents->lines);
  // Send the command even if the listing's price could not be read: if this is a retry, the cart
  // returns its first response.
  cart::add_item command{.listing = quote ? *quote : listing::quote{},
                         .quantity = body.quantity.value};
  for (std::size_t i = 0; others && i < others->size(); ++i)
    command.others.push_back({contents->lines[i].item.listing_id, std::move((*others)[i])});
  auto request = context.command<cart::command>(*id, std::move(command));
  auto response = co_await context.send(std::move(request));
  co_return to_http_response(replayed_response_or_problem(std::move(response), quote));
}

handler_result accept_price(request_context& context, cart_id id, std::uint32_t line,
                            money unit_price) {
  auto contents = unpack_answer<cart::contents>(
      co_await context.send(context.query<cart::query>(id, cart::read_contents{})));
  if (!contents) co_return std::move(contents).problem();
  const auto found = std::find_if(contents->lines.begin(), contents->lines.end(),
                                  [&](const sale_line& one) { return one.number == line; });
  if (found == contents->lines.end()) co_return unknown_line_problem();
  const auto quote = co_await fetch_quote(context, found->item.listing_id);
  if (!quote) co_return quote.problem();
  auto request = context.command<cart::command>(id, cart::accept_price{line, unit_price, *quote});
  auto changed = co_await context.send(std::move(request));
  co_return co_await respond_with_cart(context, id, std::move(changed));
}

handler_result change_item(request_context& context) {
  auto id = context.path_id<cart_id>();
  if (!id) co_return std::move(id).problem();
  const auto line = cart::parse_line_number(context.path_parameters[1]);
  if (!line) co_return unknown_line_problem();
  const auto& body = context.body<cart::item_body>();
  if (auto refusal = cart::check_field_combination(body)) co_return *std::move(refusal);
  if (body.unit_price) co_return co_await accept_price(context, *id, *line, body.unit_price->value);
  auto changed = co_await context.send(
      context.command<cart::command>(*id, cart::set_quantity{*line, body.quantity->value}));
  co_return co_await respond_with_cart(context, *id, std::move(changed));
}

handler_result remove_item(request_context& context) {
  auto id = context.path_id<cart_id>();
  if (!id) co_return std::move(id).problem();
  const auto line = cart::parse_line_number(context.path_parameters[1]);
  if (!line) co_return unknown_line_problem();
  auto changed =
      co_await context.send(context.command<cart::command>(*id, cart::remove_item{*line}));
  co_return co_await respond_with_cart(context, *id, std::move(changed));
}

}  // namespace

api_resource cart_routes() {
  using enum http_method;
  return {
      .name = "Carts",
      .description =
          "A cart collects items and reserves nothing. Every response shows it with the "
          "present prices; `problems` says what has changed since an item was added. An item that "
          "cannot be bought now does not count in `totals`.",
      .path_parameters = {{"id", "The id of the cart."},
                          {"line_id", "The id of a line, from `lines` in the cart."}},
      .example_values = R"({
        "status": "open",
        "id": "1",
        "title": "City bicycle, 28 inches",
        "problems": [],
        "allowed_actions": ["add_item", "set_quantity", "accept_price", "remove_item"],
        "display_name": "Mara",
        "listing_id": "lst_VF413HFM8DKN4HV8VW6KXXS31Z5N3",
        "quantity": 1
      })",
      .routes = {
          {.method = post,
           .pattern = "/v1/carts",
           .summary = "Returns your open cart, or opens one.",
           .body = &json_body<empty_body>,
           .handler = open_cart,
           .responses = {json_response_spec<cart::view>(200, "The cart that was open already."),
                         json_response_spec<cart::view>(201, "A new cart.")}},
          {.method = get,
           .pattern = "/v1/carts/{id}",
           .summary = "Returns a cart with the present prices.",
           .description = "Only the owner of a cart can see it.",
           .handler = read_cart,
           .responses = {json_response_spec<cart::view>()}},
          {.method = post,
           .pattern = "/v1/carts/{id}/items",
           .summary = "Adds an item to a cart.",
           .description =
               "If the cart has the listing already, the quantities are added. All items "
               "of a cart have the same currency.",
           .key = idempotency_key_rule::required,
           .body = &json_body<cart::add_item_body>,
           .handler = add_item,
           .responses = {json_response_spec<cart::view>()},
           .problems = {code::forbidden, code::currency_mismatch, code::limit_exceeded,
                        code::insufficient_stock, code::invalid_transition}},
          {.method = patch,
           .pattern = "/v1/carts/{id}/items/{line_id}",
           .summary = "Changes the quantity of an item, or accepts its new price.",
           .description =
               "Send either `quantity`, or as `unit_price` the new price that you have seen. If "
               "the listing has yet another price, the response is 409 `price_changed`.",
           .body = &json_body<cart::item_body>,
           .handler = change_item,
           .responses = {json_response_spec<cart::view>()},
           .problems = {code::invalid_transition, code::price_changed, code::currency_mismatch},
           .example_values = R"({"unit_price": null})"},
          {.method = del,
           .pattern = "/v1/carts/{id}/items/{line_id}",
           .summary = "Removes an item from a cart.",
           .handler = remove_item,
           .responses = {json_response_spec<cart::view>()},
           .problems = {code::invalid_transition}},
      }};
}

}  // namespace resalehub
