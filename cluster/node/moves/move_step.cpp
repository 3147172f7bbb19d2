#include "cluster/node/moves/move_step.hpp"

#include <algorithm>
#include <utility>

#include "actors/runtime/row_slots.hpp"
#include "base/check.hpp"

namespace resalehub {
namespace {

class moving_writes final : public write_visitor {
 public:
  moving_writes(index_rule_lookup rules, const slot_move& move) : rules_(rules), move_(move) {}

  void put(family column_family, std::string_view key, std::string_view value) override {
    if (is_moving(column_family, key, value))
      rows.put(column_family, key_in_partition(key, move_.target), value);
  }
  void erase(family column_family, std::string_view key) override {
    // Idempotency records are erased singly only in slots that the partition does not own. A
    // deposed leader may still be doing that when it learns of a later move.
    if (column_family == family::requests) return;
    if (is_moving(column_family, key, {}))
      rows.erase(column_family, key_in_partition(key, move_.target));
  }
  /// The target erases expired idempotency records itself.
  void erase_range(family column_family, std::string_view, std::string_view) override {
    check(column_family == family::requests, "only idempotency records are erased in ranges");
  }

  write_list rows;

 private:
  bool is_moving(family column_family, std::string_view key, std::string_view value) const {
    const auto slot = slot_of_row(rules_, column_family, key, value);
    return slot && move_.slots.contains(*slot);
  }

  index_rule_lookup rules_;
  const slot_move& move_;
};

template <class Visit>
partition_cursor scan_partition(const state_store& store, keys::partition_number partition,
                                partition_cursor at, std::size_t bytes, Visit visit_row) {
  const auto prefix = keys::partition_prefix(partition);
  std::size_t read = 0;
  for (; !at.is_at_end(); ++at.family_number) {
    const auto column_family = static_cast<family>(at.family_number);
    const auto from = std::max(prefix, std::exchange(at.key, {}));
    store.scan({column_family, from, keys::prefix_end_key(prefix)},
               [&](std::string_view key, std::string_view value) {
                 if (read >= bytes) at.key = key;
                 else visit_row(column_family, key, value);
                 read += key.size() + value.size();
                 return at.key.empty();
               });
    if (!at.key.empty()) break;
  }
  return at;
}

}  // namespace

scanned_writes read_copies(const state_store& store, index_rule_lookup rules, const slot_move& move,
                           partition_cursor from, std::size_t bytes) {
  moving_writes copies(rules, move);
  auto next = scan_partition(store, move.source, std::move(from), bytes,
                             [&](auto... row) { copies.put(row...); });
  return {.rows = std::move(copies.rows), .next = std::move(next)};
}

scanned_writes read_foreign_rows(const state_store& store, index_rule_lookup rules,
                                 keys::partition_number partition, slot_range owned,
                                 partition_cursor from, std::size_t bytes) {
  scanned_writes found;
  found.next = scan_partition(store, partition, std::move(from), bytes,
                              [&](family column_family, auto key, auto value) {
                                const auto slot = slot_of_row(rules, column_family, key, value);
                                if (slot && !owned.contains(*slot))
                                  found.rows.erase(column_family, key);
                              });
  return found;
}

counted_rows count_movable_rows(const state_store& store, index_rule_lookup rules,
                                keys::partition_number partition, partition_cursor from,
                                std::size_t bytes) {
  counted_rows found;
  found.next = scan_partition(store, partition, std::move(from), bytes,
                              [&](family column_family, auto key, auto value) {
                                if (slot_of_row(rules, column_family, key, value))
                                  found.bytes += key.size() + value.size();
                              });
  return found;
}

write_list copy_writes(std::string_view entry, index_rule_lookup rules, const slot_move& move) {
  moving_writes copies(rules, move);
  check(visit(entry, copies), "a leader can read its own log entry");
  return std::move(copies.rows);
}

}  // namespace resalehub
