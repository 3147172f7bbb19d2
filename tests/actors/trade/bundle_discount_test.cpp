#include "actors/trade/bundle_discount.hpp"

#include "tests/support/every_entity.hpp"

namespace resalehub::bundle_discount {

using namespace given_words;
DECLARE_RULES()

TEST_CASE("a seller sets discounts that grow with the number of items", "[bundles]") {
  const auto ann = nth<user_id>(1);
  given<state, command, event, query> entity{derive_id(ann)};
  const auto refused_field = [&](const std::vector<tier>& tiers) {
    const auto d = entity.when(ann, replace{{tiers}});
    return d.refused(code::validation_failed).refusal().errors.at(0).pointer;
  };
  CHECK(refused_field({{3, 10}, {3, 20}}) == "/tiers/1/items_min");
  CHECK(refused_field({{2, 10}, {3, 10}}) == "/tiers/1/percent_off");
  CHECK(refused_field({{2, 1}, {3, 2}, {4, 3}, {5, 4}, {6, 5}, {7, 6}}) == "/tiers");
  const std::vector<tier> two{{2, 10}, {5, 20}};
  entity.when(nth<user_id>(2), replace{{two}}).refused(code::not_found);
  entity.when(ann, replace{{two}}).then(replaced{two});
  entity.after(ann, replace{{two}}).when(ann, replace{{two}}).then();
  CHECK(entity.when(ann, replace{}).state().tiers.empty());
}

TEST_CASE("golden bytes of bundle_discount events decode", "[bundles]") {
  check_golden<event>("bundle_discount", {replaced{{{2, 10}, {5, 20}}}});
}

}  // namespace resalehub::bundle_discount
