#include "examples/counters/counter.hpp"

#include "actors/entity/typed_entity.hpp"

namespace resalehub::counting {

RESALEHUB_SENDERS(sent<increment>{sent_by::visitor | sent_by::entity<counter_id>})

result<decision<event>> decide(const state&, const command&, const context& ctx) {
  decision<event> made{.events = {incremented{}}};
  if (const auto total = derive_id("total"); ctx.self != total)
    made.effects.emplace_back(send_to(total, increment{}));
  return made;
}

void apply(state& s, const event&) { ++s.version; }

view view_of(const state& s, const entity_id&) { return {.count = s.version}; }

result<reply_value> ask(const state& s, const query&, const context& ctx) {
  return reply_value{view_of(s, ctx.caller)};
}

RESALEHUB_ENTITY_KIND("counter", .personal_data = personal_data_use::none)

}  // namespace resalehub::counting
