#include "actors/community/room.hpp"

#include "actors/catalog/picture.hpp"
#include "actors/community/room_list.hpp"
#include "actors/entity/channels.hpp"
#include "actors/entity/row_key.hpp"
#include "tests/support/every_entity.hpp"
#include "tests/support/transitions.hpp"

namespace resalehub::room {

using namespace given_words;
DECLARE_RULES()

namespace {

using given_room = given<state, command, event, query>;

const auto ann = nth<user_id>(1);  // sells
const auto bob = nth<user_id>(2);  // asks
const auto eve = nth<user_id>(3);
const auto bike = nth<listing_id>(1);
const auto self = derive_id(bob, bike, {});

const subject about_bike{.listing = bike, .buyer = bob, .seller = ann};
const subject about_order{.order = nth<order_id>(1), .buyer = bob, .seller = ann};
const opened bob_has_opened{.id = self, .subject = about_bike, .at = noon};

posted message_of(const user_id& sender, std::uint64_t seq) {
  return {.id = nth<message_id>(static_cast<std::uint8_t>(seq)),
          .seq = seq,
          .sender = sender,
          .client_msg_id = "c",
          .text = "Hello",
          .at = noon};
}
given_room with(std::vector<event> history) { return {self, history}; }
given_room absent() { return with({}); }
given_room quiet() { return with({bob_has_opened}); }
/// Two messages; the room has just reported them to the lists of its members.
given_room of_two() {
  return with({bob_has_opened, message_of(bob, 1), message_of(ann, 2), reported{noon}});
}

adopt_message old_message(std::uint8_t number, const user_id& sender, bool has_next = false) {
  return {.number = number,
          .id = nth<message_id>(number),
          .sender = sender,
          .client_msg_id = "c",
          .text = "Hello",
          .created_at = noon - std::chrono::days{100 - number},
          .has_next = has_next};
}

std::vector<room_list::update_room> reports_of(const command_outcome<state, event>& d) {
  std::vector<room_list::update_room> out;
  for (const auto& one : d.effects<send>()) {
    room_list::command sent;
    REQUIRE(unpack(one.command, sent));
    out.push_back(std::get<room_list::update_room>(sent));
  }
  return out;
}

}  // namespace

TEST_CASE("verdicts count the picture of a message as hidden once") {
  using enum moderation::content_status;
  const auto photo = nth<picture_id>(1);
  const auto the_case = moderation::case_of(self, 1);
  auto box = quiet().after(bob, post{"c", "Hello", photo});
  const auto sent = *box.state().last_message;
  const auto verdict = [&](moderation::content_status status) {
    return moderation::verdict{content_of(sent), {.status = status}};
  };
  const auto change_by = [&](moderation::content_status status) {
    std::int64_t change = 0;
    for (const auto& one : box.when(the_case, verdict(status)).effects<send>()) {
      picture::command count;
      if (one.to == photo && unpack(one.command, count))
        change += std::get<picture::count_hidden_use>(count).change;
    }
    box.after(the_case, verdict(status));
    return change;
  };
  SECTION("a message that still has its picture") {
    CHECK(change_by(approved) == 0);
    CHECK(change_by(rejected) == 1);
    CHECK(change_by(changes_requested) == 0);
    CHECK(change_by(approved) == -1);
    CHECK_FALSE(box.state().unshown_pictures.has_value());
  }
  SECTION("a deleted message has no use left to hide") {
    box.after(bob, change_message{sent.id, {}});
    CHECK(change_by(rejected) == 0);
    CHECK(change_by(approved) == 0);
  }
}

TEST_CASE("a room takes every transition of its table and no other") {
  const auto commands = [](const state&) -> std::vector<tried_command<command>> {
    return {{role::buyer, bob, open{about_bike}},
            {role::seller, ann, open{about_order}},
            {role::saga, nth<offer_id>(1), link_deal{bike, bob, ann, {}, noon}},
            {role::staff, operator_caller, adopt{about_bike}},
            {role::staff, operator_caller, old_message(1, bob)},
            {role::member, bob, post{"c", "Hello"}},
            {role::member, ann, mark_read{1}},
            {role::member, bob, change_message{nth<message_id>(1), "Hi"}},
            {role::member, ann, mute{true}},
            {role::member, ann, archive{true}},
            {role::system, self, report{}}};
  };
  check_transitions<given_room>({absent(), of_two()}, commands);
}

TEST_CASE("an offer opens its room for both members, and a repeated step changes nothing") {
  const auto offer = nth<offer_id>(1);
  const link_deal step{.listing = bike, .buyer = bob, .seller = ann, .at = noon};
  const auto reports = reports_of(absent().when(offer, step));
  REQUIRE(reports.size() == 2);
  CHECK(reports[0].summary.partner == ann);
  CHECK(reports[1].summary.partner == bob);

  const auto linked = [&] { return with({bob_has_opened, offer_linked{offer, noon}}); };
  CHECK(reports_of(linked().when(offer, step)).empty());
  auto later = step;
  later.at = noon + milliseconds{5};
  const auto moved = reports_of(linked().after(ann, archive{true}).when(offer, later));
  REQUIRE(moved.size() == 2);
  CHECK(moved[1].summary.updated_at == later.at);
  CHECK_FALSE(moved[1].summary.archived);
  CHECK(moved[1].summary.unread == 0);

  linked().when(offer, link_deal{bike, bob, eve, {}, noon}).refused(code::not_found);
  absent().when(offer, link_deal{bike, eve, ann, {}, noon}).refused(code::not_found);
}

TEST_CASE("a room keeps only its latest offers") {
  state s;
  for (std::uint8_t n = 0; n <= deals_max; ++n)
    room::apply(s, offer_linked{nth<offer_id>(n), noon});
  CHECK(s.deals.value().offers.size() == deals_max);
  CHECK(s.deals->offers.front() == nth<offer_id>(1));
}

TEST_CASE("an invalid chat room is refused") {
  SECTION("the seller's own listing") {
    absent()
        .when(ann, open{{.listing = bike, .buyer = ann, .seller = ann}})
        .refused(code::forbidden);
  }
  SECTION("without a caller") { absent().when({}, open{about_bike}).refused(code::not_found); }
  SECTION("by the seller, without an order") {
    absent().when(ann, open{about_bike}).refused(code::not_found);
  }
  SECTION("about another person's order") {
    absent().when(eve, open{about_order}).refused(code::not_found);
  }
  SECTION("a body that names nothing, or two things") {
    CHECK(check_field_combination({}));
    CHECK(check_field_combination({id_text{"a"}, id_text{"b"}}));
    CHECK_FALSE(check_field_combination({id_text{"a"}, {}}));
    CHECK_FALSE(check_field_combination({{}, id_text{"b"}}));
  }
  SECTION("a caller who is no member") {
    of_two().when(eve, open{about_bike}).refused(code::not_found);
    of_two().when(eve, post{"c1", "Hello"}).refused(code::not_found);
    of_two().when(eve, mark_read{1}).refused(code::not_found);
    of_two().when(bob, report{}).refused(code::not_found);
    CHECK(of_two().ask(eve, read{}).problem().code == code::not_found);
    CHECK(of_two().ask({}, read_membership{}).problem().code == code::not_found);
  }
  SECTION("a read marker after the last message") {
    of_two().when(ann, mark_read{3}).refused(code::invalid_sequence);
  }
}

TEST_CASE("there is one room for each buyer and listing") {
  CHECK(derive_id(bob, bike, {}) == derive_id(bob, bike, {}));
  CHECK(derive_id(eve, bike, {}) != derive_id(bob, bike, {}));
  CHECK(self.slot == bob.slot);
  CHECK(absent().when(bob, open{about_bike}).then(bob_has_opened).made().reply.created);
  CHECK(!quiet().when(bob, open{about_bike}).then().made().reply.created);
}

TEST_CASE("the buyer or the seller of an order opens a room about it") {
  for (const auto& who : {bob, ann}) {
    const auto d = absent().when(who, open{about_order}).then_a<opened>();
    CHECK(d.state().subject == about_order);
    for (const auto& again : {bob, ann})
      given_room{self, d.made().events}.when(again, open{about_order}).then();
  }
}

TEST_CASE("a message gets the next number, is stored and is pushed") {
  const auto d = of_two().when(bob, post{"c2", "Yes"}).then_a<posted, report_scheduled>();
  CHECK(d.state().last_seq == 3);
  CHECK(d.made().reply.created);
  CHECK(std::holds_alternative<reply_stored_row>(d.made().reply.content));
  const auto row = d.effects<store_row>().at(0);
  const auto json = json_of_any_format<message>(row.value).text;
  CHECK(json.find(
            R"("seq":3,"sender_id":")" + to_text(bob) +
            R"(","client_msg_id":"c2","text":"Yes","created_at":"2026-01-01T12:00:00.000Z",)") !=
        std::string::npos);
  CHECK(row.index == messages_index(self));
  CHECK(row.key == row_key::ascending(3));
  const auto pushed = d.effects<push>().at(0);
  CHECK(pushed.channel == channel_name(self));
  CHECK(pushed.sequence == 3);
  CHECK(pushed.type == "chat.message");
  CHECK(pushed.body == json);
}

TEST_CASE("the read marker never moves back") {
  of_two().when(bob, mark_read{2}).then(read_marked{bob, 2}, report_scheduled{});
  of_two().after(bob, mark_read{2}).when(bob, mark_read{1}).then();
}

TEST_CASE("the view of a room contains the last message and the viewer's unread count") {
  CHECK(
      of_two().view_for(bob) ==
      R"({"id":")" + to_text(self) + R"(","participants":[")" + to_text(bob) + R"(",")" +
          to_text(ann) + R"("],"people":[{"id":")" + to_text(bob) +
          R"(","display_name":""},{"id":")" + to_text(ann) +
          R"(","display_name":""}],"context":{"listing_id":")" + to_text(bike) +
          R"(","order_id":null},"last_message":{"id":")" + to_text(nth<message_id>(2)) +
          R"(","room_id":")" + to_text(self) + R"(","seq":2,"sender_id":")" + to_text(ann) +
          R"(","client_msg_id":"c","text":"Hello","created_at":"2026-01-01T12:00:00.000Z",)"
          R"("version":1,"deleted":false,"image":null,"case_id":null,"warnings":null},)"
          R"("last_seq":2,"read_seq":1,"unread":1,"muted":false,"archived":false,"blocked":false,)"
          R"("updated_at":"2026-01-01T12:00:00.000Z",)"
          R"("version":4,"partner_restricted":false,)"
          R"("latest_offer_id":null,"latest_order_id":null,"partner_is_fraud":false})");
  CHECK(quiet().view_for(ann).find(R"("last_message":null,"last_seq":0)") != std::string::npos);
}

TEST_CASE("one's own messages are never unread") {
  const auto unread = [](const given_room& room, const user_id& member) {
    const auto& s = room.state();
    return (member == bob ? s.buyer_position : s.seller_position).count_unread();
  };
  auto room = with({bob_has_opened, message_of(bob, 1), message_of(bob, 2), message_of(ann, 3),
                    message_of(bob, 4), message_of(bob, 5)});
  CHECK(unread(room, ann) == 4);
  CHECK(unread(room, bob) == 1);
  CHECK(unread(room.after(ann, mark_read{1}), ann) == 3);
  CHECK(unread(room.after(ann, mark_read{4}), ann) == 1);
  CHECK(unread(room.after(ann, mark_read{5}), ann) == 0);
}

// -- news for the members -------------------------------------------------------------------------

TEST_CASE("both members are told about a new message on their own channels") {
  const auto pushed = of_two().when(bob, post{"c2", "Yes"}).effects<push>();
  REQUIRE(pushed.size() == 3);
  CHECK(pushed[1].channel == user_channel(bob));
  CHECK(pushed[2].channel == user_channel(ann));
  CHECK(pushed[2].type == "room.updated");
}

TEST_CASE("a room reports at once after a quiet time, then once in an interval") {
  // The report of the opening does not delay that of the first question.
  CHECK(reports_of(absent().when(bob, open{about_bike})).size() == 2);
  auto room = quiet();
  const auto question = room.when(bob, post{"c1", "Hello"});
  question.then_a<posted, reported>();
  REQUIRE(reports_of(question).size() == 2);
  CHECK(question.effects<send>()[1].to == room_list::derive_id(ann));
  CHECK(
      (reports_of(question)[1] == room_list::update_room{{.updated_at = noon,
                                                          .unread = 1,
                                                          .room_version = 3,
                                                          .listing = bob_has_opened.subject.listing,
                                                          .partner = bob}}));

  room.after(bob, post{"c1", "Hello"}).at(noon + milliseconds{1'000});
  const auto more = room.when(bob, post{"c2", "Are you there?"});
  more.then_a<posted, report_scheduled>();
  CHECK(reports_of(more).empty());
  REQUIRE(more.effects<set_timer>().size() == 1);
  CHECK(more.effects<set_timer>()[0].at == noon + report_interval);
  room.after(bob, post{"c2", "Are you there?"});
  const auto third = room.when(bob, post{"c3", "Hello?"}).then_a<posted>();
  CHECK(third.effects<set_timer>().empty());

  room.after(bob, post{"c3", "Hello?"}).at(noon + report_interval);
  const auto timer = room.when(self, report{});
  timer.then(reported{noon + report_interval});
  REQUIRE(reports_of(timer).size() == 2);
  CHECK(reports_of(timer)[1].summary.unread == 3);
  CHECK(room.after(self, report{}).when(self, report{}).then().effects<send>().empty());
}

TEST_CASE("every command in every phase of a room is accepted or refused by name") {
  CHECK(matrix<given_room, command>({{"absent", absent()}, {"open", of_two()}},
                                    {{bob, open{about_bike}},
                                     {ann, post{"c1", "Hello"}},
                                     {bob, mark_read{2}},
                                     {self, report{}}}) ==
        "open: ok -\n"
        "post: not_found ok\n"
        "mark_read: not_found ok\n"
        "report: invalid_transition -\n");
}

TEST_CASE("any accepted sequence numbers a room's messages without gaps") {
  const auto draw = [](std::mt19937_64& random, const state&) -> std::pair<entity_id, command> {
    const auto who = random() % 2 == 0 ? ann : bob;
    if (random() % 2 == 0) return {who, mark_read{random() % 20}};
    return {who, post{"c", "Hello"}};
  };
  std::size_t accepted = 0;
  for (std::uint64_t seed = 1; seed <= 20; ++seed)
    accepted += walk(quiet(), seed, draw, [seq = std::uint64_t{0}](const state& s) mutable {
      REQUIRE(s.last_seq - seq <= 1);
      seq = s.last_seq;
      for (const auto& position : {s.buyer_position, s.seller_position}) {
        REQUIRE(position.read_seq <= s.last_seq);
        REQUIRE(position.count_unread() <= s.last_seq - position.read_seq);
      }
    });
  CHECK(accepted > 1500);
}

TEST_CASE("adopted messages are read, count once, and the chat continues after them") {
  const adopt c{.subject = about_bike, .opened_at = noon};
  absent().when(bob, c).refused(code::not_found);
  CHECK(reports_of(absent().when(operator_caller, c)).size() == 2);
  auto room = absent().after(operator_caller, c);
  room.when(operator_caller, c).then();
  room.when(operator_caller, old_message(2, ann)).refused(code::invalid_sequence);
  room.when(operator_caller, old_message(1, eve)).refused(code::not_found);
  CHECK(room.when(operator_caller, old_message(1, bob, true)).made().effects.size() == 1);
  room.after(operator_caller, old_message(1, bob, true));
  room.when(operator_caller, old_message(1, bob, true)).then();

  const auto last = room.when(operator_caller, old_message(2, ann));
  CHECK(last.effects<push>().empty());
  REQUIRE(reports_of(last).size() == 2);
  for (const auto& one : reports_of(last)) {
    CHECK(one.summary.unread == 0);
    CHECK(one.summary.updated_at == old_message(2, ann).created_at);
  }

  room.after(operator_caller, old_message(2, ann)).after(bob, post{"c3", "Still there?"});
  room.after(operator_caller, old_message(3, bob));  // an interrupted import goes on
  const auto shown = view_of(room.state(), ann);
  CHECK(shown.last_seq == 4);
  CHECK(shown.read_seq == 2);
  CHECK(shown.unread == 1);
}

TEST_CASE("a migrated room keeps its marks and its version") {
  auto room = absent().after(
      operator_caller,
      adopt{.subject = about_bike, .buyer_read_seq = 1, .seller_read_seq = 3, .first_version = 4});
  room.after(operator_caller, old_message(1, bob))
      .after(operator_caller, old_message(2, ann))
      .after(operator_caller, old_message(3, bob));
  CHECK(room.state().version == 7);
  CHECK(view_of(room.state(), bob).read_seq == 1);
  CHECK(view_of(room.state(), bob).unread == 2);
  CHECK(view_of(room.state(), ann).read_seq == 3);
  CHECK(view_of(room.state(), ann).unread == 0);
}

TEST_CASE("golden bytes of room events decode") {
  check_golden<event>(
      "room",
      {closed{}, standing_notice{nth<user_id>(1), 4, true}, bob_has_opened, message_of(bob, 1),
       read_marked{bob, 1}, reported{noon}, report_scheduled{}, message_changed{},
       message_moderated{}, block_set{bob, true, 1}, preferences_set{bob, true, false},
       offer_linked{nth<offer_id>(1), noon}, order_linked{nth<order_id>(1)}, awaits_open_set{true},
       adopted{self, about_bike, noon, true, {0, 1, 2}, 3}, message_adopted{}, fraud_announced{bob},
       picture_use_changed{1, unshown_use::hidden}});
}

}  // namespace resalehub::room
