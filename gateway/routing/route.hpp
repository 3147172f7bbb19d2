#pragma once
/// A route: a method and a path, what the dispatcher checks before the handler runs, and what the
/// API document says about it. The files in gateway/api/ build their routes once at start; after
/// that they never change, so any thread may read them.

#include <concepts>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/described.hpp"
#include "base/problem.hpp"
#include "base/result.hpp"
#include "gateway/auth/rate_limiter.hpp"
#include "gateway/routing/admission/urgency.hpp"
#include "gateway/routing/parameters.hpp"
#include "gateway/server/http_message.hpp"
#include "gateway/server/loop.hpp"

namespace resalehub {

struct gateway_services;
struct request_context;
struct value_layout;
struct websocket_accepted;
struct json_schema;
class schema_registry;

/// Whether a route needs an access token, and which role. An administrator has every role.
enum class access : std::uint8_t {
  anonymous,         ///< Authorization is ignored: a client may send its expired token at sign-in
  optional_sign_in,  ///< a token is checked if there is one
  signed_in,
  signed_in_or_guest,  ///< a guest token is accepted, too
  staff,               ///< any of the following roles
  moderator,
  support,
  administrator,
};
BOOST_DESCRIBE_ENUM(access, anonymous, optional_sign_in, signed_in, signed_in_or_guest, staff,
                    moderator, support, administrator)
/// The people whom a closed market admits to a route (market_gate.hpp), in addition to `access`.
enum class circle : std::uint8_t {
  unstated,   ///< that of the resource. If it has none either, a test fails
  everybody,  ///< signing in, legal pages, and a person's own account, orders, money and appeals
  viewers,    ///< people who may look: the route shows listings or other people
  traders,    ///< people who may list or buy: the route writes to other people
  sellers,    ///< people who may list
  buyers,     ///< people who may buy
};
BOOST_DESCRIBE_ENUM(circle, unstated, everybody, viewers, traders, sellers, buyers)
/// Which of the node's two HTTP servers serves the route.
enum class listener : std::uint8_t { public_api, admin, both };
enum class idempotency_key_rule : std::uint8_t { no, required };

/// Reads, re-encodes and describes request bodies of one C++ type.
struct body_type {
  bool may_be_absent = false;  ///< an empty body is read as {}
  result<std::shared_ptr<const void>> (*read)(std::string_view json) = nullptr;
  const value_layout* layout = nullptr;  ///< of the value that `read` returns
  json_schema (*schema)(schema_registry& schemas) = nullptr;
};

/// One status with which a route answers when it succeeds. Make it with a function of
/// route_templates.hpp.
struct success_response_spec {
  int status = 200;
  json_schema (*schema)(schema_registry& schemas) = nullptr;  ///< null: the response has no body
  /// Text for the API document. If it is empty, the default text of the status is used.
  std::string_view description{};
  std::string_view media_type = "application/json";
  std::string_view example{};  ///< empty: an example is made from the schema
};

/// A body whose bytes the handler reads itself, because they are signed or are not JSON. Make it
/// with a function of route_templates.hpp.
struct raw_body_spec {
  std::vector<std::string_view> media_types{};  ///< generated clients send the first one
  std::vector<std::string_view> form_fields{};  ///< set if the body is a form
};

/// Answers a request that has passed the checks of its route. Runs on the request's loop.
using handler_result = task<result<http_response>>;

struct request_handler {
  using function = handler_result (*)(request_context& context);

  constexpr request_handler() = default;
  template <std::convertible_to<function> Function>
  constexpr request_handler(Function given, const body_type* read = nullptr)
      : run(given), body(read) {}

  function run = nullptr;
  const body_type* body = nullptr;  ///< set by `with_body` of route_templates.hpp
};
using websocket_acceptor = task<result<websocket_accepted>> (*)(request_context& context);

struct route_address {
  http_method method;
  std::string_view pattern;  ///< pattern of the path, such as "/v1/listings/{id}"
};

/// For a route of the admin listener, where the dispatcher has checked the token.
inline std::optional<problem> allow_large_body(gateway_services&, const http_request&,
                                               std::uint64_t /*bytes*/) {
  return std::nullopt;
}

struct route {
  route_address at;
  /// For a busy market. The routes of staff and of the admin listener get theirs in routes.cpp.
  resalehub::urgency urgency = urgency::usual;
  side_queue waits_for = side_queue::none;
  /// Routes for staff and those of the admin listener need none.
  circle open_to = circle::unstated;
  std::string_view summary;  ///< what the operation does, as a sentence: "Puts a listing on sale."
  /// Further notes for the API document: who may call the route, what a retry does, what the
  /// response means.
  std::string_view description{};

  access caller = access::signed_in;
  listener served_on = listener::public_api;
  idempotency_key_rule key = idempotency_key_rule::no;
  /// The route's rate limit class. The default is `read` for GET and `write` for other methods.
  std::optional<rate_class> rate{};
  parameter_specs parameters{};    ///< query parameters that the route accepts
  bool takes_link_secret = false;  ///< the header Link-Secret admits a visitor

  request_handler handler{};
  /// Set if a GET is a WebSocket handshake; `handler` then answers HEAD only.
  websocket_acceptor accept_websocket = nullptr;

  std::vector<success_response_spec> responses{};  ///< none: 204
  std::vector<code> problems{};  ///< further problem codes; problem_codes_of() adds the common ones
  /// A JSON object with values for this route's examples; see `api_resource::example_values`.
  std::string_view example_values{};

  /// Respond with 304 if If-None-Match has the current ETag. Set this only if every change of the
  /// response also changes the version.
  bool supports_if_none_match = false;
  /// The route changes a resource with a version, although its path names none.
  bool has_version = false;
  /// The route reads or changes the caller's own user entity, not one that the path names.
  bool addresses_caller = false;
  /// The route returns a fixed page without data. It needs no admin token, which a browser cannot
  /// send when it opens an address.
  bool is_static_page = false;
  std::optional<raw_body_spec> raw_body{};
  /// Set if the body may exceed limits.body_bytes: see http_application::check_large_body().
  std::optional<problem> (*check_large_body)(gateway_services&, const http_request&,
                                             std::uint64_t bytes) = nullptr;
  /// An API key needs "<scope>:read" for GET, else "<scope>:write". Empty: keys are refused. The
  /// default is the scope of the resource.
  std::string_view scope{};
  /// Refused for API keys and for support that acts as the user.
  bool is_owner_only = false;
  /// Support that acts as the user may call the route although it changes more than the cart.
  bool allows_support = false;
  /// A suspended account may call the route although it is no GET.
  bool allows_suspended = false;
  /// Each request reads the caller's account first. Set this if the route writes to other people
  /// through an entity that has no copy of the caller's standing.
  bool checks_standing = false;
  /// The caller must have proved their identity recently (fresh_proof.hpp).
  bool needs_fresh_proof = false;
  /// The same, but only if the route is for staff. It is set for all text files of staff.
  bool needs_proof_from_staff = false;
  /// The route adds a factor. Staff who have none yet need a link instead of the fresh proof.
  bool adds_second_factor = false;
  /// An operator moves money by hand. Refused if the option admin.moves_money is off.
  bool moves_money = false;
  /// Programs call this route of the admin listener all the time, so the audit log leaves it out.
  bool is_routine = false;
  /// The route is refused until the cluster has this data format (base/data_format.hpp).
  std::uint32_t since_format = 0;
  /// A further check of the parsed body, before the handler.
  std::optional<problem> (*check_body)(const request_context&) = nullptr;

  /// Such a route sends its requests as `staff_caller`, not as the signed-in user.
  bool is_for_staff() const { return caller >= access::staff; }
  std::string required_scope() const {
    if (scope.empty()) return {};
    return std::string{scope} + (at.method == http_method::get ? ":read" : ":write");
  }
  rate_class effective_rate_class() const {
    return rate.value_or(at.method == http_method::get ? rate_class::read : rate_class::write);
  }
  /// Returns whether the route concerns an existing entity, whose version If-Match can name.
  bool accepts_if_match() const {
    return has_version || addresses_caller || at.pattern.find('{') != std::string_view::npos;
  }
};

struct path_parameter {
  std::string_view name;  ///< the parameter's name: "id" for "{id}" in the pattern
  std::string_view description;
};

/// The routes of one kind of resource and what they have in common in the API document.
struct api_resource {
  std::string_view name;  ///< heading of the routes in the API document, such as "Listings"
  std::string_view description;
  std::string_view scope{};  ///< see `route::scope`
  /// Describes each "{...}" placeholder in the path patterns of the routes.
  std::vector<path_parameter> path_parameters{};
  /// A JSON object with values for the examples in the API document. A field of a request or
  /// response body shows the value of the member with the same name; null leaves an optional field
  /// out. Times, money and ids of entities need no value.
  std::string_view example_values{};
  circle open_to = circle::unstated;  ///< for the routes that state none
  std::vector<route> routes{};
};

}  // namespace resalehub
