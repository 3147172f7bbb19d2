#include "actors/accounts/quota.hpp"

#include <algorithm>
#include <span>

#include "actors/accounts/user/user.hpp"
#include "actors/entity/refusals.hpp"
#include "actors/entity/retention_rule.hpp"
#include "actors/entity/typed_entity.hpp"
#include "actors/ports/psp.hpp"
#include "actors/trade/checkout/checkout.hpp"

namespace resalehub::quota {

constexpr auto table = make_state_machine<phase>({
    {phase::active, action<take>, role::anyone, phase::active},
});

std::uint32_t hash_of_goods(const entity_id& id) {
  std::uint32_t hash = 0;
  for (const auto byte : derive_ulid("goods", to_text(id))) hash = (hash << 8) | byte;
  return hash;
}

problem too_much_reserved_problem(std::int64_t limit) {
  return problem{code::too_much_reserved, "this would reserve too many pieces without a payment"}
      .with("limit", limit);
}

problem too_many_declines_problem(std::int64_t per_day) {
  return problem{code::limit_exceeded, "Too many payments were declined. Try again tomorrow."}
      .with("reason", "too_many_declines")
      .with("max", per_day);
}

namespace {

// -- decide: permits ------------------------------------------------------------------------------

result<decision<event>> handle(const state& s, const take& rule, const context& ctx) {
  const bool is_open = ctx.now < s.window_end;
  if (is_open && rule.subject && s.subjects && std::ranges::count(*s.subjects, *rule.subject) > 0)
    return decision<event>{};
  const taken next{.window_end = is_open ? s.window_end : ctx.now + rule.window_ms,
                   .used = is_open ? s.used + 1 : 1,
                   .subject = rule.subject};
  if (next.used <= rule.permits) return decision<event>{.events = {next}};
  problem refusal{ctx.is_from(sent_by::gateway) ? code::rate_limited : code::limit_exceeded,
                  "the limit for this kind of request is reached"};
  refusal.retry_after_ms = (next.window_end - ctx.now).count();
  return refusal;
}

// -- decide: leases -------------------------------------------------------------------------------

constexpr milliseconds strike_window = std::chrono::hours{6};
constexpr milliseconds pause_per_strike = std::chrono::minutes{15};
constexpr milliseconds pause_for_open_payments = std::chrono::seconds{2};

std::span<const leased> leases_of(const state& s) {
  return s.leases ? std::span{*s.leases} : std::span<const leased>{};
}

std::span<const purchase_stop> stops_of(const state& s) {
  return s.stops ? std::span{*s.stops} : std::span<const purchase_stop>{};
}

purchase_counts counts_of(const state& s) { return s.counts.value_or(purchase_counts{}); }

const leased* find_lease(const state& s, const entity_id& holder) {
  const auto all = leases_of(s);
  const auto found = std::ranges::find(all, checkout_id{holder}, &leased::by);
  return found == all.end() ? nullptr : &*found;
}

std::optional<problem> check_pause(const purchase_counts& counts, std::int64_t strikes_max,
                                   instant now) {
  const auto excess = counts.strikes.at(now) - strikes_max + 1;
  const auto end =
      std::min(counts.strikes.until, counts.last_strike_at + excess * pause_per_strike);
  if (excess <= 0 || now >= end) return std::nullopt;
  problem refusal{code::rate_limited, "too many checkouts were left without a payment"};
  refusal.retry_after_ms = (end - now).count();
  return std::move(refusal).with("reason", "abandoned_checkouts");
}

payment_limits payment_limits_of(const state& s, instant now) {
  payment_limits found{.debits = s.debits.value_or(std::vector<recallable_debit>{}),
                       .no_debit_until = {},
                       .no_purchase_until = {}};
  std::erase_if(found.debits, [&](const auto& one) { return one.counts_until <= now; });
  const auto limits = s.chargebacks.value_or(chargeback_limits{});
  if (now < limits.no_debit_until) found.no_debit_until = limits.no_debit_until;
  if (now < limits.no_purchase_until) found.no_purchase_until = limits.no_purchase_until;
  for (const auto& one : stops_of(s)) {
    if (one.is_lifted || one.until <= now) continue;
    if (!found.warned_payment_ids) found.warned_payment_ids.emplace();
    found.warned_payment_ids->push_back(one.payment);
  }
  return found;
}

/// The use of a quota, with the lease that the caller asks for.
struct lease_totals {
  std::int64_t pieces;
  std::int64_t declines;
  std::int64_t open_payments = 0;  ///< of other checkouts; each may still be declined
  std::size_t others = 0;
  std::optional<checkout_id> rival = {};
  std::optional<lease_ref> payer = {};  ///< see `lease_answer::payer`
  std::int64_t payable = 0;  ///< the amounts that others may pay without a further request
};

bool has_yielded(const take_lease& c, const checkout_id& by, std::uint32_t number) {
  return c.yielded && std::ranges::any_of(*c.yielded, [&](const lease_ref& one) {
           return one.by == by && one.number == number;
         });
}

lease_totals sum_leases(const state& s, const take_lease& c, const context& ctx) {
  lease_totals sum{.pieces = c.terms.pieces,
                   .declines = c.terms.declines + counts_of(s).declines.at(ctx.now)};
  for (const auto& [by, terms, may_pay] : leases_of(s)) {
    if (by == ctx.caller || terms.until <= ctx.now) continue;
    ++sum.others;
    const bool can_pay = may_pay && !has_yielded(c, by, terms.number);
    sum.declines += terms.declines;
    sum.open_payments += can_pay ? 1 : 0;
    if (std::ranges::count(c.replaced, by) > 0) continue;
    sum.pieces += terms.pieces;
    // A larger amount cannot become a debit.
    const auto amount = terms.amount.value_or(0);
    if (can_pay && amount <= c.debits_max.value_or(0)) sum.payable += amount;
    if (std::ranges::find_first_of(terms.goods, c.terms.goods) == terms.goods.end()) continue;
    if (!sum.rival) sum.rival = by;
    if (can_pay && has_format<10>(ctx.format))
      sum.payer = lease_ref{.by = by, .number = terms.number};
  }
  return sum;
}

/// The buyer must not learn of the fraud warning itself.
problem purchases_stopped_problem() {
  return problem{code::forbidden, "You cannot buy while we check a payment of yours. Ask support."}
      .with("reason", "payment_review");
}

problem too_many_open_payments_problem() {
  problem refusal{code::rate_limited,
                  "Too many of your payments are open at once. Try again in a moment."};
  refusal.retry_after_ms = pause_for_open_payments.count();
  return std::move(refusal).with("reason", "open_payments");
}

lease_answer answer_lease(const state& s, const take_lease& c, const context& ctx) {
  if (s.standing && s.standing->is_restricted) return {.refusal = account_suspended_problem()};
  const auto limits = payment_limits_of(s, ctx.now);
  if (limits.warned_payment_ids) return {.refusal = purchases_stopped_problem()};
  const auto sum = sum_leases(s, c, ctx);
  const bool limits_declines = c.is_paying && c.declines_max > 0;
  if (limits_declines && sum.declines >= c.declines_max)
    return {.refusal = too_many_declines_problem(c.declines_max)};
  if (c.is_exclusive && sum.rival)
    return {.refusal = problem{code::already_exists, "another payment for this is still open"}};
  if (c.is_paying && sum.payer)
    return {.refusal = problem{code::payment_pending, "another checkout may be paying for this"},
            .payer = *sum.payer};
  const auto possible_declines = sum.declines + sum.open_payments;
  if (limits_declines && possible_declines >= c.declines_max)
    return {.refusal = too_many_open_payments_problem()};
  if (limits.no_purchase_until && c.terms.pieces > 0)
    return {.refusal =
                problem{code::credit_exhausted, "chargebacks have used up your credit: ask support"}
                    .with("reason", "chargebacks")};
  // A checkout that only reserves must not take the last payment away from one that pays, nor be
  // limited by a payment that will have ended.
  const bool can_spare_payment =
      sum.payable == 0 && !sum.payer &&
      (c.declines_max == 0 || (possible_declines == 0 && c.declines_max > 1));
  lease_answer granted{.pieces = sum.pieces, .may_pay = c.is_paying || can_spare_payment};
  if (c.debits_max) {
    granted.debit_max = limits.no_debit_until ? 0 : *c.debits_max - sum.payable;
    for (const auto& one : limits.debits) *granted.debit_max -= one.amount;
  }
  if (find_lease(s, ctx.caller) != nullptr) return granted;
  const bool takes_stock = c.terms.pieces > 0;
  if (auto pause = check_pause(counts_of(s), c.strikes_max, ctx.now); pause && takes_stock)
    return {.refusal = std::move(pause)};
  // One cart above the limit can be paid at once. Its checkout releases the stock after a decline.
  const bool is_exempt = c.is_paying && c.terms.pieces > c.pieces_max;
  const auto unpaid = sum.pieces - (is_exempt ? c.terms.pieces : 0);
  if (sum.others < leases_max && (!takes_stock || unpaid <= c.pieces_max)) return granted;
  return {.refusal = too_much_reserved_problem(c.pieces_max),
          .rival = c.terms.pieces <= c.pieces_max ? sum.rival : std::nullopt};
}

result<decision<event>> handle(const state& s, const take_lease& c, const context& ctx) {
  const auto verdict = answer_lease(s, c, ctx);
  decision<event> d{.reply = {.content = reply_value{verdict}}};
  const auto* own = find_lease(s, ctx.caller);
  if (verdict.refusal || (own != nullptr && own->terms.number > c.terms.number)) return d;
  for (const auto& one : leases_of(s))
    if (one.terms.until <= ctx.now) d.events.emplace_back(lease_ended{one.by});
  d.events.emplace_back(
      leased{.by = checkout_id{ctx.caller}, .terms = c.terms, .may_pay = verdict.may_pay});
  return d;
}

result<decision<event>> handle(const state& s, const end_lease& c, const context& ctx) {
  const auto* own = find_lease(s, ctx.caller);
  if (own == nullptr || own->terms.number > c.number) return decision<event>{};
  decision<event> d{.events = {lease_ended{own->by}}};
  if (c.debit)
    d.events.emplace_back(
        recallable_debit{.amount = *c.debit, .counts_until = ctx.now + psp::debit_recall_time});
  auto counts = counts_of(s);
  if (c.clears_strikes) counts.strikes = {};
  if (c.strikes > 0) {
    counts.strikes = counts.strikes.plus(c.strikes, ctx.now, strike_window);
    counts.last_strike_at = ctx.now;
  }
  if (c.declines > 0)
    counts.declines = counts.declines.plus(c.declines, ctx.now, std::chrono::days{1});
  if (counts != counts_of(s)) d.events.emplace_back(counted{counts});
  return d;
}

/// A checkout with a lease can be paid without a further check, so a buyer who may no longer buy
/// loses it.
void cancel_checkouts(const state& s, const user_id& buyer, decision<event>& d) {
  for (const auto& one : leases_of(s))
    d.effects.emplace_back(
        send_to(one.by, checkout::give_way{.buyer = buyer, .reserving_since = one.terms.until}));
}

result<decision<event>> handle(const state& s, const standing_notice& c, const context& ctx) {
  if (ctx.caller != c.user || ctx.self != of_buyer(c.user)) return entity_not_found();
  if (s.standing && c.number <= s.standing->number) return decision<event>{};
  decision<event> d{.events = {c}};
  if (c.is_restricted) cancel_checkouts(s, c.user, d);
  return d;
}

result<decision<event>> handle(const state& s, const purchase_stop& c, const context& ctx) {
  if (ctx.caller != c.payment) return entity_not_found();
  for (const auto& known : stops_of(s))
    if (known.payment == c.payment && (known.is_lifted || !c.is_lifted)) return decision<event>{};
  decision<event> d{.events = {c}};
  const user_id buyer{ctx.self.slot, ctx.self.unique};
  if (!c.is_lifted) cancel_checkouts(s, buyer, d);
  return d;
}

result<decision<event>> handle(const state& s, const chargeback_limits& c, const context& ctx) {
  if (ctx.self != of_buyer({ctx.caller.slot, ctx.caller.unique})) return entity_not_found();
  if (s.chargebacks && c.number <= s.chargebacks->number) return decision<event>{};
  return decision<event>{.events = {c}};
}

// -- decide: declines of a network address or the market ------------------------------------------

result<decision<event>> handle(const state& s, const count_decline& c, const context& ctx) {
  auto counts = counts_of(s);
  counts.declines = counts.declines.plus(1, ctx.now, std::chrono::hours{1});
  decision<event> d{.events = {counted{counts}}};
  if (counts.declines.count == c.alert_at)
    d.effects.emplace_back(user::find_staff(user::alert_topic::many_declines));
  return d;
}

result<decision<event>> handle(const state& s, const receive_answer& staff, const context& ctx) {
  decision<event> d;
  user::alert_staff(staff,
                    {.topic = user::alert_topic::many_declines,
                     .subject = ctx.self,
                     .deadline = counts_of(s).declines.until},
                    d.effects);
  return d;
}

// -- apply ----------------------------------------------------------------------------------------

void apply_event(state& s, const taken& now) {
  if (now.window_end != s.window_end) s.subjects.reset();
  s.window_end = now.window_end;
  s.used = now.used;
  if (!now.subject) return;
  if (!s.subjects) s.subjects.emplace();
  if (s.subjects->size() == subjects_max) s.subjects->erase(s.subjects->begin());
  s.subjects->push_back(*now.subject);
}
void apply_event(state& s, const lease_ended& e) {
  if (s.leases) std::erase_if(*s.leases, [&](const leased& one) { return one.by == e.by; });
}
void apply_event(state& s, const leased& e) {
  apply_event(s, lease_ended{e.by});
  if (!s.leases) s.leases.emplace();
  s.leases->push_back(e);
}
void apply_event(state& s, const counted& e) { s.counts = e.counts; }
void apply_event(state& s, const standing_notice& e) { s.standing = e; }
void apply_event(state& s, const recallable_debit& e) {
  s.debits = payment_limits_of(s, e.counts_until - psp::debit_recall_time).debits;
  s.debits->push_back(e);
}
void apply_event(state& s, const chargeback_limits& e) { s.chargebacks = e; }
void apply_event(state& s, const purchase_stop& e) {
  if (!s.stops) s.stops.emplace();
  std::erase_if(*s.stops, [&](const purchase_stop& one) { return one.payment == e.payment; });
  s.stops->push_back(e);
}

/// The standing can go, too: it matters only until the gateways have checked the sessions again.
std::optional<disposable_entity> as_disposable_quota(std::string_view bytes, instant) {
  const auto s = unpack_trusted<state>(bytes);
  auto end = std::max({s.window_end, counts_of(s).strikes.until, counts_of(s).declines.until});
  for (const auto& one : leases_of(s)) end = std::max(end, one.terms.until);
  if (s.debits) end = std::max(end, s.debits->back().counts_until);
  if (s.chargebacks) end = std::max(end, s.chargebacks->no_debit_until);
  for (const auto& one : stops_of(s)) end = std::max(end, one.until);
  return disposable_entity{.not_before = end};
}

}  // namespace

RESALEHUB_SENDERS(
    sent<take>{sent_by::gateway | sent_by::person | sent_by::entity<moderation::case_id>},
    sent<chargeback_limits>{sent_by::entity<balance_id>},
    sent<purchase_stop>{sent_by::entity<payment_id>},
    sent<take_lease, end_lease, count_decline>{sent_by::entity<checkout_id, extra_id>},
    sent<standing_notice>{sent_by::person}, sent<receive_answer>{sent_by::self})

RESALEHUB_DECIDE_BY_HANDLE()
RESALEHUB_APPLY_BY_EVENT()

result<reply_value> ask(const state& s, const query& q, const context& ctx) {
  if (!ctx.is_from(sent_by::gateway)) return entity_not_found();
  if (std::holds_alternative<read_payment_limits>(q))
    return reply_value{payment_limits_of(s, ctx.now)};
  return reply_value{counts_of(s).declines};
}

static const retention_rule retention{.time = &retention_times::sign_ins,
                                      .events = event_names<taken, leased, lease_ended, counted>(),
                                      .as_disposable = as_disposable_quota};
RESALEHUB_ENTITY_KIND("quota", .transitions = table.describe(),
                      .personal_data = personal_data_use::none, .at_trial_end = trial_fate::removed,
                      .retention = &retention)

}  // namespace resalehub::quota
