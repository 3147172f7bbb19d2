// The workload "backups": clients create entities in random partitions while one of them takes
// backups. Checks that a backup which succeeds has every entity that was acknowledged before its
// moment, and none that was requested after it. Each backup asks for the changes since the one
// before it, and must arrive at exactly the rows that a replica had at its moment.

#include <map>
#include "actors/catalog/vacation.hpp"
#include "cluster/node/partition_backup.hpp"
#include "cluster/placement/controller.hpp"
#include "tests/simulation/workloads/client_workload.hpp"
#include "tests/simulation/workloads/workloads.hpp"

namespace resalehub::simulation {
namespace {

using partition_rows = std::map<row_address, std::string>;

class row_applier final : public write_visitor {
 public:
  explicit row_applier(partition_rows& rows) : rows_(rows) {}
  void put(family column_family, std::string_view key, std::string_view value) override {
    rows_[{column_family, std::string{key}}] = value;
  }
  void erase(family column_family, std::string_view key) override {
    rows_.erase({column_family, std::string{key}});
  }
  void erase_range(family, std::string_view, std::string_view) override {
    fail("a backup reads single rows");
  }

 private:
  partition_rows& rows_;
};

class backup_workload final : public client_workload {
 public:
  explicit backup_workload(simulated_cluster& cluster)
      : client_workload(cluster, {.name = "backups", .pause_ms = 200, .actions_max = 40}) {}

  void check() override {}  // each backup is checked when it ends

 private:
  struct running_backup {
    std::uint32_t client;
    std::uint64_t number;
    partition_map map;
    std::vector<std::uint64_t> log_indexes = {};
    std::size_t requested_before = 0;
    std::size_t acknowledged_before = 0;
    std::map<keys::partition_number, partition_rows> rows = {};
    std::map<keys::partition_number, partition_rows> rows_of_replicas = {};
  };

  void act(std::uint32_t client) override {
    if (!backup_ && random_.chance(100'000)) {
      backup_ = running_backup{.client = client,
                               .number = ++backups_started_,
                               .map = cluster_.newest_map()};
      return backup_->map.move ? end_backup() : pause(0);
    }
    const auto key = fresh_key();
    const user_id person{static_cast<slot_number>(random_.below(slots_max)),
                         derive_ulid("person in a backup", key)};
    const auto id = vacation::derive_id(person);
    const auto row = keys::event_key(0, id, 1).substr(sizeof(keys::partition_number));
    requested_.push_back(row);
    send(command_of<vacation::command>(id, person, vacation::start{}, key),
         [this, client, row](const client_response& response) {
           if (response && *response) acknowledged_.push_back(row);
           schedule_next(client);
         });
  }

  void pause(keys::partition_number partition) {
    if (partition == backup_->map.ranges.size()) {  // this is the backup's moment
      if (cluster_.newest_map().version != backup_->map.version) return end_backup();
      backup_->requested_before = requested_.size();
      backup_->acknowledged_before = acknowledged_.size();
      return resume(0);
    }
    send_step(partition, backup_action::pause, 0, [this, partition](const answer& paused) {
      backup_step next{};
      resalehub::check(unpack(paused.bytes, next), "a pause returns the step that resumes");
      backup_->log_indexes.push_back(next.position);
      copy_rows_of_replica(partition, next.position);
      pause(partition + 1);
    });
  }

  /// Does nothing if no running replica is at this log index.
  void copy_rows_of_replica(keys::partition_number partition, std::uint64_t index) {
    const auto from = keys::partition_prefix(partition);
    const auto to = keys::prefix_end_key(from);
    for (machine_number number = 1; number <= cluster_.machines(); ++number) {
      std::optional<partition_rows> found;
      const bool is_read = cluster_.read_state(cluster_.at(number), [&](const state_store& store) {
        const auto at = store.applied(partition);
        if (at.index != index || at.inconsistent_until != 0) return;
        row_applier copy{found.emplace()};
        for (int f = 0; f < family_count; ++f)
          store.scan({static_cast<family>(f), from, to},
                     [&](std::string_view key, std::string_view row) {
                       copy.put(static_cast<family>(f), key, row);
                       return true;
                     });
      });
      if (!is_read || !found) continue;
      backup_->rows_of_replicas[partition] = *std::move(found);
      return;
    }
  }

  bool has_row(const std::string& key_in_partition) const {
    return std::ranges::any_of(backup_->rows, [&](const auto& entry) {
      return entry.second.contains(
          {family::events, keys::partition_prefix(entry.first) + key_in_partition});
    });
  }

  void resume(keys::partition_number partition) {
    if (partition == backup_->map.ranges.size()) return read(0, 0);
    send_step(partition, backup_action::resume, backup_->log_indexes[partition],
              [this, partition](const answer&) { resume(partition + 1); });
  }

  void read(keys::partition_number partition, std::uint64_t position) {
    if (partition == backup_->map.ranges.size()) return check_backup();
    send_step(partition, backup_action::read, position, [=, this](const answer& given) {
      backup_rows part{};
      resalehub::check(unpack(given.bytes, part), "the rows of a backup can be decoded");
      if (position == 0 && part.are_changes) {
        backup_->rows[partition] = previous_->rows[partition];
        ++cluster_.counts()["partitions backed up by their changes"];
      }
      row_applier rows{backup_->rows[partition]};
      resalehub::check(visit(part.rows, rows), "the rows of a backup can be read");
      if (part.is_last) read(partition + 1, 0);
      else read(partition, position + 1);
    });
  }

  void check_backup() {
    for (std::size_t i = 0; i < backup_->acknowledged_before; ++i)
      if (!has_row(acknowledged_[i]))
        report_violation("backups", "a backup lacks a change from before its moment");
    for (auto i = backup_->requested_before; i < requested_.size(); ++i)
      if (has_row(requested_[i]))
        report_violation("backups", "a backup has a change from after its moment");
    for (const auto& [partition, rows] : backup_->rows_of_replicas)
      if (backup_->rows[partition] != rows)
        report_violation("backups", "a backup differs from the replica of its moment");
    previous_ = backup_;
    end_backup();
  }

  void end_backup() { schedule_next(std::exchange(backup_, std::nullopt)->client); }

  void send_step(keys::partition_number partition, backup_action action, std::uint64_t position,
                 const std::function<void(const answer&)>& on_success) {
    request_envelope request;
    request.to = controller_id();
    request.partition = partition;
    request.mode = request_mode::backup;
    const bool has_previous = previous_ && partition < previous_->log_indexes.size();
    request.body = packed(backup_step{action, backup_->number, position,
                                      has_previous ? previous_->log_indexes[partition] : 0});
    send(request, [this, on_success](const client_response& response) {
      if (response && *response) on_success(**response);
      else end_backup();
    });
  }

  std::vector<std::string> requested_, acknowledged_;  ///< keys of the entities' rows
  std::optional<running_backup> backup_;
  std::optional<running_backup> previous_;  ///< the last one that has succeeded
  std::uint64_t backups_started_ = 0;
};

}  // namespace

std::unique_ptr<workload> make_backup_workload(simulated_cluster& cluster) {
  return std::make_unique<backup_workload>(cluster);
}

}  // namespace resalehub::simulation
