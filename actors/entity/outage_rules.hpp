#pragma once
/// Extends the stored deadline of an entity by the outages of the market. Nothing visits all
/// entities after an outage: each one counts it with its next decision, at the latest when its old
/// timer fires, and until then in every query.
///
/// The state has a member `outages_until`, and these functions, which are found by its type:
///
///   std::optional<instant> open_since(const state&);  // nothing if no deadline can follow
///   effect deadline_timer(const state&);              // sets or cancels the timer
///
/// Its `apply` moves the deadline for `outages_counted`, and its rules ignore an outdated timer.

#include "actors/entity/entity.hpp"

namespace resalehub {

template <class State, class Event, void (*Apply)(State&, const Event&)>
struct outage_rules {
  /// Returns the decision of `rules(state, context)` for the extended deadline.
  template <class Rules>
  static result<decision<Event>> decide(const State& s, const context& ctx, Rules rules) {
    const auto counted = count_new_outages(s, ctx);
    if (!counted) return rules(s, ctx);
    auto extended = s;
    Apply(extended, *counted);
    auto later = ctx;
    ++later.version;
    if (later.expected_version) ++*later.expected_version;
    TRY(made, rules(extended, later));
    made.events.insert(made.events.begin(), *counted);
    made.effects.insert(made.effects.begin(), deadline_timer(extended));
    return made;
  }

  /// Returns `read(state)` for the extended deadline.
  template <class Read>
  static result<reply_value> ask(const State& s, const context& ctx, Read read) {
    const auto counted = count_new_outages(s, ctx);
    if (!counted) return read(s);
    auto extended = s;
    Apply(extended, *counted);
    extended.version = s.version;
    return read(extended);
  }

 private:
  static std::optional<outages_counted> count_new_outages(const State& s, const context& ctx) {
    const auto start = open_since(s);
    if (!start) return std::nullopt;
    const auto lost = ctx.time_lost_since(s.outages_until.value_or(*start));
    if (lost.count() == 0) return std::nullopt;
    return outages_counted{.lost = lost, .until = ctx.operations->outages.back().until};
  }
};

}  // namespace resalehub
