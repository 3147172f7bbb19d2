#include "actors/accounts/staff_alert_rules.hpp"
#include "actors/entity/row_key.hpp"
#include "actors/ports/index_rows.hpp"

namespace resalehub::user {
namespace {

constexpr std::uint32_t alerts_per_page = 100;

}  // namespace

// -- the entity that has the work -----------------------------------------------------------------

call_port find_staff(alert_topic topic, std::string after) {
  return read_index_rows({.index = std::string{staff_index},
                          .slot = 0,
                          .after = std::move(after),
                          .limit = alerts_per_page,
                          .reads_all_slots = true},
                         std::string{name_of(topic)});
}

std::optional<alert_topic> alert_topic_of(const receive_answer& answer) {
  return enum_from_name<alert_topic>(answer.tag);
}

void alert_staff(const receive_answer& page, const alert& news, std::vector<effect>& effects,
                 const user_id& except) {
  index_rows_page rows;
  if (page.refused || !unpack(page.value, rows)) return;
  for (const auto& row : rows)
    if (const auto id = row_key::id_at_end<user_id>(row.first); id && *id != except)
      effects.emplace_back(send_to<std::variant<alert>>(*id, news));
  if (rows.size() == alerts_per_page)
    effects.emplace_back(find_staff(news.topic, rows.back().first));
}

// -- the account ----------------------------------------------------------------------------------

result<decision<event>> handle(const state& s, const alert& c, const context&) {
  decision<event> d{.reply = empty_reply()};
  if (access_rights{.roles = s.access.privileges.roles}.has_role(staff_role::support))
    d.events.emplace_back(alerted{c});
  return d;
}

void add_alert_events(const state& s, const event& e, feed_writer& feed) {
  const auto* added = std::get_if<alerted>(&e);
  if (added == nullptr) return;
  const auto& news = added->alert;
  if (news.topic == alert_topic::approval_requested) {
    feed.add(approval_alert_events["staff.approval_requested"],
             {.approval_id = approval_id{news.subject}, .deadline_at = news.deadline}, {s.id});
    return;
  }
  feed.add(news.topic == alert_topic::dispute_escalated
               ? dispute_alert_events["staff.dispute_escalated"]
               : dispute_alert_events["staff.dispute_answered"],
           {.dispute_id = dispute_id{news.subject},
            .amount = news.amount.value_or(money{}),
            .deadline_at = news.deadline},
           {s.id});
}

}  // namespace resalehub::user
