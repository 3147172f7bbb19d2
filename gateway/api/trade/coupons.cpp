// Sellers manage their coupons on the public listener. The same handlers serve the marketplace's
// coupons on the admin listener, and for administrators.

#include "gateway/api/trade/coupons.hpp"

#include "base/text.hpp"
#include "gateway/api/catalog/listing_quotes.hpp"
#include "gateway/api/shared/change_report.hpp"
#include "gateway/routing/entity_lists.hpp"
#include "gateway/routing/route_templates.hpp"

namespace resalehub {
namespace {

handler_result create_coupon(request_context& context, const coupon::create_body& body) {
  if (context.row.caller == access::signed_in) CO_TRY_VOID(co_await check_seller(context));
  const coupon::create command{.body = body, .reported_by = reporter_of(context)};
  co_return co_await context.relay(coupon::derive_id(command.body.code.value, context.parts()),
                                   command);
}

handler_result list_coupons(request_context& context) {
  return respond_with_entity_list(context, {.index = coupon::issuer_index(context.caller_id())},
                                  coupon::read{});
}

handler_result disable_coupon(request_context& context) {
  const coupon::disable command{.reported_by = reporter_of(context)};
  co_return co_await context.relay(
      coupon::derive_id(context.path_parameters.at(0), context.parts()), command);
}

handler_result create_market_coupon(request_context& context, const coupon::create_body& body) {
  const auto& shared = context.services();
  if (!*shared.options.set->admin_moves_money)
    co_return problem{code::forbidden,
                      "The market pays for its coupons, so nobody can create one while "
                      "admin.moves_money is off."};
  co_return co_await create_coupon(context, body);
}

route as_market_coupon_route(route row) {
  if (row.at.method != http_method::post) return row;
  row.handler = with_body<create_market_coupon>;
  row.problems.push_back(code::forbidden);
  return row;
}

std::vector<route> make_coupon_routes(std::string_view all, std::string_view one) {
  std::vector<route> routes;
  routes.push_back(
      {.at = {http_method::post, all},
       .open_to = circle::sellers,
       .summary = "Creates a coupon.",
       .description = "Send either `percent_off` or `amount_off`. A code exists once in the whole "
                      "marketplace, in any case of its letters. The terms cannot be changed later.",
       .handler = with_body<create_coupon>,
       .responses = {json_response_spec<coupon::view>(201),
                     json_response_spec<coupon::view>(200, "You have this coupon already.")},
       .problems = {code::seller_not_ready, code::already_exists}});
  routes.push_back(
      list_route<coupon::view>({.at = {http_method::get, all},
                                .summary = "Lists your coupons, newest first.",
                                .description = "A new coupon appears here within a second.",
                                .handler = list_coupons}));
  routes.push_back({.at = {http_method::del, one},
                    .summary = "Disables a coupon.",
                    .description = "Checkouts that have reserved it can still be paid.",
                    .handler = disable_coupon,
                    .responses = {json_response_spec<coupon::view>()},
                    .example_values = R"({"status": "disabled", "allowed_actions": []})"});
  return routes;
}

}  // namespace

task<result<std::optional<std::string>>> fetch_email_key(
    const request_context& context, const std::vector<coupon::terms>& coupons) {
  std::optional<std::string> key;
  bool is_limited = false;
  for (const auto& one : coupons) is_limited |= one.rules.uses_per_person_max.has_value();
  if (!is_limited) co_return key;
  CO_TRY(account, co_await context.call(context.user(), user::read{}));
  const auto& email = account.profile.email.value;
  if (!email.empty()) key = to_hex(mac_of(context.services().keys.code, "coupon " + email));
  co_return key;
}

api_resource coupon_routes() {
  api_resource coupons{
      .name = "Coupons",
      .description =
          "A seller's coupon applies to that seller's items and lowers the seller's earning. The "
          "marketplace's coupon applies to all items and is paid from the commission.",
      .scope = "coupons",
      .path_parameters = {{"code", "The code of the coupon."}},
      .example_values = R"({
        "code": "SPRING10", "percent_off": 10, "uses_max": 100, "uses_per_person_max": 1,
        "status": "active", "allowed_actions": ["disable"]
      })",
      .open_to = circle::everybody};
  coupons.routes = make_coupon_routes("/v1/me/seller/coupons", "/v1/me/seller/coupons/{code}");
  for (auto& row : make_coupon_routes("/admin/coupons", "/admin/coupons/{code}"))
    coupons.routes.push_back(admin_route(as_market_coupon_route(std::move(row))));
  for (auto& row : make_coupon_routes("/v1/admin/coupons", "/v1/admin/coupons/{code}")) {
    if (row.at.method == http_method::get) continue;  // staff have /v1/admin/lists/coupons
    row.caller = access::administrator;
    row.needs_proof_from_staff = true;
    coupons.routes.push_back(as_market_coupon_route(std::move(row)));
  }
  return coupons;
}

}  // namespace resalehub
