#include "actors/accounts/user/user.hpp"

#include "actors/accounts/deletion.hpp"
#include "actors/accounts/departure_commands.hpp"
#include "actors/accounts/email_claim.hpp"
#include "actors/accounts/payout_hold.hpp"
#include "actors/market/market.hpp"
#include "actors/ports/messaging.hpp"
#include "tests/support/every_entity.hpp"
#include "tests/support/transitions.hpp"

namespace resalehub::user {

using namespace given_words;
DECLARE_RULES()

namespace {

using given_user = given<state, command, event, query>;

const std::string mail = "ann@example.org";
const auto ann = nth<user_id>(1);
const auto bob = nth<user_id>(2);
const auto ann_cart = nth<cart_id>(1);
const auto purchase = nth<checkout_id>(1);
const address home{.name = "Ann Lee",
                   .line1 = "Harbour Street 5",
                   .postal_code = "20095",
                   .city = "Hamburg",
                   .country = "DE"};

registration_started registration(const std::string& tag) {
  return {.id = ann,
          .profile = {.email = mail, .display_name = "Ann"},
          .password_hash = "hash",
          .waiting = {.request = nth_request(1), .by = {}, .tag = tag}};
}
const auto begun = registration("claim/0");

const set_identifier new_phone{.session = 1, .which = identifier::phone, .value = "+4915112345678"};
const auto phone_claim = email_claim::derive_id(new_phone.value, {});
const receive_answer accepted{.tag = "claim/0", .value = {}};
const receive_answer refused{
    .tag = "claim/0", .value = {}, .refused = problem{code::already_exists, "no"}};

given_user with(std::vector<event> history) { return {ann, history}; }
given_user absent() { return with({}); }
given_user registering() { return with({begun}); }
given_user active() { return with({begun, registered{noon}, session_opened{1, noon}}); }
given_user selling() {
  return with({begun, registered{noon}, session_opened{1, noon}, seller_opened{}});
}
given_user with_cart() {
  return with({begun, registered{noon}, session_opened{1, noon}, cart_opened{ann_cart}});
}
declaration_body as_business() {
  business_details business{.address = home, .email = "shop@example.org", .vat_number = "DE123"};
  business.address.phone = "+49 40 123";
  return {seller_kind::business, business};
}
sign_up of_ann() { return {.profile = begun.profile, .password_hash = "hash"}; }

const instant long_ago = noon - std::chrono::days{900};
const receive_answer adoption_accepted{.tag = "adopt/0", .value = {}};
old_account old_ann(const std::string& hash) {
  return {.profile = begun.profile,
          .password_hash = hash,
          .created_at = long_ago,
          .is_seller = true};
}
given_user imported(const adopt& c) {
  return absent().after(operator_caller, c).after(ann, adoption_accepted);
}

}  // namespace

TEST_CASE("an invalid account is refused") {
  SECTION("a signed-in user") { absent().when(bob, of_ann()).refused(code::not_found); }
  SECTION("an active account") {
    active().when(gateway_caller, of_ann()).refused(code::already_exists);
  }
  SECTION("another request during the registration") {
    registering()
        .with_request_id(nth_request(2))
        .when(gateway_caller, of_ann())
        .refused(code::idempotency_in_progress);
  }
}

TEST_CASE("sign-up with a taken e-mail address is refused and can be retried") {
  const auto d = registering().when(ann, refused);
  d.then(registration_refused{}).completes_deferred(nth_request(1), code::already_exists);
  with({begun, registration_refused{}})
      .when(gateway_caller, of_ann())
      .then(registration("claim/2"));
}

TEST_CASE("the response to an earlier e-mail claim is ignored") {
  with({begun, registration_refused{}, registration("claim/2")}).when(ann, refused).then();
}

TEST_CASE("a password reset defeats the requests that are running", "[sign_in]") {
  auto reset = active().after(ann, new_phone).after(gateway_caller, reset_password{mail, "new"});
  reset.when(gateway_caller, open_session{}).refused(code::unauthenticated);
  reset.when(gateway_caller, rehash_password{0, "old"}).then();
  reset.when(ann, add_passkey{.session = 1}).refused(code::session_revoked);
  const auto answered = reset.when(ann, receive_answer{.tag = to_text(phone_claim)});
  answered.then(claim_answered{}).completes_deferred(nth_request(1), code::session_revoked);
  CHECK(answered.effects<send>().at(0).command ==
        packed_as<email_claim::command>(email_claim::release{reset.state().version}));
}

TEST_CASE("an unknown or ended session is refused") {
  SECTION("an unknown session") {
    active().when(gateway_caller, refresh{2, 1}).refused(code::session_revoked);
  }
  SECTION("a generation that was never issued") {
    active().when(gateway_caller, refresh{1, 2}).refused(code::session_revoked);
  }
  SECTION("a refresh token that was exchanged earlier") {
    auto g = active().after(gateway_caller, refresh{1, 1});
    g.at(noon + refresh_repeat_time);
    g.when(gateway_caller, refresh{1, 1})
        .then(session_revoked{1})
        .is_deferred()
        .completes_deferred(nth_request(1), code::session_revoked);
    g.after(gateway_caller, refresh{1, 1})
        .when(gateway_caller, refresh{1, 2})
        .refused(code::session_revoked);
  }
  SECTION("an ended session") {
    active()
        .after(gateway_caller, end_session{1})
        .when(gateway_caller, refresh{1, 1})
        .refused(code::session_revoked);
  }
  SECTION("a ticket of an ended session") {
    active()
        .after(gateway_caller, end_session{1})
        .when(gateway_caller, use_ticket{1})
        .refused(code::session_revoked);
  }
}

TEST_CASE("another user's account is not found") {
  for (const auto& c :
       std::vector<command>{open_session{}, refresh{1, 1}, end_session{1}, use_ticket{1},
                            open_seller{}, open_cart{}, close_cart{ann_cart}, edit{},
                            change_password{}, save_address{"home", home}, remove_address{"home"}})
    active().when(bob, c).refused(code::not_found);
  for (const auto& q : std::vector<query>{read{}, read_credentials{}, read_session{1},
                                          read_seller_status{}, list_sessions{1}, list_addresses{}})
    CHECK(active().ask(bob, q).problem().code == code::not_found);
}

TEST_CASE("an account is created when its e-mail address is claimed") {
  const auto start = absent().when(gateway_caller, of_ann()).then(begun).is_deferred();
  const auto sends = start.effects<send>();
  REQUIRE(sends.size() == 1);
  CHECK(sends[0].to == email_claim::derive_id(mail, {}));
  CHECK(sends[0].tag == "claim/0");
  registering().when(gateway_caller, of_ann()).then().is_deferred();

  const auto d = registering().when(ann, accepted);
  d.then(registered{noon}, session_opened{1, noon}).completes_deferred(nth_request(1));
  const auto& reply = d.made().deferred_replies.at(0);
  CHECK(reply.created);
  session_grant grant{};
  grant = std::any_cast<session_grant>(std::get<reply_value>(reply.content).value);
  CHECK(grant.user_id == ann);
  CHECK(grant.session == 1);
  CHECK(grant.generation == 1);
  CHECK(to_json(grant.user.value()) == active().view_for(ann));
  active().when(ann, accepted).then();
}

TEST_CASE("every refresh issues a new refresh token") {
  const auto d = active().when(gateway_caller, refresh{1, 1}).then(session_refreshed{1, noon});
  CHECK(d.reply_as<session_grant>().generation == 2);
  active()
      .after(gateway_caller, refresh{1, 1})
      .when(gateway_caller, refresh{1, 2})
      .then(session_refreshed{1, noon});
}

TEST_CASE("a refresh token that is used again at once gives the same grant") {
  auto g = active();
  const auto first = g.when(gateway_caller, refresh{1, 1}).reply_as<session_grant>();
  g.after(gateway_caller, refresh{1, 1}).at(noon + refresh_repeat_time - milliseconds{1});
  CHECK((g.when(gateway_caller, refresh{1, 1}).then().reply_as<session_grant>() == first));
}

TEST_CASE("a refresh can be repeated with its key until the new token is used") {
  const refresh keyed{.session = 1, .generation = 1, .key_hash = 7};
  auto g = active();
  const auto first = g.when(gateway_caller, keyed)
                         .then(session_refreshed{.session = 1, .at = noon, .key_hash = 7})
                         .reply_as<session_grant>();
  g.after(gateway_caller, keyed);
  const auto later = noon + std::chrono::days{9};

  SECTION("the same key gets the same grant") {
    g.at(later);
    CHECK((g.when(gateway_caller, keyed).then().reply_as<session_grant>() == first));
  }
  SECTION("another key gets the same grant only at once, and does not replace the first key") {
    const refresh other{.session = 1, .generation = 1, .key_hash = 8};
    CHECK((g.when(gateway_caller, other).then().reply_as<session_grant>() == first));
    g.after(gateway_caller, other).at(noon + refresh_repeat_time);
    g.when(gateway_caller, other).then(session_revoked{1});
    g.when(gateway_caller, keyed).then();
  }
  SECTION("a late repetition without a key ends the session") {
    g.at(noon + refresh_repeat_time);
    g.when(gateway_caller, refresh{1, 1}).then(session_revoked{1});
  }
  SECTION("the old token ends the session once the new one was used, even with the same key") {
    g.after(gateway_caller, refresh{.session = 1, .generation = 2, .key_hash = 7});
    g.when(gateway_caller, keyed).then(session_revoked{1});
  }
  SECTION("a key does not cover the next refresh") {
    g.after(gateway_caller, refresh{1, 2}).at(later);
    g.when(gateway_caller, refresh{.session = 1, .generation = 2, .key_hash = 7})
        .then(session_revoked{1});
  }
}

TEST_CASE("an account remembers the devices on which its person signed in") {
  const auto knows = [](const given_user& g, std::uint64_t device) {
    credentials found;
    REQUIRE(unpack(g.ask(gateway_caller, read_credentials{device})->bytes, found));
    return found.is_known_device;
  };
  auto g = active();
  CHECK_FALSE(knows(g, 0));
  g.after(gateway_caller, open_session{{.user_agent = "a", .device = 7}});
  CHECK(knows(g, 7));
  g.after(gateway_caller, refresh{.session = 2, .generation = 1, .device = 8});
  CHECK(knows(g, 8));
  for (std::uint64_t device = 100; device < 100 + devices_max; ++device)
    g.after(gateway_caller, open_session{{.user_agent = "a", .device = device}});
  CHECK_FALSE(knows(g, 7));
  CHECK(knows(g, 100));
}

TEST_CASE("a new password ends all other sessions") {
  auto g = active().after(gateway_caller, open_session{}).after(gateway_caller, open_session{});
  const change_password change{.checked_hash = "hash", .password_hash = "new", .session = 2};
  const auto d = g.when(ann, change).then(password_changed{"new", 2});
  CHECK((d.reply_as<ended_sessions>() == ended_sessions{{1, 3}}));
  CHECK(d.state().sessions.size() == 1);
  g.after(ann, change).when(ann, change).refused(code::validation_failed);
}

TEST_CASE("a new password ends what another session has set up", "[sign_in]") {
  const auto laptop = nth<passkey_id>(1);
  const api_key own{.name = "Stock", .scopes = {"listings:read"}, .created_at = noon};
  auto for_support = own;
  for_support.support = staff_session{bob, 1};
  const auto g =
      with({begun, registered{noon}, session_opened{1, noon, {"owner", 7}},
            session_opened{2, noon, {"intruder", 8}}, seller_opened{},
            passkey_added{{{laptop, "Laptop", noon}, "id", "key", 1}}, key_saved{3, own, true},
            key_saved{4, for_support, true}, identifier_changed{identifier::phone, new_phone.value},
            identifier_changed{identifier::provider, "identity"}});
  const milliseconds hold{5000};
  const auto d = g.when(ann, change_password{"hash", "new", 1, 7, hold});
  d.then(password_changed{"new", 1, 7}, passkey_removed{laptop}, key_revoked{3},
         identifier_changed{identifier::phone, {}}, identifier_changed{identifier::provider, {}});
  CHECK(d.state().devices == std::vector<std::uint64_t>{7});
  std::map<entity_id, std::string> sent;
  for (const auto& one : d.effects<send>()) sent.emplace(one.to, one.command);
  const auto release = packed_as<email_claim::command>(email_claim::release{g.state().version});
  CHECK(sent[phone_claim] == release);
  CHECK(sent[email_claim::derive_id("identity", {})] == release);
  CHECK(sent[deletion::derive_id(ann)] == packed_as<deletion::command>(deletion::cancel{}));
  CHECK(sent[balance_id(ann.slot, ann.unique)] ==
        packed_as<std::variant<balance::hold>>(balance::hold{noon + hold}));
  std::variant<messaging::update_contact> contact;
  REQUIRE(unpack(sent[messaging::inbox_of(ann)], contact));
  CHECK(std::get<0>(contact).phone.empty());
}

TEST_CASE("a person changes their name, their language and their addresses") {
  const edit_body german{.display_name = "Ann", .locale = "de"};
  active().when(ann, edit{german}).then(edited{{.locale = "de"}});
  active().after(ann, edit{german}).when(ann, edit{german}).then();
  for (const auto* wrong : {"-de", "de-", "d e", "de--at", "abcdefghi"})
    active().when(ann, edit{{.locale = wrong}}).refused(code::validation_failed);

  auto g = active();
  g.when(ann, save_address{"home", home}).then(address_saved{"home", home});
  g.after(ann, save_address{"home", home}).when(ann, save_address{"home", home}).then();
  auto nowhere = home;
  nowhere.country = "de";
  g.when(ann, save_address{"home", nowhere}).refused(code::validation_failed);
  for (std::size_t i = 1; i < addresses_max; ++i)
    g.after(ann, save_address{"a" + std::to_string(i), home});
  g.when(ann, save_address{"other", home}).refused(code::limit_exceeded);
  g.when(ann, remove_address{"other"}).refused(code::not_found);
  g.when(ann, remove_address{"home"}).then(address_removed{"home"});
}

TEST_CASE("a new time zone reaches the inbox") {
  const edit paris{{.time_zone = "Europe/Paris"}};
  const auto changed = active().when(ann, paris).then(edited{paris.body});
  CHECK(changed.state().profile.time_zone == paris.body.time_zone);
  std::variant<messaging::update_contact> contact;
  REQUIRE(unpack(changed.effects<send>().at(0).command, contact));
  CHECK(std::get<0>(contact).time_zone == "Europe/Paris");
  active().after(ann, paris).when(ann, paris).then();
}

TEST_CASE("an address needs a postal code only in a country that uses them") {
  address abroad{.name = "Ann Lee",
                 .line1 = "1 Nathan Road",
                 .postal_code = "",
                 .city = "Tsim Sha Tsui",
                 .country = "HK",
                 .region = "Kowloon"};
  active().when(ann, save_address{"work", abroad}).then(address_saved{"work", abroad});
  for (const auto* country : {"AD", "DE", "US", "ZA"}) {
    abroad.country = country;
    CHECK(check_address(abroad, "/address").value().errors.at(0).pointer == "/address/postal_code");
  }
}

TEST_CASE("a postal code must have the form of its country, however it is typed") {
  using rows = std::vector<std::pair<const char*, const char*>>;
  const auto is_accepted = [](const char* country, const char* code) {
    return !check_address(
        {.name = "A", .line1 = "B", .postal_code = code, .city = "C", .country = country}, "");
  };
  for (const auto& [country, code] : rows{{"DE", "04229"},
                                          {"DE", "D-04229"},
                                          {"FI", "FIN-00550"},
                                          {"LV", "LV-1073"},
                                          {"LV", "1073"},
                                          {"AD", "AD100"},
                                          {"NL", "1234ab"},
                                          {"GB", "ec1y 8sy"},
                                          {"GB", "M2 5BQ"},
                                          {"GB", "W1A 1AA"},
                                          {"CA", "H3Z 2Y7"},
                                          {"US", "22162-1010"},
                                          {"PL", "00-950"},
                                          {"SE", "114 55"},
                                          {"JP", "〒１５４－００２３"},
                                          {"IE", "Dublin 2"},
                                          {"HK", "-"}}) {
    INFO(country << ' ' << code);
    CHECK(is_accepted(country, code));
  }
  for (const auto& [country, code] : rows{{"IS", "x"},
                                          {"DE", "4229"},
                                          {"DE", "Leipzig"},
                                          {"AT", "04229"},
                                          {"NL", "1234"},
                                          {"GB", "12345"},
                                          {"US", "9501"},
                                          {"FR", "1 75001"},
                                          {"DE", "-"}}) {
    INFO(country << ' ' << code);
    CHECK_FALSE(is_accepted(country, code));
  }
}

TEST_CASE("everybody may know a person's name and whether they sell") {
  CHECK(json_of_any_format<public_profile>(selling().ask(bob, read_public_profile{})->bytes).text ==
        R"({"id":")" + to_text(ann) +
            R"(","display_name":"Ann","created_at":"2026-01-01T12:00:00.000Z","seller":true,)"
            R"("avatar":null,"verification":{"email_verified":false,"phone_verified":false},)"
            R"("rating":null,"buyer_rating":null,"seller_declaration":null,)"
            R"("is_newcomer":true,"is_staff":false})");
  CHECK_FALSE(registering().ask(bob, read_public_profile{}).ok());
}

TEST_CASE("issuing a WebSocket ticket changes no account state") {
  active().when(gateway_caller, use_ticket{1}).then();
}

TEST_CASE("the oldest session is removed when there are too many") {
  auto g = active();
  for (std::size_t i = 0; i < sessions_max; ++i) g.after(gateway_caller, open_session{});
  CHECK(g.state().sessions.size() == sessions_max);
  g.when(gateway_caller, refresh{1, 1}).refused(code::session_revoked);
  g.when(gateway_caller, refresh{2, 1}).then(session_refreshed{2, noon});
}

TEST_CASE("opening an open seller account changes nothing") {
  active().when(ann, open_seller{}).then(seller_opened{});
  selling().when(ann, open_seller{}).then();
  const auto first = active().when(ann, open_cart{}).then_a<cart_opened>();
  CHECK(first.reply_as<open_cart_response>().created);
  CHECK(first.reply_as<open_cart_response>().cart_id.slot == ann.slot);
  const auto second = with_cart().when(ann, open_cart{}).then();
  CHECK((second.reply_as<open_cart_response>() == open_cart_response{ann_cart, false}));
}

TEST_CASE("closing a cart has an effect only on the user's current cart") {
  with_cart().when(purchase, close_cart{ann_cart}).then(cart_closed{});
  with_cart().when(purchase, close_cart{nth<cart_id>(2)}).then();
  active().when(purchase, close_cart{ann_cart}).then();
}

TEST_CASE("the view of an account contains no secrets") {
  CHECK(selling().view_for(ann) ==
        R"({"id":")" + to_text(ann) +
            R"(","email":"ann@example.org","display_name":"Ann","locale":null,"time_zone":null,)"
            R"("capabilities":["buyer","seller"],)"
            R"("status":"active","created_at":"2026-01-01T12:00:00.000Z","version":4,)"
            R"("allowed_actions":[],"avatar":null,)"
            R"("verification":{"email_verified":false,"phone_verified":false},"roles":[],)"
            R"("standing":"good","standing_reason":null,"display_name_status":"approved"})");
  CHECK(active().view_for(ann).find("hash") == std::string::npos);
  credentials found;
  REQUIRE(unpack(active().ask(gateway_caller, read_credentials{})->bytes, found));
  CHECK(found.password_hash == "hash");
}

TEST_CASE("a user takes every transition of its table and no other") {
  const auto commands = [](const state&) -> std::vector<tried_command<command>> {
    return {
        {role::anyone, gateway_caller, of_ann()},
        {role::system, ann, accepted},
        {role::system, ann, receive_answer{accepted.tag, {}, problem{code::already_exists, ""}}},
        {role::staff, operator_caller, adopt{old_ann("hash")}},
        {role::staff, operator_caller, adopt_deleted{}},
        {role::system, ann, adoption_accepted},
        {role::saga, ann, erase_person{ann}},
        {role::owner, ann, open_seller{}}};
  };
  // The exceptions get not_found, because the caller cannot see the entity then.
  check_transitions<given_user>({absent()}, commands,
                                {"registering open_seller", "anonymized open_seller"});
}

TEST_CASE("every command in every phase of an account is accepted or refused by name") {
  CHECK(matrix<given_user, command>(
            {{"absent", absent()}, {"registering", registering()}, {"active", active()}},
            {{gateway_caller, of_ann()},
             {ann, accepted},
             {gateway_caller, open_session{}},
             {gateway_caller, refresh{1, 1}},
             {gateway_caller, end_session{1}},
             {gateway_caller, use_ticket{1}},
             {ann, open_seller{}},
             {ann, open_cart{}},
             {purchase, close_cart{ann_cart}},
             {ann, edit{{.locale = "de"}}},
             {ann, change_password{"hash", "new", 1}},
             {ann, save_address{"home", home}},
             {ann, remove_address{"home"}}}) ==
        "sign_up: ok - already_exists\n"
        "receive_answer: - ok -\n"
        "open_session: not_found not_found ok\n"
        "refresh: not_found not_found ok\n"
        "end_session: not_found not_found ok\n"
        "use_ticket: not_found not_found -\n"
        "open_seller: not_found not_found ok\n"
        "open_cart: not_found not_found ok\n"
        "close_cart: not_found not_found -\n"
        "edit: not_found not_found ok\n"
        "change_password: not_found not_found ok\n"
        "save_address: not_found not_found ok\n"
        "remove_address: not_found not_found not_found\n");
}

TEST_CASE("any accepted sequence keeps sessions bounded and the seller account open") {
  const auto draw = [](std::mt19937_64& random, const state& s) -> std::pair<entity_id, command> {
    const auto session = s.sessions_started - random() % 4;
    switch (random() % 8) {
      case 0: return {gateway_caller, of_ann()};
      case 1: return {ann, receive_answer{.tag = s.waiting.tag, .value = {}}};
      case 2:
      case 3: return {gateway_caller, open_session{}};
      case 4: return {gateway_caller, refresh{session, 1 + random() % 3}};
      case 5: return {gateway_caller, end_session{session}};
      case 6: return {ann, open_cart{}};
      default: return {purchase, close_cart{s.cart.value_or(ann_cart)}};
    }
  };
  std::size_t accepted = 0;
  for (std::uint64_t seed = 1; seed <= 50; ++seed)
    accepted += walk(absent(), seed, draw, [](const state& s) {
      REQUIRE(s.sessions.size() <= sessions_max);
      for (const auto& [number, one] : s.sessions) REQUIRE(number <= s.sessions_started);
      REQUIRE((s.phase == phase::registering) == !s.waiting.tag.empty());
    });
  CHECK(accepted > 2000);
}

TEST_CASE("a business needs its details, and each declaration keeps them for its orders") {
  auto one = selling();
  auto wrong = as_business();
  SECTION("no details") { wrong.business.reset(); }
  SECTION("details of a private seller") { wrong.kind = seller_kind::private_; }
  SECTION("no phone") { wrong.business->address.phone.reset(); }
  SECTION("no e-mail address") { wrong.business->email = "shop"; }
  one.when(ann, declare_kind{wrong}).refused(code::validation_failed);
  one.when(bob, declare_kind{as_business()}).refused(code::not_found);
  CHECK(one.when(ann, declare_kind{as_business()}).effects<store_row>().at(0).index ==
        declarations_index(ann));
  one.after(ann, declare_kind{as_business()});
  CHECK(one.when(ann, declare_kind{as_business()}).made().events.empty());
  const auto changed = one.when(ann, declare_kind{{seller_kind::private_}});
  CHECK(changed.state().declaration->number == 2);
  CHECK(changed.made().effects.empty());
}

TEST_CASE("an invoice names the business, else a saved address, else the display name") {
  auto one = active();
  const auto named = [&] {
    return one.when(nth<invoice_series_id>(1), name_customer{}).reply_as<customer>();
  };
  CHECK(named() == customer{.name = "Ann"});
  one.after(ann, save_address{"home", home});
  CHECK(named() == customer{"Ann Lee", "Harbour Street 5\n20095 Hamburg", "DE"});
  one.after(ann, declare_kind{as_business()});
  CHECK(named().vat_number == "DE123");
}

TEST_CASE("an adopted account starts when it has its address, with its old date and version") {
  const adopt c{.account = old_ann("hash"), .version = 9};
  absent().when(gateway_caller, c).refused(code::not_found);
  auto waiting = absent().after(operator_caller, c);
  waiting.when(operator_caller, c).then().is_deferred();
  waiting.when(gateway_caller, open_session{}).refused(code::not_found);
  waiting.with_request_id(nth_request(2)).when(operator_caller, c).refused(code::overloaded);
  waiting.when(ann, receive_answer{adoption_accepted.tag, {}, refused.refused})
      .then(registration_refused{})
      .completes_deferred(nth_request(1), code::already_exists);

  const auto done = waiting.when(ann, adoption_accepted);
  done.then(adoption_completed{}).completes_deferred(nth_request(1));
  CHECK(done.state().created_at == long_ago);
  CHECK(done.state().version == 9);
  CHECK(done.state().sessions.empty());
  CHECK(done.effects<send>().size() == 2);  // to the claim and the inbox
  CHECK(imported({old_ann("hash")}).state().version == 2);
}

TEST_CASE("a second adoption neither overwrites nor resurrects an account") {
  const adopt c{old_ann("hash")};
  auto erased = imported(c).after(ann, erase_person{ann});
  auto joined = absent().after(operator_caller, adopt_into{bob});
  for (const auto& one : {imported(c), erased, joined}) {
    CHECK_FALSE(one.when(operator_caller, c).then().made().reply.created);
    one.when(operator_caller, adopt_deleted{}).then();
    one.when(operator_caller, adopt_into{bob}).then();
  }
  erased.when(operator_caller, adopt_seller{}).then();
  erased.when(ann_cart, adopt_cart{ann_cart}).then();
  with_cart().when(nth<cart_id>(2), adopt_cart{nth<cart_id>(2)}).then();
  active().when(ann_cart, adopt_cart{ann_cart}).then(cart_opened{ann_cart});
  active().when(operator_caller, adopt_seller{}).then(seller_adopted{});
  adoption_status found;
  REQUIRE(unpack(joined.ask(operator_caller, read_adoption{})->bytes, found));
  CHECK(found.merged_into == bob);
  CHECK_FALSE(joined.ask(bob, read_adoption{}).ok());
}

TEST_CASE("an account that is adopted as banned cannot sign in, and tells its other entities") {
  adopt c{old_ann("hash")};
  c.account.standing = account_standing::banned;
  imported(c).when(gateway_caller, open_session{}).refused(code::account_suspended);
  const auto sent = absent().after(operator_caller, c).when(ann, adoption_accepted).effects<send>();
  const auto notice = packed_as<std::variant<standing_notice>>(standing_notice{ann, 1, true});
  CHECK(std::ranges::count(sent, notice, &send::command) == 4);
}

TEST_CASE("the first password of an imported account is no reset", "[sign_in]") {
  const reset_password first{mail, "new", std::chrono::hours{24}};
  auto one = imported({old_ann("")});
  CHECK(one.when(gateway_caller, first)
            .then(first_password_set{"new"}, email_verified{})
            .made()
            .effects.empty());
  one.after(gateway_caller, first).when(gateway_caller, first).then(password_reset{"new"});
  imported({old_ann("hash")})
      .when(gateway_caller, first)
      .then(password_reset{"new"}, email_verified{});
}

TEST_CASE("the renewal of an old hash ends nothing, and loses to a new password", "[sign_in]") {
  auto one = imported({old_ann("old")}).after(gateway_caller, open_session{});
  const rehash_password renewal{0, "renewed"};
  const auto renewed = one.when(gateway_caller, renewal);
  CHECK(renewed.then(password_rehashed{"renewed"}).made().effects.empty());
  CHECK(renewed.state().sessions.size() == 1);
  one.after(ann, change_password{.checked_hash = "old", .password_hash = "new", .session = 1});
  one.when(gateway_caller, renewal).then();
}

namespace {

given_user staff_with_app() {
  return with({begun, registered{noon}, session_opened{1, noon},
               roles_set{{staff_role::administrator}}, app_added{7, 100}});
}
prove_app_code app_try(app_code entered) {
  return {.session = 1, .app_seed = 7, .entered = entered};
}

}  // namespace

TEST_CASE("no code of an authenticator app works twice", "[sign_in]") {
  auto one = staff_with_app();
  one.when(ann, app_try({.step = 100})).then(app_code_refused{noon});
  one.when(bob, app_try({.step = 101})).refused(code::not_found);
  one.when(ann, add_app{1, 7, 101}).refused(code::already_exists);
  for (const auto& entered : {app_code{.step = 101}, app_code{.recovery_code = 3}}) {
    one.when(ann, app_try(entered)).then(app_code_used{entered}, factor_proved{1, noon});
    one.after(ann, app_try(entered))
        .when(ann, app_try(entered))
        .then(app_code_refused{noon})
        .completes_deferred(nth_request(1), code::invalid_otp);
  }
}

TEST_CASE("the wait after wrong codes of an app doubles, also for the right code", "[sign_in]") {
  using std::chrono::minutes;
  auto one = staff_with_app();
  const auto right = app_try({.step = 101});
  for (std::uint32_t n = 0; n < app_failures_without_wait; ++n) one.after(ann, app_try({}));
  one.when(ann, right).refused(code::otp_locked);
  one.at(noon + minutes{1}).after(ann, app_try({}));
  one.at(noon + minutes{2}).when(ann, right).refused(code::otp_locked);
  one.at(noon + minutes{3}).after(ann, right);
  CHECK(one.state().sign_in.app->failures == 0);
}

TEST_CASE("a new password keeps a second factor only for staff who need it", "[sign_in]") {
  reset_password reset{.email = mail, .password_hash = "new"};
  change_password change{.checked_hash = "hash", .password_hash = "new", .session = 1};
  const auto keeps_app = [&](const given_user& one) {
    const bool is_kept = one.when(gateway_caller, reset).state().sign_in.app.has_value();
    CHECK(one.when(ann, change).state().sign_in.app.has_value() == is_kept);
    return is_kept;
  };
  CHECK_FALSE(keeps_app(staff_with_app()));
  reset.keeps_staff_factors = true;
  change.keeps_staff_factors = true;
  CHECK(keeps_app(staff_with_app()));
  CHECK_FALSE(keeps_app(staff_with_app().after(operator_caller, set_roles{})));
}

TEST_CASE("a reset of the second factor ends all sessions, and its link works once", "[sign_in]") {
  active().when(operator_caller, reset_factors{5}).refused(code::invalid_transition);
  auto one = staff_with_app().after(operator_caller, reset_factors{5});
  CHECK(one.state().sessions.empty());
  CHECK_FALSE(has_second_factor(one.state().sign_in));
  one.after(gateway_caller, open_session{}).after(gateway_caller, open_session{});
  one.when(gateway_caller, allow_enrolment{2, 6}).refused(code::gone);
  one.after(gateway_caller, allow_enrolment{2, 5});
  one.when(gateway_caller, allow_enrolment{2, 5}).then();
  one.when(gateway_caller, allow_enrolment{3, 5}).refused(code::gone);
}

TEST_CASE("when the safeguards begin, only staff without a factor get a link", "[sign_in]") {
  const auto sender = nth<market::market_id>(1);
  const alert began{.topic = alert_topic::safeguards_began, .subject = sender, .deadline = {}};
  auto due = began;
  due.topic = alert_topic::second_factor_due;
  const auto as = [](given_user one, staff_role role) {
    return one.after(operator_caller, set_roles{{role}});
  };
  active().when(sender, began).then();
  as(staff_with_app(), staff_role::support).when(sender, began).then();
  as(staff_with_app(), staff_role::administrator).when(sender, began).then(alerted{began});
  as(active(), staff_role::administrator)
      .when(sender, began)
      .then(alerted{began}, enrolment_offered{}, alerted{due});

  auto agent = as(active(), staff_role::support);
  const allow_enrolment by_mail{1, mailed_enrolment_link};
  agent.when(gateway_caller, by_mail).refused(code::gone);
  agent.when(sender, began).then(enrolment_offered{}, alerted{due});
  agent.after(sender, began).when(gateway_caller, by_mail).then(enrolment_allowed{1, noon});
}

TEST_CASE("invitations to the staff are limited, work once, and end with a reset factor") {
  active().when(staff_caller, invite_staff{"0", staff_role::support}).refused(code::forbidden);
  auto owner = active().after(operator_caller, set_roles{{staff_role::administrator}});
  for (std::size_t n = 0; n < staff_invitations_max; ++n)
    owner.after(staff_caller, invite_staff{std::to_string(n), staff_role::support});
  owner.when(staff_caller, invite_staff{"more", staff_role::support}).refused(code::limit_exceeded);
  owner.after(gateway_caller, end_invitation{"0"});
  owner.when(gateway_caller, end_invitation{"0"}).refused(code::not_found);
  owner.after(operator_caller, reset_factors{5});
  owner.when(gateway_caller, end_invitation{"1"}).refused(code::not_found);
}

TEST_CASE("the inviter delivers the role, and replies when the invited account has answered") {
  auto owner = active().after(operator_caller, set_roles{{staff_role::administrator}});
  owner.after(staff_caller, invite_staff{"0", staff_role::support});
  const redeem_invitation use{"0", bob, 3};
  const auto deliveries = owner.when(gateway_caller, use).is_deferred().effects<send>();
  REQUIRE(deliveries.size() == 1);
  CHECK(deliveries[0].command == pack_command(take_role{staff_role::support, 3}));
  owner.after(gateway_caller, use);
  owner.when(gateway_caller, use).refused(code::not_found);
  const auto answered = owner.when(ann, receive_answer{.tag = deliveries[0].tag, .value = {}});
  CHECK(answered.made().deferred_replies.at(0).request.bytes == nth_request(1).bytes);
}

TEST_CASE("a delivered role needs no live session, and replaces no other role") {
  const take_role grant{staff_role::support, 1};
  active().when(ann, grant).refused(code::not_found);
  active().when(bob, grant).then_a<enrolment_allowed, roles_set>();
  active().when(bob, take_role{staff_role::support, 9}).then_a<roles_set>();
  active().after(bob, grant).when(bob, grant).then();
  active()
      .after(bob, grant)
      .when(bob, take_role{staff_role::moderator, 1})
      .refused(code::already_exists);
}

TEST_CASE("a case ends only a suspension that it alone has caused") {
  const entity_id first = nth<moderation::case_id>(1);
  const entity_id second = nth<moderation::case_id>(2);
  const set_standing suspend{account_standing::suspended, restriction_reason::spam};
  const auto after_appeal = [&](given_user one) {
    one.after(first, set_standing{account_standing::good});
    return one.state().access.privileges.standing;
  };
  CHECK(after_appeal(active().after(first, suspend)) == account_standing::good);
  for (const entity_id& other : {second, entity_id{staff_caller}}) {
    CHECK(after_appeal(active().after(other, suspend)) == account_standing::suspended);
    CHECK(after_appeal(active().after(other, suspend).after(first, suspend)) ==
          account_standing::suspended);
    CHECK(after_appeal(active().after(first, suspend).after(other, suspend)) ==
          account_standing::suspended);
  }
  CHECK(after_appeal(active()
                         .after(first, suspend)
                         .after(staff_caller, set_standing{account_standing::banned})) ==
        account_standing::banned);
}

TEST_CASE("the account of a removed member reports to its departure") {
  const auto d = active().when(staff_caller, decide_membership{membership_status::removed});
  CHECK(std::ranges::count(d.effects<send>(), departure::report(ann, {}).to, &send::to) == 1);
}

TEST_CASE("golden bytes of user events decode") {
  check_golden<event>("user",
                      {anonymized{},
                       adopted{ann, old_ann("hash"), begun.waiting, 8},
                       adoption_completed{},
                       adopted_as_deleted{ann},
                       merged{bob},
                       seller_adopted{},
                       first_order_completed{},
                       trial_orders_forgotten{},
                       first_password_set{"new"},
                       app_added{7, 100},
                       app_removed{},
                       app_code_used{{.step = 101}},
                       app_code_refused{noon},
                       factor_proved{1, noon},
                       factors_reset{5},
                       enrolment_offered{},
                       enrolment_allowed{1, noon},
                       invitations_set{{{"7", staff_role::support, noon}}},
                       kind_declared{{1, as_business()}},
                       vat_confirmation_set{noon},
                       membership_changed{membership_record{membership_status::requested, noon}},
                       alerted{{alert_topic::approval_requested, nth<approval_id>(1), noon}},
                       roles_set{{staff_role::support}},
                       standing_set{account_standing::banned, restriction_reason::spam},
                       key_saved{2, {std::string{"Sync"}, {"orders:read"}, noon}, true},
                       suspension_repeated{},
                       key_revoked{2},
                       key_used{2, noon},
                       begun,
                       claim_started{new_phone, phone_claim, nth_request(1)},
                       claim_answered{},
                       identifier_changed{identifier::phone, "+491"},
                       email_verified{},
                       identity_proved{1, noon},
                       two_steps_set{true},
                       passkey_added{{{nth<passkey_id>(1), "Laptop", noon}, "id", "key", 1}},
                       passkey_used{nth<passkey_id>(1), noon, 2},
                       passkey_removed{nth<passkey_id>(1)},
                       password_rehashed{"new"},
                       password_reset{"new"},
                       registered{noon},
                       registration_refused{},
                       session_opened{1, noon},
                       session_refreshed{1, noon},
                       session_refreshed{.session = 1, .at = noon, .key_hash = 7},
                       session_ended{1},
                       session_revoked{1},
                       avatar_set{nth<picture_id>(1)},
                       seller_opened{},
                       name_moderated{},
                       cart_opened{ann_cart},
                       cart_closed{},
                       review_counted{{trade_side::seller, 5, 1}},
                       edited{{.display_name = "Anna", .locale = "de"}},
                       password_changed{"new", 1},
                       address_saved{"home", home},
                       address_removed{"home"}});
}

}  // namespace resalehub::user
