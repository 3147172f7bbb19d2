#pragma once
/// Checks the rules of an entity against its transition table. The test names some states and the
/// commands to try; `check_transitions` tries each command in each of these states and in the
/// states that follow, and fails
///
/// - for each row of the table that no command has taken,
/// - if the phase changes without a row, and
/// - if a command without a row is not refused with invalid_transition, `from` and `allowed`.
///
/// A command without a row may be accepted without events if it is a repetition: its action leads
/// to the current phase. Commands of timers and other entities arrive late or twice, so they only
/// must not change the phase.

#include <algorithm>
#include <catch2/catch.hpp>
#include <deque>
#include <set>
#include <string>
#include <tuple>
#include <vector>

#include "actors/entity_kinds.hpp"
#include "tests/support/given.hpp"

namespace resalehub::given_words {

template <class Command>
struct tried_command {
  role who;  ///< the role of the caller in the table
  entity_id caller;
  Command command;
  milliseconds after_noon = {};
};

/// Compares decisions with a table and remembers the rows that they have taken.
class transition_coverage {
 public:
  struct applied_event {
    std::string_view name, phase_after;
  };

  transition_coverage(transition_descriptions rows, std::set<std::string> exceptions)
      : rows_(std::move(rows)), exceptions_(std::move(exceptions)) {}

  void check_accepted(std::string_view from, std::string_view action, role who,
                      const std::vector<applied_event>& events) {
    const auto* own = find_row(from, action, who);
    if (is_forbidden(from, action, who)) {
      const bool is_repetition = std::any_of(rows_.begin(), rows_.end(), [&](const auto& row) {
        return row.action == action && row.to == from;
      });
      if (!events.empty() || !is_repetition) report("accepted without a row", from, action, who);
    }
    if (own != nullptr && own->to == from) taken_.insert(own);
    auto before = from;
    for (const auto& [name, after] : events) {
      bool has_row = before == after;
      for (const auto& row : rows_) {
        if (row.to != after || (&row != own && (row.from != before || row.action != name)))
          continue;
        taken_.insert(&row);
        has_row = true;
      }
      if (!has_row) report("no row leads to " + std::string{after}, before, action, who);
      before = after;
    }
  }

  void check_refused(std::string_view from, std::string_view action, role who, const problem& why) {
    if (!is_forbidden(from, action, who)) return;
    bool has_from = false;
    bool has_allowed = false;
    for (const auto& [name, value] : why.meta) {
      if (name == "from") has_from = value == meta_value{std::string{from}};
      const auto* actions = std::get_if<std::vector<std::string>>(&value);
      if (name == "allowed" && actions != nullptr)
        has_allowed = std::all_of(actions->begin(), actions->end(),
                                  [&](const auto& one) { return find_row(from, one, who); });
    }
    if (why.code != code::invalid_transition)
      report("refused with " + std::string{code_row_of(why.code).name}, from, action, who);
    else if (!has_from || !has_allowed) report("wrong `from` or `allowed`", from, action, who);
  }

  /// Returns one line for each failure, including the rows that were not taken.
  std::string failures() {
    for (const auto& row : rows_)
      if (!taken_.contains(&row))
        report("never taken", row.from, row.action, *enum_from_name<role>(row.who));
    std::string lines;
    for (const auto& one : failures_) lines += one + '\n';
    return lines;
  }

 private:
  const transition_description* find_row(std::string_view from, std::string_view action,
                                         role who) const {
    for (const auto& row : rows_)
      if (row.from == from && row.action == action && row.who == name_of(who)) return &row;
    return nullptr;
  }

  /// Returns true if a person may take this action in other phases of an existing entity only.
  bool is_forbidden(std::string_view from, std::string_view action, role who) const {
    if (who == role::saga || who == role::system || from == "absent") return false;
    if (exceptions_.contains(std::string{from} + ' ' + std::string{action})) return false;
    return find_row(from, action, who) == nullptr &&
           std::any_of(rows_.begin(), rows_.end(), [&](const auto& row) {
             return row.action == action && row.who == name_of(who) && row.from != "absent";
           });
  }

  void report(const std::string& what, std::string_view from, std::string_view action, role who) {
    failures_.insert(std::string{from} + ' ' + std::string{action} + " by " +
                     std::string{name_of(who)} + ": " + what);
  }

  transition_descriptions rows_;
  std::set<std::string> exceptions_;
  std::set<const transition_description*> taken_;
  std::set<std::string> failures_;
};

/// `commands_for(state)` returns a `std::vector<tried_command<command>>`. The search continues from
/// a new state if its last two commands and phases are new; add states that it misses to `starts`.
/// `exceptions` names, as "phase action", the forbidden commands for which the API documents
/// another answer.
template <class Given, class CommandsFor>
void check_transitions(const std::vector<Given>& starts, CommandsFor commands_for,
                       std::set<std::string> exceptions = {}) {
  using state_type = std::remove_cvref_t<decltype(starts.front().state())>;
  const auto* kind = find_entity_kind(starts.front().context_of({}).self.kind);
  REQUIRE(kind != nullptr);
  transition_coverage coverage{kind->transitions, std::move(exceptions)};
  std::set<std::tuple<std::size_t, std::string_view, std::size_t, std::string_view>> seen;
  std::deque<std::pair<state_type, std::size_t>> queue;  // with the number of the last command
  for (const auto& start : starts) queue.emplace_back(start.state(), SIZE_MAX - queue.size());
  for (; !queue.empty(); queue.pop_front()) {
    const auto& [before, previous] = queue.front();
    const auto from = name_of(before.phase);
    std::size_t number = 0;
    for (const auto& tried : commands_for(before)) {
      ++number;
      auto ctx = starts.front().context_of(tried.caller);
      ctx.now = noon + tried.after_noon;
      ctx.version = before.version;
      ctx.request = nth_request(static_cast<std::uint8_t>(100 + before.version));
      const auto action = name_of_alternative(tried.command);
      const auto made = call_decide(before, tried.command, ctx);
      if (!made) {
        coverage.check_refused(from, action, tried.who, made.problem());
        continue;
      }
      auto after = before;
      std::vector<transition_coverage::applied_event> events;
      for (const auto& e : made->events) {
        call_apply(after, e);
        events.push_back({name_of_alternative(e), name_of(after.phase)});
      }
      coverage.check_accepted(from, action, tried.who, events);
      if (!events.empty() && seen.emplace(previous, from, number, name_of(after.phase)).second)
        queue.emplace_back(std::move(after), number);
    }
  }
  if (const auto lines = coverage.failures(); !lines.empty()) FAIL(kind->name << ":\n" << lines);
}

}  // namespace resalehub::given_words
