// The workload "histories": random purchases in two currencies are paid in every way of the
// sandbox, then cancelled, shipped, returned, withdrawn from or disputed, while refunds,
// chargebacks, payouts and bank returns interfere. Payouts wait for funds, are converted, and meet
// closed accounts. `verify` must find no violation, during the faults or after them. In the end the
// ledger must agree to the cent with what the providers have taken in and paid out.
//
// The workload "fees" does the same under changing fee rules (changing_fees.hpp), with shipping and
// refunds of single pieces. The workload "labels" does it with shipping labels
// (deals/parcel_labels.hpp). The three have the same people, so a run has only one of them.

#include <deque>

#include "actors/money/payment.hpp"
#include "actors/money/payment_books.hpp"
#include "actors/money/payout.hpp"
#include "actors/money/payout_account.hpp"
#include "actors/sandbox/sandbox_payment.hpp"
#include "actors/sandbox/sandbox_payout.hpp"
#include "actors/trade/checkout/checkout.hpp"
#include "actors/trade/dispute/dispute.hpp"
#include "actors/trade/order/order_amounts.hpp"
#include "base/encoding/json.hpp"
#include "tests/simulation/workloads/changing_fees.hpp"
#include "tests/simulation/workloads/client_workload.hpp"
#include "tests/simulation/workloads/deals/parcel_labels.hpp"
#include "tests/simulation/workloads/deals/withdrawal_checks.hpp"
#include "tests/simulation/workloads/workloads.hpp"
#include "tests/support/buyer_quota.hpp"
#include "tests/support/market_facts.hpp"

namespace resalehub::simulation {
namespace {

class history_workload final : public client_workload {
 public:
  history_workload(simulated_cluster& cluster, const std::string& name)
      : client_workload(cluster, {.name = name, .pause_ms = 1000, .actions_max = 4}) {
    if (name == "fees") fees_.emplace(cluster, currencies_);
    if (name == "labels") labels_.emplace(cluster);
  }

  void stop() override {
    client_workload::stop();
    if (fees_) fees_->stop();
  }

  void start() override {
    if (fees_) fees_->start();
    script setup;
    for (const auto& seller : sellers_)
      for (const auto& unit : currencies_) {
        listing::quote quote{{seller.slot, derive_ulid(fresh_key())},
                             seller,
                             "A thing",
                             {random_.between(1000, 9999), unit},
                             1000,
                             listing::sale_status::on_sale,
                             2};
        listing::create what{
            {{"A thing", "", "shop", listing::condition::good, quote.unit_price}, 1000},
            {seller, true}};
        if (fees_) fees_->describe(quote, what.body.details);
        if (labels_) labels_->describe(quote, what.body.details);
        setup.push_back(step(quote.listing_id, seller, what));
        setup.push_back(step(quote.listing_id, seller, listing::publish{}));
        quotes_[unit].push_back(quote);
      }
    for (const auto& one : coupons_)
      setup.push_back(step(coupon::derive_id(one.rules.code.value, {}),
                           one.seller_id.value_or(user_id{}), coupon::create{one.rules}));
    play(
        setup, [this] { client_workload::start(); }, setup_retries);
    for (const auto& seller : sellers_) {
      const auto how = one_in(2) ? sandbox_bank::behaviour::pays : sandbox_bank::behaviour::abroad;
      play({onboarding(seller), choose_bank(seller, how)}, [] {});
    }
    cluster_.time().after(random_.between(2, 20) * second_ns, [this] {
      verify_during_faults(make_verifier(), cluster_.newest_map().version);
    });
  }

  void check() override {
    check_eventually("histories", 6 * delivery_limit_ns, [this] {
      advance_clocks(std::chrono::minutes{5});
      cluster_.run_for(3 * second_ns);
      return audit();
    });
  }

 private:
  using script = std::deque<resalehub::request_envelope>;

  static user_id person_named(std::string_view name) {
    return {derive_slot("histories", name), derive_ulid("histories", name)};
  }
  bool one_in(std::uint64_t count) { return random_.below(count) == 0; }
  milliseconds some_seconds() { return milliseconds{random_.between(1000, 8000)}; }
  template <class Enum>
  Enum any_value() {
    return static_cast<Enum>(
        random_.below(boost::mp11::mp_size<boost::describe::describe_enumerators<Enum>>::value));
  }

  // -- histories ----------------------------------------------------------------------------------

  template <class What>
  resalehub::request_envelope step(const entity_id& to, const entity_id& by, What what) {
    return command_of<std::variant<What>>(to, by, std::move(what), fresh_key());
  }
  resalehub::request_envelope onboarding(const user_id& seller) {
    return step(payout_account::derive_id(seller), seller,
                payout_account::onboard{"", {milliseconds{2000}, 1}});
  }
  resalehub::request_envelope choose_bank(const user_id& seller, sandbox_bank::behaviour how) {
    return step(sandbox_bank::derive_id(seller), seller, sandbox_bank::choose{how});
  }

  static entity_id dispute_in(const client_response& response) {
    if (!response || !*response) return {};
    return decode_any_format<dispute::view>((*response)->bytes)->details.id;
  }

  /// Sends the steps in turn, whatever their outcome. A step without a receiver goes to the dispute
  /// that the response before it names.
  void play(script steps, std::function<void()> then, retry_policy how = {}) {
    while (!steps.empty() && steps.front().to.is_none()) steps.pop_front();
    if (steps.empty() || stopped()) return then();
    auto first = std::move(steps.front());
    steps.pop_front();
    send(
        std::move(first),
        [=, this](const client_response& response) mutable {
          if (!steps.empty() && steps.front().to.is_none()) steps.front().to = dispute_in(response);
          cluster_.time().after(random_.exponential(200) * millisecond_ns,
                                [=, this] { play(steps, then, how); });
        },
        how);
  }

  void act(std::uint32_t client) override {
    const auto buyer = random_.one_of(buyers_);
    const checkout_id id{buyer.slot, derive_ulid(fresh_key())};
    checkout::start wanted{.terms = {.commission_bp = random_.between(0, 2000),
                                     .ship_ms = 2 * some_seconds(),
                                     .receive_ms = some_seconds(),
                                     .return_ms = some_seconds(),
                                     .hold_ms = milliseconds{random_.below(2) * 500},
                                     .holds_until_completed = one_in(2)}};
    wanted.quota = quota_facts_of(buyer, trust_level::regular);
    if (one_in(3)) wanted.terms.first_sales = balance::first_sales_hold{2, some_seconds()};
    for (const auto& quote : quotes_[random_.one_of(currencies_)])
      if (wanted.lines.empty() || one_in(2)) wanted.lines.push_back({quote, random_.between(1, 3)});
    for (auto& line : wanted.lines)  // each line has another seller
      if (one_in(2))
        line.seller_terms =
            seller_terms{.kind = one_in(4) ? seller_kind::private_ : seller_kind::business,
                         .return_ms = 2 * some_seconds()};
    for (const auto& one : coupons_)
      if (one_in(3)) wanted.coupons.push_back(one);
    const auto how =
        one_in(3) ? sandbox_charge::behaviour::success : any_value<sandbox_charge::behaviour>();
    const auto pay = step(id, buyer,
                          checkout::complete{"pm_sandbox_" + std::string{resalehub::name_of(how)},
                                             2 * some_seconds()});
    if (fees_) fees_->read_cards(id, wanted);
    if (labels_) {
      wanted.delivery = {.address = address_};
      wanted.sells_labels = true;
      wanted.terms.ship_ms *= 2;
      wanted.terms.return_ms *= 3;
    }
    script before_paying{step(id, buyer, wanted)};
    if (fees_) before_paying.push_back(step(id, buyer, checkout::update{{.address = address_}}));
    play(before_paying, [=, this] {
      if (stopped()) return;
      send(pay, [=, this](const client_response& response) {
        schedule_next(client);
        if (!response || !*response) return play({step(id, buyer, checkout::cancel{})}, [] {});
        const auto paid = *decode_any_format<checkout::view>((*response)->bytes);
        if (fees_) fees_->check_paid(paid);
        for (const auto& ordered : paid.order_ids) continue_order(buyer, ordered, how);
      });
    });
  }

  void continue_order(const user_id& buyer, const order_id& id, sandbox_charge::behaviour how) {
    send(query_of<order::query>(id, buyer, order::read{}), [=, this](const client_response& read) {
      if (!read || !*read) return;
      const auto placed = *decode_any_format<order::view>((*read)->bytes);
      play(labels_ && !one_in(6) ? labels_->life_of(placed) : life_of(placed), [] {});
      if (labels_)
        cluster_.time().after(random_.exponential(700) * millisecond_ns,
                              [=, this] { play(labels_->rivals_of(placed), [] {}); });
      for (auto count = placed.withdrawal ? random_.below(3) : 0; count > 0; --count)
        cluster_.time().after(random_.exponential(1000) * millisecond_ns,
                              [=, this] { withdraw_from(placed); });
      // Without a webhook, nobody learns what the provider does by itself.
      const bool may_provider_act = how != sandbox_charge::behaviour::lost_webhook;
      for (auto count = random_.below(4); count > 0; --count)
        cluster_.time().after(random_.exponential(2000) * millisecond_ns, [=, this] {
          play(interference_with(placed, may_provider_act), [] {});
        });
    });
  }

  /// The seller tries to reject the return, which then arrives or is left to its deadline.
  void withdraw_from(const order::view& o) {
    if (stopped()) return;
    order::withdraw wanted{.saved_address = address_};
    if (one_in(2)) wanted.body.lines = some_piece_of(o);
    send(step(o.id, o.buyer_id, wanted), [=, this](const client_response& response) {
      if (!response) return;
      if (*response) {
        script steps{step(o.id, o.seller_id, order::reject_return{{"No"}})};
        if (!one_in(3)) steps.push_back(step(o.id, o.seller_id, order::receive_return{{true}}));
        return play(steps, [] {});
      }
      // The chosen piece may have been refunded or withdrawn from before.
      if (wanted.body.lines && refused_with(response, code::validation_failed)) return;
      const auto why = response->problem();
      send(query_of<order::query>(o.id, o.buyer_id, order::read{}),
           [=, this](const client_response& read) {
             if (read && *read)
               report_withdrawal(
                   judge_refused_withdrawal(why, *decode_any_format<order::view>((*read)->bytes)));
           });
    });
  }
  void report_withdrawal(const std::string& violation) {
    if (!violation.empty()) report_violation("withdrawals", violation);
  }

  /// A history that ends early is continued by the deadlines of the order.
  script life_of(const order::view& o) {
    if (one_in(10)) return {};
    if (one_in(8)) return {step(o.id, o.buyer_id, order::cancel{})};
    script steps{step(o.id, o.seller_id, order::ship{{"DHL"}})};
    if (one_in(4)) {
      dispute::remedy remedy{any_value<dispute::outcome>()};
      if (remedy.outcome == dispute::outcome::refund_partial) remedy.amount = some_of(o);
      const order::dispute_terms terms{some_seconds(), some_seconds(), some_seconds(),
                                       milliseconds{10'000}};
      steps.push_back(step(o.id, o.seller_id, order::mark_delivered{}));
      order::open_dispute complaint{{dispute::reason::damaged}, terms};
      if (one_in(3)) {  // the dispute is about the terms of a return
        const order::return_body fault{.reason = "Torn",
                                       .lines = some_piece_of(o),
                                       .kind = order::return_kind::faulty};
        const order::approval_body denial{.address = address_,
                                          .postage_paid_by = order::postage_payer::buyer,
                                          .reason = "It was whole"};
        steps.push_back(step(o.id, o.buyer_id, order::request_return{fault}));
        steps.push_back(step(o.id, o.seller_id, order::approve_return{denial}));
      } else if (one_in(3)) {
        complaint.lines = some_piece_of(o);
      }
      steps.push_back(step(o.id, o.buyer_id, complaint));
      steps.push_back(step({}, o.buyer_id, dispute::escalate{}));
      steps.push_back(step({}, operator_caller, dispute::resolve{{remedy}}));
    } else {
      steps.push_back(step(o.id, o.buyer_id, order::confirm_receipt{}));
      if (one_in(3)) {
        steps.push_back(step(o.id, o.buyer_id, order::request_return{{"Too small"}}));
        steps.push_back(step(o.id, o.seller_id, order::approve_return{}));
        order::receive_return arrival{{.restock = one_in(2)}};
        if (one_in(3)) arrival.body.lines = some_piece_of(o);
        steps.push_back(step(o.id, o.seller_id, arrival));
      } else if (one_in(2)) {
        steps.push_back(step(o.id, o.buyer_id, order::waive_return{}));
      }
    }
    if (one_in(5)) steps.pop_back();
    return steps;
  }

  std::vector<order::chosen_line> some_piece_of(const order::view& o) {
    return {{random_.one_of(o.lines).id, 1}};
  }
  money some_of(const order::view& o) {
    return {random_.between(1, o.totals.total.amount / 2), o.totals.total.currency};
  }

  script interference_with(const order::view& o, bool may_provider_act) {
    using enum sandbox_bank::behaviour;
    using enum psp::chargeback_status;
    const auto charge = sandbox_charge::derive_id(to_text(*o.payment_id));
    if ((fees_ || labels_) && one_in(2)) {
      order::refund part{{.order_id = to_text(o.id)}};
      if (one_in(3)) part.body.shipping = o.totals.shipping;
      if (!part.body.shipping || one_in(2)) part.body.lines = some_piece_of(o);
      return {step(o.id, o.seller_id, part)};
    }
    switch (random_.below(may_provider_act ? 6 : 3)) {
      case 0: return {step(o.id, o.seller_id, order::refund{{to_text(o.id), some_of(o)}})};
      case 1:
        if (one_in(4))
          return {step(balance::derive_id(o.seller_id), operator_caller,
                       balance::write_off{some_of(o)})};
        if (one_in(3))
          return {choose_bank(o.seller_id, closed), onboarding(o.seller_id),
                  onboarding(o.seller_id), choose_bank(o.seller_id, pays)};
        return {choose_bank(o.seller_id, returns), choose_bank(o.seller_id, pays)};
      case 2:
        return {
            choose_bank(o.seller_id, random_.one_of(std::vector{pays, delays, times_out, refuses,
                                                                fails, lacks_funds, abroad}))};
      case 3:
        return {step(charge, operator_caller, sandbox_charge::start_refund{some_of(o).amount})};
      case 4:
        return {step(charge, operator_caller, sandbox_charge::warn_of_fraud{}),
                step(*o.payment_id, operator_caller, payment::dismiss_warning{})};
      default: break;
    }
    script steps;
    const auto amount = 2 * some_of(o).amount;
    const auto reach = [&](psp::chargeback_status to) {
      steps.push_back(step(charge, operator_caller, sandbox_charge::set_chargeback{to, amount}));
    };
    if (one_in(4)) reach(warning_needs_response);
    reach(needs_response);
    reach(one_in(3) ? won : lost);
    if (one_in(4))
      steps.push_back(step(*o.payment_id, operator_caller,
                           payment::assign_chargeback{"chargeback_1", to_text(o.id)}));
    if (one_in(5)) reach(won);
    return steps;
  }

  // -- audit --------------------------------------------------------------------------------------

  /// Other workloads imitate entities, so only the people of this one are audited.
  bool is_ours(const entity_id& id) const {
    const auto owns = [&](const user_id& who) { return who.slot == id.slot; };
    return std::any_of(sellers_.begin(), sellers_.end(), owns) ||
           std::any_of(buyers_.begin(), buyers_.end(), owns);
  }

  std::shared_ptr<verify::recording_verifier> make_verifier() {
    return std::make_shared<verify::recording_verifier>(cluster_.partition_count(),
                                                        cluster_.now_at(1));
  }
  static scan scan_of(const verify::row_range& range) {
    scan wanted;
    wanted.index = range.index;
    wanted.from = range.from;
    wanted.limit = range.limit;
    wanted.partition = range.partition;
    return wanted;
  }

  /// Reports a violation at once. Returns a mismatch that time may resolve, or an empty text.
  std::string judge(const verify::verification& found) {
    std::string unresolved;
    for (const auto& one : found.in_flight)
      if (is_ours(one.entities.front())) unresolved = to_json(one);
    for (const auto& one : found.violations) {
      if (!is_ours(one.entities.front())) continue;
      unresolved = to_json(one);
      if (one.invariant != verify::invariant::timers_punctual &&
          one.invariant != verify::invariant::events_delivered)
        report_violation("histories", unresolved);
    }
    return unresolved;
  }

  void verify_during_faults(const std::shared_ptr<verify::recording_verifier>& reader,
                            std::uint64_t map_version) {
    if (stopped() || map_version != cluster_.newest_map().version) return;
    if (reader->next_scan() == nullptr) {
      judge(verify::check_invariants(reader->facts()));
      return;
    }
    list(scan_of(*reader->next_scan()), [=, this](const client_rows& rows) {
      if (rows && *rows) reader->add_page(**rows);
      verify_during_faults(reader, map_version);
    });
  }

  template <class State>
  static State state_in(const audited_entity& entity) {
    State s{};
    resalehub::check(unpack(entity.state, s), "an audited state can be read");
    return s;
  }

  /// Does what an operator would, and returns whether the entity has nothing left to do.
  bool bring_to_rest(const audited_entity& entity, std::map<std::string, std::uint64_t>& ends) {
    const auto& id = entity.id;
    if (payout_id::has_same_kind(id)) {
      const auto s = state_in<payout::state>(entity);
      ++ends["payouts " + std::string{resalehub::name_of(s.phase)}];
      // A payout that has lacked funds for days tries again only every six hours.
      if (s.waits_until > cluster_.now_at(1) + std::chrono::hours{1}) {
        advance_clocks(std::chrono::hours{1});
        return false;
      }
      if (s.phase == payout::phase::failed)
        response_of(1, one_in(2) ? step(id, operator_caller, payout::retry{})
                                 : step(id, operator_caller, payout::cancel{}));
    } else if (payout_account_id::has_same_kind(id)) {
      const auto s = state_in<payout_account::state>(entity);
      if (s.phase == payout_account::phase::active) return true;
      send(onboarding(s.seller), [](const client_response&) {});
      return false;
    } else if (payment_id::has_same_kind(id)) {
      const auto s = state_in<payment::state>(entity);
      ++ends["payments " + std::string{resalehub::name_of(s.phase)}];
      ends["refunds"] += s.refunds.size();
      ends["chargebacks"] += s.chargebacks.size();
      for (const auto& one : s.refunds)
        if (one.phase == payment::refund_phase::failed ||
            one.phase == payment::refund_phase::reversed) {
          // After a loss, the provider has less left to refund than the orders have.
          const bool is_paid_by_hand = payment::totals_of(s).loss > 0 || one_in(4);
          response_of(1, is_paid_by_hand
                             ? step(id, operator_caller, payment::mark_refund_paid{one.id})
                             : step(id, operator_caller, payment::retry_refund{one.id}));
          return false;
        }
      if (s.fraud_warning == payment::warning_phase::open) {
        response_of(1, step(id, operator_caller, payment::dismiss_warning{}));
        return false;
      }
      if (payment::has_open_chargeback(s) || s.is_under_inquiry)  // it is polled, so it stays busy
        return std::none_of(s.refunds.begin(), s.refunds.end(), [](const auto& one) {
          return one.phase == payment::refund_phase::submitted;
        });
    } else if (order_id::has_same_kind(id)) {
      const auto s = state_in<order::state>(entity);
      const auto sale = order::sale_of(s);
      ++ends["orders " + std::string{resalehub::name_of(s.phase)}];
      ends["disputes"] += s.disputes.size();
      ends["returns"] += s.latest_return.has_value();
      ends["withdrawals"] += s.withdrawals.size();
      if (!s.deadline && s.phase != order::phase::disputed) report_withdrawal(judge_withdrawals(s));
      if (s.reported.is_chargeback_open || s.reported.is_under_inquiry) return true;
      if (sale.is_undone) return sale.returned + order::withheld_postage(s) == sale.paid.amount;
      return s.phase == order::phase::completed || s.phase == order::phase::closed;
    } else if (balance_id::has_same_kind(id)) {
      const auto s = state_in<balance::state>(entity);
      if (std::ranges::any_of(s.currencies,
                              [](const auto& one) { return one.sums.available > 0; })) {
        // New bank details hold the payouts for a day.
        if (const auto now = cluster_.now_at(1); s.held_until > now)
          advance_clocks(s.held_until - now);
        // A debt in one currency holds them in the other.
        for (const auto& one : s.currencies)
          if (const auto sum = one.sums.pending + one.sums.frozen + one.sums.available; sum < 0)
            response_of(1, step(id, operator_caller, balance::write_off{{-sum, one.currency}}));
        return false;
      }
    } else if (!checkout_id::has_same_kind(id) && !charge_id::has_same_kind(id) &&
               !shipment_id::has_same_kind(id) && !sandbox_carrier::parcel_id::has_same_kind(id)) {
      return true;
    }
    return !entity.is_busy;
  }

  std::string audit() {
    // By the records of the providers: what they hold for the marketplace, and in connected
    // accounts.
    std::map<currency, std::int64_t> held;
    std::map<currency, std::int64_t> connected;
    for (const auto& seller : sellers_) {
      const auto bank = response_of(1, choose_bank(seller, sandbox_bank::behaviour::pays));
      if (!bank || !*bank) {
        send(onboarding(seller), [](const client_response&) {});
        return to_text(seller) + " has no payout account";
      }
      const auto statement = *decode_any_format<sandbox_bank::view>((*bank)->bytes);
      for (const auto& one : statement.movements) {
        const auto [amount, unit] = one.amount;
        if (one.kind == sandbox_bank::movement_kind::transfer) {
          held[unit] -= amount;
          const auto arrived = one.arrival ? one.arrival->amount : one.amount;
          connected[arrived.currency] += arrived.amount;
        }
        if (one.kind == sandbox_bank::movement_kind::payout &&
            one.status == payout_port::bank_status::paid)
          connected[unit] -= amount;
      }
    }
    const auto reader = make_verifier();
    while (const auto* range = reader->next_scan()) reader->add_page(rows_of(1, scan_of(*range)));
    if (cluster_.first_violation()) return {};
    const auto found = verify::check_invariants(reader->facts());
    auto unresolved = judge(found);
    for (const auto& one : labels_ ? labels_->check_carrier(reader->facts()) : script{}) {
      response_of(1, one);
      unresolved = "the carrier is still voiding labels";
    }
    std::map<std::string, std::uint64_t> ends;
    for (const auto& [id, one] : reader->facts().entities)
      if (is_ours(id) && !bring_to_rest(one.audit, ends))
        unresolved = to_text(id) + " does not come to rest";
    if (!unresolved.empty()) return unresolved;
    for (const auto& seller : sellers_) {
      const auto known = reader->facts().entities.find(balance::derive_id(seller));
      if (known == reader->facts().entities.end()) continue;
      const auto left = state_in<balance::state>(known->second.audit).leftovers;
      if (left)
        for (const auto& one : left->amounts) connected[one.currency] -= one.amount;
    }
    for (const auto& [unit, amount] : connected)
      if (amount != 0)
        return "connected accounts have " + std::to_string(amount) + " " + unit.text() +
               " more than their leftovers";

    std::map<currency, std::int64_t> withheld;
    scan captures;
    captures.index = sandbox_charge::captures_index;
    captures.limit = all_rows;
    for (const auto& row : rows_of(1, captures)) {
      sandbox_charge::capture_row one;
      resalehub::check(unpack(row.value, one), "a capture can be read");
      held[one.amount.currency] += one.amount.amount - one.returned - one.withheld;
      withheld[one.amount.currency] += one.withheld;
    }
    for (const auto& unit : currencies_) {
      verify::trial_balance books{unit};
      for (const auto& one : found.ledger)
        if (one.currency == unit) books = one;
      // `held` is without fees, which the workload "purchases" may have had posted.
      if (books.provider - books.provider_fees != held[unit] || books.payments != -withheld[unit] ||
          books.payouts != 0)
        return "the provider holds " + std::to_string(held[unit]) + ", but the ledger is " +
               to_json(books);
    }
    if (fees_) fees_->check_orders(reader->facts());
    if (labels_) labels_->check_postage(reader->facts());
    for (const auto& [what, count] : ends) cluster_.counts()["histories: " + what] += count;
    return {};
  }

  /// No other workload uses these currencies, so their ledgers are all ours.
  const std::vector<currency> currencies_{*currency::from_text("CHF"), *currency::from_text("JPY")};
  const std::vector<user_id> sellers_{person_named("Ann"), person_named("Cyd")};
  const std::vector<user_id> buyers_{person_named("Bob"), person_named("Dee"), person_named("Eve"),
                                     person_named("Flo"), person_named("Gus")};
  const std::vector<coupon::terms> coupons_{{{.code = "SELLER", .percent_off = 13}, sellers_[0]},
                                            {{.code = "MARKET", .percent_off = 17}, std::nullopt}};
  std::map<currency, std::vector<listing::quote>> quotes_;
  const user::address address_{.name = "Bob",
                               .line1 = "Seestrasse 1",
                               .postal_code = "8002",
                               .city = "Zürich",
                               .country = "CH"};
  std::optional<changing_fees> fees_;
  std::optional<parcel_labels> labels_;
};

}  // namespace

std::unique_ptr<workload> make_history_workload(simulated_cluster& cluster) {
  return std::make_unique<history_workload>(cluster, "histories");
}

std::unique_ptr<workload> make_label_workload(simulated_cluster& cluster) {
  return std::make_unique<history_workload>(cluster, "labels");
}

std::unique_ptr<workload> make_fee_workload(simulated_cluster& cluster) {
  return std::make_unique<history_workload>(cluster, "fees");
}

}  // namespace resalehub::simulation
