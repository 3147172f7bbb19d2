#pragma once
/// The transition table of an entity lists the possible actions: in which phase, by which role, and
/// the phase that follows. `decide` asks the table whether a command is possible, clients get their
/// `allowed_actions` from it, and docs/reference/machines.md is generated from it. Values, any
/// thread.

#include <array>
#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "base/described.hpp"
#include "base/result.hpp"

namespace resalehub {

/// The role in which a caller acts on an entity. The rules of each entity decide who is its owner,
/// seller, buyer or member.
enum class role {
  anyone,
  owner,
  seller,
  buyer,
  member,
  staff,   ///< an operator of the marketplace
  saga,    ///< the caller is another entity that carries out a step of a saga
  system,  ///< the entity acts by itself: on a timer, on an answer, or because of its state
};
BOOST_DESCRIBE_ENUM(role, anyone, owner, seller, buyer, member, staff, saga, system)

/// The name of an action in a transition table. T is a command. If the entity changes its phase by
/// itself, T is the event that records the change.
template <class T>
inline constexpr std::string_view action = type_name<T>();

template <class... Commands>
std::string_view action_of(const std::variant<Commands...>& command) {
  return std::array{action<Commands>...}[command.index()];
}

template <class Phase>
struct transition {
  Phase from;
  std::string_view action;
  role who;
  Phase to;
};

/// One row of a transition table as text, for the documentation.
struct transition_description {
  std::string_view from, action, who, to;
};
using transition_descriptions = std::vector<transition_description>;

/// Returns the problem invalid_transition, which names the current phase and the actions that are
/// possible in it.
problem invalid_transition_problem(std::string_view action, std::string_view from,
                                   std::vector<std::string> allowed);

template <class Phase, std::size_t Rows>
struct state_machine {
  std::array<transition<Phase>, Rows> rows;

  /// Returns the phase that follows this command or event. Refuses with invalid_transition, or with
  /// not_found if the action is impossible for this role in every phase.
  template <class Action>
  result<Phase> next(Phase from, const Action&, role who) const {
    return next_phase(from, action<Action>, who);
  }

  /// Returns the names of the actions that this role can take in this phase, in the order of the
  /// table.
  std::vector<std::string> allowed_actions(Phase from, role who) const {
    std::vector<std::string> names;
    for (const auto& row : rows)
      if (row.from == from && row.who == who) names.emplace_back(row.action);
    return names;
  }

  transition_descriptions describe() const {
    transition_descriptions out;
    for (const auto& row : rows)
      out.push_back({.from = name_of(row.from),
                     .action = row.action,
                     .who = name_of(row.who),
                     .to = name_of(row.to)});
    return out;
  }

  /// Like `next`, for rows with further conditions: refuses an action that is not in `allowed`, the
  /// part of `allowed_actions` whose conditions hold.
  std::optional<problem> check_allowed(Phase from, std::string_view action, role who,
                                       std::vector<std::string> allowed) const {
    for (const auto& name : allowed)
      if (name == action) return std::nullopt;
    if (auto to = next_phase(from, action, who); !to && to.problem().code == code::not_found)
      return std::move(to).problem();
    return invalid_transition_problem(action, name_of(from), std::move(allowed));
  }

  /// Like `next`, for the name of an action.
  result<Phase> next_phase(Phase from, std::string_view action, role who) const {
    bool is_theirs = false;
    for (const auto& row : rows) {
      if (row.action != action || row.who != who) continue;
      if (row.from == from) return row.to;
      is_theirs = true;
    }
    if (!is_theirs) return problem{code::not_found, "this action is not available to you"};
    return invalid_transition_problem(action, name_of(from), allowed_actions(from, who));
  }
};

template <class Phase, std::size_t Rows>
constexpr state_machine<Phase, Rows> make_state_machine(const transition<Phase> (&rows)[Rows]) {
  return {std::to_array(rows)};
}

}  // namespace resalehub
