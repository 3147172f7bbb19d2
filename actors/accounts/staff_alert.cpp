#include "actors/accounts/staff_alert_rules.hpp"
#include "actors/accounts/user/user.hpp"
#include "actors/accounts/user/user_membership_rules.hpp"
#include "actors/entity/refusals.hpp"
#include "actors/entity/row_key.hpp"
#include "actors/ports/index_rows.hpp"

namespace resalehub::user {
namespace {

constexpr std::uint32_t alerts_per_page = 100;

/// The tag is the name of the topic. For a change, a space and its detail follow.
call_port read_staff(std::string tag, std::string after) {
  return read_index_rows({.index = std::string{staff_index},
                          .slot = 0,
                          .after = std::move(after),
                          .limit = alerts_per_page,
                          .reads_all_slots = true},
                         std::move(tag));
}

alert alert_of_change(const state& s, alert_topic topic, const std::string& detail) {
  return {.topic = topic, .subject = s.id, .deadline = {}, .detail = detail};
}

event_name<change_alert_data> event_of_change(alert_topic topic) {
  switch (topic) {
    case alert_topic::settings_changed: return change_alert_events["staff.settings_changed"];
    case alert_topic::legal_page_published:
      return change_alert_events["staff.legal_page_published"];
    case alert_topic::coupon_changed: return change_alert_events["staff.coupon_changed"];
    case alert_topic::connection_changed: return change_alert_events["staff.connection_changed"];
    case alert_topic::connection_change_waits:
      return change_alert_events["staff.connection_change_waits"];
    case alert_topic::roles_changed: return change_alert_events["staff.roles_changed"];
    case alert_topic::trial_ending: return change_alert_events["staff.trial_ending"];
    case alert_topic::data_exported: return change_alert_events["staff.data_exported"];
    default: return change_alert_events["staff.second_factor_reset"];
  }
}

to_do::work_news own_part_of(const state& s, to_do::work_news news) {
  const auto is_foreign = [rights = access_rights{.roles = s.access.privileges.roles}](auto& one) {
    return !rights.has_role(to_do::handling_of(one.kind).role);
  };
  if (news.single && is_foreign(*news.single)) news.single.reset();
  std::erase_if(news.summary, is_foreign);
  return news;
}

void note_safeguards(const state& s, alert news, decision<event>& d) {
  const access_rights rights{.roles = s.access.privileges.roles};
  if (rights.has_role(staff_role::administrator)) d.events.emplace_back(alerted{news});
  if (rights.roles.empty() || has_second_factor(s.sign_in)) return;
  news.topic = alert_topic::second_factor_due;
  d.events.emplace_back(enrolment_offered{});
  d.events.emplace_back(alerted{std::move(news)});
}

void add_work_event(const state& s, const to_do::work_news& news, feed_writer& feed) {
  if (const auto& row = news.single) {
    const auto number =
        row->order_id ? std::optional{order_number_of(*row->order_id)} : std::nullopt;
    return feed.add(work_alert_events["staff.work_arrived"],
                    {.work_id = row->subject_id,
                     .variant = std::string{name_of(row->kind)},
                     .order_number = number,
                     .amount = row->amount,
                     .deadline_at = row->due_at},
                    {s.id});
  }
  summary_alert_data data;
  for (const auto& one : news.summary) {
    data.waiting.emplace(name_of(one.kind), one.count);
    if (one.due_at)
      data.deadline_at = std::min(data.deadline_at.value_or(*one.due_at), *one.due_at);
  }
  feed.add(summary_alert_events["staff.work_waits"], data, {s.id});
}

}  // namespace

// -- the entity that has the work -----------------------------------------------------------------

void report_through(const std::optional<user_id>& by, const report_change& change,
                    std::vector<effect>& effects) {
  if (by) effects.emplace_back(send_to(*by, change));
}

call_port find_staff(alert_topic topic, std::string after) {
  return read_staff(std::string{name_of(topic)}, std::move(after));
}

std::optional<alert_topic> alert_topic_of(const receive_answer& answer) {
  return enum_from_name<alert_topic>(std::string_view{answer.tag}.substr(0, answer.tag.find(' ')));
}

void alert_staff(const receive_answer& page, const alert& news, std::vector<effect>& effects,
                 const user_id& except) {
  index_rows_page rows;
  if (page.refused || !unpack(page.value, rows)) return;
  for (const auto& row : rows)
    if (const auto id = row_key::id_at_end<user_id>(row.first); id && *id != except)
      effects.emplace_back(send_to(*id, news));
  if (rows.size() == alerts_per_page) effects.emplace_back(read_staff(page.tag, rows.back().first));
}

// -- the account ----------------------------------------------------------------------------------

result<decision<event>> handle(const state& s, const alert& c, const context& ctx) {
  if (ctx.is_from(sent_by::person) && ctx.caller != c.subject) return entity_not_found();
  decision<event> d{.reply = empty_reply()};
  if (c.topic == alert_topic::safeguards_began) {
    note_safeguards(s, c, d);
    return d;
  }
  if (c.work) {
    auto own = c;
    own.work = own_part_of(s, *c.work);
    if (own.work->single ||
        std::ranges::any_of(own.work->summary, &to_do::kind_summary::causes_mail))
      d.events.emplace_back(alerted{std::move(own)});
    return d;
  }
  auto needed = c.detail || c.topic == alert_topic::many_declines ? staff_role::administrator
                                                                  : staff_role::support;
  if (c.topic == alert_topic::membership_requested) needed = staff_role::moderator;
  if (access_rights{.roles = s.access.privileges.roles}.has_role(needed))
    d.events.emplace_back(alerted{c});
  return d;
}

result<decision<event>> handle(const state& s, const report_change& c, const context&) {
  decision<event> d{.reply = empty_reply(),
                    .effects = {read_staff(std::string{name_of(c.topic)} + ' ' + c.detail, {})}};
  if (access_rights{.roles = s.access.privileges.roles}.has_role(staff_role::administrator))
    d.events.emplace_back(alerted{alert_of_change(s, c.topic, c.detail)});
  return d;
}

decision<event> alert_administrators(const state& s, alert_topic topic,
                                     const receive_answer& page) {
  decision<event> d;
  alert_staff(page, alert_of_change(s, topic, page.tag.substr(page.tag.find(' ') + 1)), d.effects,
              s.id);
  return d;
}

void add_alert_events(const state& s, const event& e, feed_writer& feed) {
  const auto* added = std::get_if<alerted>(&e);
  if (added == nullptr) return;
  const auto& news = added->alert;
  if (news.topic == alert_topic::trouble_began || news.topic == alert_topic::trouble_ended) {
    feed.add(news.topic == alert_topic::trouble_began ? trouble_alert_events["staff.trouble_began"]
                                                      : trouble_alert_events["staff.trouble_ended"],
             {.cause = news.detail.value_or("")}, {s.id});
    return;
  }
  if (news.topic == alert_topic::membership_requested) {
    feed.add(membership_events["staff.membership_requested"], {user_id{news.subject}}, {s.id});
    return;
  }
  if (news.topic == alert_topic::chargeback_lost) {
    feed.add(chargeback_alert_events["staff.chargeback_lost"], {user_id{news.subject}}, {s.id});
    return;
  }
  if (news.topic == alert_topic::safeguards_began)
    return feed.add(safeguard_alert_events["staff.safeguards_began"], {s.id}, {s.id});
  if (news.topic == alert_topic::second_factor_due)
    return feed.add(safeguard_alert_events["staff.second_factor_due"], {s.id}, {s.id});
  if (news.work) return add_work_event(s, *news.work, feed);
  if (news.detail) {
    feed.add(event_of_change(news.topic),
             {.person_id = user_id{news.subject}, .title = *news.detail}, {s.id});
    return;
  }
  if (news.topic == alert_topic::many_declines) {
    feed.add(decline_alert_events["staff.many_declines"], {.ends_at = news.deadline}, {s.id});
    return;
  }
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
