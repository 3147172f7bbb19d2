#include "actors/verify/invariants.hpp"

#include <algorithm>
#include <map>

#include "actors/catalog/listing/listing.hpp"
#include "actors/community/review.hpp"
#include "actors/community/room.hpp"
#include "actors/integration/event_log.hpp"
#include "actors/money/earning.hpp"
#include "actors/money/payment_books.hpp"
#include "actors/money/payout.hpp"
#include "actors/promotion/campaign.hpp"
#include "actors/shipping/shipment.hpp"
#include "actors/trade/checkout/checkout.hpp"
#include "actors/trade/offer/offer.hpp"
#include "actors/trade/order/order_adoption.hpp"
#include "actors/trade/order/order_amounts.hpp"
#include "actors/verify/comparisons.hpp"
#include "actors/verify/invoice_checks.hpp"
#include "actors/verify/seller_report_checks.hpp"
#include "actors/verify/totals_checks.hpp"

namespace resalehub::verify {
namespace {

using ledger::account_kind;

constexpr std::int64_t stars_max = 5;

std::int64_t as_signed(std::uint64_t number) { return static_cast<std::int64_t>(number); }

comparison_key review_key(const entity_id& person, trade_side side, std::int64_t stars) {
  return {person, topic::review_count,
          (side == trade_side::seller ? "s" : "b") + std::to_string(stars)};
}

std::string past_sale_part(const user_id& seller, instant placed_at) {
  return to_text(seller) + std::to_string(placed_at.unix_ms);
}

class market_checker final : public checker {
 public:
  market_checker(std::size_t memory_bytes, const scratch_file_factory& create_file)
      : sums_(memory_bytes, create_file, out_) {}

  void add_entity(const audited_entity& entity, pass when) override {
    sums_.add_sighting(entity, when);
    overview_.add_entity(entity, when);
    invoices_.add_entity(entity, when);
    if (when == pass::first) return;
    add_seller_report_entity(sums_, entity);
    sums_.add_term({entity.id, source_exists}, 1);
    add_state(entity, &market_checker::add_order);
    add_state(entity, &market_checker::add_shipment);
    add_state(entity, &market_checker::add_payment);
    add_state(entity, &market_checker::add_earning);
    add_state(entity, &market_checker::add_payout);
    add_state(entity, &market_checker::add_campaign);
    add_state(entity, &market_checker::add_balance);
    add_state(entity, &market_checker::add_checkout);
    add_state(entity, &market_checker::add_offer);
    add_state(entity, &market_checker::add_listing);
    add_state(entity, &market_checker::add_review);
    add_state(entity, &market_checker::add_user);
    add_state(entity, &market_checker::add_room);
    add_state(entity, &market_checker::add_event_log);
  }

  void add_transaction(const ledger::transaction& one) override {
    ++out_.transactions_checked;
    overview_.add_transaction(one);
    invoices_.add_transaction(one);
    add_seller_report_transaction(sums_, one);
    const auto unit = one.currency.text();
    std::int64_t sum = 0;
    for (const auto& [account, owner, amount] : one.entries) {
      sum += amount;
      totals_[one.currency][account] += amount;
      switch (account) {
        case account_kind::provider:
          sums_.add_term({one.source, posted_at_provider, unit}, -amount);
          break;
        case account_kind::payment:
          sums_.add_term({owner, money_without_order, unit}, amount);
          break;
        case account_kind::payout: sums_.add_term({owner, money_to_bank, unit}, amount); break;
        case account_kind::commission:
          sums_.add_term({one.source, posted_commission, unit}, amount);
          break;
        case account_kind::postage_held:
          sums_.add_term({one.source, posted_held_postage, unit}, amount);
          break;
        case account_kind::postage:
          sums_.add_term({one.source, posted_postage, unit}, amount);
          break;
        case account_kind::carrier: sums_.add_term({one.source, posted_label, unit}, amount); break;
        case account_kind::provider_fees:
        case account_kind::owner: break;
        case account_kind::seller:
          if (user_id::has_same_kind(owner))
            sums_.add_term({balance::derive_id(user_id{owner}), seller_balance, unit}, amount);
          if (campaign_id::has_same_kind(one.source))
            sums_.add_term({one.source, posted_clicks, unit}, -amount);
          else sums_.add_term({one.source, posted_earning, unit}, amount);
          break;
      }
    }
    expect(invariant::ledger_balanced, one.source, "the sum of a transaction", sum, 0);
    sums_.add_claim({one.source, source_exists}, 1);
  }

  void add_payout_item(const balance::payout_item& item) override {
    const auto amount = item.amount.amount;
    sums_.add_term({item.payout_id, payout_items}, amount);
    sums_.add_term({item.payout_id, unclaimed_items}, amount);
    const bool is_carried = payout_id::has_same_kind(item.source_id);
    sums_.add_term({item.source_id, is_carried ? carried_amount : earning_in_payouts}, amount);
  }

  void add_messages(const entity_id& room, const message_facts& messages) override {
    sums_.add_term({room, message_count}, as_signed(messages.count));
    sums_.add_term({room, highest_seq}, as_signed(messages.last_seq));
  }

  void add_feed(const feed_facts& feed) override {
    sums_.add_term({event_log_of(feed.account), feed_position, std::to_string(feed.partition)},
                   as_signed(feed.last_due), as_signed(feed.last));
  }

  void add_unfilled_slots(std::uint32_t slots) override { overview_.add_unfilled_slots(slots); }
  void add_totals(const totals_facts& row) override { overview_.add_totals(row); }

  bool compare_some() override {
    if (!std::exchange(is_comparing_, true)) out_.totals_checked = overview_.compare();
    return sums_.compare_some();
  }
  std::optional<problem> failure() const override { return sums_.failure(); }

  verification report() const override {
    auto found = out_;
    for (auto [unit, sums] : totals_)
      found.ledger.push_back({.currency = unit,
                              .provider = -sums[account_kind::provider],
                              .payments = sums[account_kind::payment],
                              .sellers = sums[account_kind::seller],
                              .payouts = sums[account_kind::payout],
                              .commission = sums[account_kind::commission],
                              .provider_fees = sums[account_kind::provider_fees],
                              .owner = sums[account_kind::owner],
                              .postage_held = sums[account_kind::postage_held],
                              .postage = sums[account_kind::postage],
                              .carrier = sums[account_kind::carrier]});
    return found;
  }

 private:
  using enum topic;

  /// Calls `add` if the entity is of its kind.
  template <class Id, class State>
  void add_state(const audited_entity& entity,
                 void (market_checker::*add)(const Id&, const State&)) {
    if (!Id::has_same_kind(entity.id)) return;
    State s{};
    check(entity.state.empty() || unpack(entity.state, s),
          "the state of an audited entity can be read");
    (this->*add)(Id{entity.id}, s);
  }

  /// For a check within one row or state, which no work in progress can excuse.
  void expect(invariant which, const entity_id& id, std::string_view what, std::int64_t found,
              std::int64_t expected) {
    if (found == expected) return;
    violate(
        which, id,
        std::string{what} + " is " + std::to_string(found) + ", not " + std::to_string(expected));
  }
  void violate(invariant which, const entity_id& id, std::string detail) {
    sums_.report({which, {id}, std::move(detail)}, true);
  }

  // -- money --------------------------------------------------------------------------------------

  void add_order(const order_id& id, const order::state& s) {
    const auto sale = order::sale_of(s);
    const auto shares = ledger::shares_of(sale);
    const auto unit = sale.paid.currency.text();
    sums_.add_claim({id, posted_earning, unit}, shares.earning - shares.postage_debt);
    sums_.add_claim({id, posted_commission, unit}, shares.fees() - shares.marketplace_discount);
    if (s.imported) return add_imported_order(id, s);
    expect(invariant::orders_paid, id, "the total", sale.paid.amount,
           order::total_by_lines(s.details));
    if (s.details.label) add_labels_of_order(id, s, shares);

    const auto earned = earning::derive_id(sale.seller, id);
    sums_.add_claim({earned, booked_earning}, shares.earning, {id, earned});
    sums_.involve(balance::derive_id(sale.seller), id);

    sums_.add_claim({id, captured_share, to_text(sale.payment)}, sale.paid.amount,
                    {id, sale.payment});
    if (const auto& payment = s.details.payment) {
      sums_.add_term({id, share_has_order, to_text(*payment) + to_text(s.checkout)}, 1);
      add_refunds_of_order(id, s);
    }

    // A seller may or may not restock a refunded item.
    for (const auto& line : s.details.lines) {
      const auto refunded =
          s.refunded_items.contains(line.number) ? s.refunded_items.at(line.number) : 0;
      sums_.add_term({line.item.listing_id, sold_quantity}, line.item.quantity - refunded,
                     line.item.quantity);
      sums_.involve(line.item.listing_id, id);
    }
  }

  /// Its claims about the ledger are all 0. It has taken no stock, and has no payment.
  void add_imported_order(const order_id& id, const order::state& s) {
    if (const auto wrong = order::check_past_order(id, order::past_order_of(s))) {
      const auto& fields = wrong->errors;
      violate(invariant::orders_paid, id,
              "the imported order is damaged: " +
                  (fields.empty() ? wrong->detail : fields[0].pointer + ' ' + fields[0].detail));
    }
    if (s.deadline || s.reminder || !s.last_action.empty() || s.reported != order::report_payment{})
      violate(invariant::orders_paid, id, "the imported order has changed");
    const auto listed = earning::derive_id(s.details.seller, id);
    const auto sale = past_sale_part(s.details.seller, s.details.placed_at);
    sums_.add_claim({listed, booked_earning}, 0, {id, listed});
    sums_.add_claim({id, past_sale_listed, sale}, 1, {id, listed});
    sums_.add_term({id, past_sale_has_order, sale}, 1);
  }

  void add_past_sale(const earning_id& id, const earning::past_sale& past) {
    const auto sale = past_sale_part(past.seller, past.placed_at);
    sums_.add_term({past.order, past_sale_listed, sale}, 1);
    sums_.add_claim({past.order, past_sale_has_order, sale}, 1, {past.order, id});
  }

  void add_labels_of_order(const order_id& id, const order::state& s,
                           const ledger::sale_shares& shares) {
    const auto unit = s.details.total.currency.text();
    sums_.add_claim({id, posted_postage, unit}, shares.postage);
    sums_.add_claim({id, posted_held_postage, unit}, shares.postage_held);
    if (!s.labels) return;
    const bool has_ended = s.phase == order::phase::cancelled || s.phase == order::phase::refunded;
    for (const auto& [number, link] : s.labels->links) {
      const std::vector<entity_id> named{id, link.id};
      sums_.add_term({shipment::derive_id(id, number), shipment_has_order}, 1);
      sums_.add_claim({link.id, shipment_phase, std::string{name_of(link.reported.phase)}}, 1,
                      named);
      if (link.is_given_up || (has_ended && !link.is_used()))
        sums_.add_claim({link.id, shipment_voided}, 1, named);
    }
  }

  void add_shipment(const shipment_id& id, const shipment::state& s) {
    if (s.phase == shipment::phase::absent) return;
    const auto unit = s.details.currency.text();
    sums_.add_claim({id, posted_label, unit}, shipment::cost_of(s));
    sums_.add_claim({id, posted_postage, unit}, -shipment::cost_of(s));
    sums_.add_claim({id, shipment_has_order}, 1, {id, s.details.order});
    sums_.add_term({id, shipment_phase, std::string{name_of(s.phase)}}, 1);
    if (s.is_void_wanted) sums_.add_term({id, shipment_voided}, 1);
  }

  void add_payment(const payment_id& id, const payment::state& s) {
    const auto totals = payment::totals_of(s);
    const auto unit = s.details.amount.currency.text();
    sums_.add_claim({id, posted_at_provider, unit}, totals.at_provider());
    if (s.phase != payment::phase::captured) {
      if (totals.captured == 0) return;
      std::int64_t kept = 0;
      for (const auto& one : payment::positions_of(s))
        kept += one.kept() - one.submitted - one.waiting;
      if (kept > 0) sums_.add_claim({id, unrefunded_money}, kept);
      return;
    }
    for (const auto& share : s.details.shares)
      if (share.order) sums_.add_term({*share.order, captured_share, to_text(id)}, share.amount);
    if (totals.captured == 0) return;
    std::vector<entity_id> named{id, s.checkout};
    for (const auto& share : s.details.shares) {
      const auto ordered = share.order.value_or(order_id{});
      named.push_back(ordered);
      sums_.add_claim({ordered, share_has_order, to_text(id) + to_text(s.checkout)}, 1,
                      {id, s.checkout, ordered});
    }
    sums_.add_claim({id, money_without_order, unit}, -totals.withheld, std::move(named));
    add_refunds_of_payment(id, s);
  }

  void add_refunds_of_order(const order_id& id, const order::state& s) {
    const std::vector<entity_id> named{id, *s.details.payment};
    sums_.add_claim({id, borne_refunds}, s.reported.refunded, named);
    sums_.add_claim({id, borne_chargebacks}, s.reported.charged_back, named);
    if (s.claim) sums_.add_claim({id, noted_claim}, s.claim->amount, named);
    for (const auto& entry : s.history)
      if (entry.refund_id) sums_.add_term({id, refund_requested, to_text(*entry.refund_id)}, 1);
  }

  void add_refunds_of_payment(const payment_id& id, const payment::state& s) {
    for (const auto& [ordered, claim] : s.claims)
      sums_.add_term({ordered, noted_claim}, claim.amount);
    for (const auto& one : s.divisions) check_division(id, one);
    if (s.refunds.empty() && s.chargebacks.empty()) return;
    const auto positions = payment::positions_of(s);
    for (std::size_t n = 0; n < positions.size(); ++n) {
      const auto ordered = s.details.shares[n].order.value_or(order_id{});
      const auto& one = positions[n];
      sums_.add_term({ordered, borne_refunds}, one.refunded + one.refunded_by_provider);
      sums_.add_term({ordered, borne_chargebacks}, one.charged_back);
    }
    for (const auto& one : s.refunds)
      if (one.order && one.provider_reference.empty())
        sums_.add_claim({*one.order, refund_requested, to_text(one.id)}, 1, {*one.order, id});
  }

  /// No order may bear more than concerned it while another one bears less.
  void check_division(const payment_id& id, const payment::division& divided) {
    std::int64_t excess = 0;
    std::int64_t spared = 0;
    for (std::size_t n = 0; n < std::min(divided.parts.size(), divided.concerned.size()); ++n) {
      excess += std::max<std::int64_t>(divided.parts[n] - divided.concerned[n], 0);
      spared += std::max<std::int64_t>(divided.concerned[n] - divided.parts[n], 0);
    }
    expect(invariant::refunds_attributed, id,
           "the part of " + divided.reference + " that another order bears",
           std::min(excess, spared), 0);
  }

  void add_earning(const earning_id& id, const earning::state& s) {
    if (s.past) add_past_sale(id, *s.past);
    if (s.past && s.phase == earning::phase::absent) return;
    const auto owner = balance::derive_id(s.latest.seller);
    const auto unit = s.latest.amount.currency.text();
    sums_.add_term({id, booked_earning}, s.booked.pending + s.booked.frozen + s.booked.available);
    sums_.add_term({owner, pending_amount, unit}, s.booked.pending);
    sums_.add_term({owner, frozen_amount, unit}, s.booked.frozen);
    sums_.involve(owner, id);
    sums_.add_claim({s.order, earning_in_payouts}, s.booked.available, {id});
  }

  void add_payout(const payout_id& id, const payout::state& s) {
    const auto [amount, unit] = s.details.amount;
    const auto paid = s.is_transfer_posted || s.phase == payout::phase::paid ? amount : 0;
    const auto carried = s.carried_to ? amount : 0;
    sums_.add_term({id, payout_exists}, 1);
    sums_.add_claim({id, payout_items}, amount);
    sums_.add_claim({id, carried_amount}, carried);
    sums_.add_claim({id, money_to_bank, unit.text()}, amount - paid - carried);
  }

  void add_campaign(const campaign_id& id, const campaign::state& s) {
    const auto [spent, unit] = s.totals.spent;
    if (spent > s.settings.budget.value.amount)
      violate(invariant::money_accounted, id, "more than the budget is spent");
    sums_.add_claim({id, posted_clicks, unit.text()}, spent);
    sums_.involve(balance::derive_id(s.seller), id);
  }

  void add_balance(const balance_id& id, const balance::state& s) {
    for (auto one : s.currencies) {
      const auto [pending, frozen, available] = one.sums;
      const auto unit = one.currency.text();
      sums_.add_claim({id, pending_amount, unit}, pending);
      sums_.add_claim({id, frozen_amount, unit}, frozen);
      sums_.add_claim({id, seller_balance, unit}, pending + frozen + available);
      sums_.add_claim({balance::next_payout_id(id, one), unclaimed_items}, available, {id});
      while (one.payouts-- > 0) {
        const auto made = balance::next_payout_id(id, one);
        sums_.add_claim({made, payout_exists}, 1, {id, made});
      }
    }
  }

  // -- stock --------------------------------------------------------------------------------------

  void add_checkout(const checkout_id& id, const checkout::state& s) {
    using enum checkout::phase;
    if (s.phase != absent && s.phase != completed && s.phase != expired && s.phase != cancelled)
      sums_.add_term({id, holder_runs}, 1);
    for (const auto& line : s.purchase.lines) {
      sums_.involve(line.item.listing_id, id);
      if (s.purchase.offer) sums_.involve(line.item.listing_id, *s.purchase.offer);
    }
  }

  void add_offer(const offer_id& id, const offer::state& s) {
    using enum offer::phase;
    if (s.phase == accepting || s.phase == accepted || s.phase == checking_out)
      sums_.add_term({id, holder_runs}, 1);
  }

  void add_listing(const listing_id& id, const listing::state& s) {
    if (s.available() < 0)
      violate(invariant::stock_accounted, id, "more is sold and reserved than exists");
    std::int64_t reserved = 0;
    for (const auto& [holder, reservation] : s.holds) {
      reserved += reservation.quantity;
      sums_.add_claim({holder, holder_runs}, 1, {id, holder});
    }
    expect(invariant::stock_accounted, id, "the reserved quantity", s.held, reserved);
    sums_.add_claim({id, sold_quantity}, s.sold_here());
  }

  // -- ratings ------------------------------------------------------------------------------------

  void add_review(const review_id& id, const review::state& s) {
    const auto& person = s.details.subject.id;
    sums_.involve(person, id);
    // A person claims all valid numbers of stars, so a damaged number must count as one of them.
    const auto stars = std::clamp<std::int64_t>(s.details.rating, 1, stars_max);
    if (s.is_public()) sums_.add_term(review_key(person, s.details.subject_role, stars), 1);
  }

  void add_user(const user_id& id, const user::state& s) {
    if (s.phase != user::phase::active) return;
    for (const auto side : {trade_side::seller, trade_side::buyer}) {
      auto counts = side == trade_side::seller ? s.reviews.as_seller : s.reviews.as_buyer;
      for (std::int64_t stars = 1; stars <= stars_max; ++stars) counts.try_emplace(stars);
      for (const auto& [stars, count] : counts) sums_.add_claim(review_key(id, side, stars), count);
    }
  }

  // -- messages and events ------------------------------------------------------------------------

  void add_room(const room_id& id, const room::state& s) {
    sums_.add_claim({id, message_count}, as_signed(s.last_seq));
    sums_.add_claim({id, highest_seq}, as_signed(s.last_seq));
  }

  void add_event_log(const event_log_id& id, const event_log::state& s) {
    for (const auto& [partition, position] : s.positions)
      sums_.add_claim({id, feed_position, std::to_string(partition)}, as_signed(position));
  }

  verification out_;
  comparisons sums_;
  totals_checks overview_{sums_};
  invoice_checks invoices_{sums_};
  bool is_comparing_ = false;
  std::map<currency, std::map<account_kind, std::int64_t>> totals_;
};

}  // namespace

std::unique_ptr<checker> make_checker(std::size_t memory_bytes,
                                      const scratch_file_factory& create_file) {
  return std::make_unique<market_checker>(memory_bytes, create_file);
}

}  // namespace resalehub::verify
