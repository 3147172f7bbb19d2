#include "actors/money/books.hpp"

#include <algorithm>

#include "actors/entity/refusals.hpp"
#include "actors/entity/row_key.hpp"
#include "actors/entity/typed_entity.hpp"
#include "actors/market/figure_names.hpp"
#include "actors/money/ledger.hpp"
#include "actors/money/payment.hpp"
#include "base/bug.hpp"

namespace resalehub::books {

namespace {

/// Returns the balance by currency. Pending money becomes available without a line in the
/// statement, so only the sum can be compared.
std::map<currency, std::int64_t> total_funds(const psp::provider_balance& balance) {
  std::map<currency, std::int64_t> totals;
  for (const auto& one : balance.funds) totals[one.currency] += one.available + one.pending;
  std::erase_if(totals, [](const auto& one) { return one.second == 0; });
  return totals;
}

// -- apply ----------------------------------------------------------------------------------------

void apply_event(state& s, const started& e) {
  s.phase = phase::reading_balance;
  ++s.round;
  ++s.call;
  s.started_at = e.at;
  if (e.from_start) s.cursor.clear();
  if (e.from_start && s.latest) s.latest->findings.summed.reset();
  if (e.dates_lines) s.dates_lines_since = e.at;
}
void apply_event(state& s, const balance_read& e) {
  s.is_balance_steady = total_funds(s.balance) == total_funds(e.balance);
  s.balance = e.balance;
  s.phase = s.phase == phase::reading_balance ? phase::reading_statement : phase::comparing;
  if (s.phase == phase::comparing) s.failure.reset();
  ++s.call;
}
void apply_event(state& s, const page_read& e) {
  s.cursor = e.cursor;
  if (!e.has_more) s.phase = phase::rereading_balance;
  ++s.call;
  if (!e.oldest_at || !e.newest_at) return;
  s.newest_line_at = std::max(s.newest_line_at.value_or(instant{}), *e.newest_at);
  // The sums may lack a line that is listed this late.
  if (s.latest && s.latest->findings.summed && *e.oldest_at < s.latest->findings.summed->until)
    s.latest->findings.summed.reset();
}
void apply_event(state& s, const reading_refused& e) {
  s.phase = phase::idle;
  s.failure = e.reason;
  ++s.call;
}
void apply_event(state& s, const compared& e) {
  s.phase = phase::idle;
  s.latest = comparison_record{.findings = e.findings,
                               .balance = s.balance,
                               .is_balance_steady = s.is_balance_steady,
                               .at = e.at};
  for (const auto& [unit, found] : e.findings.sums) {
    s.posted[unit].fees = found.fees;
    s.posted[unit].withdrawn = found.withdrawn;
  }
}
void apply_event(state& s, const account_changed& e) { s.account = e.account; }
void apply_event(state& s, const corrected& e) {
  auto& found = s.latest->findings;
  const auto one = found.differences.begin() + e.number;
  s.posted[one->currency].corrections += one->statement - one->ledger;
  found.differences.erase(one);
  --found.difference_count;
  ++s.round;  // a comparison that is in progress may have missed the correction
}

}  // namespace

RESALEHUB_APPLY_BY_EVENT()

// -- decide ---------------------------------------------------------------------------------------

namespace {

constexpr auto table = make_state_machine<phase>({
    {phase::idle, action<start>, role::system, phase::reading_balance},
    {phase::idle, action<correct>, role::staff, phase::idle},
    {phase::reading_balance, action<balance_read>, role::system, phase::reading_statement},
    {phase::reading_balance, action<reading_refused>, role::system, phase::idle},
    {phase::reading_statement, action<page_read>, role::system, phase::rereading_balance},
    {phase::reading_statement, action<reading_refused>, role::system, phase::idle},
    {phase::rereading_balance, action<balance_read>, role::system, phase::comparing},
    {phase::rereading_balance, action<reading_refused>, role::system, phase::idle},
    {phase::comparing, action<start>, role::system, phase::reading_balance},
    {phase::comparing, action<record>, role::system, phase::idle},
    {phase::comparing, action<correct>, role::staff, phase::comparing},
});

bool is_reading(const state& s) { return s.phase != phase::idle && s.phase != phase::comparing; }

/// Decides one event, with the call of the provider that follows it.
decision<event> continue_reading(state s, const event& e, const context& ctx) {
  books::apply(s, e);
  decision<event> d{.events = {e}, .reply = empty_reply()};
  if (!is_reading(s)) return d;
  psp::request request = psp::read_balance{};
  if (s.phase == phase::reading_statement) request = psp::read_statement{s.cursor};
  d.effects.emplace_back(call_port{.port = std::string{psp::port},
                                   .key = to_text(ctx.self),
                                   .request = packed(request),
                                   .tag = std::to_string(s.call)});
  return d;
}

void store_statement_row(const state& s, const statement_row& row, const context& ctx,
                         std::vector<effect>& effects) {
  const books_id id{ctx.self};
  const auto& line = row.line;
  effects.emplace_back(store_row{.index = statement_index(id),
                                 .key = key_prefix(line.source) + line.reference,
                                 .value = packed(row)});
  if (!s.dates_lines_since || !line.source) return;
  effects.emplace_back(
      store_row{.index = line_times_index(id),
                .key = row_key::ascending(static_cast<std::uint64_t>(line.at.unix_ms)) +
                       row_key::of_id(*line.source),
                .value = packed(*line.source)});
}

/// Nothing is summed before `dates_lines_since`: earlier lines have no row by their time, and the
/// audit log may have the play money of a trial there.
comparison_plan plan_comparison(const state& s) {
  const auto started_at = s.started_at.value_or(instant{});
  const auto until = std::min(started_at, s.newest_line_at.value_or(started_at)) - summing_delay;
  if (!s.dates_lines_since || until < *s.dates_lines_since) return {};
  comparison_plan plan{.sum_until = until};
  // Later sums come from a clock that was ahead.
  if (s.latest && s.latest->findings.summed && s.latest->findings.summed->until <= until)
    plan.earlier = *s.latest->findings.summed;
  return plan;
}

bool is_due(const state& s, milliseconds interval, instant now) {
  if (s.started_at && now < *s.started_at + std::min(interval, restart_delay)) return false;
  return !s.latest || now >= s.latest->at + interval;
}

result<decision<event>> handle(const state& s, const start& c, const context& ctx) {
  if (c.interval_ms && !is_due(s, *c.interval_ms, ctx.now))
    return problem{code::invalid_transition, "no comparison is due"};
  if (is_reading(s) && !c.from_start) return decision<event>{.reply = empty_reply()};
  TRY_VOID(table.next(s.phase, c, role::system));
  started e{.at = ctx.now, .from_start = c.from_start};
  if (!s.dates_lines_since) e.dates_lines = true;
  return continue_reading(s, e, ctx);
}

result<decision<event>> handle(const state& s, const receive_answer& c, const context& ctx) {
  if (!is_reading(s) || c.tag != std::to_string(s.call)) return decision<event>{};
  if (c.refused) return continue_reading(s, reading_refused{c.refused->detail}, ctx);
  if (balance_read e; s.phase != phase::reading_statement && unpack(c.value, e.balance))
    return continue_reading(s, e, ctx);
  psp::statement_page page;
  if (!unpack(c.value, page) || page.lines.size() > psp::statement_lines_max)
    return continue_reading(s, reading_refused{"the provider's answer cannot be read"}, ctx);
  page_read read{.cursor = page.cursor, .has_more = page.has_more};
  for (auto& line : page.lines) {
    // A provider's clock that is ahead must not keep a difference recent.
    line.at = std::min(line.at, ctx.now);
    if (!s.dates_lines_since) continue;
    read.oldest_at = std::min(read.oldest_at.value_or(line.at), line.at);
    read.newest_at = std::max(read.newest_at.value_or(line.at), line.at);
  }
  auto d = continue_reading(s, read, ctx);
  for (const auto& line : page.lines) store_statement_row(s, {.line = line}, ctx, d.effects);
  return d;
}

result<decision<event>> handle(const state& s, const record& c, const context& ctx) {
  if (s.phase != phase::comparing || c.round != s.round) return decision<event>{};
  decision<event> d{.events = {compared{.findings = c.findings, .at = ctx.now}}};
  for (const auto& [unit, found] : c.findings.sums) {
    auto posted = s.posted.contains(unit) ? s.posted.at(unit) : posted_sums{};
    if (has_bug(bug::fee_posted_twice)) posted.fees = 0;
    ledger::post_balance_change(d.effects, ctx, ledger::reason::provider_fee,
                                {posted.fees - found.fees, unit});
    ledger::post_balance_change(d.effects, ctx, ledger::reason::withdrawal,
                                {posted.withdrawn - found.withdrawn, unit});
  }
  // The usual cause of a difference is a lost webhook.
  for (const auto& one : c.findings.differences)
    if (one.source_id && payment_id::has_same_kind(*one.source_id))
      d.effects.emplace_back(send_to(payment_id{*one.source_id}, psp::refresh{}));
  return d;
}

result<decision<event>> handle(const state& s, const correct& c, const context& ctx) {
  TRY_VOID(table.next(s.phase, c, role::staff));
  if (!s.latest) return entity_not_found();
  const auto& listed = s.latest->findings.differences;
  const auto wanted = c.source_id ? c.source_id->value : key_prefix(std::nullopt);
  const auto found = std::ranges::find_if(listed, [&](const difference& one) {
    return one.currency == c.currency && key_prefix(one.source_id) == wanted;
  });
  if (found == listed.end())
    return problem{code::not_found, "the latest comparison has no such difference"};
  const auto amount = found->statement - found->ledger;
  if (c.amount.value_or(amount) != amount)
    return problem{code::invalid_transition, "the difference has changed"};
  decision<event> d{.events = {corrected{static_cast<std::uint32_t>(found - listed.begin())}}};
  ledger::post_balance_change(d.effects, ctx, ledger::reason::correction, {amount, c.currency});
  store_statement_row(s,
                      {.line = {.reference = "correction/" + std::to_string(s.version),
                                .kind = psp::line_kind::other,
                                .source = found->source_id,
                                .amount = {-amount, c.currency},
                                .at = ctx.now},
                       .is_correction = true},
                      ctx, d.effects);
  return d;
}

result<decision<event>> handle(const state& s, const claim_account& c, const context&) {
  decision<event> d{.reply = empty_reply()};
  if (!s.account) d.events.emplace_back(account_changed{c.account});
  else if (*s.account != c.account)
    return problem{code::forbidden, "The key belongs to the account " + c.account +
                                        ", but this market's money is in " + *s.account + '.'};
  return d;
}

result<decision<event>> handle(const state& s, const forget_account&, const context&) {
  if (!s.account) return decision<event>{};
  return decision<event>{.events = {account_changed{}}};
}

}  // namespace

RESALEHUB_SENDERS(sent<start, record, claim_account>{sent_by::gateway},
                  sent<correct>{sent_by::operator_ | sent_by::entity<approval_id>},
                  sent<forget_account>{sent_by::operator_}, sent<receive_answer>{sent_by::self})

RESALEHUB_DECIDE_BY_HANDLE()

// -- ask, show ------------------------------------------------------------------------------------

namespace {

currency_view make_currency_view(const state& s, currency unit, const sums& found) {
  const auto posted = s.posted.contains(unit) ? s.posted.at(unit) : posted_sums{};
  psp::currency_funds funds{.currency = unit};
  for (const auto& one : s.latest->balance.funds)
    if (one.currency == unit) funds = one;
  const auto balance = funds.available + funds.pending;
  const auto income = found.commission + found.postage + posted.corrections;
  const auto withdrawn = posted.withdrawn - found.paid_in;
  // The owner pays the carrier's invoices from the bank, and so withdraws that money too.
  const auto own = income + found.carrier - posted.fees - withdrawn;
  const auto in_ledger = found.provider - posted.fees - posted.withdrawn + posted.corrections;
  return {.currency = unit,
          .ledger = in_ledger,
          .balance = balance,
          .available = funds.available,
          .pending = funds.pending,
          .unlisted = s.latest->is_balance_steady ? balance - found.statement : 0,
          .owed = in_ledger - own,
          .income = income,
          .provider_fees = posted.fees,
          .withdrawn = withdrawn,
          .seller_debts = found.seller_debts,
          .withdrawable =
              std::max<std::int64_t>(std::min(own - found.seller_debts, funds.available), 0),
          .postage = found.postage,
          .carrier_charges = found.carrier};
}

}  // namespace

view view_of(const state& s, const entity_id&) {
  view v{.failure = s.failure};
  if (!s.latest) return v;
  const auto& found = s.latest->findings;
  v.compared_at = s.latest->at;
  v.differences = found.differences;
  v.difference_count = found.difference_count;
  v.recent_differences = found.recent_differences;
  auto by_currency = found.sums;
  for (const auto& [unit, amount] : total_funds(s.latest->balance)) by_currency.try_emplace(unit);
  for (const auto& [unit, one] : by_currency) {
    v.currencies.push_back(make_currency_view(s, unit, one));
    if (v.currencies.back().unlisted != 0) ++v.difference_count;
  }
  v.is_balanced = v.difference_count == 0;
  return v;
}

result<reply_value> ask(const state& s, const query& q, const context& ctx) {
  if (!ctx.is_from(sent_by::staff_or_operator | sent_by::gateway)) return entity_not_found();
  if (std::holds_alternative<read>(q)) return reply_value{view_of(s, ctx.caller)};
  progress now{.phase = s.phase, .round = s.round, .failure = s.failure, .account = s.account};
  if (s.phase == phase::comparing && s.dates_lines_since) now.plan = plan_comparison(s);
  return reply_value{std::move(now)};
}

// -- kind -----------------------------------------------------------------------------------------

static void add_provider_fees(std::string_view row, figure_list& figures) {
  const auto posted = unpack_trusted<ledger::transaction>(row, "a ledger row can be read");
  const auto unit = posted.currency.text();
  for (const auto& entry : posted.entries)
    if (entry.account == ledger::account_kind::provider_fees)
      add_figure(figures, posted.at, {figure::provider_fees, unit}, -entry.amount);
}

RESALEHUB_ENTITY_KIND("books", .transitions = table.describe(),
                      .personal_data = personal_data_use::none, .at_trial_end = trial_fate::removed,
                      .indexes = {{"statement", row_slot::id_in_index_name},
                                  {"line_times", row_slot::id_in_index_name},
                                  {"ledger", row_slot::id_text_starts_key}},
                      .add_ledger_figures = add_provider_fees)

}  // namespace resalehub::books
