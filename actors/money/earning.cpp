#include "actors/money/earning.hpp"

#include <algorithm>

#include "actors/entity/refusals.hpp"
#include "actors/entity/row_key.hpp"
#include "actors/entity/typed_entity.hpp"
#include "actors/market/seller_report_commands.hpp"
#include "actors/money/months.hpp"
#include "base/bug.hpp"

namespace resalehub::earning {

std::string sales_index(const user_id& seller) { return "sales/" + to_text(seller); }

send report_from_order(const context& ctx, const ledger::sale& sold, order_stage stage,
                       instant placed_at, milliseconds hold,
                       std::optional<balance::first_sales_hold> first_sales) {
  const auto shares = ledger::shares_of(sold);
  const auto earned = derive_id(sold.seller, order_id{ctx.self});
  const report latest{.order_version = ctx.version + 1,
                      .seller = sold.seller,
                      .amount = {shares.earning, sold.paid.currency},
                      .commission = shares.commission,
                      .stage = stage,
                      .placed_at = placed_at,
                      .hold_ms = hold};
  auto sent = first_sales && stage == order_stage::received
                  ? send_to(earned, report_with_hold{latest, *first_sales})
                  : send_to(earned, latest);
  sent.is_idempotent = true;  // only a report with a higher version counts
  return sent;
}

// -- apply ----------------------------------------------------------------------------------------

namespace {

void enter(state& s, phase to, const balance::amounts& booked) {
  if (booked.available != s.booked.available) s.booking = s.version;
  s.booked = booked;
  s.phase = to;
}

/// A sale that has earned nothing, such as a cancelled one, does not count.
yearly_sales::quarter_sales sales_of(const report& latest) {
  const bool counts = latest.amount.amount > 0;
  return {.number = yearly_sales::quarter_of(latest.placed_at),
          .currency = latest.amount.currency,
          .quantity = counts ? 1 : 0,
          .amount = latest.amount.amount,
          .commission = counts ? latest.commission : 0};
}

void apply_event(state& s, const adopted& e) { s.past = e.sale; }
void apply_event(state& s, const counted&) { s.sold = sales_of(s.latest); }
void apply_event(state& s, const reported& e) {
  s.order = e.order;
  s.latest = e.latest;
  s.available_at = e.available_at;
}
void apply_event(state& s, const held&) {
  enter(s, phase::pending, {.pending = s.latest.amount.amount});
}
void apply_event(state& s, const frozen&) {
  enter(s, phase::frozen, {.frozen = s.latest.amount.amount});
}
void apply_event(state& s, const released&) {
  enter(s, phase::available, {.available = s.latest.amount.amount});
}
void apply_event(state& s, const reversed&) { enter(s, phase::reversed, {}); }
void apply_event(state& s, const booking_confirmed& e) {
  s.booking.reset();
  if (!s.payout) s.payout = e.payout;
  // The earning was withdrawn before its payout was made, so a later one will claim it.
  else if (s.payout == e.payout && s.booked.available == 0) s.payout.reset();
}

}  // namespace

RESALEHUB_APPLY_BY_EVENT()

// -- decide ---------------------------------------------------------------------------------------

namespace {

// Reports can overtake each other, and a provider can take a refund back, so every phase can
// follow every other.
constexpr auto table = make_state_machine<phase>({
    {phase::absent, action<held>, role::system, phase::pending},
    {phase::absent, action<frozen>, role::system, phase::frozen},
    {phase::absent, action<released>, role::system, phase::available},
    {phase::absent, action<reversed>, role::system, phase::reversed},
    {phase::pending, action<frozen>, role::system, phase::frozen},
    {phase::pending, action<released>, role::system, phase::available},
    {phase::pending, action<reversed>, role::system, phase::reversed},
    {phase::frozen, action<held>, role::system, phase::pending},
    {phase::frozen, action<released>, role::system, phase::available},
    {phase::frozen, action<reversed>, role::system, phase::reversed},
    {phase::available, action<held>, role::system, phase::pending},
    {phase::available, action<frozen>, role::system, phase::frozen},
    {phase::available, action<reversed>, role::system, phase::reversed},
    {phase::reversed, action<held>, role::system, phase::pending},
    {phase::reversed, action<frozen>, role::system, phase::frozen},
    {phase::reversed, action<released>, role::system, phase::available},
});

constexpr std::string_view first_sales_tag = "first_sales";

event next_booking(const state& s, instant now) {
  if (s.latest.amount.amount == 0) return reversed{};
  if (s.latest.stage == order_stage::contested) return frozen{};
  if (s.latest.stage == order_stage::received && s.available_at && *s.available_at <= now)
    return released{};
  return held{};
}

/// Returns the change of the quarter's sales that the balance does not have yet.
std::optional<yearly_sales::quarter_sales> uncounted_sales(const state& s) {
  auto change = sales_of(s.latest);
  const auto sent = s.sold.value_or(yearly_sales::quarter_sales{});
  change.quantity -= sent.quantity;
  change.amount -= sent.amount;
  change.commission -= sent.commission;
  if (change.is_zero()) return std::nullopt;
  return change;
}

/// Returns a decision with these events that also books what the balance does not have yet.
decision<event> book_after(state s, std::vector<event> events, const context& ctx) {
  for (const auto& e : events) earning::apply(s, e);
  decision<event> d{.events = std::move(events)};
  if (s.booking || s.order.is_none()) return d;
  const auto before = s;
  const auto next = next_booking(s, ctx.now);
  earning::apply(s, next);
  if (s.phase == phase::pending && s.latest.stage == order_stage::received && s.available_at)
    d.effects.emplace_back(set_timer_at<command>("hold", *s.available_at, end_hold{}));
  if (s.phase != before.phase || s.booked != before.booked) d.events.push_back(next);
  const auto sold = uncounted_sales(s);
  if (sold) d.events.emplace_back(counted{});
  if (s.booked == before.booked && !sold) return d;
  d.effects.emplace_back(
      send_to(balance::derive_id(s.latest.seller),
              balance::book{.order = s.order,
                            .currency = s.latest.amount.currency,
                            .change = {.pending = s.booked.pending - before.booked.pending,
                                       .frozen = s.booked.frozen - before.booked.frozen,
                                       .available = s.booked.available - before.booked.available},
                            .sold = sold},
              s.booking ? std::to_string(*s.booking) : ""));
  if (has_bug(bug::booking_repeated)) std::get<send>(d.effects.back()).is_idempotent = true;
  return d;
}

/// A statement finds a sale by its earning. If that is late, the balance may have kept an opening
/// without the sale. Half of the delay is left for the differences between the clocks.
decision<event> with_late_sale(const state& s, const report& c, decision<event> d,
                               const context& ctx) {
  if (!s.order.is_none()) return d;
  const auto month = accounting::month_of(c.placed_at);
  if (month < accounting::month_of(ctx.now - balance::opening_delay / 2))
    d.effects.emplace_back(send_to(balance::derive_id(c.seller), balance::drop_openings{month}));
  return d;
}

result<decision<event>> handle(const state& s, const report& c, const context& ctx) {
  if (c.order_version <= s.latest.order_version && !has_bug(bug::outdated_report_counted))
    return decision<event>{};
  reported e{.order = order_id{ctx.caller}, .latest = c, .available_at = s.available_at};
  if (c.stage == order_stage::received && !e.available_at) e.available_at = ctx.now + c.hold_ms;
  return with_late_sale(s, c, book_after(s, {e}, ctx), ctx);
}

/// `available_at` stays empty until the balance has answered.
result<decision<event>> handle(const state& s, const report_with_hold& c, const context& ctx) {
  if (c.latest.order_version <= s.latest.order_version) return decision<event>{};
  const reported e{.order = order_id{ctx.caller},
                   .latest = c.latest,
                   .available_at = s.available_at};
  auto d = book_after(s, {e}, ctx);
  // A sale without an earning does not count among the first ones.
  if (!s.available_at && c.latest.amount.amount > 0)
    d.effects.emplace_back(send_to(balance::derive_id(c.latest.seller),
                                   balance::count_sale{.order = e.order, .rule = c.first_sales},
                                   std::string{first_sales_tag}));
  return with_late_sale(s, c.latest, std::move(d), ctx);
}

result<decision<event>> handle(const state& s, const list_past_sale& c, const context& ctx) {
  if (s.version > 0) return decision<event>{};
  const past_sale sale{.order = order_id{ctx.caller}, .seller = c.seller, .placed_at = c.placed_at};
  return decision<event>{.events = {adopted{sale}}};
}

result<decision<event>> handle(const state& s, const end_hold&, const context& ctx) {
  return book_after(s, {}, ctx);
}

result<decision<event>> handle(const state& s, const count&, const context& ctx) {
  if (!uncounted_sales(s)) return decision<event>{};
  return book_after(s, {}, ctx);
}

result<decision<event>> handle(const state& s, const receive_answer& c, const context& ctx) {
  if (c.tag == first_sales_tag) {
    const auto until = reply_to_sent<balance::count_sale>(c);
    if (!until || s.available_at) return decision<event>{};
    const reported timed{.order = s.order,
                         .latest = s.latest,
                         .available_at = std::max(*until, ctx.now) + s.latest.hold_ms};
    return book_after(s, {timed}, ctx);
  }
  const auto payout = reply_to_sent<balance::book>(c);
  if (!s.booking || c.tag != std::to_string(*s.booking) || !payout) return decision<event>{};
  return book_after(s, {booking_confirmed{*payout}}, ctx);
}

}  // namespace

RESALEHUB_SENDERS(sent<report, report_with_hold, list_past_sale>{sent_by::entity<order_id>},
                  sent<count>{sent_by::entity<seller_report::seller_report_id>},
                  sent<end_hold, receive_answer>{sent_by::self})

RESALEHUB_DECIDE_BY_HANDLE()

// -- ask, index, feed -----------------------------------------------------------------------------

view view_of(const state& s, const entity_id&) {
  return {.id = derive_id(s.latest.seller, s.order),
          .order_id = s.order,
          .status = s.phase,
          .amount = s.latest.amount,
          .commission = {s.latest.commission, s.latest.amount.currency},
          .payout_id = s.payout,
          .created_at = s.latest.placed_at,
          .available_at = s.available_at};
}

void note_payout(view& shown, const payout::view& holder) {
  shown.payout_id = holder.details.id;
  const bool has_arrived =
      holder.status == payout::phase::paid || holder.status == payout::phase::kept;
  if (shown.status == phase::available)
    shown.status = has_arrived ? phase::settled : phase::claimed;
}

result<reply_value> ask(const state& s, const query&, const context& ctx) {
  if (s.phase == phase::absent || (ctx.caller != s.latest.seller && !ctx.is_from(sent_by::staff)))
    return entity_not_found();
  return reply_value{view_of(s, {})};
}

void add_index_rows(const state& s, std::vector<index_row>& rows) {
  if (s.past)
    rows.push_back({.index = sales_index(s.past->seller),
                    .key = row_key::newest_first(s.past->placed_at, s.past->order),
                    .value = std::string{past_sale_mark}});
  if (s.phase == phase::absent) return;
  rows.push_back({.index = sales_index(s.latest.seller),
                  .key = row_key::newest_first(s.latest.placed_at, s.order),
                  .value = {}});
}

constexpr auto earning_events = make_event_types<event_data>({
    {"earning.available", "The earning of an order can be paid out. `amount` is all of it."},
});

void add_feed_events(const state& s, const event& e, feed_writer& feed) {
  if (!std::holds_alternative<released>(e)) return;
  feed.add(earning_events["earning.available"],
           {.order_id = s.order, .seller_id = s.latest.seller, .amount = s.latest.amount},
           {s.latest.seller});
}

std::vector<user_id> data_owners(const state& s) { return {s.latest.seller}; }
bool has_open_money(const state& s) {
  return s.phase == phase::pending || s.phase == phase::frozen || s.booking;
}

static bool is_sale_of_trial(std::string_view value) { return value != past_sale_mark; }

RESALEHUB_ENTITY_KIND(
    "earning", .transitions = table.describe(), .event_types = describe_events(earning_events),
    .personal_data = personal_data_use::exported_view,
    .at_trial_end = trial_fate::removed_unless_imported, .timers_move_money = true,
    .indexes = {
        {.name = "sales", .slot_of = row_slot::id_in_index_name, .is_of_trial = is_sale_of_trial}})

}  // namespace resalehub::earning
