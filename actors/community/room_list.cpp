#include "actors/community/room_list.hpp"

#include <algorithm>
#include <set>

#include "actors/auctions/bidder.hpp"
#include "actors/community/room.hpp"
#include "actors/entity/channels.hpp"
#include "actors/entity/push_types.hpp"
#include "actors/entity/refusals.hpp"
#include "actors/entity/row_key.hpp"
#include "actors/entity/typed_entity.hpp"
#include "base/encoding/json.hpp"

namespace resalehub::room_list {

room_list_id derive_id(const user_id& user) { return {user.slot, user.unique}; }

std::string sort_key_of(const entry& one) {
  return row_key::newest_first(one.summary.updated_at, one.room_id);
}

// -- decide ---------------------------------------------------------------------------------------

namespace {

constexpr auto table = make_state_machine<phase>({
    {phase::active, action<update_room>, role::saga, phase::active},
    {phase::active, action<block>, role::owner, phase::active},
});

user_id owner_of(const entity_id& self) { return {self.slot, self.unique}; }

std::vector<entry>::const_iterator find_room(const state& s, const room_id& room) {
  return std::find_if(s.entries.begin(), s.entries.end(),
                      [&](const entry& one) { return one.room_id == room; });
}

bool has_blocked(const state& s, const user_id& person) {
  return std::ranges::count(s.blocked, person) > 0;
}

result<decision<event>> handle(const state& s, const block& c, const context& ctx) {
  if (ctx.caller != owner_of(ctx.self) || c.person.is_none()) return entity_not_found();
  if (ctx.caller == c.person) return problem{code::forbidden, "you cannot block yourself"};
  const bool changes = has_blocked(s, c.person) != c.on;
  if (changes && c.on && s.blocked.size() >= blocks_max)
    return problem{code::limit_exceeded, "you cannot block any more people"};
  decision<event> d;
  if (changes) d.events.push_back(block_changed{.person = c.person, .on = c.on});
  if (changes && c.on)
    d.effects.emplace_back(send_to(bidder::derive_id(c.person), bidder::note_block{}));
  const room::set_block copy{.on = c.on, .list_version = s.version + d.events.size()};
  affected_rooms affected{.rooms = {},
                          .command = packed_as<room::command>(copy),
                          .is_full = s.entries.size() >= rooms_max};
  for (const auto& one : s.entries) {
    if (one.summary.partner != c.person) continue;
    affected.rooms.push_back(one.room_id);
    if (changes) d.effects.push_back(send_to(one.room_id, copy));
  }
  d.reply = {reply_value{affected}};
  return d;
}

result<decision<event>> handle(const state& s, const update_room& c, const context& ctx) {
  const entry now{.room_id = room_id{ctx.caller}, .summary = c.summary};
  const auto before = find_room(s, now.room_id);
  const bool is_known = before != s.entries.end();
  if (is_known && before->summary.room_version >= now.summary.room_version)
    return decision<event>{};
  decision<event> d{.events = {room_updated{now}}};
  if (const bool on = has_blocked(s, now.summary.partner); on != now.summary.blocks_partner)
    d.effects.push_back(
        send_to(now.room_id, room::set_block{.on = on, .list_version = s.version + 1}));
  if (!is_known && s.standing.number > 0) {
    auto notice = s.standing;
    if (notice.fraud) notice.announces_fraud = true;
    d.effects.push_back(send_to(now.room_id, notice));
  }
  const auto unread_before = is_known ? before->summary.unread : 0;
  const bool was_archived = is_known && before->summary.archived;
  if (now.summary.unread == unread_before && now.summary.archived == was_archived) return d;
  const auto total = s.unread_total - unread_before + now.summary.unread;
  d.effects.push_back(push_types::unread_updated.to(
      user_channel(owner_of(ctx.self)),
      {.room_id = now.room_id, .unread = now.summary.unread, .total = total}));
  return d;
}

result<decision<event>> handle(const state& s, const standing_notice& c, const context& ctx) {
  if (ctx.caller != owner_of(ctx.self)) return entity_not_found();
  decision<event> d;
  if (c.number <= s.standing.number) return d;
  d.events.push_back(c);
  std::set<user_id> warned;
  for (const auto& one : s.entries) {
    auto notice = c;
    if (c.fraud && warned.insert(one.summary.partner).second) notice.announces_fraud = true;
    d.effects.push_back(send_to(one.room_id, notice));
  }
  return d;
}

}  // namespace

RESALEHUB_SENDERS(sent<block, standing_notice>{sent_by::person},
                  sent<update_room>{sent_by::entity<room_id>})

RESALEHUB_DECIDE_BY_HANDLE()

// -- apply ----------------------------------------------------------------------------------------

void apply(state& s, const event& e) {
  ++s.version;
  if (const auto* notice = std::get_if<standing_notice>(&e)) {
    s.standing = *notice;
    return;
  }
  if (const auto* change = std::get_if<block_changed>(&e)) {
    std::erase(s.blocked, change->person);
    if (change->on) s.blocked.push_back(change->person);
    return;
  }
  const auto& now = std::get<room_updated>(e).entry;
  const auto remove = [&](std::vector<entry>::const_iterator which) {
    s.unread_total -= which->summary.unread;
    s.entries.erase(which);
  };
  if (const auto before = find_room(s, now.room_id); before != s.entries.end()) remove(before);
  const auto is_before = [](const entry& one, const std::string& position) {
    return sort_key_of(one) < position;
  };
  s.entries.insert(
      std::lower_bound(s.entries.begin(), s.entries.end(), sort_key_of(now), is_before), now);
  s.unread_total += now.summary.unread;
  if (s.entries.size() > rooms_max) remove(s.entries.end() - 1);
}

// -- ask ------------------------------------------------------------------------------------------

result<reply_value> ask(const state& s, const query& q, const context& ctx) {
  if (std::holds_alternative<check_contact>(q)) {
    if (has_blocked(s, user_id{ctx.caller}))
      return problem{code::user_blocked, "this person has blocked you"};
    return reply_value{done{}};
  }
  if (ctx.caller != owner_of(ctx.self)) return entity_not_found();
  if (std::holds_alternative<read_blocks>(q)) {
    block_list list;
    for (const auto& id : s.blocked) list.data.push_back({.id = id});
    return reply_value{list};
  }
  if (const auto* asked = std::get_if<find_dropped>(&q)) {
    std::set<room_id> unknown{asked->rooms.begin(), asked->rooms.end()};
    for (const auto& one : s.entries) unknown.erase(one.room_id);
    auto dropped = asked->rooms;
    std::erase_if(dropped, [&](const room_id& one) { return !unknown.contains(one); });
    return reply_value{dropped};
  }
  const auto& wanted = std::get<read_page>(q);
  const auto is_after = [](const std::string& position, const entry& one) {
    return position < sort_key_of(one);
  };
  const auto first = std::upper_bound(s.entries.begin(), s.entries.end(), wanted.after, is_after);
  page found{.entries = {},
             .has_more = false,
             .unread_total = s.unread_total,
             .is_full = s.entries.size() >= rooms_max};
  for (auto one = first; one != s.entries.end() && !found.has_more; ++one) {
    if (wanted.listing && wanted.listing != one->summary.listing) continue;
    if (wanted.archived && wanted.archived != one->summary.archived) continue;
    if (wanted.is_unread && one->summary.unread == 0) continue;
    if (found.entries.size() == wanted.limit) found.has_more = true;
    else found.entries.push_back(*one);
  }
  return reply_value{found};
}

// -- kind -----------------------------------------------------------------------------------------

RESALEHUB_ENTITY_KIND("room_list", .transitions = table.describe(),
                      .personal_data = personal_data_use::none, .at_trial_end = trial_fate::kept)

}  // namespace resalehub::room_list
