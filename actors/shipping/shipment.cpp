#include "actors/shipping/shipment.hpp"

#include <algorithm>

#include "actors/entity/channels.hpp"
#include "actors/entity/decision_draft.hpp"
#include "actors/entity/push_types.hpp"
#include "actors/entity/refusals.hpp"
#include "actors/entity/row_key.hpp"
#include "actors/entity/typed_entity.hpp"
#include "actors/money/ledger.hpp"
#include "actors/sandbox/sandbox_carrier.hpp"
#include "actors/trade/order/order.hpp"
#include "base/bug.hpp"
#include "base/encoding/json.hpp"

namespace resalehub::shipment {

shipment_id derive_id(const order_id& order, std::uint32_t number) {
  return {order.slot, derive_ulid("shipment", to_text(order), std::to_string(number))};
}

// -- apply ----------------------------------------------------------------------------------------

namespace {

using carrier_port::scan;
using carrier_port::scan_kind;

bool has_scan(const std::vector<scan>& scans, scan_kind kind) {
  return std::ranges::count(scans, kind, &scan::kind) > 0;
}

/// Returns false if the scans have this one or a later one of its kind.
bool merge_scan(std::vector<scan>& scans, const scan& added) {
  const auto known = std::ranges::find(scans, added.kind, &scan::kind);
  if (known == scans.end()) scans.push_back(added);
  else if (known->at < added.at) known->at = added.at;
  else return false;
  std::ranges::sort(scans, {}, [](const scan& one) { return std::pair{one.at, one.kind}; });
  return true;
}

/// From the first scan on, the events set the phase themselves.
phase phase_of(const state& s) {
  if (s.id.is_none() || !s.scans.empty()) return s.phase;
  if (s.is_voided) return phase::voided;
  // With a rate, the purchase is in the outbox and may succeed.
  if (s.is_void_wanted) return s.rate ? phase::voiding : phase::voided;
  if (s.failure) return phase::failed;
  return s.label ? phase::ready : phase::buying;
}

void end_trouble(state& s, trouble which) {
  if (s.trouble == which) s.trouble.reset();
}

void apply_event(state& s, const requested& e) {
  if (s.id.is_none()) s.created_at = e.at;
  s.id = e.id;
  s.details = e.details;
  s.attempt = e.attempt;
  s.progressed_at = e.at;
  s.failure.reset();
  s.trouble.reset();
  s.past_troubles.clear();
}
void apply_event(state& s, const rated& e) { s.rate = e.rate; }
void apply_event(state& s, const bought& e) {
  s.label = e.label;
  s.progressed_at = e.label.bought_at;
  end_trouble(s, trouble::no_answer);
}
void apply_event(state& s, const refused& e) {
  s.rate.reset();
  s.failure = e.failure;
  end_trouble(s, trouble::no_answer);
}
void apply_event(state& s, const scanned& e) {
  merge_scan(s.scans, e.scan);
  s.progressed_at = e.at;
  if (s.phase != phase::delivered && s.phase != phase::returned) s.phase = phase::in_transit;
  end_trouble(s, trouble::not_voided);
}
void apply_event(state& s, const arrived&) { s.phase = phase::delivered; }
void apply_event(state& s, const sent_back&) { s.phase = phase::returned; }
void apply_event(state& s, const went_silent&) { s.phase = phase::lost; }
void apply_event(state& s, const void_requested& e) {
  s.is_void_wanted = true;
  s.progressed_at = e.at;
  if (!s.rate) end_trouble(s, trouble::no_answer);
}
void apply_event(state& s, const void_accepted&) { s.is_void_accepted = true; }
void apply_event(state& s, const voided&) {
  s.is_voided = true;
  end_trouble(s, trouble::not_voided);
}
void apply_event(state& s, const trouble_raised& e) {
  s.trouble = e.trouble;
  s.past_troubles.push_back(e.trouble);
}
void apply_event(state& s, const trouble_dismissed&) { s.trouble.reset(); }
void apply_event(state& s, const note_receipt&) {
  s.is_received = true;
  end_trouble(s, trouble::lost);
}

}  // namespace

void apply(state& s, const event& e) {
  visit_one([&](const auto& one) { apply_event(s, one); }, e);
  s.phase = phase_of(s);
  ++s.version;
}

// -- decide ---------------------------------------------------------------------------------------

namespace {

constexpr auto table = make_state_machine<phase>({
    {phase::absent, action<buy>, role::saga, phase::buying},
    {phase::absent, action<requested>, role::system, phase::voided},
    {phase::buying, action<bought>, role::system, phase::ready},
    {phase::buying, action<refused>, role::system, phase::failed},
    {phase::buying, action<void_label>, role::saga, phase::voiding},
    // Before there is a rate, nothing was ordered.
    {phase::buying, action<void_requested>, role::system, phase::voided},
    {phase::failed, action<buy>, role::saga, phase::buying},
    {phase::failed, action<void_label>, role::saga, phase::voided},
    {phase::ready, action<void_label>, role::saga, phase::voiding},
    {phase::ready, action<voided>, role::system, phase::voided},
    {phase::ready, action<scanned>, role::system, phase::in_transit},
    {phase::in_transit, action<went_silent>, role::system, phase::lost},
    {phase::in_transit, action<arrived>, role::system, phase::delivered},
    {phase::in_transit, action<sent_back>, role::system, phase::returned},
    {phase::delivered, action<sent_back>, role::system, phase::returned},
    {phase::lost, action<scanned>, role::system, phase::in_transit},
    {phase::lost, action<arrived>, role::system, phase::delivered},
    {phase::voiding, action<refused>, role::system, phase::voided},
    {phase::voiding, action<voided>, role::system, phase::voided},
    {phase::voiding, action<scanned>, role::system, phase::in_transit},
    {phase::voided, action<scanned>, role::system, phase::in_transit},
});

using shipment_draft = decision_draft<state, event, apply>;

constexpr milliseconds answer_wait_max = std::chrono::minutes{15};
/// In multiples of `details::silence_ms`. A carrier may take two weeks to void a label.
constexpr int void_wait_max = 2;
constexpr int polling_time_max = 8;
constexpr std::string_view cancel_step = "cancel/";

/// The shipment also asks the carrier by itself, in case a webhook is lost.
milliseconds poll_interval(const state& s) {
  return std::clamp<milliseconds>(s.details.silence_ms / 56, std::chrono::seconds{1},
                                  std::chrono::hours{6});
}

carrier_port::parcel parcel_of(const state& s) {
  const auto& sent = s.details;
  const auto emails = sent.emails.value_or(label_emails{});
  carrier_port::parcel parcel{
      .id = s.id,
      .from = carrier_port::party_of(sent.seller_address.address, emails.seller.unmarked()),
      .to = carrier_port::party_of(sent.buyer_address, emails.buyer.unmarked()),
      .pickup_point = sent.terms.pickup_point,
      .weight_grams = sent.terms.weight_grams,
      .length_cm = sent.terms.length_cm,
      .width_cm = sent.terms.width_cm,
      .height_cm = sent.terms.height_cm,
      .is_return = sent.is_return};
  if (sent.is_return) std::swap(parcel.from, parcel.to);
  return parcel;
}

std::string rate_step(const state& s) { return "rate/" + std::to_string(s.attempt); }
std::string label_step(const state& s) { return "label/" + std::to_string(s.attempt); }
bool awaits_label(const state& s) { return s.rate && !s.label; }
bool needs_cancellation(const state& s) {
  return s.phase == phase::voiding && s.label && !s.is_void_accepted;
}

void call_carrier(shipment_draft& d, const std::string& step, const carrier_port::request& wanted) {
  d.add_effect(carrier_port::make_call(d.s.id, step, wanted));
}
void order_label(shipment_draft& d, const std::string& step) {
  carrier_port::create_label wanted{.parcel = parcel_of(d.s), .rate = d.s.rate.value()};
  wanted.order = d.s.details.order;
  call_carrier(d, step, wanted);
}
void read_scans(shipment_draft& d) {
  call_carrier(d, "read", carrier_port::read_label{d.s.id, d.s.label.value().ref});
}
/// Each try has a new key, because a refusal is final for its key.
void cancel_at_carrier(shipment_draft& d) {
  call_carrier(d, std::string{cancel_step} + std::to_string(d.ctx.now.unix_ms),
               carrier_port::cancel_label{d.s.id, d.s.label.value().ref});
}
void poll_after(shipment_draft& d, milliseconds pause) {
  d.add_effect(set_timer_at<command>("poll", d.ctx.now + pause, poll{}));
}

void raise_trouble(shipment_draft& d, trouble which) {
  if (std::ranges::count(d.s.past_troubles, which) == 0) d.add(trouble_raised{which});
}

void record_refusal(shipment_draft& d, const carrier_port::outcome& outcome) {
  const auto* given = std::get_if<carrier_port::refused>(&outcome);
  const auto reason = given != nullptr ? given->reason : carrier_port::refusal_reason::other;
  // Its owner can correct a wrong address, and the carrier's words may quote it.
  const bool is_address = reason == carrier_port::refusal_reason::invalid_address;
  failure why{.reason = reason, .detail = given != nullptr && !is_address ? given->detail : ""};
  if (given != nullptr && given->fault) why.fault = *given->fault;
  d.add(refused{std::move(why)});
  if (!is_address) raise_trouble(d, trouble::refused);
}

void record_scans(shipment_draft& d, const std::vector<scan>& reported) {
  auto all = d.s.scans;
  for (const auto& one : reported) merge_scan(all, one);
  // A carrier also reports the end of the way back as `delivered`, so the return counts first.
  const bool has_returned = has_scan(all, scan_kind::returned_to_sender);
  auto current = all.empty() ? scan_kind::accepted : all.back().kind;
  if (has_scan(all, scan_kind::delivered)) current = scan_kind::delivered;
  if (has_returned) current = scan_kind::returned_to_sender;
  for (const auto& one : all)
    if (auto known = d.s.scans; merge_scan(known, one))
      d.add(scanned{.scan = one,
                    .at = d.ctx.now,
                    .is_news = one.kind == current && !has_scan(d.s.scans, one.kind)});
  if (has_returned && d.s.phase != phase::returned) d.add(sent_back{});
  if (current == scan_kind::delivered && d.s.phase != phase::delivered) d.add(arrived{});
}

void follow_receipt(shipment_draft& d) {
  if (d.s.is_received && (d.s.phase == phase::in_transit || d.s.phase == phase::lost))
    d.add(arrived{});
}

/// Adds the carrier's report to the state. It removes nothing, so reports may come in any order.
void record_report(shipment_draft& d, const carrier_port::label_report& report) {
  using enum carrier_port::label_status;
  const auto& s = d.s;
  record_scans(d, report.scans);
  follow_receipt(d);
  if (report.status == cancelled && !s.is_voided) d.add(voided{});
  if (report.status == cancelling && needs_cancellation(s)) d.add(void_accepted{});
  if (s.is_void_wanted && is_scanned(s.phase)) raise_trouble(d, trouble::scanned_after_void);

  const auto silence = s.details.silence_ms;
  // A pick-up point often fails to report that the parcel was collected.
  if (s.phase == phase::in_transit && !has_scan(s.scans, scan_kind::ready_for_pickup) &&
      d.ctx.now >= s.progressed_at + silence) {
    d.add(went_silent{});
    raise_trouble(d, trouble::lost);
  }
  if (s.phase == phase::voiding && d.ctx.now >= s.progressed_at + silence * void_wait_max)
    raise_trouble(d, trouble::not_voided);
}

void continue_polling(shipment_draft& d) {
  const auto& s = d.s;
  const bool has_ended =
      s.phase == phase::delivered || s.phase == phase::returned || s.phase == phase::voided;
  if (!has_ended && d.ctx.now < s.label.value().bought_at + s.details.silence_ms * polling_time_max)
    poll_after(d, poll_interval(s));
}

void take_rate(shipment_draft& d, const carrier_port::outcome& outcome) {
  const auto* found = std::get_if<carrier_port::rate>(&outcome);
  if (found == nullptr || found->cost.currency != d.s.details.currency)
    return record_refusal(d, outcome);
  d.add(rated{*found});
  order_label(d, label_step(d.s));
}

void take_label(shipment_draft& d, const carrier_port::outcome& outcome) {
  const auto* report = std::get_if<carrier_port::label_report>(&outcome);
  if (report == nullptr) return record_refusal(d, outcome);
  d.add(bought{{.ref = report->label_ref,
                .tracking_number = report->tracking_number,
                .tracking_url = report->tracking_url,
                .bought_at = d.ctx.now}});
  record_report(d, *report);
  if (needs_cancellation(d.s)) return cancel_at_carrier(d);
  // An answer with scans is late. The webhook of a further scan may have found no label to read.
  if (report->scans.empty()) continue_polling(d);
  else read_scans(d);
}

void take_status(shipment_draft& d, const carrier_port::outcome& outcome, bool is_cancellation) {
  const auto* report = std::get_if<carrier_port::label_report>(&outcome);
  if (report != nullptr) record_report(d, *report);
  if (is_cancellation && needs_cancellation(d.s)) raise_trouble(d, trouble::not_voided);
  // A scan may be the reason for the refusal.
  if (is_cancellation && report == nullptr) read_scans(d);
  else continue_polling(d);
}

void handle(shipment_draft& d, const buy& c) {
  if (c.attempt <= d.s.attempt || !table.next(d.s.phase, c, role::saga)) return;
  d.add(requested{.id = shipment_id{d.ctx.self},
                  .details = c.details,
                  .attempt = c.attempt,
                  .at = d.ctx.now});
  if (d.s.is_void_wanted) return;
  call_carrier(d, rate_step(d.s), carrier_port::find_rate{parcel_of(d.s), c.details.currency});
  poll_after(d, std::min(answer_wait_max, poll_interval(d.s)));
}

void handle(shipment_draft& d, const void_label&) {
  if (d.s.is_void_wanted) return;
  d.add(void_requested{d.ctx.now});
  if (is_scanned(d.s.phase)) raise_trouble(d, trouble::scanned_after_void);
  if (needs_cancellation(d.s)) cancel_at_carrier(d);
}

void handle(shipment_draft& d, const note_receipt& c) {
  if (!d.s.is_received) d.add(c);
  follow_receipt(d);
}

void handle(shipment_draft& d, const poll&) {
  if (has_bug(bug::label_bought_twice) && awaits_label(d.s)) order_label(d, "again");
  if (d.s.phase == phase::buying || awaits_label(d.s)) raise_trouble(d, trouble::no_answer);
  else if (needs_cancellation(d.s)) cancel_at_carrier(d);
  else if (d.s.label && d.s.phase != phase::voided) read_scans(d);
}

void handle(shipment_draft& d, const psp::refresh&) {
  if (d.s.label) read_scans(d);
}

void handle(shipment_draft& d, const recognise_label&) { handle(d, psp::refresh{}); }

bool may_own_label(const state& s, const std::string& ref) {
  return s.label ? s.label->ref == ref : awaits_label(s);
}

void handle(shipment_draft& d, const receive_answer& c) {
  const auto outcome = carrier_port::outcome_of(c);
  const bool is_cancellation = c.tag.starts_with(cancel_step);
  if (c.tag == rate_step(d.s) && d.s.phase == phase::buying && !d.s.rate) take_rate(d, outcome);
  else if (c.tag == label_step(d.s) && awaits_label(d.s)) take_label(d, outcome);
  else if (d.s.label && (c.tag == "read" || is_cancellation))
    take_status(d, outcome, is_cancellation);
}

void handle(shipment_draft& d, const dismiss&) {
  if (d.s.trouble) d.add(trouble_dismissed{});
  d.made.reply.content = reply_view{};
}

std::string carrier_of(const state& s) { return s.rate ? s.rate->carrier_name : ""; }
std::string tracking_number_of(const state& s) { return s.label ? s.label->tracking_number : ""; }

/// Returns only the members whose change causes a report.
report_shipment report_for_order(const state& s) {
  report_shipment report{.phase = s.phase};
  if (s.phase == phase::failed) report.fault = s.failure.value().fault;
  if (s.phase == phase::voiding && s.is_void_accepted) report.is_void_accepted = true;
  if ((s.phase == phase::in_transit || s.phase == phase::lost) &&
      s.scans.back().kind == scan_kind::delivery_failed)
    report.has_failed_delivery = true;
  return report;
}

void add_effects_of_change(const state& before, shipment_draft& d) {
  const auto& s = d.s;
  ledger::post_label(d.made.effects, d.ctx, {cost_of(s) - cost_of(before), s.details.currency});
  // The order knows that it has asked for a label.
  if (auto report = report_for_order(s);
      report != report_for_order(before) && s.phase != phase::buying) {
    report.version = s.version;
    report.carrier = carrier_of(s);
    report.tracking_number = tracking_number_of(s);
    auto sent = send_to(s.details.order, report);
    sent.is_idempotent = true;
    d.add_effect(std::move(sent));
  }
  if (s.phase == before.phase && s.scans == before.scans) return;
  for (const auto& side : {s.details.buyer, s.details.seller})
    d.add_effect(push_types::shipment_updated.of_new_state(user_channel(side)));
}

}  // namespace

RESALEHUB_SENDERS(sent<buy, void_label, note_receipt>{sent_by::entity<order_id>},
                  sent<recognise_label>{sent_by::entity<reconciliation_id>},
                  sent<dismiss>{sent_by::staff_or_operator},
                  sent<psp::refresh>{
                      sent_by::entity<provider_event_id, sandbox_carrier::parcel_id>},
                  sent<poll, receive_answer>{sent_by::self})

result<decision<event>> decide(const state& s, const command& c, const context& ctx) {
  if (s.phase == phase::absent && !is_one_of<buy, void_label>(c)) return entity_not_found();
  if (const auto* found = std::get_if<recognise_label>(&c);
      found && !may_own_label(s, found->label_ref))
    return entity_not_found();
  shipment_draft d{.s = s, .ctx = ctx};
  d.made.reply = empty_reply();
  visit_one([&](const auto& one) { handle(d, one); }, c);
  add_effects_of_change(s, d);
  return std::move(d.made);
}

// -- ask, show, index, feed -----------------------------------------------------------------------

namespace {

user_id sender_of(const state& s) {
  return s.details.is_return ? s.details.buyer : s.details.seller;
}

}  // namespace

view view_of(const state& s, const entity_id& viewer) {
  view shown{.id = s.id,
             .order_id = s.details.order,
             .is_return = s.details.is_return,
             .status = s.phase,
             .scans = s.scans,
             .created_at = s.created_at,
             .version = s.version};
  if (s.label) {
    shown.carrier = carrier_of(s);
    shown.bought_at = s.label->bought_at;
    if (!s.label->tracking_number.empty()) shown.tracking_number = s.label->tracking_number;
    if (!s.label->tracking_url.empty()) shown.tracking_url = s.label->tracking_url.unmarked();
  }
  if (s.failure) shown.failure = s.failure->reason;
  if (!sent_by::staff_or_operator.includes(viewer)) return shown;
  if (s.failure) shown.failure_detail = s.failure->detail.unmarked();
  shown.cost = money{cost_of(s), s.details.currency};
  shown.trouble = s.trouble;
  return shown;
}

std::string push_body_json(const state& s) {
  return push_types::shipment_updated.body(
      {.shipment_id = s.id, .order_id = s.details.order, .status = s.phase});
}

result<reply_value> ask(const state& s, const query& q, const context& ctx) {
  if (s.phase == phase::absent) return entity_not_found();
  if (std::holds_alternative<read_label>(q)) {
    if (ctx.caller != sender_of(s)) return entity_not_found();
    if (s.phase != phase::ready)
      return problem{code::invalid_transition, "only a label that is ready can be printed"}.with(
          "from", std::string{name_of(s.phase)});
    return reply_value{carrier_port::read_document{parcel_of(s), s.label.value().ref}};
  }
  const bool is_party = ctx.caller == s.details.buyer || ctx.caller == s.details.seller;
  if (!is_party && !ctx.is_from(sent_by::staff_or_operator)) return entity_not_found();
  return reply_value{view_of(s, ctx.caller)};
}

void add_index_rows(const state& s, std::vector<index_row>& rows) {
  if (!s.trouble) return;
  rows.push_back({.index = std::string{stuck_index},
                  .key = row_key::newest_first(s.created_at, s.id),
                  .value = {}});
}

constexpr auto shipment_events = make_event_types<event_data>(
    {{"shipment.label_created", "A label can be printed."},
     {"shipment.label_failed", "The carrier has refused a label."},
     {"shipment.label_voided", "The carrier has voided a label, and does not charge for it."},
     {"shipment.in_transit", "A parcel is on its way."},
     {"shipment.out_for_delivery", "A parcel is on its last leg."},
     {"shipment.at_pickup_point", "A parcel waits for its recipient."},
     {"shipment.delivery_failed", "The carrier could not deliver a parcel."},
     {"shipment.delivered", "A parcel was delivered or collected."},
     {"shipment.returned_to_sender", "A parcel goes back to its sender."},
     {"shipment.lost", "The carrier has not scanned a parcel for a long time."}},
    R"({"title":"City bicycle","by":"seller","carrier":"DHL","tracking_number":"00340434"})");

void add_feed_events(const state& s, const event& e, feed_writer& feed) {
  since_format<8, bool> is_late;
  if (is_one_of<bought>(e) && s.progressed_at - s.created_at > std::chrono::minutes{1})
    is_late = true;
  since_format<8, carrier_port::parcel_side> refused_side;
  if (s.failure && s.failure->fault) refused_side = s.failure->fault->side;
  const auto add = [&](event_name<event_data> type) {
    feed.add(type,
             {.shipment_id = s.id,
              .order_id = s.details.order,
              .buyer_id = s.details.buyer,
              .seller_id = s.details.seller,
              .title = s.details.title,
              .by = s.details.is_return ? role::buyer : role::seller,
              .carrier = carrier_of(s),
              .tracking_number = tracking_number_of(s),
              .refused_side = refused_side,
              .is_late = is_late},
             {s.details.buyer, s.details.seller});
  };
  if (is_one_of<bought>(e) && !s.is_void_wanted) add(shipment_events["shipment.label_created"]);
  if (is_one_of<refused>(e) && !s.is_void_wanted) add(shipment_events["shipment.label_failed"]);
  if (is_one_of<voided>(e)) add(shipment_events["shipment.label_voided"]);
  if (is_one_of<went_silent>(e) && std::ranges::count(s.past_troubles, trouble::lost) == 0)
    add(shipment_events["shipment.lost"]);
  const auto* news = std::get_if<scanned>(&e);
  if (news == nullptr || !news->is_news) return;
  switch (news->scan.kind) {
    case scan_kind::accepted: return;  // the order announces it
    case scan_kind::in_transit: return add(shipment_events["shipment.in_transit"]);
    case scan_kind::out_for_delivery: return add(shipment_events["shipment.out_for_delivery"]);
    case scan_kind::ready_for_pickup: return add(shipment_events["shipment.at_pickup_point"]);
    case scan_kind::delivery_failed: return add(shipment_events["shipment.delivery_failed"]);
    case scan_kind::delivered: return add(shipment_events["shipment.delivered"]);
    case scan_kind::returned_to_sender: return add(shipment_events["shipment.returned_to_sender"]);
  }
}

// -- kind -----------------------------------------------------------------------------------------

std::vector<user_id> data_owners(const state& s) {
  if (s.phase == phase::absent) return {};
  return {s.details.buyer, s.details.seller};
}
user_id data_owner(const state& s, const seller_side&) { return s.details.seller; }
user_id data_owner(const state& s, email_of_seller) { return s.details.seller; }
/// The tracking link may contain the recipient's postal code.
user_id data_owner(const state& s, const label&) {
  return s.details.is_return ? s.details.seller : s.details.buyer;
}

RESALEHUB_ENTITY_KIND("shipment", .transitions = table.describe(),
                      .event_types = describe_events(shipment_events),
                      .personal_data = personal_data_use::exported_view,
                      .at_trial_end = trial_fate::removed,
                      .indexes = {{"stuck_shipments", row_slot::id_ends_key},
                                  {"ledger", row_slot::id_text_starts_key}})

}  // namespace resalehub::shipment
