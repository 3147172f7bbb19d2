#include "storage/file_purge.hpp"

#include <rocksdb/env.h>

#include <catch2/catch.hpp>
#include <thread>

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
