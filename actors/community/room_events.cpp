#include "actors/community/room_events.hpp"

#include <algorithm>

#include "actors/community/room_list.hpp"
#include "actors/entity/typed_entity.hpp"

namespace resalehub::room {

const reading_position& reading_position_of(const state& s, const entity_id& member) {
  return member == s.subject.buyer ? s.buyer_position : s.seller_position;
}

const user_id& partner_of(const state& s, const user_id& member) {
  return member == s.subject.buyer ? s.subject.seller : s.subject.buyer;
}

instant updated_at(const state& s) {
  const auto written_at = s.last_message ? s.last_message->created_at : s.opened_at;
  return s.deals ? std::max(written_at, s.deals->offer_at) : written_at;
}

void report_to_room_lists(const std::vector<user_id>& members, const state& after,
                          std::vector<effect>& effects) {
  for (const auto& member : members)
    effects.push_back(send_to(
        room_list::derive_id(member),
        room_list::update_room{{.updated_at = updated_at(after),
                                .unread = reading_position_of(after, member).count_unread(),
                                .room_version = after.version,
                                .listing = after.subject.listing,
                                .archived = reading_position_of(after, member).archived,
                                .partner = partner_of(after, member),
                                .blocks_partner = reading_position_of(after, member).blocks}}));
}

void hide_content(message& hidden) {
  hidden.text.clear();
  hidden.image.reset();
  hidden.warnings.reset();
  hidden.case_id = moderation::case_of(hidden.room_id, hidden.seq);
}

// -- apply ----------------------------------------------------------------------------------------

namespace {

/// Maximum number of ranges of unread messages that are kept for a member who never marks messages
/// as read. Beyond it, the oldest ones are joined, and marking a part of them as read may count
/// some messages as read.
constexpr std::size_t unread_runs_max = 64;

reading_position& position_to_change(state& s, const user_id& member) {
  return member == s.subject.buyer ? s.buyer_position : s.seller_position;
}

void add_unread_message(std::vector<unread_run>& runs, std::uint64_t seq) {
  if (!runs.empty() && runs.back().last + 1 == seq) {
    runs.back() = {.last = seq, .count = runs.back().count + 1};
    return;
  }
  runs.push_back({.last = seq, .count = 1});
  if (runs.size() <= unread_runs_max) return;
  runs[1].count += runs[0].count;
  runs.erase(runs.begin());
}

void leave_archives(state& s) {
  for (auto* member : {&s.buyer_position, &s.seller_position})
    if (!member->muted) member->archived = false;
}

template <class Id>
void keep_deal(std::vector<Id>& kept, const Id& id) {
  if (std::ranges::count(kept, id) > 0) return;
  if (kept.size() == deals_max) kept.erase(kept.begin());
  kept.push_back(id);
}

void apply_event(state& s, const opened& e) {
  s.id = e.id;
  s.subject = e.subject;
  s.opened_at = e.at;
  s.phase = phase::open;
}
void apply_event(state& s, const posted& e) {
  const auto& receiver = partner_of(s, e.sender);
  auto& position = position_to_change(s, receiver);
  add_unread_message(position.unread, e.seq);
  position.follows_pause = e.at - position.received_at >= notification_pause;
  if (!e.held) position.received_at = e.at;
  // The sender has read everything, unless there are unread messages before this one.
  if (auto& sender = position_to_change(s, e.sender); sender.unread.empty())
    sender.read_seq = e.seq;
  s.last_seq = e.seq;
  s.last_message = message{.id = e.id,
                           .room_id = s.id,
                           .seq = e.seq,
                           .sender_id = e.sender,
                           .client_msg_id = e.client_msg_id,
                           .text = {},
                           .created_at = e.at,
                           .image = e.image,
                           .warnings = e.warnings};
  if (s.changeable.size() == changeable_messages_max) s.changeable.erase(s.changeable.begin());
  std::erase_if(s.changeable,
                [&](const message& one) { return e.at - one.created_at > change_period; });
  if (e.held) hide_content(*s.last_message);
  else s.changeable.push_back(*s.last_message);
  s.last_message->text = e.text;
  leave_archives(s);
}
void apply_event(state& s, const adopted& e) {
  apply_event(s, opened{.id = e.id, .subject = e.subject, .at = e.at});
  s.is_closed = e.is_closed;
  s.imported = e.history;
}
/// After a member's old mark, even their own messages are unread, as they were in the old market.
void count_adopted_message(reading_position& member, std::optional<std::uint64_t> old_mark,
                           std::uint64_t seq) {
  if (old_mark && seq > *old_mark) add_unread_message(member.unread, seq);
  else if (member.unread.empty()) member.read_seq = seq;
}
void apply_event(state& s, const message_adopted& e) {
  if (!s.imported) s.imported = imported_history{};
  ++s.imported->messages;
  count_adopted_message(s.buyer_position, s.imported->buyer_read_seq, e.message.seq);
  count_adopted_message(s.seller_position, s.imported->seller_read_seq, e.message.seq);
  s.opened_at = std::min(s.opened_at, e.message.created_at);
  s.last_seq = e.message.seq;
  s.last_message = e.message;
}
void apply_event(state& s, const offer_linked& e) {
  if (!s.deals) s.deals = linked_deals{};
  keep_deal(s.deals->offers, e.offer);
  s.deals->offer_at = std::max(s.deals->offer_at, e.at);
  leave_archives(s);
}
void apply_event(state& s, const awaits_open_set& e) { s.awaits_open = e.on; }
void apply_event(state& s, const order_linked& e) {
  if (!s.deals) s.deals = linked_deals{};
  keep_deal(s.deals->orders, e.order);
}
void apply_event(state& s, const message_changed& e) {
  for (auto& one : s.changeable) {
    if (one.id != e.message.id) continue;
    one.version = e.message.version;
    one.deleted = e.message.deleted;
    one.image = e.message.image;
  }
  if (e.message.seq == s.last_seq) s.last_message = e.message;
  s.last_changed_seq = std::max(s.last_changed_seq, e.message.seq);
}
void apply_event(state& s, const message_moderated& e) {
  std::erase_if(s.changeable, [&](const message& one) { return one.id == e.message.id; });
  apply_event(s, message_changed{e.message});
}
void update_sent_pictures(state& s, const picture_use_changed& e) {
  for (auto* member : {&s.buyer_position, &s.seller_position})
    if (member->sent_pictures) member->sent_pictures->erase(e.seq);
  if (!e.sender || !e.image) return;
  auto& sender = position_to_change(s, *e.sender);
  auto& sent = sender.sent_pictures ? *sender.sent_pictures : sender.sent_pictures.emplace();
  sent.emplace(e.seq, *e.image);
  // A picture that is forgotten while it counts as hidden would never get its address back.
  while (sent.size() > sent_pictures_max && !sender.is_hidden_for_fraud()) sent.erase(sent.begin());
}
void apply_event(state& s, const picture_use_changed& e) {
  update_sent_pictures(s, e);
  auto& unshown = s.unshown_pictures ? *s.unshown_pictures : s.unshown_pictures.emplace();
  unshown.erase(e.seq);
  if (e.use && unshown.size() >= unshown_pictures_max) unshown.erase(unshown.begin());
  if (e.use) unshown.emplace(e.seq, *e.use);
  if (unshown.empty()) s.unshown_pictures.reset();
}
void apply_event(state& s, const block_set& e) {
  position_to_change(s, e.member).blocks = e.on;
  position_to_change(s, e.member).block_version = e.list_version;
}
void apply_event(state& s, const preferences_set& e) {
  position_to_change(s, e.member).muted = e.muted;
  position_to_change(s, e.member).archived = e.archived;
}
void apply_event(state& s, const standing_notice& e) { position_to_change(s, e.user).standing = e; }
void apply_event(state& s, const read_marked& e) {
  auto& position = position_to_change(s, e.member);
  position.read_seq = e.seq;
  auto& unread = position.unread;
  std::erase_if(unread, [&](const unread_run& run) { return run.last <= e.seq; });
  if (!unread.empty()) unread[0].count = std::min(unread[0].count, unread[0].last - e.seq);
}
void apply_event(state& s, const reported& e) {
  s.reported_at = e.at;
  s.report_scheduled = false;
}
void apply_event(state&, const fraud_announced&) {}
void apply_event(state& s, const closed&) { s.is_closed = true; }
void apply_event(state& s, const report_scheduled&) { s.report_scheduled = true; }

}  // namespace

RESALEHUB_APPLY_BY_EVENT()

}  // namespace resalehub::room
