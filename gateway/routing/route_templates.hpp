#pragma once
/// Templates with which the files in gateway/api/ write their routes: a route names the C++ types
/// of its bodies, and the command or query that it passes to an entity. Include this file only
/// there, because it is slow to compile: it instantiates the JSON and MessagePack code of every
/// type that a route names.

#include <memory>
#include <string>
#include <type_traits>
#include <utility>

#include "base/json.hpp"
#include "base/message_pack.hpp"
#include "base/schema.hpp"
#include "gateway/routing/openapi.hpp"
#include "gateway/routing/request_context.hpp"

namespace resalehub {

struct empty_body {};  ///< for requests whose body is {} or missing

template <class Body>
inline constexpr body_type json_body{
    .may_be_absent = std::is_empty_v<Body>,
    .read = [](std::string_view json) -> result<std::shared_ptr<const void>> {
      auto body = from_json<Body>(json);
      if (!body) return std::move(body).problem();
      return std::shared_ptr<const void>{std::make_shared<Body>(*std::move(body))};
    },
    .canonical = [](const void* body) { return to_json(*static_cast<const Body*>(body)); },
    .schema = [](schema_registry& schemas) { return schemas.of<Body>(schema_use::request); }};

/// Describes a successful response with a `View` as JSON.
template <class View>
success_response_spec json_response_spec(int status = 200, std::string_view description = {}) {
  return {.status = status,
          .schema = [](schema_registry& schemas) { return schemas.of<View>(schema_use::response); },
          .description = description};
}

/// Describes a successful response with one page of a list whose items are a `View`.
template <class View>
success_response_spec page_response_spec() {
  return {.schema =
              [](schema_registry& schemas) {
                return page_schema(schemas.of<View>(schema_use::response));
              },
          .description = "One page of the list."};
}

/// Describes a successful response with text that is not JSON.
inline success_response_spec text_response_spec(std::string_view media_type,
                                                std::string_view example) {
  return {.schema = [](schema_registry&) { return std::string{R"({"type":"string"})"}; },
          .description = "The text.",
          .media_type = media_type,
          .example = example};
}

/// Makes a route of the admin listener. It needs no user and no rate limit, because the listener
/// checks the admin token for all its routes.
inline route admin_route(route row) {
  row.caller = access::anonymous;
  row.served_on = listener::admin;
  row.rate = rate_class::none;
  return row;
}

/// Routes that pass a command or query to an entity as it is and return the entity's response. The
/// first parameter of the path names the entity, unless the route `addresses_caller`. Routes that
/// need more than that have a handler of their own.
template <class Id, class Command, class Query, class View>
struct entity_routes {
  /// Completes a route that sends a command: sets its handler, body and response. `Alternative` is
  /// the command, one of the variant `Command`. If a `Body` is given, the command is constructed
  /// from the request's body. A DELETE has no body.
  template <class Alternative, class Body = empty_body>
  static route command(route row) {
    row.handler = [](request_context& context) -> handler_result {
      if constexpr (std::is_empty_v<Body>) {
        static const std::string packed_command = packed_as<Command>(Alternative{});
        return send_to_entity(context, Id::kind, request_mode::command, packed_command);
      } else {
        return send_to_entity(context, Id::kind, request_mode::command,
                              packed_as<Command>(Alternative{context.body<Body>()}));
      }
    };
    if (row.method != http_method::del) row.body = &json_body<Body>;
    if (row.responses.empty()) row.responses = {json_response_spec<View>()};
    return row;
  }

  /// Completes a route that sends a query: sets its handler and response. `Alternative` is the
  /// query, one of the variant `Query`.
  template <class Alternative>
  static route query(route row) {
    row.handler = [](request_context& context) -> handler_result {
      static const std::string packed_query = packed_as<Query>(Alternative{});
      return send_to_entity(context, Id::kind, request_mode::query, packed_query);
    };
    if (row.responses.empty()) row.responses = {json_response_spec<View>()};
    row.supports_if_none_match = true;
    return row;
  }
};

inline route with_fresh_proof(route row) {
  row.needs_fresh_proof = true;
  return row;
}

}  // namespace resalehub
