#pragma once
/// Templates with which the files in gateway/api/ write their routes: a route names the C++ types
/// of its bodies, and the command or query that it passes to an entity. Include this file only
/// there, because it is slow to compile: it instantiates the layout of every type that a route
/// names.

#include <memory>
#include <string>
#include <type_traits>
#include <utility>

#include "base/encoding/json.hpp"
#include "base/encoding/message_pack.hpp"
#include "base/encoding/schema.hpp"
#include "gateway/routing/content_negotiation.hpp"
#include "gateway/routing/entity_lists.hpp"
#include "gateway/routing/openapi.hpp"
#include "gateway/routing/request_context.hpp"

namespace resalehub {

struct empty_body {};  ///< for requests whose body is {} or missing

template <class Body>
void delete_body(void* body) {
  delete static_cast<Body*>(body);
}
/// Owns `body`. It avoids std::make_shared, which compiles a control block for each type.
inline result<std::shared_ptr<const void>> read_body(std::string_view json,
                                                     const value_layout& type, void* body,
                                                     void (*remove)(void*)) {
  std::shared_ptr<const void> owner{body, remove};
  TRY_VOID(json_text::read_into(json, json_text::text_source::client, body, type));
  return owner;
}

template <class Body, bool MayBeAbsent = std::is_empty_v<Body>>
inline constexpr body_type json_body{
    .may_be_absent = MayBeAbsent,
    .read = [](std::string_view json) -> result<std::shared_ptr<const void>> {
      return read_body(json, *layout_of<Body>, new Body{}, delete_body<Body>);
    },
    .layout = layout_of<Body>,
    .schema = [](schema_registry& schemas) { return schemas.of<Body>(schema_use::request); }};

template <class Body>
Body body_of_handler(handler_result (*)(request_context&, const Body&));

/// Makes the handler of a route from a function that also takes the request's body. A POST or PUT
/// whose handler takes none accepts an `empty_body`.
template <auto Function, bool MayBeAbsent = false, class Body = decltype(body_of_handler(Function))>
inline constexpr request_handler with_body{
    [](request_context& context) {
      return Function(context, *static_cast<const Body*>(context.parsed_body.get()));
    },
    &json_body<Body, MayBeAbsent>};
template <auto Function>
inline constexpr request_handler with_optional_body = with_body<Function, true>;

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

/// Completes the route of a list whose items are a `View`.
template <class View>
route list_route(route row) {
  row.parameters.insert(row.parameters.end(), {limit_parameter, cursor_parameter});
  row.responses.assign(1, page_response_spec<View>());
  return row;
}

/// Describes a successful response that is not JSON. The API document declares it as a file unless
/// its media type is one of text.
inline success_response_spec text_response_spec(std::string_view media_type,
                                                std::string_view example) {
  return {.schema = [](schema_registry&) { return schema_parts::typed("string"); },
          .description = "The text.",
          .media_type = media_type,
          .example = example};
}

/// Describes a request body that is a file. The handler must also accept `any_file_type`, which is
/// the only media type that all generated clients can send.
inline raw_body_spec file_body(std::vector<std::string_view> media_types = {}) {
  media_types.insert(media_types.begin(), any_file_type);
  return {.media_types = std::move(media_types)};
}

inline raw_body_spec picture_body() { return file_body({"image/jpeg", "image/png", "image/webp"}); }

inline raw_body_spec form_body(std::vector<std::string_view> fields) {
  return {.media_types = {"application/x-www-form-urlencoded"}, .form_fields = std::move(fields)};
}

/// Makes a route of the admin listener. It needs no user and no rate limit, because the listener
/// checks the admin token for all its routes.
inline route admin_route(route row) {
  row.caller = access::anonymous;
  row.served_on = listener::admin;
  row.rate = rate_class::none;
  return row;
}

/// Completes routes that pass a command or query to an entity as it is, and respond with its reply.
/// With `IdOfUser`, a function, the entity is one of the caller's own. Else see `relay_to_path`.
template <class Protocol, auto IdOfUser = nullptr>
struct entity_routes {
  /// If a `Body` is given, the command is constructed from the request's body.
  template <class Command, class Body = void>
  static route command(route row) {
    if constexpr (std::is_void_v<Body>) row.handler = send<Command>;
    else row.handler = with_body<send_with_body<Command, Body>>;
    return with_reply<Command>(std::move(row));
  }

  template <class Query>
  static route query(route row) {
    row.handler = send<Query>;
    row.supports_if_none_match = std::is_null_pointer_v<decltype(IdOfUser)>;
    return with_reply<Query>(std::move(row));
  }

 private:
  template <class Message>
  static handler_result relay(request_context& context, const Message& message) {
    if constexpr (std::is_null_pointer_v<decltype(IdOfUser)>)
      return context.relay_to_path<Message, Protocol>(message);
    else return context.relay(IdOfUser(context.user()), message);
  }
  template <class Message>
  static handler_result send(request_context& context) {
    return relay(context, Message{});
  }
  template <class Command, class Body>
  static handler_result send_with_body(request_context& context, const Body& body) {
    return relay(context, Command{body});
  }
  template <class Message>
  static route with_reply(route row) {
    using type = typename Protocol::template reply_to<Message>;
    if (row.responses.empty()) row.responses = {json_response_spec<typename type::value_type>()};
    return row;
  }
};

inline route with_fresh_proof(route row) {
  row.needs_fresh_proof = true;
  return row;
}

}  // namespace resalehub
