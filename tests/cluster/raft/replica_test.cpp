// Replicas whose log writer, applier and links only record what they get.

#include "cluster/raft/replica.hpp"

#include <catch2/catch.hpp>

#include "base/encoding/message_pack.hpp"
#include "cluster/node/node_settings.hpp"
#include "tests/support/manual_reader.hpp"
#include "tests/support/simulated_node.hpp"

namespace resalehub {
namespace {

struct recording_writer final : log_writer {
  std::vector<log_append> appends;
  void submit(log_append append) override { appends.push_back(std::move(append)); }
};

struct recording_applier final : applier {
  std::vector<snapshot_chunk> chunks;
  int drops = 0;
  int entries_after_chunks = 0;
  void submit(committed_entries) override { entries_after_chunks += chunks.empty() ? 0 : 1; }
  void submit(snapshot_chunk chunk) override { chunks.push_back(std::move(chunk)); }
  void drop_partition(keys::partition_number) override { ++drops; }
  void hurry(std::function<void()>) override {}
  void sync_now() override {}
};

struct recording_links final : links {
  std::vector<node_message> sent;
  void start(link_listener&) override {}
  void stop() override {}
  void set_peers(std::vector<peer>) override {}
  bool send(node_number, lane, std::string message) override {
    sent.push_back(*decode_node_message(message));
    return true;
  }
};

struct recording_owner final : replica_owner {
  int leading = 0;
  std::uint64_t commits_to = 0;
  std::vector<code> following;
  std::vector<node_number> leaders;
  void on_committed(std::uint64_t index) override { commits_to = index; }
  void on_applied(std::uint64_t) override {}
  void on_read_confirmed(const read_confirmation&) override {}
  void on_rows_invalidated() override {}
  void on_started_leading() override { ++leading; }
  void on_stopped_leading(const problem& why) override { following.push_back(why.code); }
  void on_leader_changed(const leader_hint& now) override { leaders.push_back(now.node); }
};

constexpr keys::partition_number partition = 3;
constexpr member_number source = make_member_number(1, 1);

struct lone_replica {
  /// With `members`, the replica starts as a member of that group.
  explicit lone_replica(node_number node, const std::optional<stored_membership>& members = {})
      : disk(crash_test_env::make()),
        store(state_store::open({.directory = "/state",
                                 .env = disk->env(),
                                 .cache_bytes = 1u << 20,
                                 .write_buffer_bytes = 1u << 20})
                  .value()),
        one({.partition = partition,
             .node = node,
             .founders = {1},
             .timing = node_options_of(options{}).actors.raft,
             .log_tail_bytes_max = 1u << 20,
             .snapshot_chunk_bytes = 256u << 10},
            {&writer,
             &applier,
             store.get(),
             {&reader, [](finished_read read) { read.deliver(); }},
             &out,
             &entropy,
             &figures},
            owner) {
    stored_log log{};
    if (members) {
      const committed_entries first{.partition = partition,
                                    .index = 1,
                                    .term = 1,
                                    .members = packed(*members)};
      store->apply({&first, 1});
      log.member = make_member_number(node, 1);
    }
    one.open(std::move(log));
  }

  /// Reports every append as durable, until there are no new ones.
  void write_log() {
    for (one.process_ready(); written < writer.appends.size(); one.process_ready())
      if (const auto ready = writer.appends[written++].ready; ready != 0)
        one.on_append_durable(ready);
  }

  void add(member_number member) { one.receive(raft_message_batch{partition, source, member, {}}); }

  void send_chunk(member_number to, std::uint64_t session, std::uint64_t number) {
    snapshot_part part{session, number, source, to, {}};
    part.chunk.partition = partition;
    part.chunk.as_of = {.index = 10, .term = 2};
    one.receive(std::move(part));
  }

  /// Delivers its Raft messages, and counts the snapshot chunks that it sent.
  void deliver_to(lone_replica& to) {
    reader.run_one();
    for (const auto& message : std::exchange(way.sent, {})) {
      chunks_sent += std::holds_alternative<snapshot_part>(message) ? 1 : 0;
      if (const auto* steps = std::get_if<raft_message_batch>(&message)) to.one.receive(*steps);
    }
  }

  /// Returns the number of chunks that it has acknowledged.
  std::uint64_t acknowledged(std::uint64_t session) const {
    std::uint64_t most = 0;
    for (const auto& message : way.sent)
      if (const auto* said = std::get_if<snapshot_acknowledgement>(&message); said && !said->ended)
        if (said->session == session) most = std::max(most, said->number);
    return most;
  }

  std::unique_ptr<crash_test_env> disk;
  std::unique_ptr<state_store> store;
  recording_writer writer;
  std::size_t written = 0;
  int chunks_sent = 0;
  recording_applier applier;
  recording_links way;
  recording_owner owner;
  testing::test_entropy entropy{1};
  testing::manual_reader reader{*store, [this] { return entropy.next(); }};
  runtime_metrics figures;
  message_sender out{way, figures};
  replica one;
};

}  // namespace

TEST_CASE("a re-added member gets a snapshot despite chunks for its former replica") {
  lone_replica node(2);
  const auto former = make_member_number(2, 5), next = make_member_number(2, 9);
  node.add(former);
  node.send_chunk(former, 1, 1);
  REQUIRE(node.applier.chunks.size() == 1);
  const applied_notice chunk_written{.chunks = 1};
  SECTION("written after its group failed") {
    node.one.on_applied({.index = 1000});  // was never committed, which fails the group
    node.one.process_ready();
    REQUIRE_FALSE(node.one.has_raft_group());
    node.one.on_applied(chunk_written);
    node.add(next);
    node.one.on_append_durable(node.writer.appends.back().ready);
  }
  if (node.one.has_raft_group()) node.one.receive(membership_ended{partition, former});
  SECTION("written before the end of that life is durable") {
    node.one.on_applied(chunk_written);
    node.one.on_append_durable(node.writer.appends.back().ready);
  }
  SECTION("written after it") {
    node.one.on_append_durable(node.writer.appends.back().ready);
    node.one.on_applied(chunk_written);
  }
  REQUIRE(node.applier.drops == 1);
  node.one.on_applied({.state_synced = true});  // the rows are deleted

  node.add(next);
  node.send_chunk(next, 2, 1);
  REQUIRE(node.applier.chunks.size() == 2);
  node.one.on_applied(chunk_written);
  CHECK(node.acknowledged(2) == 1);
}

TEST_CASE("a late sync of the previous Raft group does not confirm a newer write") {
  lone_replica node(1);
  node.one.process_ready();  // it votes for itself
  REQUIRE(node.one.has_pending_appends());
  const auto vote = node.writer.appends.back().ready;
  SECTION("a retired member keeps its rows until the retirement is durable") {
    node.one.receive(membership_ended{partition, source});
    node.one.on_append_durable(vote);
    REQUIRE(node.applier.drops == 0);
    node.one.on_append_durable(node.writer.appends.back().ready);
    CHECK(node.applier.drops == 1);
  }
  SECTION("a group that starts from a snapshot waits for its own append") {
    snapshot_part part{.session = 1, .number = 1, .from = source, .to = source};
    part.chunk = {.partition = partition,
                  .as_of = {.index = 10, .term = 2},
                  .members = packed(stored_membership{.members = {.voters = {source}}}),
                  .last = 1};
    node.one.receive(std::move(part));
    node.one.on_applied({.chunks = 1});
    node.one.process_ready();
    node.one.on_append_durable(vote);
    REQUIRE(node.one.has_pending_appends());
    node.one.on_append_durable(node.writer.appends.back().ready);
    CHECK_FALSE(node.one.has_pending_appends());
  }
}

TEST_CASE("entries that were committed before a snapshot arrives are applied before it") {
  const auto member = make_member_number(2, 1);
  const stored_membership members{.members = {.voters = {source, member}}, .index = 1};
  lone_replica leader(1, members), follower(2, members);
  for (int round = 0; follower.owner.commits_to < 2; ++round) {
    REQUIRE(round < 100);
    leader.one.tick();
    leader.write_log();
    leader.deliver_to(follower);
    follower.write_log();
    follower.deliver_to(leader);
  }
  REQUIRE(leader.one.propose("rows") == 3);
  leader.write_log();
  leader.deliver_to(follower);
  follower.write_log();
  follower.deliver_to(leader);
  for (int tick = 0; tick < 2; ++tick) leader.one.tick();
  leader.write_log();
  leader.deliver_to(follower);  // this heartbeat commits entry 3
  REQUIRE(follower.owner.commits_to == 2);

  follower.send_chunk(member, 1, 1);
  follower.one.process_ready();
  REQUIRE(follower.applier.chunks.size() == 1);
  CHECK(follower.owner.commits_to == 3);
  CHECK(follower.applier.entries_after_chunks == 0);
}

TEST_CASE("a leader whose group failed gives up leadership and reports it") {
  lone_replica node(1);
  node.write_log();
  REQUIRE(node.one.is_leader());
  REQUIRE(node.owner.leaders.back() == 1);
  node.one.on_applied({.index = node.owner.commits_to});
  REQUIRE(node.owner.leading == 1);
  node.one.on_applied({.index = 1000});  // was never committed, which fails the group
  node.one.process_ready();
  CHECK_FALSE(node.one.has_raft_group());
  CHECK_FALSE(node.one.is_leader());
  CHECK_FALSE(node.one.can_serve_scans());
  CHECK(node.owner.following == std::vector{code::shard_unavailable});
  CHECK(node.owner.leaders.back() == 0);
}

TEST_CASE("a leader with a partial snapshot sends its state only when complete") {
  lone_replica leader(1), added(2);
  leader.write_log();
  REQUIRE(leader.one.is_leader());
  replica_command order{.partition = partition, .index = leader.one.membership_log_index()};
  order.voters = {source};
  order.added = {2};
  leader.one.change_members(order);
  leader.write_log();
  leader.one.on_applied({.index = leader.owner.commits_to, .inconsistent_until = 1000});

  const auto pass = [&] {
    for (int ticks = 0; ticks < 20; ++ticks) {
      leader.one.tick();
      leader.write_log();
      leader.deliver_to(added);
      added.write_log();
      added.deliver_to(leader);
      leader.write_log();
    }
    return leader.chunks_sent;
  };
  CHECK(pass() == 0);
  leader.one.on_applied({.index = leader.owner.commits_to});
  CHECK(pass() > 0);
}

TEST_CASE("a group with more than 2^32 entries gives a returning node a higher member number") {
  constexpr std::uint64_t far = (std::uint64_t{1} << 32) + 3;
  lone_replica leader(1);
  leader.write_log();
  snapshot_part part{.session = 1, .number = 1, .from = source, .to = source};
  part.chunk = {.partition = partition,
                .as_of = {.index = far, .term = 2},
                .members = packed(stored_membership{.members = {.voters = {source}}}),
                .last = 1};
  leader.one.receive(std::move(part));
  leader.one.on_applied({.chunks = 1});
  leader.write_log();
  REQUIRE(leader.one.is_leader());
  const auto learners_after = [&](std::vector<node_number> added) {
    replica_command order{.partition = partition, .index = leader.one.membership_log_index()};
    order.voters = {source};
    order.added = std::move(added);
    leader.one.on_applied({.index = leader.owner.commits_to});
    leader.one.change_members(order);
    leader.write_log();
    return leader.one.members().learners;
  };
  const auto first = learners_after({2}).at(0);
  CHECK(node_of(first) == 2);
  CHECK(first > make_member_number(2, UINT32_MAX));
  CHECK_FALSE(leader.one.answer_membership_query({partition, first}));
  REQUIRE(learners_after({}).empty());
  CHECK(leader.one.answer_membership_query({partition, first}));
  CHECK(leader.one.answer_membership_query({partition, make_member_number(2, 5)}));
  CHECK_FALSE(leader.one.answer_membership_query({partition, make_member_number(2, far + 100)}));
  CHECK(learners_after({2}).at(0) > first);

  lone_replica returned(2);
  returned.add(make_member_number(2, UINT32_MAX));
  returned.add(first);
  returned.write_log();
  returned.one.on_applied({.state_synced = true});
  returned.add(first);
  CHECK(returned.one.member() == first);
}

TEST_CASE("a follower counts as active at every tick, until it stops responding") {
  const stored_membership both{.members = {.voters = {source, make_member_number(2, 1)}},
                               .index = 1};
  lone_replica leader(1, both), follower(2, both);
  const auto is_follower_active = [&] {
    const auto report = leader.one.make_group_report();
    return report && report->active.size() == 2;
  };
  for (int ticks = 0; ticks < 60; ++ticks) {
    leader.one.tick();
    if (ticks >= 20) REQUIRE(is_follower_active());
    leader.write_log();
    leader.deliver_to(follower);
    follower.write_log();
    follower.deliver_to(leader);
  }
  for (int ticks = 0; ticks < 6; ++ticks) leader.one.tick();
  CHECK_FALSE(is_follower_active());
}

TEST_CASE("many large entries travel in messages of limited size") {
  const auto second = make_member_number(2, 1);
  const stored_membership both{.members = {.voters = {source, second}}, .index = 1};
  lone_replica leader(1, both), follower(2, both);
  for (int ticks = 0; ticks < 20; ++ticks) {
    leader.one.tick();
    leader.write_log();
    leader.deliver_to(follower);
    follower.write_log();
    follower.deliver_to(leader);
  }
  const std::string entry(400'000, 'x');
  for (int n = 0; n < 10; ++n) REQUIRE(leader.one.propose(entry));
  leader.write_log();
  std::size_t bytes_sent = 0;
  for (const auto& message : leader.way.sent) {
    CHECK(encoded(message).size() < 1u << 20);
    bytes_sent += encoded(message).size();
  }
  CHECK(bytes_sent > 10 * entry.size());
}

}  // namespace resalehub
