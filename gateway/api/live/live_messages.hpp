#pragma once
/// Declares the messages of the live channel, apart from those that entities push. The AsyncAPI
/// document is generated from these declarations (live_catalog.hpp). Pure functions, any thread.

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>

#include "actors/community/room.hpp"
#include "actors/entity/push_types.hpp"
#include "actors/integration/event_view.hpp"
#include "base/encoding/json.hpp"
#include "base/result.hpp"
#include "base/time.hpp"
#include "gateway/routing/live_channels.hpp"

namespace resalehub {

inline constexpr std::string_view live_subprotocol = "resalehub.v1.json";
/// The name by which every client calls the channel of its own user.
inline constexpr std::string_view own_channel = "user";
/// The same for the channel with the event log of its account.
inline constexpr std::string_view own_events_channel = "events";

/// Returns the name that clients use for a channel to which entities push.
std::string_view channel_name_for_clients(std::string_view channel);

// -- from the client ------------------------------------------------------------------------------

struct live_envelope {
  std::int64_t v = 1;  //!< The version of the protocol: 1.
  //! An id of your choice. Each response has it as its `ref`.
  std::optional<text<1, 64, text_form::printable_ascii>> id;
  text<1, 64, text_form::printable_ascii> type;
  std::optional<text<1, 100, text_form::printable_ascii>> ch;  //!< The name of the channel.
  std::optional<raw_json> data;
  // The server's messages have these members, and a client may use one type for both directions.
  std::optional<raw_json> seq;  //!< The server ignores it.
  std::optional<raw_json> ref;  //!< The server ignores it.
  std::optional<raw_json> ts;   //!< The server ignores it.

  /// Return the message's id and channel, or an empty text if the client sent none.
  std::string_view message_id() const { return id ? std::string_view{id->value} : ""; }
  std::string channel() const { return ch ? ch->value : ""; }
};
RESALEHUB_DESCRIBE(live_envelope, v, id, type, ch, data, seq, ref, ts)

struct hello_data {
  std::optional<std::int64_t> epoch;   //!< The server ignores it.
  std::optional<text<0, 200>> client;  //!< The name of your program. The server ignores it.
  //! Channels to resume at once, like the `channels` of `resume`.
  std::optional<std::map<std::string, std::int64_t>> last;
};
struct subscribe_data {
  //! The last `seq` that you have of this channel. Without it, you get only new messages.
  std::optional<std::int64_t> after_seq;
};
struct resume_data {
  std::optional<std::string> session;  //!< The server ignores it: any node can resume.
  //! For each channel, the last `seq` that you have of it, or 0.
  std::map<std::string, std::int64_t> channels;
};
struct message_change_data {
  resalehub::message_id message_id;  //!< One of your own messages.
  //! The new text. An edit must have it, and a deletion must not.
  std::optional<resalehub::text<1, 4000, text_form::paragraph>> text;
  //! If it is given, the change is refused unless the message still has this version.
  std::optional<std::uint64_t> version;
};
struct typing_data {
  bool on;  //!< True when you start typing, and false when you stop.
};
BOOST_DEFINE_ENUM_CLASS(presence_state, online, away, offline)
struct presence_data {
  presence_state state;  //!< What the other member should see.
};
struct no_data {};
RESALEHUB_DESCRIBE(message_change_data, message_id, text, version)
RESALEHUB_DESCRIBE(typing_data, on)
RESALEHUB_DESCRIBE(presence_data, state)
RESALEHUB_DESCRIBE(hello_data, epoch, client, last)
RESALEHUB_DESCRIBE(subscribe_data, after_seq)
RESALEHUB_DESCRIBE(resume_data, session, channels)

/// What the AsyncAPI document says about a type of message that clients send.
struct client_message_type {
  std::string_view name;
  std::string_view summary;
  bool needs_channel = false;
  json_schema (*data_schema)(schema_registry&) = nullptr;
};

/// Parses a client's message. Fails with the same problems as for a request body, and if the
/// protocol version `v` is not 1.
result<live_envelope> read_envelope(std::string_view message);
/// Returns the id of a message that read_envelope() has refused, so that the error message can
/// contain it. Returns an empty text if the id itself is missing or invalid.
std::string id_of_invalid_message(std::string_view message);

/// Reads the member `data` of a message as a T; a missing one is read as {}.
template <class T>
result<T> parse_payload(const live_envelope& message) {
  auto data = from_json<T>(message.data ? std::string_view{message.data->text} : "{}");
  if (data) return data;
  auto why = std::move(data).problem();
  // the error's JSON pointer starts at the whole message
  for (auto& one : why.errors) one.pointer.insert(0, "/data");
  return why;
}

// -- from the server ------------------------------------------------------------------------------

struct server_envelope {
  std::int64_t v = 1;  //!< The version of the protocol: 1.
  std::string_view type;
  std::optional<std::string_view> ref;  //!< The `id` of your message that this one answers.
  std::optional<std::string_view> ch;   //!< The name of the channel.
  //! The position in the channel. Chat messages and events count from 1 without gaps. The changes
  //! of a listing, an order or a cart may skip numbers. Other messages have none.
  std::optional<std::uint64_t> seq;
  std::optional<instant> ts;  //!< When the node sent the message.
  raw_json data;
};
RESALEHUB_DESCRIBE(server_envelope, v, type, ref, ch, seq, ts, data)

struct connection_limits {
  std::uint64_t subscriptions;    //!< The most channels that this connection may have.
  std::int64_t messages_per_min;  //!< The most messages that you may send in a minute.
};
struct welcome_data {
  std::string session;  //!< The name of this connection. Errors have it as their `request_id`.
  //! The time between the server's WebSocket pings, which your library must answer.
  std::int64_t heartbeat_ms;
  connection_limits limits;  //!< What this connection may do.
};
struct subscribed_data {
  //! The channel's latest `seq`, or the version of the snapshot. It is 0 on `user`.
  std::uint64_t head_seq;
  //! The present state, on the channel of a listing, an order or a cart.
  std::optional<raw_json> snapshot = {};
};
struct gap_data {
  std::optional<std::uint64_t> from = {};     //!< The first `seq` that is left out.
  std::optional<std::uint64_t> to = {};       //!< The last `seq` that is left out.
  std::optional<std::string> fetch_url = {};  //!< The HTTP list that starts at `from`.
};
BOOST_DEFINE_ENUM_CLASS(chat_send_status, sent, held)
struct chat_send_ack {
  resalehub::message_id message_id;  //!< The id of the stored message.
  std::uint64_t seq;                 //!< Its number in the room.
  chat_send_status status;  //!< `held`: its text is hidden until a moderator has approved it.
};
BOOST_DEFINE_ENUM_CLASS(chat_read_status, read)
struct chat_read_ack {
  std::uint64_t seq;        //!< The number that you sent.
  chat_read_status status;  //!< Always `read`.
};
struct typing_notice {
  resalehub::user_id user_id;  //!< The member, who may be you.
  bool on;                     //!< True while the member types.
};
struct presence_notice {
  resalehub::user_id user_id;  //!< The member, who may be you.
  presence_state state;        //!< Also `offline` when the member's subscription has ended.
};
struct draining_data {
  //! Wait this long before you connect again, so that the clients of a busy node come back spread
  //! over time.
  std::uint64_t reconnect_in_ms;
};
RESALEHUB_DESCRIBE(connection_limits, subscriptions, messages_per_min)
RESALEHUB_DESCRIBE(welcome_data, session, heartbeat_ms, limits)
RESALEHUB_DESCRIBE(subscribed_data, head_seq, snapshot)
RESALEHUB_DESCRIBE(gap_data, from, to, fetch_url)
RESALEHUB_DESCRIBE(chat_send_ack, message_id, seq, status)
RESALEHUB_DESCRIBE(chat_read_ack, seq, status)
RESALEHUB_DESCRIBE(typing_notice, user_id, on)
RESALEHUB_DESCRIBE(presence_notice, user_id, state)
RESALEHUB_DESCRIBE(draining_data, reconnect_in_ms)

/// The messages that a connection makes itself.
namespace connection_types {

inline constexpr live_type<welcome_data> welcome{"welcome", "Answers `hello`."};
inline constexpr live_type<subscribed_data> subscribed{
    "subscribed",
    "Answers `subscribe`, and `resume` for each channel. The channel's messages follow."};
inline constexpr live_type<no_data> unsubscribed{"unsubscribed", "Answers `unsubscribe`."};
inline constexpr live_type<no_data> resumed{
    "resumed",
    "Ends the answer to `resume` for one channel. It follows the missed messages, or a `gap`."};
inline constexpr live_type<gap_data> gap{
    "gap",
    "Messages of this channel are missing. With numbers, read them from `fetch_url`. Without "
    "numbers, read again what you show."};
inline constexpr live_type<chat_send_ack> send_ack{
    "ack", "Answers `chat.send` with the id, the number and the status of the stored message."};
inline constexpr live_type<chat_read_ack> read_ack{"ack", "Answers `chat.read` with its number."};
inline constexpr live_type<room::message> change_ack{
    "ack", "Answers `chat.edit` and `chat.delete` with the changed message."};
inline constexpr live_type<no_data> pong{"pong", "Answers `ping`."};
inline constexpr live_type<problem> error{"error",
                                          "Refuses one of your messages, or one channel of a "
                                          "`resume`. The data is a problem, as in HTTP responses."};
inline constexpr live_type<event_view> event{
    "event", "On `events`: an event of your account. Each arrives once, in the order of `seq`."};
inline constexpr live_type<typing_notice> typing{
    "chat.typing", "On `room:<id>`: a member has started or stopped typing."};
inline constexpr live_type<presence_notice> presence_changed{
    "presence.changed",
    "On `room:<id>`: a member has come or gone. A dead node cannot report that, so let the state "
    "expire."};
inline constexpr live_type<draining_data> draining{
    "server.draining", "The node is stopping, and will close the connection with 1012."};

inline constexpr std::tuple all{welcome,  subscribed, unsubscribed,     resumed, gap,
                                send_ack, read_ack,   change_ack,       pong,    error,
                                event,    typing,     presence_changed, draining};

}  // namespace connection_types

/// The members of a server's message besides its type and data. Empty ones become null.
struct message_head {
  std::string_view ref{};
  std::string_view channel{};
  std::uint64_t sequence = 0;
  std::optional<instant> at{};
};
/// `data` is JSON.
std::string encode_message(std::string_view type, const message_head& head, std::string data);

/// Encodes a message that an entity pushes to the subscribers of a channel.
encoded_push encode_push(const push& one, instant now);

}  // namespace resalehub
