#include "app/backup/stopped_market.hpp"

#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>

#include "actors/ports/event_rows.hpp"
#include "actors/runtime/host/slot_ownership.hpp"
#include "cluster/node/health/other_clusters.hpp"
#include "cluster/node/node_settings.hpp"
#include "cluster/raft/raft_group.hpp"

namespace resalehub {
namespace {

constexpr std::size_t stopped_read_bytes = 256 * 1024;

instant read_time_of_last_event(const state_store& state, keys::partition_number partition) {
  const auto prefix = keys::index_row_key(partition, feed_index, "");
  std::vector<feed_event> events;
  state.scan(
      {family::rows, prefix, keys::prefix_end_key(prefix), state_store::scan_order::descending},
      [&](std::string_view, std::string_view value) {
        read_event_row(value, 0, events);
        return false;
      });
  return events.empty() ? instant{} : events.back().at;
}

problem unfinished_move_problem() {
  return {
      code::invalid_transition,
      "The node was stopped during a split or merge, so its partitions do not fit together. Use "
      "another node, or restore a backup."};
}

}  // namespace

result<stopped_node> stopped_node::open(const std::string& path, const options& set,
                                        entropy_port& entropy) {
  TRY(identity, data_directory::read_identity(path));
  TRY(storage_keys, file_keys::make(set, entropy));
  TRY(directory, data_directory::open(path, identity, storage_keys));

  auto settings = node_options_of(set);
  settings.log_store.env = settings.state_store.env = directory->env();
  settings.log_store.directory = directory->log_path();
  settings.state_store.directory = directory->state_path();
  TRY(log, log_store::open(settings.log_store));
  TRY(state, state_store::open(settings.state_store));
  TRY(known, read_roster(path));
  return stopped_node{.directory = std::move(directory),
                      .log = std::move(log),
                      .state = std::move(state),
                      .known = std::move(known)};
}

std::vector<log_entry> stopped_node::read_unapplied_entries(
    keys::partition_number partition) const {
  const auto at = state->applied(partition);
  auto stored = log->load(partition);
  // After a snapshot, the log may be one that the state has overtaken.
  const bool continues_state = at.index <= stored.compacted_index ||
                               std::ranges::any_of(stored.entries, [&](const log_entry& one) {
                                 return one.index == at.index && one.term == at.term;
                               });
  std::erase_if(stored.entries,
                [&](const log_entry& one) { return !continues_state || one.index <= at.index; });
  return std::move(stored.entries);
}

std::optional<std::pair<std::uint64_t, std::uint64_t>> stopped_node::find_replica_end(
    keys::partition_number partition) const {
  const auto at = state->applied(partition);
  const auto stored = log->load(partition);
  // A founder's log starts after entry 1, which has no rows.
  const bool has_gap = std::max<std::uint64_t>(at.index, 1) < stored.compacted_index;
  if (stored.member == 0 || stored.compacted_index == 0 || has_gap || at.inconsistent_until != 0)
    return std::nullopt;
  const auto entries = read_unapplied_entries(partition);
  if (entries.empty()) return std::pair{at.term, at.index};
  return std::pair{entries.back().term, entries.back().index};
}

std::uint32_t stopped_node::count_partitions() const {
  return std::max(directory->identity().partitions, known.map.group_count());
}

result<std::unique_ptr<stopped_market>> stopped_market::open(const options& set,
                                                             const std::vector<std::string>& others,
                                                             const clock_port& clock,
                                                             entropy_port& entropy) {
  auto market = std::make_unique<stopped_market>();
  auto paths = others;
  paths.insert(paths.begin(), *set.data_dir);
  // Files of another user would keep the node from starting.
  if (struct stat folder{}; ::stat(paths[0].c_str(), &folder) == 0 && folder.st_uid != ::geteuid())
    return problem{code::forbidden, "Run this command as the user who owns " + paths[0] + "."};
  partition_map map;
  for (const auto& path : paths) {
    TRY(opened, stopped_node::open(path, set, entropy));
    const auto& added = market->nodes_.emplace_back(std::move(opened));
    if (added.directory->identity().cluster != market->first_node().directory->identity().cluster)
      return problem{code::forbidden, path + " belongs to another cluster than " + paths[0] + "."};
    if (added.known.map.version > map.version) map = added.known.map;
  }

  auto& directory = *market->first_node().directory;
  const auto& identity = directory.identity();
  TRY(secret, read_whole_file(paths[0] + "/keys/cluster"));
  if (!secret.has_value())
    return problem{code::not_found, "No node has run on " + paths[0] + " yet."};
  TRY(key, directory.load_or_create_secret("cluster", std::string(32, '\0')));
  market->description_ = {.backup = static_cast<std::int64_t>(entropy.next() % backup_number::high),
                          .moment = {},
                          .format = identity.format,
                          .partitions = identity.partitions,
                          .cluster_secret = key,
                          .map = map,
                          .chat_slots = identity.chat_slots,
                          .cluster = identity.cluster,
                          .market = identity.market,
                          .restore = market->first_node().known.restore,
                          .node = *set.node_name,
                          .outages = market->first_node().known.outages};
  const auto newest = std::ranges::max_element(
      market->nodes_, {}, [](const stopped_node& node) { return node.known.version; });
  if (const auto& chosen = newest->known.automatic_partitions)
    market->description_.market.automatic_partitions = *chosen;
  TRY_VOID(market->choose_replicas());
  if (market->description_.moment == instant{}) market->description_.moment = clock.now();
  return market;
}

result<done> stopped_market::choose_replicas() {
  if (description_.map.move) return unfinished_move_problem();
  std::string missing;
  for (keys::partition_number p = 0; p < resalehub::count_partitions(description_); ++p) {
    auto& best = replicas_.emplace_back();
    std::pair<std::uint64_t, std::uint64_t> best_end;  // term and index of the last entry
    for (const auto& one : nodes_) {
      const auto end = one.find_replica_end(p);
      if (!end || (best.node != nullptr && *end <= best_end)) continue;
      const auto entries = one.read_unapplied_entries(p);
      best = {.node = &one, .entries = {entries.begin(), entries.end()}};
      best_end = *end;
    }
    if (best.node == nullptr) {
      missing += (missing.empty() ? "" : ", ") + std::to_string(p);
      continue;
    }
    const auto& state = *best.node->state;
    const auto ownership = read_slot_ownership(state, p, description_.partitions);
    if (ownership.version > description_.map.version) return unfinished_move_problem();
    std::erase_if(best.entries, std::not_fn(carries_writes));
    best.snapshot = state.open_snapshot(p);
    description_.moment = std::max(description_.moment, read_time_of_last_event(state, p));
  }
  if (missing.empty()) return done{};
  return problem{
      code::not_found,
      "There is no complete replica of the partitions " + missing +
          ". Add the data folders of other stopped nodes with --also, or restore a backup."};
}

result<backup_rows> stopped_market::read(keys::partition_number partition, std::int64_t,
                                         std::uint64_t) {
  auto& replica = replicas_.at(partition);
  std::string rows;
  if (replica.snapshot) {
    auto chunk = replica.snapshot->next(stopped_read_bytes);
    if (chunk.last != 0) replica.snapshot.reset();
    rows = std::move(chunk.rows);
  } else {
    rows = *replica.entries.front().data;
    replica.entries.pop_front();
  }
  return backup_rows{.rows = std::move(rows),
                     .is_last = !replica.snapshot && replica.entries.empty()};
}

void stopped_market::visit_events(keys::partition_number partition, write_visitor& visitor) const {
  const auto& replica = replicas_.at(partition);
  const auto prefix = keys::partition_prefix(partition);
  replica.node->state->scan({family::events, prefix, keys::prefix_end_key(prefix)},
                            [&](std::string_view key, std::string_view value) {
                              visitor.put(family::events, key, value);
                              return true;
                            });
  for (const auto& entry : replica.entries)
    check(visit(*entry.data, visitor), "a log entry can be read");
}

void stopped_market::close_stores() {
  replicas_.clear();
  for (auto& one : nodes_) {
    one.state.reset();
    one.log.reset();
  }
}

std::string describe_possible_loss(instant moment) {
  return "Changes that only the lost nodes had are missing, even acknowledged ones: usually those "
         "of "
         "the last second before the outage, and more if this node was down or behind. Its data "
         "reaches at least to " +
         to_rfc3339(moment) +
         ". Partitions may end at different moments, so run `resalehub verify` after the start.";
}

}  // namespace resalehub
