#include "actors/integration/webhook_endpoint.hpp"

#include <numeric>

#include "tests/support/every_entity.hpp"
#include "tests/support/transitions.hpp"

namespace resalehub::webhook_endpoint {

using namespace given_words;
using namespace std::chrono_literals;
DECLARE_RULES()

namespace {

using given_endpoint = given<state, command, event, query>;
using seqs = std::vector<std::uint64_t>;

const auto self = nth<endpoint_id>(1);
const auto ann = nth<user_id>(1);
const settings listing_hook{.url = "https://example.com/hook?token=1", .types = {"listing.*"}};
const created creation{self, ann, listing_hook, nth_request(1), noon};

feed_event listing_event(std::uint64_t seq, std::uint8_t listing = 1) {
  return {.type = "listing.updated",
          .entity = nth<listing_id>(listing),
          .data = "{}",
          .position = seq,
          .seq = seq};
}
receive_answer response(std::int64_t status, instant at = noon, milliseconds retry_after = {}) {
  return {.tag = "attempt",
          .value = packed(webhook::outcome{.attempt = {.started_at = at, .response_status = status},
                                           .retry_after_ms = retry_after.count(),
                                           .first_retry_ms = 5000})};
}
seqs seqs_up_to(std::size_t last) {
  seqs all(last);
  std::iota(all.begin(), all.end(), 1);
  return all;
}

/// An active endpoint with its event log, its timer, its rows and the call in flight.
struct running_endpoint {
  given_endpoint entity{self, {creation, enabled{}}};
  instant now = noon;
  std::vector<feed_event> log;
  std::map<std::uint64_t, delivery> rows;
  std::optional<instant> timer;
  std::optional<webhook::request> call;
  std::uint64_t seq_in_flight = 0;
  std::vector<seq_range> missed;

  void run(const entity_id& caller, const command& c) {
    const auto outcome = entity.at(now).when(caller, c);
    const auto decided = call_decide(entity.state(), c, entity.context_of(caller));
    for (const auto& one : decided->events)
      if (const auto* gap = std::get_if<events_missed>(&one)) missed.push_back(gap->range);
    entity.after(caller, c);
    for (const auto& one : outcome.effects<set_timer>()) timer = one.at;
    for (const auto& one : outcome.effects<store_row>()) {
      delivery row{};
      REQUIRE(unpack(one.value, row));
      rows[row.event.seq] = row;
      if (row.status == delivery_status::in_flight) seq_in_flight = row.event.seq;
    }
    for (const auto& one : outcome.effects<call_port>()) {
      if (one.port == events_port) return answer_read(one);
      REQUIRE_FALSE(call.has_value());
      REQUIRE(unpack(one.request, call.emplace()));
    }
  }
  void answer_read(const call_port& reading) {
    account_events_request wanted{};
    REQUIRE(unpack(reading.request, wanted));
    std::vector<feed_event> found;
    for (const auto& e : log)
      if (e.seq > wanted.after && found.size() < wanted.limit) found.push_back(e);
    run(self, receive_answer{reading.tag, packed(found)});
  }
  void emit(std::uint8_t listing, const std::string& type = "listing.updated") {
    log.push_back(listing_event(log.size() + 1, listing));
    log.back().type = type;
    run(event_log_of(ann), receive_events{{log.back()}});
  }
  void respond(std::int64_t status, milliseconds retry_after = {}) {
    REQUIRE(std::exchange(call, std::nullopt).has_value());
    run(self, response(status, now, retry_after));
  }
  /// Responds with 200 until no further attempt starts. Returns the events of these attempts.
  seqs accept_all() {
    seqs accepted;
    while (call) {
      accepted.push_back(seq_in_flight);
      respond(200);
    }
    return accepted;
  }
  milliseconds wait_for_timer() {
    const auto before = std::exchange(now, std::exchange(timer, std::nullopt).value());
    run(self, retry{now});
    return now - before;
  }
};

}  // namespace

TEST_CASE("an endpoint with invalid settings is refused", "[webhook]") {
  const given_endpoint absent{self};
  for (const auto* url : {"example.com", "file:///etc/passwd", "https:///a", "https://a@b/"})
    absent.when(ann, create{{url, {"*"}}}).refused(code::validation_failed);
  absent.when(ann, create{{listing_hook.url, {}}}).refused(code::validation_failed);
  absent.when(ann, create{{listing_hook.url, {"lisitng.*"}}}).refused(code::validation_failed);
}

TEST_CASE("a new endpoint replies when it is subscribed", "[webhook]") {
  given_endpoint{self}.when(ann, create{listing_hook}).then(creation).is_deferred();
  given_endpoint subscribing{self, {creation}};
  subscribing.when(ann, create{listing_hook}).then().is_deferred();
  subscribing.when(self, receive_answer{"subscribe", {}, problem{code::limit_exceeded, ""}})
      .then(deleted{})
      .completes_deferred(nth_request(1), code::limit_exceeded);
  // The first event may overtake the answer of the log.
  CHECK(subscribing.after(event_log_of(ann), receive_events{{listing_event(7)}})
            .when(self, receive_answer{"subscribe"})
            .completes_deferred(nth_request(1))
            .effects<call_port>()
            .size() == 1);
}

TEST_CASE("a new password disables an endpoint before the next event is sent", "[webhook]") {
  for (const auto reason : {disabled_reason::password_changed, disabled_reason::password_reset}) {
    running_endpoint endpoint;
    endpoint.emit(1, "user." + std::string{name_of(reason)});
    endpoint.emit(2);
    CHECK_FALSE(endpoint.call.has_value());
    CHECK(endpoint.entity.state().details.disabled_reason == reason);
    endpoint.run(ann, enable{});
    CHECK(endpoint.accept_all() == seqs{2});
  }
}

TEST_CASE("an enabled endpoint waits until the account has confirmed its epoch", "[webhook]") {
  running_endpoint endpoint;
  const auto enable_with_epoch = [&] {
    endpoint.run(ann, disable{});
    const auto request = endpoint.entity.when(ann, enable{3}).effects<send>().at(0);
    CHECK(request.to == ann);
    endpoint.run(ann, enable{3});
    return request.tag;
  };
  const auto earlier = enable_with_epoch();
  const auto latest = enable_with_epoch();
  endpoint.emit(1);
  endpoint.run(self, receive_answer{earlier});
  CHECK_FALSE(endpoint.call.has_value());
  SECTION("the credentials are the same") {
    endpoint.run(self, receive_answer{latest});
    CHECK(endpoint.accept_all() == seqs{1});
  }
  SECTION("the credentials have changed") {
    endpoint.run(self, receive_answer{latest, {}, problem{code::session_revoked, ""}});
    CHECK_FALSE(endpoint.call.has_value());
    CHECK(endpoint.entity.state().details.disabled_reason == disabled_reason::password_changed);
  }
}

TEST_CASE("a new endpoint has its epoch confirmed only once it is subscribed", "[webhook]") {
  const create bound{listing_hook, 3};
  CHECK(given_endpoint{self}.when(ann, bound).effects<send>().size() == 1);
  const auto subscribed = given_endpoint{self}
                              .after(ann, bound)
                              .after(event_log_of(ann), receive_events{{listing_event(1)}})
                              .when(self, receive_answer{"subscribe"});
  CHECK(subscribed.effects<send>().at(0).to == ann);
  CHECK(subscribed.effects<call_port>().empty());
}

TEST_CASE("a failed delivery holds back only the events of its own entity", "[webhook]") {
  running_endpoint endpoint;
  endpoint.emit(1);
  endpoint.emit(1);
  endpoint.emit(2, "stock.adjusted");
  endpoint.emit(2);
  endpoint.respond(302);
  CHECK(endpoint.accept_all() == seqs{4});
  endpoint.wait_for_timer();
  CHECK(endpoint.accept_all() == seqs{1, 2});
  CHECK(endpoint.rows.at(1).attempts.size() == 2);
}

TEST_CASE("a delivery is retried for three days", "[webhook]") {
  const bool do_others_succeed = GENERATE(false, true);
  running_endpoint endpoint;
  endpoint.emit(1);
  for (const auto pause : std::vector<milliseconds>{5s, 5min, 30min, 2h, 5h, 10h, 14h, 20h, 24h}) {
    endpoint.respond(500);
    if (do_others_succeed) endpoint.emit(2);
    endpoint.accept_all();
    const auto waited = endpoint.wait_for_timer();
    CHECK((pause < waited && waited <= pause * 11 / 10));
  }
  endpoint.respond(500);
  CHECK(endpoint.rows.at(1).status == delivery_status::exhausted);
  CHECK(endpoint.entity.state().phase == (do_others_succeed ? phase::failing : phase::disabled));

  endpoint.run(ann, enable{});
  endpoint.run(ann, redeliver{endpoint.rows.at(1)});
  CHECK(endpoint.accept_all() == seqs{1});
  CHECK(endpoint.rows.at(1).attempts.size() == 10);
}

TEST_CASE("Retry-After pauses all deliveries for at most a day", "[webhook]") {
  running_endpoint endpoint;
  endpoint.emit(1);
  endpoint.emit(2);
  endpoint.respond(429, 1min);
  CHECK(endpoint.accept_all().empty());
  CHECK(endpoint.wait_for_timer() == 1min);
  endpoint.respond(503, 1000h);
  CHECK(endpoint.wait_for_timer() == 24h);
  CHECK(endpoint.accept_all() == seqs{1, 2});
}

TEST_CASE("a disabled endpoint keeps a small state and catches up in order", "[webhook]") {
  running_endpoint endpoint;
  endpoint.emit(1);
  endpoint.respond(410);
  for (int n = 0; n < 129; ++n) endpoint.emit(1);
  CHECK(endpoint.accept_all().empty());
  CHECK(endpoint.entity.state().open.size() == open_deliveries_max);
  endpoint.run(ann, enable{});
  endpoint.emit(1);
  CHECK(endpoint.accept_all() == seqs_up_to(131));
}

TEST_CASE("a replay sends a range of the event log, also from before the endpoint", "[webhook]") {
  running_endpoint endpoint;
  for (const auto seq : seqs_up_to(70)) endpoint.log.push_back(listing_event(seq));
  endpoint.run(ann, replay{1, 1000});
  endpoint.entity.when(ann, replay{1, 2}).refused(code::limit_exceeded);
  CHECK(endpoint.accept_all() == seqs_up_to(70));
  endpoint.entity.when(ann, replay{3, 2}).refused(code::validation_failed);
  endpoint.run(ann, replay{2, 3});
  CHECK(endpoint.accept_all() == seqs{2, 3});
}

TEST_CASE("an endpoint reports the events that were deleted before it read them", "[webhook]") {
  running_endpoint endpoint;
  endpoint.run(ann, disable{});
  for (int n = 0; n < 60; ++n) endpoint.emit(1);
  const auto kept = GENERATE(std::size_t{0}, std::size_t{3});
  endpoint.emit(1);
  endpoint.log.erase(endpoint.log.begin(), endpoint.log.end() - 1 - kept);
  endpoint.run(ann, enable{});
  auto expected = seqs_up_to(open_deliveries_max);
  for (auto seq = 61 - kept; seq <= 61; ++seq) expected.push_back(seq);
  CHECK(endpoint.accept_all() == expected);
  CHECK(endpoint.missed == std::vector{seq_range{.next = 51, .end = 61 - kept}});

  endpoint.run(ann, replay{1, 5});
  CHECK(endpoint.accept_all().empty());
  CHECK(endpoint.missed.back() == seq_range{.next = 1, .end = 6});
  CHECK(endpoint.entity.state().cursor.replay.is_empty());
}

TEST_CASE("the previous secret signs until the overlap ends", "[webhook]") {
  running_endpoint endpoint;
  endpoint.run(ann, rotate_secret{3});
  endpoint.emit(1);
  CHECK(endpoint.call->secret_versions == seqs{2, 1});
  endpoint.respond(500);
  endpoint.wait_for_timer();
  CHECK(endpoint.call->secret_versions == seqs{2});
}

TEST_CASE("a waiting delivery goes to a new URL at once", "[webhook]") {
  running_endpoint endpoint;
  endpoint.emit(1);
  endpoint.respond(429, 1h);
  update change;
  change.changes.set(&settings::url, "https://example.org/");
  endpoint.run(ann, change);
  CHECK(endpoint.call.value().url == "https://example.org/");
}

TEST_CASE("a deleted endpoint sends nothing more", "[webhook]") {
  running_endpoint endpoint;
  endpoint.emit(1);
  endpoint.emit(2);
  endpoint.entity.when(nth<user_id>(2), delete_{}).refused(code::not_found);
  endpoint.run(ann, delete_{});
  CHECK(endpoint.accept_all() == seqs{1});
  CHECK(endpoint.entity.rows().empty());
}

TEST_CASE("the rules of a webhook endpoint follow its table", "[webhook]") {
  const std::vector<given_endpoint> starts{{self}, {self, {creation, started_failing{}}}};
  check_transitions(starts, [](const state& s) {
    std::vector<tried_command<command>> tried{
        {role::owner, ann, create{listing_hook}},
        {role::system, self, receive_answer{"subscribe"}},
        {role::system, self, receive_answer{"subscribe", {}, problem{code::limit_exceeded, ""}}},
        {role::system, self, response(200)},
        {role::system, self, response(410)}};
    if (s.phase == phase::subscribing || s.phase == phase::deleted) return tried;  // not found
    for (const auto& c :
         std::vector<command>{update{}, rotate_secret{}, ping{}, redeliver{{listing_event(1)}},
                              replay{1, 2}, enable{}, disable{}, delete_{}})
      tried.push_back({role::owner, ann, c});
    return tried;
  });
}

TEST_CASE("golden bytes of webhook_endpoint events decode", "[webhook]") {
  updated change;
  change.changes.set(&settings::description, "Warehouse");
  const delivery waiting{listing_event(1),
                         delivery_status::waiting,
                         1,
                         noon,
                         {{noon, 8, 500, "no"}}};
  check_golden<event>(
      "webhook_endpoint",
      {creation, change, secret_rotated{noon}, pinged{}, enabled{}, started_failing{}, recovered{},
       disabled{disabled_reason::gone}, deleted{}, throttled{noon},
       cursor_moved{{{3, 4}, {1, 2}, true}}, delivery_changed{waiting}, events_missed{{3, 9}},
       epoch_check_began{{2, 5}}, epoch_check_ended{}});
}

}  // namespace resalehub::webhook_endpoint
