// Health checks and metrics of one node, for load balancers and Prometheus, and the console.

#include "base/log.hpp"
#include "gateway/pages/pages.hpp"
#include "gateway/routing/route_templates.hpp"

namespace resalehub {
namespace {

struct health_view {
  std::string status;  //!< `ok` for `/healthz`, and `ready` for `/readyz`.
  //! Set by `/readyz` if the node serves, but is not well, such as with a slow disk.
  since_format<9, std::string> detail = {};
};
RESALEHUB_DESCRIBE(health_view, status, detail)

handler_result read_health(request_context&) { co_return json_response(200, health_view{"ok"}); }

handler_result read_readiness(request_context& context) {
  const auto& node = context.services().ports.node;
  if (!node.ready()) co_return problem{code::shard_unavailable, node.not_ready_reason()};
  health_view shown{.status = "ready"};
  if (auto remark = node.ready_remark(); !remark.empty()) shown.detail = std::move(remark);
  co_return json_response(200, shown);
}

handler_result read_recent_log(request_context&) {
  http_response out{.body = recent_log_lines()};
  out.content_type = "text/plain; charset=utf-8";
  co_return out;
}

handler_result read_metrics(request_context& context) {
  http_response out{.body = context.services().ports.node.metrics_text()};
  out.content_type = "text/plain; version=0.0.4; charset=utf-8";
  co_return out;
}

}  // namespace

api_resource monitoring_routes() {
  using enum http_method;
  return {
      .name = "Monitoring",
      .description = "Health checks and metrics of one node, and the console.",
      .path_parameters = {{"name", "The name of the file."}},
      .example_values = R"({"status": "ok"})",
      .open_to = circle::everybody,
      .routes = {
          {.at = {get, "/healthz"},
           .urgency = urgency::exempt,
           .summary = "Returns 200 while the process is running.",
           .caller = access::anonymous,
           .served_on = listener::both,
           .rate = rate_class::none,
           .handler = read_health,
           .responses = {json_response_spec<health_view>()}},
          {.at = {get, "/readyz"},
           .urgency = urgency::exempt,
           .summary = "Returns 200 while the node can serve requests.",
           .description =
               "A load balancer should send requests to this node only while this is 200. "
               "Otherwise it is 503, and `detail` says why. A ready node has a `detail` only if it "
               "is "
               "in maintenance or cannot reach a running peer.",
           .caller = access::anonymous,
           .served_on = listener::both,
           .rate = rate_class::none,
           .handler = read_readiness,
           .responses = {json_response_spec<health_view>()},
           .example_values = R"({"status": "ready", "detail": "n1 cannot reach n3"})"},
          {.at = {get, "/metrics"},
           .summary = "Returns the metrics of the node in the Prometheus text format.",
           .caller = access::anonymous,
           .served_on = listener::admin,
           .rate = rate_class::none,
           .handler = read_metrics,
           .responses = {text_response_spec("text/plain", "resalehub_ready 1\n")}},
          admin_route({.at = {get, "/admin/log"},
                       .summary = "Returns the node's last 1,000 log lines, except requests.",
                       .handler = read_recent_log,
                       .responses = {text_response_spec("text/plain", R"({"event":"starting"})")}}),
          admin_route({.at = {get, "/console"},
                       .summary = "Returns the page of the operator's console.",
                       .handler = serve_console_file,
                       .responses = {text_response_spec("text/html", "<!doctype html>")},
                       .is_static_page = true}),
          admin_route({.at = {get, "/assets/{name}"},
                       .summary = "Returns a script, style sheet or font of the console.",
                       .handler = serve_console_file,
                       .responses = {text_response_spec("text/css", "body{margin:0}")},
                       .is_static_page = true}),
      }};
}

}  // namespace resalehub
