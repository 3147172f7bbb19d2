#pragma once
/// Describes a fault that hits single messages or the actors that handle them, for example
/// `drop(message<credit>())`. `test_cluster::inject` makes it happen. Plain values; any thread.

#include <boost/mp11.hpp>
#include <string>
#include <string_view>

#include "base/described.hpp"
#include "cluster/network/node_messages.hpp"
#include "tests/simulation/machine.hpp"

namespace resalehub::simulation {

/// Selects some of the messages of a type. Messages are counted from the injection of the fault,
/// and a retry of the same request counts as another message.
struct message_filter {
  int nth = 1;                      ///< the first message that is hit
  int times = 1;                    ///< how many are hit from there on
  entity_id to_entity{};            ///< commands and queries: only those to this entity
  machine_number from_machine = 0;  ///< only those sent from this machine; 0: from any
  machine_number to_machine = 0;    ///< between nodes: only those to this machine; 0: to any
  kind_prefix to_kind{};  ///< only those to entities of this kind, such as `order_id::kind`
};

enum class message_kind : std::uint8_t {
  between_nodes,  ///< an alternative of `node_message`
  to_entity,      ///< a command or a query, sent by a client or by another entity
};

struct message_selector {
  std::string_view type;  ///< empty: all types
  message_kind kind = message_kind::to_entity;
  message_filter filter;
  const std::type_info* exact_type = nullptr;  ///< null: any type of this name
};

/// Selects messages of the type T: an alternative of `node_message`, or of an entity's commands or
/// queries. Without a filter it is the next one.
template <class T>
message_selector message(const message_filter& filter = {}) {
  constexpr bool between_nodes = boost::mp11::mp_contains<node_message, T>::value;
  return {.type = type_name<T>(),
          .kind = between_nodes ? message_kind::between_nodes : message_kind::to_entity,
          .filter = filter,
          .exact_type = &typeid(T)};
}

/// When a fault hits the actor that handles a message.
enum class moment : std::uint8_t {
  before,          ///< before it handles the message
  after_decision,  ///< an entity has decided, but nothing is committed
  /// The result is committed, but the sender has no response yet. For messages between nodes: at
  /// the next commit on the receiving node.
  after_commit,
};

enum class fault_action : std::uint8_t {
  drop,
  delay,
  duplicate,
  reorder,
  refuse,
  throw_in_handler,
  kill_receiver,
  crash_sender,
};

/// A delay that lasts until `test_cluster::release`.
inline constexpr milliseconds until_released = milliseconds::max();

struct actor_fault {
  fault_action action = fault_action::drop;
  message_selector message;
  moment when = moment::before;
  milliseconds delay{0};
  code error = code::shard_unavailable;
  bool kills_new_actor = false;  ///< `kill_receiver` also hits an entity that is not in memory
  bool waits_for_days = false;   ///< see `duplicate_days_later`
};

/// The message never arrives. The sender of a command gets `deadline_exceeded` at its deadline.
actor_fault drop(const message_selector& message);
actor_fault delay(const message_selector& message, milliseconds by);
/// The message arrives twice. It does not hit a client's command without an idempotency key, which
/// nothing repeats.
actor_fault duplicate(const message_selector& message);
actor_fault duplicate_late(const message_selector& message, milliseconds after);
/// The copy arrives in `test_market::verify`, which lets `late_copy_days` pass before. It hits no
/// request of a client, whose key lasts only for a day.
actor_fault duplicate_days_later(const message_selector& message);
inline constexpr std::chrono::days late_copy_days{3};
/// The message arrives after the next one to the same receiver, or after half a second if there is
/// none.
actor_fault reorder(const message_selector& message);
/// The message is not sent: a client gets `error`, and a node is told that it has no connection.
actor_fault refuse(const message_selector& message, code error = code::shard_unavailable);
/// The handler of the message throws an exception: that of an entity before or after its decision,
/// that of a node's own actor before its first effect. No handler runs after the commit, so the
/// actor is killed then.
actor_fault throw_in_handler(const message_selector& message, moment when = moment::before);
/// The actor that receives the message is killed. An entity dies alone; with `moment::before` only
/// one that is in memory is hit. A node exits when one of its own actors dies, and restarts after a
/// second.
actor_fault kill_receiver(const message_selector& message, moment when = moment::before);
/// The node that sent the message crashes directly afterwards and restarts after a second.
actor_fault crash_sender(const message_selector& message);

std::string to_text(const actor_fault& fault);
std::string describe_effect(const actor_fault& fault);

inline bool hits_receiver(fault_action action) {
  return action == fault_action::throw_in_handler || action == fault_action::kill_receiver;
}

}  // namespace resalehub::simulation
