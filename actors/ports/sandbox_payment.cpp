#include "actors/ports/sandbox_payment.hpp"

#include "actors/entity/refusals.hpp"
#include "actors/entity/row_key.hpp"
#include "actors/entity/typed_entity.hpp"
#include "base/json.hpp"

namespace resalehub::sandbox_charge {

charge_id derive_id(std::string_view key) {
  const auto checkout = id_from_text<checkout_id>(key.substr(0, key.find('/')));
  return {checkout ? checkout->slot : derive_slot("charge", key), derive_ulid("charge", key)};
}

// -- decide ---------------------------------------------------------------------------------------

namespace {

constexpr auto table = make_state_machine<phase>({
    {phase::absent, action<payment::charge>, role::saga, phase::unanswered},
    {phase::absent, action<payment::captured>, role::system, phase::captured},
    {phase::absent, action<payment::declined>, role::system, phase::declined},
    {phase::absent, action<payment::action_required>, role::system, phase::action_required},
    {phase::absent, action<payment::cancel>, role::saga, phase::cancelled},
    {phase::unanswered, action<payment::cancel>, role::saga, phase::cancelled},
});

/// Returns the outcome that this payment method stands for; nothing for the method that is never
/// answered.
std::optional<payment::outcome> outcome_of_method(std::string_view method, const charge_id& id) {
  if (method == "pm_sandbox_timeout") return std::nullopt;
  if (method == "pm_card_visa") return payment::captured{id};
  if (method == "pm_card_authenticationRequired") return payment::action_required{};
  if (method == "pm_card_visa_chargeDeclined") return payment::declined{"generic_decline"};
  return payment::declined{"unknown_payment_method"};
}

using decision_result = result<decision<event>>;

decision<event> reply_or_defer(const std::optional<payment::outcome>& outcome) {
  if (!outcome) return {.reply = {.content = reply_deferred{}}};
  return {.reply = {.content = reply_bytes{packed(*outcome)}}};
}

decision_result handle(const state& s, const payment::charge& c, const context& ctx) {
  const charge_id id{ctx.self};
  if (s.phase == phase::cancelled) return reply_or_defer(payment::cancelled{});
  if (s.phase != phase::absent) return reply_or_defer(outcome_of_method(s.charge.method, id));
  const auto outcome = outcome_of_method(c.method, id);
  const auto to =
      outcome ? std::visit([&](const auto& one) { return table.next(s.phase, one, role::system); },
                           *outcome)
              : table.next(s.phase, c, role::saga);
  if (!to) return to.problem();
  auto d = reply_or_defer(outcome);
  d.events = {charge_requested{.id = id, .charge = c, .request = ctx.request, .outcome = *to}};
  return d;
}

decision_result handle(const state& s, const payment::cancel& c, const context& ctx) {
  const charge_id id{ctx.self};
  if (s.phase == phase::captured) return reply_or_defer(payment::captured{id});
  auto d = reply_or_defer(payment::cancelled{});
  // The charge has already ended without a capture.
  if (!table.next(s.phase, c, role::saga)) return d;
  d.events = {cancelled{id}};
  if (s.phase == phase::unanswered)
    d.deferred_replies = {{.request = s.waiting,
                           .by = {},
                           .content = reply_bytes{packed(payment::outcome{payment::cancelled{}})}}};
  return d;
}

}  // namespace

result<decision<event>> decide(const state& s, const command& c, const context& ctx) {
  if (user_id::has_same_kind(ctx.caller)) return entity_not_found();
  return std::visit([&](const auto& one) { return handle(s, one, ctx); }, c);
}

// -- apply ----------------------------------------------------------------------------------------

namespace {

void apply_event(state& s, const charge_requested& e) {
  s.id = e.id;
  s.phase = e.outcome;
  s.charge = e.charge;
  s.waiting = e.request;
}
void apply_event(state& s, const cancelled& e) {
  s.id = e.id;
  s.phase = phase::cancelled;
  s.waiting = {};
}

}  // namespace

void apply(state& s, const event& e) {
  std::visit([&](const auto& one) { apply_event(s, one); }, e);
  ++s.version;
}

// -- ask, show, index -----------------------------------------------------------------------------

std::string view_json(const state& s, const entity_id&) {
  return to_json(view{.id = s.id,
                      .status = s.phase,
                      .amount = s.charge.amount,
                      .checkout_id = s.charge.checkout_id,
                      .version = s.version});
}

result<answer> ask(const state& s, const query&, const context& ctx) {
  if (s.phase == phase::absent) return entity_not_found();
  return answer{.bytes = view_json(s, ctx.caller), .version = s.version};
}

void add_index_rows(const state& s, std::vector<index_row>& rows) {
  if (s.phase != phase::captured) return;
  const capture_row row{.amount = s.charge.amount, .checkout_id = s.charge.checkout_id};
  rows.push_back({.index = std::string{captures_index},
                  .key = row_key::lowest_amount_first(0, s.id),
                  .value = packed(row)});
}

// -- kind -----------------------------------------------------------------------------------------

const entity_kind& kind() {
  static const entity_kind made{.prefix = charge_id::kind,
                                .name = "sandbox_charge",
                                .make_entity = make_entity<state, command, event, query>,
                                .transitions = table.describe()};
  return made;
}

}  // namespace resalehub::sandbox_charge
