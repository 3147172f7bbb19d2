#include "actors/accounts/consents.hpp"

#include "tests/support/every_entity.hpp"

namespace resalehub::consents {

using namespace given_words;
DECLARE_RULES()

TEST_CASE("only the person consents, once for each published revision", "[legal]") {
  const auto ann = nth<user_id>(1);
  const page_revision terms{legal_pages::page::terms, 2};
  given<state, command, event, query> entity{derive_id(ann)};
  entity.when(nth<user_id>(2), accept{terms, 2}).refused(code::not_found);
  entity.when(ann, accept{terms, 1}).refused(code::validation_failed);
  entity.when(ann, accept{terms, 2}).then(accepted{ann, terms, noon});
  entity.after(ann, accept{terms, 2}).when(ann, accept{terms, 3}).then();
}

TEST_CASE("golden bytes of legal_pages and consents events decode", "[legal]") {
  const auto terms = legal_pages::page::terms;
  check_golden<legal_pages::event>("legal_pages", {legal_pages::published{{terms, 2, 1, noon}},
                                                   announcement::page_notified{"terms", 2, 1}});
  check_golden<event>("consents", {accepted{nth<user_id>(1), {terms, 2}, noon}});
}

}  // namespace resalehub::consents
