#include <catch2/catch.hpp>

#include "actors/community/room.hpp"
#include "tests/gateway/api/community/chat_fixture.hpp"

using namespace resalehub;
using namespace resalehub::testing;

namespace {

std::string room_named(int number) {
  const room_id absent{static_cast<slot_number>(number), make_ulid({1000}, 1, 2)};
  return "room:" + to_text(absent);
}

}  // namespace

// -- over HTTP ------------------------------------------------------------------------------------

TEST_CASE("there is one room per buyer and listing, visible only to its members") {
  chat_fixture chat;
  CHECK(chat.open_room().status == 200);
  CHECK(chat.api.call("GET", "/v1/rooms/" + chat.room, {.token = chat.anna.token}).status == 200);
  const auto eve = chat.api.sign_up("eve");
  CHECK(chat.api.call("GET", "/v1/rooms/" + chat.room, {.token = eve.token}).code() == "not_found");
  CHECK(chat.api.call("GET", "/v1/rooms/" + chat.room + "/messages", {.token = eve.token}).code() ==
        "not_found");
  CHECK(chat.post(eve, "1", "hello").code() == "not_found");
  CHECK(chat.api
            .call("POST", "/v1/rooms",
                  {.token = chat.anna.token, .key = "own", .body = {{"listing_id", chat.listing}}})
            .code() == "forbidden");
}

TEST_CASE("a message sent twice is stored once, over HTTP or WebSocket") {
  chat_fixture chat;
  const auto first = chat.post(chat.bob, "1", "hello");
  CHECK(first.status == 201);
  CHECK(first.body["seq"] == 1);
  const auto again = chat.post(chat.bob, "1", "hello");
  CHECK(again.status == 200);
  CHECK(again.text == first.text);
  CHECK(chat.post(chat.anna, "1", "good day").body["seq"] == 2);
  auto live = chat.connect(chat.bob);
  chat.api.send(live,
                message("chat.send", chat.channel, {{"client_msg_id", "1"}, {"text", "hello"}}));
  const auto received = live.take_messages();
  REQUIRE(received.size() == 1);
  CHECK(received[0]["type"] == "ack");
  CHECK(received[0]["data"]["seq"] == 1);
  CHECK(received[0]["data"]["message_id"] == first.body["id"]);
}

TEST_CASE("messages are listed in both directions, page by page") {
  chat_fixture chat;
  for (int i = 1; i <= 5; ++i) chat.post(chat.bob, std::to_string(i), "line " + std::to_string(i));
  const auto path = "/v1/rooms/" + chat.room + "/messages";
  const auto page = chat.api.call("GET", path + "?after_seq=1&limit=3", {.token = chat.anna.token});
  CHECK(page.body["data"][0]["seq"] == 2);
  CHECK(page.body["data"].size() == 3);
  CHECK(page.body["page"]["has_more"] == true);
  const auto next = chat.api.call(
      "GET",
      path + "?after_seq=1&limit=3&cursor=" + page.body["page"]["next_cursor"].get<std::string>(),
      {.token = chat.anna.token});
  CHECK(next.body["data"].size() == 1);
  CHECK(next.body["data"][0]["seq"] == 5);
  const auto back = chat.api.call("GET", path + "?before_seq=4", {.token = chat.anna.token});
  CHECK(back.body["data"].size() == 3);
  CHECK(back.body["data"][0]["seq"] == 3);
  CHECK(
      chat.api.call("GET", path + "?before_seq=4&after_seq=1", {.token = chat.anna.token}).status ==
      400);
}

TEST_CASE("a seller finds the questions sent to them") {
  chat_fixture chat;
  const auto rooms_of = [&](const gateway_fixture::account& user, const std::string& query = "") {
    return chat.api.call("GET", "/v1/rooms" + query, {.token = user.token}).body;
  };
  chat.post(chat.bob, "1", "Is it still there?");
  chat.api.clock.at = chat.api.clock.at + milliseconds{1'000};
  const auto eve = chat.api.sign_up("eve");
  const auto other = chat.api.call(
      "POST", "/v1/rooms",
      {.token = eve.token, .key = chat.api.fresh_key(), .body = {{"listing_id", chat.listing}}});
  const auto other_room = other.body["id"].get<std::string>();

  auto list = rooms_of(chat.anna);
  REQUIRE(list["data"].size() == 2);
  CHECK(list["data"][0]["id"] == other_room);
  CHECK(list["data"][1]["last_message"]["text"] == "Is it still there?");
  CHECK(list["data"][1]["people"][0]["id"] == chat.bob.id);
  CHECK(list["unread_total"] == 1);
  CHECK(rooms_of(eve)["data"].size() == 1);

  // The rooms report only now and then, but the list is current.
  chat.api.clock.at = chat.api.clock.at + milliseconds{1'000};
  chat.post(chat.bob, "2", "Hello?");
  list = rooms_of(chat.anna);
  CHECK(list["data"][0]["id"] == chat.room);
  CHECK(list["data"][0]["unread"] == 2);
  CHECK(list["unread_total"] == 2);
  CHECK(rooms_of(chat.bob)["unread_total"] == 0);

  chat.api.clock.at = chat.api.clock.at + room::report_interval;
  chat.api.market.fire_timers();
  const auto page = rooms_of(chat.anna, "?limit=1");
  CHECK(page["data"][0]["id"] == chat.room);
  const std::string cursor = page["page"]["next_cursor"];
  CHECK(rooms_of(chat.anna, "?limit=1&cursor=" + cursor)["data"][0]["id"] == other_room);
}

TEST_CASE("buyer and seller of an order can write to each other after the listing is removed") {
  chat_fixture chat;
  const auto checkout = chat.api.call("POST", "/v1/checkouts",
                                      {.token = chat.bob.token,
                                       .key = "c",
                                       .body = {{"listing_id", chat.listing}, {"quantity", 1}}});
  const auto paid = chat.api.call(
      "POST", "/v1/checkouts/" + checkout.body["id"].get<std::string>() + "/complete",
      {.token = chat.bob.token, .key = "p", .body = {{"payment_method", "pm_card_visa"}}});
  REQUIRE(paid.status == 200);
  const auto order = paid.body["order_ids"][0];
  chat.api.call("DELETE", "/v1/listings/" + chat.listing, {.token = chat.anna.token});
  const auto open = [&](const gateway_fixture::account& user) {
    return chat.api.call(
        "POST", "/v1/rooms",
        {.token = user.token, .key = chat.api.fresh_key(), .body = {{"order_id", order}}});
  };
  const auto opened = open(chat.anna);
  CHECK(opened.status == 201);
  CHECK(opened.body["context"]["order_id"] == order);
  CHECK(opened.body["context"]["listing_id"] == nullptr);
  const auto again = open(chat.bob);
  CHECK(again.status == 200);
  CHECK(again.body["id"] == opened.body["id"]);
  CHECK(open(chat.api.sign_up("eve")).code() == "not_found");
}

// -- the handshake --------------------------------------------------------------------------------

TEST_CASE("a live connection needs an unused, unexpired ticket and an allowed origin") {
  chat_fixture chat;
  live_client none;
  CHECK(chat.api.upgrade("/v1/ws", none).status == 401);
  CHECK(chat.api.upgrade("/v1/ws?ticket=x", none).status == 401);
  CHECK(chat.api.upgrade("/v1/ws?ticket=" + chat.anna.token, none).status == 401);
  const auto ticket = chat.ticket(chat.bob);
  for (const auto* origin :
       {"https://evil.example", "null", "https://HOST.example", "https://host.example:8443"})
    CHECK(chat.api
              .upgrade("/v1/ws?ticket=" + ticket, none,
                       {{"host", "host.example"}, {"origin", origin}})
              .code() == "origin_not_allowed");
  CHECK(chat.api.upgrade("/v1/ws?ticket=" + ticket, none, {{"sec-websocket-protocol", "other"}})
            .status == 400);
  CHECK(chat.api
            .upgrade("/v1/ws?ticket=" + ticket, none,
                     {{"host", "host.example"}, {"origin", "https://host.example"}})
            .status == 101);
  CHECK(chat.api.upgrade("/v1/ws?ticket=" + ticket, none).status == 401);
  const auto late = chat.ticket(chat.bob);
  chat.api.clock.at = chat.api.clock.at + milliseconds{30'000};
  CHECK(chat.api.upgrade("/v1/ws?ticket=" + late, none).status == 401);
  const auto plain = chat.api.call("GET", "/v1/ws?ticket=x");
  CHECK(plain.code() == "upgrade_required");
  CHECK(plain.fields.at("Upgrade") == "websocket");
  const auto unused = chat.ticket(chat.bob);
  for (const auto* more : {"&x=1", "&ticket=x"})
    CHECK(chat.api.upgrade("/v1/ws?ticket=" + unused + more, none).status == 400);
}

TEST_CASE("a ticket from one node is valid at another, but only once") {
  chat_fixture chat;
  live_client none;
  const auto used_here = chat.ticket(chat.bob);
  const auto ticket = chat.ticket(chat.bob);
  CHECK(chat.api.upgrade("/v1/ws?ticket=" + used_here, none).status == 101);
  none = {};
  chat.api.switch_to_other_node();
  CHECK(chat.api.upgrade("/v1/ws?ticket=" + used_here, none).code() == "unauthenticated");
  CHECK(chat.api.upgrade("/v1/ws?ticket=" + ticket, none).status == 101);
  CHECK(chat.api.upgrade("/v1/ws?ticket=" + ticket, none).code() == "unauthenticated");
}

TEST_CASE("a ticket that another connection is redeeming is refused as used") {
  chat_fixture chat;
  live_client none;
  const auto ticket = chat.ticket(chat.bob);
  chat.api.market.unavailable.insert(user_id::kind);
  chat.api.market.unavailable_code = code::idempotency_in_progress;
  CHECK(chat.api.upgrade("/v1/ws?ticket=" + ticket, none).code() == "unauthenticated");
}

TEST_CASE("a ticket whose use cannot be recorded is refused and stays valid") {
  chat_fixture chat;
  live_client none;
  const auto ticket = chat.ticket(chat.bob);
  chat.api.market.unavailable.insert(user_id::kind);
  CHECK(chat.api.upgrade("/v1/ws?ticket=" + ticket, none).code() == "shard_unavailable");
  chat.api.market.unavailable.clear();
  CHECK(chat.api.upgrade("/v1/ws?ticket=" + ticket, none).status == 101);
}

// -- subscriptions --------------------------------------------------------------------------------

TEST_CASE("a subscription delivers past, then new messages without gap or duplicate") {
  chat_fixture chat;
  for (int i = 1; i <= 3; ++i) chat.post(chat.anna, std::to_string(i), "early");
  auto live = chat.connect(chat.bob);
  chat.subscribe(live, {{"after_seq", 1}});
  auto received = live.take_messages();
  REQUIRE(received.size() == 3);
  CHECK(received[0]["type"] == "subscribed");
  CHECK(received[0]["data"]["head_seq"] == 3);
  CHECK(sequences(received) == std::vector<int>{2, 3});
  CHECK(received[1]["data"]["text"] == "early");
  CHECK(received[1]["ch"] == chat.channel);
  chat.post(chat.anna, "4", "now");
  CHECK(sequences(live.take_messages()) == std::vector<int>{4});
  chat.api.send(live, message("unsubscribe", chat.channel, json::object()));
  live.take_messages();
  chat.post(chat.anna, "5", "unheard");
  CHECK(live.take_messages().empty());
  chat.api.send(live, {{"v", 1},
                       {"id", "r"},
                       {"type", "resume"},
                       {"data", {{"session", "any"}, {"channels", {{chat.channel, 4}}}}}});
  received = live.take_messages();
  CHECK(sequences(received) == std::vector<int>{5});
  CHECK(received.back()["type"] == "resumed");
}

TEST_CASE("new messages wait while older ones are replayed") {
  chat_fixture chat;
  chat.post(chat.anna, "1", "early");
  auto live = chat.connect(chat.bob);
  const push known{.channel = chat.channel, .sequence = 1, .type = "chat.message", .body = "{}"};
  const push between{.channel = chat.channel, .sequence = 2, .type = "chat.message", .body = "{}"};
  chat.api.market.before_rows = [&] {
    chat.api.tested_gateway->pushes().publish({known, between});
  };
  chat.subscribe(live, {{"after_seq", 0}});
  CHECK(sequences(live.take_messages()) == std::vector<int>{1, 2});
  chat.api.tested_gateway->pushes().publish({known, between});
  chat.api.run_ready_work();
  CHECK(live.take_messages().empty());
}

TEST_CASE("after a long absence the newest messages come with a link to the rest") {
  chat_fixture chat;
  const std::string text(4000, 'x');
  for (int i = 1; i <= 200; ++i) chat.post(chat.anna, std::to_string(i), text);
  auto live = chat.connect(chat.bob);
  chat.subscribe(live, {{"after_seq", 0}});
  const auto received = live.take_messages();
  REQUIRE(received[1]["type"] == "gap");
  const int to = received[1]["data"]["to"];
  CHECK(received[1]["data"]["from"] == 1);
  const auto got = sequences(received);
  CHECK(got.front() == to + 1);
  CHECK(got.back() == 200);
  CHECK(got.size() == static_cast<std::size_t>(200 - to));
  const std::string url = received[1]["data"]["fetch_url"];
  CHECK(chat.api.call("GET", url, {.token = chat.bob.token}).status == 200);
}

TEST_CASE("a read marker moves only forward, over HTTP or WebSocket") {
  chat_fixture chat;
  chat.post(chat.anna, "1", "hello");
  chat.post(chat.anna, "2", "are you there?");
  auto live = chat.connect(chat.bob);
  chat.api.send(live, message("chat.read", chat.channel, {{"seq", 2}}));
  const auto received = live.take_messages();
  REQUIRE(received.size() == 1);
  CHECK(received[0]["type"] == "ack");
  CHECK(received[0]["data"]["seq"] == 2);
  const auto read = chat.api.call("PUT", "/v1/rooms/" + chat.room + "/read",
                                  {.token = chat.bob.token, .body = {{"seq", 1}}});
  CHECK(read.body["read_seq"] == 2);
  CHECK(read.body["unread"] == 0);
}

TEST_CASE("ending a session closes its live connections") {
  chat_fixture chat;
  auto live = chat.connect(chat.bob);
  auto other = chat.connect(chat.anna);
  chat.api.call("POST", "/v1/auth/logout", {.body = {{"refresh_token", chat.bob.refresh}}});
  chat.api.run_ready_work();
  CHECK(live.sender->closed == 4401);
  CHECK(other.sender->closed == 0);
  CHECK(chat.api.tested_gateway->count_live_connections() == 2);
  live.session->closed();
  CHECK(chat.api.tested_gateway->count_live_connections() == 1);
}

TEST_CASE("a live connection outlives its access token, but not the refresh token") {
  auto options = gateway_fixture::fast_test_options();
  options.session_recheck_ms = 1;
  chat_fixture chat{options};
  auto live = chat.connect(chat.bob);
  chat.api.tested_gateway->start();
  const auto recheck = [&](milliseconds later) {
    chat.api.clock.at = chat.api.clock.at + later;
    const auto asked = chat.api.market.asked;
    while (chat.api.market.asked < asked + 2) chat.api.run_ready_work();
    return live.sender->closed;
  };
  CHECK(recheck(milliseconds{24 * 3'600'000}) == 0);
  CHECK(chat.api.call("GET", "/v1/me", {.token = chat.bob.token}).code() == "token_expired");
  CHECK(recheck(*options.set->auth_refresh_ms) == 4401);
  chat.api.tested_gateway->stop();
  chat.api.run_ready_work();
}

TEST_CASE("a subscriber with a gap gets the missing messages first, once and in order") {
  chat_fixture chat;
  auto live = chat.connect(chat.anna);
  chat.subscribe(live, {{"after_seq", 0}});
  live.take_messages();
  chat.post(chat.bob, "1", "one");
  auto* pushes = std::exchange(chat.api.market.pushes, nullptr);
  chat.post(chat.bob, "2", "two");
  chat.post(chat.bob, "3", "three");
  CHECK(sequences(live.take_messages()) == std::vector{1});
  chat.api.market.pushes = pushes;
  chat.post(chat.bob, "4", "four");
  chat.post(chat.bob, "5", "five");
  CHECK(sequences(live.take_messages()) == std::vector{2, 3, 4, 5});
}

TEST_CASE("a subscriber gets the last messages even if pushes were missed") {
  chat_fixture chat;
  auto live = chat.connect(chat.anna);
  chat.subscribe(live, {{"after_seq", 0}});
  auto* pushes = std::exchange(chat.api.market.pushes, nullptr);
  chat.post(chat.bob, "1", "one");
  chat.post(chat.bob, "2", "two");
  chat.api.market.pushes = pushes;
  CHECK(sequences(live.take_messages()).empty());
  for (const auto& received : {std::vector{1, 2}, std::vector<int>{}}) {
    pushes->on_pushes_lost();
    pushes->on_pushes_lost();
    chat.api.run_ready_work();
    CHECK(sequences(live.take_messages()) == received);
  }
}

// -- the channels "user" and "listing:<id>" -------------------------------------------------------

namespace {

json of_type(const std::vector<json>& received, const std::string& type) {
  for (const auto& one : received)
    if (one["type"] == type) return one;
  return nullptr;
}

}  // namespace

TEST_CASE("a user's own channel reports chat rooms, orders and the cart") {
  chat_fixture chat;
  auto anna = chat.connect(chat.anna);
  auto bob = chat.connect(chat.bob);
  for (auto* one : {&anna, &bob}) {
    chat.api.send(*one, message("subscribe", "user", json::object()));
    const auto received = one->take_messages();
    REQUIRE(received.size() == 1);
    CHECK(received[0]["type"] == "subscribed");
    CHECK(received[0]["ch"] == "user");
  }
  chat.post(chat.bob, "1", "hello");
  auto received = anna.take_messages();
  const auto room = of_type(received, "room.updated");
  CHECK(room["ch"] == "user");
  CHECK(room["data"] == json{{"room_id", chat.room}, {"last_seq", 1}});
  CHECK(of_type(received, "unread.updated")["data"] ==
        json{{"room_id", chat.room}, {"unread", 1}, {"total", 1}});
  CHECK(of_type(bob.take_messages(), "room.updated")["data"] == room["data"]);

  const auto cart = chat.api.call("POST", "/v1/carts", {.token = chat.bob.token}).body["id"];
  chat.api.call("POST", "/v1/carts/" + cart.get<std::string>() + "/items",
                {.token = chat.bob.token,
                 .key = "i",
                 .body = {{"listing_id", chat.listing}, {"quantity", 1}}});
  chat.api.run_ready_work();
  CHECK(of_type(bob.take_messages(), "cart.updated")["data"]["cart_id"] == cart);
  const auto checkout = chat.api.call(
      "POST", "/v1/checkouts", {.token = chat.bob.token, .key = "c", .body = {{"cart_id", cart}}});
  chat.api.call(
      "POST", "/v1/checkouts/" + checkout.body["id"].get<std::string>() + "/complete",
      {.token = chat.bob.token, .key = "p", .body = {{"payment_method", "pm_card_visa"}}});
  chat.api.run_ready_work();
  const auto order = of_type(anna.take_messages(), "order.updated");
  CHECK(order["data"]["status"] == "paid");
  CHECK(order["data"].contains("order_id"));
  CHECK(of_type(bob.take_messages(), "order.updated")["data"]["order_id"] ==
        order["data"]["order_id"]);

  chat.api.send(bob, message("unsubscribe", "user", json::object()));
  bob.take_messages();
  chat.post(chat.anna, "1", "hello");
  CHECK(bob.take_messages().empty());
}

TEST_CASE("a listing's channel shows the listing and then its changes") {
  chat_fixture chat;
  const auto channel = "listing:" + chat.listing;
  auto live = chat.connect(chat.bob);
  chat.api.send(live, message("subscribe", channel, json::object()));
  const auto live_fields = [&] {
    const json whole = chat.api.call("GET", "/v1/listings/" + chat.listing).body;
    json part;
    for (const auto* name : {"id", "price", "quantity", "available", "status", "version",
                             "buyer_price", "classified", "auction"})
      part[name] = whole[name];
    return part;
  };
  CHECK(live.take_messages()[0]["data"]["snapshot"] == live_fields());
  chat.api.call(
      "PATCH", "/v1/listings/" + chat.listing,
      {.token = chat.anna.token, .body = {{"price", {{"amount", 900}, {"currency", "EUR"}}}}});
  chat.api.run_ready_work();
  const auto received = live.take_messages();
  REQUIRE(received.size() == 1);
  CHECK(received[0]["type"] == "listing.updated");
  CHECK(received[0]["ch"] == channel);
  CHECK(received[0]["data"]["price"]["amount"] == 900);
  CHECK(received[0]["data"] == live_fields());

  chat.api.tested_gateway->pushes().on_pushes_lost();
  chat.api.run_ready_work();
  CHECK(live.take_messages()[0]["type"] == "gap");

  for (const auto& unknown : {std::string{"listing:x"}, "user:" + chat.anna.id}) {
    chat.api.send(live, message("subscribe", unknown, json::object()));
    CHECK(live.take_messages()[0]["data"]["code"] == "not_found");
  }
}

// -- bad messages ---------------------------------------------------------------------------------

TEST_CASE("invalid messages get error frames, and the tenth closes the connection") {
  chat_fixture chat;
  auto live = chat.connect(chat.bob);
  const std::vector<std::pair<json, std::string>> bad = {
      {"{", "malformed_json"},
      {"{\"v\":1,\"v\":1,\"type\":\"ping\"}", "duplicate_key"},
      {std::string(100, '['), "json_too_deep"},
      {"[]", "validation_failed"},
      {{{"v", 2}, {"type", "ping"}}, "validation_failed"},
      {{{"v", 1}, {"type", "dance"}}, "validation_failed"},
      {{{"v", 1}, {"id", "a"}, {"type", "ping"}, {"role", "admin"}}, "unknown_field"},
      {message("chat.send", chat.channel, {{"text", "no id"}}), "validation_failed"},
      {message("chat.send", chat.channel, {{"client_msg_id", 1}, {"text", "x"}}),
       "validation_failed"},
      {message("ping", "", {{"x", 1}}), "validation_failed"}};
  for (std::size_t i = 0; i < bad.size(); ++i) {
    CHECK(live.sender->closed == 0);
    chat.api.send(live, bad[i].first);
    const auto received = live.take_messages();
    CAPTURE(i);
    REQUIRE(received.size() == 1);
    CHECK(received[0]["type"] == "error");
    CHECK(received[0].at("ref").is_string() ==
          (bad[i].first.is_object() && bad[i].first.contains("id")));
    if (i + 1 < bad.size()) CHECK(received[0]["data"]["code"] == bad[i].second);
  }
  CHECK(live.sender->closed == 4400);
}

TEST_CASE("another user's room and a missing one give the same error; retries disconnect") {
  chat_fixture chat;
  const auto eve = chat.api.sign_up("eve");
  auto live = chat.connect(eve);
  chat.subscribe(live, {{"after_seq", 0}});
  const auto foreign = live.take_messages();
  chat.api.send(live,
                message("subscribe", "room:room_00000000000000000000000000000", json::object()));
  const auto absent = live.take_messages();
  REQUIRE(foreign.size() == 1);
  REQUIRE(absent.size() == 1);
  CHECK(foreign[0]["data"]["code"] == "not_found");
  CHECK(foreign[0]["data"] == absent[0]["data"]);
  CHECK(live.sender->closed == 0);
  chat.post(chat.bob, "1", "not for eve");
  CHECK(live.take_messages().empty());
  chat.subscribe(live, {{"after_seq", 0}});
  CHECK(live.sender->closed == 4403);
}

TEST_CASE("a client that tries many foreign rooms is disconnected") {
  chat_fixture chat;
  auto live = chat.connect(chat.api.sign_up("eve"));
  std::size_t tried = 0;
  for (; live.sender->closed == 0 && tried < 20; ++tried)
    chat.api.send(live, message("subscribe", "room:x" + std::to_string(tried), json::object()));
  CHECK(live.sender->closed == 4403);
  CHECK(tried == 10);
}

TEST_CASE("resuming stops when the connection is closing") {
  chat_fixture chat;
  const auto eve = chat.api.sign_up("eve");
  const auto asked_by = [&](int channels) {
    auto live = chat.connect(eve);
    json many = json::object();
    for (int i = 0; i < channels; ++i) many[room_named(i)] = 0;
    const auto before = chat.api.market.asked;
    chat.api.send(live,
                  {{"v", 1}, {"id", "r"}, {"type", "resume"}, {"data", {{"channels", many}}}});
    CHECK(live.sender->closed == (channels <= 1000 ? 4403 : 0));
    return chat.api.market.asked - before;
  };
  CHECK(asked_by(500) == 10);
  CHECK(asked_by(1001) == 0);
}

TEST_CASE("each channel of a resume gets its own response") {
  chat_fixture chat;
  chat.post(chat.anna, "1", "hello");
  auto live = chat.connect(chat.bob);
  const auto resume = [&](json channels) {
    chat.api.send(
        live,
        {{"v", 1}, {"id", "r"}, {"type", "resume"}, {"data", {{"channels", std::move(channels)}}}});
    return live.take_messages();
  };
  const auto received = resume({{"a", 0}, {"room:0", 0}, {chat.channel, 0}});
  REQUIRE(received.size() == 5);
  for (const std::size_t i : {0, 1}) {
    CHECK(received[i]["type"] == "error");
    CHECK(received[i]["ref"] == "r");
    CHECK(received[i]["ch"] == (i == 0 ? "a" : "room:0"));
  }
  CHECK(received[2]["type"] == "subscribed");
  CHECK(sequences(received) == std::vector<int>{1});
  CHECK(received[4]["type"] == "resumed");
  CHECK(received[4]["ch"] == chat.channel);
  const auto nothing = resume(json::object());
  REQUIRE(nothing.size() == 1);
  CHECK(nothing[0]["type"] == "resumed");
  CHECK(nothing[0]["ref"] == "r");
}

TEST_CASE("invalid sequence numbers and too many channels are refused") {
  auto options = gateway_fixture::fast_test_options();
  options.subscriptions_max = 1;
  chat_fixture chat{options};
  auto live = chat.connect(chat.bob);
  for (const int after : {-1, 1}) {
    chat.subscribe(live, {{"after_seq", after}});
    CHECK(live.take_messages()[0]["data"]["code"] == "invalid_sequence");
  }
  chat.subscribe(live, json::object());
  CHECK(live.take_messages()[0]["type"] == "subscribed");
  chat.api.send(live, message("subscribe", "room:x", json::object()));
  CHECK(live.take_messages()[0]["data"]["code"] == "limit_exceeded");
  CHECK(live.sender->closed == 0);
}

TEST_CASE("W32: an invalid resume position is refused and keeps the subscriptions") {
  chat_fixture chat;
  chat.post(chat.anna, "1", "hello");
  auto live = chat.connect(chat.bob);
  chat.subscribe(live, {{"after_seq", 0}});
  CHECK(sequences(live.take_messages()) == std::vector<int>{1});
  int next = 2;
  for (const int after : {-1, 99}) {
    const json resume = {{"v", 1},
                         {"id", "r"},
                         {"type", "resume"},
                         {"data", {{"channels", {{chat.channel, after}}}}}};
    for (const auto& request :
         {message("subscribe", chat.channel, {{"after_seq", after}}), resume}) {
      chat.api.send(live, request);
      const auto received = live.take_messages();
      REQUIRE(received.size() == 1);
      CHECK(received[0]["data"]["code"] == "invalid_sequence");
      chat.post(chat.anna, std::to_string(next), "and on");
      CHECK(sequences(live.take_messages()) == std::vector<int>{next++});
    }
  }
  chat.api.market.unavailable.insert(room_id::kind);
  chat.subscribe(live, {{"after_seq", 0}});
  CHECK(live.take_messages()[0]["data"]["code"] == "shard_unavailable");
  chat.api.market.unavailable.clear();
  chat.post(chat.anna, std::to_string(next), "and on");
  CHECK(sequences(live.take_messages()) == std::vector<int>{next});
}

TEST_CASE("a client that sends too fast is warned, then disconnected") {
  auto options = gateway_fixture::fast_test_options();
  options.rates[rate_class_index(rate_class::live)] = {.permits = 5, .window_s = 60};
  chat_fixture chat{options};
  auto live = chat.connect(chat.bob);
  const auto ping = [&](const char* id) {
    chat.api.send(live, {{"v", 1}, {"id", id}, {"type", "ping"}});
    return live.take_messages();
  };
  for (int i = 0; i < 4; ++i) CHECK(ping("a")[0]["type"] == "pong");  // hello was the first
  for (int minutes = 0; minutes < 3; ++minutes) {
    for (int i = 0; i < 9; ++i) {
      const auto received = ping("b");
      CHECK(received[0]["data"]["code"] == "rate_limited");
      CHECK(received[0]["ref"] == "b");
    }
    chat.api.clock.at = chat.api.clock.at + milliseconds{61'000};
    for (int i = 0; i < 5; ++i) CHECK(ping("c")[0]["type"] == "pong");
  }
  for (int i = 0; i < 10; ++i) ping("d");
  CHECK(live.sender->closed == 4429);
}
