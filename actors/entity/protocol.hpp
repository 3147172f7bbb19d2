#pragma once
/// The protocol of an entity: its commands and queries, each with the type of its reply. The
/// gateway takes the types of its calls from it, and the runtime refuses a reply of another type.
/// Types and pure functions, any thread.
///
///   RESALEHUB_PROTOCOL(order_id, view,
///                      command_list<client_reply<view, accept, ship>, no_reply<place, expire>>,
///                      query_list<client_reply<view, read>, internal_reply<quote, read_quote>>)

#include <any>
#include <cstdint>
#include <span>
#include <typeinfo>
#include <variant>

#include "base/encoding/format_codec.hpp"
#include "base/id.hpp"

namespace resalehub {

/// A reply of the type that the protocol names for the command or query.
struct reply_value {
  std::any value;
};

template <class Reply, bool IsForClients>
struct reply_type {
  using value_type = Reply;
  static constexpr bool is_for_clients = IsForClients;
  static constexpr bool is_empty = std::is_same_v<Reply, done>;

  static std::string encode(const std::any& value) {
    if constexpr (is_empty) return {};
    else return packed(std::any_cast<const Reply&>(value));
  }
  static result<Reply> decode([[maybe_unused]] std::string_view bytes) {
    if constexpr (is_empty) return done{};
    else if constexpr (IsForClients) return decode_any_format<Reply>(bytes);
    else return decode_packed<Reply>(bytes);
  }
};

template <class Type, class... Messages>
struct reply_group {
  using messages = boost::mp11::mp_list<Messages...>;
  using types = boost::mp11::mp_fill<messages, Type>;
};

/// The gateway may pass this reply on to a client.
template <class Reply, class... Messages>
using client_reply = reply_group<reply_type<Reply, true>, Messages...>;
/// Only the gateway and other entities may read this reply.
template <class Reply, class... Messages>
using internal_reply = reply_group<reply_type<Reply, false>, Messages...>;
/// The sender learns only that the message was accepted, whatever the rule's `reply` is.
template <class... Messages>
using no_reply = internal_reply<done, Messages...>;

/// A `reply_type` without its C++ type.
struct reply_codec {
  const std::type_info* type;
  std::string (*encode)(const std::any& value);
  bool is_for_clients;
};

template <class... Types>
std::span<const reply_codec> reply_codecs(boost::mp11::mp_list<Types...>) {
  static constexpr reply_codec all[] = {
      {&typeid(typename Types::value_type), Types::encode, Types::is_for_clients}...};
  return all;
}

template <class... Groups>
struct command_list {
  using messages = boost::mp11::mp_append<typename Groups::messages...>;
  using types = boost::mp11::mp_append<typename Groups::types...>;  ///< one for each message
};
template <class... Groups>
using query_list = command_list<Groups...>;

struct no_query {};  ///< Stands in for the queries of an entity that has none.

/// Leads from the type of an id to the protocol of its entities: `entity_protocol` defines the
/// function. A specialisation cannot do that, because protocols are declared in other namespaces.
template <class Id>
struct receiver_key {
#pragma GCC diagnostic push
#ifndef __clang__
#pragma GCC diagnostic ignored "-Wnon-template-friend"
#endif
  friend auto find_included_protocol(receiver_key);
#pragma GCC diagnostic pop
};
/// It compiles only if the header with the entity's protocol is included.
template <class Id>
using protocol_of_id = decltype(find_included_protocol(receiver_key<Id>{}));

/// `View` is the entity as a client sees it, or void.
template <class Id, class View, class Commands, class Queries = query_list<no_reply<no_query>>>
struct entity_protocol {
  using id_type = Id;
  using view_type = View;
  using commands = Commands;
  using queries = Queries;
  friend auto find_included_protocol(receiver_key<Id>) { return entity_protocol{}; }

  template <class Message>
  static constexpr bool is_query =
      boost::mp11::mp_contains<typename Queries::messages, Message>::value;
  /// The `reply_type` of a message. It does not compile if the entity has no such message.
  template <class Message>
  using reply_to =
      boost::mp11::mp_at<boost::mp11::mp_append<typename Commands::types, typename Queries::types>,
                         boost::mp11::mp_find<boost::mp11::mp_append<typename Commands::messages,
                                                                     typename Queries::messages>,
                                              Message>>;
};

/// The protocol of the entity in whose namespace a state or a message is declared.
template <class T>
using protocol_of = decltype(find_protocol(std::declval<const T&>()));
template <class T>
concept has_protocol = requires {
  typename protocol_of<T>;
};

/// True if the entities with this type of id have the command, or all commands of a variant.
template <class Id, class Command>
inline constexpr bool takes_command =
    boost::mp11::mp_contains<typename protocol_of_id<Id>::commands::messages, Command>::value;
template <class Id, class... Commands>
inline constexpr bool takes_command<Id, std::variant<Commands...>> = (takes_command<Id, Commands> &&
                                                                      ...);

template <class Command, class... Ids>
concept sendable_to = sizeof...(Ids) > 0 && (takes_command<Ids, Command> && ...);

}  // namespace resalehub

/// Declares `protocol`, the variants `command` and `query`, and the rules `decide`, `apply` and
/// `view_of` (entity.hpp). The arguments are those of `entity_protocol`.
#define RESALEHUB_PROTOCOL(...)                                                       \
  using protocol = entity_protocol<__VA_ARGS__>;                                      \
  using command = boost::mp11::mp_rename<protocol::commands::messages, std::variant>; \
  using query = boost::mp11::mp_rename<protocol::queries::messages, std::variant>;    \
  result<decision<event>> decide(const state&, const command&, const context&);       \
  void apply(state&, const event&);                                                   \
  protocol find_protocol(const auto&);                                                \
  protocol::view_type view_of(const state&, const entity_id& viewer);
