#include "actors/accounting/tax_record.hpp"

#include <algorithm>

#include "actors/accounts/deletion.hpp"
#include "actors/accounts/user/user.hpp"
#include "actors/entity/decision_draft.hpp"
#include "actors/entity/refusals.hpp"
#include "actors/entity/row_key.hpp"
#include "actors/entity/typed_entity.hpp"
#include "actors/market/active_settings.hpp"
#include "actors/money/balance.hpp"

namespace resalehub::tax_record {
namespace {

bool has_data(const state& s) { return !s.tax_data.name.value.empty(); }

bool is_reported(const state& s, const yearly_sales::rated_year& one) {
  return one.is_reportable && !s.is_outside_eu;
}

bool lacks_data_for(const state& s, std::int64_t year) {
  return !has_data(s) || year >= s.provided_in.value_or(year_of_undated_data) + reliable_years;
}

const supplier_noted* find_supplier(const state& s, const std::string& key) {
  return s.suppliers && s.suppliers->contains(key) ? &s.suppliers->at(key) : nullptr;
}

std::optional<instant> deadline_of(const state& s) {
  if (s.phase != phase::requested) return std::nullopt;
  return s.next_step_at + step_interval * (reminders_needed - s.reminders);
}

// -- apply ----------------------------------------------------------------------------------------

void apply_event(state& s, const rating_noted& e) {
  s.seller = e.seller;
  s.latest = e.latest;
}
void apply_event(state& s, const requested& e) {
  s.phase = phase::requested;
  s.reminders = 0;
  s.next_step_at = e.next_step_at;
}
void apply_event(state& s, const reminded& e) {
  ++s.reminders;
  s.next_step_at = e.next_step_at;
}
void apply_event(state& s, const payouts_held& e) {
  s.phase = phase::held;
  s.statement = e.statement;
}
void apply_event(state& s, const payouts_released&) { s.phase = phase::requested; }
void apply_event(state& s, const request_withdrawn&) { s.phase = phase::idle; }
void apply_event(state& s, const renewal_withdrawn&) { s.phase = phase::provided; }
void apply_event(state& s, const provided& e) {
  s.seller = e.seller;
  s.phase = phase::provided;
  s.tax_data = e.tax_data;
  s.is_outside_eu = e.is_outside_eu;
  s.provided_in = e.year;
}
void apply_event(state& s, const supplier_noted& e) {
  if (!s.suppliers) s.suppliers.emplace();
  (*s.suppliers)[e.period.key()] = e;
}
void apply_event(state& s, const closed&) { s.phase = phase::closed; }

}  // namespace

RESALEHUB_APPLY_BY_EVENT()

std::string sellers_index(std::int64_t year) { return "tax_sellers/" + std::to_string(year); }

instant kept_until(const state& s) {
  instant until;
  for (const auto& one : s.latest.rating.years)
    if (has_data(s) && is_reported(s, one))
      until = yearly_sales::start_of_year(one.year + 1 + s.latest.rating.keep_years);
  if (s.suppliers) until = std::max(until, s.suppliers->rbegin()->second.period.kept_until());
  return until;
}

// -- decide ---------------------------------------------------------------------------------------

namespace {

constexpr auto table = make_state_machine<phase>({
    {phase::idle, action<requested>, role::system, phase::requested},
    {phase::idle, action<provide>, role::seller, phase::provided},
    {phase::idle, action<erase_person>, role::saga, phase::closed},
    {phase::requested, action<reminded>, role::system, phase::requested},
    {phase::requested, action<payouts_held>, role::system, phase::held},
    {phase::requested, action<request_withdrawn>, role::system, phase::idle},
    {phase::requested, action<renewal_withdrawn>, role::system, phase::provided},
    {phase::requested, action<provide>, role::seller, phase::provided},
    {phase::requested, action<erase_person>, role::saga, phase::closed},
    {phase::held, action<payouts_released>, role::system, phase::requested},
    {phase::held, action<restriction::lift>, role::saga, phase::requested},
    {phase::held, action<provide>, role::seller, phase::provided},
    {phase::held, action<erase_person>, role::saga, phase::closed},
    {phase::provided, action<requested>, role::system, phase::requested},
    {phase::provided, action<provide>, role::seller, phase::provided},
    {phase::provided, action<erase_person>, role::saga, phase::closed},
});

using draft = decision_draft<state, event, tax_record::apply>;

void report_hold(draft& d) {
  d.add_effect(
      send_to(balance::derive_id(d.s.seller),
              balance::tax_hold{.number = d.s.version, .is_held = d.s.phase == phase::held}));
}

void start_hold(draft& d) {
  const restriction::statement reasons{
      .measure = restriction::measure::payouts_stopped,
      .category = restriction::category::tax_data,
      .ground = restriction::ground::law,
      .reference = restriction::reference_text{"Directive (EU) 2021/514, Annex V, Section IV A"},
      .automation = restriction::automation::decision};
  d.add(payouts_held{restriction::impose(d.s.seller, reasons, d.ctx, d.made.effects)});
  report_hold(d);
}

void end_hold(draft& d) {
  if (d.s.phase != phase::held) return;
  d.add(payouts_released{});
  report_hold(d);
  d.add_effect(restriction::report_phase(d.s.statement, d.s.seller, restriction::phase::ended));
}

/// Takes the step that is due. Each step counts from the one before, so the seller has the whole
/// time also after an outage.
decision<event> follow_up(draft d) {
  const auto& s = d.s;
  const auto now = d.ctx.now;
  if (s.phase == phase::closed) return std::move(d.made);
  const auto& rating = s.latest.rating;
  const auto this_year = yearly_sales::year_of(now);
  bool is_reportable = false;
  bool is_near = false;
  for (const auto& one : rating.years) {
    if (!rating.is_on || !lacks_data_for(s, one.year)) continue;
    is_reportable |= one.is_reportable;
    is_near |= one.year >= this_year;
  }
  const auto next_step_at = [&] {
    return s.next_step_at + d.ctx.time_lost_since(s.next_step_at - step_interval);
  };
  if (!is_reportable) end_hold(d);
  if (!is_reportable && !is_near) {
    if (s.phase == phase::requested)
      d.add(has_data(s) ? event{renewal_withdrawn{}} : request_withdrawn{});
  } else if (s.phase == phase::idle || s.phase == phase::provided) {
    d.add(requested{now + step_interval});
  } else if (s.phase == phase::requested && now >= next_step_at()) {
    if (s.reminders < reminders_needed) d.add(reminded{now + step_interval});
    else if (is_reportable) start_hold(d);
  }
  if (s.phase == phase::requested) {
    const auto at =
        next_step_at() > now ? next_step_at() : yearly_sales::start_of_year(this_year + 1);
    d.add_effect(set_timer_at<command>("proceed", at, proceed{}));
  }
  return std::move(d.made);
}

result<decision<event>> handle(const state& s, const note_rating& c, const context& ctx) {
  if (c.number <= s.latest.number) return decision<event>{};
  draft d{.s = s, .ctx = ctx};
  d.add(rating_noted{.seller = balance::seller_of(ctx.self), .latest = c});
  // A new record may belong to an account that is deleted already, whose erasure then closes it.
  if (s.version == 0 || (s.phase == phase::closed && kept_until(d.s) < kept_until(s)))
    d.add_effect(deletion::repeat_erasure(d.s.seller));
  return follow_up(std::move(d));
}

result<decision<event>> handle(const state& s, const proceed&, const context& ctx) {
  return follow_up({.s = s, .ctx = ctx});
}

result<decision<event>> handle(const state& s, const provide& c, const context& ctx) {
  const auto seller = balance::seller_of(ctx.self);
  if (ctx.caller != seller) return entity_not_found();
  TRY_VOID(check_identity(c.tax_data, ctx.now));
  TRY_VOID(table.next(s.phase, c, role::seller));
  draft d{.s = s, .ctx = ctx};
  end_hold(d);
  provided e{.seller = seller,
             .tax_data = c.tax_data,
             .is_outside_eu = member_states_of(c.tax_data).empty(),
             .year = yearly_sales::year_of(ctx.now)};
  if (s.tax_data.unmarked() != c.tax_data || s.provided_in != e.year) d.add(std::move(e));
  return std::move(d.made);
}

/// Asks the account at each sale of the period until it names an address.
result<decision<event>> handle(const state& s, const note_sale& c, const context& ctx) {
  const auto seller = balance::seller_of(ctx.self);
  const auto* known = find_supplier(s, c.period.key());
  decision<event> d;
  if (known == nullptr) d.events = {supplier_noted{.period = c.period}};
  else if (!known->supplier.named.address.empty()) return d;
  auto question = send_to(seller, user::name_supplier{}, c.period.key());
  question.is_idempotent = true;
  d.effects.emplace_back(std::move(question));
  if (s.version == 0) d.effects.emplace_back(deletion::repeat_erasure(seller));
  return d;
}

result<decision<event>> handle(const state& s, const receive_answer& c, const context&) {
  const auto* known = find_supplier(s, c.tag);
  const auto named = reply_to_sent<user::name_supplier>(c);
  if (known == nullptr || !named || !known->supplier.named.address.empty() ||
      known->supplier.unmarked() == *named)
    return decision<event>{};
  return decision<event>{.events = {supplier_noted{.period = known->period, .supplier = *named}}};
}

/// The data is needed also after a successful appeal, so the 60 days start again.
result<decision<event>> handle(const state& s, const restriction::lift&, const context& ctx) {
  if (s.phase != phase::held || ctx.caller != s.statement) return decision<event>{};
  draft d{.s = s, .ctx = ctx};
  end_hold(d);
  d.add(requested{ctx.now + step_interval});
  return follow_up(std::move(d));
}

/// A deleted person cannot end a hold.
result<decision<event>> handle(const state& s, const erase_person&, const context& ctx) {
  draft d{.s = s, .ctx = ctx};
  end_hold(d);
  if (s.phase != phase::closed) d.add(closed{});
  return std::move(d.made);
}

/// A private seller's tax data is more reliable than the account, whose address may be a friend's.
supplier_view supplier_of(const state& s, const supply_period& period) {
  supplier_view shown;
  if (const auto* known = find_supplier(s, period.key()))
    shown.supplier = known->supplier.unmarked();
  if (!has_data(s)) return shown;
  const auto& given = s.tax_data;
  if (shown.supplier.is_business) {
    if (!given.tax_numbers.empty())
      shown.tax_number =
          given.tax_numbers[0].country.value + ':' + given.tax_numbers[0].number.value;
    if (given.iban) shown.iban = given.iban->value;
    return shown;
  }
  shown.supplier.named = {
      .name = (given.first_name ? given.first_name->value + ' ' : "") + given.name.value,
      .address = given.street.value + '\n' + given.postal_code.value + ' ' + given.city.value,
      .country = given.country.value};
  if (given.birth_date) shown.birth_date = given.birth_date->value;
  return shown;
}

}  // namespace

RESALEHUB_SENDERS(sent<provide>{sent_by::person}, sent<note_rating>{sent_by::entity<balance_id>},
                  sent<restriction::lift>{sent_by::entity<restriction::restriction_id>},
                  sent<note_sale>{sent_by::entity<order_id>},
                  sent<proceed, erase_person, receive_answer>{sent_by::self})

RESALEHUB_DECIDE_BY_HANDLE()

// -- ask, show, index, feed -----------------------------------------------------------------------

view view_of(const state& s, const entity_id& viewer) {
  const auto until = kept_until(s);
  view shown{.status = s.phase,
             .tax_data = {},
             .has_data = has_data(s),
             .is_outside_eu = s.is_outside_eu,
             .reported_years = {},
             .reminders = s.reminders,
             .deadline_at = deadline_of(s),
             .kept_until = until > instant{} ? std::optional{until} : std::nullopt};
  const auto& years = s.latest.rating.years;
  shown.is_outdated = has_data(s) && !years.empty() && lacks_data_for(s, years.back().year);
  shown.has_vat_records = s.suppliers.has_value();
  if (has_data(s) && viewer == s.seller) shown.tax_data = s.tax_data.unmarked();
  for (const auto& one : s.latest.rating.years)
    if (is_reported(s, one)) shown.reported_years.push_back(one.year);
  return shown;
}

result<reply_value> ask(const state& s, const query& q, const context& ctx) {
  const auto seller = balance::seller_of(ctx.self);
  if (ctx.caller != seller && ctx.caller != staff_caller) return entity_not_found();
  if (const auto* wanted = std::get_if<read_supplier>(&q))
    return reply_value{supplier_of(s, wanted->period)};
  const bool shows_data = std::holds_alternative<read_for_report>(q);
  return reply_value{view_of(s, shows_data ? static_cast<entity_id>(seller) : ctx.caller)};
}

void add_index_rows(const state& s, std::vector<index_row>& rows) {
  for (const auto& one : s.latest.rating.years)
    rows.push_back(
        {.index = sellers_index(one.year),
         .key = row_key::of_id(derive_id(s.seller)),
         .value = packed(row_summary{is_reported(s, one), !lacks_data_for(s, one.year)})});
}

constexpr auto tax_record_events = make_event_types<event_data>({
    {"tax_record.requested",
     "A seller is near a threshold of the yearly report, and must give or confirm tax data."},
    {"tax_record.reminded", "The seller's tax data is still missing."},
    {"tax_record.payouts_held", "The payouts of a seller wait for their tax data."},
    {"tax_record.payouts_released", "The hold on a seller's payouts for tax data has ended."},
});

void add_feed_events(const state& s, const event& e, feed_writer& feed) {
  const bool is_released = std::holds_alternative<payouts_released>(e);
  const event_data data{.seller_id = s.seller,
                        .deadline_at = is_released ? std::nullopt : deadline_of(s)};
  const auto add = [&](event_name<event_data> type) { feed.add(type, data, {s.seller}); };
  if (std::holds_alternative<requested>(e)) add(tax_record_events["tax_record.requested"]);
  if (std::holds_alternative<reminded>(e)) add(tax_record_events["tax_record.reminded"]);
  if (std::holds_alternative<payouts_held>(e)) add(tax_record_events["tax_record.payouts_held"]);
  if (is_released) add(tax_record_events["tax_record.payouts_released"]);
}

std::vector<user_id> data_owners(const state&) { return {}; }

RESALEHUB_ENTITY_KIND("tax_record", .transitions = table.describe(),
                      .event_types = describe_events(tax_record_events),
                      .hidden = {"tax_data", "supplier"},
                      .personal_data = personal_data_use::exported_view,
                      .at_trial_end = trial_fate::removed,
                      .indexes = {{"tax_sellers", row_slot::id_ends_key}}, .reads_settings = true)

}  // namespace resalehub::tax_record
