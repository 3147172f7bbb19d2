#pragma once
/// A handler's input: one request, as the dispatcher has read and checked it, and the functions
/// with which handlers send commands and queries to entities and build responses. Used by the
/// request's coroutine only.

#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "actors/accounts/access_rights.hpp"
#include "base/encoding/message_pack.hpp"
#include "gateway/routing/json_document.hpp"
#include "gateway/routing/loop_state.hpp"
#include "gateway/routing/nearest_reads.hpp"
#include "gateway/routing/route.hpp"

namespace resalehub {

inline problem no_resource_problem() {
  return {code::not_found, "There is no resource at this address."};
}

/// Takes the reply for a client out of an answer. The document is null if there is no reply.
using document_of_answer = result<document_ptr> (*)(answer& from);

template <class Type>
result<document_ptr> take_document([[maybe_unused]] answer& from) {
  static_assert(Type::is_for_clients || Type::is_empty, "this reply is not for clients");
  if constexpr (Type::is_empty) {
    return document_ptr{};
  } else if (auto* value = std::any_cast<typename Type::value_type>(&from.value)) {
    return to_document(std::move(*value));
  } else {
    TRY(reply, Type::decode(from.bytes));
    return to_document(std::move(reply));
  }
}

/// Finds the stored answer to a command; see `request_context::replay_if_refused`.
struct replay_lookup {
  request_envelope request;
  document_of_answer read;
};

struct request_context {
  const http_request& request;
  const route& row;
  loop_state& loop;
  std::vector<std::string> path_parameters{};
  std::optional<session_claims> caller{};  ///< the caller's session; empty if not signed in
  access_rights rights{};
  bool has_dead_cookies = false;  ///< the request's cookies belong to a session that has ended
  /// The value of the header Token-Ignored; empty unless a public route has ignored a token.
  std::string_view why_token_ignored{};
  parameters query_parameters{};
  std::shared_ptr<const void> parsed_body{};  ///< see `with_body`
  std::string key{};                          ///< the Idempotency-Key, if the route requires one
  /// The request id derived from the Idempotency-Key; none if the route requires no key.
  request_id idempotent_request{};
  /// The hash of the query, If-Match and the body; 0 without an Idempotency-Key.
  std::uint64_t fingerprint = 0;
  request_identity in_format9{};                    ///< see `identify_in_format9`
  std::optional<std::uint64_t> expected_version{};  ///< version in the header If-Match
  steady_instant deadline{};
  bool reads_nearest = false;  ///< the nearest replica answers a query of `call`, `send` or `relay`
  /// False if the entity has changed since the version in its ETag: respond with the body even if
  /// the client has this version.
  mutable bool is_version_exact = true;
  mutable data_age age{};  ///< of the oldest replica that was read (nearest_reads.hpp)
  /// The id derived from an Idempotency-Key that the route honours without requiring it.
  request_id optional_key_id{};
  mutable bool is_replay = false;  ///< the last command with such a key got a stored answer
  std::shared_ptr<const replay_lookup> lookup_after_refusal{};

  gateway_services& services() const { return loop.shared; }
  market_parts parts() const { return services().ports.entities.parts(); }
  /// Returns the slot of a new person at this node, given an evenly distributed one.
  slot_number home_slot(slot_number any) const {
    const auto& settings = services().options;
    return parts().trade_slot(
        placement::slot_at_home(settings.homes, *settings.set->node_region, any));
  }
  entity_id caller_id() const {
    return caller ? static_cast<entity_id>(caller->user) : entity_id{};
  }
  /// Returns the signed-in user. Call it only in routes that require an access token.
  const user_id& user() const { return caller->user; }

  /// Returns the id in the path parameter with this number, counted from 0. Fails with not_found if
  /// it is malformed or of another kind.
  template <class Id>
  result<Id> path_id(std::size_t number = 0) const {
    if (const auto found = id_from_text<Id>(path_parameters.at(number))) return *found;
    return no_resource_problem();
  }

  /// Returns an id for an entity that this request creates. A retry with the same Idempotency-Key
  /// gets the same id.
  ulid ulid_from_idempotency_key(std::string_view purpose) const;

  // -- requests to entities ----------------------------------------------------------------------

  /// Makes a request on behalf of the caller. With an Idempotency-Key, the retry of a command gets
  /// the first response. So a handler must not send an entity two commands of one type.
  template <class Message, class Protocol = protocol_of<Message>>
  request_for<Message, Protocol> request_to(const typename Protocol::id_type& to,
                                            const Message& message) const {
    auto out = resalehub::request_to<Message, Protocol>(to, message, {}, deadline);
    add_caller(out);
    add_optional_key(out);
    return out;
  }
  /// Makes a request of the gateway itself. The handler must have checked the client's right to it.
  /// An optional Idempotency-Key does not apply, so each attempt counts against quotas and codes.
  template <class Message, class Protocol = protocol_of<Message>>
  request_for<Message, Protocol> gateway_request_to(const typename Protocol::id_type& to,
                                                    const Message& message) const {
    auto out = resalehub::request_to<Message, Protocol>(to, message, {}, deadline);
    add_caller(out);
    out.by = gateway_caller;
    return out;
  }
  /// Makes a request that is no message of a protocol: to the controller, or to the runtime.
  request_envelope make_request(entity_id to, request_mode mode, std::string body) const;

  /// Sends a command or query, and returns its reply.
  template <class Type>
  auto call(typed_request<Type> request) const {
    return await_reply<Type>(send_envelope(std::move(request)));
  }
  template <class Message>
  auto call(const typename protocol_of<Message>::id_type& to, const Message& message) const {
    return call(request_to(to, message));
  }

  /// Sends a query to several entities at once. With `age`, replicas may answer it.
  template <class Message>
  auto call_each(const std::vector<typename protocol_of<Message>::id_type>& ids,
                 const Message& message, data_age* age = nullptr) const {
    std::vector<request_envelope> requests(ids.size(), request_to({}, message));
    for (std::size_t i = 0; i < ids.size(); ++i) requests[i].to = ids[i];
    return await_replies<typename protocol_of<Message>::template reply_to<Message>>(
        query_nearest(loop, std::move(requests), age));
  }
  template <class First, class Second>
  auto call_both(typed_request<First> first, typed_request<Second> second) const {
    std::vector<request_envelope> requests{std::move(first), std::move(second)};
    return await_both<First, Second>(loop.entities->send_all(std::move(requests)));
  }

  /// Like `call`, but returns the facts of the answer, too.
  template <class Type>
  task<result<replied<typename Type::value_type>>> send(typed_request<Type> request) const {
    return await_replied<Type>(send_envelope(std::move(request)));
  }
  task<result<answer>> send(request_envelope request) const {
    return send_envelope(std::move(request));
  }

  /// Sends a command or query, and responds with its reply, or with 204 if it has none. The ETag is
  /// the `version` in the reply. That of a listing, for example, does not count reservations.
  template <class Type>
  handler_result relay(typed_request<Type> request) const {
    return relay_reply(std::move(request), take_document<Type>);
  }
  template <class Message>
  handler_result relay(const typename protocol_of<Message>::id_type& to,
                       const Message& message) const {
    return relay(request_to(to, message));
  }
  /// Relays to the entity that the path's first parameter names, or to the caller's account if the
  /// route `addresses_caller`.
  template <class Message, class Protocol = protocol_of<Message>>
  handler_result relay_to_path(const Message& message) const {
    return relay(request_to<Message, Protocol>(
        typename Protocol::id_type{addressed_entity(Protocol::id_type::kind)}, message));
  }

  /// Call this before checks that a retry may fail although its first attempt has succeeded. If the
  /// handler then refuses, and the entity has stored an answer to the command under the request's
  /// key, the client gets that answer. Without `to`, the entity is that of `relay_to_path`.
  template <class Command>
  void replay_if_refused(std::optional<entity_id> to = {},
                         document_of_answer read = take_document<reply_type_of<Command>>) {
    if (optional_key_id.is_none() && idempotent_request.is_none()) return;
    if (!to) to = addressed_entity(protocol_of<Command>::id_type::kind);
    if (to->is_none()) return;
    lookup_after_refusal = std::make_shared<replay_lookup>(
        replay_lookup{.request = lookup_of<Command>(*to), .read = read});
  }
  /// Makes a request that changes nothing. It gets the answer to the command that is stored under
  /// the request's key, or malformed_request if there is none: no entity can read its body.
  template <class Command>
  request_envelope lookup_of(const entity_id& to) const {
    auto out = make_request(to, request_mode::command, pack_command(Command()));
    add_optional_key(out);
    out.body = pack_command(no_query{});
    return out;
  }
  /// Returns the response that `replay_if_refused` has prepared for, or else the refusal.
  handler_result replay_or_refuse(const problem& refusal) const;

  /// Scans an index within the request's deadline.
  task<result<std::vector<listed_row>>> read_rows(scan wanted) const {
    wanted.deadline = deadline;
    return loop.entities->scan_index(std::move(wanted));
  }

  void add_caller(request_envelope& to) const;
  void add_optional_key(request_envelope& to) const;
  /// Makes a command keyed. `former` is its identity in data format 9.
  void add_key(request_envelope& to, const request_id& id, const request_identity& former) const;
  task<result<answer>> send_envelope(request_envelope sent) const;
  /// Returns an empty id if the path names no entity of this kind.
  entity_id addressed_entity(kind_prefix kind) const;
  handler_result relay_reply(request_envelope sent, document_of_answer read) const;
};

// -- responses -----------------------------------------------------------------------------------

/// Returns a response with this value as JSON.
template <class T>
http_response json_response(int status, T value) {
  http_response out{.status = status, .document = to_document(std::move(value))};
  out.fields.reserve(8);  // the dispatcher adds about six headers
  return out;
}
inline http_response no_content() { return {.status = 204}; }

/// Returns 201 if the entity was created, else 200, with the version as the ETag.
http_response to_http_response(const answer& from, document_ptr body);
template <class Reply>
result<http_response> to_http_response(result<replied<Reply>> from) {
  if (!from) return std::move(from).problem();
  return to_http_response(*from, to_document(std::move(from->reply)));
}

/// Decodes the response to a request of `make_request`.
template <class T>
result<T> unpack_answer(result<answer>&& from) {
  if (!from) return std::move(from).problem();
  return decode_packed<T>(from->bytes);
}

// -- lists ---------------------------------------------------------------------------------------

/// The query parameters `limit` and `cursor`.
struct page_request {
  std::size_t limit = 20;
  std::optional<std::string> after{};  ///< last key of the previous page; empty: the first page
};
result<page_request> page_request_of(const request_context& context);

struct page_position {
  //! Send it as `cursor` to get the next page. Null on the last one.
  std::optional<std::string> next_cursor;
  //! Always null, because lists are read forwards only.
  std::optional<std::string> prev_cursor = {};
  bool has_more;  //!< There is a next page.
};
RESALEHUB_DESCRIBE(page_position, next_cursor, prev_cursor, has_more)

/// Returns the position after a page, and adds the header Link to the next one. `last_key` is the
/// key of the last row that was read; empty if there is no next page.
page_position link_next_page(const request_context& context, std::string_view last_key,
                             http_response& response);

/// Responds with a struct whose member `page` this function sets.
template <class Page>
http_response page_response(const request_context& context, Page shown, std::string_view last_key) {
  http_response out;
  shown.page = link_next_page(context, last_key, out);
  out.document = to_document(std::move(shown));
  return out;
}

/// Responds with {"data":[...],"page":{...}}.
http_response list_response(const request_context& context, std::vector<document_ptr> items,
                            std::string_view last_key);

}  // namespace resalehub
