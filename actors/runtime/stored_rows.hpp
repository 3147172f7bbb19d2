#pragma once
/// The values that the runtime stores in the state store; storage/keys.hpp has their keys. They are
/// encoded as MessagePack with field names, so a field that has been released is never renamed. The
/// decoding functions also read the compact form, and fail a check() on damaged bytes.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "actors/entity/entity.hpp"

namespace resalehub {

struct stored_timer {
  std::string name;
  instant due;
};

/// family::records: a snapshot of an entity after event `version`. Loading an entity applies the
/// later events to it. Every stored entity has a record, which may be empty, or a row of events
/// under `first_row_version`. So Bloom filters can tell without the disk that an entity is new.
struct stored_entity_record {
  std::uint64_t version = 0;
  std::string state;
  std::vector<stored_timer> timers;
};

/// family::events: the events of one decision and the timers that it changed. A row has one
/// decision or an array of consecutive ones. Its key has the version after them, or
/// `first_row_version`.
struct stored_commit {
  instant at;
  entity_id by;
  std::vector<std::string> events;
  std::vector<stored_timer> armed;
  std::vector<std::string> disarmed;  ///< names of the cancelled and fired timers
  /// The version of `by` after the decision that sent the command, or whose delivery the command
  /// answers. 0 if the command has another origin, or if that decision had no events.
  std::uint32_t cause = 0;
  std::uint64_t version = 0;  ///< of the entity after the decision; follows from the row's key
};
/// A row under this version starts with the entity's first event, however many it has.
inline constexpr std::uint64_t first_row_version = 1;

/// family::events, under `history_base_version`: the start of a history from which decisions were
/// deleted. The entity is `state` with the events after `version`; the decisions that are left
/// before it are only shown. It shares no field with `stored_commit`, and so reads as an empty one.
struct stored_history_base {
  std::uint64_t version = 0;
  std::string state;
  /// No decision after this version is deleted. Neither `version` nor that of the record is less.
  std::uint64_t swept_version = 0;
  instant changed_at;  ///< time of the latest deleted decision
};
inline constexpr std::uint64_t history_base_version = 0;

/// family::requests: the response to a request with an idempotency key. Retries of the request get
/// this response again.
struct idempotency_record {
  entity_id to;
  std::uint64_t fingerprint = 0;
  answer given;
  std::optional<problem> refused;
  /// The row with the bytes of the answer, if `given.bytes` is empty.
  std::optional<row_location> row;
  /// Set for a delivery whose answer has bytes. If they are a view, the sender does not need them.
  since_format<9, bool> is_view = {};
  static constexpr std::string_view packed_only_if_set[] = {"refused", "row"};
};

/// A command to another entity that waits in the outbox; stored in family::queue.
struct queued_send {
  entity_id to;
  std::string command;
  std::string tag;
  bool is_idempotent = false;        ///< see `send`
  since_format<9, instant> at = {};  ///< of the sender's decision
};
struct queued_call {
  std::string port;
  std::string key;
  std::string request;
  std::string tag;
  std::optional<std::string> ignored_answer = {};  ///< see `call_port`
  since_format<9, instant> at = {};
};
using queued_effect = std::variant<queued_send, queued_call>;
/// A delivery with the key that its row has, or would have, in the outbox.
struct outgoing_delivery {
  std::string key;
  queued_effect effect;
};

RESALEHUB_DESCRIBE(stored_timer, name, due)
RESALEHUB_DESCRIBE(stored_entity_record, version, state, timers)
RESALEHUB_DESCRIBE(stored_commit, at, by, events, armed, disarmed, cause)
RESALEHUB_DESCRIBE(stored_history_base, version, state, swept_version, changed_at)
RESALEHUB_DESCRIBE(idempotency_record, to, fingerprint, given, refused, row, is_view)
RESALEHUB_DESCRIBE(queued_send, to, command, tag, is_idempotent, at)
RESALEHUB_DESCRIBE(queued_call, port, key, request, tag, ignored_answer, at)

std::string encoded(const stored_entity_record& value);
std::string encoded(const stored_commit& value);
std::string encoded(const std::vector<stored_commit>& row);
std::string encoded(const stored_history_base& value);
std::string encoded(const idempotency_record& value);
std::string encoded(const queued_effect& value);
/// Encodes the command in the form that the `command` variant of every entity can decode.
std::string encoded(const receive_answer& value);

stored_entity_record decode_entity_record(std::string_view bytes);
/// Returns the decisions in a row of family::events: at least one, the oldest first.
std::vector<stored_commit> decode_commits(std::string_view key, std::string_view bytes);
stored_history_base decode_history_base(std::string_view bytes);
idempotency_record decode_idempotency_record(std::string_view bytes);
queued_effect decode_queued_effect(std::string_view bytes);

}  // namespace resalehub
