// Routes for the API document and for a page about each problem code. The field `type` of an error
// response contains the address of that page.

#include "base/problem.hpp"
#include "gateway/api/shared/routes.hpp"
#include "gateway/pages/page_gzip.hpp"
#include "gateway/routing/content_negotiation.hpp"
#include "gateway/routing/route_templates.hpp"

namespace resalehub {
namespace {

/// `title` and `content` are inserted without escaping: pass only our own texts.
http_response make_html_page(std::string_view title, std::string_view content) {
  http_response out;
  out.content_type = "text/html; charset=utf-8";
  out.body = "<!doctype html><html lang=\"en\"><meta charset=\"utf-8\"><title>";
  (out.body += title) += "</title><main><h1>";
  ((out.body += title) += "</h1>") += content;
  out.body += "</main></html>\n";
  out.fields.emplace_back("Cache-Control", "public, max-age=3600");
  out.fields.emplace_back("Content-Security-Policy", "default-src 'none'");
  return out;
}

handler_result serve_problem_code_page(request_context& context) {
  const auto which = code_from_name(context.path_parameters.at(0));
  if (!which) co_return problem{code::not_found, "There is no problem code with this name."};
  const auto& row = code_row_of(*which);
  std::string content = "<p><code>";
  (content += row.name) += "</code>, HTTP status ";
  content += std::to_string(row.status);
  (content += "</p><p>") += row.advice;
  if (row.retryable) content += "</p><p>The same request may succeed later.";
  content += "</p><p><a href=\"/problems\">All problem codes</a></p>";
  co_return make_html_page(row.title, content);
}

handler_result list_problem_codes(request_context&) {
  std::string content = "<table>";
  for (const auto& row : all_codes()) {
    const std::string name{row.name};
    content += "<tr><td>" + std::to_string(row.status) + "<td><a href=\"/problems/" + name + "\">" +
               name + "</a><td>";
    content += row.title;
  }
  co_return make_html_page("Problem codes", content + "</table>");
}

template <listener served_on>
handler_result read_openapi(request_context& context) {
  static const std::string document = openapi_document(api_resources(), served_on);
  static const std::string gzipped = gzip_whole(document);
  const bool is_gzipped = accepts_gzip(context.request);
  http_response out;
  out.static_body = is_gzipped ? gzipped : document;
  if (is_gzipped) out.fields.emplace_back("Content-Encoding", "gzip");
  out.fields.emplace_back("Vary", "Accept-Encoding");
  out.fields.emplace_back("Cache-Control", "public, max-age=300");
  co_return out;
}

}  // namespace

api_resource documentation_routes() {
  using enum http_method;
  const success_response_spec openapi_response{
      .schema = [](schema_registry&) { return schema_parts::typed("object"); },
      .description = "An OpenAPI 3.1 document.",
      .example = R"({"openapi":"3.1.0"})"};
  return {
      .name = "Documentation",
      .description = "This document and the meaning of problem codes.",
      .path_parameters = {{"code", "A problem code, such as `rate_limited`."}},
      .open_to = circle::everybody,
      .routes = {
          {.at = {get, "/v1/openapi.json"},
           .summary = "Returns this document.",
           .caller = access::anonymous,
           .handler = read_openapi<listener::public_api>,
           .responses = {openapi_response}},
          {.at = {get, "/v1/openapi.json"},
           .summary = "Returns the document of the admin listener.",
           .caller = access::anonymous,
           .served_on = listener::admin,
           .handler = read_openapi<listener::admin>,
           .responses = {openapi_response}},
          {.at = {get, "/problems"},
           .summary = "Lists all problem codes as a web page.",
           .caller = access::anonymous,
           .served_on = listener::both,
           .handler = list_problem_codes,
           .responses = {text_response_spec("text/html",
                                            "<!doctype html><html lang=\"en\">...</html>")}},
          {.at = {get, "/problems/{code}"},
           .summary = "Explains a problem code on a web page.",
           .description = "The member `type` of a problem response is the address of this page.",
           .caller = access::anonymous,
           .served_on = listener::both,
           .handler = serve_problem_code_page,
           .responses = {text_response_spec("text/html",
                                            "<!doctype html><html lang=\"en\">...</html>")}},
      }};
}

}  // namespace resalehub
