#include "cluster/placement/controller.hpp"

#include "base/encoding/json.hpp"
#include "tests/support/every_entity.hpp"

namespace resalehub::controller {

using namespace given_words;

namespace {

using given_controller = given<state, command, event, query>;

const entity_id system = runtime_caller;

join joining(const std::string& name, const std::string& key) {
  return {key, name, "east", name + ":7000", name + ":8080", name + ":9080", 64};
}
join replacing(node_number lost, const std::string& name, const std::string& key) {
  auto made = joining(name, key);
  made.replaces = lost;
  return made;
}
joined one_joined(node_number number, const std::string& name, const std::string& key) {
  return {number, key, name, "east", name + ":7000", name + ":8080", name + ":9080"};
}
announce announcing(node_number number, const std::string& name, const std::string& key) {
  return {number, key, "east", name + ":7000", name + ":8080", name + ":9080"};
}

partition_members members_on(placement::partition_number partition,
                             const std::vector<node_number>& nodes, std::uint64_t index) {
  partition_members made{partition, {}, index};
  for (const auto node : nodes) made.members.voters.push_back(make_member_number(node, 1));
  return made;
}

given_controller with(std::vector<event> history) { return {controller_id(), history}; }
given_controller empty_one() { return with({}); }
given_controller trio() {
  return with({founded{64}, one_joined(1, "ann", "k1"), one_joined(2, "bob", "k2"),
               one_joined(3, "cid", "k3")});
}
given_controller after(event one) {
  auto made = with({founded{64}, one_joined(1, "ann", "k1"), one_joined(2, "bob", "k2"),
                    one_joined(3, "cid", "k3"), std::move(one)});
  return made;
}
given_controller draining() { return after(drain_begun{2}); }
given_controller with_removed() { return after(removed{2}); }

view seen(const given_controller& controller) {
  view found;
  REQUIRE(unpack(controller.ask(system, read{})->bytes, found));
  return found;
}

}  // namespace

TEST_CASE("the controller is one entity of partition 0") {
  CHECK(controller_id().slot == 0);
  CHECK(!controller_id().is_none());
  CHECK(controller_kind()->prefix == controller_id().kind);
  CHECK(entity_id_from_text(to_text(controller_id())) == controller_id());
  auto awake = controller_kind()->make_entity();
  CHECK(awake->decide(packed(command{joining("ann", "k1")}), {controller_id(), system}).ok());
}

TEST_CASE("a node without replicas cannot lead in place of one in maintenance") {
  const set_maintenance order{.node = 1};
  after(members_recorded{{members_on(0, {1}, 5)}})
      .when(system, order)
      .refused(code::invalid_transition);
  after(members_recorded{{members_on(0, {1, 2}, 5)}})
      .when(system, order)
      .then(maintenance_set{1, true});
}

TEST_CASE("gateway nodes cannot take over data") {
  auto gateway = announcing(2, "bob", "k2");
  gateway.profile.role = node_role::gateway;
  auto bob = one_joined(2, "bob", "k2");
  bob.profile = gateway.profile;
  const auto pair = [&] {
    return with({founded{64, data_format}, one_joined(1, "ann", "k1"), bob});
  };
  CHECK(seen(pair()).nodes[1].profile == gateway.profile);
  pair().when(system, drain{1}).refused(code::invalid_transition);
  auto last = announcing(1, "ann", "k1");
  last.profile = gateway.profile;
  pair().when(system, last).refused(code::invalid_transition);
}

TEST_CASE("only a restored cluster has a restore to confirm") {
  trio().when(system, confirm_restore{}).refused(code::invalid_transition);

  const restore_record restore{.moment = {1000}, .restored_at = {2000}, .source_cluster = "old"};
  auto confirmed = restore;
  confirmed.is_confirmed = true;
  with({founded{64, data_format}, restore_recorded{restore}})
      .when(system, confirm_restore{})
      .then(restore_recorded{confirmed});
}

TEST_CASE("a damaged node is replaced only while two other replicas exist") {
  const auto with_voters = [](const std::vector<node_number>& nodes, const event& last) {
    return with({founded{1}, one_joined(1, "ann", "k1"), one_joined(2, "bob", "k2"),
                 one_joined(3, "cid", "k3"), members_recorded{{members_on(0, nodes, 5)}}, last});
  };
  auto rebuild = replacing(2, "bob", "k4");
  rebuild.is_rebuild = true;
  with_voters({1, 2, 3}, drain_begun{3})
      .when(system, rebuild)
      .then(removed{2}, one_joined(4, "bob", "k4"));
  with_voters({1, 2}, drain_begun{3}).when(system, rebuild).refused(code::shard_unavailable);
  with_voters({1, 2, 3}, removed{3}).when(system, rebuild).refused(code::shard_unavailable);
  with_voters({1, 2, 3}, drain_begun{2}).when(system, rebuild).refused(code::invalid_transition);
}

TEST_CASE("users cannot send requests to the controller") {
  const entity_id user{kind_prefix{"usr"}, 1, ulid{1}};
  trio().when(user, drain{1}).refused(code::not_found);
  trio().when(user, joining("dan", "k4")).refused(code::not_found);
  CHECK(trio().ask(user, read{}).problem().code == code::not_found);
  CHECK(trio().view_for(user).empty());
}

TEST_CASE("empty, overlong or non-ASCII text is refused with its field") {
  const auto refused_at = [](command c) {
    const auto told = trio().when(system, std::move(c));
    told.refused(code::validation_failed);
    return told.refusal().errors.at(0).pointer;
  };
  auto bad = joining("dan", "");
  CHECK(refused_at(bad) == "/key");
  bad.key = std::string(key_bytes_max + 1, 'k');
  CHECK(refused_at(bad) == "/key");
  bad = joining("", "k4");
  CHECK(refused_at(bad) == "/name");
  bad = joining(std::string(name_bytes_max + 1, 'n'), "k4");
  CHECK(refused_at(bad) != "");
  bad = joining("dan", "k4");
  bad.name = "d\xC3\xA4n";
  CHECK(refused_at(bad) == "/name");
  bad = joining("dan", "k4");
  bad.region = std::string(region_bytes_max + 1, 'r');
  CHECK(refused_at(bad) == "/region");
  bad = joining("dan", "k4");
  bad.address = "";
  CHECK(refused_at(bad) == "/address");
  bad.address = "a b:1";
  CHECK(refused_at(bad) == "/address");
  auto moved_badly = announcing(1, "ann", "k1");
  moved_badly.http = std::string(address_bytes_max + 1, 'h');
  CHECK(refused_at(moved_badly) == "/http");
  moved_badly.http = {};
  moved_badly.admin = "a\nb";
  CHECK(refused_at(moved_badly) == "/admin");
}

TEST_CASE("a node without a partition count waits until the founding node has joined") {
  auto joiner = joining("ann", "k1");
  joiner.partitions = 0;
  empty_one().when(system, joiner).refused(code::shard_unavailable);
}

TEST_CASE("a cluster has at most as many partitions as slots") {
  auto first = joining("ann", "k1");
  first.partitions = partitions_max + 1;
  empty_one().when(system, first).refused(code::validation_failed);
}

TEST_CASE("a removed node can never join again") {
  with_removed().when(system, joining("bob", "k2")).refused(code::gone);
  with_removed().when(system, announcing(2, "bob", "k2")).refused(code::gone);
  with_removed().when(system, drain{2}).refused(code::gone);
  with_removed().when(system, cancel_drain{2}).refused(code::gone);
}

TEST_CASE("a key belongs to one node name, and a node number to one key") {
  trio().when(system, joining("dan", "k2")).refused(code::already_exists);
  trio().when(system, announcing(2, "bob", "k3")).refused(code::forbidden);
  trio().when(system, announcing(4, "dan", "k4")).refused(code::not_found);
}

TEST_CASE("a node can replace only the node that it names") {
  const auto told = trio().when(system, joining("bob", "k9"));
  told.then();
  CHECK((told.reply_as<join_outcome>() == join_outcome{0, 2, 0, {}}));
  auto replaced = trio().after(system, replacing(2, "bob", "k9"));
  const auto late = replaced.when(system, replacing(2, "bob", "k8"));
  late.then();
  CHECK((late.reply_as<join_outcome>() == join_outcome{0, 4, 0, {}}));
  replaced.when(system, replacing(9, "dan", "k10")).then(one_joined(5, "dan", "k10"));
}

TEST_CASE("a node that has voters or is not drained cannot be removed") {
  trio().when(system, remove{2}).refused(code::invalid_transition);
  auto holding = draining();
  holding.after(system, record_members{{members_on(5, {1, 2}, 9)}});
  holding.when(system, remove{2}).refused(code::invalid_transition);
  auto left = members_on(5, {1}, 10);
  left.members.outgoing = {make_member_number(1, 1), make_member_number(2, 1)};
  holding.after(system, record_members{{left}});
  holding.when(system, remove{2}).refused(code::invalid_transition);
  left = members_on(5, {1}, 11);
  left.members.learners = {make_member_number(2, 7)};
  holding.after(system, record_members{{left}});
  holding.when(system, remove{2}).then(removed{2});
}

TEST_CASE("the last active node can be neither drained nor removed") {
  const auto alone =
      with({founded{64}, one_joined(1, "ann", "k1"), one_joined(2, "bob", "k2"), drain_begun{2}});
  alone.when(system, drain{1}).refused(code::invalid_transition);
  alone.when(system, remove_dead{1}).refused(code::invalid_transition);
  alone.when(system, remove_dead{2}).then(removed{2});
}

TEST_CASE("replicas are recorded only for existing partitions and nodes, in order") {
  trio().when(system, record_members{{members_on(64, {1}, 1)}}).refused(code::validation_failed);
  trio().when(system, record_members{{members_on(0, {}, 1)}}).refused(code::validation_failed);
  trio().when(system, record_members{{members_on(0, {4}, 1)}}).refused(code::validation_failed);
  trio().when(system, record_members{{members_on(0, {0}, 1)}}).refused(code::validation_failed);
  trio().when(system, record_members{{members_on(0, {2, 1}, 1)}}).refused(code::validation_failed);
  trio().when(system, record_members{{members_on(0, {1, 1}, 1)}}).refused(code::validation_failed);
  auto unknown = members_on(0, {1}, 1);
  unknown.members.learners = {make_member_number(9, 1)};
  trio().when(system, record_members{{unknown}}).refused(code::validation_failed);
  auto many = members_on(0, {1}, 1);
  for (std::uint32_t life = 0; life <= members_max; ++life)
    many.members.outgoing.push_back(make_member_number(1, life));
  trio().when(system, record_members{{many}}).refused(code::validation_failed);
  const record_members flood{std::vector(recorded_partitions_max + 1, members_on(0, {1}, 1))};
  trio().when(system, flood).refused(code::limit_exceeded);
}

TEST_CASE("the limit on the number of nodes includes removed ones") {
  std::vector<event> history{founded{64}};
  for (node_number number = 1; number <= nodes_max; ++number) {
    const auto text = std::to_string(number);
    history.push_back(one_joined(number, "n" + text, "k" + text));
  }
  with(history).when(system, joining("late", "late")).refused(code::limit_exceeded);
  with(history).when(system, joining("n7", "k7")).then();
}

TEST_CASE("nodes are numbered in joining order; the first sets the partition count") {
  const auto first = empty_one().when(system, joining("ann", "k1"));
  first.then(founded{64}, one_joined(1, "ann", "k1"));
  CHECK((first.reply_as<join_outcome>() == join_outcome{1, 0, 64, {}}));
  auto asks_for_more = joining("dan", "k4");
  asks_for_more.partitions = 128;
  const auto fourth = with_removed().when(system, asks_for_more);
  fourth.then(one_joined(4, "dan", "k4"));
  CHECK((fourth.reply_as<join_outcome>() ==
         join_outcome{4, 0, 64, {{1, "ann", "ann:7000"}, {3, "cid", "cid:7000"}}}));
}

TEST_CASE("a data directory keeps its node number when its address changes") {
  const auto again = trio().when(system, joining("bob", "k2"));
  again.then();
  CHECK(again.reply_as<join_outcome>().number == 2);
  CHECK(again.reply_as<join_outcome>().peers.size() == 2);
  auto elsewhere = joining("bob", "k2");
  elsewhere.region = "west";
  elsewhere.address = "10.0.0.2:7001";
  const addresses_changed expected{2, "west", "10.0.0.2:7001", "bob:8080", "bob:9080"};
  const auto told = trio().when(system, elsewhere);
  told.then(expected);
  CHECK(told.reply_as<join_outcome>().number == 2);
  after(expected).when(system, elsewhere).then();
  trio().when(system, announcing(2, "bob", "k2")).then();
  auto restarted = announcing(2, "bob", "k2");
  restarted.address = "10.0.0.2:7001";
  restarted.region = "west";
  trio().when(system, restarted).then(expected);
  CHECK(after(expected).state().nodes[1].address == "10.0.0.2:7001");
}

TEST_CASE("a node that lost its data directory is replaced under the same name") {
  const auto told = trio().when(system, replacing(2, "bob", "k9"));
  told.then(removed{2}, one_joined(4, "bob", "k9"));
  CHECK((told.reply_as<join_outcome>() ==
         join_outcome{4, 0, 64, {{1, "ann", "ann:7000"}, {3, "cid", "cid:7000"}}}));
  auto replaced = trio().after(system, replacing(2, "bob", "k9"));
  replaced.when(system, joining("bob", "k2")).refused(code::gone);
  replaced.when(system, joining("bob", "k9")).then();
}

TEST_CASE("draining, undraining and removing a node are idempotent") {
  trio().when(system, drain{2}).then(drain_begun{2});
  draining().when(system, drain{2}).then();
  draining().when(system, cancel_drain{2}).then(drain_cancelled{2});
  trio().when(system, cancel_drain{2}).then();
  draining().when(system, remove{2}).then(removed{2});
  with_removed().when(system, remove{2}).then();
  trio().when(system, remove_dead{2}).then(removed{2});
  with_removed().when(system, remove_dead{2}).then();
}

TEST_CASE("the format changes once, and never while an unchecked or older node can join") {
  trio().when(system, open_format{6, 3}).then(format_opened{6});
  after(one_joined(4, "dan", "k4")).when(system, open_format{6, 3}).then();
  const auto opened = after(format_opened{6});
  opened.when(system, open_format{6, 3}).then();
  opened.when(system, joining("bob", "k2")).refused(code::invalid_transition);
  auto joiner = joining("dan", "k4");
  opened.when(system, joiner).refused(code::invalid_transition);
  joiner.format = 6;
  CHECK(opened.when(system, joiner).reply_as<join_outcome>().format == 6);
  CHECK(trio().when(system, joiner).reply_as<join_outcome>().format == 5);
  empty_one().when(system, joiner).then(founded{64, 6}, one_joined(1, "dan", "k4"));
}

TEST_CASE("only a newer membership of a partition is recorded") {
  const record_members first{{members_on(7, {1, 2}, 5), members_on(3, {1}, 4)}};
  const members_recorded taken{{members_on(3, {1}, 4), members_on(7, {1, 2}, 5)}};
  trio().when(system, first).then(taken);
  const auto known = after(taken);
  known.when(system, first).then();
  known.when(system, record_members{{members_on(7, {1}, 4)}}).then();
  known
      .when(system,
            record_members{{members_on(7, {1}, 6), members_on(7, {3}, 8), members_on(3, {2}, 4)}})
      .then(members_recorded{{members_on(7, {3}, 8)}});
  trio().when(system, record_members{}).then();
}

TEST_CASE("a split adds a partition, a merge empties one, and the next split reuses it") {
  auto cluster = with({founded{2, 6}, one_joined(1, "ann", "k1"), one_joined(2, "bob", "k2"),
                       one_joined(3, "cid", "k3"), removed{2}});
  const auto ranges_after = [&](const command& move) {
    cluster.after(system, move);
    cluster.when(system, split{1}).refused(code::invalid_transition);
    const auto switched = seen(cluster).map.next();
    cluster.after(system, record_map{switched.next()});
    cluster.when(system, record_map{switched}).then();
    return seen(cluster).map.ranges;
  };
  using ranges = std::vector<slot_range>;
  cluster.when(system, split{2}).refused(code::not_found);
  cluster.when(system, split{0}).refused(code::shard_unavailable);
  cluster.when(system, merge{0}).refused(code::invalid_transition);
  cluster.after(system, record_members{{members_on(0, {1, 2, 3}, 5)}});

  CHECK((ranges_after(split{0, 16384}) == ranges{{0, 8192}, {16384, 32768}, {8192, 16384}}));
  CHECK((seen(cluster).partitions.back() == members_on(2, {1, 3}, 1)));
  cluster.when(system, split{0, 16384}).refused(code::invalid_transition);
  CHECK((ranges_after(merge{1}) == ranges{{0, 8192}, {16384, 16384}, {8192, 32768}}));
  cluster.when(system, merge{1}).refused(code::invalid_transition);
  cluster.when(system, split{1}).refused(code::invalid_transition);
  CHECK((ranges_after(split{0}) == ranges{{0, 4096}, {4096, 8192}, {8192, 32768}}));
}

TEST_CASE("an automatic move starts only from the record that it was planned for") {
  using placement::move_reason;
  auto cluster = with({founded{2, 7}, one_joined(1, "ann", "k1")});
  cluster.at(instant{500}).after(system, record_members{{members_on(0, {1}, 5)}});
  const auto split_at = [&](slot_number slot) {
    return resize{seen(cluster).version, {move_reason::load, 0, slot}};
  };
  for (const slot_number outside : {0, 16384, 20000})
    cluster.when(system, split_at(outside)).refused(code::invalid_transition);
  cluster.when(system, resize{seen(cluster).version, {.partition = 2}}).refused(code::not_found);
  const auto outdated = split_at(100);
  cluster.after(system, set_resizing{false});
  cluster.when(system, outdated).refused(code::invalid_transition);

  cluster.after(system, split_at(100));
  CHECK((seen(cluster).map.move->slots == slot_range{100, 16384}));
  CHECK((seen(cluster).resizing.last_move == placement::started_move{move_reason::load, {500}}));
  cluster.when(system, split_at(50)).refused(code::invalid_transition);
  cluster.after(system, record_map{seen(cluster).map.next().next()});
  cluster.after(system, resize{seen(cluster).version, {.partition = 2}});
  CHECK(seen(cluster).map.move->target == 0);
}

TEST_CASE("the controller records an operator's move until resizing is turned on again") {
  auto cluster = with({founded{2, 7}, one_joined(1, "ann", "k1")});
  cluster.after(system, merge{1});
  CHECK(seen(cluster).resizing.last_move->reason == placement::move_reason::manual);
  cluster.after(system, set_resizing{true});
  CHECK((seen(cluster).resizing == placement::resizing_record{.automatic = true}));
  const record_resizing settled{placement::resizing_phase::settled, 1};
  cluster.after(system, settled).when(system, settled).then();
  auto bob = joining("bob", "k2");
  bob.format = 7;
  cluster.after(system, bob);
  CHECK(seen(cluster).resizing.phase == placement::resizing_phase::measuring);
}

TEST_CASE("member numbers keep their old values, and grow beyond 2^32 log entries") {
  constexpr std::uint64_t wrap = std::uint64_t{1} << 32;
  for (const node_number node : {node_number{1}, node_number{nodes_max}}) {
    CHECK(make_member_number(node, wrap - 1) == node * wrap + wrap - 1);
    member_number earlier = 0;
    for (const auto index : {std::uint64_t{7}, wrap - 1, wrap, wrap + 7, added_index_max}) {
      const auto member = make_member_number(node, index);
      CHECK(node_of(member) == node);
      CHECK(added_index_of(member) == index);
      CHECK(member > earlier);
      earlier = member;
    }
  }
}

TEST_CASE("queries return everything but the keys") {
  auto controller = draining();
  controller.after(system, record_members{{members_on(7, {1, 2}, 5)}});
  const auto found = seen(controller);
  CHECK(found.partitions_count == 64);
  REQUIRE(found.nodes.size() == 3);
  CHECK((found.nodes[1] == node_summary{2, "bob", "east", "bob:7000", "bob:8080", "bob:9080",
                                        node_standing::draining}));
  CHECK((found.partitions == std::vector{members_on(7, {1, 2}, 5)}));
  CHECK(found.version == 6);
  const auto json = controller.view_for(system);
  CHECK(json == to_json(found));
  CHECK(json.find("k2") == std::string::npos);
}

TEST_CASE("every command in every phase of a node is accepted or refused by name") {
  CHECK(matrix<given_controller, command>(
            {{"unknown", with({founded{64}, one_joined(1, "ann", "k1")})},
             {"active", trio()},
             {"draining", draining()},
             {"removed", with_removed()}},
            {{system, joining("bob", "k2")},
             {system, replacing(2, "bob", "k9")},
             {system, announcing(2, "bob", "k2")},
             {system, drain{2}},
             {system, cancel_drain{2}},
             {system, remove{2}},
             {system, remove_dead{2}},
             {system, open_format{6, 3}},
             {system, split{1}},
             {system, merge{1}},
             {system, record_map{}},
             {system, record_members{{members_on(0, {2}, 1)}}}}) ==
        "join: ok - - gone\n"
        "join: ok ok ok ok\n"
        "announce: not_found - - gone\n"
        "drain: not_found ok - gone\n"
        "cancel_drain: not_found - ok gone\n"
        "remove: not_found invalid_transition ok -\n"
        "remove_dead: not_found ok ok -\n"
        "open_format: - ok ok ok\n"
        "split: shard_unavailable shard_unavailable shard_unavailable shard_unavailable\n"
        "merge: ok ok ok ok\n"
        "record_map: - - - -\n"
        "record_members: validation_failed ok ok ok\n");
}

TEST_CASE("any accepted sequence keeps numbers and active names unique") {
  const auto draw = [](std::mt19937_64& chance, const state& s) -> std::pair<entity_id, command> {
    const auto node = static_cast<node_number>(1 + chance() % 8);
    const auto name = std::string(1, static_cast<char>('a' + chance() % 5));
    const auto key = "k" + std::to_string(chance() % 12);
    switch (chance() % 8) {
      case 0:
      case 1: return {system, joining(name, key)};
      case 2: return {system, announcing(node, name, key)};
      case 3: return {system, drain{node}};
      case 4: return {system, cancel_drain{node}};
      case 5: return {system, remove{node}};
      case 6:
        if (chance() % 4 == 0) return {system, remove_dead{node}};
        [[fallthrough]];
      default: {
        const auto version = s.version + chance() % 3;
        const auto partition = static_cast<placement::partition_number>(chance() % 4);
        return {system, record_members{{members_on(partition, {node}, version)}}};
      }
    }
  };
  std::size_t accepted = 0;
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    state before;
    accepted += walk(empty_one(), seed, draw, [&](const state& s) {
      std::set<std::string> names;
      std::set<std::string> keys;
      REQUIRE(s.next_number == s.nodes.size() + 1);
      REQUIRE(s.nodes.size() >= before.nodes.size());
      for (std::size_t i = 0; i < s.nodes.size(); ++i) {
        const auto& one = s.nodes[i];
        REQUIRE(one.number == i + 1);
        REQUIRE(keys.insert(one.key).second);
        if (one.standing != node_standing::removed) REQUIRE(names.insert(one.name).second);
        if (i >= before.nodes.size()) continue;
        const auto& known = before.nodes[i];
        REQUIRE((one.name == known.name && one.key == known.key));
        if (known.standing == node_standing::removed)
          REQUIRE(one.standing == node_standing::removed);
      }
      for (const auto& known : before.partitions)
        for (const auto& one : s.partitions)
          if (one.partition == known.partition) REQUIRE(one.index >= known.index);
      REQUIRE(s.partitions.size() >= before.partitions.size());
      before = s;
    });
  }
  CHECK(accepted > 1000);
}

TEST_CASE("golden bytes of controller events decode") {
  auto changing = members_on(7, {1, 2}, 300);
  changing.members.learners = {make_member_number(3, 41)};
  changing.members.outgoing = {make_member_number(1, 1)};
  check_golden<event>(
      "controller",
      {founded{64}, one_joined(1, "ann", "k1"),
       addresses_changed{1, "west", "ann:7001", "ann:8081", "ann:9081"}, drain_begun{1},
       drain_cancelled{1}, removed{1}, members_recorded{{changing}}, format_opened{6},
       map_changed{{1, {{0, 32768}}, {{1, {1, 2}}}, slot_move{2, 0, 1, {16384, 32768}}}},
       restore_recorded{{{1000}, {2000}, "old", true}}, outages_recorded{{{{1000}, {2000}}}},
       resizing_changed{{true, placement::resizing_phase::moving, 3,
                         placement::started_move{placement::move_reason::load, {1000}}}},
       maintenance_set{1, true}});
}

}  // namespace resalehub::controller
