#include "gateway/api/entity_trace.hpp"

#include <set>

#include "actors/money/earning.hpp"
#include "actors/runtime/causal_trace.hpp"
#include "gateway/routing/route_templates.hpp"

namespace resalehub {
namespace {

constexpr std::size_t traced_entities_max = 64;

/// Adds the ids in an entity's view, and for an order the id of its earning.
void add_named_entities(const inspected& entity, std::set<entity_id>& out) {
  const auto as_order = id_from_text<order_id>(to_text(entity.id));
  for (std::string_view rest = entity.shown.text; !rest.empty();) {
    const auto part = rest.substr(0, rest.find('"'));
    rest.remove_prefix(std::min(rest.size(), part.size() + 1));
    if (const auto named = entity_id_from_text(part)) out.insert(*named);
    if (const auto party = id_from_text<user_id>(part); party && as_order)
      out.insert(earning::derive_id(*party, *as_order));
  }
}

std::set<entity_id> related_entities(const causal_trace& trace, const entity_histories& histories) {
  std::set<entity_id> traced;
  std::set<entity_id> related;
  for (const auto& one : trace.decisions) {
    if (one.by) related.insert(*one.by);
    if (traced.insert(one.entity).second) add_named_entities(histories.at(one.entity), related);
  }
  return related;
}

}  // namespace

handler_result trace_entity(request_context& context) {
  const auto subject = entity_id_from_text(context.path_parameters.at(0));
  if (!subject) co_return problem{code::not_found, "This is not the id of an entity."};
  const auto wanted = packed(inspection_request{.events_max = inspected_events_max});
  causal_trace trace;
  entity_histories histories;
  std::set<entity_id> visited;
  std::set<entity_id> unread;
  unread.insert(*subject);
  while (!unread.empty()) {
    for (const auto& id : unread) {
      visited.insert(id);
      if (visited.size() > traced_entities_max) {
        trace.incomplete.push_back(id);
        continue;
      }
      auto request = context.make_request(id, request_mode::inspect, wanted);
      request.by = {};
      const auto response = co_await context.send(std::move(request));
      if (!response) {
        if (id == *subject) co_return response.problem();
        if (response.problem().code != code::not_found) trace.incomplete.push_back(id);
        continue;
      }
      auto history = from_own_json<inspected>(response->bytes);
      if (!history || history->more) trace.incomplete.push_back(id);
      if (history) histories.emplace(id, *std::move(history));
    }
    trace.decisions = trace_decisions(*subject, histories);
    unread = related_entities(trace, histories);
    for (const auto& id : visited) unread.erase(id);
  }
  co_return json_response(200, to_json(trace));
}

}  // namespace resalehub
