#include "actors/market/market.hpp"

#include "actors/accounts/staff_alert.hpp"
#include "actors/entity/row_key.hpp"
#include "actors/market/presets.hpp"
#include "actors/ports/index_rows.hpp"
#include "tests/support/every_entity.hpp"

namespace resalehub::market {

using namespace given_words;
DECLARE_RULES()

namespace {

using given_market = given<state, command, event, query>;

const std::string logo_hash(32, 'a');
const add_picture add_logo{logo_hash, {"image/png", "pixels"}};

save save_with_logo() {
  auto document = default_settings();
  document.categories = {{.id = "bikes", .names = {{"en", "Bicycles"}}}};
  document.logo = logo_hash;
  return {.document = document, .author = nth<user_id>(1), .changed = {"/logo"}};
}

}  // namespace

TEST_CASE("a saved revision is stored with its author and announced to all nodes") {
  given_market market{derive_id({})};
  const auto saving = market.after(staff_caller, add_logo).when(staff_caller, save_with_logo());
  saving.then(saved{{.revision = 1, .at = noon, .author = nth<user_id>(1), .changed = {"/logo"}}});
  CHECK(saving.effects<store_row>().at(0).value == packed(save_with_logo().document));
  CHECK(saving.effects<push>().at(0).channel == settings_channel);
  CHECK(saving.effects<erase_row>().empty());
}

TEST_CASE("announced fees start from the newest revision, and are announced once") {
  const auto id = derive_id({});
  auto next = save_with_logo();
  next.document.next_fees = announced_fees{noon + std::chrono::days{15}, {{.percent_bp = 500}}};
  auto market = given_market{id}.after(staff_caller, add_logo).after(staff_caller, next);
  const start_fees outdated{1, next.document};
  next.document.name = "Attic";
  const start_fees newest{2, next.document};
  const auto timers = market.when(staff_caller, next).effects<set_timer>();
  REQUIRE(timers.size() == 1);
  CHECK(timers[0].command == pack_command(newest));
  CHECK(market.when(staff_caller, next).effects<cancel_timer>().at(0).timer != timers[0].timer);

  market.after(staff_caller, next);
  CHECK(market.when(id, outdated).made().events.empty());
  next.document.fees = next.document.next_fees->fees;
  next.document.next_fees.reset();
  CHECK(market.when(id, newest).effects<store_row>().at(0).value == packed(next.document));
  CHECK(market.after(id, newest).when(staff_caller, next).effects<set_timer>().empty());
}

TEST_CASE("only a change of invoices or of the report on sellers is passed on") {
  auto market = given_market{derive_id({})}.after(staff_caller, add_logo);
  auto next = save_with_logo();
  auto& duties = next.document.duties.emplace();
  const auto sent_commands = [&] {
    const auto count = market.when(staff_caller, next).effects<send>().size();
    market.after(staff_caller, next);
    return count;
  };
  duties.notices.on = true;
  CHECK(sent_commands() == 0);
  duties.seller_report.on = true;
  duties.invoices = {.on = true, .vat_bp = 1900};
  CHECK(market.when(staff_caller, next).refusal().errors.size() == 3);
  duties.invoices = {.on = true, .issuer_name = "Attic Ltd", .issuer_address = "Quay 5"};
  CHECK(sent_commands() == 2);
  CHECK(sent_commands() == 0);
  next.document.duties.reset();
  CHECK(sent_commands() == 2);
}

TEST_CASE("wrong settings and missing pictures are refused together") {
  auto wrong = save_with_logo();
  wrong.document.colour = "crimson";
  const auto refused = given_market{derive_id({})}.when(operator_caller, wrong);
  refused.refused(code::validation_failed);
  REQUIRE(refused.refusal().errors.size() == 2);
  CHECK(refused.refusal().errors[1].pointer == "/logo");
}

TEST_CASE("the oldest revision is erased when one too many is saved") {
  const given_market market{derive_id({}),
                            {picture_added{logo_hash}, saved{{.revision = revisions_kept}}}};
  const auto erased = market.when(staff_caller, save_with_logo()).effects<erase_row>();
  REQUIRE(erased.size() == 2);
  CHECK(row_key::leading_number(erased[0].key) == 1);
}

TEST_CASE("a market has a limited number of pictures") {
  std::vector<event> full;
  for (std::size_t n = 0; n < pictures_max; ++n)
    full.emplace_back(picture_added{std::to_string(n)});
  given_market{derive_id({}), full}.when(staff_caller, add_logo).refused(code::limit_exceeded);
}

TEST_CASE("all commands of the market in all phases") {
  const auto id = derive_id({});
  CHECK(matrix<given_market, command>(
            {{"new", given_market{id}},
             {"owned",
              given_market{id, {picture_added{logo_hash}, ownership_claimed{nth<user_id>(1)}}}}},
            {{staff_caller, save_with_logo()},
             {nth<user_id>(1), save_with_logo()},
             {staff_caller, add_logo},
             {operator_caller, note_import{}},
             {staff_caller, set_throwaway_domains{}},
             {staff_caller, note_trial_end{}},
             {gateway_caller, claim_ownership{nth<user_id>(1)}},
             {gateway_caller, claim_ownership{nth<user_id>(2)}},
             {nth<user_id>(2), claim_ownership{nth<user_id>(2)}}}) ==
        "save: validation_failed ok\n"
        "save: not_found not_found\n"
        "add_picture: ok -\n"
        "note_import: - -\n"
        "set_throwaway_domains: - -\n"
        "note_trial_end: - -\n"
        "claim_ownership: ok -\n"
        "claim_ownership: ok gone\n"
        "claim_ownership: not_found not_found\n");
}

TEST_CASE("the beginning of the safeguards is announced once, to all staff") {
  const auto id = derive_id({});
  given_market market{id};
  market.when(staff_caller, announce_safeguards{}).refused(code::not_found);
  const auto first = market.when(runtime_caller, announce_safeguards{});
  CHECK(first.then(safeguards_announced{}).made().reply.created);
  const auto again = market.after(runtime_caller, announce_safeguards{})
                         .when(runtime_caller, announce_safeguards{});
  CHECK(again.then().made().effects.empty());
  CHECK_FALSE(again.made().reply.created);

  const auto ada = nth<user_id>(1);
  const index_rows_page staff{{row_key::newest_first(noon, ada), ""}};
  const receive_answer page{.tag = first.effects<call_port>().at(0).tag, .value = packed(staff)};
  const auto alerts = market.when(id, page).then().effects<send>();
  REQUIRE(alerts.size() == 1);
  CHECK(alerts[0].to == ada);
  CHECK(alerts[0].command ==
        pack_command(user::alert{user::alert_topic::safeguards_began, id, instant{}}));
}

TEST_CASE("the market delivers the role of its first owner") {
  const claim_ownership claim{.owner = nth<user_id>(1), .session = std::uint64_t{1}};
  const auto d = given_market{derive_id({})}.when(gateway_caller, claim);
  CHECK(d.is_deferred().effects<send>().size() == 1);
}

TEST_CASE("random commands never change the first owner, and count each revision once") {
  const std::vector<std::pair<entity_id, command>> commands{
      {staff_caller, save_with_logo()},
      {staff_caller, add_logo},
      {gateway_caller, claim_ownership{nth<user_id>(1)}},
      {gateway_caller, claim_ownership{nth<user_id>(2)}}};
  const auto accepted = walk(
      given_market{derive_id({})}, 1,
      [&](auto& random, const state&) { return commands[random() % commands.size()]; },
      [](const state& s) {
        CHECK(s.version == s.version_for_clients + s.pictures.size() + s.first_owner.has_value());
      });
  CHECK(accepted > 100);
}

TEST_CASE("golden bytes of market events decode") {
  check_golden<event>(
      "market", {saved{{2, noon, nth<user_id>(1), {"/name"}, 1}}, picture_added{logo_hash},
                 ownership_claimed{nth<user_id>(1)}, duties_changed{{.notices = {.on = true}}},
                 fees_announced{{2, nth<user_id>(1), announced_fees{noon, {{.percent_bp = 500}}}}},
                 announcement::page_notified{"fees", 2, 1}, safeguards_announced{}});
}

}  // namespace resalehub::market
