// Both ends of a snapshot, joined by a line with a bandwidth and a delay. A tick stands for 50 ms.

#include "cluster/raft/snapshot_sender.hpp"

#include <catch2/catch.hpp>

#include "cluster/raft/snapshot_receiver.hpp"
#include "storage/write_list.hpp"
#include "tests/support/manual_reader.hpp"
#include "tests/support/simulated_node.hpp"

namespace resalehub {
namespace {

constexpr std::size_t snapshot_row_bytes = 10'000;
constexpr std::size_t snapshot_rows = 600;
constexpr std::size_t snapshot_bytes = snapshot_rows * snapshot_row_bytes;

struct snapshot_line final : links {
  void start(link_listener&) override {}
  void stop() override {}
  void set_peers(std::vector<peer>) override {}
  bool send(node_number, lane, std::string message) override {
    if (!is_connected) return false;
    bytes += message.size();
    free_at = std::max<double>(free_at, now) + static_cast<double>(message.size()) / bytes_per_tick;
    if (++messages != lost_message)
      under_way.emplace_back(free_at + delay_ticks, std::move(message));
    return true;
  }

  template <class Message>
  void tick(const auto& receive) {
    for (++now; !under_way.empty() && under_way.front().first <= now; under_way.pop_front())
      receive(std::get<Message>(decode_node_message(under_way.front().second).value()));
  }

  double bytes_per_tick = 1e9;
  int delay_ticks = 0;
  int lost_message = 0;
  bool is_connected = true;
  int now = 0;
  double free_at = 0;
  int messages = 0;
  std::size_t bytes = 0;
  std::deque<std::pair<double, std::string>> under_way;
};

struct running_snapshot {
  running_snapshot() {
    write_list rows;
    for (std::size_t n = 0; n < snapshot_rows; ++n)
      rows.put(family::rows, key_of(n), std::string(snapshot_row_bytes, 'x'));
    const committed_entries entry{.index = 1,
                                  .term = 1,
                                  .lists = {std::make_shared<const std::string>(rows.take())}};
    original->apply({&entry, 1});
    sender.begin(make_member_number(1, 1), make_member_number(2, 1), 256u << 10);
  }

  static std::string key_of(std::size_t n) {
    return keys::index_row_key(0, "i", std::to_string(n));
  }
  std::unique_ptr<state_store> open_store(const std::string& directory) const {
    return state_store::open({.directory = directory,
                              .env = disk->env(),
                              .cache_bytes = 1u << 20,
                              .write_buffer_bytes = 64u << 20})
        .value();
  }

  void run(int ticks_max = 10'000) {
    for (int tick = 0; tick < ticks_max && !outcome; ++tick) {
      sender.tick();
      while (!reader.idle()) reader.run_one();
      out.tick<snapshot_part>(
          [&](snapshot_part part) { receiver.receive(std::move(part), copy->applied(0).index); });
      writer->run_once();
      back.tick<snapshot_acknowledgement>([&](const auto& one) { sender.receive(one); });
    }
  }

  void run_until_copied() {
    run();
    REQUIRE(outcome == snapshot_outcome::arrived);
    for (std::size_t n = 0; n < snapshot_rows; ++n) REQUIRE(copy->get(family::rows, key_of(n)));
  }

  std::unique_ptr<crash_test_env> disk = crash_test_env::make();
  std::unique_ptr<state_store> original = open_store("/original"), copy = open_store("/copy");
  snapshot_line out, back;
  runtime_metrics counters;
  message_sender of_leader{out, counters}, of_member{back, counters};
  testing::test_entropy entropy{1};
  testing::manual_reader reader{*original, [] { return 0; }};
  std::optional<snapshot_outcome> outcome;
  snapshot_sender sender{
      0,         *original, {&reader, [](finished_read read) { read.deliver(); }},
      of_leader, entropy,   [this](member_number, snapshot_outcome end) { outcome = end; }};
  std::unique_ptr<inline_applier> writer =
      make_inline_applier(*copy, 64u << 20, [this](const std::vector<applied_notice>& notices) {
        for (const auto& one : notices)
          if (one.chunks > 0 && receiver.on_chunks_written(one.chunks)) receiver.finish();
      });
  snapshot_receiver receiver{of_member, *writer};
};

}  // namespace

TEST_CASE("a snapshot fills a narrow link, and sends nothing twice") {
  const double bytes_per_tick = GENERATE(800, 25'000);  // 128 kbit/s and 4 Mbit/s
  running_snapshot one;
  one.out.bytes_per_tick = bytes_per_tick;
  one.run_until_copied();
  CHECK(one.out.bytes < 1.05 * snapshot_bytes);
  CHECK(one.out.now < 1.1 * snapshot_bytes / bytes_per_tick);
}

TEST_CASE("a snapshot of over 20 chunks needs at most four round trips") {
  running_snapshot one;
  one.out.delay_ticks = 2;
  one.run_until_copied();
  CHECK(one.out.messages > 20);
  CHECK(one.out.now <= 4 * 3);
}

TEST_CASE("a snapshot continues after a lost chunk or acknowledgement") {
  running_snapshot one;
  SECTION("a chunk") { one.out.lost_message = GENERATE(2, 10, 25); }
  SECTION("an acknowledgement") { one.back.lost_message = GENERATE(1, 2, 3, 4); }
  one.run_until_copied();
  CHECK(one.out.now < 20);
}

TEST_CASE("a broken connection costs a snapshot only the chunks in flight") {
  running_snapshot one;
  one.out.bytes_per_tick = 25'000;
  one.run(150);
  one.out.under_way.clear();
  one.out.is_connected = false;
  one.sender.on_peer_disconnected(2);
  one.run(50);
  SECTION("the member returns") {
    one.out.is_connected = true;
    one.run_until_copied();
    CHECK(one.out.bytes < 1.2 * snapshot_bytes);
  }
  SECTION("it stays away") {
    one.run(51);
    CHECK(one.outcome == snapshot_outcome::failed);
  }
}

}  // namespace resalehub
