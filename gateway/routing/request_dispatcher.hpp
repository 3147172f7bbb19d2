#pragma once
/// Answers every request of one listener: finds the route, waits for admission, makes the route's
/// checks in a fixed order (access token, rate limit, Accept, parameters, Idempotency-Key,
/// If-Match, body), calls the handler and adds the headers that all responses have. There is one
/// dispatcher for the public listener and one for the admin listener; each is called from all loops
/// of the gateway.

#include "gateway/routing/request_context.hpp"
#include "gateway/routing/route_matcher.hpp"
#include "gateway/server/http_application.hpp"

namespace resalehub {

/// Responds to a GET request whose path belongs to no route. Returns nothing if there is no page or
/// file at this address either.
using web_page_handler = std::function<task<std::optional<http_response>>(
    loop_state& loop, const http_request& request)>;

/// Both listeners serve the manual below this path, to everybody.
inline constexpr std::string_view manual_folder = "/manual/";

class request_dispatcher final : public http_application {
 public:
  /// The references must outlive the dispatcher. `pages` may be null.
  request_dispatcher(gateway_services& shared, listener served_on,
                     const std::vector<api_resource>& resources, web_page_handler pages);

  task<http_response> respond(http_request& request) override;
  std::string find_user(const http_request& request, const loop_executor& executor) override;
  std::optional<problem> check_large_body(const http_request& request,
                                          std::uint64_t bytes) override;
  void add_common_headers(const http_request& request, http_response& response) const override;
  bool is_websocket_path(std::string_view path) const override;
  task<upgrade_result> upgrade(http_request& request) override;
  void on_response(const access_log_entry& entry) override;

 private:
  task<http_response> dispatch_with_span(http_request& request);
  task<http_response> dispatch(http_request& request);
  std::optional<problem> check_admin_token(const http_request& request) const;
  result<matched_route> find_route(const http_request& request, http_response& refusal) const;
  task<std::optional<http_response>> try_serve_web_page(const http_request& request) const;
  task<std::optional<problem>> check_request(request_context& context, rate_limit_result& limit);
  task<result<websocket_accepted>> accept_websocket(http_request& request, const route& row);

  gateway_services& shared_;
  listener listener_;
  route_matcher matcher_;
  web_page_handler pages_;
};

}  // namespace resalehub
