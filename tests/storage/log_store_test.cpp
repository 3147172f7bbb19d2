#include "storage/log_store.hpp"

#include <rocksdb/db.h>

#include <algorithm>
#include <catch2/catch.hpp>

#include "tests/storage/store_samples.hpp"

using namespace resalehub;
using namespace resalehub::samples;

namespace {

void append(log_store& store, log_append append) {
  const log_append appends[] = {std::move(append)};
  store.append(appends);
}

log_append hard(group_number group, hard_state state) {
  log_append append;
  append.group = group;
  append.ready = 1;
  append.hard = state;
  return append;
}

log_append reset(group_number group, log_reset to) {
  log_append append;
  append.group = group;
  append.ready = 1;
  append.reset = to;
  return append;
}

std::string text_of(const stored_log& log) {
  std::string text =
      std::to_string(log.compacted_index) + "@" + std::to_string(log.compacted_term) + ":";
  for (const auto& entry : log.entries)
    text +=
        " " + std::to_string(entry.index) + "@" + std::to_string(entry.term) + "=" + *entry.data;
  return text;
}

/// Deletes one entry from a closed log, to simulate damage.
void delete_entry(crash_test_env& disk, group_number group, std::uint64_t index) {
  rocksdb::Options options;
  options.env = disk.env();
  rocksdb::DB* database = nullptr;
  REQUIRE(rocksdb::DB::Open(options, "/log", &database).ok());
  const std::unique_ptr<rocksdb::DB> closing(database);
  auto key = keys::partition_prefix(group) + "e" + std::string(7, '\0');
  key.push_back(static_cast<char>(index));
  std::string value;
  REQUIRE(database->Get({}, key, &value).ok());
  REQUIRE(database->Delete({}, key).ok());
}

}  // namespace

TEST_CASE("a log with a missing entry is refused with its index", "[log_store]") {
  const auto disk = crash_test_env::make();
  append(*open_log(*disk), entries(3, 1, {entry(1, 1, "a"), entry(2, 1, "b"), entry(3, 1, "c")}));
  delete_entry(*disk, 3, 2);
  const auto store = log_store::open(on(*disk, "/log"));
  REQUIRE_FALSE(store.ok());
  CHECK(store.problem().detail ==
        "The log of group 3 is damaged: entry 2 is missing before entry 3.");
}

TEST_CASE("a log that ends before its commit index is refused", "[log_store]") {
  const auto disk = crash_test_env::make();
  auto whole = entries(3, 1, {entry(1, 1, "a"), entry(2, 1, "b")});
  whole.hard = hard_state{1, 1, 2};
  append(*open_log(*disk), whole);
  delete_entry(*disk, 3, 2);
  const auto store = log_store::open(on(*disk, "/log"));
  REQUIRE_FALSE(store.ok());
  CHECK(store.problem().detail ==
        "The log of group 3 is damaged: entry 2 is committed and the last one is 1.");
}

namespace {

/// Truncates the newest write-ahead file, as a crash during its first write would.
void truncate_newest_file(crash_test_env& disk, std::size_t bytes) {
  std::vector<std::string> names;
  REQUIRE(disk.env()->GetChildren("/log", &names).ok());
  std::erase_if(names, [](const auto& name) { return !name.ends_with(".log"); });
  const auto path = "/log/" + *std::max_element(names.begin(), names.end());
  std::string written;
  REQUIRE(rocksdb::ReadFileToString(disk.env(), path, &written).ok());
  REQUIRE(written.size() > bytes);
  REQUIRE(rocksdb::WriteStringToFile(disk.env(), written.substr(0, bytes), path, true).ok());
}

}  // namespace

TEST_CASE("entries synced after a torn first record survive a restart", "[log_store]") {
  const std::size_t torn_bytes = GENERATE(3, 7, 12, 28);
  auto disk = crash_test_env::make();
  append(*open_log(*disk), entries(3, 1, {entry(1, 1, "a")}));
  append(*open_log(*disk), entries(3, 2, {entry(2, 1, "lost")}));
  truncate_newest_file(*disk, torn_bytes);
  append(*open_log(*disk), entries(3, 2, {entry(2, 2, "b")}));
  CHECK(text_of(open_log(*disk)->load(3)) == "0@0: 1@1=a 2@2=b");
}

TEST_CASE("a log that is already open is refused as in use", "[log_store]") {
  const auto disk = crash_test_env::make();
  const auto first = open_log(*disk);
  const auto second = log_store::open(on(*disk, "/log"));
  REQUIRE_FALSE(second.ok());
  CHECK(second.problem().detail.find("in use") != std::string::npos);
}

TEST_CASE("a group that was never written is empty", "[log_store]") {
  const auto disk = crash_test_env::make();
  const auto found = open_log(*disk)->load(9);
  CHECK(text_of(found) == "0@0:");
  CHECK(found.hard == hard_state{});
}

TEST_CASE("entries and hard state of several groups survive a power loss", "[log_store]") {
  for (std::uint64_t seed = 0; seed < 20; ++seed) {
    const auto disk = crash_test_env::make();
    const auto store = open_log(*disk);
    auto first = entries(1, 1, {entry(1, 1, "a"), {.index = 2, .term = 2, .type = 7}});
    first.hard = hard_state{2, 1, 1};
    const log_append appends[] = {first, entries(0xffff, 1, {entry(1, 5, "z")}),
                                  entries(1, 2, {entry(3, 2, "c")})};
    store->append(appends);
    const auto next_disk = disk->after_crash(seed);
    const auto next = open_log(*next_disk);
    CHECK(text_of(next->load(0xffff)) == "0@0: 1@5=z");
    const auto log = next->load(1);
    CHECK(text_of(log) == "0@0: 1@1=a 2@2= 3@2=c");
    CHECK(log.entries[1].type == 7);
    CHECK(log.hard == hard_state{2, 1, 1});
  }
}

TEST_CASE("appended entries replace all stored ones from their first index on", "[log_store]") {
  const auto disk = crash_test_env::make();
  {
    const auto store = open_log(*disk);
    append(*store, entries(1, 1, {entry(1, 1, "a"), entry(2, 1, "b"), entry(3, 1, "c")}));
    append(*store, entries(2, 1, {entry(1, 1, "other")}));
    append(*store, entries(1, 2, {entry(2, 2, "B")}));
    CHECK(text_of(store->load(1)) == "0@0: 1@1=a 2@2=B");
  }
  const auto again = open_log(*disk);
  CHECK(text_of(again->load(1)) == "0@0: 1@1=a 2@2=B");
  append(*again, entries(1, 3, {entry(1, 3, "A")}));
  CHECK(text_of(again->load(1)) == "0@0: 1@3=A");
  CHECK(text_of(again->load(2)) == "0@0: 1@1=other");
}

TEST_CASE("compaction deletes entries up to its index and stores that index", "[log_store]") {
  const auto disk = crash_test_env::make();
  {
    const auto store = open_log(*disk);
    append(*store, entries(1, 1, {entry(1, 1, "a"), entry(2, 1, "b"), entry(3, 2, "c")}));
    append(*store, compaction(1, 2, 1));
    append(*store, compaction(1, 1, 1));
    CHECK(text_of(store->load(1)) == "2@1: 3@2=c");
  }
  const auto again = open_log(*disk);
  CHECK(text_of(again->load(1)) == "2@1: 3@2=c");
  append(*again, entries(1, 2, {entry(4, 2, "d")}));
  CHECK(text_of(again->load(1)) == "2@1: 3@2=c 4@2=d");
}

TEST_CASE("compaction beyond the last entry leaves an empty log that continues there",
          "[log_store]") {
  const auto disk = crash_test_env::make();
  {
    const auto store = open_log(*disk);
    append(*store, entries(1, 1, {entry(1, 1, "a")}));
    auto both = compaction(1, 10, 4);
    both.entries = {entry(11, 5, "k")};
    append(*store, both);
  }
  CHECK(text_of(open_log(*disk)->load(1)) == "10@4: 11@5=k");
}

TEST_CASE("only entries, terms and votes need a sync", "[log_store]") {
  const auto disk = crash_test_env::make();
  const auto store = open_log(*disk);
  append(*store, entries(1, 1, {entry(1, 1, "a"), entry(2, 1, "b")}));
  const auto synced = disk->syncs();
  append(*store, compaction(1, 1, 1));
  CHECK(disk->syncs() == synced);
  append(*store, hard(1, {1, 0, 0}));
  CHECK(disk->syncs() == synced + 1);
  append(*store, hard(1, {1, 0, 2}));
  CHECK(disk->syncs() == synced + 1);
  append(*store, hard(1, {1, 2, 2}));
  CHECK(disk->syncs() == synced + 2);
  const log_append many[] = {entries(1, 2, {entry(3, 1, "c")}), entries(2, 1, {entry(1, 1, "x")})};
  store->append(many);
  CHECK(disk->syncs() == synced + 3);
}

TEST_CASE("a log that was never reset has no member id", "[log_store]") {
  const auto disk = crash_test_env::make();
  append(*open_log(*disk), entries(1, 1, {entry(1, 1, "a")}));
  const auto found = open_log(*disk)->load(1);
  CHECK(found.member == 0);
  CHECK(found.retired_up_to == 0);
}

TEST_CASE("a reset log continues after its compaction index and survives a power loss",
          "[log_store]") {
  for (std::uint64_t seed = 0; seed < 20; ++seed) {
    const auto disk = crash_test_env::make();
    const auto store = open_log(*disk);
    auto old = entries(1, 1, {entry(1, 1, "a"), entry(2, 1, "b"), entry(3, 1, "c")});
    old.hard = hard_state{1, 1, 3};
    const log_append appends[] = {old, entries(2, 1, {entry(1, 1, "other")})};
    store->append(appends);
    const auto synced = disk->syncs();
    append(*store, reset(1, {.member = 7,
                             .retired_up_to = 5,
                             .compacted_index = 2,
                             .compacted_term = 4,
                             .hard = {6, 0, 2}}));
    CHECK(disk->syncs() == synced + 1);
    const auto next_disk = disk->after_crash(seed);
    const auto next = open_log(*next_disk);
    const auto found = next->load(1);
    CHECK(text_of(found) == "2@4:");
    CHECK(found.member == 7);
    CHECK(found.retired_up_to == 5);
    CHECK(found.hard == hard_state{6, 0, 2});
    append(*next, entries(1, 2, {entry(3, 6, "C")}));
    CHECK(text_of(next->load(1)) == "2@4: 3@6=C");
    CHECK(text_of(next->load(2)) == "0@0: 1@1=other");
  }
}

TEST_CASE("entries appended together with a reset follow it", "[log_store]") {
  const auto disk = crash_test_env::make();
  {
    const auto store = open_log(*disk);
    append(*store, entries(1, 1, {entry(1, 1, "a"), entry(2, 1, "b")}));
    auto append_after_reset =
        reset(1, {.member = 7, .compacted_index = 10, .compacted_term = 3, .hard = {3, 0, 12}});
    append_after_reset.entries = {entry(11, 3, "k"), entry(12, 3, "l")};
    append_after_reset.hard = hard_state{4, 7, 12};
    append(*store, append_after_reset);
    CHECK(text_of(store->load(1)) == "10@3: 11@3=k 12@3=l");
  }
  const auto found = open_log(*disk)->load(1);
  CHECK(text_of(found) == "10@3: 11@3=k 12@3=l");
  CHECK(found.hard == hard_state{4, 7, 12});
}

TEST_CASE("a removed group is not reported as damaged", "[log_store]") {
  const auto disk = crash_test_env::make();
  {
    const auto store = open_log(*disk);
    auto old = entries(1, 1, {entry(1, 1, "a"), entry(2, 1, "b")});
    old.hard = hard_state{1, 1, 2};
    append(*store, old);
    append(*store, reset(1, {.member = 0, .retired_up_to = 9, .hard = {1, 1, 2}}));
  }
  const auto again = open_log(*disk);
  const auto found = again->load(1);
  CHECK(text_of(found) == "0@0:");
  CHECK(found.member == 0);
  CHECK(found.retired_up_to == 9);
  append(*again, reset(1, {.member = 10, .retired_up_to = 9, .compacted_index = 0}));
  append(*again, entries(1, 1, {entry(1, 2, "z")}));
  CHECK(text_of(again->load(1)) == "0@0: 1@2=z");
}

TEST_CASE("a log can be reset to an earlier index and compacted again", "[log_store]") {
  const auto disk = crash_test_env::make();
  const auto store = open_log(*disk);
  append(*store, entries(1, 1, {entry(1, 1, "a"), entry(2, 1, "b"), entry(3, 1, "c")}));
  append(*store, compaction(1, 3, 1));
  append(*store, reset(1, {.member = 7}));
  append(*store, entries(1, 2, {entry(1, 2, "A"), entry(2, 2, "B")}));
  append(*store, compaction(1, 1, 2));
  CHECK(text_of(store->load(1)) == "1@2: 2@2=B");
}
