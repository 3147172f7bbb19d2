#include "actors/accounting/billing.hpp"

#include "actors/accounting/invoice_series.hpp"
#include "actors/entity/row_key.hpp"
#include "actors/entity/typed_entity.hpp"
#include "actors/market/market.hpp"
#include "actors/money/ledger.hpp"
#include "actors/money/months.hpp"
#include "actors/ports/index_rows.hpp"
#include "actors/runtime/feed/audit_log.hpp"

namespace resalehub::billing {

using accounting::fee_kind;
using accounting::month_of;

// -- apply ----------------------------------------------------------------------------------------

namespace {

void apply_event(state& s, const settings_followed& e) {
  const auto& duty = e.settings.duty;
  s.revision = e.settings.revision;
  s.is_on = duty.on;
  s.open_month = std::max(s.open_month, e.month);
  if (!duty.on) return;  // a month that has ended still needs the issuer
  const auto plain = [](const auto& given) { return given ? given->value : std::string{}; };
  s.vat_bp = duty.vat_bp.value;
  s.issuer = {.name = plain(duty.issuer_name),
              .address = plain(duty.issuer_address),
              .vat_number = plain(duty.vat_number),
              .note = plain(duty.note)};
}
void apply_event(state& s, const months_added& e) {
  for (auto month = e.from; month < e.until; month = accounting::month_after(month))
    s.months[month] = {.month = month, .vat_bp = s.vat_bp};
  s.open_month = e.until;
}
/// The ledger is sorted by the ids of its sources, and campaigns are the first that post fees. The
/// key of a block of copies starts with a time that is not before any of its transactions.
void apply_event(state& s, const closing_started& e) {
  s.phase = phase::reading_ledger;
  s.closing = e.month;
  s.cursor = campaign_id::kind.text();
  s.has_more = true;
  if (!e.reads_copies) return;
  s.cursor = row_key::ascending(static_cast<std::uint64_t>(accounting::start_of(e.month).unix_ms));
  s.copies.emplace();
}
void apply_event(state& s, const copies_read& e) {
  ++s.pages;
  s.cursor = e.cursor;
  s.copies = e.rest;
}
void apply_event(state& s, const adjustment_counted&) {
  ++s.pages;
  if (s.copies && !s.copies->adjustments.empty()) s.copies->adjustments.pop_back();
}
void apply_event(state& s, const ledger_page_read& e) {
  ++s.pages;
  s.cursor = e.cursor;
  s.sale = e.sale;
}
void apply_event(state& s, const ledger_read&) {
  ++s.pages;
  s.phase = phase::issuing;
  s.copies.reset();
  s.cursor.clear();
}
void apply_event(state& s, const charges_sent& e) {
  ++s.pages;
  s.cursor = e.cursor;
  s.has_more = e.has_more;
  s.unfinished = e.unfinished;
  s.awaited = {e.customers.begin(), e.customers.end()};
  s.series_count += e.customers.size();
}
void apply_event(state& s, const documents_counted& e) {
  s.awaited.erase(e.customer);
  for (const auto& one : e.totals) accounting::add_total(s.months[s.closing].totals, one);
}
void apply_event(state& s, const month_closed& e) {
  s.phase = phase::idle;
  s.months[s.closing].closed_at = e.at;
}
void apply_event(state& s, const upgrade_noticed& e) { s.upgraded_at = e.at; }

}  // namespace

RESALEHUB_APPLY_BY_EVENT()

// -- decide ---------------------------------------------------------------------------------------

namespace {

constexpr auto table = make_state_machine<phase>({
    {phase::idle, action<closing_started>, role::system, phase::reading_ledger},
    {phase::reading_ledger, action<ledger_read>, role::system, phase::issuing},
    {phase::issuing, action<month_closed>, role::system, phase::idle},
});

/// After a jump of the clocks, the month's last transactions may be only a moment old. So a closing
/// also waits this long after the billing has noticed the month's end.
constexpr milliseconds catch_up_delay = std::chrono::seconds{3};

/// A decision, and the state after its events.
struct step {
  state s;
  const context& ctx;
  decision<event> made = {};
  bool has_noticed_end = false;

  void add(const event& e) {
    billing::apply(s, e);
    made.events.push_back(e);
  }
};

/// A key is a customer and the number of a page; a value is `customer_charges`.
std::string charges_index(const context& ctx) { return "charges/" + to_text(ctx.self); }

std::vector<std::string> earlier_months(const state& s) {
  std::vector<std::string> months;
  if (!s.is_on) return months;
  for (auto month = s.open_month; std::ssize(months) < earlier_months_max;) {
    month = month_of(accounting::start_of(month) - milliseconds{1});
    if (s.months.contains(month)) break;
    months.push_back(month);
  }
  return months;
}

std::optional<std::string> next_month_to_close(const state& s) {
  for (const auto& [month, one] : s.months)
    if (!one.closed_at) return month;
  return s.is_on ? std::optional{s.open_month} : std::nullopt;
}

void add_ended_months(step& d) {
  if (!d.s.upgraded_at) d.add(upgrade_noticed{d.ctx.now});
  const auto month = month_of(d.ctx.now);
  d.has_noticed_end = d.s.is_on && d.s.open_month < month;
  if (d.has_noticed_end) d.add(months_added{.from = d.s.open_month, .until = month});
}

void schedule_closing(step& d) {
  const auto month = next_month_to_close(d.s);
  if (!month || d.s.phase != phase::idle) return;
  const auto due = std::max(accounting::end_of(*month) + closing_delay,
                            d.has_noticed_end ? d.ctx.now + catch_up_delay : d.ctx.now);
  d.made.effects.emplace_back(set_timer_at<command>("next", due, proceed{}));
}

ledger::transaction unpack_posted(std::string_view bytes) {
  return unpack_trusted<ledger::transaction>(bytes, "a stored transaction can be read");
}

/// The audit log keeps the play money of a trial. The billing is created anew when the trial ends,
/// so only the months after its first decision are free of that.
bool can_read_copies(const state& s, const std::string& month) {
  return s.upgraded_at && *s.upgraded_at < accounting::start_of(month);
}

index_rows_request next_request(const state& s, const context& ctx) {
  index_rows_request wanted{.index = charges_index(ctx),
                            .slot = ctx.self.slot,
                            .after = s.cursor,
                            .limit = page_rows};
  if (s.phase != phase::reading_ledger) return wanted;
  wanted.index = ledger::transactions_index;
  if (s.copies && !s.copies->adjustments.empty()) {
    const auto source = unpack_posted(s.copies->adjustments.back()).source;
    return {.index = wanted.index,
            .slot = source.slot,
            .after = ledger::key_prefix(source),
            .limit = 1};
  }
  wanted.reads_all_slots = true;
  if (!s.copies) return wanted;
  wanted.index = audit_log::index_of(audit_log::topic::money);
  wanted.limit = page_blocks;
  return wanted;
}

/// Reads the next page or closes the month, unless a series has yet to report.
void continue_closing(step& d) {
  if (!d.s.awaited.empty()) return;
  if (!d.s.has_more) {
    d.add(month_closed{d.ctx.now});
    return schedule_closing(d);
  }
  d.made.effects.emplace_back(read_index_rows(next_request(d.s, d.ctx), std::to_string(d.s.pages)));
}

using charges_by_customer = std::map<user_id, std::vector<accounting::fee_charge>>;

bool is_adjustment(const ledger::transaction& posted) {
  return posted.reason == ledger::reason::sale_adjustment ||
         posted.reason == ledger::reason::extra_adjustment;
}

bool has_fees_of_month(const state& s, const ledger::transaction& posted) {
  return (extra_id::has_same_kind(posted.source) || order_id::has_same_kind(posted.source) ||
          posted.reason == ledger::reason::advertising) &&
         month_of(posted.at) == s.closing;
}

/// Returns nothing unless the transaction is the sale of an order or of an extra.
std::optional<latest_sale> sale_in(const ledger::transaction& posted) {
  const bool is_extra = extra_id::has_same_kind(posted.source) && !is_adjustment(posted);
  if (!is_extra && posted.reason != ledger::reason::sale) return std::nullopt;
  latest_sale sale{.month = month_of(posted.at),
                   .names_buyer_fee = posted.buyer_fee.has_value(),
                   .seller = ledger::seller_of(posted)};
  if (is_extra) sale.extra = enum_from_name<fee_kind>(name_of(posted.reason)).value();
  return sale;
}

/// Adds the fees of a transaction of the closing month. A change of a fee that was never invoiced
/// is left out.
void add_fees(const state& s, const ledger::transaction& posted, const latest_sale& sale,
              charges_by_customer& found) {
  const bool is_click = posted.reason == ledger::reason::advertising;
  const auto& supplied_in = is_click ? s.closing : sale.month;
  if (!s.months.contains(supplied_in)) return;
  const bool counts = !is_adjustment(posted) || supplied_in != s.closing;
  const auto add = [&](const user_id& customer, fee_kind fee, std::int64_t amount) {
    if (amount == 0 || customer.is_none()) return;
    accounting::add_charge(found[customer], {.supplied_in = supplied_in,
                                             .currency = posted.currency,
                                             .fee = fee,
                                             .amount = amount,
                                             .count = counts ? 1 : 0});
  };
  if (is_click)
    return add(ledger::seller_of(posted), fee_kind::advertising, posted.entries.back().amount);
  if (sale.extra) return add(sale.seller, *sale.extra, posted.entries.back().amount);
  auto commission = ledger::change_of_sale(posted).fees;
  if (sale.names_buyer_fee && posted.buyer_fee) {
    add(posted.buyer_fee->buyer, fee_kind::buyer_fee, posted.buyer_fee->amount);
    commission -= posted.buyer_fee->amount;
  }
  add(sale.seller, fee_kind::commission, commission);
}

void store_charges(step& d, const charges_by_customer& found) {
  for (const auto& [customer, charges] : found)
    d.made.effects.emplace_back(
        store_row{.index = charges_index(d.ctx),
                  .key = to_text(customer) + row_key::ascending(d.s.pages),
                  .value = packed(customer_charges{.customer = customer, .charges = charges})});
}

void take_ledger_page(step& d, const index_rows_page& rows) {
  const auto end_of_orders = order_id::kind.text() + '`';  // follows '_'
  auto sale = d.s.sale;
  charges_by_customer found;
  for (const auto& [key, value] : rows) {
    const auto posted = unpack_posted(value);
    sale = sale_in(posted).value_or(sale);
    if (has_fees_of_month(d.s, posted)) add_fees(d.s, posted, sale, found);
  }
  store_charges(d, found);
  if (rows.size() < page_rows || rows.back().first >= end_of_orders) d.add(ledger_read{});
  else d.add(ledger_page_read{.cursor = rows.back().first, .sale = sale});
}

/// Most adjustments of orders move only postage.
bool changes_fees(const ledger::transaction& adjustment) {
  return extra_id::has_same_kind(adjustment.source) || adjustment.buyer_fee ||
         ledger::change_of_sale(adjustment).fees != 0;
}

/// A wrong clock can make a block any time younger than its transactions, so the reading goes on to
/// the last block. Returns false if a block is damaged.
bool take_copies_page(step& d, const index_rows_page& rows) {
  copies_read e{.cursor = rows.empty() ? d.s.cursor : rows.back().first,
                .rest = {.is_last_page = rows.size() < page_blocks}};
  charges_by_customer found;
  for (const auto& [key, value] : rows) {
    const auto copies = audit_log::read_block(value).transactions;
    if (copies.empty()) return false;
    for (const auto& copy : copies) {
      const auto posted = unpack_posted(copy);
      if (!has_fees_of_month(d.s, posted)) continue;
      if (!is_adjustment(posted))
        add_fees(d.s, posted, sale_in(posted).value_or(latest_sale{}), found);
      else if (changes_fees(posted)) e.rest.adjustments.push_back(copy);
    }
  }
  store_charges(d, found);
  d.add(e);
  return true;
}

/// `rows` has the first transaction of the adjustment's source.
void take_sale_of_adjustment(step& d, const index_rows_page& rows) {
  const auto adjustment = unpack_posted(d.s.copies->adjustments.back());
  charges_by_customer found;
  for (const auto& [key, value] : rows) {
    const auto first = unpack_posted(value);
    if (const auto sale = sale_in(first); sale && first.source == adjustment.source)
      add_fees(d.s, adjustment, *sale, found);
  }
  store_charges(d, found);
  d.add(adjustment_counted{});
}

void take_charges_page(step& d, const index_rows_page& rows) {
  charges_sent e{.cursor = rows.empty() ? std::string{} : rows.back().first,
                 .has_more = rows.size() == page_rows,
                 .unfinished = d.s.unfinished,
                 .customers = {}};
  const auto finish_customer = [&] {
    auto [customer, charges] = std::exchange(e.unfinished, customer_charges{});
    std::erase_if(charges, [](const auto& one) { return one.amount == 0; });
    if (charges.empty()) return;
    e.customers.push_back(customer);
    auto sent =
        send_to(invoice_series::derive_id(customer),
                invoice_series::issue{.month = d.s.closing,
                                      .unused_series = d.s.series_count + e.customers.size(),
                                      .issuer = d.s.issuer,
                                      .vat_bp = d.s.months.at(d.s.closing).vat_bp,
                                      .charges = std::move(charges)});
    sent.is_idempotent = true;
    d.made.effects.emplace_back(std::move(sent));
  };
  for (const auto& [key, value] : rows) {
    const auto stored = unpack_trusted<customer_charges>(value, "stored charges can be read");
    if (stored.customer != e.unfinished.customer) finish_customer();
    e.unfinished.customer = stored.customer;
    for (const auto& one : stored.charges) accounting::add_charge(e.unfinished.charges, one);
    d.made.effects.emplace_back(erase_row{.index = charges_index(d.ctx), .key = key});
  }
  if (!e.has_more) finish_customer();
  d.add(e);
}

result<decision<event>> handle(const state& s, const follow_settings& c, const context& ctx) {
  if (c.revision <= s.revision) return decision<event>{};
  step d{s, ctx};
  add_ended_months(d);
  d.add(settings_followed{.settings = c, .month = month_of(ctx.now)});
  schedule_closing(d);
  return std::move(d.made);
}

result<decision<event>> handle(const state& s, const add_earlier_months& c, const context& ctx) {
  if (!s.is_on) return problem{code::invalid_transition, "invoices are not turned on"};
  step d{s, ctx};
  add_ended_months(d);
  if (std::ranges::count(earlier_months(d.s), c.from.value) == 0)
    return invalid_field("/from", code::out_of_range,
                         "must be one of the last 24 months that have ended, such as 2026-01, and "
                         "later than every invoiced month");
  d.add(months_added{.from = c.from.value, .until = d.s.open_month});
  schedule_closing(d);
  return std::move(d.made);
}

result<decision<event>> handle(const state& s, const proceed&, const context& ctx) {
  step d{s, ctx};
  add_ended_months(d);
  const auto month = next_month_to_close(d.s);
  if (s.phase != phase::idle) {
    continue_closing(d);
  } else if (month && !d.has_noticed_end && accounting::end_of(*month) + closing_delay <= ctx.now) {
    closing_started e{.month = *month};
    if (can_read_copies(d.s, *month)) e.reads_copies = true;
    d.add(e);
    continue_closing(d);
  } else {
    schedule_closing(d);
  }
  return std::move(d.made);
}

result<decision<event>> handle(const state& s, const receive_answer& c, const context& ctx) {
  if (s.phase == phase::idle || c.tag != std::to_string(s.pages)) return decision<event>{};
  index_rows_page rows;
  const decision<event> try_later{
      .effects = {set_timer_at<command>("next", ctx.now + std::chrono::minutes{1}, proceed{})}};
  if (c.refused || !unpack(c.value, rows)) return try_later;
  step d{s, ctx};
  if (s.phase != phase::reading_ledger) take_charges_page(d, rows);
  else if (!s.copies) take_ledger_page(d, rows);
  else if (!s.copies->adjustments.empty()) take_sale_of_adjustment(d, rows);
  else if (!take_copies_page(d, rows)) return try_later;
  if (d.s.copies && d.s.copies->is_last_page && d.s.copies->adjustments.empty())
    d.add(ledger_read{});
  continue_closing(d);
  return std::move(d.made);
}

result<decision<event>> handle(const state& s, const report_issued& c, const context& ctx) {
  const user_id customer{ctx.caller.slot, ctx.caller.unique};
  if (c.month != s.closing || !s.awaited.contains(customer)) return decision<event>{};
  step d{s, ctx};
  d.add(documents_counted{.customer = customer, .totals = c.totals});
  continue_closing(d);
  return std::move(d.made);
}

}  // namespace

RESALEHUB_SENDERS(sent<follow_settings>{sent_by::entity<market::market_id>},
                  sent<add_earlier_months>{sent_by::staff},
                  sent<report_issued>{sent_by::entity<invoice_series_id>},
                  sent<proceed, receive_answer>{sent_by::self})

RESALEHUB_DECIDE_BY_HANDLE()

// -- ask, show ------------------------------------------------------------------------------------

view view_of(const state& s, const entity_id&) {
  view shown{.is_on = s.is_on, .earlier_months = earlier_months(s)};
  for (auto one = s.months.rbegin(); one != s.months.rend(); ++one)
    shown.months.push_back(one->second);
  return shown;
}

result<reply_value> ask(const state& s, const query&, const context& ctx) {
  if (!ctx.is_from(sent_by::staff_or_operator)) return entity_not_found();
  return reply_value{view_of(s, ctx.caller)};
}

// A document cannot be taken back, so the timer waits after a jump of the clock.
RESALEHUB_ENTITY_KIND("billing", .transitions = table.describe(),
                      .personal_data = personal_data_use::none, .at_trial_end = trial_fate::removed,
                      .timers_move_money = true,
                      .indexes = {{"charges", row_slot::id_in_index_name}})

}  // namespace resalehub::billing
