// The workload "extras": a seller publishes more listings than are free, and buys the same extras
// again and again with cards that misbehave. Staff refund some, and banks charge some back. Checks
// that the market keeps money only for a benefit that is in place, that no benefit outlives its
// money, and that `verify` finds the books right.

#include "actors/accounts/quota_purchases.hpp"
#include "actors/catalog/listing/listing.hpp"
#include "actors/extras/allowance.hpp"
#include "actors/extras/extra.hpp"
#include "actors/money/payment.hpp"
#include "actors/sandbox/sandbox_payment.hpp"
#include "base/encoding/json.hpp"
#include "tests/simulation/workloads/client_workload.hpp"
#include "tests/simulation/workloads/workloads.hpp"
#include "tests/support/market_facts.hpp"

namespace resalehub::simulation {
namespace {

class extras_workload final : public client_workload {
 public:
  explicit extras_workload(simulated_cluster& cluster)
      : client_workload(cluster, {.name = "extras", .pause_ms = 400, .actions_max = 25}) {}

  void start() override {
    if (listings_.size() == 3) return client_workload::start();
    const listing::create thing{{{"A thing", "", "shop", listing::condition::good, cost_}, 1},
                                {seller_, true}};
    listings_.emplace_back(seller_.slot, derive_ulid(fresh_key()));
    send(
        step(listings_.back(), seller_, thing), [this](const client_response&) { start(); },
        setup_retries);
  }

  void check() override {
    // The second move of the clocks ends the second steps that the first has let begin.
    for (int move = 0; move < 2; ++move) {
      cluster_.run_for(10 * second_ns);
      advance_clocks(std::chrono::hours{3});
    }
    check_eventually("extras", 6 * delivery_limit_ns, [this] { return audit(); });
    for (const auto& one : outcomes_) ++cluster_.counts()["extras: " + one];
  }

 private:
  template <class What>
  request_envelope step(const entity_id& to, const entity_id& by, What what) {
    return command_of<std::variant<What>>(to, by, std::move(what), fresh_key());
  }

  request_envelope new_purchase() {
    static const std::vector<std::string> cards{
        "success",      "declined",      "second_step",       "capture_declined",
        "timeout",      "answers_twice", "webhooks_reversed", "webhooks_thrice",
        "late_success", "bank",          "bank_late",         "debit"};
    using enum extras::extra_kind;
    extras::benefit wanted{static_cast<extras::extra_kind>(random_.below(4)), seller_};
    if (wanted.kind != pass) wanted.listing_id = random_.one_of(listings_);
    if (wanted.kind == pass || wanted.kind == featured) wanted.days = 90;
    extra::buy command{{wanted, cost_}, "pm_sandbox_" + random_.one_of(cards)};
    command.limits = extra::decline_limits{.network = 1,
                                           .per_day = random_.below(2) == 0 ? 5 : 0,
                                           .debits_max = quota::newcomer_debits_max};
    if (random_.below(10) == 0) command = {{wanted, cost_}};  // the seller has no earnings
    return step(purchases_.emplace_back(seller_.slot, derive_ulid(fresh_key())), seller_, command);
  }

  request_envelope draw_request() {
    const auto choice = random_.below(10);
    if (choice < 2) return step(random_.one_of(listings_), seller_, listing::publish{});
    if (choice < 6 || purchases_.empty()) return new_purchase();
    if (choice == 6) return step(extra::payment_of(purchases_.back()), seller_, payment::confirm{});
    if (choice == 7) return step(extra::payment_of(purchases_.back()), seller_, payment::cancel{});
    const auto id = random_.one_of(purchases_);
    if (choice == 8) return step(id, staff_caller, extra::refund{});
    return step(charge_id{id.slot, id.unique}, operator_caller,
                sandbox_charge::set_chargeback{psp::chargeback_status::lost});
  }

  void act(std::uint32_t client) override {
    send(draw_request(), [this, client](const client_response&) { schedule_next(client); });
  }

  template <class State>
  static State state_in(const verify::market_facts& facts, const entity_id& id) {
    const auto found = facts.entities.find(id);
    return found == facts.entities.end() ? State{}
                                         : unpack_trusted<State>(found->second.audit.state);
  }

  std::set<std::optional<extra_id>> benefits_in(const verify::market_facts& facts) {
    std::set<std::optional<extra_id>> found;
    for (const auto& id : listings_) {
      const auto paid = state_in<listing::state>(facts, id).extras.value_or(listing::paid_extras{});
      found.insert({paid.featured_by, paid.used_fee});
      for (const auto& [category, fee] : paid.permits) found.insert(fee);
    }
    const auto allowed = state_in<allowance::state>(facts, allowance::derive_id(seller_));
    for (const auto& [category, one] : allowed.passes) found.insert(one.purchase);
    if (allowed.taken.size() > 1) report_violation("extras", "more than one listing was free");
    return found;
  }

  /// Returns a mismatch, or an empty text.
  std::string audit() {
    const auto reader = read_market_facts();
    const auto& facts = reader->facts();
    const auto found = verify::check_invariants(facts);
    for (const auto& list : {found.violations, found.in_flight})
      for (const auto& one : list)
        if (one.invariant != verify::invariant::events_delivered) return to_json(one);
    const auto benefits = benefits_in(facts);
    outcomes_.clear();
    for (const auto& id : purchases_) {
      const auto s = state_in<extra::state>(facts, id);
      if (s.phase == extra::phase::absent) continue;
      const bool is_granted = s.phase == extra::phase::granted;
      if (!is_granted && s.phase != extra::phase::failed && s.phase != extra::phase::revoked)
        return "it does not end: " + to_json(s);
      if (s.kept() != (is_granted ? cost_.amount : 0)) return "the money is wrong: " + to_json(s);
      if (s.benefit.kind != extras::extra_kind::bump && benefits.contains(id) != is_granted)
        return "the benefit is wrong: " + to_json(s);
      outcomes_.emplace_back(s.end_reason ? resalehub::name_of(*s.end_reason)
                                          : resalehub::name_of(s.phase));
    }
    return {};
  }

  const money cost_{500, euro};  ///< of every extra, as process.cpp sets it
  const user_id seller_{derive_slot("extras", "seller"), derive_ulid("extras", "seller")};
  std::vector<listing_id> listings_;
  std::vector<extra_id> purchases_;
  std::vector<std::string> outcomes_;
};

}  // namespace

std::unique_ptr<workload> make_extras_workload(simulated_cluster& cluster) {
  return std::make_unique<extras_workload>(cluster);
}

}  // namespace resalehub::simulation
