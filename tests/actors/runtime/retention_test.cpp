#include <catch2/catch.hpp>

#include "actors/accounts/deletion.hpp"
#include "actors/accounts/one_time_code.hpp"
#include "actors/accounts/quota.hpp"
#include "actors/catalog/wishlist.hpp"
#include "actors/community/inbox.hpp"
#include "actors/integration/event_log.hpp"
#include "actors/ports/erasure.hpp"
#include "actors/runtime/feed/event_scan.hpp"
#include "actors/runtime/inspection/inspection.hpp"
#include "tests/support/marketplace_fixture.hpp"
#include "tests/support/stored_text.hpp"

namespace resalehub::testing {
namespace {

constexpr milliseconds whole_day = std::chrono::days{1};

struct state_size {
  std::size_t rows = 0;
  std::size_t bytes = 0;
};

/// A base class, because the port must outlive the node.
struct mail_provider {
  scripted_port mail;
};

/// Sends mail through a provider, like a market in production: the sandbox would store it.
struct retention_fixture : mail_provider, marketplace_fixture {
  explicit retention_fixture(simulated_node_options options = {}) : marketplace_fixture(options) {
    mail.respond = [](const auto&, const auto&) {
      return packed(messaging::receipt{.outcome = messaging::outcome::accepted});
    };
    node.external_ports["email"] = &mail;
    restart();
  }

  void restart() {
    node.crash();
    node.start();
  }
  /// Moves to the same time of a later day, and gives timers, the fan-out and the sweep some ticks.
  void skip_days(int days) {
    node.run();  // a sweep plans with the rows that are applied
    day += days;
    node.clock.at = first_morning + day * whole_day;
    node.advance(milliseconds{2000});
  }

  template <class Command>
  std::string execute(const entity_id& to, const entity_id& by, Command command) {
    const auto response = send<std::variant<Command>>(to, by, command, "key" + next_name());
    REQUIRE(response);
    if (!response->ok()) FAIL(to_text(to) << ": " << response->problem().detail);
    return (*response)->bytes;
  }
  std::string next_name() { return std::to_string(++names); }

  cart_id fill_guest_cart(slot_number slot) {
    const user_id guest{slot, derive_ulid("guest", next_name())};
    const auto id = cart::guest_cart_of(guest);
    execute(id, guest, cart::open{.main_currency = ten_euro.currency, .is_of_guest = true});
    execute(id, guest, cart::add_item{.listing = *quote(bicycle), .quantity = 1});
    return id;
  }
  std::uint64_t sign_in(const user_id& person, user::open_session command = {}) {
    user::session_grant grant{};
    REQUIRE(unpack(execute(person, gateway_caller, command), grant));
    return grant.session;
  }
  one_time_code::code_id send_code(const one_time_code::recipient_id& recipient) {
    const one_time_code::code_id id{recipient.slot, derive_ulid("code", next_name())};
    const messaging::outgoing_message message{.id = id,
                                              .channel = messaging::channel::email,
                                              .to = std::string{"somebody@example.org"},
                                              .locale = {},
                                              .at = node.clock.now(),
                                              .notices = {}};
    execute(recipient, gateway_caller,
            one_time_code::issue{.id = id, .hash = 7, .message = message});
    return id;
  }
  /// Tells the person's wishlist of a lower price, like the watchers of the listing do.
  void notify(const user_id& person) {
    const auto version = 1000 + ++names;
    execute(wishlist::derive_id(person), listing::watchers_of(bicycle),
            listing::news{.version = version,
                          .is_on_sale = true,
                          .title = "Bicycle",
                          .price = ten_euro,
                          .occasions = {.on_sale = version}});
    node.advance(milliseconds{400});
  }
  void wish(const user_id& person) {
    execute(wishlist::derive_id(person), person, wishlist::add{.quote = *quote(bicycle)});
  }

  result<inspected> inspect(const entity_id& id, inspection_request wanted = {.events_max = 1000}) {
    request_envelope request;
    request.to = id;
    request.mode = request_mode::inspect;
    request.body = packed(wanted);
    const auto response = node.response_to(std::move(request)).value();
    if (!response) return response.problem();
    return decode_any_format<inspected>(response->bytes);
  }
  std::string history_of(const entity_id& id) {
    const auto found = inspect(id);
    std::string names_of_events;
    for (const auto& one : found->events) names_of_events += one.type + ' ';
    return names_of_events;
  }
  bool exists(const entity_id& id) { return inspect(id).ok(); }
  std::string violations() { return to_json(verify::check_invariants(collect_facts()).violations); }
  state_size measure() {
    state_size size;
    for (int number = 0; number < family_count; ++number)
      node.state().scan({static_cast<family>(number), "", ""}, [&](auto key, auto value) {
        size.bytes += key.size() + value.size();
        return ++size.rows > 0;
      });
    return size;
  }

  const instant first_morning = node.clock.now();
  int day = 0;
  std::uint64_t names = 0;
  user_id seller = sign_up_seller("sam");
  user_id buyer = sign_up("bea");
  listing_id bicycle = publish(seller, "Bicycle", 100);
};

struct visited_market : retention_fixture {
  explicit visited_market(simulated_node_options options = {}) : retention_fixture(options) {
    for (const auto* name : {"ann", "bob", "cay"}) wish(people.emplace_back(sign_up(name)));
  }

  void pass_days(int count) {
    for (int n = 0; n < count; ++n) {
      for (const auto& person : people) visit(person);
      skip_days(1);
    }
  }

  void visit(const user_id& person) {
    fill_guest_cart(person.slot);  // this guest never returns
    ask_for_codes(person);
    const user::merge_guest_cart merge{fill_guest_cart(person.slot), ten_euro.currency};
    const auto session = sign_in(person, {.client = {.user_agent = "Firefox"}, .merge = merge});
    execute(person, gateway_caller, user::refresh{.session = session, .generation = 1});
    node.run();
    leave_checkouts(person);
    notify(person);
    execute(messaging::inbox_of(person), person, inbox::mark_read{UINT64_MAX});
    execute(person, person, user::end_session{session});
  }

  /// One client and one address are used every day, the others once.
  void ask_for_codes(const user_id& person) {
    for (const auto& name : {to_text(person), next_name()}) {
      execute(quota::quota_id{person.slot, derive_ulid(name)}, gateway_caller,
              quota::take{5, whole_day / 24});
      const one_time_code::recipient_id recipient{person.slot, derive_ulid(name)};
      execute(recipient, gateway_caller,
              one_time_code::verify{.id = send_code(recipient), .hash = 7});
    }
  }

  /// One stays open, one is cancelled, and the reservation of the third expires.
  void leave_checkouts(const user_id& person) {
    const auto own_cart = open_cart(person);
    start(person, {bicycle}, own_cart);
    const auto cancelled = start(person, {bicycle}, own_cart);
    execute(cancelled, person, checkout::reserve{hold_for});
    execute(cancelled, person, checkout::cancel{});
    execute(start(person, {bicycle}), person, checkout::reserve{hold_for});
    execute(own_cart, person, cart::remove_item{static_cast<std::uint32_t>(day + 1)});
  }

  std::vector<user_id> people;
};

}  // namespace

TEST_CASE("after 400 days of visitors who buy nothing, the state is as large as after 100",
          "[retention]") {
  visited_market market;
  market.pass_days(100);
  const auto early = market.measure();
  market.pass_days(300);
  const auto late = market.measure();
  // The order of messages decides how many events share a row. One leaked row a day would add 300.
  CHECK(late.rows < early.rows + 150);
  // Versions and positions are stored in as few bytes as they need, so larger ones take more.
  CHECK(late.bytes <= early.bytes + early.bytes / 50);
  CHECK(market.violations() == "[]");
}

TEST_CASE("with retention times of 0, nothing is deleted", "[retention]") {
  simulated_node_options options;
  options.limits.retention = {};
  visited_market market{options};
  market.pass_days(2);
  market.skip_days(100);
  market.skip_days(100);
  CHECK(market.node.counters.rows_expired.load() == 0);
}

TEST_CASE_METHOD(retention_fixture, "a checkout is deleted only if it had no payment attempt",
                 "[retention]") {
  const auto open = start(buyer, {bicycle});
  const auto declined = start(buyer, {bicycle});
  const checkout::complete pay{"pm_card_visa", hold_for};
  REQUIRE_FALSE(send<checkout::command>(declined, buyer,
                                        checkout::complete{"pm_card_visa_chargeDeclined", hold_for},
                                        "pay")
                    ->ok());
  execute(declined, buyer, checkout::cancel{});
  const auto paid = start(buyer, {bicycle});
  execute(paid, buyer, pay);
  const auto expired = start(buyer, {bicycle});
  execute(expired, buyer, checkout::reserve{hold_for});
  skip_days(29);
  CHECK(exists(open));
  skip_days(2);
  CHECK_FALSE(exists(open));
  CHECK(exists(expired));  // its timer has changed it on day 29
  skip_days(400);
  skip_days(1);
  CHECK_FALSE(exists(expired));
  CHECK(exists(declined));
  CHECK(exists(paid));
  CHECK(orders(buyer) == 1);
  CHECK(node.rows_of(checkout::buyer_checkouts_index(buyer), buyer.slot).size() == 2);
  CHECK(send<checkout::command>(open, buyer, pay, "late")->problem().code == code::not_found);
  CHECK_FALSE(exists(open));
  CHECK(violations() == "[]");
}

TEST_CASE("a guest's cart stays while the guest's token can open it", "[retention]") {
  simulated_node_options options;
  options.limits.retention = {.guest_carts = whole_day};
  retention_fixture market{options};
  const auto abandoned = market.fill_guest_cart(1);
  const auto merged = market.fill_guest_cart(2);
  market.sign_in(market.buyer, {.merge = user::merge_guest_cart{merged, ten_euro.currency}});
  market.node.run();
  market.skip_days(29);
  CHECK(market.exists(merged));
  market.skip_days(1);
  CHECK(market.exists(abandoned));
  market.skip_days(2);
  CHECK_FALSE(market.exists(merged));
  CHECK_FALSE(market.exists(abandoned));
  // A late merge finds no items, and does not bring the cart back.
  market.sign_in(market.buyer, {.merge = user::merge_guest_cart{abandoned, ten_euro.currency}});
  market.node.run();
  CHECK_FALSE(market.exists(abandoned));
  CHECK(market.history_of(market.open_cart(market.buyer)).ends_with("merge_finished "));
}

TEST_CASE_METHOD(retention_fixture, "old sign-ins leave the history of an account, not its state",
                 "[retention]") {
  const auto session = sign_in(buyer);
  execute(buyer, buyer, user::open_seller{});
  sign_in(buyer);
  const auto swept = inspect(buyer)->version;
  skip_days(59);
  execute(buyer, gateway_caller, user::refresh{.session = session, .generation = 1});
  const auto before = *inspect(buyer);
  skip_days(2);
  const std::string kept = "registration_started registered session_opened seller_opened ";
  CHECK(history_of(buyer) == kept + "session_refreshed ");
  CHECK(inspect(buyer, {.as_of = swept - 1}).problem().code == code::events_deleted);
  CHECK(inspect(buyer, {.as_of = swept}).ok());
  CHECK(inspect(buyer, {.as_of = before.version})->state.text == before.state.text);

  skip_days(60);
  restart();
  CHECK(history_of(buyer) == kept);
  CHECK_FALSE(inspect(buyer)->more);
  CHECK(inspect(buyer)->state.text == before.state.text);
  execute(buyer, gateway_caller, user::refresh{.session = session, .generation = 2});
  CHECK(inspect(buyer)->events.back().version == before.version + 1);
  CHECK(violations() == "[]");
}

TEST_CASE_METHOD(retention_fixture, "a sign-up that loses its address to another one expires",
                 "[retention]") {
  const auto winner = sign_up("carol");
  const auto loser = user::id_for_signup("another key", "carol@example.org");
  const auto outcome = send<user::command>(
      loser, gateway_caller,
      user::sign_up{.profile = {.email = "carol@example.org", .display_name = "Carol Latecomer"},
                    .password_hash = "hash"},
      "late sign-up");
  REQUIRE(outcome);
  REQUIRE_FALSE(outcome->ok());
  CHECK(outcome->problem().code == code::already_exists);
  skip_days(59);
  REQUIRE(count_rows_with(node.state(), "Carol Latecomer") > 0);
  skip_days(2);
  CHECK(count_rows_with(node.state(), "Carol Latecomer") == 0);
  CHECK(exists(winner));
  CHECK(violations() == "[]");
}

TEST_CASE_METHOD(retention_fixture, "export and erasure cover the base of a shortened history",
                 "[retention]") {
  const std::uint64_t device = 0x4445'5649'4345'2121;  // "DEVICE!!"
  const auto session = sign_in(buyer, {.client = {.user_agent = "Netscape", .device = device}});
  skip_days(61);
  execute(buyer, buyer, user::end_session{session});
  const auto exported =
      node.rows_of(std::string{erasure::export_prefix} + to_text(buyer), buyer.slot);
  CHECK(exported.at(0).value.find("Netscape") != std::string::npos);
  REQUIRE(count_rows_with(node.state(), "DEVICE!!") > 0);
  send<deletion::command>(deletion::derive_id(buyer), operator_caller, deletion::erase_now{});
  skip_days(1);
  for (const auto* text : {"Netscape", "DEVICE!!", "bea@example.org"})
    CHECK(count_rows_with(node.state(), text) == 0);
  CHECK(violations() == "[]");
  skip_days(61);
  CHECK(history_of(buyer).find("session_ended") == std::string::npos);
  CHECK(violations() == "[]");
}

TEST_CASE_METHOD(retention_fixture, "a notification stays until it is read", "[retention]") {
  wish(buyer);
  for (int n = 0; n < 3; ++n) notify(buyer);
  const auto stored = [&] {
    return node.rows_of(inbox::notifications_index(buyer), buyer.slot).size();
  };
  execute(messaging::inbox_of(buyer), buyer, inbox::mark_read{1});
  skip_days(59);
  CHECK(stored() == 3);
  skip_days(2);
  CHECK(stored() == 2);
  CHECK(execute(messaging::inbox_of(buyer), buyer, inbox::mark_read{2}) ==
        packed(inbox::unread_view{1}));
  skip_days(1);
  CHECK(stored() == 1);
}

TEST_CASE("a feed keeps its numbers, and the events that the fan-out needs", "[retention]") {
  retention_fixture market{{.partitions = 1}};
  auto& node = market.node;
  const auto adjust_stock = [&](int times) {
    for (int n = 0; n < times; ++n)
      market.execute(market.bicycle, market.seller, listing::adjust_stock{{1}});
    node.run();
  };
  const auto stored_events = [&](const std::string& index) {
    return events_in_rows(feed_range(0, 0, 1000), node.rows_of(index, 0));
  };
  const std::string feed{feed_index};
  const auto log = account_events_index(market.seller);
  adjust_stock(200);  // no tick has run, so the fan-out has not started
  const auto last = stored_events(feed).back().seq;
  market.skip_days(91);
  REQUIRE(stored_events(log).size() == 204);

  market.skip_days(1);
  CHECK(stored_events(log).back().seq == 204);
  const auto oldest = stored_events(log).front().seq;
  CHECK(oldest > 1 + events_per_row_max);
  market.skip_days(1);
  CHECK(stored_events(feed).size() == 1);
  market.restart();
  adjust_stock(1);
  node.advance(milliseconds{1000});
  CHECK(stored_events(feed).back().seq == last + 1);
  CHECK(stored_events(log).back().seq == 205);
  CHECK(market.violations() == "[]");

  std::vector<feed_event> found;
  account_events_port{node}.perform(
      {}, packed(account_events_request{.account = market.seller, .after = 0, .limit = 1}),
      node.clock.steady_now() + whole_day,
      [&](const result<std::string>& answer) { read_event_row(*answer, 0, found); });
  node.run();
  CHECK(found.at(0).seq == oldest);
}

TEST_CASE_METHOD(retention_fixture, "an id that is used again repeats no outbox number",
                 "[retention]") {
  const one_time_code::recipient_id recipient{1, ulid{1}};
  const auto accept = mail.respond;
  const auto send_undelivered_code = [&] {
    mail.respond = [](const auto&, const auto&) { return problem{code::overloaded, ""}; };
    send_code(recipient);
    node.run();
    std::vector<std::uint64_t> numbers;
    node.state().scan({family::queue, keys::outbox_key(0, recipient, 0),
                       keys::outbox_key(0, recipient, UINT64_MAX)},
                      [&](std::string_view key, std::string_view) {
                        numbers.push_back(keys::parse_outbox(key).number);
                        return true;
                      });
    REQUIRE(numbers.size() == 1);
    return numbers.front();
  };
  const auto first = send_undelivered_code();
  skip_days(61);
  CHECK(exists(recipient));  // its delivery is still pending
  mail.respond = accept;
  skip_days(1);
  skip_days(1);
  REQUIRE_FALSE(exists(recipient));
  CHECK(send_undelivered_code() != first);
}

TEST_CASE("a sweep of long histories survives crashes and loses no command", "[retention]") {
  retention_fixture market{{.seed = GENERATE(1u, 2u, 3u), .partitions = 1}};
  auto& node = market.node;
  const auto guest_cart = market.fill_guest_cart(1);
  const user_id guest{guest_cart.slot, guest_cart.unique};
  const auto session = market.sign_in(market.buyer);
  std::uint64_t generation = 1;
  const auto refresh = [&] {
    const user::refresh command{.session = session, .generation = generation++};
    REQUIRE(market.send<user::command>(market.buyer, gateway_caller, command)->ok());
  };
  for (int n = 0; n < 5000; ++n) {  // more than two steps for each entity
    refresh();
    market.send<cart::command>(guest_cart, guest, cart::set_quantity{1, 2 - n % 2});
  }
  market.skip_days(30);
  node.clock.at = node.clock.at + 31 * whole_day;
  for (int round = 0; round < 40; ++round) {
    node.reads_stalled = true;  // so that the step overlaps with the commands below
    node.advance(milliseconds{100});
    node.reads_stalled = false;
    for (auto steps = node.entropy.next() % 8; steps > 0; --steps) node.step();
    refresh();
    if (round % 3 != 1) continue;
    market.restart();
    node.clock.at = node.clock.at + std::chrono::minutes{10};
    REQUIRE(market.violations() == "[]");
  }
  market.day = 62;
  market.skip_days(1);
  CHECK_FALSE(market.exists(guest_cart));
  const auto account = *market.inspect(market.buyer);
  CHECK(account.version == 4 + 5000 + 40);
  CHECK(account.events.size() == 3 + 40);
  CHECK(market.violations() == "[]");
}

}  // namespace resalehub::testing
