#include "actors/market/announcement.hpp"

#include "actors/entity/row_key.hpp"
#include "actors/entity/staff_list.hpp"
#include "actors/market/legal_pages.hpp"
#include "actors/ports/index_rows.hpp"
#include "actors/ports/messaging.hpp"
#include "tests/support/every_entity.hpp"

namespace resalehub::legal_pages {

using namespace given_words;
DECLARE_RULES()

TEST_CASE("an announcement of fees goes to sellers who are not banned, page by page") {
  index_rows_page rows;
  const auto add = [&](const user_id& id, const staff_list::entry& listed) {
    rows.emplace_back(row_key::newest_first(noon, id), packed(listed));
  };
  add(nth<user_id>(1), {.status = "suspended", .marks = {"seller_account"}});
  add(nth<user_id>(2), {.status = "banned", .marks = {"seller_account"}});
  add(nth<user_id>(3), {.status = "good"});
  announcement::notify_page step{.subject = "fees", .revision = 1, .starts_at = noon};
  announcement::notified_pages notified;
  const auto answer = [&](const std::string& value, const std::optional<problem>& refusal = {}) {
    const auto made = announcement::notify_people(notified, {packed(step), value, refusal}, noon);
    for (const auto& one : made.events) notified[one.subject] = one;
    return made.effects;
  };
  const auto effects = answer(packed(rows));
  CHECK(answer(packed(rows)).empty());
  REQUIRE(effects.size() == 2);
  CHECK(std::get<send>(effects[0]).to == messaging::inbox_of(nth<user_id>(1)));
  step.after = rows.back().first;
  step.number = 1;
  CHECK(std::get<set_timer>(effects[1]).command == pack_command(step));
  CHECK(std::get<set_timer>(effects[1]).at == noon + announcement::pause_between_pages);

  const auto repeated = answer("", problem{code::gone, ""});
  CHECK(std::get<set_timer>(repeated.at(0)).command == pack_command(step));
  CHECK(answer(packed(index_rows_page{})).empty());
  CHECK(answer(packed(rows)).size() == 2);
  step = {.subject = "fees", .revision = 2, .starts_at = noon};
  CHECK(answer(packed(rows)).size() == 2);
}

TEST_CASE("an announcement that is replaced never applies, and its mailing stops") {
  const auto id = market_pages_id({});
  const instant later = noon + std::chrono::days{15};
  const publish first{.page = page::terms, .text = {"Be fair"}, .requires_consent = true};
  auto next = first;
  next.starts_at = later;
  given<state, command, event, query> pages{id};
  pages.after(staff_caller, first).after(staff_caller, next);
  const announcement::notify_page step{.subject = "terms", .revision = 2, .starts_at = later};
  CHECK(pages.when(id, step).effects<call_port>().size() == 1);

  next.requires_consent = false;
  pages.after(staff_caller, next);
  CHECK(pages.when(id, step).made().effects.empty());
  CHECK(pages.state().earlier.at(0).revision == 1);
  CHECK(pages.state().latest.at(0).required_revision == 1);

  // Only before the start does a publication withdraw the announcement.
  CHECK(pages.when(staff_caller, first).effects<set_timer>().size() == 1);
  CHECK(pages.at(later).when(staff_caller, first).effects<set_timer>().empty());
  pages.when(staff_caller, next).refused(code::validation_failed);
}

}  // namespace resalehub::legal_pages
