#include "storage/write_ahead_check.hpp"

#include <rocksdb/version.h>

#include <catch2/catch.hpp>

#include "tests/storage/store_samples.hpp"

TEST_CASE("the RocksDB library has the write-ahead format that we parse", "[write_ahead_check]") {
  const auto version = std::to_string(ROCKSDB_MAJOR) + "." + std::to_string(ROCKSDB_MINOR);
  const bool is_known_version = version == "7.8" || version == "9.10";
  INFO("storage/write_ahead_check.cpp parses a private file format of RocksDB, and was not written "
       << "for version " << version << ". Compare its db/log_format.h and db/log_reader.cc with "
       << "those of a known version, run this folder's tests, and then add the version here. Also "
       << "review storage/rocks_options.* and the symbols in tests/support/driven_env.cpp.");
  CHECK(is_known_version);
}

TEST_CASE("the log opens after a power failure at any sync while its files are recycled",
          "[write_ahead_check]") {
  using namespace resalehub;
  const auto disk = crash_test_env::make(samples::driven);
  const auto log = samples::open_log(*disk);
  std::uint64_t acknowledged = 0;
  std::uint64_t seed = 0;
  std::vector<std::pair<std::uint64_t, std::unique_ptr<crash_test_env>>> crashes;
  disk->before_each_sync([&] { crashes.emplace_back(acknowledged, disk->after_crash(++seed)); });
  while (disk->files_reused() < 10) {
    auto append = samples::compaction(1, acknowledged, 1);
    append.entries = {samples::entry(acknowledged + 1, 1, std::string(30'000, 'v'))};
    log->append({&append, 1});
    ++acknowledged;
    disk->run_background();
  }
  disk->before_each_sync([] {});
  for (const auto& [expected, crashed] : crashes) {
    const auto opened = log_store::open(samples::on(*crashed, "/log"));
    if (!opened) FAIL(opened.problem().detail);
    const auto found = (*opened)->load(1);
    CHECK(found.compacted_index + found.entries.size() >= expected);
  }
}
