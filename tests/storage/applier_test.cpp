#include "storage/applier.hpp"

#include <array>
#include <catch2/catch.hpp>
#include <future>
#include <mutex>

#include "tests/storage/store_samples.hpp"

using namespace resalehub;
using namespace resalehub::samples;

namespace {

committed_entries step(keys::partition_number partition, std::uint64_t index) {
  return committed(partition, index, put(family::records, std::to_string(index), "value"));
}

/// The text of a notice: partition:index, and + if it is synced.
std::string text_of(const std::vector<applied_notice>& notices) {
  std::string text;
  for (const auto& notice : notices)
    text += std::to_string(notice.partition) + ":" + std::to_string(notice.index) +
            (notice.state_synced ? "+ " : " ");
  return text;
}

}  // namespace

TEST_CASE("an inline applier applies and syncs nothing at its end", "[applier]") {
  const auto disk = crash_test_env::make();
  const auto store = open_state(*disk);
  auto applier = make_inline_applier(*store, 1u << 20, [](auto) {});
  applier->submit(step(1, 1));
  CHECK(applier->run_once());
  applier->submit(step(1, 2));
  const auto synced = disk->syncs();
  applier.reset();
  CHECK(disk->syncs() == synced);
  CHECK(store->applied(1).index == 1);
}

TEST_CASE("a round reports the applied index once per partition", "[applier]") {
  const auto disk = crash_test_env::make();
  const auto store = open_state(*disk);
  std::vector<std::string> calls;
  const auto applier = make_inline_applier(
      *store, 1u << 20,
      [&](std::vector<applied_notice> notices) { calls.push_back(text_of(notices)); });
  CHECK_FALSE(applier->run_once());
  applier->submit(step(2, 1));
  applier->submit(step(1, 1));
  applier->submit(step(1, 2));
  CHECK(applier->run_once());
  CHECK_FALSE(applier->run_once());
  CHECK(calls == std::vector<std::string>{"1:2 2:1 "});
  CHECK(store->applied(1).index == 2);
}

TEST_CASE("a sync follows after a number of bytes and covers everything since the last one",
          "[applier]") {
  const auto disk = crash_test_env::make();
  const auto store = open_state(*disk);
  std::vector<std::string> calls;
  const auto size = step(1, 1).lists[0]->size();
  const auto applier = make_inline_applier(
      *store, 3 * size,
      [&](std::vector<applied_notice> notices) { calls.push_back(text_of(notices)); });
  const auto run = [&](committed_entries entries) {
    applier->submit(std::move(entries));
    applier->run_once();
  };
  const auto synced = disk->syncs();
  run(step(1, 1));
  run(step(2, 1));
  CHECK(disk->syncs() == synced);
  run(step(1, 2));
  CHECK(disk->syncs() > synced);
  run(step(3, 1));
  CHECK(calls == std::vector<std::string>{"1:1 ", "2:1 ", "1:2 ", "1:2+ 2:1+ ", "3:1 "});
}

TEST_CASE("a requested sync covers everything submitted before it", "[applier]") {
  const auto disk = crash_test_env::make();
  const auto store = open_state(*disk);
  std::vector<std::string> calls;
  const auto applier = make_inline_applier(
      *store, 1u << 20,
      [&](std::vector<applied_notice> notices) { calls.push_back(text_of(notices)); });
  applier->sync_now();
  CHECK(applier->run_once());
  CHECK(calls.empty());
  applier->submit(step(1, 1));
  applier->sync_now();
  applier->run_once();
  CHECK(calls == std::vector<std::string>{"1:1 ", "1:1+ "});
}

namespace {

/// A snapshot of a partition with two rows as of entry 9, in chunks of at most one row.
std::vector<snapshot_chunk> small_chunks() {
  const auto disk = crash_test_env::make();
  const auto source = open_state(*disk);
  write_list list;
  list.put(family::records, keys::partition_prefix(1) + "a", "1");
  list.put(family::records, keys::partition_prefix(1) + "b", "2");
  const committed_entries round[] = {committed(1, 9, std::move(list))};
  source->apply(round);
  std::vector<snapshot_chunk> chunks;
  const auto stream = source->open_snapshot(1);
  do chunks.push_back(stream->next(1));
  while (chunks.back().last == 0);
  return chunks;
}

/// The text of a notice: partition:index/inconsistent_until x chunks, and + if it is synced.
std::string full_text_of(const std::vector<applied_notice>& notices) {
  std::string text;
  for (const auto& notice : notices)
    text += std::to_string(notice.partition) + ":" + std::to_string(notice.index) + "/" +
            std::to_string(notice.inconsistent_until) + "x" + std::to_string(notice.chunks) +
            (notice.state_synced ? "+ " : " ");
  return text;
}

}  // namespace

TEST_CASE("snapshot chunks are applied in order, the last one with a sync", "[applier]") {
  const auto chunks = small_chunks();
  REQUIRE(chunks.size() == 6);
  const auto disk = crash_test_env::make();
  const auto store = open_state(*disk);
  std::vector<std::string> calls;
  const auto applier = make_inline_applier(*store, 1u << 20, [&](const auto& notices) {
    calls.push_back(full_text_of(notices));
    if (notices[0].state_synced) CHECK(disk->unsynced_bytes() == 0);
  });
  applier->submit(step(1, 3));
  applier->submit(chunks[0]);
  applier->submit(chunks[1]);
  applier->submit(step(2, 1));
  applier->run_once();
  for (std::size_t i = 2; i < chunks.size(); ++i) applier->submit(chunks[i]);
  applier->submit(step(1, 10));
  applier->run_once();
  CHECK(calls == std::vector<std::string>{"1:3/9x2 2:1/0x0 ", "1:3/9x3 ", "1:9/0x1+ 2:1/0x0+ ",
                                          "1:10/0x0 "});
}

TEST_CASE("a dropped partition is reported as empty before later submissions", "[applier]") {
  const auto disk = crash_test_env::make();
  const auto store = open_state(*disk);
  std::vector<std::string> calls;
  const auto applier = make_inline_applier(
      *store, 1u << 20, [&](const auto& notices) { calls.push_back(full_text_of(notices)); });
  applier->submit(step(1, 3));
  applier->drop_partition(1);
  applier->submit(step(1, 2));
  applier->run_once();
  CHECK(calls == std::vector<std::string>{"1:3/0x0 ", "1:0/0x0+ ", "1:2/0x0 "});
  const auto next_disk = disk->after_crash(1);
  CHECK(open_state(*next_disk)->applied(1).index != 3);
}

TEST_CASE("entries wait for their round until somebody hurries or the round is full", "[applier]") {
  const auto disk = crash_test_env::make();
  const auto store = open_state(*disk);
  const auto applier = make_inline_applier(*store, 1u << 30, [](auto) {});
  std::vector<std::uint64_t> seen;
  const auto look = [&] { seen.push_back(store->applied(1).index); };
  applier->submit(step(1, 1));
  CHECK_FALSE(applier->has_urgent_work());
  applier->hurry(look);
  CHECK(applier->has_urgent_work());
  applier->run_once();
  applier->hurry(look);
  CHECK(applier->idle());
  CHECK(seen == std::vector<std::uint64_t>{1, 1});

  applier->submit(step(2, 1));
  CHECK(applier->has_urgent_work());  // for the next reader
  applier->run_once();

  const std::string half(applier::round_bytes / 2, 'x');
  applier->submit(committed(1, 2, put(family::records, "a", half)));
  CHECK_FALSE(applier->has_urgent_work());
  applier->submit(committed(1, 3, put(family::records, "b", half)));
  CHECK(applier->has_urgent_work());
}

TEST_CASE("a row of the queue that a round puts and erases is not written", "[applier]") {
  const auto disk = crash_test_env::make();
  const auto store = open_state(*disk);
  const auto applier = make_inline_applier(*store, 1u << 30, [](auto) {});
  std::uint64_t index = 0;
  const auto put_and_erase = [&](const std::string& key) {
    write_list erasure;
    erasure.erase(family::queue, key);
    applier->submit(committed(1, ++index, put(family::queue, key, "value")));
    applier->submit(committed(1, ++index, std::move(erasure)));
    const auto before = disk->unsynced_bytes();
    applier->run_once();
    CHECK_FALSE(store->get(family::queue, key));
    return disk->unsynced_bytes() - before;
  };
  const std::string key(1000, 'k');
  CHECK(put_and_erase(key) < key.size());

  applier->submit(committed(1, ++index, put(family::queue, key, "stored earlier")));
  applier->run_once();
  CHECK(put_and_erase(key) > key.size());
}

TEST_CASE("a threaded applier starts the next round by itself", "[applier]") {
  const auto disk = crash_test_env::make();
  const auto store = open_state(*disk);
  std::array<std::promise<void>, 2> applied;
  const auto applier = make_applier(*store, 1u << 20, [&](const auto& notices) {
    if (!notices.front().state_synced) applied.at(notices.front().index - 1).set_value();
  });
  for (const std::uint64_t index : {1, 2}) {
    applier->submit(step(1, index));
    REQUIRE(applied.at(index - 1).get_future().wait_for(std::chrono::seconds{30}) ==
            std::future_status::ready);
    CHECK(store->applied(1).index == index);
  }
}

TEST_CASE("a threaded applier keeps the order of chunks and drops", "[applier]") {
  const auto chunks = small_chunks();
  const auto disk = crash_test_env::make();
  const auto store = open_state(*disk);
  std::uint32_t installed = 0;
  auto applier = make_applier(*store, 1u << 20, [&](const auto& notices) {
    for (const auto& notice : notices) installed += notice.chunks;
  });
  applier->submit(step(1, 3));
  applier->drop_partition(1);
  for (const auto& chunk : chunks) applier->submit(chunk);
  applier->submit(step(1, 10));
  applier.reset();
  CHECK(installed == chunks.size());
  CHECK(store->applied(1).index == 10);
  CHECK(store->get(family::records, keys::partition_prefix(1) + "b") == "2");
}

TEST_CASE("a threaded applier applies everything, syncs at its end and reports it", "[applier]") {
  const auto disk = crash_test_env::make();
  const auto store = open_state(*disk);
  std::uint64_t applied_to = 0;
  std::uint64_t synced_to = 0;
  auto applier = make_applier(*store, 1u << 20, [&](std::vector<applied_notice> notices) {
    for (const auto& notice : notices)
      (notice.state_synced ? synced_to : applied_to) = notice.index;
  });
  for (std::uint64_t index = 1; index <= 200; ++index) applier->submit(step(1, index));
  applier.reset();
  CHECK(applied_to == 200);
  CHECK(synced_to == 200);
  const auto next_disk = disk->after_crash(1);
  CHECK(open_state(*next_disk)->applied(1).index == 200);
}

TEST_CASE("a reader waits for the threads of all writers", "[applier]") {
  const auto disk = crash_test_env::make();
  auto options = on(*disk, "/state");
  options.writers = 3;
  const auto store = state_store::open(options).value();
  const auto applier = make_applier(*store, 1u << 20, [](const auto&) {});
  for (std::uint64_t index = 1; index <= 50; ++index) {
    for (keys::partition_number p = 0; p < 5; ++p) applier->submit(step(p, index));
    const auto applied = std::make_shared<std::promise<void>>();
    applier->hurry([applied] { applied->set_value(); });
    applied->get_future().wait();
    for (keys::partition_number p = 0; p < 5; ++p) REQUIRE(store->applied(p).index == index);
  }
}
