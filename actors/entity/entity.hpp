#pragma once
/// The types that the rules of an entity use. A rule gets the state, a command and a `context`, and
/// returns a `decision` with events, a reply and effects. Rules are pure functions over these
/// values; the runtime (actors/runtime/) stores the events, answers the caller and carries the
/// effects out.
///
/// An entity is a namespace with a `state`, a variant `event` of described structs, a protocol
/// (protocol.hpp), and these functions, which typed_entity.hpp finds by the type of the state:
///
///   senders senders_of(const state&, const command&);  // see RESALEHUB_SENDERS
///   result<decision<event>> decide(const state&, const command&, const context&);
///   void apply(state&, const event&);  // must accept every event
///   result<reply_value> ask(const state&, const query&, const context&);  // if it has queries
///   view view_of(const state&, const entity_id& viewer);  // if its protocol names a view
///   std::string push_body_json(const state&);  // optional: see `push::body`; may take the context
///   void rebuild_lookups(state&);  // optional: sets the members that a snapshot leaves out
///   void add_index_rows(const state&, std::vector<index_row>&);    // optional: rows in indexes
///   void add_figures(const state&, figure_list&);  // optional: see figures.hpp
///   void add_feed_events(const state&, const event&, feed_writer&);  // optional: see feed.hpp
///   std::vector<user_id> data_owners(const state&);  // optional: see personal_data.hpp
///
/// and RESALEHUB_ENTITY_KIND in its source (entity_kind.hpp, actors/modules/module.hpp).
///
/// The cluster's controller and the entities of fault-injection tests need no protocol. They
/// declare `command` and `query` as variants and reply with bytes: `ask` returns an `answer`, and
/// `std::string view_json(const state&, const entity_id& viewer)` takes the place of `view_of`.

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "actors/entity/caller.hpp"
#include "actors/entity/figures.hpp"
#include "actors/entity/market_parts.hpp"
#include "actors/entity/operating_record.hpp"
#include "actors/entity/personal_data.hpp"
#include "actors/entity/protocol.hpp"
#include "actors/entity/settings_source.hpp"
#include "base/data_format.hpp"
#include "base/described.hpp"
#include "base/encoding/message_pack.hpp"
#include "base/id.hpp"
#include "base/result.hpp"
#include "base/time.hpp"
#include "base/variant.hpp"

namespace resalehub {

/// Everything that a rule may use besides the state and the command.
struct context {
  entity_id self;
  entity_id caller;  ///< see caller.hpp; `self` for timers and answers
  instant now;
  request_id request;             ///< id of the request; a retry has the same id
  std::uint64_t version = 0;      ///< number of events of the entity so far
  std::uint64_t random_bits = 0;  ///< a new random number for every decision
  /// The version in the client's If-Match header.
  std::optional<std::uint64_t> expected_version = {};
  std::uint32_t format = data_format;  ///< the data format of the cluster
  market_parts parts = {};
  bool keeps_reply_value = false;  ///< see `request_envelope::takes_reply_value`
  /// The node's copy of the market's settings, which may be a second old. Null in a test without
  /// settings: there are then no fields, no fee rules and no restrictions.
  settings_pointer settings = {};
  operating_pointer operations = {};  ///< null in a test without a node
  /// The command is a client's, and the disk is nearly full. Other kinds than those with
  /// `entity_kind::writes_on_full_disk` need not ask, because the host refuses their commands.
  bool is_disk_full = false;

  /// Makes a new id in this slot. A decision that makes several ids must pass a different `number`
  /// for each.
  template <class Id>
  Id make_id(slot_number slot, std::uint64_t number = 0) const {
    return Id{slot, make_unique_ulid(number)};
  }
  ulid make_unique_ulid(std::uint64_t number) const;
  /// Returns for how long the market has been out since that time. Add it to a period in which a
  /// person has to act.
  milliseconds time_lost_since(instant start) const;
  bool is_from(const senders& allowed) const { return allowed.includes(caller, self); }
  bool has_version_conflict() const { return expected_version.value_or(version) != version; }
};

// -- replies --------------------------------------------------------------------------------------

/// Reply with `view_of(state, caller)`. The state then includes the events of the decision.
struct reply_view {};
/// An encoded reply. An entity with a protocol uses it only for `empty_reply`.
struct reply_bytes {
  std::string bytes;
};
/// Reply with the value of the decision's `store_row` effect, which must be the only one. The
/// idempotency record refers to that row instead of copying it, so a retry gets the current value
/// of the row. The row must exist as long as idempotency records are kept.
struct reply_stored_row {};
/// Send no reply yet. A later decision of this entity replies to the request with a
/// `deferred_reply`.
struct reply_deferred {};

struct reply {
  std::variant<reply_view, reply_value, reply_bytes, reply_stored_row, reply_deferred> content = {};
  bool created = false;  ///< true makes the gateway respond with HTTP status 201, not 200
};

/// The reply to an earlier request, whose own decision returned `reply_deferred`.
struct deferred_reply {
  request_id request;
  entity_id by;  ///< the caller of the earlier request; `reply_view` shows what this caller may see
  std::variant<reply_view, reply_value, reply_bytes, problem> content = reply_view{};
  bool created = false;
};

// -- effects: they happen only if the decision is committed ---------------------------------------

/// Sends a command to another entity. The runtime retries until the receiver answers; the receiver
/// processes the command only once. If `tag` is not empty, the sender gets the answer as a
/// `receive_answer` command.
struct send {
  entity_id to;
  std::string command;  ///< the receiver's `command` variant, encoded with `packed`
  std::string tag = {};
  /// The receiver's rules make a repeated command change nothing, however late it arrives, so the
  /// runtime stores no idempotency record. A repetition may get another answer than the first.
  bool is_idempotent = false;
};
/// Sends `command` to the entity itself at the time `at` or soon after. The timer survives
/// restarts. It replaces an earlier timer with the same name.
struct set_timer {
  std::string timer;
  instant at;
  std::string command;
};
struct cancel_timer {
  std::string timer;
};
/// Calls an external service (actors/ports/). The runtime retries until the service answers; the
/// entity gets the answer as a `receive_answer` command. All attempts have the same `key`, so that
/// the service carries out the call only once.
struct call_port {
  std::string port;
  std::string key;
  std::string request;  ///< the port's `request` variant, encoded with `packed`
  std::string tag;
  /// The entity would do nothing with this answer, so the runtime need not pass it on.
  std::optional<std::string> ignored_answer = {};
};
/// Pushes a message to the clients that watch a channel, on all nodes. Clients that are not
/// connected at that time never receive it.
struct push {
  std::string channel;         ///< name of the channel, such as "room:room_..."
  std::uint64_t sequence = 0;  ///< position in the channel; 0 for messages that are not numbered
  std::string type;            ///< type of the message, such as "chat.message"
  /// The message as JSON. If it is empty, `push_body_json` of the state after the decision is
  /// pushed. It must not contain a `person`: the gateway fills in names only in HTTP responses.
  std::string body;
};
/// Stores a row that cannot be derived from the state, such as a chat message.
struct store_row {
  std::string index;
  std::string key;
  std::string value;
};
/// Erases a row that `store_row` has stored. No `reply_stored_row` may refer to it.
struct erase_row {
  std::string index;
  std::string key;
};

using effect = std::variant<send, set_timer, cancel_timer, call_port, push, store_row, erase_row>;

template <class Event>
struct decision {
  std::vector<Event> events = {};
  resalehub::reply reply = {};
  std::vector<effect> effects = {};
  std::vector<deferred_reply> deferred_replies = {};
};

// -- rows -----------------------------------------------------------------------------------------

/// A row's key within the partition of its entity.
struct row_location {
  std::string index;
  std::string key;
  friend bool operator==(const row_location&, const row_location&) = default;
};

/// A row that the entity's `add_index_rows` function derives from its state. The runtime updates
/// the row when the state changes.
struct index_row {
  std::string index;
  std::string key;  ///< the rows of an index are sorted by the bytes of their keys
  std::string value;
  friend auto operator<=>(const index_row&, const index_row&) = default;
};

// -- answers --------------------------------------------------------------------------------------

/// The runtime sends an entity this command with the answer to its `send` or `call_port` effect, if
/// the effect has a tag.
struct receive_answer {
  std::string tag;
  std::string value;  ///< the receiver's encoded reply; empty if the request was refused
  /// A final refusal; the runtime itself retries after temporary failures.
  std::optional<problem> refused = {};
};

/// A position in the log of a partition.
struct commit_token {
  std::uint16_t partition = 0;
  std::uint64_t index = 0;
};

struct answer {
  std::string bytes;
  bool created = false;
  /// Version of the entity after the request; clients get it as the ETag.
  std::uint64_t version = 0;
  /// True if this is the stored answer to an earlier attempt of the request.
  bool replayed = false;
  /// For a command: a position up to which the log contains its decision. It is not serialised.
  std::optional<commit_token> commit = {};
  std::any value = {};  ///< replaces `bytes` for a request that `takes_reply_value`
  /// For a query: identifies the partition and the term of the leader that has answered. It is not
  /// serialised, and 0 from a node that proves every read.
  std::uint64_t leadership = 0;
};

RESALEHUB_DESCRIBE(receive_answer, tag, value, refused)
RESALEHUB_DESCRIBE(row_location, index, key)
RESALEHUB_DESCRIBE(commit_token, partition, index)
RESALEHUB_DESCRIBE(answer, bytes, created, version, replayed)

// -- shorter ways to write decisions --------------------------------------------------------------

/// Returns an empty reply, for a command whose reply only some senders need.
inline reply empty_reply() { return {.content = reply_bytes{}}; }

template <class Command>
std::string pack_command(const Command& command) {
  return packed_as<std::variant<Command>>(command);
}
template <class... Commands>
std::string pack_command(const std::variant<Commands...>& command) {
  return packed(command);
}

/// Like `send_to`, for a receiver whose kind is known only at run time. All `Ids` must take the
/// command.
template <class... Ids, class Command>
send send_to_one_of(const entity_id& receiver, const Command& command,
                    std::string tag = {}) requires sendable_to<Command, Ids...> {
  return {.to = receiver, .command = pack_command(command), .tag = std::move(tag)};
}
/// Compiles only if the receiver's protocol has the command. Include the receiver's header.
template <std::uint32_t Prefix, sendable_to<id<Prefix>> Command>
send send_to(const id<Prefix>& receiver, const Command& command, std::string tag = {}) {
  return send_to_one_of<id<Prefix>>(receiver, command, std::move(tag));
}
/// Returns the receiver's refusal, or its reply with the type that its protocol names.
template <class Command, class Reply = typename protocol_of<Command>::template reply_to<Command>>
result<typename Reply::value_type> reply_to_sent(const receive_answer& answered) {
  if (answered.refused) return *answered.refused;
  return Reply::decode(answered.value);
}

/// Sends to an entity without a protocol, such as those of tests. `Command` is its variant.
template <class Command, class Alternative>
send send_to(const entity_id& receiver, const Alternative& command, std::string tag = {}) {
  return {.to = receiver, .command = packed_as<Command>(command), .tag = std::move(tag)};
}
template <class Command, class Alternative>
set_timer set_timer_at(std::string timer, instant when, const Alternative& command) {
  return {.timer = std::move(timer), .at = when, .command = packed_as<Command>(command)};
}

}  // namespace resalehub
