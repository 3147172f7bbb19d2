#include "actors/runtime/totals/fill_step.hpp"

#include "actors/entity/ledger_index.hpp"
#include "actors/entity/row_key.hpp"
#include "actors/runtime/stored_entity.hpp"

namespace resalehub {
namespace {

constexpr std::size_t fill_step_rows_max = 8192;       ///< of events, of entities of any kind
constexpr std::size_t fill_step_bytes_max = 2u << 20;  ///< of the entities that it loads

/// Lists the entities of a step, still without their contributions.
fill_step find_entities_to_fill(const state_store& store, const fill_scope& scope) {
  fill_step step{.covered = scope.positions};
  const auto prefix = keys::partition_prefix(scope.partition);
  std::size_t rows = 0;
  entity_id last;
  store.scan({family::events, prefix + scope.positions.from, prefix + scope.positions.to},
             [&](std::string_view key, std::string_view) {
               const auto id = keys::entity_of_event(key);
               if (const auto* kind = scope.kinds(id.kind);
                   id != last && kind != nullptr && kind->needs_filling_in())
                 step.entities.push_back({.entity = id});
               last = id;
               if (++rows < fill_step_rows_max && step.entities.size() < scope.entities_max)
                 return true;
               step.covered.to = keys::prefix_end_key(position_of_entity(id));
               return false;
             });
  return step;
}

/// A ledger key has the version before its decision, so the scan leaves out later decisions.
void add_posted_figures(const state_store& store, keys::partition_number partition,
                        const entity_kind& kind, entity_contribution& found) {
  const auto prefix =
      keys::index_row_key(partition, ledger::transactions_index, to_text(found.entity));
  store.scan({family::rows, prefix, prefix + row_key::ascending(found.version)},
             [&](std::string_view, std::string_view row) {
               kind.add_ledger_figures(row, found.figures);
               return true;
             });
}

/// Returns the stored bytes of the entity.
std::size_t read_contribution(const state_store& store, const fill_scope& scope,
                              entity_contribution& found) {
  const auto& kind = *scope.kinds(found.entity.kind);
  const auto entity = kind.make_entity();
  const auto restored = restore_entity(read_entity(store, scope.partition, found.entity), *entity);
  found.version = restored.version;
  found.figures = entity->figures();
  for (auto& row : entity->index_rows())
    if (kind.format_of_index(row.index) == scope.positions.format)
      found.rows_put.push_back(std::move(row));
  if (kind.add_ledger_figures != nullptr) add_posted_figures(store, scope.partition, kind, found);
  std::erase_if(found.figures, [&](const counted_figure& one) {
    return one.since_format != scope.positions.format;
  });
  return restored.size.record_bytes + restored.size.event_bytes;
}

}  // namespace

fill_step read_fill_step(const state_store& store, const fill_scope& scope) {
  auto step = find_entities_to_fill(store, scope);
  std::size_t bytes = 0;
  auto next = step.entities.begin();
  for (; next != step.entities.end() && bytes < fill_step_bytes_max; ++next)
    bytes += read_contribution(store, scope, *next);
  if (next != step.entities.end()) step.covered.to = position_of_entity(next->entity);
  step.entities.erase(next, step.entities.end());
  return step;
}

bool has_nothing_to_fill(const state_store& store, const fill_scope& scope) {
  if (scope.positions.from >= scope.positions.to) return true;
  const auto step = find_entities_to_fill(store, scope);
  return step.entities.empty() && step.covered.to == scope.positions.to;
}

}  // namespace resalehub
