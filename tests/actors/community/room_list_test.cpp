#include "actors/community/room_list.hpp"

#include "actors/entity/channels.hpp"
#include "tests/support/every_entity.hpp"

namespace resalehub::room_list {

using namespace given_words;
DECLARE_RULES()

namespace {

using given_list = given<state, command, event, query>;

const auto ann = nth<user_id>(1);
const auto bob = nth<user_id>(2);
const auto self = derive_id(ann);
const auto first = nth<room_id>(1);
const auto second = nth<room_id>(2);
const auto third = nth<room_id>(3);

entry of(const room_id& room, int minute, std::uint64_t unread, std::uint64_t version = 1) {
  return {.room_id = room,
          .summary = {.updated_at = noon + milliseconds{minute * 60'000},
                      .unread = unread,
                      .room_version = version}};
}
update_room report_of(const entry& one) { return {one.summary}; }
given_list empty() { return {self}; }
given_list of_three() {
  return {self,
          {room_updated{of(first, 1, 2)}, room_updated{of(second, 3, 0)},
           room_updated{of(third, 2, 5)}}};
}

page read_from(const given_list& list, const std::string& after, std::uint64_t limit) {
  page found{};
  const auto came = list.ask(ann, read_page{.after = after, .limit = limit});
  REQUIRE(came);
  REQUIRE(unpack(came->bytes, found));
  return found;
}

}  // namespace

TEST_CASE("only chat rooms report to a list, and only its user reads it") {
  empty().when(ann, report_of(of(first, 1, 1))).refused(code::not_found);
  empty().when({}, report_of(of(first, 1, 1))).refused(code::not_found);
  CHECK(of_three().ask(bob, read_page{{}, 10}).problem().code == code::not_found);
  CHECK(of_three().ask({}, read_page{{}, 10}).problem().code == code::not_found);
}

TEST_CASE("a late report changes nothing") {
  const auto list = given_list{self, {room_updated{of(first, 5, 2, 7)}}};
  list.when(first, report_of(of(first, 4, 9, 6))).then();
  list.when(first, report_of(of(first, 5, 2, 7))).then();
  list.when(first, report_of(of(first, 6, 0, 8))).then(room_updated{of(first, 6, 0, 8)});
}

TEST_CASE("the rooms are listed by their latest message, page by page") {
  const auto newest = read_from(of_three(), {}, 2);
  CHECK(newest.entries == std::vector<entry>{of(second, 3, 0), of(third, 2, 5)});
  CHECK(newest.has_more);
  CHECK(newest.unread_total == 7);
  const auto rest = read_from(of_three(), sort_key_of(newest.entries.back()), 2);
  CHECK(rest.entries == std::vector<entry>{of(first, 1, 2)});
  CHECK_FALSE(rest.has_more);
  CHECK(read_from(empty(), {}, 2).entries.empty());
}

TEST_CASE("the user is told when the number of unread messages changes") {
  const auto d = of_three().when(first, report_of(of(first, 9, 3, 2)));
  REQUIRE(d.effects<push>().size() == 1);
  CHECK(d.effects<push>()[0].channel == user_channel(ann));
  CHECK(d.effects<push>()[0].type == "unread.updated");
  CHECK(d.effects<push>()[0].body ==
        R"({"room_id":")" + to_text(first) + R"(","unread":3,"total":8})");
  CHECK(of_three().when(first, report_of(of(first, 9, 2, 2))).effects<push>().empty());
}

TEST_CASE("the list is bounded: the room with the oldest message leaves it") {
  state s;
  for (std::uint64_t n = 1; n <= rooms_max + 1; ++n) {
    const room_id room{7, derive_ulid("room", std::to_string(n))};
    apply(s, room_updated{of(room, static_cast<int>(n), 1)});
  }
  CHECK(s.entries.size() == rooms_max);
  CHECK(s.unread_total == rooms_max);
  CHECK(s.entries.back().summary.updated_at == noon + milliseconds{2 * 60'000});
}

TEST_CASE("any sequence of reports keeps a list sorted, each room once") {
  const auto draw = [](std::mt19937_64& random, const state&) -> std::pair<entity_id, command> {
    const auto room = nth<room_id>(static_cast<std::uint8_t>(1 + random() % 9));
    const auto version = 1 + random() % 1'000;
    const auto unread = random() % 4;
    const auto minute = static_cast<int>(random() % 100);
    return {room, report_of(of(room, minute, unread, version))};
  };
  CHECK(walk(empty(), 1, draw, [](const state& s) {
          std::set<room_id> seen;
          std::uint64_t unread = 0;
          std::string before;
          for (const auto& one : s.entries) {
            REQUIRE(seen.insert(one.room_id).second);
            REQUIRE(before < sort_key_of(one));
            before = sort_key_of(one);
            unread += one.summary.unread;
          }
          REQUIRE(unread == s.unread_total);
        }) == 200);
}

TEST_CASE("golden bytes of room list events decode") {
  check_golden<event>("room_list",
                      {standing_notice{nth<user_id>(1), 4, true}, room_updated{of(first, 1, 2)},
                       block_changed{nth<user_id>(2), true}});
}

}  // namespace resalehub::room_list
