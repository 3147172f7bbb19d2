#pragma once
/// Requests to entities that know the type of their reply from the entity's protocol
/// (actors/entity/protocol.hpp). `entity_client::call` sends them. Any loop.

#include "actors/runtime/request.hpp"
#include "gateway/server/loop.hpp"

namespace resalehub {

/// `Type` is the `reply_type` of the message.
template <class Type>
struct typed_request : request_envelope {};

template <class Message>
using reply_type_of = typename protocol_of<Message>::template reply_to<Message>;
template <class Message, class Protocol = protocol_of<Message>>
using request_for = typed_request<typename Protocol::template reply_to<Message>>;

/// `Protocol` has to be named only for a message that is not declared in its entity's namespace.
template <class Message, class Protocol = protocol_of<Message>>
request_for<Message, Protocol> request_to(const typename Protocol::id_type& to,
                                          const Message& message, const entity_id& by,
                                          steady_instant deadline) {
  request_for<Message, Protocol> out{};
  out.to = to;
  out.by = by;
  out.takes_reply_value = Protocol::template is_query<Message>;
  out.mode = Protocol::template is_query<Message> ? request_mode::query : request_mode::command;
  out.body = packed_as<std::variant<Message>>(message);
  out.deadline = deadline;
  return out;
}

/// Moves or decodes the reply out of the answer to a `typed_request<Type>`.
template <class Type>
result<typename Type::value_type> take_reply(answer& from) {
  if (auto* value = std::any_cast<typename Type::value_type>(&from.value)) return std::move(*value);
  return Type::decode(from.bytes);
}
template <class Type>
result<typename Type::value_type> take_reply(result<answer>& from) {
  if (!from) return std::move(from).problem();
  return take_reply<Type>(*from);
}

/// A reply with the version and the other facts of its answer.
template <class Reply>
struct replied : answer {
  Reply reply;
};

template <class Type>
task<result<typename Type::value_type>> await_reply(task<result<answer>> sent) {
  auto response = co_await std::move(sent);
  co_return take_reply<Type>(response);
}

template <class Type>
task<std::vector<result<typename Type::value_type>>> await_replies(
    task<std::vector<result<answer>>> sent) {
  auto responses = co_await std::move(sent);
  std::vector<result<typename Type::value_type>> replies;
  for (auto& one : responses) replies.push_back(take_reply<Type>(one));
  co_return replies;
}

template <class First, class Second>
task<std::pair<result<typename First::value_type>, result<typename Second::value_type>>> await_both(
    task<std::vector<result<answer>>> sent) {
  auto responses = co_await std::move(sent);
  co_return std::pair{take_reply<First>(responses[0]), take_reply<Second>(responses[1])};
}

template <class Type>
task<result<replied<typename Type::value_type>>> await_replied(task<result<answer>> sent) {
  CO_TRY(response, co_await std::move(sent));
  CO_TRY(reply, take_reply<Type>(response));
  replied<typename Type::value_type> both{std::move(response), std::move(reply)};
  co_return both;
}

}  // namespace resalehub
