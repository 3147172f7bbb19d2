#include "actors/community/room_adoption.hpp"

#include "actors/community/room_events.hpp"
#include "actors/entity/refusals.hpp"
#include "actors/entity/row_key.hpp"

namespace resalehub::room {
namespace {

void report_adoption(state s, decision<event>& d) {
  room::apply(s, d.events.front());
  report_to_room_lists({s.subject.buyer, s.subject.seller}, s, d.effects);
}

}  // namespace

result<decision<event>> handle(const state& s, const adopt& c, const context& ctx) {
  if (s.phase != phase::absent) return decision<event>{};
  if (c.subject.buyer == c.subject.seller)
    return problem{code::forbidden, "a room needs two different members"};
  decision<event> d{.events = {adopted{.id = room_id{ctx.self},
                                       .subject = c.subject,
                                       .at = c.opened_at,
                                       .is_closed = c.is_closed,
                                       .history = {.buyer_read_seq = c.buyer_read_seq,
                                                   .seller_read_seq = c.seller_read_seq},
                                       .first_version = c.first_version}},
                    .reply = {.created = true}};
  report_adoption(s, d);
  return d;
}

result<decision<event>> handle(const state& s, const adopt_message& c, const context&) {
  if (s.phase == phase::absent || (c.sender != s.subject.buyer && c.sender != s.subject.seller))
    return entity_not_found();
  const auto adopted_count = s.imported ? s.imported->messages : 0;
  if (c.number <= adopted_count) return decision<event>{};
  if (c.number > adopted_count + 1)
    return problem{code::invalid_sequence, "an earlier message of this conversation is missing"};
  const message made{.id = c.id,
                     .room_id = s.id,
                     .seq = s.last_seq + 1,
                     .sender_id = c.sender,
                     .client_msg_id = c.client_msg_id,
                     .text = c.text,
                     .created_at = c.created_at,
                     .deleted = c.text.empty()};
  decision<event> d{.events = {message_adopted{made}},
                    .reply = {.created = true},
                    .effects = {store_row{.index = messages_index(s.id),
                                          .key = row_key::ascending(made.seq),
                                          .value = packed(made)}}};
  if (!c.has_next) report_adoption(s, d);
  return d;
}

}  // namespace resalehub::room
