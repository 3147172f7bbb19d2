#pragma once
/// Collects the decisions of each entity in the open batch, so that they become one row of its
/// history. Part of the entity host, on the partition's actor.
/// Invariant: no row has decisions from both sides of a snapshot.

#include <map>
#include <string>

#include "actors/runtime/stored_rows.hpp"
#include "storage/keys.hpp"
#include "storage/write_list.hpp"

namespace resalehub {

class open_histories {
 public:
  /// Adds a decision to the entity's open row, and writes that row to `rows` if it is full. With
  /// `is_first_row`, the decision opens a row that is stored under `first_row_version`.
  void add(keys::partition_number partition, std::uint32_t format, const entity_id& entity,
           const stored_commit& commit, bool is_first_row, write_list& rows);
  /// Writes the entity's open row, if it has one. Call this when its snapshot is stored.
  void write_row(const entity_id& entity, write_list& rows);
  /// Writes all open rows. Call this before the batch is closed.
  void write_rows(write_list& rows);

  bool empty() const { return open_.empty(); }
  std::size_t bytes() const { return bytes_; }

 private:
  struct open_row {
    keys::partition_number partition = 0;
    bool is_first = false;
    std::uint32_t format = 0;
    std::uint64_t version = 0;
    std::size_t decisions = 0;
    std::string packed_decisions = {};
  };

  std::map<entity_id, open_row> open_;
  std::size_t bytes_ = 0;
};

}  // namespace resalehub
