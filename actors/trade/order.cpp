#include "actors/trade/order.hpp"

#include "actors/accounts/user.hpp"
#include "actors/entity/channels.hpp"
#include "actors/entity/refusals.hpp"
#include "actors/entity/row_key.hpp"
#include "actors/entity/typed_entity.hpp"
#include "base/json.hpp"

namespace resalehub::order {

std::string buyer_orders_index(const user_id& buyer) { return "orders/" + to_text(buyer); }

// -- decide ---------------------------------------------------------------------------------------

namespace {

constexpr auto table = make_state_machine<phase>({
    {phase::absent, action<place>, role::saga, phase::paid},
});

}  // namespace

result<decision<event>> decide(const state& s, const command& c, const context& ctx) {
  if (!checkout_id::has_same_kind(ctx.caller)) return entity_not_found();
  const auto& wanted = std::get<place>(c);
  const checkout_id checkout{ctx.caller};
  if (s.phase != phase::absent) {
    if (s.checkout == checkout) return decision<event>{.reply = empty_reply()};
    return problem{code::already_exists, "this order belongs to another checkout"};
  }
  if (auto to = table.next(s.phase, wanted, role::saga); !to) return to.problem();
  const auto& buyer = wanted.details.buyer;
  const auto& seller = wanted.details.seller;
  return decision<event>{
      .events = {placed{.id = order_id{ctx.self}, .checkout = checkout, .details = wanted.details}},
      .reply = empty_reply(),
      .effects = {send_to<user::command>(seller, user::record_sale{wanted.details.placed_at}),
                  push{.channel = user_channel(buyer), .type = "order.updated", .body = {}},
                  push{.channel = user_channel(seller), .type = "order.updated", .body = {}}}};
}

// -- apply ----------------------------------------------------------------------------------------

void apply(state& s, const event& e) {
  const auto& p = std::get<placed>(e);
  s.id = p.id;
  s.checkout = p.checkout;
  s.details = p.details;
  s.phase = phase::paid;
  ++s.version;
}

// -- ask, show, index -----------------------------------------------------------------------------

std::string view_json(const state& s, const entity_id& viewer) {
  const auto viewer_role = viewer == s.details.seller ? role::seller : role::buyer;
  return to_json(view{.id = s.id,
                      .order_group_id = s.details.group,
                      .checkout_id = s.checkout,
                      .buyer_id = s.details.buyer,
                      .buyer = {.id = s.details.buyer},
                      .seller_id = s.details.seller,
                      .seller = {.id = s.details.seller},
                      .status = s.phase,
                      .payment_status = payment_phase::captured,
                      .lines = make_line_views(s.details.lines),
                      .totals = {.total = s.details.total},
                      .placed_at = s.details.placed_at,
                      .version = s.version,
                      .allowed_actions = table.allowed_actions(s.phase, viewer_role)});
}

std::string push_body_json(const state& s) {
  return to_json(order_updated{.order_id = s.id, .status = s.phase});
}

result<answer> ask(const state& s, const query&, const context& ctx) {
  const bool may_see =
      s.phase != phase::absent && (ctx.caller == s.details.buyer || ctx.caller == s.details.seller);
  if (!may_see) return entity_not_found();
  return answer{.bytes = view_json(s, ctx.caller), .version = s.version};
}

void add_index_rows(const state& s, std::vector<index_row>& rows) {
  if (s.phase == phase::absent) return;
  rows.push_back({.index = buyer_orders_index(s.details.buyer),
                  .key = row_key::newest_first(s.details.placed_at, s.id),
                  .value = {}});
}

// -- kind -----------------------------------------------------------------------------------------

const entity_kind& kind() {
  static const entity_kind made{.prefix = order_id::kind,
                                .name = "order",
                                .make_entity = make_entity<state, command, event, query>,
                                .transitions = table.describe()};
  return made;
}

}  // namespace resalehub::order
