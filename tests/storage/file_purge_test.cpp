#include "storage/file_purge.hpp"

#include <rocksdb/env.h>

#include <catch2/catch.hpp>
#include <thread>

#include "storage/encrypted_files.hpp"
#include "tests/storage/store_samples.hpp"

using namespace resalehub;
using namespace resalehub::samples;

namespace {

/// It repeats nothing, so LZ4 stores it as it is.
const std::string purged_text = "q8Zk1xVw7LpT";

std::string files_with_purged_text(crash_test_env& disk, const std::string& directory) {
  std::vector<std::string> names;
  REQUIRE(disk.env()->GetChildren(directory, &names).ok());
  std::string found;
  for (const auto& name : names) {
    std::string bytes;
    const auto read = rocksdb::ReadFileToString(disk.env(), (directory + '/') += name, &bytes);
    if (read.ok() && bytes.find(purged_text) != std::string::npos) found += name + ' ';
  }
  return found;
}

void finish_purge(file_purge purge) {
  while (purge.step() != purge_progress::complete) std::this_thread::yield();
}

/// Both stores on a disk with driven background work.
struct purged_node {
  static constexpr std::uint64_t compacted = 24;
  crash_test_env& disk;
  std::unique_ptr<log_store> log = open_log(disk);
  std::unique_ptr<state_store> state = open_state(disk);

  void append(const log_append& one) {
    log->append({&one, 1});
    disk.run_background();
  }

  void write_and_erase_text() {
    const auto value = std::string(3000, 'v') + purged_text;
    for (std::uint64_t index = 1; index < compacted; ++index) {
      apply(*state, committed(1, index, put(family::rows, "name", value)));
      append(entries(1, 0, {entry(index, 1, value)}));
    }
    apply(*state, committed(1, compacted, put(family::rows, "name", "erased")));
    state->sync();
    append(compaction(1, compacted, 1));
    append(entries(1, 0, {entry(compacted + 1, 1, "kept")}));
  }

  /// Appends an entry before each step, and reports its index once it is synced.
  void purge(std::uint64_t& acknowledged) {
    acknowledged = compacted + log->load(1).entries.size();
    for (const bool is_log : {true, false}) {
      auto files = is_log ? log->start_purge() : state->try_start_purge().value();
      do {
        append(entries(1, 0, {entry(acknowledged + 1, 1, "kept")}));
        ++acknowledged;
      } while (files.step() != purge_progress::complete);
    }
  }

  void check_contents(std::uint64_t acknowledged) const {
    REQUIRE(state->get(family::rows, "name") == "erased");
    const auto found = log->load(1).entries;
    REQUIRE(compacted + found.size() >= std::max(acknowledged, compacted + 1));
    for (const auto& one : found) REQUIRE(*one.data == "kept");
  }
};

}  // namespace

TEST_CASE("a purge removes an erased key from all files, once no snapshot needs it", "[erasure]") {
  const auto disk = crash_test_env::make();
  const auto store = open_state(*disk);
  apply(*store, committed(1, 1, put(family::rows, purged_text, "value")));
  apply(*store, committed(1, 2, put(family::rows, "kept", "value")));
  finish_purge(store->try_start_purge().value());
  CHECK_THAT(files_with_purged_text(*disk, "/state"),
             Catch::Contains("MANIFEST") && Catch::Contains(".sst"));

  auto snapshot = store->open_snapshot(1);
  write_list erasure;
  erasure.erase(family::rows, purged_text);
  apply(*store, committed(1, 3, erasure));
  auto purge = store->try_start_purge().value();
  for (int step = 0; step < 1000; ++step) REQUIRE(purge.step() == purge_progress::waiting);
  snapshot.reset();
  finish_purge(purge);
  CHECK(files_with_purged_text(*disk, "/state") == std::string{});
  CHECK(store->get(family::rows, "kept") == "value");
}

TEST_CASE("a purge removes compacted entries from recycled write-ahead files", "[erasure]") {
  const auto disk = crash_test_env::make();
  auto log = open_log(*disk);
  const auto append = [&](const log_append& one) { log->append({&one, 1}); };
  for (std::uint64_t index = 1; index <= 100; ++index)
    append(entries(1, 0, {entry(index, 1, std::string(9000, 'v') + purged_text)}));
  append(entries(1, 0, {entry(101, 1, "kept")}));
  CHECK(log->has_entries_up_to(1, 100));
  append(compaction(1, 100, 1));
  CHECK_FALSE(log->has_entries_up_to(1, 100));
  CHECK_THAT(files_with_purged_text(*disk, "/log"), Catch::Contains(".log"));

  auto purge = log->start_purge();
  append(entries(1, 0, {entry(102, 1, "during the purge")}));
  finish_purge(purge);
  CHECK(files_with_purged_text(*disk, "/log") == std::string{});
  log.reset();
  CHECK(open_log(*disk)->load(1).entries.size() == 2);
}

TEST_CASE("a purge or a change of the key survives a power failure at any sync", "[erasure]") {
  const auto [old_secret, new_secret] = GENERATE(
      table<std::string, std::string>({{"", ""}, {"", "new"}, {"old", "new"}, {"old", ""}}));
  INFO("from '" << old_secret << "' to '" << new_secret << "'");
  const auto disk = crash_test_env::make(driven);
  disk->encrypt_with(old_secret);
  purged_node{*disk}.write_and_erase_text();
  const auto keys = disk->encrypt_with(new_secret, old_secret);
  const auto outdated = [&](crash_test_env& of) {
    return *count_outdated_store_files(of.stored_files(), keys, "/log") +
           *count_outdated_store_files(of.stored_files(), keys, "/state");
  };
  CHECK((outdated(*disk) > 0) == (old_secret != new_secret));
  for (const auto* store : {"/log", "/state"}) CHECK(!files_with_purged_text(*disk, store).empty());

  std::uint64_t acknowledged = 0;
  std::vector<std::pair<std::uint64_t, std::unique_ptr<crash_test_env>>> crashes;
  disk->before_each_sync(
      [&] { crashes.emplace_back(acknowledged, disk->after_crash(crashes.size())); });
  purged_node{*disk}.purge(acknowledged);
  CHECK(crashes.size() > 50);

  for (auto& [last, crashed] : crashes) {
    {
      purged_node node{*crashed};
      node.check_contents(last);
      node.purge(last);
      for (const auto* store : {"/log", "/state"})
        REQUIRE(files_with_purged_text(*crashed, store) == std::string{});
      REQUIRE(outdated(*crashed) == 0);
    }
    // Now the old secret can be destroyed.
    crashed = crashed->after_crash(last);
    REQUIRE(outdated(*crashed) == 0);
    crashed->encrypt_with(new_secret);
    purged_node{*crashed}.check_contents(last);
  }
}
