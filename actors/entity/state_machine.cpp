#include "actors/entity/state_machine.hpp"

namespace resalehub {

problem invalid_transition_problem(std::string_view action, std::string_view from,
                                   std::vector<std::string> allowed) {
  std::string sentence{action};
  sentence += " is not possible while ";
  sentence += from;
  return problem{code::invalid_transition, std::move(sentence)}
      .with("from", std::string{from})
      .with("allowed", std::move(allowed));
}

}  // namespace resalehub
