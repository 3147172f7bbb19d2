#include "actors/entity/state_machine.hpp"

namespace resalehub {

std::string as_markdown(const transition_descriptions& transitions) {
  std::string out = "| From | Action | By | To |\n| --- | --- | --- | --- |\n";
  for (const auto& row : transitions) {
    for (const auto cell : {row.from, row.action, row.who, row.to})
      (out += "| ") += cell, out += ' ';
    out += "|\n";
  }
  return out;
}

std::string as_mermaid(const transition_descriptions& transitions) {
  std::string out = "stateDiagram-v2\n";
  for (const auto& row : transitions) {
    if (row.from == row.to) continue;  // the diagram shows changes of the phase only
    ((out += "  ") += row.from == "absent" ? "[*]" : row.from) += " --> ";
    ((out += row.to == "absent" ? "[*]" : row.to) += " : ") += row.action;
    out += '\n';
  }
  return out;
}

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
