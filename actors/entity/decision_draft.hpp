#pragma once
/// A decision that rules make in several steps, where each step must see the state after the events
/// so far. It copies the state, so use it only where a plain `decision` is not enough.

#include "actors/entity/entity.hpp"

namespace resalehub {

template <class State, class Event, void (*Apply)(State&, const Event&)>
struct decision_draft {
  State s;  ///< includes the events in `made`
  context ctx;
  decision<Event> made = {};

  void add(Event e) {
    Apply(s, e);
    made.events.push_back(std::move(e));
  }
  void add_effect(effect one) { made.effects.push_back(std::move(one)); }
};

}  // namespace resalehub
