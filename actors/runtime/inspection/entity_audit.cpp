#include "actors/runtime/inspection/entity_audit.hpp"

#include <map>

#include "actors/ports/erasure.hpp"
#include "actors/runtime/stored_entity.hpp"
#include "actors/runtime/totals/filled_ranges.hpp"

namespace resalehub {
namespace {

/// A page must fit into a message between nodes.
constexpr std::size_t audit_page_bytes = 512 * 1024;
constexpr milliseconds timer_delay_max{1000};
/// A timer that is due within this time may be the backoff of a step in progress.
constexpr milliseconds timer_due_soon{60'000};

/// Replays the events of one entity twice: from nothing or from the base of a shortened history,
/// and from the snapshot, like an entity that is loaded.
class entity_replay {
 public:
  entity_replay(const state_store& store, keys::partition_number partition, const entity_id& id,
                const entity_kind& kind, const filled_ranges& filled)
      : store_(store),
        partition_(partition),
        kind_(kind),
        filled_(filled),
        found_{.id = id},
        stored_(read_record()),
        record_(stored_ ? decode_entity_record(*stored_) : stored_entity_record{}),
        rebuilt_(kind.make_entity()),
        restored_(record_.state.empty() ? nullptr : kind.make_entity()) {
    if (restored_) restored_->restore(record_.state);
  }

  const entity_id& id() const { return found_.id; }

  void add_row(std::string_view key, std::string_view row) {
    const auto last = keys::version_of_event(key);
    if (last == history_base_version) {
      base_ = decode_history_base(row);
      rebuilt_->restore(base_.state);
      found_.version = base_.version;
      if (lacks_events()) restored_.reset();
      return;
    }
    const bool is_in_base = last <= base_.version;
    for (const auto& commit : decode_commits(key, row))
      for (const auto& event : commit.events) {
        if (!is_in_base) rebuilt_->apply_event(event);
        const auto version = is_in_base ? last : ++found_.version;
        if (version > record_.version && restored_) restored_->apply_event(event);
      }
  }

  audited_entity finish() {
    found_.state = rebuilt_->snapshot();
    if (lacks_events() || (restored_ && restored_->snapshot() != found_.state))
      found_.stale_projections.emplace_back("snapshot");
    for (const auto& row : rebuilt_->index_rows())
      if (filled_.has_rows(kind_, found_.id, row.index) &&
          store_.get(family::rows, keys::index_row_key(partition_, row.index, row.key)) !=
              row.value)
        found_.stale_projections.push_back(row.index);
    return std::move(found_);
  }

  /// Returns true if a retention sweep has replaced the record since it was read.
  bool has_outdated_record() const { return lacks_events() && read_record() != stored_; }

 private:
  bool lacks_events() const { return record_.version < base_.swept_version; }
  std::optional<std::string> read_record() const {
    return store_.get(family::records, keys::entity_record_key(partition_, found_.id));
  }

  const state_store& store_;
  keys::partition_number partition_;
  const entity_kind& kind_;
  const filled_ranges& filled_;
  audited_entity found_;
  std::optional<std::string> stored_;
  stored_entity_record record_;
  stored_history_base base_;
  std::unique_ptr<loaded_entity> rebuilt_;
  std::unique_ptr<loaded_entity> restored_;
};

/// Audits one entity with a scan of its own, which starts after its record was read. The scan of a
/// page is older than the records, so an entity that has just changed looks damaged there.
audited_entity audit_again(const state_store& store, keys::partition_number partition,
                           const entity_id& id, const entity_kind& kind,
                           const filled_ranges& filled) {
  entity_replay replay{store, partition, id, kind, filled};
  const auto prefix = keys::entity_record_key(partition, id);
  store.scan({family::events, prefix, keys::prefix_end_key(prefix)},
             [&](std::string_view key, std::string_view row) {
               replay.add_row(key, row);
               return true;
             });
  if (replay.has_outdated_record()) return audit_again(store, partition, id, kind, filled);
  auto found = replay.finish();
  // The snapshot of an entity is erased before the last of its events.
  const auto erasures = keys::index_row_key(partition, erasure::unfinished_index(id), {});
  if (first_key_in(store, {family::rows, erasures, keys::prefix_end_key(erasures)}))
    found.stale_projections.clear();
  return found;
}

}  // namespace

std::vector<listed_row> read_audit_rows(const state_store& store, keys::partition_number partition,
                                        slot_range slots, const scan& request,
                                        const decltype(host_ports::kinds)& kinds, instant now,
                                        bool are_timers_held) {
  // The key of a row is greater than the keys of the entity's events, so the next page starts
  // there.
  const auto key_of = [&](const entity_id& id) {
    return keys::event_key(partition, id, UINT64_MAX);
  };
  std::map<std::string, audited_entity> page;
  const auto end = keys::slot_prefix(partition, slots.end);
  const auto from = std::max(request.from, keys::slot_prefix(partition, slots.first));
  if (from >= end) return {};
  const auto filled = read_filled_ranges(store, partition);
  std::size_t bytes = 0;
  std::optional<entity_replay> replay;
  const auto finish_entity = [&] {
    auto audited = replay->finish();
    replay.reset();
    if (!audited.stale_projections.empty())
      audited = audit_again(store, partition, audited.id, *kinds(audited.id.kind), filled);
    if (audited.version == 0) return;  // a retention sweep has just deleted it
    bytes += audited.state.size();
    const auto key = key_of(audited.id);
    page[key] = std::move(audited);
  };
  // One scan serves the whole page: a seek for each entity gets slower as the store grows.
  store.scan({family::events, from, end}, [&](std::string_view key, std::string_view row) {
    const auto id = keys::entity_of_event(key);
    if (replay && replay->id() != id) finish_entity();
    if (!replay) {
      if (page.size() >= request.limit || bytes >= audit_page_bytes) return false;
      const auto* kind = kinds(id.kind);
      if (kind == nullptr) return true;  // a newer version of the program has stored it
      replay.emplace(store, partition, id, *kind, filled);
    }
    replay->add_row(key, row);
    return true;
  });
  if (replay) finish_entity();
  if (page.empty()) return {};
  store.scan({family::queue, keys::outbox_key(partition, page.begin()->second.id, 0),
              keys::outbox_key(partition, page.rbegin()->second.id, UINT64_MAX)},
             [&](std::string_view key, std::string_view) {
               const auto owner = page.find(key_of(keys::parse_outbox(key).entity));
               if (owner != page.end()) owner->second.is_busy = true;
               return true;
             });
  store.scan({family::queue, keys::timer_prefix(partition),
              keys::timer_key(partition, now + timer_due_soon, {}, "")},
             [&](std::string_view key, std::string_view) {
               const auto timer = keys::parse_timer(key);
               const auto owner = page.find(key_of(timer.entity));
               if (owner == page.end()) return true;
               owner->second.is_busy = true;
               if (timer.due + timer_delay_max < now && !are_timers_held)
                 owner->second.overdue_timers.emplace_back(timer.name);
               return true;
             });
  std::vector<listed_row> rows;
  for (const auto& [key, entity] : page) rows.push_back({partition, key, packed(entity)});
  return rows;
}

}  // namespace resalehub
