#pragma once
/// The sender of a request. A person or an entity is named by its id. Staff, operators, the gateway
/// and the runtime have one reserved id each. The empty id is a visitor, who has no rights.
///
/// An entity declares the `senders` of each of its commands (entity.hpp), and the runtime refuses
/// all other callers. The rules then check only which person or entity it is. Values, any thread.

#include <array>
#include <cstdint>
#include <optional>

#include "base/described.hpp"
#include "base/id.hpp"

namespace resalehub {

enum class caller_kind : std::uint8_t {
  visitor,    ///< a client that is not signed in
  person,     ///< a user or a guest; also the entity of that user
  entity,     ///< any other entity
  staff,      ///< a user with a role, on a route for staff
  operator_,  ///< a client of the admin listener, or a subcommand
  gateway,    ///< a handler that has checked a password, a code or a signature itself
  runtime,    ///< the node: the feed, the ports of the sandbox, the cluster's own requests
  /// A test of the fault-injection kit has named no caller.
  /// It may be a visitor or any of the four above, and has the rights of all of them.
  unnamed,
};
BOOST_DESCRIBE_ENUM(caller_kind, visitor, person, entity, staff, operator_, gateway, runtime,
                    unnamed)

/// Returns the reserved id of `staff` or a later kind. No text of an id has its prefix.
constexpr entity_id reserved_caller(caller_kind kind) {
  return {.kind = "*", .slot = static_cast<slot_number>(kind)};
}
inline constexpr auto staff_caller = reserved_caller(caller_kind::staff);
inline constexpr auto operator_caller = reserved_caller(caller_kind::operator_);
inline constexpr auto gateway_caller = reserved_caller(caller_kind::gateway);
inline constexpr auto runtime_caller = reserved_caller(caller_kind::runtime);
inline constexpr auto unnamed_caller = reserved_caller(caller_kind::unnamed);

caller_kind kind_of_caller(const entity_id& caller);
/// Returns the id of a person or an entity, and the empty id for all other callers. Reserved ids
/// are never stored or sent to other nodes.
entity_id person_or_entity(const entity_id& caller);

/// A caller in a message between nodes.
struct remote_caller {
  entity_id by;
  std::optional<caller_kind> by_kind = {};

  static remote_caller of(const entity_id& caller);
  entity_id id() const;
};
RESALEHUB_DESCRIBE_GROUP(remote_caller, by, by_kind)

/// A set of callers. Combine those of `sent_by` with `|`.
struct senders {
  std::uint8_t kinds = 0;  ///< bit n stands for the n-th `caller_kind`
  bool has_self = false;
  std::size_t entity_count = 0;
  std::array<kind_prefix, 4> entities = {};

  bool includes(const entity_id& caller, const entity_id& self = {}) const;

  friend constexpr senders operator|(const senders& some, const senders& more) {
    auto all = some;
    all.kinds |= more.kinds;
    all.has_self = all.has_self || more.has_self;
    for (std::size_t n = 0; n < more.entity_count; ++n)
      all.entities.at(all.entity_count++) = more.entities[n];
    return all;
  }
  friend bool operator==(const senders&, const senders&) = default;
};

namespace sent_by {

constexpr senders any(caller_kind kind) {
  return {.kinds = static_cast<std::uint8_t>(1U << static_cast<unsigned>(kind))};
}
inline constexpr senders nobody{};
inline constexpr auto visitor = any(caller_kind::visitor);
inline constexpr auto person = any(caller_kind::person);
inline constexpr auto staff = any(caller_kind::staff);
inline constexpr auto operator_ = any(caller_kind::operator_);
inline constexpr auto staff_or_operator = staff | operator_;
inline constexpr auto gateway = any(caller_kind::gateway);
inline constexpr auto runtime = any(caller_kind::runtime);
inline constexpr auto any_entity = any(caller_kind::entity);
/// The entity's timers, the answers to its deliveries, and the erasure of a person in it.
inline constexpr senders self{.has_self = true};
template <class... Ids>
inline constexpr senders entity{.entity_count = sizeof...(Ids), .entities = {Ids::kind...}};

}  // namespace sent_by

}  // namespace resalehub
