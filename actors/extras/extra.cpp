#include "actors/extras/extra.hpp"

#include "actors/accounts/quota.hpp"
#include "actors/catalog/listing/listing.hpp"
#include "actors/entity/decision_draft.hpp"
#include "actors/entity/refusals.hpp"
#include "actors/entity/row_key.hpp"
#include "actors/entity/typed_entity.hpp"
#include "actors/extras/allowance.hpp"
#include "actors/extras/prices.hpp"
#include "actors/market/figure_names.hpp"
#include "actors/money/balance.hpp"
#include "actors/money/ledger.hpp"
#include "actors/money/payment.hpp"

namespace resalehub::extra {

using extras::extra_kind;

result<priced_benefit> find_terms(const market::active_settings* settings, extras::benefit wanted) {
  const auto not_sold = [] {
    return problem{code::not_found, "the market does not sell this in this category"};
  };
  const auto* prices = extras::prices_in(settings, wanted.category);
  if (prices == nullptr) return not_sold();
  const auto terms = [&](const std::optional<price>& cost,
                         std::int64_t days) -> result<priced_benefit> {
    if (!cost) return not_sold();
    wanted.category = extras::category_of(*prices);
    wanted.days = days;
    if (wanted.kind == extra_kind::pass) wanted.listing_id.reset();
    return priced_benefit{.benefit = wanted, .price = cost->value};
  };
  switch (wanted.kind) {
    case extra_kind::listing_fee: return terms(prices->listing_fee, 0);
    case extra_kind::bump: return terms(prices->bump, 0);
    case extra_kind::featured: return terms(prices->featured, prices->featured_days.value);
    case extra_kind::pass: break;
  }
  return terms(prices->pass, prices->pass_days.value);
}

// -- apply ----------------------------------------------------------------------------------------

namespace {

void apply_event(state& s, const started& e) {
  s.id = e.id;
  s.phase = phase::paying;
  s.benefit = e.purchase.expected.benefit;
  s.price = e.purchase.expected.price;
  s.payment_method = e.purchase.payment_method;
  s.limits = e.purchase.limits;
  s.created_at = e.at;
  s.withdrawal_days = e.purchase.withdrawal_days;
}
void apply_event(state& s, const payment_reported& e) { s.payment = e.report; }
void apply_event(state& s, const action_required&) { s.phase = phase::action_required; }
void apply_event(state& s, const authorized&) { s.phase = phase::paying; }
void apply_event(state& s, const failed& e) {
  s.phase = phase::failed;
  s.decline_code = e.decline_code;
}
void apply_event(state& s, const paid&) {
  s.phase = phase::granting;
  s.is_paid = true;
}
void apply_event(state& s, const granted& e) {
  s.phase = phase::granted;
  s.ends_at = e.ends_at;
}
void apply_event(state& s, const revoked& e) {
  s.phase = phase::revoked;
  s.end_reason = e.reason;
  s.ends_at.reset();
  s.days_left = e.days_left;
}
void apply_event(state& s, const chargeback_won&) {
  s.phase = phase::granting;
  s.end_reason.reset();
}
void apply_event(state& s, const withdrawn& e) { s.withdrawal = e; }
void apply_event(state& s, const credit_counted& e) { s.credit_used = e.total; }
void apply_event(state& s, const refund_requested&) { s.is_refund_due = true; }
void apply_event(state& s, const money_returned& e) { s.returned = e.total; }

}  // namespace

RESALEHUB_APPLY_BY_EVENT()

// -- decide ---------------------------------------------------------------------------------------

namespace {

constexpr auto table = make_state_machine<phase>({
    {phase::absent, action<buy>, role::seller, phase::paying},
    {phase::paying, action<action_required>, role::system, phase::action_required},
    {phase::paying, action<paid>, role::system, phase::granting},
    {phase::paying, action<failed>, role::system, phase::failed},
    {phase::action_required, action<authorized>, role::system, phase::paying},
    {phase::action_required, action<failed>, role::system, phase::failed},
    {phase::granting, action<granted>, role::system, phase::granted},
    {phase::granting, action<revoked>, role::system, phase::revoked},
    {phase::granted, action<revoked>, role::system, phase::revoked},
    {phase::granted, action<refund>, role::staff, phase::revoked},
    {phase::granted, action<withdraw>, role::seller, phase::revoked},
    {phase::revoked, action<refund>, role::staff, phase::revoked},
    {phase::revoked, action<chargeback_won>, role::system, phase::granting},
});

using draft = decision_draft<state, event, apply>;

constexpr const char* lease_tag = "lease";
constexpr const char* credit_tag = "credit";
constexpr const char* earnings_tag = "earnings";
constexpr const char* grant_tag = "grant";
constexpr const char* second_step_timer = "second_step";

bool is_paying(const state& s) {
  return s.phase == phase::paying || s.phase == phase::action_required;
}

template <class Command>
send send_benefit(const Command& command, std::string tag = {}) {
  const auto& bought = command.benefit;
  if (bought.listing_id) return send_to(*bought.listing_id, command, std::move(tag));
  return send_to(allowance::derive_id(bought.seller_id), command, std::move(tag));
}

/// The time for the second step also limits the wait for a provider that gives no outcome.
set_timer payment_deadline(const context& ctx) {
  return set_timer_at<command>(second_step_timer, ctx.now + second_step_time, expire_second_step{});
}

void start_payment(draft& d, bool refuses_debit) {
  payment::start command{{.buyer = d.s.benefit.seller_id,
                          .amount = d.s.price,
                          .method = d.s.payment_method.value_or(""),
                          .shares = {{.order = {}, .amount = d.s.price.amount}},
                          .extra = d.s.id}};
  if (refuses_debit) command.details.refuses_debit = true;
  d.add_effect(payment_deadline(d.ctx));
  d.add_effect(send_to(payment_of(d.s.id), command));
}

/// Only one payment for a benefit may be open, because a second one would have to be refunded.
void take_lease(draft& d) {
  const auto& bought = d.s.benefit;
  const auto& limits = d.s.limits.value();
  quota::take_lease lease{.terms = {.until = d.ctx.now + 2 * second_step_time},
                          .declines_max = limits.per_day,
                          .is_paying = true};
  if (limits.debits_max) {
    const auto place = bought.listing_id ? to_text(*bought.listing_id) : bought.category;
    lease.terms.goods = {
        quota::hash_of_goods(extra_id{0, derive_ulid(name_of(bought.kind), place)})};
    lease.terms.amount = d.s.price.amount;
    lease.debits_max = limits.debits_max;
    lease.is_exclusive = true;
  }
  d.add_effect(send_to(quota::of_buyer(bought.seller_id), lease, lease_tag));
}

void end_lease(draft& d, bool is_declined) {
  if (!d.s.limits) return;
  quota::end_lease end{.declines = is_declined ? 1 : 0};
  if (d.s.payment.is_debit && d.s.phase != phase::failed) end.debit = d.s.price.amount;
  d.add_effect(send_to(quota::of_buyer(d.s.benefit.seller_id), end));
  if (!is_declined) return;
  d.add_effect(
      send_to(quota::of_network(d.s.limits->network, d.ctx.parts), quota::count_decline{}));
  d.add_effect(send_to(
      quota::of_market(d.ctx.parts),
      quota::count_decline{.alert_at = market::safeguards_in(d.ctx).declines_per_hour.value}));
}

void post_income(draft& d, ledger::reason why, std::int64_t amount) {
  ledger::post_extra(d.made.effects, d.ctx, why, d.s.benefit.seller_id,
                     d.s.payment_method ? payment_of(d.s.id) : payment_id{},
                     {amount, d.s.price.currency});
}

void send_grant(draft& d, const extras::benefit& bought) {
  extras::grant_benefit command{bought};
  if (!d.s.withdrawal_days && has_format<10>(d.ctx.format)) command.is_final = true;
  d.add_effect(send_benefit(command, grant_tag));
}

void take_money(draft& d) {
  d.add(paid{});
  post_income(d, enum_from_name<ledger::reason>(name_of(d.s.benefit.kind)).value(),
              d.s.price.amount);
  send_grant(d, d.s.benefit);
}

void set_returned(draft& d, std::int64_t total) {
  if (total == d.s.returned) return;
  post_income(d, ledger::reason::extra_adjustment, d.s.returned - total);
  d.add(money_returned{total});
}

/// The payment lowers a refund to what is left, so a request after an outdated report is harmless.
void return_rest(draft& d) {
  const money rest{d.s.refundable() - d.s.payment.refunding, d.s.price.currency};
  if (rest.amount <= 0) return;
  if (d.s.payment_method)
    return d.add_effect(send_to(payment_of(d.s.id),
                                payment::request_refund{.id = d.ctx.make_id<refund_id>(d.s.id.slot),
                                                        .amount = rest,
                                                        .reason = "extra"}));
  set_returned(d, d.s.returned + rest.amount);
  d.add_effect(send_to(balance::derive_id(d.s.benefit.seller_id),
                       balance::charge_extra{{-rest.amount, rest.currency}}));
}

/// A rejected listing has dropped its benefit by itself.
void take_benefit_back(draft& d) {
  extras::revoke_benefit command{d.s.benefit};
  if (d.s.withdrawal) command.is_withdrawal = true;
  if (d.s.end_reason != end_reason::rejected) d.add_effect(send_benefit(command));
}

/// Deliveries are not ordered, so a grant that is under way is taken back after its answer.
void revoke(draft& d, end_reason why) {
  const auto before = d.s.phase;
  revoked e{.reason = why};
  if (why == end_reason::chargeback && d.s.ends_at)
    e.days_left = std::chrono::ceil<std::chrono::days>(*d.s.ends_at - d.ctx.now).count();
  if (before != phase::revoked) d.add(e);
  if (before == phase::granted) take_benefit_back(d);
}

void revoke_and_refund(draft& d, end_reason why) {
  revoke(d, why);
  if (d.s.is_refund_due) return;
  d.add(refund_requested{});
  return_rest(d);
}

/// The market keeps the price, so the seller gets the rest of the benefit, or else a refund.
void restore_after_chargeback(draft& d) {
  auto rest = d.s.benefit;
  rest.days = d.s.days_left.value_or(rest.days);
  d.add(chargeback_won{});
  if (rest.kind == extra_kind::bump || (rest.kind != extra_kind::listing_fee && rest.days <= 0))
    d.add(granted{});
  else send_grant(d, rest);
}

/// Returns what the seller's payment costs the market, or may still cost it. The payment itself
/// counts the fee of a chargeback that is lost.
std::int64_t cost_of(const state& s) {
  if (s.payment.is_charged_back && !s.is_refund_due)
    return s.price.amount +
           (s.returned == 0 ? balance::estimated_chargeback_fee(s.price.currency) : 0);
  const bool may_go_back = is_paying(s) || s.phase == phase::granting ||
                           s.end_reason == end_reason::undeliverable ||
                           s.end_reason == end_reason::withdrawn;
  return may_go_back ? balance::estimated_payment_fee(s.price) : 0;
}

void update_credit(draft& d) {
  if (!d.s.credit_used || cost_of(d.s) == *d.s.credit_used) return;
  d.add_effect(send_to(balance::derive_id(d.s.benefit.seller_id),
                       balance::use_credit{.purpose = balance::credit_purpose::extra,
                                           .amount = cost_of(d.s) - *d.s.credit_used,
                                           .has_arisen = true,
                                           .currency = balance::currency_of_credit(
                                               d.s.price.currency, d.ctx.format)}));
  d.add(credit_counted{cost_of(d.s)});
}

/// The period ends with its last day in any time zone. The seller pays for the time that has run.
withdrawal_view withdrawal_of(const state& s, instant now) {
  const auto days = s.withdrawal_days.value();
  withdrawal_view shown{.days = days,
                        .possible_until = s.created_at + std::chrono::days{days + 1},
                        .is_possible = false,
                        .refund = {0, s.price.currency},
                        .withdrawn_at = {}};
  if (s.withdrawal) {
    shown.refund.amount = s.price.amount - s.withdrawal->used;
    shown.withdrawn_at = s.withdrawal->at;
  }
  const bool is_complete =
      s.benefit.kind != extra_kind::listing_fee && now >= s.ends_at.value_or(now);
  if (s.phase != phase::granted || is_complete || now >= shown.possible_until) return shown;
  shown.is_possible = true;
  shown.refund.amount = s.kept();
  if (s.ends_at) {
    const auto hours = 24 * s.benefit.days;
    const auto left = std::chrono::ceil<std::chrono::hours>(*s.ends_at - now).count();
    shown.refund.amount -=
        std::min(s.kept(), s.price.amount * std::max<std::int64_t>(hours - left, 0) / hours);
  }
  return shown;
}

void take_outcome(draft& d, const report_payment& c) {
  using outcome = checkout::payment_outcome;
  if (c.outcome == outcome::action_required) return d.add(action_required{});
  d.add_effect(cancel_timer{second_step_timer});
  if (d.s.phase == phase::action_required && c.outcome != outcome::failed) d.add(authorized{});
  if (c.outcome == outcome::authorized) {
    d.add_effect(send_to(payment_of(d.s.id), payment::capture{}));
  } else if (c.outcome == outcome::clearing && c.is_debit) {
    end_lease(d, false);
  } else if (c.outcome == outcome::captured) {
    take_money(d);
    end_lease(d, false);
  } else if (c.outcome == outcome::failed) {
    d.add(failed{c.decline_code});
    end_lease(d, c.decline_code != psp::provider_refused && c.decline_code != "cancelled");
  }
}

result<done> check_purchase(const buy& c, const context& ctx) {
  const auto& wanted = c.expected.benefit;
  if (wanted.kind != extra_kind::pass && !wanted.listing_id) return entity_not_found();
  TRY(terms, find_terms(ctx.settings ? &*ctx.settings : nullptr, wanted));
  if (terms != c.expected)
    return problem{code::price_changed, "the price or the duration has changed"}
        .with("price", terms.price)
        .with("days", terms.benefit.days);
  if (!c.payment_method) return done{};
  if (!ctx.settings->allows_currency(terms.price.currency))
    return problem{code::currency_mismatch, "the market takes no payments in this currency"};
  if (const auto least = ctx.settings->limits().minimum_above(terms.price))
    return problem{code::amount_too_small, "the payment provider does not take so small a price"}
        .with("min", *least);
  return done{};
}

result<decision<event>> handle(const state& s, const buy& c, const context& ctx) {
  const auto seller = (s.phase == phase::absent ? c.expected.benefit : s.benefit).seller_id;
  if (ctx.caller != seller) return entity_not_found();
  if (s.phase != phase::absent) return decision<event>{};
  TRY_VOID(check_purchase(c, ctx));
  draft d{.s = s, .ctx = ctx, .made = {.reply = {.created = true}}};
  d.add(started{.id = extra_id{ctx.self}, .purchase = c, .at = ctx.now});
  if (!c.payment_method) {
    d.add_effect(
        send_to(balance::derive_id(seller), balance::charge_extra{d.s.price}, earnings_tag));
  } else if (c.limits && c.limits->debits_max) {
    const balance::use_credit fee{
        .purpose = balance::credit_purpose::extra,
        .amount = cost_of(d.s),
        .currency = balance::currency_of_credit(d.s.price.currency, ctx.format)};
    d.add_effect(send_to(balance::derive_id(seller), fee, credit_tag));
  } else if (c.limits) {
    take_lease(d);
  } else {
    start_payment(d, false);
  }
  return std::move(d.made);
}

result<decision<event>> handle(const state& s, const report_payment& c, const context& ctx) {
  if (!s.payment_method || ctx.caller != payment_of(s.id)) return entity_not_found();
  if (c.version <= s.payment.version) return decision<event>{};
  draft d{.s = s, .ctx = ctx};
  d.add(payment_reported{c});
  if (is_paying(s)) take_outcome(d, c);
  if (!d.s.is_paid) return std::move(d.made);
  set_returned(d, c.returned);
  if (c.is_charged_back) revoke(d, end_reason::chargeback);
  else if (d.s.kept() == 0) revoke(d, end_reason::provider);
  else if (s.end_reason == end_reason::chargeback && !s.is_refund_due) restore_after_chargeback(d);
  // A chargeback that has replaced the refund may be won later.
  if (s.is_refund_due) return_rest(d);
  return std::move(d.made);
}

result<decision<event>> handle(const state& s, const receive_answer& c, const context& ctx) {
  draft d{.s = s, .ctx = ctx};
  if (c.tag == credit_tag && is_paying(s) && !s.credit_used) {
    if (c.refused) return decision<event>{.events = {failed{"credit_exhausted"}}};
    d.add(credit_counted{cost_of(s)});
    take_lease(d);
  } else if (c.tag == lease_tag && is_paying(s)) {
    const auto lease = reply_to_sent<quota::take_lease>(c);
    const auto refusal = lease ? lease->refusal : lease.problem();
    if (!refusal) start_payment(d, s.price.amount > lease->debit_max.value_or(INT64_MAX));
    else if (refusal->code == code::already_exists) d.add(failed{"payment_open"});
    else if (refusal->code == code::rate_limited) d.add(failed{"open_payments"});
    else if (refusal->code == code::forbidden) d.add(failed{"payment_review"});
    else d.add(failed{refusal->code == code::limit_exceeded ? "too_many_declines" : "not_allowed"});
  } else if (c.tag == earnings_tag && is_paying(s)) {
    if (c.refused) d.add(failed{"insufficient_earnings"});
    else take_money(d);
  } else if (c.tag == grant_tag && s.is_paid) {
    const auto period =
        reply_to_sent<extras::grant_benefit, allowance::protocol::reply_to<extras::grant_benefit>>(
            c);
    if (!period) revoke_and_refund(d, end_reason::undeliverable);
    else if (s.phase == phase::granting) d.add(granted{period->ends_at});
    else if (s.phase == phase::revoked) take_benefit_back(d);
  }
  return std::move(d.made);
}

/// The payment refuses if its capture has begun. The timer repeats until its report arrives,
/// because a `cancel` may overtake the `start`.
result<decision<event>> handle(const state& s, const expire_second_step&, const context& ctx) {
  if (!is_paying(s)) return decision<event>{};
  return decision<event>{
      .effects = {send_to(payment_of(s.id), payment::cancel{}), payment_deadline(ctx)}};
}

result<decision<event>> handle(const state& s, const extras::refund_rejected& c,
                               const context& ctx) {
  if (!s.is_paid || s.benefit.listing_id != listing_id{ctx.caller}) return entity_not_found();
  draft d{.s = s, .ctx = ctx};
  revoke_and_refund(d, c.is_unusable ? end_reason::undeliverable : end_reason::rejected);
  return std::move(d.made);
}

result<decision<event>> handle(const state& s, const refund& c, const context& ctx) {
  if (s.phase == phase::absent) return entity_not_found();
  if (s.phase == phase::revoked && !s.is_refund_due && (s.payment.is_charged_back || s.kept() == 0))
    return invalid_transition_problem(action<refund>, name_of(s.phase), {});
  TRY_VOID(table.next(s.phase, c, role::staff));
  draft d{.s = s, .ctx = ctx};
  revoke_and_refund(d, end_reason::staff);
  return std::move(d.made);
}

result<decision<event>> handle(const state& s, const withdraw& c, const context& ctx) {
  if (ctx.caller != s.benefit.seller_id || !s.withdrawal_days) return entity_not_found();
  if (s.withdrawal) return decision<event>{};
  TRY_VOID(table.next(s.phase, c, role::seller));
  const auto terms = withdrawal_of(s, ctx.now);
  if (!terms.is_possible)
    return problem{code::invalid_transition, "the service is complete, or the period has ended"};
  draft d{.s = s, .ctx = ctx};
  d.add(withdrawn{.at = ctx.now, .used = s.kept() - terms.refund.amount});
  revoke_and_refund(d, end_reason::withdrawn);
  return std::move(d.made);
}

}  // namespace

RESALEHUB_SENDERS(sent<buy, withdraw>{sent_by::person}, sent<refund>{sent_by::staff},
                  sent<report_payment>{sent_by::entity<payment_id>},
                  sent<extras::refund_rejected>{sent_by::entity<listing_id>},
                  sent<expire_second_step, receive_answer>{sent_by::self})

result<decision<event>> decide(const state& s, const command& c, const context& ctx) {
  TRY(made, visit_one([&](const auto& one) { return handle(s, one, ctx); }, c));
  draft d{.s = s, .ctx = ctx, .made = std::move(made)};
  for (const auto& e : d.made.events) extra::apply(d.s, e);
  update_credit(d);
  return std::move(d.made);
}

// -- ask, show, index, feed -----------------------------------------------------------------------

view view_of(const state& s, const entity_id&) {
  return {.id = s.id,
          .benefit = s.benefit,
          .price = s.price,
          .status = s.phase,
          .from_earnings = !s.payment_method,
          .payment_id = s.payment.version > 0 ? std::optional{payment_of(s.id)} : std::nullopt,
          .is_payment_clearing = s.payment.outcome == checkout::payment_outcome::clearing,
          .decline_code = s.decline_code,
          .end_reason = s.end_reason,
          .returned = {s.returned, s.price.currency},
          .ends_at = s.ends_at,
          .created_at = s.created_at,
          .version = s.version};
}

result<reply_value> ask(const state& s, const query& q, const context& ctx) {
  if (s.phase == phase::absent ||
      (ctx.caller != s.benefit.seller_id && !ctx.is_from(sent_by::staff)))
    return entity_not_found();
  if (std::holds_alternative<read>(q)) return reply_value{view_of(s, ctx.caller)};
  if (!s.withdrawal_days) return entity_not_found();
  return reply_value{withdrawal_of(s, ctx.now)};
}

void add_index_rows(const state& s, std::vector<index_row>& rows) {
  if (s.phase == phase::absent) return;
  const auto key = row_key::newest_first(s.created_at, s.id);
  rows.push_back({.index = seller_index(s.benefit.seller_id), .key = key, .value = {}});
  if (s.is_paid) rows.push_back({.index = std::string{paid_index}, .key = key, .value = {}});
}

constexpr auto extra_events = make_event_types<event_data>({
    {"extra.granted", "A seller has paid for an extra and got it, until `deadline_at` if it ends."},
    {"extra.failed", "The payment for an extra has failed."},
});
constexpr auto revocation_events = make_event_types<revocation_data>({
    {"extra.revoked", "A paid extra was taken back or could not be delivered."},
});

void add_feed_events(const state& s, const event& e, feed_writer& feed) {
  const event_data data{.seller_id = s.benefit.seller_id,
                        .extra_kind = s.benefit.kind,
                        .listing_id = s.benefit.listing_id,
                        .amount = s.price,
                        .deadline_at = s.ends_at};
  if (std::holds_alternative<granted>(e))
    feed.add(extra_events["extra.granted"], data, {data.seller_id});
  if (std::holds_alternative<failed>(e))
    feed.add(extra_events["extra.failed"], data, {data.seller_id});
  const auto* ended = std::get_if<revoked>(&e);
  if (ended == nullptr) return;
  revocation_data revocation{.of = data, .cause = ended->reason};
  if (s.withdrawal) {
    revocation.withdrawn_at = s.withdrawal->at;
    revocation.refund = money{s.refundable(), s.price.currency};
  }
  feed.add(revocation_events["extra.revoked"], revocation, {data.seller_id});
}

// -- kind -----------------------------------------------------------------------------------------

static void add_income_figure(std::string_view row, figure_list& figures) {
  const auto posted = unpack_trusted<ledger::transaction>(row, "a ledger row can be read");
  add_figure(figures, posted.at, {figure::extras, posted.currency.text()},
             posted.entries.back().amount);
}

std::vector<user_id> data_owners(const state& s) { return {s.benefit.seller_id}; }
bool has_open_money(const state& s) {
  return is_paying(s) || s.phase == phase::granting || (s.is_refund_due && s.refundable() > 0);
}

RESALEHUB_ENTITY_KIND("extra", .transitions = table.describe(),
                      .event_types = describe_events(extra_events, revocation_events),
                      .personal_data = personal_data_use::exported_view,
                      .at_trial_end = trial_fate::removed,
                      .indexes = {{"extras", row_slot::id_ends_key},
                                  {"ledger", row_slot::id_text_starts_key}},
                      .reads_settings = true, .add_ledger_figures = add_income_figure)

}  // namespace resalehub::extra
