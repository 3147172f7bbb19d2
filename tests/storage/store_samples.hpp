#pragma once
/// Short functions that build options, log entries and write lists for the tests of storage/.

#include <algorithm>
#include <memory>
#include <random>
#include <string>
#include <utility>
#include <vector>

#include "storage/file_keys.hpp"
#include "storage/log_store.hpp"
#include "storage/state_store.hpp"
#include "storage/storage_failure.hpp"
#include "tests/support/crash_test_env.hpp"

namespace resalehub::samples {

using row_list = std::vector<std::pair<std::string, std::string>>;

inline store_options on(crash_test_env& disk, std::string directory) {
  return {.directory = std::move(directory),
          .env = disk.env(),
          .cache_bytes = 1u << 20,
          .write_buffer_bytes = 64u << 10};
}

inline std::shared_ptr<const std::string> shared(std::string bytes) {
  return std::make_shared<const std::string>(std::move(bytes));
}

inline log_entry entry(std::uint64_t index, std::uint64_t term, std::string bytes) {
  return {.index = index, .term = term, .data = shared(std::move(bytes))};
}

/// An append with these entries, which is reported as durable under the number `ready`.
inline log_append entries(group_number group, std::uint64_t ready, std::vector<log_entry> list) {
  log_append append;
  append.group = group;
  append.ready = ready;
  append.entries = std::move(list);
  return append;
}

/// A compaction up to and including the entry `index`.
inline log_append compaction(group_number group, std::uint64_t index, std::uint64_t term) {
  log_append append;
  append.group = group;
  append.compact_until = log_entry{.index = index, .term = term};
  return append;
}

inline committed_entries committed(keys::partition_number partition, std::uint64_t index,
                                   write_list list) {
  return {.partition = partition,
          .index = index,
          .term = 1,
          .lists = {shared(list.take())},
          .members = {}};
}

inline write_list put(family column_family, std::string_view key, std::string_view value) {
  write_list list;
  list.put(column_family, key, value);
  return list;
}

inline row_list rows(const state_store& store, const state_store::range& wanted) {
  row_list found;
  store.scan(wanted, [&](std::string_view key, std::string_view value) {
    found.emplace_back(key, value);
    return true;
  });
  return found;
}

/// Random operations on a few keys, so that they often overwrite each other.
inline write_list random_writes(std::mt19937_64& draw, keys::partition_number partition) {
  write_list list;
  for (auto count = 1 + draw() % 5; count > 0; --count) {
    const auto column_family = static_cast<family>(draw() % family_count);
    const auto key = [&] { return keys::partition_prefix(partition) + char('a' + draw() % 20); };
    const auto dice = draw() % 10;
    if (dice < 7) {
      const auto letter = char('A' + draw() % 26);
      const std::size_t size = draw() % 10 == 0 ? 3000 : 30;
      list.put(column_family, key(), std::string(size, letter));
    } else if (dice < 9) {
      list.erase(column_family, key());
    } else {
      const auto [from, to] = std::minmax({key(), key()});
      list.erase_range(column_family, from, to);
    }
  }
  return list;
}

constexpr auto driven = crash_test_env::background::driven;

inline std::unique_ptr<log_store> open_log(crash_test_env& disk) {
  return std::move(log_store::open(on(disk, "/log"))).value();
}

inline std::unique_ptr<state_store> open_state(crash_test_env& disk) {
  return std::move(state_store::open(on(disk, "/state"))).value();
}

inline void apply(state_store& store, committed_entries entries) {
  const committed_entries round[] = {std::move(entries)};
  store.apply(round);
}

struct ended_node {
  std::string sentence;
};

/// While it exists, a storage failure throws `ended_node` instead of ending the process.
class storage_failures_throw {
 public:
  storage_failures_throw()
      : before_(
            set_storage_failure_handler([](const auto& sentence) { throw ended_node{sentence}; })) {
  }
  ~storage_failures_throw() { set_storage_failure_handler(std::move(before_)); }

 private:
  storage_failure_handler before_;
};

}  // namespace resalehub::samples
