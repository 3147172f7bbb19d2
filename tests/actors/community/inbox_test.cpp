#include "actors/community/inbox.hpp"

#include "tests/support/every_entity.hpp"

namespace resalehub::inbox {

DECLARE_RULES()
using namespace given_words;
using namespace std::chrono_literals;

namespace {

using given_inbox = given<state, command, event, query>;
using messaging::outgoing_message;

const auto ann = nth<user_id>(1);
const auto bob = nth<user_id>(2);
const auto self = messaging::inbox_of(ann);
const auto log = event_log_of(ann);
const update_contact contact{
    .email = "ann@example.org", .locale = "de", .user_version = 2, .phone = "+4915112345678"};
const push_subscription browser{.endpoint = "https://push.example/1", .keys = {"key", "secret"}};

given_inbox with(const preferences& chosen = {}) {
  return given_inbox{self}.after(ann, contact).after(ann, set_preferences{chosen});
}

/// Returns events about a sale of Ann that Bob has caused.
receive_events news(const std::string& type, std::size_t count = 1) {
  const feed_event one{
      .type = type,
      .entity = nth<order_id>(3),
      .at = noon,
      .data = R"({"title":"Tent","by":"buyer","seller_id":")" + to_text(ann) + "\"}"};
  return {std::vector(count, one)};
}

std::vector<outgoing_message> sent(const command_outcome<state, event>& outcome) {
  std::vector<outgoing_message> messages;
  for (const auto& call : outcome.effects<call_port>()) {
    messaging::request request;
    REQUIRE(unpack(call.request, request));
    messages.push_back(std::get<outgoing_message>(request));
  }
  return messages;
}

receive_answer receipt_for(const outgoing_message& message, messaging::outcome outcome) {
  return {.value = packed(messaging::receipt{.outcome = outcome, .returned = message})};
}

}  // namespace

TEST_CASE("a number that is not verified gets no SMS", "[notifications]") {
  CHECK(sent(with({.phone = "+881612345678"}).when(log, news("dispute.opened"))).size() == 1);
}

TEST_CASE("an event is one message on each wanted channel with an address", "[notifications]") {
  CHECK(sent(with().when(log, news("dispute.opened"))).size() == 1);
  const auto outcome = with({.phone = "+4915112345678"})
                           .after(ann, add_device{browser, 1})
                           .when(log, news("dispute.opened"));
  const auto messages = sent(outcome);
  REQUIRE(messages.size() == 3);
  CHECK(messages[0].to == "ann@example.org");
  CHECK(messages[1].to == "+4915112345678");
  CHECK(messages[2].keys == browser.keys);
  CHECK(std::set{messages[0].id, messages[1].id, messages[2].id}.size() == 3);
  CHECK_THAT(messages[0].notices.at(0).values.unmarked(),
             Catch::Contains(R"("title":"Tent")") && !Catch::Contains(to_text(ann)));
  CHECK(outcome.effects<store_row>().size() == 1);
  CHECK(with({.channels = channel_table{{"disputes", {}}}})
            .when(log, news("dispute.opened"))
            .then()
            .made()
            .effects.empty());
}

TEST_CASE("an event notifies only the side that it concerns", "[notifications]") {
  for (const auto* type : {"order.placed", "order.cancelled"}) {
    CHECK(notice_of(news(type).events[0], ann).value().link ==
          "/orders/" + to_text(nth<order_id>(3)));
    CHECK_FALSE(notice_of(news(type).events[0], bob));
  }
  CHECK_FALSE(notice_of(news("order.shipped").events[0], ann));
  CHECK(notice_of(news("order.shipped").events[0], bob));
}

TEST_CASE("a parcel's sender learns of its label, and its recipient of its scans",
          "[notifications]") {
  // In `news`, Bob is the sender, as for a return.
  CHECK(notice_of(news("shipment.label_created").events[0], bob));
  CHECK_FALSE(notice_of(news("shipment.label_created").events[0], ann));
  CHECK(notice_of(news("shipment.at_pickup_point").events[0], ann));
  CHECK_FALSE(notice_of(news("shipment.at_pickup_point").events[0], bob));
}

TEST_CASE("each side of an offer gets only its own sum", "[notifications]") {
  const feed_event accepted{.type = "offer.accepted",
                            .data = R"({"buyer_price": {"amount": 105, "currency": "EUR"},
                                        "seller_gets": {"amount": 90, "currency": "EUR"},
                                        "by": "system", "seller_id": ")" +
                                    to_text(ann) + "\"}"};
  const auto fields_for = [&](const user_id& account) {
    return *decode_any_format<messaging::notice_fields>(
        notice_of(accepted, account).value().values);
  };
  CHECK(fields_for(ann).seller_gets.value().amount == 90);
  CHECK_FALSE(fields_for(ann).buyer_price);
  CHECK(fields_for(bob).buyer_price.value().amount == 105);
  CHECK_FALSE(fields_for(bob).seller_gets);
}

TEST_CASE("an inbox refuses strangers and invalid preferences", "[notifications]") {
  with().when(ann, news("order.placed")).refused(code::not_found);
  with().when(ann, retry_message{}).refused(code::not_found);
  with().when(bob, stop_emails{}).refused(code::not_found);
  CHECK_FALSE(with().ask(bob, read{}).ok());
  for (const auto& wrong :
       std::vector<preferences>{{.channels = channel_table{{"weather", {}}}},
                                {.channels = channel_table{{"chat", {channel::sms, channel::sms}}}},
                                {.phone = "015112345678"},
                                {.quiet_hours = quiet_hours{"22:00", "22:00"}},
                                {.quiet_hours = quiet_hours{"22:00", "7 a.m"}},
                                {.digest_at = "24:00"}})
    with().when(ann, set_preferences{wrong}).refused(code::validation_failed);
}

TEST_CASE("quiet hours are local time and may span midnight", "[notifications]") {
  const preferences night{.quiet_hours = quiet_hours{"22:00", "07:00"}, .utc_offset_minutes = 60};
  CHECK(after_quiet_hours(night, noon + 9h - 1ms) == noon + 9h - 1ms);
  for (const auto at : {noon + 9h, noon + 13h, noon + 18h - 1ms, noon + 18h})
    CHECK(after_quiet_hours(night, at) == noon + 18h);
  const auto outcome = with(night).at(noon + 10h).when(log, news("order.placed"));
  CHECK(sent(outcome.then_a<notice_held, notified>()).empty());
  CHECK(outcome.effects<set_timer>().at(0).at == noon + 18h);
}

TEST_CASE("a digest is one e-mail with a bounded list, and does not delay push",
          "[notifications]") {
  auto box = with({.digest_at = "08:00"}).after(ann, add_device{browser, 1});
  const auto first = box.when(log, news("order.placed"));
  CHECK(sent(first).at(0).channel == channel::push);
  CHECK(first.effects<set_timer>().at(0).at == noon + 20h);
  box.after(log, news("order.placed", digest_notices_max + 3));
  CHECK(box.when(ann, set_preferences{}).effects<set_timer>().at(0).at == noon);
  const send_held timer{channel::email};
  const auto digest = sent(box.when(self, timer));
  REQUIRE(digest.size() == 1);
  CHECK(digest[0].notices.size() == digest_notices_max);
  CHECK(digest[0].unlisted == 3);
  CHECK(sent(given_inbox{box}.after(ann, stop_emails{"orders"}).when(self, timer)).empty());
  CHECK(sent(box.after(self, timer).when(self, timer)).empty());
}

TEST_CASE("an e-mail waits for the address, and an older address is ignored", "[notifications]") {
  auto box = given_inbox{self}.after(log, news("order.placed"));
  CHECK(box.when(ann, contact).effects<set_timer>().at(0).at == noon);
  box.after(ann, contact).after(ann, update_contact{"old@example.org", "en", 1});
  CHECK(sent(box.when(self, send_held{channel::email})).at(0).to == contact.email);
}

TEST_CASE("a failed message is repeated with its id for two days", "[notifications]") {
  auto box = with();
  auto message = sent(box.when(log, news("order.placed"))).at(0);
  const auto id = message.id;
  box.when(self, receipt_for(message, messaging::outcome::refused)).then();
  milliseconds waited{};
  for (std::uint32_t attempt = 1; attempt < attempts_max; ++attempt) {
    const auto failure = receipt_for(message, messaging::outcome::failed);
    const auto timer = box.when(self, failure).effects<set_timer>().at(0);
    waited += timer.at - noon;
    command retry;
    REQUIRE(unpack(timer.command, retry));
    message = sent(box.after(self, failure).when(self, retry)).at(0);
    CHECK(message.id == id);
    CHECK(sent(given_inbox{box}.after(ann, stop_emails{}).when(self, retry)).empty());
    box.after(self, retry);
  }
  CHECK(waited / 1h == 48);
  CHECK(box.when(self, receipt_for(message, messaging::outcome::failed)).then().state().retries ==
        0);
}

TEST_CASE("a provider can lengthen the pause before the next attempt, up to a day",
          "[notifications]") {
  const auto message = sent(with().when(log, news("order.placed"))).at(0);
  const auto pause_after = [&](milliseconds requested) {
    const receive_answer answer{.value =
                                    packed(messaging::receipt{.outcome = messaging::outcome::failed,
                                                              .returned = message,
                                                              .retry_after_ms = requested})};
    return with().when(self, answer).effects<set_timer>().at(0).at - noon;
  };
  CHECK(pause_after(1s) == 2s);
  CHECK(pause_after(90s) == 90s);
  CHECK(pause_after(1000h) == 24h);
}

TEST_CASE("an address that has bounced gets no e-mail until it is opened or replaced",
          "[notifications]") {
  const auto sale = news("order.placed");
  const auto message = sent(with().when(log, sale)).at(0);
  const auto bounce = receipt_for(message, messaging::outcome::gone);
  const auto blocked = [&] { return given_inbox{with().after(self, bounce)}; };
  CHECK(sent(blocked().when(log, sale).then_a<notified>()).empty());
  CHECK(sent(blocked().when(self, retry_message{message})).empty());
  CHECK(sent(blocked().after(ann, add_device{browser, 1}).when(log, sale)).size() == 1);
  CHECK(sent(blocked().after(ann, resume_emails{}).when(log, sale)).size() == 1);
  CHECK(sent(blocked().after(ann, update_contact{contact.email, "en", 3}).when(log, sale)).empty());
  auto moved = blocked();
  moved.after(ann, update_contact{"new@example.org", "en", 3}).after(self, bounce);
  CHECK(sent(moved.when(log, sale)).at(0).to == "new@example.org");
}

TEST_CASE("only the operator reports a complaint, and only about the present address",
          "[notifications]") {
  const set_mail_status complaint{.email = contact.email, .status = mail_status::complained};
  with().when(ann, complaint).refused(code::not_found);
  with()
      .when(operator_caller, set_mail_status{"old@example.org", mail_status::bounced})
      .refused(code::not_found);
  CHECK(sent(with().after(operator_caller, complaint).when(log, news("order.placed"))).empty());
}

TEST_CASE("the SMS of a day and the devices of a person are limited", "[notifications]") {
  auto box =
      with({.channels = channel_table{{"orders", {channel::sms}}}, .phone = "+4915112345678"});
  const auto many = news("order.placed", sms_per_day_max + 1);
  CHECK(sent(box.when(log, many)).size() == sms_per_day_max);
  CHECK(sent(box.after(log, many).when(log, many)).empty());
  CHECK(sent(box.at(noon + 12h).when(log, many)).size() == sms_per_day_max);
  box.after(ann, add_device{browser}).when(ann, add_device{browser}).then();
  for (std::size_t n = 0; n < devices_max; ++n)
    box.at(noon + 13h + milliseconds{n})  // gives each device its own id
        .after(ann, add_device{{.endpoint = "https://other.example/" + std::to_string(n)}});
  CHECK(box.state().devices.size() == devices_max);
}

TEST_CASE("a device ends with its session, in any order of deliveries", "[notifications]") {
  const session_notice earlier{.user_version = 8, .started = 3, .open = {2, 3}};
  const session_notice later{.user_version = 9, .started = 3, .open = {3}};
  CHECK(with().after(ann, add_device{browser, 2}).after(ann, earlier).state().devices.size() == 1);
  CHECK(with().after(ann, add_device{browser, 2}).after(ann, later).state().devices.empty());
  CHECK(with().after(ann, add_device{browser, 4}).after(ann, later).state().devices.size() == 1);
  const auto box = with().after(ann, later).after(ann, earlier);
  box.when(ann, add_device{browser, 2}).refused(code::session_revoked);
  box.when(ann, add_device{browser, 3}).then_a<device_added>();
  box.when(bob, later).refused(code::not_found);
}

TEST_CASE("a device without a session gets no push from data format 10 on", "[notifications]") {
  auto box = with().after(ann, add_device{browser});
  CHECK(sent(box.when(log, news("order.placed"))).size() == 1);
  CHECK(sent(box.in_format(9).when(log, news("order.placed"))).size() == 2);
}

TEST_CASE("a password change is the last push to every device", "[notifications]") {
  auto box = with().after(ann, add_device{browser, 1});
  box.at(noon + 1s).after(ann, add_device{{.endpoint = "https://push.example/2"}, 2});
  const auto change = news("user.password_changed");
  CHECK(sent(box.when(log, change)).size() == 3);
  box.after(ann, set_preferences{{.channels = channel_table{{"account", {}}}}});
  CHECK(box.after(log, change).state().devices.empty());
  CHECK(sent(box.when(log, news("order.placed"))).size() == 1);
}

TEST_CASE("the read position never moves back or beyond the last notification", "[notifications]") {
  auto box = with().after(log, news("order.placed", 3)).after(ann, mark_read{2});
  box.when(ann, mark_read{1}).then();
  CHECK(box.after(ann, mark_read{99}).after(log, news("order.placed")).state().status.unread() ==
        1);
}

TEST_CASE("notifications can be read out of order", "[notifications]") {
  auto box = with().after(log, news("order.placed", 4)).after(ann, mark_some_read{{0, 2, 2, 3, 9}});
  CHECK(box.state().status.unread() == 2);
  CHECK_FALSE(box.state().status.seen_at(1));
  box.when(ann, mark_some_read{{3}}).then();
  box.when(bob, mark_some_read{{1}}).refused(code::not_found);
  CHECK(box.after(ann, mark_read{1}).state().status.read_seq() == 3);
  CHECK(box.state().status.unread() == 1);
}

TEST_CASE("an unread notification gives way to too many later read ones", "[notifications]") {
  auto box = with().after(log, news("order.completed", read_ahead_max + 3));
  mark_some_read later;
  while (later.seqs.size() < read_ahead_max) later.seqs.push_back(later.seqs.size() + 2);
  CHECK(box.after(ann, later).state().status.unread() == 3);
  CHECK(box.after(ann, mark_some_read{{read_ahead_max + 3}}).state().status.unread() == 1);
}

TEST_CASE("a mere update is pushed, but mailed only on request", "[notifications]") {
  const auto update = news("shipment.out_for_delivery");
  const auto messages = sent(with().after(ann, add_device{browser, 1}).when(log, update));
  REQUIRE(messages.size() == 1);
  CHECK(messages[0].channel == channel::push);
  const preferences every_mail{.channels = channel_table{{"updates", {channel::email}}}};
  CHECK(sent(with(every_mail).when(log, update)).size() == 1);

  auto label = news("shipment.label_created").events[0];
  CHECK(notice_of(label, bob).value().is_update);
  label.data.insert(1, R"("is_late":true,)");
  CHECK_FALSE(notice_of(label, bob).value().is_update);
}

TEST_CASE("notices are gathered for a limited time, and once for a listing", "[notifications]") {
  const auto expiry = [](std::uint8_t listing) {
    auto one = news("listing.expired");
    one.events[0].entity = nth<listing_id>(listing);
    return one;
  };
  auto box = with();
  CHECK(box.when(log, expiry(1)).effects<set_timer>().at(0).at == noon + gathering_pause);
  box.after(log, expiry(1)).at(noon + gathering_time_max - 1s);
  CHECK(box.when(log, expiry(2)).effects<set_timer>().at(0).at == noon + gathering_time_max);
  CHECK(sent(box.when(log, expiry(2))).empty());
  CHECK(sent(box.when(log, expiry(1))).at(0).notices.at(0).link.starts_with("/listings/"));
  CHECK(sent(box.when(log, news("dispute.opened"))).size() == 1);

  const end_gathering end{"listing.expired"};
  const auto messages = sent(box.after(log, expiry(2)).when(self, end));
  REQUIRE(messages.size() == 1);
  CHECK(messages[0].notices.at(0).link == "/sell?status=expired&select=all");
  CHECK(box.after(self, end).state().status.unread() == 1);
  box.when(self, end).then();
}

TEST_CASE("golden bytes of inbox events decode", "[notifications]") {
  const preferences all{channel_table{{"chat", {channel::push}}}, "+4915112345678",
                        quiet_hours{"22:00", "07:00"}, "08:00", -300};
  check_golden<event>(
      "inbox",
      {closed{}, notified{}, marked_read{{2, noon}}, contact_updated{contact}, preferences_set{all},
       device_added{{nth<device_id>(1), browser, noon}}, device_removed{nth<device_id>(1)},
       notice_held{channel::email, {"order.placed", "{}", "/orders"}}, held_sent{channel::email},
       sms_counted{20'454}, retry_scheduled{}, retry_started{},
       mail_status_set{mail_status::bounced}, read_ahead{3, noon},
       notice_gathered{{"listing.expired", "{}", "/sell"}, nth<notification_id>(1), noon, noon},
       gathering_ended{"listing.expired"}, session_notice{9, 3, {1, 3}}});
}

}  // namespace resalehub::inbox
