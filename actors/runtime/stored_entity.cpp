#include "actors/runtime/stored_entity.hpp"

#include "base/bug.hpp"

namespace resalehub {
namespace {

void replay_timer_changes(std::vector<stored_timer>& timers, const stored_commit& commit) {
  auto erase = [&](const std::string& name) {
    std::erase_if(timers, [&](const stored_timer& timer) { return timer.name == name; });
  };
  for (const auto& name : commit.disarmed) erase(name);
  for (const auto& timer : commit.armed) {
    erase(timer.name);
    timers.push_back(timer);
  }
}

}  // namespace

bool may_be_stored(const background_reads& reads, keys::partition_number partition,
                   const entity_id& id) {
  return reads.may_contain(family::records, keys::entity_record_key(partition, id)) ||
         reads.may_contain(family::events, keys::event_key(partition, id, first_row_version));
}

stored_entity read_entity(const state_store& store, keys::partition_number partition,
                          const entity_id& id) {
  const auto key = keys::entity_record_key(partition, id);
  const auto bytes = store.get(family::records, key);
  stored_entity stored;
  if (bytes) stored.record = decode_entity_record(*bytes);
  else if (!store.get(family::events, keys::event_key(partition, id, first_row_version))) return {};
  const auto next =
      (bytes ? stored.record->version : 0) + (has_bug(bug::event_applied_twice) ? 0 : 1);
  store.scan({family::events, keys::event_key(partition, id, next),
              keys::event_key(partition, id, UINT64_MAX)},
             [&](std::string_view row_key, std::string_view row) {
               for (auto& commit : decode_commits(row_key, row))
                 stored.commits.push_back(std::move(commit));
               return true;
             });
  // A retention sweep may have replaced the record meanwhile, and deleted events after the old one.
  if (store.get(family::records, key) != bytes) return read_entity(store, partition, id);
  return stored;
}

restored_entity restore_entity(stored_entity stored, loaded_entity& entity) {
  auto record = std::move(stored.record).value_or(stored_entity_record{});
  if (!record.state.empty()) entity.restore(record.state);
  restored_entity restored{.version = record.version,
                           .timers = std::move(record.timers),
                           .size = {.record_bytes = record.state.size()}};
  for (const auto& commit : stored.commits) {
    for (const auto& event : commit.events) {
      entity.apply_event(event);
      restored.size.event_bytes += event.size();
      ++restored.version;
    }
    replay_timer_changes(restored.timers, commit);
  }
  return restored;
}

stored_history_base read_history_base(const state_store& store, keys::partition_number partition,
                                      const entity_id& id) {
  const auto row = store.get(family::events, keys::event_key(partition, id, history_base_version));
  return row ? decode_history_base(*row) : stored_history_base{};
}

std::optional<std::uint64_t> replay_history(const state_store& store,
                                            keys::partition_number partition, const entity_id& id,
                                            std::uint64_t version, loaded_entity& entity) {
  const auto base = read_history_base(store, partition, id);
  if (base.version > version) return std::nullopt;
  if (base.version > 0) entity.restore(base.state);
  auto seen = base.version;
  store.scan({family::events, keys::event_key(partition, id, seen + 1),
              keys::event_key(partition, id, UINT64_MAX)},
             [&](std::string_view key, std::string_view row) {
               for (const auto& commit : decode_commits(key, row)) {
                 if (seen >= version || seen + commit.events.size() != commit.version) return false;
                 for (const auto& event : commit.events)
                   if (++seen <= version) entity.apply_event(event);
               }
               return true;
             });
  return seen;
}

std::optional<std::string> first_key_in(const state_store& store, const state_store::range& range) {
  std::optional<std::string> found;
  store.scan(range, [&](std::string_view key, std::string_view) {
    found = key;
    return false;
  });
  return found;
}

bool has_outbox_rows(const state_store& store, keys::partition_number partition,
                     const entity_id& id) {
  return first_key_in(store, {family::queue, keys::outbox_key(partition, id, 0),
                              keys::outbox_key(partition, id, UINT64_MAX)})
      .has_value();
}

}  // namespace resalehub
