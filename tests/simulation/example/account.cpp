#include "tests/simulation/example/account.hpp"

#include "actors/entity/typed_entity.hpp"

namespace resalehub::simulation::example {
namespace {

using decision_or_problem = result<decision<event>>;

problem account_frozen() { return {code::not_found, "this account is frozen"}; }

decision<event> decision_with(event made) {
  decision<event> out;
  out.events.push_back(std::move(made));
  return out;
}

/// Adds the money and notifies the clients that watch this account.
decision<event> receive(const context& ctx, std::int64_t amount_minor) {
  auto out = decision_with(deposited{amount_minor});
  out.effects.push_back(
      push{"account:" + to_text(ctx.self), ctx.version + 1, "account.deposited", "{}"});
  return out;
}

// -- decide ---------------------------------------------------------------------------------------

decision_or_problem on(const state& s, const deposit& c, const context& ctx) {
  if (s.frozen) return account_frozen();
  return receive(ctx, c.amount_minor);
}

decision_or_problem on(const state& s, const transfer& c, const context&) {
  if (s.frozen) return account_frozen();
  if (s.balance_minor < c.amount_minor)
    return problem{code::insufficient_stock, "the balance is too low"};
  auto out = decision_with(transfer_started{c.amount_minor});
  const auto tag = std::to_string(c.amount_minor);
  out.effects.push_back(send_to<command>(c.to, credit{c.amount_minor}, tag));
  return out;
}

decision_or_problem on(const state& s, const credit& c, const context& ctx) {
  if (s.frozen) return account_frozen();
  if (!account_id::has_same_kind(ctx.caller))
    return problem{code::forbidden, "only an account sends money"};
  return receive(ctx, c.amount_minor);
}

decision_or_problem on(const state& s, const freeze&, const context&) {
  if (s.frozen) return decision<event>{};
  return decision_with(frozen{});
}

/// The reply of the other account to a credit. It comes with the tag of the transfer, its amount.
decision_or_problem on(const state&, const receive_answer& c, const context&) {
  const std::int64_t amount_minor = std::stoll(c.tag);
  if (c.refused) return decision_with(transfer_returned{amount_minor});
  return decision_with(transfer_completed{amount_minor});
}

}  // namespace

decision_or_problem decide(const state& s, const command& c, const context& ctx) {
  return std::visit([&](const auto& one) { return on(s, one, ctx); }, c);
}

// -- apply ----------------------------------------------------------------------------------------

namespace {

void apply_event(state& s, const deposited& e) { s.balance_minor += e.amount_minor; }
void apply_event(state& s, const transfer_started& e) {
  s.balance_minor -= e.amount_minor;
  s.in_transit_minor += e.amount_minor;
}
void apply_event(state& s, const transfer_completed& e) { s.in_transit_minor -= e.amount_minor; }
void apply_event(state& s, const transfer_returned& e) {
  s.in_transit_minor -= e.amount_minor;
  s.balance_minor += e.amount_minor;
}
void apply_event(state& s, const frozen&) { s.frozen = true; }

}  // namespace

void apply(state& s, const event& e) {
  std::visit([&](const auto& one) { apply_event(s, one); }, e);
}

// -- show -----------------------------------------------------------------------------------------

std::string view_json(const state& s, const entity_id&) {
  return "{\"balance_minor\":" + std::to_string(s.balance_minor) + "}";
}

result<answer> ask(const state& s, const query&, const context&) { return answer{packed(s)}; }

void add_index_rows(const state& s, std::vector<index_row>& rows) {
  rows.push_back({"balances", std::to_string(s.balance_minor), ""});
}

const entity_kind& kind() {
  static const entity_kind made{.prefix = "acc",
                                .name = "account",
                                .make_entity = make_entity<state, command, event, query>};
  return made;
}

}  // namespace resalehub::simulation::example
