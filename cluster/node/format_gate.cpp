#include "cluster/node/format_gate.hpp"

namespace resalehub {

bool should_mark_directory(std::uint32_t format, const roster& known,
                           const format_reports& reports) {
  if (known.format >= format) return true;  // the previous version has only run `cluster init`
  bool all_have_waited = !known.nodes.empty();
  bool one_is_marked = false;
  for (const auto& node : known.nodes) {
    if (node.standing == "removed") continue;
    const auto found = reports.find(node.node);
    if (found == reports.end() || found->second.program < format) return false;
    all_have_waited = all_have_waited && found->second.delay_passed;
    one_is_marked = one_is_marked || found->second.directory >= format;
  }
  return all_have_waited || one_is_marked;
}

std::optional<controller::open_format> make_gate_opening(const controller::view& record,
                                                         const format_reports& reports) {
  if (record.format >= data_format || record.nodes.empty()) return std::nullopt;
  for (const auto& node : record.nodes) {
    if (node.standing == node_standing::removed) continue;
    const auto found = reports.find(node.number);
    if (found == reports.end() || found->second.directory < data_format) return std::nullopt;
  }
  return controller::open_format{.format = data_format, .last_node = record.nodes.back().number};
}

}  // namespace resalehub
