#include "gateway/routing/request_dispatcher.hpp"

#include <boost/asio/this_coro.hpp>

#include "actors/market/settings_copy.hpp"
#include "base/log.hpp"
#include "base/trace_context.hpp"
#include "gateway/auth/session_cookies.hpp"
#include "gateway/routing/authentication.hpp"
#include "gateway/routing/authorization.hpp"
#include "gateway/routing/compression.hpp"
#include "gateway/routing/content_negotiation.hpp"
#include "gateway/routing/cors.hpp"
#include "gateway/routing/fresh_proof.hpp"
#include "gateway/routing/idempotency.hpp"
#include "gateway/routing/market_gate.hpp"
#include "gateway/server/client_address.hpp"

namespace resalehub {
namespace {

constexpr std::string_view token_not_permitted = "not_permitted";  ///< a value of Token-Ignored

/// Replaces each segment by `*` unless it is an id or a part of the route: it may be a token, or a
/// name that a person has chosen.
std::string redact_path(std::string_view path, std::string_view route) {
  std::string redacted;
  redacted.reserve(path.size() + 1);
  while (!path.empty()) {
    const auto segment = path.substr(0, path.find('/', 1));
    const bool is_kept =
        route.find(segment) != route.npos || entity_id_from_text(segment.substr(1));
    redacted += is_kept ? segment : "/*";
    path.remove_prefix(segment.size());
  }
  return redacted;
}

// -- the checks of a route, in their order --------------------------------------------------------

freshness freshness_for(const route& row) {
  if (row.is_for_staff() || row.checks_standing) return freshness::exact;
  return row.at.method == http_method::get ? freshness::for_reading : freshness::for_writing;
}

task<std::optional<problem>> check_access(request_context& context) {
  if (context.row.moves_money && !*context.services().options.set->admin_moves_money)
    co_return problem{code::forbidden,
                      "This takes two members of staff: POST /v1/admin/approvals."};
  if (context.row.caller == access::anonymous) co_return std::nullopt;
  if (const auto guest = authenticate_guest(context.loop, context.request)) {
    if (context.row.caller == access::signed_in || context.row.is_for_staff())
      co_return problem{code::unauthenticated, "A guest can only fill a cart. Sign in first."};
    if (context.row.caller == access::signed_in_or_guest) context.caller = guest;
    co_return std::nullopt;
  }
  auto caller = co_await authenticate(context.loop, context.request, freshness_for(context.row));
  if (!caller) {
    const auto why = caller.problem().code;
    // Browsers delete an expired access token themselves. Do not delete it here: another tab may
    // have got a new one meanwhile.
    context.has_dead_cookies = uses_cookie_auth(context.request) &&
                               (why == code::session_revoked || why == code::unauthenticated);
    // If sign-in is optional, treat a caller with an expired or revoked token as anonymous.
    const bool has_ended = why == code::token_expired || why == code::session_revoked;
    if (context.row.caller == access::optional_sign_in && (has_ended || context.has_dead_cookies)) {
      context.why_token_ignored = why == code::token_expired     ? "expired"
                                  : why == code::session_revoked ? "revoked"
                                                                 : "invalid";
      co_return std::nullopt;
    }
    // A forged token costs the server a signature check, so limit refused tokens per address.
    const auto bucket = client_limit_key(context.request);
    const auto limit = take_rate_limit_permit(context.loop, rate_class::read, bucket);
    co_return limit.allowed ? std::move(caller).problem() : rate_limited_problem(limit);
  }
  if (auto& session = *caller) {
    // Without the right to use a public route as themselves, callers use it anonymously.
    if (context.row.caller == access::optional_sign_in &&
        check_rights(context.row, session->rights)) {
      context.why_token_ignored = token_not_permitted;
      co_return std::nullopt;
    }
    context.caller = session->claims;
    context.rights = std::move(session->rights);
  }
  if (!context.caller && context.row.caller != access::optional_sign_in)
    co_return problem{code::unauthenticated,
                      "Sign in and send the access token in the header Authorization."};
  co_return std::nullopt;
}

/// Takes away the roles that do not count in this session, also on routes that are not for staff.
std::optional<problem> check_second_factor(request_context& context) {
  if (context.rights.roles.empty()) return std::nullopt;
  const auto& shared = context.services();
  if (!shared.ports.settings.is_loaded())
    return problem{code::shard_unavailable, "This node has not read the safeguards yet."};
  context.rights = effective_rights(shared, std::move(context.rights));
  if (context.row.is_for_staff() && context.rights.roles.empty()) return second_factor_problem();
  return std::nullopt;
}

bool needs_fresh_proof(const request_context& context) {
  const auto& row = context.row;
  return row.needs_fresh_proof || (row.needs_proof_from_staff && row.is_for_staff());
}

std::optional<problem> check_headers_and_parameters(request_context& context) {
  const auto& row = context.row;
  if (row.responses.front().media_type == "application/json")
    if (auto refusal = check_accept(context.request)) return refusal;
  TRY(given, read_parameters(context.request.query, row.parameters));
  context.query_parameters = std::move(given);
  TRY_VOID(read_idempotency_key(context));
  TRY(expected, expected_version_of(context.request));
  context.expected_version = expected;
  if (context.expected_version && !row.accepts_if_match() && row.at.method != http_method::get)
    return problem{code::version_conflict,
                   "Leave out If-Match: there is no resource with a version at this address."};
  return std::nullopt;
}

std::optional<problem> parse_json_body(request_context& context) {
  const auto& request = context.request;
  const auto* type = context.row.handler.body;
  if (type == nullptr) {
    if (request.body.empty() || context.row.raw_body) return std::nullopt;
    return problem{code::unexpected_body, "Send this request without a body."};
  }
  std::string_view body = request.body;
  if (body.empty()) {
    if (!type->may_be_absent && request.header_count("content-length") == 0 &&
        request.header_count("transfer-encoding") == 0)
      return problem{code::length_required, "Send a JSON body with its Content-Length."};
    if (!type->may_be_absent)
      return problem{code::malformed_json, "The body is empty. Send a JSON object."};
    body = "{}";
  } else if (auto refusal = check_content_type(request)) {
    return refusal;
  }
  TRY(parsed, type->read(body));
  context.parsed_body = std::move(parsed);
  if (context.row.check_body != nullptr) TRY_VOID(context.row.check_body(context));
  return std::nullopt;
}

/// Returns true if a browser may have sent the request for a page that this listener has not
/// served. An attacker can make a name of their own resolve to the loopback address (DNS
/// rebinding), and a GET of that page has no Origin. So Host must be `localhost` or an IP address.
bool is_from_foreign_page(const http_request& request) {
  const auto host = request.field("host").value_or("");
  const auto name = host.substr(0, host.find(':'));
  const bool is_address =
      name.starts_with('[') || name.find_first_not_of("0123456789.") == std::string_view::npos;
  if (!is_address && name != "localhost") return true;
  return request.header_count("origin") > 0 &&
         request.field("origin") != "http://" + std::string{host};
}

/// A large file costs this node almost nothing, but a proxy must encrypt it, and buffers it for a
/// client that does not read. The shop's compressed files are below this size.
std::optional<problem> check_large_file_rate(gateway_services& shared, const http_request& request,
                                             const http_response& response) {
  constexpr std::size_t large_file_bytes = 256 * 1024;
  constexpr rate_rule rule{.permits = 120, .window_s = 60};
  if (response.static_body.size() <= large_file_bytes) return std::nullopt;
  const auto limit = shared.limits.take_by_rule(rule, "file/" + client_limit_key(request),
                                                shared.ports.clock.monotonic_us());
  if (limit.allowed) return std::nullopt;
  return rate_limited_problem(limit);
}

// -- headers of the response ----------------------------------------------------------------------

const std::string* find_response_header(const http_response& response, std::string_view name) {
  for (const auto& [known, value] : response.fields)
    if (known == name) return &value;
  return nullptr;
}

/// Turns the response into a 304 without a body if the client has this version already.
void apply_if_none_match(const request_context& context, http_response& response) {
  if (!context.row.supports_if_none_match || !context.is_version_exact || response.status != 200)
    return;
  const auto* tag = find_response_header(response, "ETag");
  if (tag == nullptr || !matches_if_none_match(context.request, *tag)) return;
  response.status = 304;
  response.body.clear();
  response.document.reset();
}

/// A client replaces a token that has ended, and a 304 for the new one would revive the response in
/// its own cache, header included. A token that only lacks a right stays in use.
void report_ignored_token(std::string_view why, http_response& response) {
  response.fields.emplace_back("Token-Ignored", why);
  if (why == token_not_permitted) return forbid_shared_caching(response);
  for (auto& [name, value] : response.fields)
    if (name == "Cache-Control") value = "no-store";
}

void add_route_headers(const request_context& context, const rate_limit_result& limit,
                       http_response& response) {
  const auto& row = context.row;
  response.route = row.at.pattern;
  const bool is_public =
      row.at.method == http_method::get && row.caller == access::optional_sign_in;
  // The owner may see more than others: caches must keep the responses to different callers apart.
  if (is_public) response.fields.emplace_back("Vary", "Authorization, Cookie");
  if (context.is_replay && response.status < 300 &&
      find_response_header(response, "Idempotent-Replayed") == nullptr)
    response.fields.emplace_back("Idempotent-Replayed", "true");
  if (context.has_dead_cookies) delete_session_cookies(response);
  if (context.age)
    response.fields.emplace_back("Data-Age-Ms", std::to_string(context.age->count()));
  if (find_response_header(response, "Cache-Control") == nullptr) {
    const bool cacheable =
        is_public && !context.caller && (response.status == 200 || response.status == 304);
    response.fields.emplace_back("Cache-Control", cacheable ? "public, no-cache" : "no-store");
  }
  if (row.at.method == http_method::get && !admits_anybody(context.services(), row.open_to))
    forbid_shared_caching(response);
  if (!context.why_token_ignored.empty()) report_ignored_token(context.why_token_ignored, response);
  // If the trace id differs from the request id, the client sent it. Then return our span to the
  // client.
  if (context.request.trace.find(context.request.request_id) == std::string::npos)
    response.fields.emplace_back("traceparent", context.request.trace);
  // `limit` is the route's own limit. If the handler responds with 429 because of another limit,
  // leave these headers out: they would say that requests are still allowed.
  const bool limited_by_handler = limit.allowed && response.status == 429;
  if (limit.rule.permits > 0 && !limited_by_handler) {
    response.fields.emplace_back("RateLimit-Policy",
                                 rate_limit_policy_header(row.effective_rate_class(), limit.rule));
    response.fields.emplace_back("RateLimit", rate_limit_header(row.effective_rate_class(), limit));
  }
}

}  // namespace

request_dispatcher::request_dispatcher(gateway_services& shared, listener served_on,
                                       const std::vector<api_resource>& resources,
                                       web_page_handler pages)
    : shared_(shared),
      listener_(served_on),
      matcher_(resources, served_on),
      pages_(std::move(pages)) {}

task<http_response> request_dispatcher::respond(http_request& request) {
  const auto sent = request.field("traceparent").value_or("");
  request.trace = make_traceparent(sent, request.request_id);
  auto* tracer = shared_.ports.tracer;
  if (tracer != nullptr && tracer->sample(request)) return dispatch_with_span(request);
  return dispatch(request);
}

task<http_response> request_dispatcher::dispatch_with_span(http_request& request) {
  const auto started_us = shared_.ports.clock.monotonic_us();
  auto response = co_await dispatch(request);
  shared_.ports.tracer->finish(request, response, started_us);
  co_return response;
}

task<http_response> request_dispatcher::dispatch(http_request& request) {
  http_response response;
  if (auto refusal = check_admin_token(request)) {
    response = to_response(*refusal, request);
    response.fields.emplace_back("Cache-Control", "no-store");
    co_return response;
  }
  auto matched = find_route(request, response);
  if (!matched && matched.problem().code == code::not_found) {
    auto page = co_await try_serve_web_page(request);
    if (page) response = *std::move(page);
    if (const auto why = check_large_file_rate(shared_, request, response))
      response = to_response(*why, request);
    if (find_response_header(response, "Cache-Control") == nullptr)
      response.fields.emplace_back("Cache-Control", "no-store");
    compress_response(request, response);
    co_return response;
  }
  if (!matched || matched->row == nullptr) {
    response.fields.emplace_back("Cache-Control", "no-store");
    co_return response;
  }
  auto& loop = shared_.loop_of(co_await boost::asio::this_coro::executor);
  request_context context{.request = request,
                          .row = *matched->row,
                          .loop = loop,
                          .path_parameters = std::move(matched->path_parameters),
                          .deadline = shared_.deadline()};
  const auto level =
      listener_ == listener::admin ? urgency::exempt : urgency_of(context.row, request);
  admission_permit permit;
  auto refusal = co_await loop.admission.admit(request, level, context.row.waits_for, permit);
  rate_limit_result limit;
  const auto cleared_doubts = shared_.ports.settings.cleared_doubts();
  if (!refusal) refusal = co_await check_request(context, limit);
  if (refusal) {
    response = to_response(*refusal, request);
  } else {
    auto outcome = co_await context.row.handler.run(context);
    if (!outcome && context.lookup_after_refusal) {
      const auto refused = outcome.problem();
      outcome = co_await context.replay_or_refuse(refused);
    }
    // The data that the handler has read may be newer than the settings that admitted the caller.
    if (context.row.at.method == http_method::get &&
        shared_.ports.settings.doubt_count() != cleared_doubts)
      refusal = co_await check_market_gate(context, context.row.open_to);
    if (outcome && !refusal) refusal = check_large_file_rate(shared_, request, *outcome);
    if (refusal) outcome = *std::move(refusal);
    response = outcome ? *std::move(outcome) : to_response(outcome.problem(), request);
  }
  document_reader reader{.is_support = context.rights.support.has_value(),
                         .settings = response.document ? shared_.settings() : nullptr};
  if (response.document) response.document->prepare_for(reader);
  // The ETag is the entity's version, which stays the same when the owner changes a fee.
  if (!reader.has_used_settings) apply_if_none_match(context, response);
  add_route_headers(context, limit, response);
  const bool is_picture = response.content_type.starts_with("image/");
  relabel_file_if_asked(request, response);
  if (is_picture) co_return response;  // its bytes must not change
  if (const auto document = std::exchange(response.document, {})) {
    auto* age = context.age ? &context.age : nullptr;
    const auto unnamed_people = fill_in_cached_names(loop, reader);
    if (!unnamed_people.empty()) co_await fill_in_missing_names(loop, unnamed_people, reader, age);
    response.body.reserve(2048);  // a listing fits
    document->write_to(response.body);
  }
  compress_response(request, response);
  co_return response;
}

std::string request_dispatcher::find_user(const http_request& request,
                                          const loop_executor& executor) {
  if (listener_ == listener::admin) return check_admin_token(request) ? "" : "operator";
  const auto user = find_signed_user(shared_.loop_of(executor), request);
  return user ? to_text(*user) : "";
}

std::optional<problem> request_dispatcher::check_large_body(const http_request& request,
                                                            std::uint64_t bytes) {
  TRY_VOID(check_admin_token(request));
  const auto matched = matcher_.match(request.method, request.path);
  if (!matched || matched->row == nullptr || matched->row->check_large_body == nullptr)
    return http_application::check_large_body(request, bytes);
  return matched->row->check_large_body(shared_, request, bytes);
}

task<std::optional<http_response>> request_dispatcher::try_serve_web_page(
    const http_request& request) const {
  const bool is_read = request.method == http_method::get || request.method == http_method::head;
  if (pages_ == nullptr || !is_read) co_return std::nullopt;
  auto& loop = shared_.loop_of(co_await boost::asio::this_coro::executor);
  const auto bucket = client_limit_key(request);
  const auto limit = take_rate_limit_permit(loop, rate_class::read, bucket);
  if (!limit.allowed) co_return to_response(rate_limited_problem(limit), request);
  co_return co_await pages_(loop, request);
}

/// Returns the route of the request. If there is none for its path and method, sets `refusal` to
/// the response.
result<matched_route> request_dispatcher::find_route(const http_request& request,
                                                     http_response& refusal) const {
  auto matched = matcher_.match(request.method, request.path);
  if (!matched) {
    refusal = to_response(matched.problem(), request);
    return matched;
  }
  if (matched->row != nullptr) return matched;
  if (listener_ == listener::public_api)
    if (auto preflight = preflight_response(shared_.options, request, matched->allowed_methods)) {
      refusal = *std::move(preflight);
      return matched;
    }
  refusal = to_response(
      problem{code::method_not_allowed, "Use one of the methods in the header Allow."}, request);
  refusal.fields.emplace_back("Allow", matched->allowed_methods);
  return matched;
}

task<std::optional<problem>> request_dispatcher::check_request(request_context& context,
                                                               rate_limit_result& limit) {
  if (auto refusal = co_await check_access(context)) co_return refusal;
  // Guests are limited by address, because anybody can get further guest tokens.
  const auto bucket = context.caller && !context.caller->is_guest()
                          ? to_text(context.caller->user)
                          : client_limit_key(context.request);
  limit = take_rate_limit_permit(context.loop, context.row.effective_rate_class(), bucket);
  if (!limit.allowed) co_return rate_limited_problem(limit);
  if (shared_.ports.settings.is_in_doubt() || !admits_anybody(shared_, context.row.open_to))
    if (auto refusal = co_await check_market_gate(context, context.row.open_to)) co_return refusal;
  if (auto refusal = check_rights(context.row, context.rights)) co_return refusal;
  if (auto refusal = check_second_factor(context)) co_return refusal;
  const auto format = context.services().ports.entities.cluster_format();
  if (auto refusal = require_format(format, context.row.since_format)) co_return refusal;
  if (auto refusal = check_headers_and_parameters(context)) co_return refusal;
  if (auto refusal = parse_json_body(context)) co_return refusal;
  add_fingerprint(context);
  if (needs_fresh_proof(context)) co_return co_await check_fresh_proof(context);
  co_return std::nullopt;
}

/// Checks the token that the admin listener requires for all its routes if the option `admin.token`
/// is set. Without a token, web pages in an operator's browser must be kept out instead.
std::optional<problem> request_dispatcher::check_admin_token(const http_request& request) const {
  if (listener_ != listener::admin) return std::nullopt;
  const auto& token = *shared_.options.set->admin_token;
  if (token.empty()) {
    if (!is_from_foreign_page(request)) return std::nullopt;
    return problem{
        code::origin_not_allowed,
        "Without admin.token, use localhost or an IP address, and no page of another origin."};
  }
  const auto matched = matcher_.match(request.method, request.path);
  if (matched && matched->row != nullptr && matched->row->is_static_page) return std::nullopt;
  if (!matched && (std::string{request.path} + '/').starts_with(manual_folder)) return std::nullopt;
  TRY(given, bearer_token_of(request));
  if (given && equals_in_constant_time(*given, token)) return std::nullopt;
  return problem{code::unauthenticated,
                 "Send the admin token in the header Authorization, as \"Bearer <token>\"."};
}

// -- WebSocket ------------------------------------------------------------------------------------

bool request_dispatcher::is_websocket_path(std::string_view path) const {
  return matcher_.find_websocket(path) != nullptr;
}

task<result<websocket_accepted>> request_dispatcher::accept_websocket(http_request& request,
                                                                      const route& row) {
  // Browsers let any page open a WebSocket, so the origin has to be checked here.
  if (!is_origin_allowed(shared_.options, request))
    co_return problem{code::origin_not_allowed, "Pages of this origin may not connect."};
  auto& loop = shared_.loop_of(co_await boost::asio::this_coro::executor);
  admission_permit permit;
  if (auto refusal = co_await loop.admission.admit(request, row.urgency, row.waits_for, permit))
    co_return *std::move(refusal);
  request_context context{.request = request, .row = row, .loop = loop};
  co_return co_await row.accept_websocket(context);
}

task<upgrade_result> request_dispatcher::upgrade(http_request& request) {
  const auto* row = matcher_.find_websocket(request.path);
  check(row != nullptr, "the server upgrades only paths for which is_websocket_path() is true");
  auto accepted = co_await accept_websocket(request, *row);
  if (accepted) co_return upgrade_result{*std::move(accepted)};
  auto response = to_response(accepted.problem(), request);
  response.route = row->at.pattern;
  response.fields.emplace_back("Cache-Control", "no-store");
  co_return upgrade_result{std::move(response)};
}

// -- every response of the listener ---------------------------------------------------------------

void request_dispatcher::add_common_headers(const http_request& request,
                                            http_response& response) const {
  if (listener_ == listener::public_api) add_cors_headers(shared_.options, request, response);
}

void request_dispatcher::on_response(const access_log_entry& entry) {
  shared_.ports.node.count_request(name_of(entry.method), entry.route, entry.status, entry.took_us);
  if (!*shared_.options.set->log_requests) return;
  const bool is_whole = *shared_.options.set->log_personal_data;
  const auto path = is_whole ? std::string{entry.path} : redact_path(entry.path, entry.route);
  log_event(log_level::info, "request",
            {{"request_id", entry.request_id},
             {"trace_id", entry.trace.empty() ? entry.request_id : trace_id_of(entry.trace)},
             {"listener", listener_ == listener::admin ? "admin" : "public"},
             {"method", name_of(entry.method)},
             {"route", entry.route},
             {"path", path},
             {"status", entry.status},
             {"address", is_whole ? entry.remote_address : ""},
             {"received_bytes", entry.received_bytes},
             {"sent_bytes", entry.sent_bytes},
             {"took_us", entry.took_us}});
}

}  // namespace resalehub
