#include "storage/state_reader.hpp"

#include <catch2/catch.hpp>
#include <future>

#include "storage/background_reads.hpp"
#include "tests/storage/store_samples.hpp"

using namespace resalehub;
using namespace resalehub::samples;

TEST_CASE("may_contain finds all stored keys and few others, without reading the disk") {
  const auto disk = crash_test_env::make();
  const auto column_family = GENERATE(family::records, family::events, family::requests);
  write_list stored;
  for (int n = 0; n < 2000; n += 2) stored.put(column_family, std::to_string(n), "value");
  samples::apply(*open_state(*disk),
                 {.partition = 1, .index = 1, .term = 1, .lists = {shared(stored.take())}});
  const auto store = open_state(*disk);  // the rows are in a table file now, and not in the cache
  const storage_failures_throw failures;
  disk->fail_read(1);
  int found[2] = {};
  for (int n = 0; n < 2000; ++n)
    found[n % 2] += store->may_contain(column_family, std::to_string(n));
  CHECK(found[0] == 1000);
  CHECK(found[1] < 50);
  CHECK_THROWS_AS(store->get(column_family, "0"), ended_node);  // this was the first read
}

TEST_CASE("a read passes a blocked one, and delivers its result unless it is cancelled") {
  const auto disk = crash_test_env::make();
  const auto store = open_state(*disk);
  std::promise<void> unblocked;
  std::promise<finished_read> mailbox;
  const auto reader = make_state_reader(*store, 2);
  reader->submit([until = unblocked.get_future().share()](const state_store&) { until.wait(); });
  auto arrived = mailbox.get_future();
  background_reads reads(
      {reader.get(), [&](finished_read read) { mailbox.set_value(std::move(read)); }});
  int delivered = 0;
  reads.start([](const state_store&) { return 7; }, [&](int value) { delivered = value; });
  const auto message = arrived.get();
  unblocked.set_value();
  const bool is_cancelled = GENERATE(false, true);
  if (is_cancelled) reads.cancel_all();
  message.deliver();
  CHECK(delivered == (is_cancelled ? 0 : 7));
}
