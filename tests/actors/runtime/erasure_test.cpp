#include "actors/ports/erasure.hpp"

#include <catch2/catch.hpp>

#include "actors/accounts/deletion.hpp"
#include "actors/integration/event_log.hpp"
#include "actors/integration/webhook_endpoint.hpp"
#include "actors/money/balance.hpp"
#include "actors/trade/order/order.hpp"
#include "tests/support/marketplace_fixture.hpp"
#include "tests/support/stored_text.hpp"

namespace resalehub::testing {
namespace {

struct erasure_fixture : marketplace_fixture {
  user_id seller = sign_up_seller("leaving");
  user_id buyer = sign_up("staying");
  listing_id bicycle = publish(seller, "Bicycle", 5);
  room_id chat = room::derive_id(buyer, bicycle, {});

  /// The events and rows of the room are too large for one step.
  void chat_at_length() {
    send<room::command>(chat, buyer,
                        room::open{{.listing = bicycle, .buyer = buyer, .seller = seller}});
    for (int n = 0; n < 60; ++n) {
      const auto key = std::to_string(n);
      send<room::command>(chat, buyer, room::post{key, "staying " + key}, key);
      send<room::command>(chat, seller, room::post{key, "leaving" + std::string(3000, '!')}, key);
    }
    node.advance(milliseconds{1000});
  }
  void add_webhook(const std::string& type) {
    const webhook_endpoint::create create{{.url = "https://example.org/", .types = {type}}};
    const webhook_endpoint::endpoint_id endpoint{seller.slot, ulid{1}};
    REQUIRE(send<webhook_endpoint::command>(endpoint, seller, create, "create")->ok());
  }
  /// Returns the request with which a partition's fan-out sends one event to the seller's log.
  request_envelope fan_out(std::uint16_t partition, const std::string& title) {
    const feed_event event{.type = "listing.updated",
                           .entity = bicycle,
                           .data = R"({"title":")" + title + R"("})",
                           .position = 1'000};
    auto request = request_to<event_log::command>(event_log_of(seller), runtime_caller,
                                                  append_events{partition, {event}});
    request.deadline = node.clock.steady_now() + milliseconds{1000};
    return request;
  }
  bool has_status(const user_id& person, const std::string& status) {
    const auto shown =
        read<deletion::query>(deletion::derive_id(person), operator_caller, deletion::read{});
    return name_of(decode_any_format<deletion::view>((*shown)->bytes)->status) == status;
  }
  void erase(const user_id& person) {
    send<deletion::command>(deletion::derive_id(person), operator_caller, deletion::erase_now{});
  }
  void skip(milliseconds time) {
    node.clock.at = node.clock.at + time;
    node.advance(milliseconds{3000});
  }
  std::size_t rows_with(std::string_view text) const { return count_rows_with(node.state(), text); }
  bool is_sound() { return verify::check_invariants(collect_facts()).violations.empty(); }
};

}  // namespace

TEST_CASE_METHOD(erasure_fixture, "an erasure survives crashes and keeps the data of others",
                 "[erasure]") {
  chat_at_length();
  REQUIRE(rows_with("leaving") > 120);
  const auto kept = rows_with("staying");
  erase(seller);
  node.reads_stalled = true;  // so that the erasure starts below, and not in `advance`
  node.advance(milliseconds{100});
  node.reads_stalled = false;
  for (int crashes = 0; crashes < 8; ++crashes) {
    for (int step = 0; step < 150; ++step) node.step();
    node.crash();
    node.reads_stalled = true;
    node.start();
    node.reads_stalled = false;
  }
  skip({});
  CHECK(has_status(seller, "erased"));
  CHECK(rows_with("leaving") == 0);
  CHECK(rows_with(holders_index(seller)) + rows_with("erasing/") == 0);
  CHECK(rows_with("staying") == kept);
  CHECK(is_sound());
  CHECK(send<room::command>(chat, buyer, room::post{"new", "Hello?"})->problem().code ==
        code::gone);
  CHECK(send<listing::command>(bicycle, seller, listing::publish{}, "create")->problem().code ==
        code::gone);
}

TEST_CASE_METHOD(erasure_fixture, "an erasure covers the events that have waited for a webhook",
                 "[erasure]") {
  add_webhook("user.*");
  node.send(fan_out(0, "First"));
  REQUIRE(node.response_to(fan_out(1, "Second"))->ok());
  node.run();
  REQUIRE(rows_with("queued") == 1);
  erase(seller);
  skip({});
  CHECK(has_status(seller, "erased"));
  CHECK(rows_with("Second") == 0);
  CHECK(is_sound());
}

TEST_CASE_METHOD(erasure_fixture, "an erasure covers the events that a webhook has sent",
                 "[erasure]") {
  add_webhook("listing.*");
  publish(seller, "Lamp", 1);
  skip({});
  REQUIRE(rows_with("delivery_changed") > 0);
  erase(seller);
  skip({});
  CHECK(has_status(seller, "erased"));
  CHECK(rows_with("Lamp") == 0);
  CHECK(is_sound());
}

TEST_CASE_METHOD(erasure_fixture, "an event that arrives after the erasure is not stored",
                 "[erasure]") {
  skip({});
  erase(seller);
  skip({});
  REQUIRE(has_status(seller, "erased"));
  REQUIRE(node.response_to(fan_out(0, "Delayed"))->ok());
  node.run();
  CHECK(rows_with("Delayed") == 0);
  CHECK(is_sound());
}

TEST_CASE_METHOD(erasure_fixture, "each step of an erasure is bounded and leaves verify clean",
                 "[erasure]") {
  chat_at_length();
  erasure::step step{.person = seller,
                     .stage = erasure::stage::rewrite_holder,
                     .slot = chat.slot,
                     .holder = chat};
  do {
    const auto before = rows_with("leaving!");
    request_envelope request;
    request.to = chat;
    request.mode = request_mode::erase;
    request.body = packed(step);
    REQUIRE(unpack((*node.response_to(request))->bytes, step));
    node.run();
    CHECK(before - rows_with("leaving!") < 50);
    CHECK(is_sound());
    CHECK((*read<room::query>(chat, buyer, room::read{}))->bytes.find("leaving") ==
          std::string::npos);
  } while (!step.from.empty());
  CHECK(rows_with("leaving!") == 0);
}

TEST_CASE_METHOD(erasure_fixture, "an export has each of the person's messages once, and no others",
                 "[erasure]") {
  chat_at_length();
  std::size_t messages = 0;
  std::size_t pages = 0;
  for (std::string from; pages++ == 0 || !from.empty();) {
    const auto row =
        node.rows_of(std::string{erasure::export_prefix} + to_text(buyer), buyer.slot, from).at(0);
    from = row.key;
    CHECK(row.value.find("leaving") == std::string::npos);
    std::vector<erasure::finding> found;
    REQUIRE(unpack(row.value, found));
    for (const auto& one : found)
      if (one.holder == chat && one.json.starts_with(R"({"item")")) ++messages;
  }
  CHECK(pages > 3);
  CHECK(messages == 60);
}

TEST_CASE_METHOD(erasure_fixture, "a purchase in the grace period postpones the deletion",
                 "[erasure]") {
  send<deletion::command>(deletion::derive_id(buyer), buyer,
                          deletion::request{milliseconds{1000}, {}});
  const auto bought = buy(buyer, bicycle);
  skip({});
  CHECK(has_status(buyer, "scheduled"));
  REQUIRE(send<order::command>(bought, buyer, order::cancel{})->ok());
  skip(deletion::postponement);
  CHECK(has_status(buyer, "erased"));
  CHECK(rows_with("staying") == 0);
  CHECK(is_sound());
}

TEST_CASE_METHOD(erasure_fixture, "an erasure waits for a sale and pays its earning out",
                 "[erasure]") {
  onboard(seller, std::chrono::days{365});
  const auto bought = buy(buyer, bicycle);
  REQUIRE(send<order::command>(bought, seller, order::ship{{"DHL"}})->ok());
  erase(seller);
  skip({});
  CHECK(has_status(seller, "erasing"));
  REQUIRE(send<order::command>(bought, buyer, order::confirm_receipt{})->ok());
  REQUIRE(send<order::command>(bought, buyer, order::waive_return{})->ok());
  for (int hours = 0; hours < 6; ++hours) skip(std::chrono::hours{1});
  CHECK(has_status(seller, "erased"));
  const auto left = read<balance::query>(balance::derive_id(seller), seller, balance::read{});
  CHECK(decode_any_format<balance::view>((*left)->bytes)->balances.at(0).available.amount == 0);
  CHECK(is_sound());
}

TEST_CASE_METHOD(erasure_fixture, "an erasure cancels a sale that is not sent yet", "[erasure]") {
  const auto bought = buy(buyer, bicycle);
  erase(seller);
  for (int hours = 0; hours < 2; ++hours) skip(std::chrono::hours{1});
  const auto shown = read<order::query>(bought, buyer, order::read{});
  CHECK(decode_any_format<order::view>((*shown)->bytes)->status == order::phase::cancelled);
  CHECK(has_status(seller, "erased"));
  CHECK(is_sound());
}

}  // namespace resalehub::testing
