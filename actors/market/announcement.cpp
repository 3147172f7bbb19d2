#include "actors/market/announcement.hpp"

#include <algorithm>

#include "actors/community/inbox.hpp"
#include "actors/entity/row_key.hpp"
#include "actors/entity/staff_list.hpp"
#include "actors/ports/index_rows.hpp"

namespace resalehub::announcement {
namespace {

messaging::notice make_notice(const notify_page& page) {
  messaging::notice_values values;
  values.set(&messaging::notice_fields::cause, page.subject);
  values.set(&messaging::notice_fields::deadline_at, page.starts_at);
  return {.name = std::string{page.starts_at ? made_notice : withdrawn_notice},
          .values = packed(values),
          .link = page.subject == fees_subject
                      ? "/fees"
                      : "/legal/" + page.subject + "?revision=" + std::to_string(page.revision)};
}

bool is_concerned(const notify_page& page, std::string_view row) {
  staff_list::entry listed{};
  if (!unpack(row, listed) || listed.status == "banned") return false;
  return page.subject != fees_subject || std::ranges::count(listed.marks, "seller_account") > 0;
}

}  // namespace

std::optional<problem> check_start(instant starts_at, const std::string& pointer, instant now) {
  if (starts_at > now && starts_at <= now + lead_time_max) return std::nullopt;
  return invalid_field(pointer, code::validation_failed, "must be in the next 366 days");
}

set_timer schedule(const notify_page& page, instant at) {
  return {.timer = "announce " + page.subject, .at = at, .command = pack_command(page)};
}

call_port read_people(const notify_page& page) {
  return read_index_rows(
      {.index = staff_list::index_of(staff_list::subject::people, staff_list::all_group),
       .slot = 0,
       .after = page.after,
       .limit = people_per_page,
       .reads_all_slots = true},
      packed(page));
}

notify_page page_of(const receive_answer& people) {
  return unpack_trusted<notify_page>(people.tag, "the tag of an answer is a page");
}

decision<page_notified> notify_people(const notified_pages& notified, const receive_answer& people,
                                      instant now) {
  auto page = page_of(people);
  const auto last = notified.find(page.subject);
  if (last != notified.end() && last->second.revision == page.revision &&
      last->second.number >= page.number)
    return {};
  index_rows_page rows;
  if (people.refused || !unpack(people.value, rows))
    return {.effects = {schedule(page, now + pause_between_pages)}};
  if (rows.empty()) return {};
  const inbox::post_notice command{make_notice(page)};
  std::vector<effect> effects;
  for (const auto& [key, value] : rows)
    if (const auto id = row_key::id_at_end<user_id>(key); id && is_concerned(page, value))
      effects.emplace_back(send_to(messaging::inbox_of(*id), command));
  const page_notified event{.subject = page.subject,
                            .revision = page.revision,
                            .number = page.number};
  ++page.number;
  page.after = rows.back().first;
  effects.emplace_back(schedule(page, effects.empty() ? now : now + pause_between_pages));
  return {.events = {event}, .effects = std::move(effects)};
}

}  // namespace resalehub::announcement
