#include "actors/runtime/inspection/inspection.hpp"

#include <algorithm>
#include <set>

#include "actors/runtime/stored_entity.hpp"
#include "base/encoding/message_pack_json.hpp"

namespace resalehub {

RESALEHUB_DESCRIBE(inspected_view, json, named_ids)
RESALEHUB_DESCRIBE(partial_inspection, shown, state, timers)

namespace {

partial_inspection decode_partial_inspection(std::string_view bytes) {
  return unpack_trusted<partial_inspection>(bytes,
                                            "the entity's part of an inspection can be decoded");
}

raw_json to_readable_json(std::string_view bytes, const entity_kind& kind) {
  auto text = message_pack_as_json(bytes, kind.hidden);
  return text ? raw_json{*std::move(text)} : raw_json{};
}

/// Adds the events after the version `wanted.after`, up to the version of `out` and the limits
/// on number and size.
void add_events(const inspection_target& target, const inspection_request& wanted,
                const state_store& store, inspected& out) {
  const auto& kind = *target.kind;
  const auto limit = std::min(wanted.events_max, inspected_events_max);
  std::size_t bytes = 0;
  const auto next = wanted.after + 1;
  const auto add_decision = [&](const stored_commit& commit) {
    auto version = commit.version - commit.events.size();
    for (const auto& event : commit.events) {
      if (++version < next) continue;
      if (version > out.version) return false;
      out.more = out.events.size() == limit || bytes > inspected_bytes_max;
      if (out.more) return false;
      const auto found = split_packed_variant(event);
      if (!found) continue;
      const auto by = commit.by.is_none() ? std::nullopt : std::optional{commit.by};
      out.events.push_back({.version = version,
                            .at = commit.at,
                            .by = by,
                            .type = std::string{found->first},
                            .fields = to_readable_json(found->second, kind),
                            .decision = commit.version,
                            .cause = commit.cause});
      bytes += out.events.back().fields.text.size();
    }
    return true;
  };
  const auto add_row = [&](std::string_view key, std::string_view row) {
    for (const auto& commit : decode_commits(key, row))
      if (!add_decision(commit)) return false;
    return true;
  };
  const auto key_of = [&](std::uint64_t version) {
    return keys::event_key(target.partition, target.entity, version);
  };
  // The first row may have later events than its key says.
  if (const auto key = key_of(first_row_version); next > first_row_version)
    if (const auto row = store.get(family::events, key); row && !add_row(key, *row)) return;
  store.scan({family::events, key_of(next), key_of(UINT64_MAX)}, add_row);
}

/// Applies the first `wanted.as_of` events to a new entity. The result has no timers, because
/// decisions without events change them too.
result<partial_inspection> replay(const inspection_target& target, const inspection_request& wanted,
                                  const state_store& store) {
  const auto entity = target.kind->make_entity();
  const auto seen = replay_history(store, target.partition, target.entity, wanted.as_of, *entity);
  if (!seen || *seen < wanted.as_of)
    return problem{code::events_deleted, "events that led to this version were deleted"};
  // A view may rely on invariants that do not hold between the events of one decision.
  return partial_inspection{
      .shown = *seen == wanted.as_of ? entity->inspect_view(wanted.looked_up) : inspected_view{},
      .state = entity->snapshot()};
}

slot_receivers find_receivers(const inspection_target& target,
                              const std::vector<decision_reference>& decisions,
                              const state_store& store) {
  constexpr std::size_t rows_max = 200'000;
  const std::set causes(decisions.begin(), decisions.end());
  std::set<entity_id> found;
  std::size_t rows = 0;
  const auto slot = keys::slot_prefix(target.partition, target.entity.slot);
  store.scan({family::events, slot, keys::prefix_end_key(slot)},
             [&](std::string_view key, std::string_view row) {
               for (const auto& commit : decode_commits(key, row))
                 if (causes.contains({commit.by, commit.cause}))
                   found.insert(keys::entity_of_event(key));
               return ++rows <= rows_max;
             });
  return {.entities = {found.begin(), found.end()}, .is_complete = rows <= rows_max};
}

}  // namespace

std::string inspect_loaded(const loaded_entity& entity, std::string_view body) {
  inspection_request wanted;
  if (!unpack(body, wanted)) wanted = {};  // `inspect` later refuses the damaged request
  return packed(partial_inspection{entity.inspect_view(wanted.looked_up), entity.snapshot()});
}

std::string add_timers_to_inspection(std::string_view bytes,
                                     const std::vector<stored_timer>& timers) {
  auto parts = decode_partial_inspection(bytes);
  parts.timers = timers;
  return packed(parts);
}

result<answer> inspect(const inspection_target& target, std::string_view bytes,
                       std::string_view body, const state_store& store) {
  inspection_request wanted;
  if (!unpack(body, wanted))
    return problem{code::malformed_request, "the inspection request cannot be decoded"};
  if (!wanted.effects_of.empty())
    return answer{.bytes = packed(find_receivers(target, wanted.effects_of, store)),
                  .version = target.version};
  const auto& kind = *target.kind;
  if (wanted.as_of > target.version)
    return problem{code::not_found, "the entity has not reached this version"};
  const bool is_present = wanted.as_of == 0;
  TRY(parts, is_present ? result<partial_inspection>{decode_partial_inspection(bytes)}
                        : replay(target, wanted, store));
  inspected out{.id = target.entity,
                .kind = std::string{kind.name},
                .version = is_present ? target.version : wanted.as_of,
                .partition = target.partition,
                .shown = {},
                .state = to_readable_json(parts.state, kind),
                .timers = std::move(parts.timers),
                .events = {},
                .named_ids = std::move(parts.shown.named_ids)};
  // Entities that clients can read return their view as JSON. Other views may be any text, which is
  // converted to a JSON string.
  if (auto& text = parts.shown.json; !text.empty())
    out.shown.text = is_json_object(text) || text[0] == '[' ? std::move(text) : to_json(text);
  if (wanted.events_max > 0) add_events(target, wanted, store, out);
  return answer{.bytes = packed(out), .version = target.version};
}

}  // namespace resalehub
