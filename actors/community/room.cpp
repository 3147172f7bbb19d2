#include "actors/community/room.hpp"

#include <algorithm>
#include <numeric>

#include "actors/accounts/picture_use.hpp"
#include "actors/community/room_adoption.hpp"
#include "actors/community/room_events.hpp"
#include "actors/community/room_list.hpp"
#include "actors/entity/channels.hpp"
#include "actors/entity/push_types.hpp"
#include "actors/entity/refusals.hpp"
#include "actors/entity/row_key.hpp"
#include "actors/entity/typed_entity.hpp"
#include "base/encoding/json.hpp"

namespace resalehub::room {

std::string messages_index(const room_id& room) { return "messages/" + to_text(room); }

std::string channel_name(const room_id& room) { return "room:" + to_text(room); }

std::optional<problem> check_field_combination(const open_body& body) {
  if (body.listing_id.has_value() != body.order_id.has_value()) return std::nullopt;
  return invalid_field("", code::validation_failed, "either listing_id or order_id");
}

std::uint64_t reading_position::count_unread() const {
  return std::accumulate(unread.begin(), unread.end(), std::uint64_t{0},
                         [](std::uint64_t sum, const unread_run& run) { return sum + run.count; });
}

message without_fraud(message stored, const std::optional<user_id>& hidden_sender) {
  if (stored.sender_id != hidden_sender) return stored;
  hide_content(stored);
  stored.case_id.reset();
  stored.deleted = true;
  return stored;
}

moderation::content content_of(message shown) {
  auto text = std::exchange(shown.text, {});
  std::optional<std::string> picture_url;
  // Moderators must still see the picture if its sender deletes the message.
  if (shown.image) picture_url = "/v1/media/" + to_text(*shown.image) + "/review";
  return {.kind = moderation::content_kind::message,
          .entity = shown.room_id,
          .item = shown.seq,
          .author = shown.sender_id,
          .text = std::move(text),
          .link = "/messages/" + to_text(shown.room_id),
          .picture_url = std::move(picture_url),
          .origin = packed(shown)};
}

// -- decide ---------------------------------------------------------------------------------------

namespace {

constexpr auto table = make_state_machine<phase>({
    {phase::absent, action<open>, role::buyer, phase::open},
    {phase::absent, action<open>, role::seller, phase::open},
    {phase::absent, action<link_deal>, role::saga, phase::open},
    {phase::absent, action<adopt>, role::staff, phase::open},
    {phase::open, action<link_deal>, role::saga, phase::open},
    {phase::open, action<adopt_message>, role::staff, phase::open},
    {phase::open, action<post>, role::member, phase::open},
    {phase::open, action<mark_read>, role::member, phase::open},
    {phase::open, action<change_message>, role::member, phase::open},
    {phase::open, action<mute>, role::member, phase::open},
    {phase::open, action<archive>, role::member, phase::open},
    {phase::open, action<report>, role::system, phase::open},
});

using decision_result = result<decision<event>>;

bool is_member(const state& s, const entity_id& who) {
  return s.phase != phase::absent && (who == s.subject.buyer || who == s.subject.seller);
}

bool is_blocked(const state& s) { return s.buyer_position.blocks || s.seller_position.blocks; }
problem blocked_room_problem() { return {code::user_blocked, "one of you has blocked the other"}; }

since_format<8, user_id> hidden_sender_for(const state& s, const entity_id& reader) {
  const auto& partner = partner_of(s, user_id{reader});
  if (!reading_position_of(s, partner).is_hidden_for_fraud()) return {};
  return partner;
}

/// A text with a warning also counts after the seller's reply: the usual scam begins with a
/// greeting.
std::optional<problem> check_counted(const state& s, const moderation::screening& screened,
                                     const context& ctx) {
  const bool is_answered = s.buyer_position.received_at != instant{};
  if (!screened.is_uncounted || ctx.caller != s.subject.buyer || !s.subject.listing ||
      (s.deals && !s.deals->orders.empty()) || (is_answered && !screened.warnings))
    return std::nullopt;
  return problem{uncounted_opening, "the copies of this text are not counted yet"}
      .with("listing_id", to_text(*s.subject.listing))
      .with("seller_id", to_text(s.subject.seller));
}

moderation::screening screening_in_room(const state& s, moderation::screening screened) {
  const bool has_order = !s.subject.listing || (s.deals && !s.deals->orders.empty());
  if (screened.passes_after_order && has_order) screened.action = moderation::rule_action::flag;
  return screened;
}

std::vector<user_id> members_of(const state& s) { return {s.subject.buyer, s.subject.seller}; }

void push_change_notice(const std::vector<user_id>& members, const change_notice& notice,
                        std::vector<effect>& effects) {
  for (const auto& member : members)
    effects.push_back(push_types::room_updated.to(user_channel(member), notice));
}

/// Completes a decision that changes what these members see in their lists of rooms: pushes
/// `room.updated` to them, and reports to their lists now, or later if the last report is recent.
decision<event> with_member_notifications(const state& s, decision<event> d,
                                          const std::vector<user_id>& members, instant now) {
  const bool is_recent = now >= s.reported_at && now - s.reported_at < report_interval;
  const auto* new_message = std::get_if<posted>(&d.events.front());
  const auto last_seq = new_message ? new_message->seq : s.last_seq;
  const auto returns = [](const reading_position& one) { return one.archived && !one.muted; };
  const bool leaves_archive =
      new_message && (returns(s.buyer_position) || returns(s.seller_position));
  const bool reports_now = leaves_archive || (!is_recent && !s.report_scheduled);
  if (reports_now) {
    d.events.push_back(reported{now});
  } else if (!s.report_scheduled) {
    d.events.push_back(report_scheduled{});
    d.effects.push_back(set_timer_at<command>("report", s.reported_at + report_interval, report{}));
  }
  push_change_notice(members, {.room_id = s.id, .last_seq = last_seq}, d.effects);
  if (!reports_now) return d;
  state after = s;
  for (const auto& e : d.events) room::apply(after, e);
  report_to_room_lists(members, after, d.effects);
  return d;
}

decision_result handle(const state& s, const open& c, const context& ctx) {
  if (s.phase != phase::absent) {
    if (!is_member(s, ctx.caller)) return entity_not_found();
    if (!s.awaits_open || s.last_seq > 0) return decision<event>{};
    return decision<event>{.events = {awaits_open_set{false}}, .reply = {.created = true}};
  }
  const auto& [listing, order, buyer, seller] = c.subject;
  const bool is_buyer = ctx.caller == buyer;
  const bool may_open = is_buyer || (order && ctx.caller == seller);
  if (!may_open) return entity_not_found();
  if (buyer == seller)
    return problem{code::forbidden, "a seller cannot open a room with themselves"};
  TRY_VOID(table.next(s.phase, c, is_buyer ? role::buyer : role::seller));
  decision<event> d{
      .events = {opened{.id = room_id{ctx.self}, .subject = c.subject, .at = ctx.now}},
      .reply = {.created = true}};
  // Reporting a new room to the members' room lists does not start `report_interval`, so the first
  // message is also reported at once.
  state after = s;
  room::apply(after, d.events.front());
  push_change_notice(members_of(after), {.room_id = after.id, .last_seq = 0}, d.effects);
  report_to_room_lists(members_of(after), after, d.effects);
  return d;
}

decision_result handle(const state& s, const link_deal& c, const context& ctx) {
  TRY_VOID(table.next(s.phase, c, role::saga));
  const subject about{.listing = c.listing, .buyer = c.buyer, .seller = c.seller};
  const bool is_new = s.phase == phase::absent;
  if (ctx.self != derive_id(c.buyer, c.listing, ctx.parts) || c.buyer == c.seller ||
      (!is_new && s.subject.seller != c.seller))
    return entity_not_found();
  decision<event> d{.reply = empty_reply()};
  if (is_new)
    d.events = {opened{.id = room_id{ctx.self}, .subject = about, .at = ctx.now},
                awaits_open_set{true}};
  const auto known = s.deals.value_or(linked_deals{});
  if (c.order && std::ranges::count(known.orders, *c.order) == 0)
    d.events.push_back(order_linked{*c.order});
  if (offer_id::has_same_kind(ctx.caller)) {
    const offer_id offer{ctx.caller};
    if (c.at > known.offer_at || std::ranges::count(known.offers, offer) == 0)
      d.events.push_back(offer_linked{.offer = offer, .at = c.at});
  }
  if (d.events.empty()) return d;
  // An offer has only a few steps, so each is reported at once.
  state after = s;
  for (const auto& e : d.events) room::apply(after, e);
  push_change_notice(members_of(after), {.room_id = after.id, .last_seq = s.last_seq}, d.effects);
  report_to_room_lists(members_of(after), after, d.effects);
  return d;
}

/// Stores the row of a new or changed message and shows it to the members.
void store_and_push(const state& s, const message& one, std::vector<effect>& effects) {
  const bool is_new = one.seq > s.last_seq;
  const auto& change = one.deleted ? push_types::chat_deleted : push_types::chat_edited;
  effects.push_back(store_row{.index = messages_index(s.id),
                              .key = row_key::ascending(one.seq),
                              .value = packed(one)});
  effects.push_back(is_new ? push_types::chat_message.to(channel_name(s.id), one, one.seq)
                           : change.to(channel_name(s.id), one));
  if (!is_new)
    push_change_notice(members_of(s), {.room_id = s.id, .last_seq = s.last_seq}, effects);
}

/// Takes the picture of a message off its public address, or puts it back. A listing or another
/// message that shows the same picture keeps it public.
void count_hidden_picture(const picture_id& image, bool is_hidden, std::vector<effect>& effects) {
  const picture::id_list one{image};
  if (is_hidden) picture::report_uses<picture::count_hidden_use>({}, one, effects);
  else picture::report_uses<picture::count_hidden_use>(one, {}, effects);
}

/// Records whether a case hides the picture of a new or judged message. A use counts as hidden
/// once, even if both a case and its sender's fraud hide it.
void set_picture_hidden(const state& s, const message& of, const std::optional<picture_id>& image,
                        bool is_hidden, const context& ctx, decision<event>& d) {
  if (!image || !has_format<10>(ctx.format)) return;
  const auto seq = of.seq;
  std::optional<unshown_use> before;
  if (s.unshown_pictures && s.unshown_pictures->contains(seq)) before = s.unshown_pictures->at(seq);
  const auto after = is_hidden ? std::optional{unshown_use::hidden} : std::nullopt;
  const bool is_new = seq > s.last_seq;
  if ((before == after && !is_new) || before == unshown_use::withdrawn) return;
  picture_use_changed e{.seq = seq, .use = after};
  if (!is_hidden) {
    e.sender = of.sender_id;
    e.image = *image;
  }
  d.events.emplace_back(e);
  const auto& sender = reading_position_of(s, of.sender_id);
  const bool is_listed = sender.sent_pictures && sender.sent_pictures->contains(seq);
  const bool counted_before = before.has_value() || (is_listed && sender.is_hidden_for_fraud());
  const bool counts_now = is_hidden || sender.is_hidden_for_fraud();
  if (counted_before != counts_now) count_hidden_picture(*image, counts_now, d.effects);
}

decision_result handle(const state& s, const post& c, const context& ctx) {
  if (reading_position_of(s, ctx.caller).standing.is_restricted) return account_suspended_problem();
  TRY_VOID(table.next(s.phase, c, role::member));
  if (s.is_closed) return problem{code::gone, "the other member has deleted their account"};
  if (c.text.empty() && !c.image)
    return invalid_field("/text", code::validation_failed, "is required without a picture");
  if (is_blocked(s)) return blocked_room_problem();
  TRY_VOID(check_counted(s, c.screening, ctx));
  message made{.id = ctx.make_id<message_id>(s.id.slot),
               .room_id = s.id,
               .seq = s.last_seq + 1,
               .sender_id = user_id{ctx.caller},
               .client_msg_id = c.client_msg_id,
               .text = c.text,
               .created_at = ctx.now,
               .image = c.image,
               .warnings = c.screening.warnings};
  decision<event> d{.reply = {.content = reply_stored_row{}, .created = true}};
  const auto screened = screening_in_room(s, c.screening);
  if (screened.action != moderation::rule_action::allow)
    moderation::submit(content_of(made), screened,
                       screened.hides() ? moderation::standing{} : public_message, d.effects);
  if (screened.hides()) hide_content(made);
  d.events = {posted{.id = made.id,
                     .seq = made.seq,
                     .sender = made.sender_id,
                     .client_msg_id = made.client_msg_id,
                     .text = made.text,
                     .at = made.created_at,
                     .held = screened.hides(),
                     .image = made.image,
                     .warnings = made.warnings}};
  store_and_push(s, made, d.effects);
  picture::report_uses({}, picture::as_list(c.image), d.effects);
  set_picture_hidden(s, made, c.image, screened.hides(), ctx, d);
  return with_member_notifications(s, std::move(d), members_of(s), ctx.now);
}

decision_result handle(const state& s, const mark_read& c, const context& ctx) {
  TRY_VOID(table.next(s.phase, c, role::member));
  if (c.seq > s.last_seq)
    return problem{code::invalid_sequence, "this room has no message with this number"}.with(
        "last_seq", static_cast<std::int64_t>(s.last_seq));
  if (c.seq <= reading_position_of(s, ctx.caller).read_seq) return decision<event>{};
  const user_id reader{ctx.caller};
  decision<event> d{.events = {read_marked{.member = reader, .seq = c.seq}},
                    .effects = {push_types::chat_read.to(
                        channel_name(s.id), {.room_id = s.id, .reader_id = reader, .seq = c.seq})}};
  return with_member_notifications(s, std::move(d), {reader}, ctx.now);
}

decision_result handle(const state& s, const change_message& c, const context& ctx) {
  if (reading_position_of(s, ctx.caller).standing.is_restricted) return account_suspended_problem();
  const auto found = std::ranges::find(s.changeable, c.id, &message::id);
  problem too_late{code::invalid_transition, "this message can no longer be changed"};
  if (found == s.changeable.end()) return too_late;
  if (ctx.caller != found->sender_id)
    return problem{code::forbidden, "only its sender can change a message"};
  if (found->deleted && !c.text) return decision<event>{.reply = {reply_value{*found}}};
  if (found->deleted || ctx.now - found->created_at > change_period) return too_late;
  if (c.version && *c.version != found->version) return version_conflict(found->version);
  if (c.text && is_blocked(s)) return blocked_room_problem();
  const auto screened = screening_in_room(s, c.screening);
  if (screened.hides()) return moderation::content_blocked_problem();
  TRY_VOID(check_counted(s, c.screening, ctx));
  auto changed = *found;
  // An edit keeps the picture, and so its warning.
  if (c.screening.warnings || !c.text || !changed.image) changed.warnings = c.screening.warnings;
  changed.text = c.text.value_or("");
  changed.deleted = !c.text;
  if (changed.deleted) changed.image.reset();
  ++changed.version;
  decision<event> d{.events = {message_changed{changed}}, .reply = {reply_value{changed}}};
  moderation::submit(content_of(changed), screened, public_message, d.effects);
  store_and_push(s, changed, d.effects);
  if (!changed.deleted || !found->image) return d;
  picture::withdraw_use(*found->image, d.effects);
  // A verdict on an earlier report must not hide this use, which no longer counts.
  if (has_format<10>(ctx.format))
    d.events.emplace_back(picture_use_changed{.seq = changed.seq, .use = unshown_use::withdrawn});
  return d;
}

decision_result handle(const state& s, const moderation::verdict& c, const context& ctx) {
  message changed{};
  if (ctx.caller != moderation::case_of(ctx.self, c.content.item) ||
      !unpack(c.content.origin, changed))
    return entity_not_found();
  // The room does not know the version of an old message, but its own version is higher.
  changed.version = s.version + 1;
  changed.text = c.content.text;
  const auto image = changed.image;
  if (!c.standing.is_public()) hide_content(changed);
  decision<event> d{.events = {message_moderated{changed}}};
  set_picture_hidden(s, changed, image, !c.standing.is_public(), ctx, d);
  store_and_push(s, changed, d.effects);
  return d;
}

decision_result handle(const state& s, const set_block& c, const context& ctx) {
  const user_id member{ctx.caller.slot, ctx.caller.unique};  // a list has the id of its user
  if (!is_member(s, member)) return entity_not_found();
  decision<event> d;
  if (c.list_version <= reading_position_of(s, member).block_version) return d;
  d.events = {block_set{.member = member, .on = c.on, .list_version = c.list_version}};
  push_change_notice(members_of(s), {.room_id = s.id, .last_seq = s.last_seq}, d.effects);
  return d;
}

decision<event> set_preferences(const state& s, const preferences_set& e) {
  const auto& before = reading_position_of(s, e.member);
  if (e.muted == before.muted && e.archived == before.archived) return {};
  decision<event> d{.events = {e}};
  state after = s;
  room::apply(after, e);
  push_change_notice({e.member}, {.room_id = s.id, .last_seq = s.last_seq}, d.effects);
  report_to_room_lists({e.member}, after, d.effects);
  return d;
}
decision_result handle(const state& s, const mute& c, const context& ctx) {
  return set_preferences(s, {.member = user_id{ctx.caller},
                             .muted = c.on,
                             .archived = reading_position_of(s, ctx.caller).archived});
}
decision_result handle(const state& s, const archive& c, const context& ctx) {
  return set_preferences(s, {.member = user_id{ctx.caller},
                             .muted = reading_position_of(s, ctx.caller).muted,
                             .archived = c.on});
}

decision_result handle(const state& s, const report& c, const context& ctx) {
  TRY_VOID(table.next(s.phase, c, role::system));
  decision<event> d;
  if (!s.report_scheduled) return d;
  d.events = {reported{ctx.now}};
  state after = s;
  room::apply(after, d.events.front());
  report_to_room_lists(members_of(after), after, d.effects);
  return d;
}

decision_result handle(const state& s, const standing_notice& c, const context&) {
  decision<event> d;
  if (c.number <= reading_position_of(s, c.user).standing.number) return d;
  d.events.push_back(c);
  if (c.announces_fraud && !reading_position_of(s, c.user).standing.fraud)
    d.events.emplace_back(fraud_announced{c.user});
  if (const auto& sender = reading_position_of(s, c.user);
      sender.sent_pictures && hides_messages(c) != sender.is_hidden_for_fraud())
    for (const auto& [seq, image] : *sender.sent_pictures)
      count_hidden_picture(image, hides_messages(c), d.effects);
  push_change_notice({partner_of(s, c.user)}, {.room_id = s.id, .last_seq = s.last_seq}, d.effects);
  return d;
}

decision_result handle(const state& s, const erase_person&, const context&) {
  decision<event> d;
  if (!s.is_closed) d.events = {closed{}};
  return d;
}

template <class Command>
bool may_send_room_command(const state& s, const context& ctx) {
  return std::is_same_v<Command, open> || !ctx.is_from(sent_by::person) || is_member(s, ctx.caller);
}

}  // namespace

// The handler of a block repeats the room list's `set_block`, so that it takes effect at once.
RESALEHUB_SENDERS(sent<open, post, mark_read, change_message, mute, archive>{sent_by::person},
                  sent<set_block>{sent_by::entity<room_list::room_list_id> | sent_by::person},
                  sent<standing_notice>{sent_by::entity<room_list::room_list_id>},
                  sent<link_deal>{sent_by::entity<offer_id, order_id> | sent_by::gateway},
                  sent<moderation::verdict>{sent_by::entity<moderation::case_id>},
                  sent<adopt, adopt_message>{sent_by::operator_},
                  sent<report, erase_person>{sent_by::self})

result<decision<event>> decide(const state& s, const command& c, const context& ctx) {
  return visit_one(
      [&]<class Command>(const Command& one) -> decision_result {
        if (!may_send_room_command<Command>(s, ctx)) return entity_not_found();
        return handle(s, one, ctx);
      },
      c);
}

// -- ask, show ------------------------------------------------------------------------------------

view view_of(const state& s, const entity_id& viewer) {
  const auto& position = reading_position_of(s, viewer);
  const auto& other = viewer == s.subject.buyer ? s.seller_position : s.buyer_position;
  view shown{.id = s.id,
             .participants = {s.subject.buyer, s.subject.seller},
             .people = {{.id = s.subject.buyer}, {.id = s.subject.seller}},
             .context = {.listing_id = s.subject.listing, .order_id = s.subject.order},
             .last_message = s.last_message,
             .last_seq = s.last_seq,
             .read_seq = position.read_seq,
             .unread = position.count_unread(),
             .muted = position.muted,
             .archived = position.archived,
             .blocked = is_blocked(s),
             .updated_at = updated_at(s),
             .version = s.version,
             .partner_restricted = other.standing.is_restricted,
             .partner_is_fraud = other.standing.fraud.has_value()};
  if (shown.last_message)
    shown.last_message =
        without_fraud(*std::move(shown.last_message), hidden_sender_for(s, viewer));
  if (s.deals && !s.deals->offers.empty()) shown.latest_offer_id = s.deals->offers.back();
  if (s.deals && !s.deals->orders.empty()) shown.latest_order_id = s.deals->orders.back();
  return shown;
}

result<reply_value> ask(const state& s, const query& q, const context& ctx) {
  if (!is_member(s, ctx.caller)) return entity_not_found();
  if (is_one_of<read>(q)) return reply_value{view_of(s, ctx.caller)};
  if (is_one_of<read_deals>(q))
    return reply_value{deals_response{.subject = s.subject,
                                      .opened_at = s.opened_at,
                                      .deals = s.deals.value_or(linked_deals{})}};
  return reply_value{
      membership_response{s.last_seq, s.last_changed_seq, hidden_sender_for(s, ctx.caller)}};
}

// -- public events --------------------------------------------------------------------------------

constexpr auto message_events = make_event_types<message_event_data>({
    {"message.created", "A member posted a chat message."},
    {"message.edited", "The sender edited a chat message."},
    {"message.deleted", "The sender deleted a chat message."},
    {"message.held", "A rule hid the text of a new chat message."},
    {"message.moderated", "A moderator hid or released the text of a chat message."},
    {"room.unread", "The other member wrote for the first time in ten minutes."},
});
constexpr auto fraud_events = make_event_types<fraud_announced>({
    {"room.fraud_warning", "The other member was suspended or banned for fraud."},
});

void add_feed_events(const state& s, const event& e, feed_writer& feed) {
  if (const auto* fraud = std::get_if<fraud_announced>(&e))
    feed.add(fraud_events["room.fraud_warning"], *fraud, {partner_of(s, fraud->sender_id)});
  if (const auto* change = std::get_if<message_changed>(&e)) {
    const auto& now = change->message;
    feed.add(now.deleted ? message_events["message.deleted"] : message_events["message.edited"],
             {.message_id = now.id, .sender_id = now.sender_id, .seq = now.seq}, members_of(s));
  }
  if (const auto* change = std::get_if<message_moderated>(&e)) {
    const auto& now = change->message;
    const message_event_data data{.message_id = now.id, .sender_id = now.sender_id, .seq = now.seq};
    const auto& receiver = partner_of(s, now.sender_id);
    feed.add(message_events["message.moderated"], data, members_of(s));
    if (!now.case_id && !reading_position_of(s, receiver).muted && !is_blocked(s))
      feed.add(message_events["room.unread"], data, {receiver});
  }
  const auto* one = std::get_if<posted>(&e);
  if (one == nullptr) return;
  const auto& receiver = partner_of(s, one->sender);
  const message_event_data data{.message_id = one->id, .sender_id = one->sender, .seq = one->seq};
  if (one->held) return feed.add(message_events["message.held"], data, {one->sender});
  feed.add(message_events["message.created"], data, {one->sender, receiver});
  if (const auto& theirs = reading_position_of(s, receiver); theirs.follows_pause && !theirs.muted)
    feed.add(message_events["room.unread"], data, {receiver});
}

// -- kind -----------------------------------------------------------------------------------------

void add_index_rows(const state& s, std::vector<index_row>& rows) {
  if (s.phase == phase::absent) return;
  for (const auto& member : members_of(s))
    rows.push_back({.index = room_list::all_rooms_index(member),
                    .key = to_text(partner_of(s, member)) + row_key::of_id(s.id),
                    .value = {}});
}

std::vector<user_id> data_owners(const state& s) { return {s.subject.buyer, s.subject.seller}; }
user_id data_owner(const state&, const message& one) { return one.sender_id; }
user_id data_owner(const state&, const posted& e) { return e.sender; }
std::vector<personal_rows> personal_rows_of(const state& s) {
  return {emptied_rows<message>(s, messages_index(s.id))};
}

RESALEHUB_ENTITY_KIND("room", .transitions = table.describe(),
                      .event_types = describe_events(message_events, fraud_events),
                      .personal_data = personal_data_use::exported_view,
                      .at_trial_end = trial_fate::kept,
                      .indexes = {
                          {"messages", row_slot::id_in_index_name},
                          {.name = "rooms", .slot_of = row_slot::id_ends_key, .since_format = 9}})

void announce_offer(const context& ctx, const listing_id& listing, const user_id& buyer,
                    const user_id& seller, std::vector<effect>& effects) {
  const link_deal link{.listing = listing, .buyer = buyer, .seller = seller, .at = ctx.now};
  effects.push_back(send_to(derive_id(buyer, listing, ctx.parts), link));
}

}  // namespace resalehub::room
