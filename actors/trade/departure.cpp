#include "actors/trade/departure.hpp"

#include "actors/accounts/hindrances.hpp"
#include "actors/auctions/bidder.hpp"
#include "actors/entity/row_key.hpp"
#include "actors/entity/typed_entity.hpp"
#include "actors/money/earning.hpp"
#include "actors/ports/index_rows.hpp"
#include "actors/staff/moderation_case.hpp"
#include "actors/trade/offer/offer.hpp"
#include "actors/trade/order/order.hpp"

namespace resalehub::departure {
namespace {

constexpr auto table = make_state_machine<phase>({
    {phase::active, action<report_standing>, role::owner, phase::active},
});

constexpr auto sweep_timer = "sweep";
constexpr milliseconds pause_after_refusal{10'000};

call_port read_page(sweep position, const context& ctx) {
  const auto person = person_of(ctx.self);
  index_rows_request page{.index = offer::person_offers_index(person),
                          .slot = person.slot,
                          .after = position.after,
                          .limit = page_rows_max,
                          .reads_all_slots = position.list == trade_list::offers};
  if (position.list == trade_list::sales) page.index = earning::sales_index(person);
  if (position.list == trade_list::purchases) page.index = order::buyer_orders_index(person);
  if (position.list == trade_list::queued_cases) page.index = moderation_case::queue_index;
  if (position.list == trade_list::waiting_copies)
    page.index = moderation_case::copies_index(person);
  if (position.list >= trade_list::queued_cases) page.reads_all_slots = true;
  position.is_reading = true;
  return read_index_rows(page, packed(position));
}

std::optional<trade_list> list_after(trade_list done, const report_standing& latest) {
  const bool ends_orders = consequences_of(latest.standing).ends_orders;
  // The erasure of a deleted account closes its cases.
  const bool ends_cases = ends_orders && latest.number != account_closed.number;
  if ((!ends_orders && !latest.is_fraud) || done == trade_list::waiting_copies ||
      (done == trade_list::purchases && !ends_cases))
    return std::nullopt;
  return static_cast<trade_list>(static_cast<int>(done) + 1);
}

kind_prefix kind_in(trade_list list) {
  if (list >= trade_list::queued_cases) return moderation::case_id::kind;
  return list == trade_list::offers ? offer_id::kind : order_id::kind;
}

decision<event> take_page(const state& s, const sweep& position, const index_rows_page& rows,
                          const context& ctx) {
  decision<event> d;
  const auto person = person_of(ctx.self);
  sweep next{.number = position.number, .round = position.round, .list = position.list};
  end_trade ending{.warns_partner = s.latest.is_fraud};
  if (s.latest.is_fraud && !consequences_of(s.latest.standing).ends_orders)
    ending.keeps_order = true;
  for (const auto& [key, value] : rows) {
    if (position.list == trade_list::queued_cases &&
        unpack_trusted<moderation_case::assignment>(value).author != person)
      continue;
    d.effects.emplace_back(
        value == bidder::offers_row
            ? send_to(bidder::derive_id(person), s.latest)
            : send_to_one_of<offer_id, order_id, moderation::case_id>(
                  row_key::id_at_end(key, kind_in(position.list)).value(), ending));
  }
  if (rows.size() == page_rows_max) {
    // The next page waits for a delivery of this one, so that the outbox stays short.
    next.after = rows.back().first;
    if (d.effects.empty()) d.effects.emplace_back(read_page(next, ctx));
    else std::get<send>(d.effects.back()).tag = packed(next);
  } else if (const auto list = list_after(position.list, s.latest)) {
    next.list = *list;
    d.effects.emplace_back(read_page(next, ctx));
  } else if (position.round < std::size(sweep_pauses)) {
    d.effects.emplace_back(
        set_timer_at<command>(sweep_timer, ctx.now + sweep_pauses[position.round],
                              sweep{.number = position.number, .round = position.round + 1}));
  }
  return d;
}

result<decision<event>> handle(const state& s, const report_standing& c, const context& ctx) {
  if (person_of(ctx.caller) != person_of(ctx.self)) return entity_not_found();
  if (c.number <= s.latest.number) return decision<event>{};
  decision<event> d{.events = {c}, .effects = {cancel_timer{sweep_timer}}};
  if (consequences_of(c.standing).ends_offers)
    d.effects.emplace_back(read_page({.number = c.number}, ctx));
  return d;
}

result<decision<event>> handle(const state& s, const sweep& c, const context& ctx) {
  if (c.number != s.latest.number) return decision<event>{};
  return decision<event>{.effects = {read_page(c, ctx)}};
}

result<decision<event>> handle(const state& s, const receive_answer& c, const context& ctx) {
  const auto position = unpack_trusted<sweep>(c.tag, "the tag of an answer is a packed sweep");
  if (position.number != s.latest.number || !position.is_reading) return handle(s, position, ctx);
  index_rows_page rows;
  if (!c.refused && unpack(c.value, rows)) return take_page(s, position, rows, ctx);
  return decision<event>{
      .effects = {set_timer_at<command>(sweep_timer, ctx.now + pause_after_refusal, position)}};
}

}  // namespace

RESALEHUB_SENDERS(sent<report_standing>{sent_by::person | sent_by::entity<deletion_id>},
                  sent<sweep, receive_answer>{sent_by::self})

RESALEHUB_DECIDE_BY_HANDLE()

void apply(state& s, const event& e) {
  s.latest = std::get<report_standing>(e);
  ++s.version;
}

RESALEHUB_ENTITY_KIND("departure", .transitions = table.describe(),
                      .personal_data = personal_data_use::none, .at_trial_end = trial_fate::kept)

send report(const user_id& person, const report_standing& latest) {
  return send_to(departure_id{person.slot, person.unique}, latest);
}

}  // namespace resalehub::departure
