#include "app/format2/old_store.hpp"

#include <algorithm>

#include "base/encoding/message_pack.hpp"
#include "base/encoding/message_pack_json.hpp"
#include "cluster/raft/raft_group.hpp"

namespace resalehub::format2 {
namespace {

/// The value of a row in the family `events`.
struct old_commit {
  instant at;
  std::vector<std::string> events;
};
RESALEHUB_DESCRIBE(old_commit, at, events)

struct old_members {
  std::vector<std::uint64_t> voters;
};
RESALEHUB_DESCRIBE(old_members, voters)

struct old_group {
  old_members members;
};
RESALEHUB_DESCRIBE(old_group, members)

}  // namespace

result<old_store> old_store::open(const std::vector<old_folder>& folders,
                                  const std::filesystem::path& work, const options& set) {
  old_store store;
  for (const auto& folder : folders) {
    TRY(node, folder.open_copy(work / ("old-" + std::to_string(store.nodes_.size() + 1)), set));
    store.nodes_.push_back(std::move(node));
  }
  std::string missing;
  for (std::uint32_t number = 0; number < folders.front().partitions; ++number) {
    const auto partition = static_cast<keys::partition_number>(number);
    const auto& newest = *std::ranges::max_element(
        store.nodes_, {}, [&](const stopped_node& one) { return one.find_replica_end(partition); });
    if (!newest.find_replica_end(partition)) {
      missing += (missing.empty() ? "" : ", ") + std::to_string(number);
      continue;
    }
    // Entries that are not known to be committed count, too: some may have been acknowledged.
    for (const auto& entry : newest.read_unapplied_entries(partition))
      if (carries_writes(entry)) newest.state->import_rows(*entry.data);
    store.states_.push_back(newest.state.get());
    if (old_group group{}; unpack(newest.state->members(partition), group))
      store.replicas_max_ = std::max(store.replicas_max_, group.members.voters.size());
  }
  if (missing.empty()) return store;
  return problem{code::not_found,
                 "There is no complete replica of the partitions " + missing +
                     ". Add the data directories of the cluster's other nodes, each with --from."};
}

keys::partition_number old_store::partition_of(const entity_id& entity) const {
  return static_cast<keys::partition_number>(entity.slot * states_.size() / slots_max);
}

result<done> old_store::visit_entities(
    kind_prefix kind, const std::function<result<done>(const entity_id&)>& visit) const {
  result<done> outcome = done{};
  entity_id last;
  for (std::size_t number = 0; number < states_.size() && outcome; ++number) {
    const auto prefix = keys::partition_prefix(static_cast<keys::partition_number>(number));
    states_[number]->scan({family::events, prefix, keys::prefix_end_key(prefix)},
                          [&](std::string_view key, std::string_view) {
                            const auto entity = keys::entity_of_event(key);
                            if (entity.kind == kind && entity != last) outcome = visit(entity);
                            last = entity;
                            return outcome.ok();
                          });
  }
  return outcome;
}

result<std::uint64_t> old_store::visit_events(const entity_id& entity,
                                              const std::function<bool(const old_event&)>& visit,
                                              bool is_first_only) const {
  const auto partition = partition_of(entity);
  const auto prefix = keys::entity_record_key(partition, entity);
  std::uint64_t version = 0;
  bool is_intact = true;
  const auto visit_commit = [&](std::string_view key, std::string_view value) {
    old_commit commit{};
    is_intact =
        unpack(value, commit) && version + commit.events.size() == keys::version_of_event(key);
    for (const auto& packed_event : commit.events) {
      const auto parts = split_packed_variant(packed_event);
      is_intact = is_intact && parts && visit({parts->first, parts->second, commit.at});
      if (is_intact) ++version;
    }
    return is_intact && !is_first_only;
  };
  states_[partition]->scan({family::events, prefix, keys::prefix_end_key(prefix)}, visit_commit);
  if (is_intact) return version;
  return problem{code::internal, "The event " + std::to_string(version + 1) + " of " +
                                     to_text(entity) + " is missing or damaged."};
}

result<done> old_store::visit_rows(
    const entity_id& owner, const std::string& index,
    const std::function<result<done>(std::string_view)>& visit) const {
  const auto partition = partition_of(owner);
  const auto prefix = keys::index_row_key(partition, index, "");
  result<done> outcome = done{};
  states_[partition]->scan({family::rows, prefix, keys::prefix_end_key(prefix)},
                           [&](std::string_view, std::string_view value) {
                             outcome = visit(value);
                             return outcome.ok();
                           });
  return outcome;
}

bool old_store::has_row(const entity_id& owner, const std::string& index,
                        std::string_view key) const {
  const auto partition = partition_of(owner);
  return states_[partition]
      ->get(family::rows, keys::index_row_key(partition, index, key))
      .has_value();
}

void old_store::put_row(const entity_id& owner, const std::string& index, std::string_view key,
                        std::string_view value) {
  const auto partition = partition_of(owner);
  write_list row;
  row.put(family::rows, keys::index_row_key(partition, index, key), value);
  states_[partition]->import_rows(row.bytes());
}

}  // namespace resalehub::format2
