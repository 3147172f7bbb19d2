#pragma once
/// Parses the messages that clients send on the live channel, and encodes the messages of the
/// server. Pure functions, which any thread may call.

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include "actors/community/room.hpp"
#include "actors/entity/entity.hpp"
#include "base/encoding/json.hpp"
#include "base/result.hpp"
#include "base/time.hpp"
#include "gateway/routing/live_channels.hpp"

namespace resalehub {

inline constexpr std::string_view live_subprotocol = "resalehub.v1.json";
inline constexpr std::string_view chat_message_type = "chat.message";
/// The name by which every client calls the channel of its own user.
inline constexpr std::string_view own_channel = "user";
/// The same for the channel with the event log of its account.
inline constexpr std::string_view own_events_channel = "events";

/// Returns the name that clients use for a channel to which entities push.
std::string_view channel_name_for_clients(std::string_view channel);

// -- from the client ------------------------------------------------------------------------------

struct live_envelope {
  std::int64_t v = 1;
  std::optional<text<1, 64, text_form::printable_ascii>> id;
  text<1, 64, text_form::printable_ascii> type;
  std::optional<text<1, 100, text_form::printable_ascii>> ch;
  std::optional<raw_json> data;
  /// Fields of the server's messages. Accepted and ignored, so that a client can use one type for
  /// both.
  std::optional<raw_json> seq, ref, ts;

  /// Return the message's id and channel, or an empty text if the client sent none.
  std::string_view message_id() const { return id ? std::string_view{id->value} : ""; }
  std::string channel() const { return ch ? ch->value : ""; }
};
RESALEHUB_DESCRIBE(live_envelope, v, id, type, ch, data, seq, ref, ts)

struct hello_data {
  std::optional<std::int64_t> epoch;
  std::optional<text<0, 200>> client;
  /// For each channel to resume, the number of the last message that the client has.
  std::optional<std::map<std::string, std::int64_t>> last;
};
struct subscribe_data {
  std::optional<std::int64_t> after_seq;  ///< last message the client has; empty: only new ones
};
struct resume_data {
  std::optional<std::string> session;
  std::map<std::string, std::int64_t> channels;  ///< last message the client has, by channel
};
struct message_change_data {
  resalehub::message_id message_id;
  std::optional<resalehub::text<1, 4000, text_form::paragraph>> text;
  std::optional<std::uint64_t> version;
};
struct typing_data {
  bool on;
};
BOOST_DEFINE_ENUM_CLASS(presence_state, online, away, offline)
struct presence_data {
  presence_state state;
};
struct no_data {};
RESALEHUB_DESCRIBE(message_change_data, message_id, text, version)
RESALEHUB_DESCRIBE(typing_data, on)
RESALEHUB_DESCRIBE(presence_data, state)
RESALEHUB_DESCRIBE(hello_data, epoch, client, last)
RESALEHUB_DESCRIBE(subscribe_data, after_seq)
RESALEHUB_DESCRIBE(resume_data, session, channels)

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

/// A message from the server to a client. Its JSON leaves out empty members.
struct server_message {
  std::string_view type;
  std::string_view ref{};  ///< id of the client's message that this one answers
  std::string_view channel{};
  std::uint64_t sequence = 0;
  std::optional<instant> at{};
  std::string_view data = "{}";  ///< the payload of the message as JSON
};
struct typing_notice {
  resalehub::user_id user_id;
  bool on;
};
struct presence_notice {
  resalehub::user_id user_id;
  presence_state state;
};
RESALEHUB_DESCRIBE(typing_notice, user_id, on)
RESALEHUB_DESCRIBE(presence_notice, user_id, state)

std::string encode_message(const server_message& message);

/// Encodes a message that an entity pushes to the subscribers of a channel.
encoded_push encode_push(const push& one, instant now);

}  // namespace resalehub
