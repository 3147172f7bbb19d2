#include "actors/money/payment_flow.hpp"

#include <algorithm>
#include <utility>

#include "actors/accounts/quota.hpp"
#include "actors/entity/channels.hpp"
#include "actors/entity/push_types.hpp"
#include "actors/entity/row_key.hpp"
#include "actors/extras/extra.hpp"
#include "actors/money/balance.hpp"
#include "actors/money/payment_books.hpp"
#include "actors/money/payment_reports.hpp"
#include "actors/money/payment_restore.hpp"
#include "actors/trade/checkout/checkout.hpp"
#include "actors/trade/order/order.hpp"
#include "base/bug.hpp"
#include "base/check.hpp"
#include "base/text.hpp"

namespace resalehub::payment {

namespace {

constexpr const char* fraud_warning_timer = "fraud_warning";

/// A provider answers a repeated key with the first outcome, so the retry of a refund that has
/// certainly failed needs a new key.
std::string key_of(const refund& one) {
  return to_text(one.id) + '/' + std::to_string(one.attempt);
}

struct refund_key {
  refund_id id;
  std::uint32_t attempt;
};
/// Reads the result of `key_of`.
std::optional<refund_key> parse_refund_key(const std::string& key) {
  const auto slash = key.find('/');
  const auto id = id_from_text<refund_id>(key.substr(0, slash));
  const auto attempt = parse_number<std::uint16_t>(key.substr(slash + 1));
  if (!id || !attempt) return std::nullopt;
  return refund_key{.id = *id, .attempt = *attempt};
}

const psp::refund_report* find_in_report(const psp::report& report, const refund& one) {
  const bool is_providers = one.attempt == 0 && !one.provider_reference.empty();
  const auto key = key_of(one);
  for (const auto& listed : report.refunds)
    if (is_providers ? listed.reference == one.provider_reference : listed.key == key)
      return &listed;
  return nullptr;
}

psp::authorize make_authorization(const state& s) {
  psp::authorize request{.amount = s.details.amount,
                         .method = s.details.method,
                         .checkout_id = s.checkout,
                         .refuses_debit = s.details.refuses_debit,
                         .extra = s.details.extra};
  request.buyer = s.details.buyer;
  if (request.extra) return request;
  auto& numbers = request.orders.emplace();
  for (const auto& one : s.details.shares)
    if (one.order) numbers += (numbers.empty() ? "" : ", ") + order_number_of(*one.order);
  return request;
}

call_port make_provider_call(const state& s, const psp::request& request, const step& which) {
  return {.port = std::string{psp::port},
          .key = to_text(s.id),
          .request = packed(request),
          .tag = packed(which)};
}

bool has_ended_unpaid(const state& s) {
  return s.phase == phase::failed || s.phase == phase::voided;
}

bool is_authorizing(const state& s) {
  return s.phase == phase::processing || s.phase == phase::requires_action;
}

/// Returns true if the provider owes an outcome, or money that it has withheld.
bool awaits_provider(const chargeback& one) {
  return is_open(one.reported) || is_open_inquiry(one.reported) ||
         (one.shares.empty() && one.reported.withheld.value_or(0) > 0);
}

/// Joins two reports of one status, which may have arrived in any order. Money is withheld until
/// the chargeback is won, and returned afterwards.
psp::chargeback_report join_reports(psp::chargeback_report known,
                                    const psp::chargeback_report& other) {
  const bool is_returning = known.status == psp::chargeback_status::won;
  if (other.withheld && (!known.withheld || is_returning == (other.withheld < known.withheld)))
    known.withheld = other.withheld;
  known.respond_by = std::max(known.respond_by, other.respond_by);
  return known;
}

/// Returns the report for the order of each share, without a version.
std::vector<order::report_payment> make_order_reports(const state& s) {
  std::vector<order::report_payment> reports;
  for (const auto& one : positions_of(s))
    reports.push_back({.refunded = one.refunded + one.refunded_by_provider,
                       .refunding = std::min(one.submitted + one.waiting, one.kept()),
                       .charged_back = one.charged_back,
                       .is_chargeback_open = has_open_chargeback(s),
                       .refunds = {},
                       .is_under_inquiry = s.is_under_inquiry,
                       .refunded_by_provider = one.refunded_by_provider});
  for (const auto& one : s.refunds) {
    auto& report = reports[share_number(s, one.order)];
    report.refunds.insert(one.id);
    if (!is_waiting(one) && one.phase != refund_phase::submitted) continue;
    if (!report.owed_refunds) report.owed_refunds.emplace();
    report.owed_refunds->insert(one.id);
  }
  return reports;
}

/// Returns the market's loss by lost chargebacks: the fee, and money that the buyer has got twice.
std::int64_t cost_of_chargebacks(const state& s) {
  const auto totals = totals_of(s);
  if (totals.charged_back == 0) return 0;
  return balance::estimated_chargeback_fee(s.details.amount.currency) +
         std::max<std::int64_t>(totals.refunded + totals.charged_back - totals.captured, 0);
}

/// Returns the report without a version.
extra::report_payment make_extra_report(const state& s) {
  using outcome = checkout::payment_outcome;
  if (has_ended_unpaid(s) || s.phase == phase::auto_refund)
    return {.outcome = outcome::failed, .decline_code = s.decline_code};
  if (s.phase == phase::requires_action) return {.outcome = outcome::action_required};
  if (s.phase == phase::authorized) return {.outcome = outcome::authorized};
  if (s.phase == phase::capture_pending && s.is_clearing) return {.outcome = outcome::clearing};
  if (s.phase != phase::captured) return {};
  const auto whole = make_order_reports(s).front();
  return {.outcome = outcome::captured,
          .returned = whole.refunded + whole.charged_back,
          .refunding = whole.refunding,
          .is_charged_back = whole.is_chargeback_open || whole.charged_back > 0};
}

}  // namespace

void flow::add_event(event e) {
  payment::apply(current_, e);
  decision_.events.push_back(std::move(e));
}

/// Adds the event and returns true if the table allows it in the current phase.
template <class Event>
bool flow::try_transition(Event e) {
  const bool is_allowed = std::any_of(table.rows.begin(), table.rows.end(), [&](const auto& row) {
    return row.from == current_.phase && row.action == action<Event>;
  });
  if (is_allowed) add_event(std::move(e));
  return is_allowed;
}

void flow::begin(started e) {
  auto sales = std::exchange(e.details.sales, {});
  add_event(std::move(e));
  auto request = make_authorization(current_);
  request.sales = std::move(sales);
  decision_.effects.emplace_back(
      make_provider_call(current_, std::move(request), {.kind = step_kind::authorize}));
}

void flow::request_capture() {
  if (try_transition(capture_requested{})) send_step({.kind = step_kind::capture});
}

// -- steps ----------------------------------------------------------------------------------------

std::optional<psp::request> flow::request_for(const step& which) const {
  const auto& s = current_;
  switch (which.kind) {
    case step_kind::authorize:
      if (s.phase != phase::processing) break;
      return make_authorization(s);
    case step_kind::confirm:
      if (!s.confirming) break;
      return psp::confirm{s.reference};
    case step_kind::capture:
      if (s.phase != phase::capture_pending) break;
      return psp::capture{s.reference};
    case step_kind::cancel:
      if (!has_ended_unpaid(s) || s.id.is_none()) break;
      return psp::cancel{s.reference};
    case step_kind::look_up:
      if (s.reference.empty()) break;
      return psp::look_up{s.reference};
    case step_kind::refund: {
      const auto& one = s.refunds.at(which.number);
      if (one.phase != refund_phase::submitted) break;
      psp::refund wanted{.reference = s.reference,
                         .key = key_of(one),
                         .amount = {one.amount, s.details.amount.currency}};
      if (one.order) wanted.order = *one.order;
      return wanted;
    }
    case step_kind::report_to_order: break;
  }
  return std::nullopt;
}

void flow::send_step(const step& which) {
  if (which.kind == step_kind::report_to_order) {
    auto report = make_order_reports(current_).at(which.number);
    report.version = current_.version;
    decision_.effects.emplace_back(
        send_to(*current_.details.shares[which.number].order, report, packed(which)));
  }
  if (const auto request = request_for(which))
    decision_.effects.emplace_back(make_provider_call(current_, *request, which));
}

void flow::repeat_later(step which) {
  const auto due = ctx_.now + psp::backoff(which.repeats++);
  decision_.effects.emplace_back(set_timer_at<std::variant<step>>(
      std::string{name_of(which.kind)} + '/' + std::to_string(which.number), due, which));
}

void flow::take_answer(const receive_answer& answer) {
  auto done = unpack_trusted<step>(answer.tag, "the tag of an answer is a packed step");
  // A refusal says nothing about the money. An order refuses as long as it is not placed.
  if (answer.refused) return repeat_later(done);
  if (done.kind == step_kind::report_to_order) return;
  psp::report report{};
  if (!unpack(answer.value, report)) return repeat_later(done);
  take_report(report, done);
  if (done.kind == step_kind::confirm && is_authorizing(current_)) reply_to_confirm();
  if (done.kind == step_kind::capture && request_for(done)) repeat_later(done);
  if (done.kind == step_kind::refund && request_for(done) &&
      find_in_report(report, current_.refunds[done.number]) == nullptr)
    repeat_later(done);
}

// -- reports of the provider ----------------------------------------------------------------------

void flow::take_report(psp::report report, const step& cause) {
  if (current_.reference.empty() && !report.reference.empty())
    add_event(identified{report.reference});
  take_status(report, cause);
  if (current_.captured > 0) {
    take_refund_outcomes(report);
    if (!has_bug(bug::lost_refund_ignored)) {
      for (const auto& one : report.refunds) follow_later_attempt(one);
      for (const auto& one : report.refunds) take_lost_refund(one);
      take_refund_outcomes(report);
    }
    for (const auto& one : report.refunds)
      if (one.key.empty()) take_provider_refund(one);
    for (const auto& one : report.chargebacks) take_chargeback(one);
    if (report.has_fraud_warning) take_fraud_warning();
  }
  // Poll while the provider owes an outcome, because its webhook may be lost.
  const bool has_pending_refund =
      std::any_of(report.refunds.begin(), report.refunds.end(),
                  [](const auto& one) { return one.status == psp::refund_status::pending; });
  if (is_authorizing(current_) || has_pending_refund ||
      std::ranges::any_of(current_.chargebacks, awaits_provider))
    repeat_later({.kind = step_kind::look_up, .repeats = cause.repeats});
}

void flow::take_status(const psp::report& report, const step& cause) {
  using status = psp::payment_status;
  if (report.status == status::failed || report.status == status::cancelled) {
    // Only the answer to the capture can say that the capture has failed.
    if (current_.phase != phase::capture_pending || cause.kind == step_kind::capture)
      try_transition(failed{report.status == status::failed ? report.decline_code : "cancelled"});
    else if (current_.is_clearing) send_step({.kind = step_kind::capture});
  } else if (has_ended_unpaid(current_) && report.status != status::captured) {
    if (cause.kind == step_kind::cancel) repeat_later(cause);
    else send_step({.kind = step_kind::cancel});
  } else if (report.status == status::requires_action) {
    try_transition(action_required{report.action_url});
  } else if (report.status != status::processing) {
    // During a second step the checkout may have changed or ended, so it must agree again. That
    // holds for money that has arrived at once, too: it counts when the checkout has answered.
    if (try_transition(authorized{}) && before_.phase == phase::processing) request_capture();
    if (report.is_clearing) take_clearing();
    if (report.status == status::captured) take_capture(report.captured, cause);
  }
}

void flow::take_capture(std::int64_t amount, const step& cause) {
  if (amount == current_.details.amount.amount) try_transition(captured{});
  else try_transition(failed{"wrong_amount"});
  if (has_bug(bug::late_success_ignored) || !try_transition(captured_late{amount})) return;
  if (has_bug(bug::immediate_capture_kept) && cause.kind == step_kind::cancel) return;
  if (current_.lost_orders) refund_money_without_order();
  else refund_late_payment({current_.id.slot, current_.id.unique}, amount);
}

/// No request can wait for days, so the checkout and a waiting buyer get their answers now.
void flow::take_clearing() {
  if (current_.phase != phase::capture_pending || current_.is_clearing) return;
  add_event(clearing_started{});
  const checkout::report_payment report{.outcome = checkout::payment_outcome::clearing};
  if (!current_.details.extra) decision_.effects.emplace_back(send_to(current_.checkout, report));
  reply_to_confirm();
}

void flow::refund_late_payment(const refund_id& id, std::int64_t amount) {
  add_event(refund_created{
      {.id = id, .order = {}, .amount = amount, .reason = "late_payment", .created_at = ctx_.now}});
}

// -- refunds and chargebacks ----------------------------------------------------------------------

void flow::move_refund(std::uint32_t number, refund_phase to) {
  const std::pair move{current_.refunds.at(number).phase, to};
  check(std::find(refund_moves.begin(), refund_moves.end(), move) != refund_moves.end(),
        "a refund follows its transitions");
  add_event(refund_moved{.number = number, .to = to});
}

void flow::take_refund_outcomes(const psp::report& report) {
  const bool is_contested =
      has_open_chargeback(current_) ||
      std::any_of(report.chargebacks.begin(), report.chargebacks.end(), psp::is_open);
  for (std::uint32_t n = 0; n < current_.refunds.size(); ++n) {
    const auto* listed = find_in_report(report, current_.refunds[n]);
    const auto& one = current_.refunds[n];
    if (listed == nullptr || one.is_paid_by_hand) continue;
    const auto from = one.phase;
    if (listed->status == psp::refund_status::pending) {
      const bool is_news = listed->is_withheld || (listed->waits_for_funds && !one.waits_for_funds);
      if (from == refund_phase::submitted && !one.is_withheld && is_news)
        add_event(refund_pending{.number = n,
                                 .waits_for_funds = listed->waits_for_funds,
                                 .is_withheld = listed->is_withheld});
      continue;
    }
    const bool has_failed = listed->status == psp::refund_status::failed;
    if (from == refund_phase::succeeded && has_failed) move_refund(n, refund_phase::reversed);
    if (from != refund_phase::submitted) continue;
    if (has_failed) move_refund(n, is_contested ? refund_phase::requested : refund_phase::failed);
    else move_refund(n, refund_phase::succeeded);
  }
}

/// Only after a restore can the provider have a later attempt of a refund than the payment.
void flow::follow_later_attempt(const psp::refund_report& reported) {
  const auto key = parse_refund_key(reported.key);
  if (!key || reported.status == psp::refund_status::failed) return;
  for (std::uint32_t n = 0; n < current_.refunds.size(); ++n) {
    const auto& one = current_.refunds[n];
    if (one.id != key->id || (!is_waiting(one) && one.phase != refund_phase::submitted)) continue;
    while (one.attempt < key->attempt)
      move_refund(n, one.phase == refund_phase::requested ? refund_phase::submitted
                                                          : refund_phase::requested);
    if (one.phase == refund_phase::submitted && one.attempt == key->attempt && reported.amount > 0)
      lower_refund(n, reported.amount);
  }
}

/// Books a refund that this market has made after its backup. No order remembers it, so it counts
/// like one from the provider. It keeps its id, in case the order's request is still on its way.
void flow::take_lost_refund(const psp::refund_report& reported) {
  const auto key = parse_refund_key(reported.key);
  if (!key || reported.status == psp::refund_status::failed ||
      current_.provider_refunds.contains(reported.reference))
    return;
  const auto known = std::ranges::find(current_.refunds, key->id, &refund::id);
  if (known != current_.refunds.end() && known->attempt >= key->attempt) return;
  const auto& shares = current_.details.shares;
  const auto number = shares.size() == 1 ? 0 : share_number(current_, reported.order);
  if (known != current_.refunds.end() || number == shares.size())
    return take_provider_refund(reported);
  replace_waiting_refunds({{.order = shares[number].order, .amount = reported.amount}});
  add_event(refund_created{{.id = key->id,
                            .order = shares[number].order,
                            .amount = reported.amount,
                            .reason = "provider",
                            .created_at = ctx_.now,
                            .phase = refund_phase::submitted,
                            .attempt = key->attempt,
                            .provider_reference = reported.reference}});
}

void flow::take_provider_refund(const psp::refund_report& reported) {
  if (reported.status == psp::refund_status::pending) return;
  if (current_.provider_refunds.contains(reported.reference) && !has_bug(bug::refund_counted_twice))
    return;
  add_event(provider_refund_noted{reported.reference});
  if (reported.status == psp::refund_status::failed) return;
  const auto made = divide_among_orders(current_, reported.reference, reported.amount);
  const auto parts = shares_of(current_, made);
  store_division(made);
  replace_waiting_refunds(parts);
  for (const auto& part : parts) {
    const auto number = static_cast<std::uint32_t>(current_.refunds.size());
    add_event(refund_created{{.id = ctx_.make_id<refund_id>(current_.id.slot, number),
                              .order = part.order,
                              .amount = part.amount,
                              .reason = "provider",
                              .created_at = ctx_.now,
                              .provider_reference = reported.reference}});
    move_refund(number, refund_phase::succeeded);
  }
}

void flow::take_chargeback(const psp::chargeback_report& reported) {
  const auto* known = find_chargeback(current_, reported.reference);
  if (known == nullptr) return store_chargeback(reported, std::nullopt);
  if (known->reported.status == reported.status)
    return store_chargeback(join_reports(known->reported, reported), known->order);
  if (can_follow(known->reported.status, reported.status)) store_chargeback(reported, known->order);
}

void flow::store_chargeback(const psp::chargeback_report& reported, std::optional<order_id> order) {
  const auto* found = find_chargeback(current_, reported.reference);
  const auto known = found ? std::optional{*found} : std::nullopt;
  const auto amount = lost_amount(reported);
  chargeback next{.reported = reported, .shares = {}, .order = order};
  if (known && known->order == order && lost_amount(known->reported) == amount) {
    next.shares = known->shares;
  } else if (amount > 0) {
    auto without = current_;
    payment::apply(without, chargeback_changed{next});
    auto made = divide_among_orders(without, reported.reference, amount);
    if (!order && made.parts.size() > 1)
      if (const auto number = find_share_charged_twice(without, amount))
        next.order = current_.details.shares[*number].order;
    if (next.order) {
      std::ranges::fill(made.parts, 0);
      made.parts[share_number(current_, next.order)] = amount;
      made.concerned = made.parts;
    }
    next.shares = shares_of(current_, made);
    store_division(made);
    replace_waiting_refunds(next.shares);
  } else if (known && !known->shares.empty()) {
    store_division({.reference = reported.reference, .concerned = {}, .parts = {}});
  }
  if (!known || known->reported.status != reported.status) add_event(chargeback_changed{next});
  else if (next != *known) add_event(chargeback_amended{next});
  // After a late win, an order asks again for the refund that the chargeback had replaced. A late
  // payment has no order to do that.
  refund_money_without_order();
}

void flow::refund_money_without_order() {
  if (current_.phase != phase::auto_refund ||
      current_.lost_orders.value_or(lost_order_choice::refund) != lost_order_choice::refund)
    return;
  const auto position = positions_of(current_).front();
  if (const auto owed = position.kept() - position.submitted - position.waiting; owed > 0)
    refund_late_payment(ctx_.make_id<refund_id>(current_.id.slot, current_.refunds.size()), owed);
}

void flow::store_division(const division& made) {
  if (current_.details.shares.size() > 1) add_event(divided{made});
}

void flow::take_fraud_warning() {
  if (current_.fraud_warning) return;
  add_event(fraud_warning_changed{warning_phase::open});
  decision_.effects.emplace_back(set_timer_at<std::variant<dismiss_warning>>(
      fraud_warning_timer, ctx_.now + fraud_warning_duration, dismiss_warning{}));
}

void flow::end_fraud_warning() {
  if (current_.fraud_warning != warning_phase::open) return;
  add_event(fraud_warning_changed{warning_phase::ended});
  decision_.effects.emplace_back(cancel_timer{fraud_warning_timer});
}

void flow::stop_warned_buyer() {
  if (current_.fraud_warning != warning_phase::open || current_.stops_buyer_until ||
      current_.details.buyer.is_none() || !has_format<10>(ctx_.format))
    return;
  const instant until = ctx_.now + fraud_warning_duration;
  add_event(buyer_stop_changed{until});
  decision_.effects.emplace_back(
      send_to(quota::of_buyer(current_.details.buyer),
              quota::purchase_stop{.payment = current_.id, .until = until}));
}

void flow::lift_buyer_stop() {
  if (!current_.stops_buyer_until) return;
  const quota::purchase_stop lifted{.payment = current_.id,
                                    .until = *current_.stops_buyer_until,
                                    .is_lifted = true};
  decision_.effects.emplace_back(send_to(quota::of_buyer(current_.details.buyer), lifted));
  add_event(buyer_stop_changed{});
}

/// The buyer has got these amounts in another way, and must not get them again as refunds.
void flow::replace_waiting_refunds(const std::vector<share>& parts) {
  for (auto [order, left] : parts) {
    for (std::uint32_t n = 0; n < current_.refunds.size(); ++n) {
      const auto& one = current_.refunds[n];
      if (one.order != order || !is_waiting(one)) continue;
      const auto replaced = std::min(left, one.amount);
      left -= replaced;
      lower_refund(n, one.amount - replaced);
    }
  }
}

void flow::lower_refund(std::uint32_t number, std::int64_t amount_max) {
  if (amount_max <= 0) move_refund(number, refund_phase::superseded);
  else if (amount_max < current_.refunds[number].amount)
    add_event(refund_lowered{.number = number, .amount = amount_max});
}

/// Lowers the waiting refunds to what is left of their shares, and submits the requested ones. No
/// other function submits a refund.
void flow::submit_refunds() {
  std::vector<std::int64_t> left;
  for (const auto& one : positions_of(current_)) left.push_back(one.kept() - one.submitted);
  // If a refund under way exceeds its share by now, its outcome decides what the others have left.
  const bool must_wait =
      has_open_chargeback(current_) || *std::min_element(left.begin(), left.end()) < 0;
  for (std::uint32_t n = 0; n < current_.refunds.size(); ++n) {
    const auto& one = current_.refunds[n];
    if (!is_waiting(one)) continue;
    auto& left_of_share = left[share_number(current_, one.order)];
    lower_refund(n, left_of_share);
    left_of_share -= one.amount;
    if (one.phase != refund_phase::requested || must_wait) continue;
    // The provider may have this refund under another id. The timer waits for the reconciliation.
    if (ctx_.operations && ctx_.operations->awaits_reconciliation()) {
      repeat_later({.kind = step_kind::look_up});
      continue;
    }
    move_refund(n, refund_phase::submitted);
    send_step({.kind = step_kind::refund, .number = n});
  }
}

// -- the consequences of a decision ---------------------------------------------------------------

decision<event> flow::finish(reply response) {
  decision_.reply = std::move(response);
  if (!current_.refunds.empty() || !current_.chargebacks.empty() || current_.fraud_warning) {
    submit_refunds();
    stop_warned_buyer();
    update_inquiry();
    report_to_orders();
  }
  if (current_.captured > 0)
    ledger::post_payment(decision_.effects, ctx_, current_.details.amount.currency,
                         totals_of(before_), totals_of(current_));
  report_to_extra();
  count_chargebacks();
  book_lost_sales();
  if (current_.phase == phase::processing || current_.phase == phase::capture_pending)
    return std::move(decision_);
  if (current_.phase != before_.phase && !current_.lost_orders) report_to_checkout();
  if (current_.phase != before_.phase && current_.phase == phase::failed) count_decline();
  if (current_.captured > 0 || has_ended_unpaid(current_)) reply_to_confirm();
  if (before_.phase != phase::absent && status_of(current_) != status_of(before_))
    decision_.effects.emplace_back(
        push_types::payment_updated.of_new_state(user_channel(current_.details.buyer)));
  return std::move(decision_);
}

/// A fraud warning is settled when the buyer has all the money back, or a chargeback decides that.
void flow::update_inquiry() {
  bool is_open = false;
  for (const auto& one : current_.chargebacks) {
    is_open = is_open || is_open_inquiry(one.reported);
    if (one.reported.status > psp::chargeback_status::warning_closed) end_fraud_warning();
  }
  if (totals_of(current_).refunded >= current_.captured) end_fraud_warning();
  is_open = is_open || current_.fraud_warning == warning_phase::open;
  if (is_open != current_.is_under_inquiry) add_event(inquiry_changed{is_open});
}

void flow::count_decline() {
  const auto& why = current_.decline_code;
  if (why == psp::provider_refused || why == "cancelled") return;
  decision_.effects.emplace_back(store_row{.index = declines_index(current_.details.buyer),
                                           .key = row_key::newest_first(ctx_.now, current_.id),
                                           .value = {}});
}

void flow::count_chargebacks() {
  if (current_.chargebacks.empty() || current_.details.buyer.is_none()) return;
  const auto change = cost_of_chargebacks(current_) - cost_of_chargebacks(before_);
  if (change != 0)
    decision_.effects.emplace_back(
        send_to(balance::derive_id(current_.details.buyer),
                balance::use_credit{.purpose = balance::credit_purpose::chargeback,
                                    .amount = change,
                                    .has_arisen = true,
                                    .currency = balance::currency_of_credit(
                                        current_.details.amount.currency, ctx_.format)}));
}

void flow::report_to_orders() {
  if (current_.phase != phase::captured || current_.details.extra) return;
  const auto before = make_order_reports(before_);
  const auto after = make_order_reports(current_);
  for (std::uint32_t n = 0; n < after.size(); ++n)
    if (before[n] != after[n]) send_step({.kind = step_kind::report_to_order, .number = n});
}

void flow::report_to_checkout() {
  if (current_.details.extra) return;
  using outcome = checkout::payment_outcome;
  checkout::report_payment report{.outcome = outcome::failed,
                                  .decline_code = current_.decline_code};
  if (current_.phase == phase::requires_action) report.outcome = outcome::action_required;
  if (current_.phase == phase::authorized) report.outcome = outcome::authorized;
  if (current_.phase == phase::captured) report.outcome = outcome::captured;
  if (current_.is_clearing) report.is_debit = true;
  const auto to = before_.phase == phase::absent ? checkout_id{ctx_.caller} : current_.checkout;
  decision_.effects.emplace_back(send_to(to, report));
}

void flow::report_to_extra() {
  if (!current_.details.extra) return;
  auto report = make_extra_report(current_);
  if (!report.outcome || report == make_extra_report(before_)) return;
  report.version = current_.version;
  if (current_.is_clearing) report.is_debit = true;
  decision_.effects.emplace_back(send_to(*current_.details.extra, report));
}

void flow::book_lost_sales() {
  auto changes = earnings_of_lost_sales(current_);
  for (const auto& [seller, earning] : earnings_of_lost_sales(before_)) changes[seller] -= earning;
  for (const auto& [seller, change] : changes)
    if (change != 0)
      decision_.effects.emplace_back(
          send_to(balance::derive_id(seller),
                  balance::book_lost_sale{{change, current_.details.amount.currency}}));
}

void flow::reply_to_confirm() {
  if (!current_.confirming) return;
  decision_.deferred_replies.push_back(
      {.request = *current_.confirming, .by = current_.details.buyer});
  add_event(confirming_changed{});
}

}  // namespace resalehub::payment
