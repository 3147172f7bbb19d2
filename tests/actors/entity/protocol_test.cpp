#include <catch2/catch.hpp>

#include "actors/entity/ids.hpp"
#include "actors/entity/typed_entity.hpp"

namespace resalehub::lamp {

struct state {
  std::uint64_t version = 0;
};
struct view {
  std::uint64_t switches;
  user_id viewer;
};
struct press {};
struct wear_out {};
struct count {};
struct misreply {};
struct read {};
struct misread {};
struct pressed {};
using event = std::variant<pressed>;
RESALEHUB_DESCRIBE(state, version)
RESALEHUB_DESCRIBE(view, switches, viewer)
RESALEHUB_PROTOCOL(id<kind_prefix{"lamp"}.packed>, view,
                   command_list<client_reply<view, press>, no_reply<wear_out>,
                                internal_reply<std::uint64_t, count, misreply>>,
                   query_list<client_reply<view, read, misread>>)

result<decision<event>> decide(const state& s, const command& c, const context&) {
  decision<event> d{.events = {pressed{}}};
  if (is_one_of<count>(c)) d.reply.content = reply_value{s.version};
  return d;
}
void apply(state& s, const event&) { ++s.version; }
view view_of(const state& s, const entity_id& viewer) { return {s.version, user_id{viewer}}; }
result<reply_value> ask(const state& s, const query& q, const context& ctx) {
  return is_one_of<read>(q) ? reply_value{view_of(s, ctx.caller)} : reply_value{s.version};
}

struct lamp_fixture {
  std::string reply_to(const command& c) {
    return std::get<reply_bytes>(entity->decide(packed(c), ctx)->reply.content).bytes;
  }

  std::unique_ptr<loaded_entity> entity = make_entity<state, command, event, query>();
  user_id ann{1, ulid{1}};
  context ctx{.caller = ann};
};

TEST_CASE_METHOD(lamp_fixture, "a reply is encoded as its protocol says") {
  CHECK(reply_to(press{}) == packed(view{1, ann}));
  CHECK(reply_to(wear_out{}).empty());
  CHECK(reply_to(count{}) == packed(std::uint64_t{2}));
  CHECK(entity->ask(packed(query{read{}}), ctx)->bytes == packed(view{3, ann}));
}

TEST_CASE_METHOD(lamp_fixture, "a reply of another type than declared is refused without effect") {
  CHECK(entity->decide(packed(command{misreply{}}), ctx).problem().code == code::internal);
  CHECK(entity->ask(packed(query{misread{}}), ctx).problem().code == code::internal);
  CHECK(entity->snapshot() == packed(state{}));
}

TEST_CASE_METHOD(lamp_fixture, "a sender on the same node gets the value of a query") {
  ctx.keeps_reply_value = true;
  const auto found = entity->ask(packed(query{read{}}), ctx);
  CHECK(found->bytes.empty());
  CHECK(std::any_cast<view>(found->value) == view{0, ann});
}

}  // namespace resalehub::lamp
