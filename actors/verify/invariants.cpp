#include "actors/verify/invariants.hpp"

#include <algorithm>
#include <set>

#include "actors/catalog/listing.hpp"
#include "actors/community/review.hpp"
#include "actors/community/room.hpp"
#include "actors/feed/event_log.hpp"
#include "actors/money/earning.hpp"
#include "actors/money/payment_books.hpp"
#include "actors/money/payout.hpp"
#include "actors/promotion/campaign.hpp"
#include "actors/trade/checkout.hpp"
#include "actors/trade/offer.hpp"
#include "actors/trade/order.hpp"

namespace resalehub::verify {

bool is_state_checked(kind_prefix kind) {
  static const std::set<kind_prefix> checked{
      listing_id::kind, offer_id::kind,   checkout_id::kind, order_id::kind, payment_id::kind,
      earning_id::kind, balance_id::kind, payout_id::kind,   room_id::kind,  event_log_id::kind,
      review_id::kind,  user_id::kind,    campaign_id::kind};
  return checked.contains(kind);
}

namespace {

using enum invariant;
using ledger::account_kind;
using entity_ids = std::vector<entity_id>;

/// The entities that a check is about.
struct subjects {
  entity_ids named;
  /// No entity that the check depends on was at work, so a mismatch is a violation.
  bool is_conclusive;
};

class checker {
 public:
  explicit checker(const market_facts& facts) : facts_(facts) {}

  verification run() {
    out_.entities_checked = facts_.entities.size();
    out_.transactions_checked = facts_.transactions.size();
    check_transactions();
    for (const auto& item : facts_.payout_items) {
      items_of_payout_[item.payout_id] += item.amount.amount;
      items_from_source_[item.source_id] += item.amount.amount;
    }
    // The sums of the first three kinds are compared with the later ones.
    check_all<checkout_id>(&checker::note_checkout);
    check_all<order_id>(&checker::check_order);
    check_all<earning_id>(&checker::check_earning);
    check_all<payment_id>(&checker::check_payment);
    check_all<payout_id>(&checker::check_payout);
    check_all<campaign_id>(&checker::check_campaign);
    check_all<listing_id>(&checker::check_listing);
    check_all<room_id>(&checker::check_room);
    check_all<review_id>(&checker::note_review);
    check_all<user_id>(&checker::check_rating);
    for (const auto& [seller, sales] : sales_of_seller_) check_balance(seller, sales);
    for (const auto& [id, one] : facts_.entities) check_storage(one.audit);
    check_fan_out();
    return std::move(out_);
  }

 private:
  struct seller_sales {
    entity_ids involved;
    std::map<currency, balance::amounts> booked;
  };
  struct listing_sales {
    entity_ids involved;
    std::int64_t ordered = 0;
    std::int64_t refunded = 0;
  };
  struct person_reviews {
    entity_ids involved;
    review_counts recount;
  };
  using account_sums = std::map<std::tuple<account_kind, entity_id, currency>, std::int64_t>;

  // -- facts and findings -------------------------------------------------------------------------

  /// Returns the initial state if the entity does not exist.
  template <class State>
  State state_of(const entity_id& id) const {
    State s{};
    if (const auto found = facts_.entities.find(id);
        found != facts_.entities.end() && !found->second.audit.state.empty())
      check(unpack(found->second.audit.state, s), "the state of an audited entity can be read");
    return s;
  }

  template <class Id, class State>
  void check_all(void (checker::*check_one)(const Id&, const State&)) {
    for (const auto& [id, one] : facts_.entities)
      if (Id::has_same_kind(id)) (this->*check_one)(Id{id}, state_of<State>(id));
  }

  /// For a check of what one entity stores in its own commits.
  subjects within(const entity_id& id) const { return {{id}, !facts_.entities.at(id).has_changed}; }

  /// For a check that holds only when no delivery between these entities is in progress.
  subjects between(entity_ids named, const entity_ids& involved = {}) const {
    const auto is_at_work = [&](const entity_id& id) {
      const auto found = facts_.entities.find(id);
      return found != facts_.entities.end() &&
             (found->second.has_changed || found->second.audit.is_busy);
    };
    const bool is_conclusive = std::none_of(named.begin(), named.end(), is_at_work) &&
                               std::none_of(involved.begin(), involved.end(), is_at_work);
    std::erase(named, entity_id{});
    return {std::move(named), is_conclusive};
  }

  void report(invariant which, const subjects& about, std::string detail) {
    auto& list = about.is_conclusive ? out_.violations : out_.in_flight;
    if (list.size() < reported_mismatches_max)
      list.push_back({.invariant = which, .entities = about.named, .detail = std::move(detail)});
  }

  template <class Number>
  void expect(invariant which, const subjects& about, std::string_view what, Number found,
              std::type_identity_t<Number> expected) {
    if (found == expected) return;
    report(
        which, about,
        std::string{what} + " is " + std::to_string(found) + ", not " + std::to_string(expected));
  }

  // -- money --------------------------------------------------------------------------------------

  void check_transactions() {
    std::map<currency, std::map<account_kind, std::int64_t>> totals;
    for (const auto& one : facts_.transactions) {
      std::int64_t sum = 0;
      for (const auto& entry : one.entries) {
        sum += entry.amount;
        totals[one.currency][entry.account] += entry.amount;
        by_owner_[{entry.account, entry.owner, one.currency}] += entry.amount;
        by_source_[{entry.account, one.source, one.currency}] += entry.amount;
        if (entry.account == account_kind::seller)
          sales_of_seller_[user_id{entry.owner}].booked.try_emplace(one.currency);
      }
      const subjects source{{one.source}, true};
      expect(ledger_balanced, source, "the sum of a transaction", sum, 0);
      if (!facts_.entities.contains(one.source))
        report(money_accounted, source, "the source of a transaction does not exist");
    }
    for (auto& [unit, sums] : totals)
      out_.ledger.push_back({.currency = unit,
                             .provider = -sums[account_kind::provider],
                             .payments = sums[account_kind::payment],
                             .sellers = sums[account_kind::seller],
                             .payouts = sums[account_kind::payout],
                             .commission = sums[account_kind::commission]});
  }

  void check_order(const order_id& id, const order::state& s) {
    const auto sale = order::sale_of(s);
    const auto shares = ledger::shares_of(sale);
    const auto unit = sale.paid.currency;
    expect(money_accounted, within(id), "the posted earning",
           by_source_[{account_kind::seller, id, unit}], shares.earning);
    expect(money_accounted, within(id), "the posted commission",
           by_source_[{account_kind::commission, id, unit}],
           shares.commission - shares.marketplace_discount);

    const auto earned = earning::derive_id(sale.seller, id);
    const auto booked = state_of<earning::state>(earned).booked;
    expect(money_accounted, between({id, earned}), "the booked earning",
           booked.pending + booked.frozen + booked.available, shares.earning);
    sales_of_seller_[sale.seller].involved.push_back(id);

    std::int64_t captured = 0;
    const auto paid = state_of<payment::state>(sale.payment);
    for (const auto& share : paid.details.shares)
      if (share.order == id && paid.phase == payment::phase::captured) captured += share.amount;
    expect(orders_paid, between({id, sale.payment}), "the captured share", captured,
           sale.paid.amount);

    for (const auto& line : s.details.lines) {
      auto& sales = sales_of_listing_[line.item.listing_id];
      sales.involved.push_back(id);
      sales.ordered += line.item.quantity;
      if (s.refunded_items.contains(line.number))
        sales.refunded += s.refunded_items.at(line.number);
    }
  }

  void check_payment(const payment_id& id, const payment::state& s) {
    const auto totals = payment::totals_of(s);
    const auto unit = s.details.amount.currency;
    expect(money_accounted, within(id), "the posted money at the provider",
           -by_source_[{account_kind::provider, id, unit}],
           totals.captured - totals.refunded - totals.charged_back);
    if (totals.captured == 0) return;
    if (s.phase != payment::phase::captured) {
      std::int64_t kept = 0;
      for (const auto& one : payment::positions_of(s))
        kept += one.kept() - one.submitted - one.waiting;
      if (kept > 0) report(orders_paid, within(id), "money without an order has no refund");
      return;
    }
    entity_ids named{id, s.checkout};
    for (const auto& share : s.details.shares) {
      const auto ordered = share.order.value_or(order_id{});
      named.push_back(ordered);
      const auto placed = state_of<order::state>(ordered);
      if (placed.details.payment != id || placed.checkout != s.checkout)
        report(orders_paid, between({id, s.checkout, ordered}), "a captured share has no order");
    }
    expect(money_accounted, between(named), "the money that belongs to no order",
           by_owner_[{account_kind::payment, id, unit}], 0);
  }

  void check_earning(const earning_id& id, const earning::state& s) {
    auto& sales = sales_of_seller_[s.latest.seller];
    sales.involved.push_back(id);
    sales.booked[s.latest.amount.currency].pending += s.booked.pending;
    sales.booked[s.latest.amount.currency].frozen += s.booked.frozen;
    expect(earnings_claimed_once, between({id}), "the earning's sum in all payouts",
           items_from_source_[s.order], s.booked.available);
  }

  void check_payout(const payout_id& id, const payout::state& s) {
    const auto [amount, unit] = s.details.amount;
    const auto paid = s.phase == payout::phase::paid ? amount : 0;
    const auto carried = s.carried_to ? amount : 0;
    expect(earnings_claimed_once, within(id), "the sum of the items", items_of_payout_[id], amount);
    expect(earnings_claimed_once, between({id}), "the amount in later payouts",
           items_from_source_[id], carried);
    expect(money_accounted, between({id}), "the money on its way to the bank",
           by_owner_[{account_kind::payout, id, unit}], amount - paid - carried);
  }

  void check_campaign(const campaign_id& id, const campaign::state& s) {
    const auto [spent, unit] = s.totals.spent;
    if (spent > s.settings.budget.value.amount)
      report(money_accounted, {{id}, true}, "more than the budget is spent");
    expect(money_accounted, within(id), "the posted cost of the clicks",
           -by_source_[{account_kind::seller, id, unit}], spent);
    sales_of_seller_[s.seller].involved.push_back(id);
  }

  void check_balance(const user_id& seller, seller_sales sales) {
    const auto id = balance::derive_id(seller);
    std::map<currency, balance::amounts> held;
    for (auto one : state_of<balance::state>(id).currencies) {
      held[one.currency] = one.sums;
      sales.booked.try_emplace(one.currency);
      expect(earnings_claimed_once, within(id), "the sum of the unclaimed items",
             items_of_payout_[balance::next_payout_id(id, one)], one.sums.available);
      while (one.payouts-- > 0)
        if (const auto made = balance::next_payout_id(id, one); !facts_.entities.contains(made))
          report(money_accounted, between({id, made}), "a claim has no payout");
    }
    const auto about = between({id}, sales.involved);
    for (const auto& [unit, booked] : sales.booked) {
      const auto& sums = held[unit];
      expect(money_accounted, about, "the pending amount", sums.pending, booked.pending);
      expect(money_accounted, about, "the frozen amount", sums.frozen, booked.frozen);
      expect(money_accounted, about, "the balance in " + unit.text(),
             sums.pending + sums.frozen + sums.available,
             by_owner_[{account_kind::seller, seller, unit}]);
    }
  }

  // -- stock --------------------------------------------------------------------------------------

  void note_checkout(const checkout_id& id, const checkout::state& s) {
    for (const auto& line : s.purchase.lines) {
      auto& involved = sales_of_listing_[line.item.listing_id].involved;
      involved.push_back(id);
      if (s.purchase.offer) involved.push_back(*s.purchase.offer);
    }
  }

  bool may_reserve(const entity_id& holder) {
    if (offer_id::has_same_kind(holder)) {
      using enum offer::phase;
      const auto at = state_of<offer::state>(holder).phase;
      return at == accepting || at == accepted || at == checking_out;
    }
    using enum checkout::phase;
    const auto at = state_of<checkout::state>(holder).phase;
    return at != absent && at != completed && at != expired && at != cancelled;
  }

  void check_listing(const listing_id& id, const listing::state& s) {
    const subjects own{{id}, true};
    if (s.available() < 0) report(stock_accounted, own, "more is sold and reserved than exists");
    std::int64_t reserved = 0;
    for (const auto& [holder, reservation] : s.holds) {
      reserved += reservation.quantity;
      if (!may_reserve(holder))
        report(stock_accounted, between({id, holder}),
               "a reservation has no running checkout or offer");
    }
    expect(stock_accounted, own, "the reserved quantity", s.held, reserved);
    // A seller may or may not restock a refunded item.
    const auto& sales = sales_of_listing_[id];
    expect(stock_accounted, between({id}, sales.involved), "the sold quantity", s.sold,
           std::max(std::min(s.sold, sales.ordered), sales.ordered - sales.refunded));
  }

  // -- ratings ------------------------------------------------------------------------------------

  void note_review(const review_id& id, const review::state& s) {
    auto& reviews = reviews_of_person_[s.details.subject.id];
    reviews.involved.push_back(id);
    if (s.is_public())
      reviews.recount.add({.side = s.details.subject_role, .stars = s.details.rating, .change = 1});
  }

  void check_rating(const user_id& id, const user::state& s) {
    const auto& reviews = reviews_of_person_[id];
    if (s.phase == user::phase::active && s.reviews != reviews.recount)
      report(ratings_counted, between({id}, reviews.involved),
             "the rating differs from a recount of the public reviews");
  }

  // -- rows, timers, events -----------------------------------------------------------------------

  void check_room(const room_id& id, const room::state& s) {
    const auto stored = facts_.messages.contains(id) ? facts_.messages.at(id) : message_facts{};
    expect(messages_dense, within(id), "the number of messages", stored.count, s.last_seq);
    expect(messages_dense, within(id), "the highest seq", stored.last_seq, s.last_seq);
  }

  void check_storage(const audited_entity& audit) {
    for (const auto& name : audit.stale_projections)
      report(projections_current, within(audit.id), name + " does not follow from the events");
    for (const auto& name : audit.overdue_timers)
      report(timers_punctual, within(audit.id), "the timer " + name + " is overdue");
  }

  void check_fan_out() {
    for (const auto& [route, feed] : facts_.feeds) {
      const auto log = event_log_of(route.first);
      const auto received = state_of<event_log::state>(log).positions[route.second];
      if (received < feed.last)
        report(events_delivered, {{log, route.first}, received < feed.last_due},
               "events of partition " + std::to_string(route.second) + " have not arrived");
    }
  }

  const market_facts& facts_;
  verification out_;
  account_sums by_owner_;   ///< the ledger accounts
  account_sums by_source_;  ///< what each entity has posted to each kind of ledger account
  std::map<entity_id, std::int64_t> items_of_payout_;
  std::map<entity_id, std::int64_t> items_from_source_;
  std::map<user_id, seller_sales> sales_of_seller_;
  std::map<listing_id, listing_sales> sales_of_listing_;
  std::map<user_id, person_reviews> reviews_of_person_;
};

}  // namespace

verification check_invariants(const market_facts& facts) { return checker{facts}.run(); }

}  // namespace resalehub::verify
