#pragma once
/// The sandbox of the messaging ports: it sends nothing, and keeps the latest messages as rows for
/// `GET /sandbox/outbox/...`. Each of 64 entities serves a range of slots. With up to 64 equal
/// partitions, a message is therefore stored in the log entry of its sender.

#include "actors/ports/messaging.hpp"

namespace resalehub::sandbox_outbox {

using sandbox_outbox_id = id<kind_prefix{"sob"}.packed>;
/// Returns the entity for the key of a call of a messaging port.
entity_id derive_id(std::string_view key);

/// Returns the index of the packed `outgoing_message`s of a channel, newest first.
std::string messages_index(messaging::channel channel);

/// Number of messages that one entity keeps. A further one replaces the oldest.
inline constexpr std::size_t messages_max = 500;

BOOST_DEFINE_ENUM_CLASS(phase, active)

struct stored {
  messaging::outgoing_id id;
  messaging::channel channel;
  instant at;
  user_id recipient = {};
};
RESALEHUB_DESCRIBE(stored, id, channel, at, recipient)

struct state {
  std::vector<stored> messages;  ///< oldest first
  std::uint64_t version = 0;
};
RESALEHUB_DESCRIBE(state, messages, version)

/// Sent by a timer. No deletion would erase a message to somebody without an account.
struct discard {
  stored message;
};
RESALEHUB_DESCRIBE(discard, message)
inline constexpr milliseconds unowned_lifetime = std::chrono::hours{1};

struct discarded {};
using event = std::variant<stored, discarded>;
RESALEHUB_PROTOCOL(sandbox_outbox_id, void,
                   command_list<internal_reply<messaging::receipt, messaging::outgoing_message>,
                                no_reply<discard>>)

}  // namespace resalehub::sandbox_outbox
