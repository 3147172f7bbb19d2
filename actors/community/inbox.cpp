#include "actors/community/inbox.hpp"

#include <algorithm>
#include <set>

#include "actors/entity/channels.hpp"
#include "actors/entity/decision_draft.hpp"
#include "actors/entity/push_types.hpp"
#include "actors/entity/refusals.hpp"
#include "actors/entity/retention_rule.hpp"
#include "actors/entity/row_key.hpp"
#include "actors/entity/typed_entity.hpp"
#include "actors/market/legal_pages.hpp"
#include "actors/market/market.hpp"
#include "actors/market/restriction_commands.hpp"
#include "base/encoding/json.hpp"

namespace resalehub::inbox {

std::string notifications_index(const user_id& user) { return "inbox/" + to_text(user); }

std::optional<instant> read_status::seen_at(std::uint64_t seq) const {
  if (ahead && ahead->contains(seq)) return ahead->at(seq);
  const auto mark = std::ranges::lower_bound(marks, seq, {}, &read_mark::up_to);
  return mark != marks.end() ? std::optional{mark->at} : std::nullopt;
}

// -- apply ----------------------------------------------------------------------------------------

namespace {

void apply_event(state& s, const notified&) { ++s.status.last_seq; }
void apply_event(state& s, const marked_read& e) {
  s.status.marks.push_back(e.mark);
  if (s.status.marks.size() > read_marks_max) s.status.marks.erase(s.status.marks.begin());
  if (auto& ahead = s.status.ahead) ahead->erase(ahead->begin(), ahead->upper_bound(e.mark.up_to));
}
void apply_event(state& s, const read_ahead& e) {
  if (!s.status.ahead) s.status.ahead.emplace();
  s.status.ahead->emplace(e.seq, e.at);
}
void apply_event(state& s, const contact_updated& e) { s.contact = e.contact; }
void apply_event(state& s, const preferences_set& e) { s.preferences = e.preferences; }
void apply_event(state& s, const session_notice& e) { s.sessions = e; }
void apply_event(state& s, const device_added& e) {
  // A device that another session adds again keeps its id.
  std::erase_if(s.devices, [&](const device& one) { return one.id == e.device.id; });
  s.devices.push_back(e.device);
  if (s.devices.size() > devices_max) s.devices.erase(s.devices.begin());
}
void apply_event(state& s, const device_removed& e) {
  std::erase_if(s.devices, [&](const device& one) { return one.id == e.id; });
}
void add_to_batch(notice_batch& batch, const messaging::notice& one, std::size_t listed_max) {
  if (batch.notices.size() < listed_max) batch.notices.push_back(one);
  else ++batch.unlisted;
}
void apply_event(state& s, const notice_held& e) {
  add_to_batch(s.held[e.channel], e.notice, digest_notices_max);
}
void apply_event(state& s, const notice_gathered& e) {
  if (!s.gatherings) s.gatherings.emplace();
  const gathering first{.id = e.id, .created_at = e.created_at, .started_at = e.at};
  auto& open = s.gatherings->try_emplace(e.notice.name, first).first->second;
  add_to_batch(open.batch, e.notice, gathered_notices_max);
}
void apply_event(state& s, const gathering_ended& e) {
  if (s.gatherings) s.gatherings->erase(e.name);
  if (s.gatherings && s.gatherings->empty()) s.gatherings.reset();
}
void apply_event(state& s, const held_sent& e) { s.held.erase(e.channel); }
void apply_event(state& s, const sms_counted& e) {
  s.sms_on_day = s.sms_day == e.day ? s.sms_on_day + 1 : 1;
  s.sms_day = e.day;
}
void apply_event(state& s, const retry_scheduled&) { ++s.retries; }
void apply_event(state& s, const retry_started&) { --s.retries; }
void apply_event(state& s, const closed&) { s.is_closed = true; }
void apply_event(state& s, const mail_status_set& e) { s.mail_status = e.status; }

}  // namespace

RESALEHUB_APPLY_BY_EVENT()

// -- decide: sending ------------------------------------------------------------------------------

namespace {

using messaging::attempt;
using messaging::notice;
using messaging::outgoing_message;

constexpr auto table = make_state_machine<phase>({
    {phase::active, action<receive_events>, role::saga, phase::active},
});

user_id owner_of(const context& ctx) { return {ctx.self.slot, ctx.self.unique}; }

using draft = decision_draft<state, event, apply>;

bool is_about_restriction(const notice& one) { return one.name.starts_with("restriction."); }
bool is_announcement(const notice& one) { return one.name.starts_with("announcement."); }
bool is_about_stopped_parcel(const notice& one) {
  if (one.name != "order.inquiry_opened" && one.name != "order.chargeback_opened") return false;
  const auto fields = decode_any_format<messaging::notice_fields>(one.values);
  return fields && fields->variant;
}

/// These reveal a stolen password of staff, whose thief can change the preferences, or a failure
/// that cannot wait for a digest.
constexpr std::string_view staff_warnings[] = {
    "staff.settings_changed",        "staff.legal_page_published", "staff.coupon_changed",
    "staff.data_exported",           "staff.trouble_began",        "staff.trouble_ended",
    "staff.second_factor_reset",     "user.second_factor_kept",    "staff.connection_changed",
    "staff.connection_change_waits", "staff.roles_changed",        "staff.trial_ending",
    "user.second_factor_guessed",    "staff.safeguards_began",     "staff.second_factor_due"};

/// The law or the market's safety prescribes these notices, so they reach the list and the mailbox
/// at once, whatever the person has chosen.
bool is_prescribed(const notice& one) {
  return is_about_restriction(one) || is_announcement(one) || confirms_contract(one) ||
         one.name == "order.withdrawal_confirmed" || one.name == "room.fraud_warning" ||
         is_about_stopped_parcel(one) || one.name == "extra.granted" ||
         one.name == "extra.revoked" || std::ranges::count(staff_warnings, one.name) > 0;
}

std::string_view topic_of(const notice& one) {
  if (is_about_restriction(one)) return "account";
  if (is_announcement(one)) return "updates";
  const auto* rule = find_notification_rule(one.name);
  return rule != nullptr ? rule->topic : std::string_view{};
}

bool is_wanted(const state& s, const notice& one, channel way) {
  if (is_prescribed(one) && (way == channel::inbox || way == channel::email)) return true;
  if (one.is_update && way == channel::email && !wants(s.preferences, "updates", way)) return false;
  return wants(s.preferences, topic_of(one), way);
}

void remove_unwanted(const state& s, channel way, std::vector<notice>& notices) {
  std::erase_if(notices, [&](const notice& one) { return !is_wanted(s, one, way); });
}

const device* find_device(const state& s, const std::string& endpoint) {
  for (const auto& one : s.devices)
    if (one.subscription.endpoint.value == endpoint) return &one;
  return nullptr;
}

bool has_ended(const state& s, const std::optional<std::uint64_t>& session) {
  return session && s.sessions && *session <= s.sessions->started &&
         std::ranges::count(s.sessions->open, *session) == 0;
}

bool is_blocked(const state& s, channel way) {
  return way == channel::email && s.mail_status.unmarked() != mail_status::open;
}

void change_mail_status(draft& d, mail_status status) {
  if (d.s.mail_status.unmarked() != status) d.add(mail_status_set{status});
}

std::vector<std::string> addresses_of(const draft& d, channel way) {
  const auto& s = d.s;
  std::vector<std::string> addresses;
  if (is_blocked(s, way)) return addresses;
  if (way == channel::email && !s.contact.email.empty()) addresses.push_back(s.contact.email);
  if (way == channel::sms && s.preferences.phone && s.preferences.phone->value == s.contact.phone)
    addresses.push_back(s.contact.phone);
  if (way == channel::push)
    for (const auto& one : s.devices)
      if (one.session || !has_format<10>(d.ctx.format))
        addresses.push_back(one.subscription.endpoint.value);
  return addresses;
}

/// Returns false if the person has had all SMS of the day.
bool try_count_sms(draft& d) {
  const auto day = (d.ctx.now - instant{}) / std::chrono::days{1};
  if (d.s.sms_day == day && d.s.sms_on_day >= sms_per_day_max) return false;
  d.add(sms_counted{day});
  return true;
}

constexpr std::string_view removal_notice = "contact.removed";

/// Warns an address that no longer belongs to the account. It ignores the preferences, because an
/// intruder may have changed them.
void report_removal(draft& d, channel way, const std::string& before, const std::string& after) {
  if (before.empty() || before == after) return;
  d.add_effect(
      attempt({.id = d.ctx.make_id<messaging::outgoing_id>(d.ctx.self.slot, d.made.effects.size()),
               .channel = way,
               .to = before,
               .locale = d.s.contact.locale,
               .at = d.ctx.now,
               .notices = {{.name = std::string{removal_notice}, .values = "{}", .link = {}}},
               .recipient = owner_of(d.ctx)}));
}

void send_batch(draft& d, channel way, const notice_batch& batch) {
  for (const auto& address : addresses_of(d, way)) {
    if (way == channel::sms && !try_count_sms(d)) return;
    outgoing_message message{
        .id = d.ctx.make_id<messaging::outgoing_id>(d.ctx.self.slot, d.made.effects.size()),
        .channel = way,
        .to = address,
        .locale = d.s.contact.locale,
        .at = d.ctx.now,
        .notices = batch.notices,
        .unlisted = batch.unlisted,
        .recipient = owner_of(d.ctx),
        .time_zone = d.s.contact.time_zone};
    if (way == channel::push) message.keys = find_device(d.s, address)->subscription.keys;
    if (way == channel::email && !std::ranges::all_of(batch.notices, is_prescribed)) {
      const auto topic = batch.notices.size() == 1 ? topic_of(batch.notices.front()) : "";
      message.mailing = {.user = owner_of(d.ctx), .topic = std::string{topic}};
    }
    d.add_effect(attempt(std::move(message)));
  }
}

/// Deliveries are not ordered, so an event may arrive before the first `update_contact`.
bool awaits_contact(const state& s, channel way) {
  return way == channel::email && s.contact.email.empty();
}

void schedule_held(draft& d, channel way) {
  if (!d.s.held.contains(way) || awaits_contact(d.s, way)) return;
  d.add_effect(set_timer_at<command>(std::string{name_of(way)},
                                     next_sending_time(d.s.preferences, way, d.ctx.now),
                                     send_held{way}));
}

void send_or_hold(draft& d, channel way, const notice& news) {
  const bool is_due = (is_prescribed(news) && way == channel::email) ||
                      next_sending_time(d.s.preferences, way, d.ctx.now) == d.ctx.now;
  if (is_due && !awaits_contact(d.s, way)) return send_batch(d, way, {.notices = {news}});
  const bool is_first = !d.s.held.contains(way);
  d.add(notice_held{.channel = way, .notice = news});
  if (is_first) schedule_held(d, way);
}

void notify(draft& d, const notice& news, const ulid& unique, instant at) {
  notification row{.id = {d.ctx.self.slot, unique},
                   .seq = d.s.status.last_seq + 1,
                   .notice = news,
                   .channels = {channel::inbox},
                   .created_at = at};
  for (const auto way : messaging::port_channels) {
    if (!is_wanted(d.s, news, way) || is_blocked(d.s, way)) continue;
    if (way != channel::email && addresses_of(d, way).empty()) continue;
    row.channels.push_back(way);
    send_or_hold(d, way, news);
  }
  if (!is_wanted(d.s, news, channel::inbox)) return;
  d.add(notified{});
  d.add_effect(store_row{.index = notifications_index(owner_of(d.ctx)),
                         .key = row_key::ascending(row.seq),
                         .value = to_compact_form(packed(row))});
  d.add_effect(push_types::notification_new.to(
      user_channel(owner_of(d.ctx)),
      {.id = row.id,
       .seq = row.seq,
       .type = news.name,
       .data = json_of_any_format<messaging::notice_fields>(news.values),
       .link = news.link,
       .unread = d.s.status.unread()}));
}

const gathering* find_gathering(const state& s, const std::string& name) {
  return s.gatherings && s.gatherings->contains(name) ? &s.gatherings->at(name) : nullptr;
}

void notify_of_gathered(draft& d, const std::string& name) {
  const auto* open = find_gathering(d.s, name);
  if (open == nullptr) return;
  const auto ended = *open;
  const auto& [notices, unlisted] = ended.batch;
  d.add(gathering_ended{name});
  notify(d, join_notices(notices, notices.size() + unlisted), ended.id.unique, ended.created_at);
}

void gather(draft& d, const notice& news, const ulid& unique, instant at) {
  // A second notice about the same listing has another cause.
  if (const auto* open = find_gathering(d.s, news.name);
      open != nullptr && std::ranges::count(open->batch.notices, news.link, &notice::link) > 0)
    notify_of_gathered(d, news.name);
  d.add(notice_gathered{.notice = news,
                        .id = {d.ctx.self.slot, unique},
                        .created_at = at,
                        .at = d.ctx.now});
}

result<done> handle(draft& d, const end_gathering& c) {
  notify_of_gathered(d, c.name);
  return done{};
}

result<done> handle(draft& d, const receive_events& c) {
  std::set<std::string> gathered;
  for (const auto& one : c.events) {
    const auto news = notice_of(one, owner_of(d.ctx), d.ctx.parts);
    if (news && is_joinable(*news)) {
      gather(d, *news, event_id_of(one).unique, one.at);
      gathered.insert(news->name);
    } else if (news) {
      notify(d, *news, event_id_of(one).unique, one.at);
    }
    // Any device may belong to somebody who knew the old password.
    if (one.type == "user.password_changed" || one.type == "user.password_reset")
      while (!d.s.devices.empty()) d.add(device_removed{d.s.devices.back().id});
  }
  for (const auto& name : gathered) {
    const auto latest = find_gathering(d.s, name)->started_at + gathering_time_max;
    d.add_effect(set_timer_at<command>(name, std::min(d.ctx.now + gathering_pause, latest),
                                       end_gathering{name}));
  }
  return done{};
}

result<done> handle(draft& d, const post_notice& c) {
  const auto unique = derive_ulid("notice", to_text(d.ctx.self), std::to_string(d.ctx.version));
  notify(d, c.notice, unique, d.ctx.now);
  return done{};
}

result<done> handle(draft& d, const send_held& c) {
  const auto found = d.s.held.find(c.channel);
  if (found == d.s.held.end()) return done{};
  auto batch = found->second;
  d.add(held_sent{c.channel});
  remove_unwanted(d.s, c.channel, batch.notices);
  if (!batch.notices.empty()) send_batch(d, c.channel, batch);
  return done{};
}

result<done> handle(draft& d, const receive_answer& c) {
  messaging::receipt receipt{};
  if (c.refused || !unpack(c.value, receipt) || !receipt.returned) return done{};
  const auto& message = *receipt.returned;
  if (receipt.outcome == messaging::outcome::gone) {
    if (const auto* ended = find_device(d.s, message.to)) d.add(device_removed{ended->id});
    if (message.to == d.s.contact.email) change_mail_status(d, mail_status::bounced);
  }
  const auto next = messaging::plan_next_attempt(receipt);
  if (!next || d.s.retries >= retries_max) return done{};
  d.add(retry_scheduled{});
  d.add_effect(set_timer_at<command>(to_text(message.id),
                                     after_quiet_hours(d.s.preferences, d.ctx.now + next->pause),
                                     retry_message{next->message}));
  return done{};
}

result<done> handle(draft& d, const retry_message& c) {
  d.add(retry_started{});
  if (std::ranges::count(c.message.notices, removal_notice, &notice::name) > 0) {
    d.add_effect(attempt(c.message));
    return done{};
  }
  auto message = c.message;
  remove_unwanted(d.s, message.channel, message.notices);
  const auto addresses = addresses_of(d, message.channel);
  if (!message.notices.empty() && std::ranges::count(addresses, message.to) > 0)
    d.add_effect(attempt(std::move(message)));
  return done{};
}

// -- decide: commands of the user -----------------------------------------------------------------

result<done> handle(draft& d, const update_contact& c) {
  if (c.user_version <= d.s.contact.user_version) return done{};
  const bool was_awaited = awaits_contact(d.s, channel::email);
  report_removal(d, channel::email, d.s.contact.email, c.email);
  report_removal(d, channel::sms, d.s.contact.phone, c.phone);
  if (c.email != d.s.contact.email) change_mail_status(d, mail_status::open);
  d.add(contact_updated{c});
  if (was_awaited) schedule_held(d, channel::email);
  return done{};
}

result<done> handle(draft& d, const session_notice& c) {
  if (d.s.sessions && c.user_version <= d.s.sessions->user_version) return done{};
  d.add(c);
  for (const auto& one : std::vector{d.s.devices})
    if (has_ended(d.s, one.session)) d.add(device_removed{one.id});
  return done{};
}

result<done> handle(draft& d, const mark_read& c) {
  auto up_to = std::clamp(c.up_to, d.s.status.read_seq(), d.s.status.last_seq);
  while (d.s.status.seen_at(up_to + 1)) ++up_to;
  if (up_to > d.s.status.read_seq()) d.add(marked_read{{.up_to = up_to, .at = d.ctx.now}});
  const unread_view left{d.s.status.unread()};
  if (!d.made.events.empty())
    d.add_effect(push_types::notification_read.to(user_channel(owner_of(d.ctx)), left));
  d.made.reply.content = reply_value{left};
  return done{};
}

result<done> handle(draft& d, const mark_some_read& c) {
  for (const auto seq : c.seqs) {
    if (seq == 0 || seq > d.s.status.last_seq || d.s.status.seen_at(seq)) continue;
    d.add(read_ahead{.seq = seq, .at = d.ctx.now});
    if (const auto& ahead = d.s.status.ahead.value(); ahead.size() > read_ahead_max)
      d.add(marked_read{{.up_to = ahead.begin()->first, .at = d.ctx.now}});
  }
  return handle(d, mark_read{.up_to = 0});
}

result<done> handle(draft& d, const set_preferences& c) {
  TRY_VOID(check_preferences(c.preferences));
  d.made.reply.content = reply_value{with_all_topics(c.preferences)};
  if (c.preferences == d.s.preferences) return done{};
  d.add(preferences_set{c.preferences});
  for (const auto way : messaging::port_channels) schedule_held(d, way);
  return done{};
}

result<done> handle(draft& d, const stop_emails& c) {
  auto chosen = with_all_topics(d.s.preferences);
  for (auto& [topic, channels] : *chosen.channels)
    if (c.topic.empty() || c.topic == topic) std::erase(channels, channel::email);
  if (chosen != d.s.preferences) d.add(preferences_set{std::move(chosen)});
  return done{};
}

result<done> handle(draft& d, const set_mail_status& c) {
  if (c.email != d.s.contact.email) return entity_not_found();
  change_mail_status(d, c.status);
  return done{};
}

result<done> handle(draft& d, const resume_emails&) {
  change_mail_status(d, mail_status::open);
  return done{};
}

device_view view_of(const device& one) {
  return {.id = one.id, .endpoint = one.subscription.endpoint.value, .created_at = one.created_at};
}

result<done> handle(draft& d, const add_device& c) {
  const auto& endpoint = c.subscription.endpoint.value;
  if (!endpoint.starts_with("https://") && !endpoint.starts_with("http://"))
    return invalid_field("/endpoint", code::validation_failed, "must be the URL of a push service");
  if (has_ended(d.s, c.session))
    return problem{code::session_revoked, "this session has ended: sign in again"};
  const auto* known = find_device(d.s, endpoint);
  if (known == nullptr || known->subscription != c.subscription) {
    if (known != nullptr) d.add(device_removed{known->id});
    d.add(device_added{{.id = d.ctx.make_id<device_id>(d.ctx.self.slot),
                        .subscription = c.subscription,
                        .created_at = d.ctx.now,
                        .session = c.session}});
    d.made.reply.created = true;
  } else if (c.session && known->session != c.session) {
    auto moved = *known;
    moved.session = c.session;
    d.add(device_added{std::move(moved)});
  }
  d.made.reply.content = reply_value{view_of(*find_device(d.s, endpoint))};
  return done{};
}

result<done> handle(draft& d, const remove_device& c) {
  if (std::ranges::count(d.s.devices, c.id, &device::id) == 0) return entity_not_found();
  d.add(device_removed{c.id});
  return done{};
}

result<done> handle(draft& d, const erase_person&) {
  d.add(closed{});
  return done{};
}

entity_id expected_sender(const command& c, const context& ctx) {
  if (std::holds_alternative<set_mail_status>(c)) return operator_caller;
  if (std::holds_alternative<post_notice>(c)) return ctx.caller;
  if (std::holds_alternative<receive_events>(c)) return event_log_of(owner_of(ctx));
  if (std::holds_alternative<send_held>(c) || std::holds_alternative<retry_message>(c) ||
      std::holds_alternative<receive_answer>(c) || std::holds_alternative<erase_person>(c) ||
      std::holds_alternative<end_gathering>(c))
    return ctx.self;
  return owner_of(ctx);
}

}  // namespace

RESALEHUB_SENDERS(sent<update_contact, mark_read, mark_some_read, set_preferences, stop_emails,
                       add_device, remove_device, resume_emails, session_notice>{sent_by::person},
                  sent<set_mail_status>{sent_by::operator_},
                  sent<post_notice>{sent_by::entity<restriction::restriction_id, market::market_id,
                                                    legal_pages::legal_pages_id>},
                  sent<receive_events>{sent_by::entity<event_log_id>},
                  sent<send_held, end_gathering, retry_message, receive_answer, erase_person>{
                      sent_by::self})

result<decision<event>> decide(const state& s, const command& c, const context& ctx) {
  if (s.is_closed || ctx.caller != expected_sender(c, ctx)) return entity_not_found();
  draft d{.s = s, .ctx = ctx};
  TRY_VOID(visit_one([&](const auto& one) { return handle(d, one); }, c));
  return std::move(d.made);
}

// -- ask ------------------------------------------------------------------------------------------

result<reply_value> ask(const state& s, const query&, const context& ctx) {
  if (ctx.caller != owner_of(ctx)) return entity_not_found();
  overview shown{.locale = s.contact.locale,
                 .preferences = s.preferences,
                 .devices = {},
                 .status = s.status,
                 .time_zone = s.contact.time_zone,
                 .mail_status = s.mail_status};
  for (const auto& one : s.devices) shown.devices.push_back(view_of(one));
  return reply_value{shown};
}

std::vector<user_id> data_owners(const state&) { return {}; }
std::vector<personal_rows> personal_rows_of(const state&, const user_id& owner) {
  return {owned_rows(owner, notifications_index(owner))};
}

namespace {

expiring_rows read_notification_rows(const entity_id& id, std::string_view bytes) {
  const auto read_seq = unpack_trusted<state>(bytes).status.read_seq();
  return {.index = notifications_index({id.slot, id.unique}),
          .time_of = [read_seq](std::string_view value) {
            const auto row = unpack_trusted<notification>(value);
            return row.seq <= read_seq ? std::optional{row.created_at} : std::nullopt;
          }};
}

}  // namespace

static const retention_rule retention{
    .time = &retention_times::notifications,
    .events = event_names<notified, marked_read, read_ahead, notice_held, held_sent, sms_counted,
                          retry_scheduled, retry_started, notice_gathered, gathering_ended,
                          session_notice>(),
    .rows = read_notification_rows};
RESALEHUB_ENTITY_KIND("inbox", .transitions = table.describe(), .hidden = {"auth"},
                      .personal_data = personal_data_use::exported_fields,
                      .at_trial_end = trial_fate::kept, .retention = &retention,
                      .indexes = {{"inbox", row_slot::id_in_index_name}})

}  // namespace resalehub::inbox
