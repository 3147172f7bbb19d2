#include "actors/membership/member_invitation.hpp"
#include "tests/support/every_entity.hpp"
#include "tests/support/transitions.hpp"

namespace resalehub::member_invitation {

using namespace given_words;
DECLARE_RULES()

namespace {

using given_invitation = given<state, command, event, query>;

const auto self = nth<member_invitation_id>(1);
const auto ann = nth<user_id>(1);
const auto bob = nth<user_id>(2);
const issue for_one{nth<user_id>(3), {.label = "Choir", .uses_max = 1, .days = 7}};

given_invitation unused() { return given_invitation{self}.at(noon).after(staff_caller, for_one); }

std::string rights_of(const market::membership_settings& rules,
                      const closed_market::account_facts& person) {
  const auto has = permissions_of(rules, person);
  return std::string{has.may_look ? "look" : ""} + (has.may_list ? " list" : "") +
         (has.may_buy ? " buy" : "");
}

}  // namespace

TEST_CASE("a member invitation counts each person once, until it ends", "[membership]") {
  const auto used = unused().after(gateway_caller, redeem{ann});
  used.when(gateway_caller, redeem{ann}).then();
  used.when(gateway_caller, redeem{bob}).refused(code::gone);
  CHECK(used.ask(gateway_caller, check_open{ann}).ok());
  CHECK_FALSE(used.ask(gateway_caller, check_open{bob}).ok());
  CHECK_FALSE(used.ask(ann, read{}).ok());
  unused().after(staff_caller, revoke{}).when(gateway_caller, redeem{ann}).refused(code::gone);
  unused().at(noon + std::chrono::days{6}).when(gateway_caller, redeem{ann}).then(redeemed{ann});
  unused().at(noon + std::chrono::days{7}).when(gateway_caller, redeem{ann}).refused(code::gone);
}

TEST_CASE("an account redeems a member invitation for itself, however late", "[membership]") {
  unused().at(noon + std::chrono::days{40}).when(ann, redeem{ann}).then(redeemed{ann});
  unused().after(staff_caller, revoke{}).when(ann, redeem{ann}).refused(code::gone);
  unused().after(bob, redeem{bob}).when(ann, redeem{ann}).refused(code::gone);
  unused().when(ann, redeem{bob}).refused(code::not_found);
}

TEST_CASE("a reserved place is taken until it is released or has expired", "[membership]") {
  const auto reserved = [] { return unused().after(gateway_caller, reserve_place{ann}); };
  reserved().when(gateway_caller, reserve_place{bob}).refused(code::gone);
  reserved().when(gateway_caller, redeem{bob}).refused(code::gone);
  reserved().when(bob, redeem{bob}).refused(code::gone);
  reserved().when(gateway_caller, reserve_place{ann}).then_a<place_reserved>();
  CHECK_FALSE(reserved().after(ann, redeem{ann}).state().reservations.has_value());
  reserved().after(gateway_caller, release_place{ann}).when(bob, redeem{bob}).then(redeemed{bob});
  reserved().at(noon + reservation_time).when(bob, redeem{bob}).then(redeemed{bob});
}

TEST_CASE("the rights of a member follow from the settings", "[membership]") {
  using enum market::admission;
  const market::membership_settings school{.on = true,
                                           .look = invited,
                                           .list = approved,
                                           .mail_domains = {"example.edu"},
                                           .members_before = noon};
  CHECK(rights_of(school, {}).empty());
  CHECK(rights_of(school, {.created_at = noon}).empty());
  CHECK(rights_of(school, {.verified_domain = "badexample.edu"}).empty());
  CHECK(rights_of(school, {.verified_domain = "example.edu"}) == "look buy");
  CHECK(rights_of(school, {.granted = invited}) == "look buy");
  CHECK(rights_of(school, {.granted = approved}) == "look list buy");
  CHECK(rights_of(school, {.created_at = instant{}}) == "look list buy");
  CHECK(rights_of(school, {.is_removed = true, .created_at = instant{}}).empty());
  CHECK(rights_of({.on = true, .join = approved}, {.granted = invited}) == "look");
  CHECK(rights_of({.on = true}, {.is_removed = true}) == "look");
}

TEST_CASE("golden bytes of member invitation events decode") {
  check_golden<event>("member_invitation",
                      {issued{unused().state().details}, redeemed{ann}, revoked{},
                       place_reserved{{ann, noon}}, place_released{ann}});
}

}  // namespace resalehub::member_invitation
