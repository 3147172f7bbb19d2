#include "actors/trade/coupon.hpp"

#include "tests/support/every_entity.hpp"
#include "tests/support/transitions.hpp"

namespace resalehub::coupon {

using namespace given_words;
using namespace std::chrono_literals;
DECLARE_RULES()

namespace {

using given_coupon = given<state, command, event, query>;

const auto ann = nth<user_id>(1);
const auto bob = nth<user_id>(2);
const auto first = nth<checkout_id>(1);
const auto second = nth<checkout_id>(2);
const create once{{.code = "Once", .percent_off = 10, .uses_max = 1, .expires_at = noon + 1h}};

given_coupon absent() { return {derive_id("ONCE", {})}; }
given_coupon active() { return absent().after(ann, once); }
coupon_counter::hold use_in(std::uint32_t round) { return {round, bob, 1}; }

}  // namespace

TEST_CASE("a coupon needs a free code and one kind of discount", "[coupon]") {
  absent().when(ann, create{{.code = "a/b", .percent_off = 10}}).refused(code::validation_failed);
  absent().when(ann, create{{.code = "ONCE"}}).refused(code::validation_failed);
  absent().at(noon + 1h).when(ann, once).refused(code::validation_failed);
  active().when(ann, once).then();
  active().when(bob, once).refused(code::already_exists);
  active().when(bob, disable{}).refused(code::not_found);
}

TEST_CASE("reserved and paid uses count against the limit of a coupon", "[coupon]") {
  auto held = active().after(first, use_in(2));
  held.when(second, use_in(1)).refused(code::coupon_unavailable);
  held.when(first, use_in(1)).then();
  held.when(first, listing::release{1}).then();
  held.after(first, listing::release{2})
      .after(second, use_in(1))
      .after(second, listing::convert{1});
  held.when(second, listing::convert{1}).then();
  held.when(first, use_in(3)).refused(code::coupon_unavailable);
}

TEST_CASE("a coupon that has ended can only be used by checkouts that hold it", "[coupon]") {
  active().at(noon + 1h).when(first, use_in(1)).refused(code::coupon_unavailable);
  active().after(ann, disable{}).when(first, use_in(1)).refused(code::coupon_unavailable);
  const auto ended = active().after(first, use_in(1)).after(ann, disable{});
  CHECK(ended.when(first, listing::convert{1}).state().uses.used == 1);
}

TEST_CASE("a coupon takes every transition and no other", "[coupon]") {
  check_transitions<given_coupon>({absent()}, [](const state&) {
    return std::vector<tried_command<command>>{{role::owner, ann, once},
                                               {role::owner, ann, disable{}}};
  });
}

TEST_CASE("golden bytes of coupon events decode", "[coupon]") {
  const coupon_counter::use_ended paid{first, true};
  check_golden<event>("coupon", {created{{once.body, ann}, noon}, disabled{}, counted{paid}});
  check_golden<coupon_counter::event>("coupon_counter",
                                      {coupon_counter::use_reserved{first, {1, bob}}, paid});
}

}  // namespace resalehub::coupon
