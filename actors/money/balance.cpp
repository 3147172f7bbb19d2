#include "actors/money/balance.hpp"

#include <algorithm>
#include <utility>

#include "actors/accounting/tax_record.hpp"
#include "actors/accounts/quota.hpp"
#include "actors/accounts/staff_alert.hpp"
#include "actors/accounts/user/user.hpp"
#include "actors/entity/refusals.hpp"
#include "actors/entity/row_key.hpp"
#include "actors/entity/typed_entity.hpp"
#include "actors/market/active_settings.hpp"
#include "actors/market/seller_report_commands.hpp"
#include "actors/money/ledger.hpp"
#include "actors/money/months.hpp"
#include "actors/money/payout.hpp"
#include "base/bug.hpp"

namespace resalehub::balance {

payout_id next_payout_id(const entity_id& balance, const currency_balance& one) {
  return {balance.slot,
          derive_ulid(to_text(balance), one.currency.text(), std::to_string(one.payouts))};
}

user_id debtor_of(std::string_view key) {
  const auto id = id_from_text<balance_id>(key.substr(0, key.find('/')));
  check(id.has_value(), "the key of a debt starts with the id of a balance");
  return seller_of(*id);
}

void leftovers::add(const money& change) {
  const money sum{in(change.currency) + change.amount, change.currency};
  std::erase_if(amounts, [&](const money& one) { return one.currency == change.currency; });
  if (sum.amount != 0) amounts.push_back(sum);
}

std::int64_t leftovers::in(currency unit) const {
  for (const auto& one : amounts)
    if (one.currency == unit) return one.amount;
  return 0;
}

// -- apply ----------------------------------------------------------------------------------------

namespace {

currency_balance& find_or_add(state& s, currency unit) {
  for (auto& one : s.currencies)
    if (one.currency == unit) return one;
  return s.currencies.emplace_back(currency_balance{.currency = unit});
}

void apply_event(state& s, const booked& e) {
  auto& sums = find_or_add(s, e.currency).sums;
  sums.pending += e.change.pending;
  sums.frozen += e.change.frozen;
  sums.available += e.change.available;
}
void apply_event(state& s, const advertising_charged& e) {
  auto& one = find_or_add(s, e.cost.currency);
  one.sums.available -= e.cost.amount;
  one.advertising += e.cost.amount;
}
void apply_event(state& s, const claimed& e) {
  auto& one = find_or_add(s, e.amount.currency);
  if (e.number) {
    (one.adopted ? *one.adopted : one.adopted.emplace()).insert(*e.number);
  } else {
    ++one.payouts;
    while (one.adopted && one.adopted->erase(one.payouts) > 0) ++one.payouts;
    one.advertising = 0;
    s.leftovers.reset();
  }
  if (has_bug(bug::earning_claimed_twice) && one.payouts == 1) return;
  one.sums.available -= e.amount.amount;
}
void apply_event(state& s, const destination_set& e) {
  s.id = e.id;
  s.destination = e.destination;
}
void apply_event(state& s, const held& e) { s.held_until = e.until; }
void apply_event(state& s, const standing_notice& e) { s.standing = e; }
void apply_event(state& s, const scheduled& e) {
  s.phase = phase::payable;
  s.next_payout_at = e.at;
}
void apply_event(state& s, const unscheduled&) {
  s.phase = phase::collecting;
  s.next_payout_at.reset();
}
void apply_event(state& s, const first_sale_counted& e) {
  s.first_sales.push_back(e.order);
  s.first_sales_until = e.until;
}
void apply_event(state& s, const leftovers_added& e) {
  if (!s.leftovers || s.leftovers->account_ref != e.change.account_ref)
    s.leftovers = leftovers{.account_ref = e.change.account_ref};
  for (const auto& one : e.change.amounts) s.leftovers->add(one);
}
void apply_event(state& s, const written_off& e) {
  find_or_add(s, e.amount.currency).sums.available += e.amount.amount;
}
void apply_event(state& s, const counted& e) { yearly_sales::add_sales(s.sold, e.change); }
void apply_event(state& s, const rated& e) { s.rating = e.rating; }
void apply_event(state& s, const tax_hold& e) { s.tax_hold = e; }
void apply_event(state& s, const credit_use& e) { s.credit = e; }
void apply_event(state& s, const counted_cost& e) {
  add_cost(s.costs ? *s.costs : s.costs.emplace(), e);
}
void apply_event(state& s, const costs_forgiven&) {
  s.costs.reset();
  if (s.credit) s.credit->cancellations = 0;
}
void apply_event(state& s, const opening_kept& e) {
  auto& kept = s.openings ? *s.openings : s.openings.emplace();
  kept.months.insert(e.month);
  for (const auto& [month, sums] : e.changes) kept.changes[month] = sums;
}
void apply_event(state& s, const drop_openings& e) {
  auto& [months, changes, round] = s.openings ? *s.openings : s.openings.emplace();
  months.erase(months.upper_bound(e.after_month), months.end());
  changes.erase(changes.lower_bound(months.empty() ? "" : *months.rbegin()), changes.end());
  ++round;
}

}  // namespace

RESALEHUB_APPLY_BY_EVENT()

// -- decide ---------------------------------------------------------------------------------------

namespace {

constexpr auto table = make_state_machine<phase>({
    {phase::collecting, action<scheduled>, role::system, phase::payable},
    {phase::payable, action<claimed>, role::system, phase::payable},
    {phase::payable, action<unscheduled>, role::system, phase::collecting},
});

bool pays_at_once(const context& ctx) { return ctx.settings && ctx.settings->pays_at_once(); }

/// The settings replace the schedule that the seller has got from the options.
payout_schedule schedule_of(const state& s, const context& ctx) {
  auto schedule = s.destination.schedule;
  if (!ctx.settings) return schedule;
  const auto terms = ctx.settings->terms();
  if (const auto days = terms.payout_interval_days)
    schedule.interval_ms = std::chrono::days{days->value};
  if (terms.payout_minimum) schedule.amount_min = terms.payout_minimum->value;
  if (pays_at_once(ctx)) schedule.interval_ms = std::chrono::seconds{1};
  return schedule;
}

instant end_of_hold(const state& s, const context& ctx) {
  return pays_at_once(ctx) ? instant{} : s.held_until;
}

/// Returns the smallest amount that the schedule pays out. Its own is in the market's currency.
std::int64_t minimum_of(const state& s, currency unit, const context& ctx) {
  const auto& minimum = s.destination.minimum;
  const money own{schedule_of(s, ctx).amount_min,
                  ctx.settings ? ctx.settings->document().currency : unit};
  return std::max(rough_worth(own, unit),
                  minimum && minimum->currency == unit ? minimum->amount : 0);
}

std::int64_t debt_of(const state& s, currency unit) {
  for (const auto& one : s.currencies)
    if (one.currency == unit)
      return std::max<std::int64_t>(-(one.sums.pending + one.sums.frozen + one.sums.available), 0);
  return 0;
}

/// Returns true if a debt in another currency holds the payouts in `unit`. Advertising does not: a
/// seller pays for it in the market's currency, and may never sell in that.
bool waits_for_debt(const state& s, currency unit, const context& ctx) {
  return market::safeguards_in(ctx).payout_checks &&
         std::ranges::any_of(s.currencies, [&](const currency_balance& one) {
           return one.currency != unit && debt_of(s, one.currency) > one.advertising;
         });
}

/// The credit is counted in this currency.
currency main_currency(const context& ctx) { return market::safeguards_in(ctx).currency.value(); }

/// Pending earnings do not count against a debt here, because a refund can take them away.
std::int64_t advances_of(const state& s, currency main) {
  auto used = s.credit ? reserved_worth(*s.credit, main) : 0;
  for (const auto& one : s.currencies)
    used += rough_worth({std::max<std::int64_t>(-one.sums.available, 0), one.currency}, main);
  return used;
}

used_credit used_credit_of(const state& s, const context& ctx) {
  const auto main = main_currency(ctx);
  used_credit used{.advances = advances_of(s, main)};
  if (s.credit && ctx.now < s.credit->cancellations_until) used.costs = s.credit->cancellations;
  for (const auto& one : costs_in(s.costs.value_or(std::vector<counted_cost>{}), main)) {
    if (one.counts_until <= ctx.now) continue;
    used.costs += one.amount;
    if (one.amount > 0) used.counted_costs.push_back(one);
  }
  used.costs = std::max<std::int64_t>(used.costs, 0);
  return used;
}

bool has_credit_for(const state& s, const use_credit& c, const context& ctx) {
  if (c.amount < 0 || c.has_arisen || has_bug(bug::labels_on_credit)) return true;
  const auto limit = market::safeguards_in(ctx).credit.value;
  const auto main = main_currency(ctx);
  const auto used = is_advance(c.purpose) ? advances_of(s, main) : used_credit_of(s, ctx).costs;
  if (c.purpose == credit_purpose::cancellation || c.purpose == credit_purpose::extra)
    return used < limit;
  if (used == 0 && limit > 0 && c.amount <= c.label_price) return true;
  const bool is_label = c.purpose == credit_purpose::label;
  const auto needed = is_label ? std::max(c.amount, c.label_price) : c.amount;
  return used + rough_worth({needed, c.currency.value_or(main)}, main) <= limit;
}

bool are_payouts_stopped(const state& s) {
  return s.standing.is_restricted || (s.tax_hold && s.tax_hold->is_held);
}

bool is_payable(const state& s, const currency_balance& one, std::int64_t amount_min) {
  return !are_payouts_stopped(s) && !s.destination.account_ref.empty() && one.sums.available > 0 &&
         one.sums.available >= amount_min;
}

/// Each seller has a fixed moment in the interval, so that the provider does not get all payouts at
/// once.
instant next_payout_time(const state& s, instant after, const context& ctx) {
  const auto interval = schedule_of(s, ctx).interval_ms.count();
  const auto offset = interval * ctx.self.slot / slots_max;
  return std::max(after + milliseconds{interval - (after.unix_ms + interval - offset) % interval},
                  end_of_hold(s, ctx));
}

/// Completes a decision, so that the timer runs exactly while something can be paid out.
decision<event> with_schedule(state s, decision<event> d, const context& ctx) {
  for (const auto& e : d.events) balance::apply(s, e);
  const bool has_payable = std::any_of(
      s.currencies.begin(), s.currencies.end(),
      [&](const auto& one) { return is_payable(s, one, minimum_of(s, one.currency, ctx)); });
  if (has_payable && s.phase == phase::collecting) {
    const auto at = next_payout_time(s, ctx.now, ctx);
    d.events.emplace_back(scheduled{at});
    d.effects.emplace_back(set_timer_at<command>("payout", at, pay_out{}));
  } else if (!has_payable && s.phase == phase::payable) {
    d.events.emplace_back(unscheduled{});
    d.effects.emplace_back(cancel_timer{"payout"});
  }
  return d;
}

store_row store_item(const payout_id& of, const entity_id& source, const money& amount,
                     const context& ctx) {
  const payout_item item{.payout_id = of,
                         .source_id = source,
                         .amount = amount,
                         .created_at = ctx.now};
  return {.index = std::string{items_index},
          .key = to_text(of) + row_key::ascending(ctx.version),
          .value = packed(item)};
}

/// `source` gets the id of that payout as its reply. The event has the change of `amount`.
decision<event> add_to_next_payout(state s, const entity_id& source, const event& e,
                                   const money& amount, const context& ctx) {
  const auto next = next_payout_id(ctx.self, find_or_add(s, amount.currency));
  return with_schedule(std::move(s),
                       {.events = {e},
                        .reply = {.content = reply_value{next}},
                        .effects = {store_item(next, source, amount, ctx)}},
                       ctx);
}

/// Completes a decision that changes the sums in this currency, so that `debts_index` follows. The
/// rows are stored and not derived, because balances of older formats have none.
decision<event> with_debt_row(state s, currency unit, decision<event> d, const context& ctx) {
  const bool had_debt = debt_of(s, unit) > 0;
  for (const auto& e : d.events) balance::apply(s, e);
  const money debt{debt_of(s, unit), unit};
  const auto key = to_text(ctx.self) + '/' + unit.text();
  if (debt.amount > 0)
    d.effects.emplace_back(
        store_row{.index = std::string{debts_index}, .key = key, .value = packed(debt)});
  else if (had_debt)
    d.effects.emplace_back(erase_row{.index = std::string{debts_index}, .key = key});
  return d;
}

/// Rates the years with these sales, and tells the tax record if the rating changes. Without a
/// `duty`, the rating keeps what it knows of it.
void add_rating(const state& s, std::span<const yearly_sales::quarter_sales> sold,
                const market::seller_report_duty* duty, decision<event>& d, const context& ctx) {
  auto rating = s.rating.value_or(yearly_sales::rating{});
  std::vector<price> limits;
  if (!rating.years.empty()) limits = rating.years.back().limits;
  if (duty != nullptr) {
    rating = yearly_sales::with_duty(std::move(rating), *duty, ctx.now);
    limits = duty->limits;
  }
  rating = yearly_sales::rate(std::move(rating), sold, limits, ctx.now);
  if (rating.years.empty() || s.rating == rating) return;
  d.events.emplace_back(rated{rating});
  d.effects.emplace_back(
      send_to(tax_record::derive_id(seller_of(ctx.self)),
              tax_record::note_rating{.number = s.version + d.events.size(), .rating = rating}));
}

/// The node's copy of the settings may be old, so only `rate_years` turns the duty off.
void count_sales(const state& s, const yearly_sales::quarter_sales& change, decision<event>& d,
                 const context& ctx) {
  d.events.emplace_back(counted{change});
  const auto* duty = ctx.settings ? &ctx.settings->duties().seller_report : nullptr;
  if (duty != nullptr && !duty->on) duty = nullptr;
  if (duty == nullptr && !s.rating) return;
  auto sold = s.sold;
  yearly_sales::add_sales(sold, change);
  add_rating(s, sold, duty, d, ctx);
}

result<decision<event>> handle(const state& s, const book& c, const context& ctx) {
  const booked e{.currency = c.currency, .change = c.change};
  decision<event> d{.events = {e}, .reply = empty_reply()};
  if (c.change.available != 0)
    d = add_to_next_payout(s, c.order, e, {c.change.available, c.currency}, ctx);
  d = with_debt_row(s, c.currency, std::move(d), ctx);
  if (c.sold) count_sales(s, *c.sold, d, ctx);
  return d;
}

result<decision<event>> handle(const state& s, const rate_years& c, const context& ctx) {
  decision<event> d;
  add_rating(s, s.sold, &c.duty, d, ctx);
  return d;
}

result<decision<event>> handle(const state& s, const keep_opening& c, const context& ctx) {
  const auto kept = s.openings.value_or(statement_openings{});
  decision<event> d{.reply = empty_reply()};
  if (c.round != kept.round || kept.months.contains(c.month)) return d;
  d.events = {opening_kept{.month = c.month, .changes = c.changes}};
  d.effects = {
      store_row{.index = openings_index(ctx.self), .key = c.month, .value = packed(c.sources)}};
  return d;
}

result<decision<event>> handle(const state&, const drop_openings& c, const context&) {
  return decision<event>{.events = {c}, .reply = empty_reply()};
}

result<decision<event>> handle(const state& s, const tax_hold& c, const context& ctx) {
  if (s.tax_hold && c.number <= s.tax_hold->number) return decision<event>{};
  return with_schedule(s, {.events = {c}}, ctx);
}

result<decision<event>> handle(const state& s, const confirm_payout& c, const context& ctx) {
  problem stopped{code::invalid_transition, "the payouts of this seller are stopped"};
  if (ctx.now < end_of_hold(s, ctx))
    return std::move(stopped).with("held_until", s.held_until.unix_ms);
  // An earning of the payout may have been frozen or taken back since its claim.
  const bool is_overdrawn = std::ranges::any_of(s.currencies, [&](const currency_balance& one) {
    return c.currency && *c.currency == one.currency && -one.sums.available > one.advertising;
  });
  if (are_payouts_stopped(s) || is_overdrawn || (c.currency && waits_for_debt(s, *c.currency, ctx)))
    return stopped;
  return decision<event>{};
}

/// The buyer's quota admits each payment, so it gets a copy of the limits that chargebacks cause.
decision<event> with_payment_limits(state s, decision<event> d, const context& ctx) {
  for (const auto& e : d.events) balance::apply(s, e);
  const auto costs = costs_in(s.costs.value_or(std::vector<counted_cost>{}), main_currency(ctx));
  const auto limit = market::safeguards_in(ctx).credit.value;
  d.effects.emplace_back(
      send_to(quota::of_buyer(seller_of(ctx.self)),
              quota::chargeback_limits{.number = s.version,
                                       .no_debit_until = end_of_chargebacks(costs, 1),
                                       .no_purchase_until = end_of_chargebacks(costs, limit)}));
  return d;
}

result<decision<event>> handle(const state& s, const use_credit& c, const context& ctx) {
  if (!has_credit_for(s, c, ctx))
    return problem{code::credit_exhausted,
                   is_advance(c.purpose) ? "debts or open labels have used up the credit"
                                         : "the costs of the last 90 days have used up the credit"};
  if (c.amount == 0) return decision<event>{};
  if (is_advance(c.purpose)) {
    auto use = s.credit.value_or(credit_use{});
    reserve(use, c.amount, c.currency);
    return decision<event>{.events = {use}};
  }
  decision<event> d{.events = {counted_cost{.source_id = ctx.caller,
                                            .purpose = c.purpose,
                                            .amount = c.amount,
                                            .counts_until = ctx.now + cost_memory,
                                            .currency = c.currency}}};
  if (c.purpose != credit_purpose::chargeback) return d;
  if (c.amount > 0) d.effects.emplace_back(user::find_staff(user::alert_topic::chargeback_lost));
  return with_payment_limits(s, std::move(d), ctx);
}

result<decision<event>> handle(const state& s, const forgive_costs&, const context& ctx) {
  if (used_credit_of(s, ctx).costs == 0) return decision<event>{.reply = empty_reply()};
  return with_payment_limits(s, {.events = {costs_forgiven{}}, .reply = empty_reply()}, ctx);
}

decision<event> alert_of_lost_chargeback(const receive_answer& staff, const context& ctx) {
  decision<event> d;
  user::alert_staff(
      staff,
      {.topic = user::alert_topic::chargeback_lost, .subject = seller_of(ctx.self), .deadline = {}},
      d.effects);
  return d;
}

result<decision<event>> handle(const state& s, const write_off& c, const context& ctx) {
  const money debt{debt_of(s, c.amount.currency), c.amount.currency};
  if (c.amount.amount <= 0)
    return invalid_field("/amount", code::validation_failed, "must be more than 0");
  if (c.amount.amount > debt.amount)
    return problem{code::invalid_transition, "the seller's debt is smaller than this amount"};
  const auto seller = seller_of(ctx.self);
  auto d = add_to_next_payout(s, ctx.self, written_off{.seller = seller, .amount = c.amount},
                              c.amount, ctx);
  d.reply.content = reply_view{};
  ledger::post_seller_credit(d.effects, ctx, ledger::reason::write_off, seller, c.amount);
  return with_debt_row(s, debt.currency, std::move(d), ctx);
}

bool is_new_first_sale(const state& s, const count_sale& c) {
  // The rule may have been turned on after the seller's first sales.
  const bool is_established =
      s.first_sales.empty() &&
      std::ranges::any_of(s.currencies, [](const auto& one) { return one.payouts > 0; });
  return !is_established && s.first_sales.size() < c.rule.count &&
         std::ranges::count(s.first_sales, c.order) == 0;
}

instant end_of_first_sales_hold(const state& s, const count_sale& c, instant now) {
  const auto until = s.first_sales_until.value_or(now);
  return is_new_first_sale(s, c) ? std::max(until, now + c.rule.hold_ms) : until;
}

result<decision<event>> handle(const state& s, const count_sale& c, const context& ctx) {
  const auto until = end_of_first_sales_hold(s, c, ctx.now);
  decision<event> d{.reply = {.content = reply_value{until}}};
  if (is_new_first_sale(s, c)) d.events = {first_sale_counted{.order = c.order, .until = until}};
  return d;
}

result<decision<event>> handle(const state& s, const add_leftovers& c, const context&) {
  const auto& current = s.destination.account_ref;
  if (!current.empty() && current != c.change.account_ref) return decision<event>{};
  return decision<event>{.events = {leftovers_added{c.change}}};
}

result<decision<event>> handle(const state& s, const reopen& c, const context& ctx) {
  const booked e{.currency = c.amount.currency, .change = {.available = c.amount.amount}};
  auto d = add_to_next_payout(s, ctx.caller, e, c.amount, ctx);
  ledger::post_payout(d.effects, ctx, ledger::reason::release, ctx.caller, seller_of(ctx.self),
                      c.amount);
  return with_debt_row(s, c.amount.currency, std::move(d), ctx);
}

/// Completes a decision whose events have moved the amount from this payout to the next one.
decision<event> move_to_next_payout(const state& s, const payout_id& from, const money& amount,
                                    decision<event> d, const context& ctx) {
  auto after = s;
  for (const auto& e : d.events) balance::apply(after, e);
  const auto next = next_payout_id(ctx.self, find_or_add(after, amount.currency));
  if (amount.amount != 0) {
    d.effects.emplace_back(store_item(from, from, {-amount.amount, amount.currency}, ctx));
    d.effects.emplace_back(store_item(next, from, amount, ctx));
  }
  return with_schedule(s, with_debt_row(s, amount.currency, std::move(d), ctx), ctx);
}

result<decision<event>> handle(const state& s, const correct_claim& c, const context& ctx) {
  const auto [excess, unit] = c.excess;
  decision<event> d{.events = {booked{.currency = unit, .change = {.available = excess}}}};
  ledger::post_payout(d.effects, ctx, excess > 0 ? ledger::reason::release : ledger::reason::claim,
                      ctx.caller, seller_of(ctx.self), {std::abs(excess), unit});
  return move_to_next_payout(s, payout_id{ctx.caller}, c.excess, std::move(d), ctx);
}

std::optional<std::uint64_t> find_payout_number(const entity_id& balance,
                                                const currency_balance& one, const payout_id& id) {
  for (std::uint64_t number = 0; number < one.payouts + lost_payouts_max; ++number)
    if (next_payout_id(balance, {.currency = one.currency, .payouts = number}) == id) return number;
  return std::nullopt;
}

result<decision<event>> handle(state s, const adopt_payout& c, const context& ctx) {
  const auto [amount, unit] = c.amount;
  const auto one = find_or_add(s, unit);
  const auto number = find_payout_number(ctx.self, one, c.id);
  if (!number || has_bug(bug::lost_transfer_ignored)) return entity_not_found();
  decision<event> d;
  if (*number >= one.payouts && !(one.adopted && one.adopted->contains(*number))) {
    const bool is_next = *number == one.payouts;
    const auto seller = seller_of(ctx.self);
    claimed e{.payout = c.id, .amount = c.amount};
    if (!is_next) e.number = *number;
    d.events = {e};
    ledger::post_payout(d.effects, ctx, ledger::reason::claim, c.id, seller, c.amount);
    payout::create made{.details = {.id = c.id,
                                    .seller_id = seller,
                                    .amount = c.amount,
                                    .created_at = c.created_at},
                        .account_ref = c.account_ref,
                        .retry_ms = s.destination.schedule.interval_ms};
    if (is_next && s.leftovers && s.leftovers->account_ref == c.account_ref)
      made.leftovers = s.leftovers;
    d.effects.emplace_back(send_to(c.id, made));
    // The items that have gathered so far belong to the next payout.
    const money rest{(is_next ? one.sums.available : 0) - amount, unit};
    d = move_to_next_payout(s, c.id, rest, std::move(d), ctx);
    balance::apply(s, e);
  }
  // Pending earnings do not cover this debt: their orders may be cancelled as never shipped.
  d.reply.content = reply_value{std::max<std::int64_t>(-find_or_add(s, unit).sums.available, 0)};
  return d;
}

result<decision<event>> handle(const state& s, const book_lost_sale& c, const context& ctx) {
  const booked e{.currency = c.change.currency, .change = {.available = c.change.amount}};
  auto d = add_to_next_payout(s, ctx.caller, e, c.change, ctx);
  d.reply = empty_reply();
  ledger::post_seller_credit(d.effects, ctx, ledger::reason::lost_sale, seller_of(ctx.self),
                             c.change);
  return with_debt_row(s, e.currency, std::move(d), ctx);
}

result<decision<event>> handle(const state& s, const charge_postage& c, const context& ctx) {
  const money change{-c.cost.amount, c.cost.currency};
  const booked e{.currency = change.currency, .change = {.available = change.amount}};
  auto d = add_to_next_payout(s, c.shipment, e, change, ctx);
  d.reply = empty_reply();
  if (auto use = s.credit; use && c.released_credit) {
    reserve(*use, -*c.released_credit, currency_of_credit(c.cost.currency, ctx.format));
    d.events.emplace_back(*use);
  }
  return with_debt_row(s, change.currency, std::move(d), ctx);
}

result<decision<event>> handle(state s, const charge_extra& c, const context& ctx) {
  const auto [cost, unit] = c.cost;
  if (cost > 0 && (find_or_add(s, unit).sums.available < cost || waits_for_debt(s, unit, ctx)))
    return problem{code::credit_exhausted, "the available earnings do not cover the price"};
  const booked e{.currency = unit, .change = {.available = -cost}};
  auto d = add_to_next_payout(s, ctx.caller, e, {-cost, unit}, ctx);
  d.reply = empty_reply();
  return with_debt_row(s, unit, std::move(d), ctx);
}

/// All clicks until the next payout are one item, whose row each charge replaces.
result<decision<event>> handle(state s, const charge_advertising& c, const context& ctx) {
  const auto& one = find_or_add(s, c.cost.currency);
  auto funds = one.sums.pending + one.sums.available - c.cost.amount;
  const auto on_credit =
      c.cost.amount - std::clamp<std::int64_t>(one.sums.available, 0, c.cost.amount);
  if (const auto main = main_currency(ctx);
      one.sums.available <= c.cost.amount &&
      advances_of(s, main) + rough_worth({on_credit, c.cost.currency}, main) >=
          market::safeguards_in(ctx).credit.value)
    funds = no_funds;
  decision<event> d{.reply = {.content = reply_value{funds}}};
  if (c.cost.amount == 0) return d;
  const payout_item item{.payout_id = next_payout_id(ctx.self, one),
                         .source_id = ctx.self,
                         .amount = {-one.advertising - c.cost.amount, one.currency},
                         .created_at = ctx.now};
  d.events = {advertising_charged{c.cost}};
  d.effects = {store_row{.index = std::string{items_index},
                         .key = to_text(item.payout_id) + "advertising",
                         .value = packed(item)}};
  return with_schedule(s, with_debt_row(s, c.cost.currency, std::move(d), ctx), ctx);
}

result<decision<event>> handle(const state& s, const set_destination& c, const context& ctx) {
  decision<event> d;
  if (c.destination.account_version <= s.destination.account_version) return d;
  d.events = {destination_set{.id = balance_id{ctx.self}, .destination = c.destination}};
  return with_schedule(s, std::move(d), ctx);
}

decision<event> with_new_schedule(const state& s, decision<event> d, const context& ctx) {
  if (s.phase == phase::payable) d.events.emplace_back(unscheduled{});
  return with_schedule(s, std::move(d), ctx);
}

result<decision<event>> handle(const state& s, const hold& c, const context& ctx) {
  if (seller_of(ctx.caller) != seller_of(ctx.self)) return entity_not_found();
  return with_new_schedule(s, {.events = {held{std::max(c.until, s.held_until)}}}, ctx);
}

result<decision<event>> handle(const state& s, const standing_notice& c, const context& ctx) {
  if (ctx.caller != seller_of(ctx.self)) return entity_not_found();
  if (c.number <= s.standing.number) return decision<event>{};
  return with_schedule(s, {.events = {c}}, ctx);
}

result<decision<event>> start_payouts(const state& s, bool ignores_minimum, const context& ctx) {
  const auto seller = seller_of(ctx.self);
  decision<event> d{.reply = empty_reply()};
  if (ctx.now < end_of_hold(s, ctx)) return with_new_schedule(s, std::move(d), ctx);
  auto unsent = s.leftovers;
  if (unsent && unsent->account_ref != s.destination.account_ref) unsent.reset();
  bool has_waiting = false;
  for (const auto& one : s.currencies) {
    if (!is_payable(s, one, ignores_minimum ? 0 : minimum_of(s, one.currency, ctx))) continue;
    if (waits_for_debt(s, one.currency, ctx)) {
      has_waiting = true;
      continue;
    }
    const auto id = next_payout_id(ctx.self, one);
    const money amount{one.sums.available, one.currency};
    d.events.emplace_back(claimed{.payout = id, .amount = amount});
    ledger::post_payout(d.effects, ctx, ledger::reason::claim, id, seller, amount);
    d.effects.emplace_back(send_to(
        id, payout::create{
                .details = {.id = id, .seller_id = seller, .amount = amount, .created_at = ctx.now},
                .account_ref = s.destination.account_ref,
                .retry_ms = s.destination.schedule.interval_ms,
                .leftovers = std::exchange(unsent, std::nullopt)}));
  }
  return has_waiting ? with_new_schedule(s, std::move(d), ctx)
                     : with_schedule(s, std::move(d), ctx);
}

constexpr std::string_view verified_email_tag = "verified_email";

/// Real money goes only to a seller with a verified address. The onboarding checks that, too, but a
/// payout account may be older than that check.
result<decision<event>> handle(const state& s, const pay_out&, const context& ctx) {
  if (!ctx.settings || !ctx.settings->has_real_money() || !has_format<10>(ctx.format))
    return start_payouts(s, false, ctx);
  return decision<event>{.reply = empty_reply(),
                         .effects = {send_to(seller_of(ctx.self), user::check_verified_email{},
                                             std::string{verified_email_tag})}};
}
result<decision<event>> handle(const state& s, const receive_answer& c, const context& ctx) {
  if (c.tag != verified_email_tag) return alert_of_lost_chargeback(c, ctx);
  // A deleted account answers with not_found, and still gets its money.
  if (c.refused && c.refused->code == code::not_verified)
    return with_new_schedule(s, {.reply = empty_reply()}, ctx);
  return start_payouts(s, false, ctx);
}
result<decision<event>> handle(const state& s, const erase_person& c, const context& ctx) {
  if (ctx.now < s.held_until)
    return decision<event>{.effects = {set_timer_at<command>("remainder", s.held_until, c)}};
  return start_payouts(s, true, ctx);
}

}  // namespace

RESALEHUB_SENDERS(
    sent<book, count_sale, drop_openings>{sent_by::entity<earning_id>},
    sent<keep_opening>{sent_by::gateway},
    sent<reopen, add_leftovers, confirm_payout, correct_claim>{sent_by::entity<payout_id>},
    sent<adopt_payout>{sent_by::entity<reconciliation_id>},
    sent<book_lost_sale>{sent_by::entity<payment_id>},
    sent<rate_years>{sent_by::entity<seller_report::seller_report_id>},
    sent<tax_hold>{sent_by::entity<tax_record::tax_record_id>},
    sent<write_off>{sent_by::operator_ | sent_by::entity<approval_id>},
    sent<charge_advertising>{sent_by::entity<campaign_id>},
    sent<charge_postage>{sent_by::entity<order_id>},
    sent<use_credit>{sent_by::entity<order_id, extra_id, payment_id>},
    sent<forgive_costs>{sent_by::staff}, sent<charge_extra>{sent_by::entity<extra_id>},
    sent<set_destination>{sent_by::entity<payout_account_id>},
    sent<hold>{sent_by::person | sent_by::entity<payout_account_id>},
    sent<standing_notice>{sent_by::person}, sent<pay_out>{sent_by::self | sent_by::operator_},
    sent<erase_person, receive_answer>{sent_by::self})

result<decision<event>> decide(const state& s, const command& c, const context& ctx) {
  auto d = visit_one([&](const auto& one) { return handle(s, one, ctx); }, c);
  if (!d || d->events.empty() || !s.openings || s.openings->months.empty()) return d;
  // An opening in the future was kept while the clock was ahead, and would lack this change.
  if (const auto month = accounting::month_of(ctx.now); *s.openings->months.rbegin() > month)
    d->events.emplace_back(drop_openings{month});
  return d;
}

// -- ask, show, index, feed -----------------------------------------------------------------------

view view_of(const state& s, const entity_id&) {
  view shown{.balances = {}, .next_payout_at = s.next_payout_at, .version = s.version};
  for (const auto& one : s.currencies) {
    const money minimum{minimum_of(s, one.currency, {}), one.currency};
    shown.balances.push_back(
        {.pending = {one.sums.pending, one.currency},
         .frozen = {one.sums.frozen, one.currency},
         .available = {one.sums.available, one.currency},
         .minimum_payout = s.id.is_none() ? std::nullopt : std::optional{minimum}});
  }
  return shown;
}

/// Money that is available by now has a timer, unless the owner has lowered the minimum since.
static std::optional<payout_obstacle> find_obstacle(state s, currency unit, bool is_available,
                                                    const context& ctx) {
  using enum payout_obstacle;
  const auto sums = find_or_add(s, unit).sums;
  const auto amount = sums.available + (is_available ? 0 : sums.pending);
  if (s.standing.is_restricted) return restricted;
  if (s.destination.account_ref.empty()) return no_account;
  if (are_payouts_stopped(s)) return tax_data;
  if (amount <= 0 || waits_for_debt(s, unit, ctx)) return debt;
  if (amount < minimum_of(s, unit, ctx) || (is_available && !s.next_payout_at))
    return below_minimum;
  return std::nullopt;
}

static payout_plan make_plan(const state& s, const plan_payout& q, const context& ctx) {
  auto from = q.from;
  if (q.sale) from = std::max(from, end_of_first_sales_hold(s, *q.sale, from));
  from = from + q.hold_ms;
  payout_plan plan{.at = from, .obstacle = find_obstacle(s, q.currency, from <= ctx.now, ctx)};
  if (plan.obstacle) return plan;
  const bool is_in_next = s.next_payout_at && from <= *s.next_payout_at;
  plan.at = is_in_next ? *s.next_payout_at : next_payout_time(s, from, ctx);
  return plan;
}

result<reply_value> ask(const state& s, const query& q, const context& ctx) {
  if (ctx.caller != seller_of(ctx.self) && !ctx.is_from(sent_by::staff)) return entity_not_found();
  if (std::holds_alternative<read_credit>(q)) return reply_value{used_credit_of(s, ctx)};
  if (std::holds_alternative<read_openings>(q))
    return reply_value{s.openings.value_or(statement_openings{})};
  if (std::holds_alternative<read_sales>(q))
    return reply_value{sales_view{.sold = s.sold, .account_ref = s.destination.account_ref}};
  if (const auto* wanted = std::get_if<plan_payout>(&q))
    return reply_value{make_plan(s, *wanted, ctx)};
  auto shown = view_of(s, ctx.caller);
  for (auto& one : shown.balances)
    if (auto& minimum = one.minimum_payout) minimum->amount = minimum_of(s, minimum->currency, ctx);
  shown.waits_for_debt = std::ranges::any_of(s.currencies, [&](const currency_balance& one) {
    return one.sums.available > 0 && waits_for_debt(s, one.currency, ctx);
  });
  return reply_value{std::move(shown)};
}

void add_index_rows(const state& s, std::vector<index_row>& rows) {
  if (s.phase != phase::payable) return;
  rows.push_back({.index = std::string{payable_index}, .key = to_text(s.id), .value = {}});
}

constexpr auto balance_events = make_event_types<event_data>({
    {"balance.written_off", "The marketplace has written off `amount` of a seller's debt."},
});

void add_feed_events(const state&, const event& e, feed_writer& feed) {
  if (const auto* waived = std::get_if<written_off>(&e))
    feed.add(balance_events["balance.written_off"],
             {.seller_id = waived->seller, .amount = waived->amount}, {waived->seller});
}

std::vector<user_id> data_owners(const state&) { return {}; }
/// An amount below the minimum is paid out by the deletion. The earnings stand for the other sums.
bool has_open_money(const state& s) {
  return std::ranges::any_of(s.currencies, [&](const currency_balance& one) {
    const bool is_remainder =
        is_payable(s, one, 0) &&
        (s.phase == phase::collecting || !is_payable(s, one, minimum_of(s, one.currency, {})));
    // Only a sale can pay for advertising on credit, and a person who leaves need not make one.
    const bool owes_only_clicks = one.sums.available < 0 && -one.sums.available <= one.advertising;
    return one.sums.available != 0 && !is_remainder && !owes_only_clicks;
  });
}

RESALEHUB_ENTITY_KIND("balance", .transitions = table.describe(),
                      .event_types = describe_events(balance_events),
                      .personal_data = personal_data_use::exported_view,
                      .at_trial_end = trial_fate::removed, .timers_move_money = true,
                      .indexes = {{"payable", row_slot::id_text_starts_key},
                                  {"debts", row_slot::id_text_starts_key},
                                  {"payout_items", row_slot::id_text_starts_key},
                                  {"openings", row_slot::id_in_index_name},
                                  {"postings", row_slot::id_ends_key},
                                  {"ledger", row_slot::id_text_starts_key}},
                      .reads_settings = true)

}  // namespace resalehub::balance
