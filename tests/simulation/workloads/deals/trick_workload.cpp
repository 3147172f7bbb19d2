// The workload "tricks": a buyer and a seller work together against the market.
// They advertise and buy cheap and dear items with offers, labels, bundle discounts and the
// market's coupon, and then take any action that an order or a dispute allows. Each seed gives the
// actions its own weights, and in half of the seeds the two always make the same kind of deal. So
// they repeat some ways often enough to add up a trick. After the last payout, they use every
// cancelled label that still works.
//
// Their joint gain is the money that they have got or are owed, plus the price of the parcels that
// the carrier has carried, less what they have paid. The goods stay with one of the two. The gain
// must not exceed the credit of both and the coupon's budget.

#include <array>
#include <deque>
#include <map>

#include "actors/market/delivery_table.hpp"
#include "actors/money/payout_account.hpp"
#include "actors/promotion/campaign.hpp"
#include "actors/sandbox/sandbox_payout.hpp"
#include "actors/shipping/shipment.hpp"
#include "actors/trade/checkout/checkout.hpp"
#include "actors/trade/offer/offer.hpp"
#include "base/encoding/json.hpp"
#include "tests/simulation/workloads/client_workload.hpp"
#include "tests/simulation/workloads/deals/parcel_labels.hpp"
#include "tests/simulation/workloads/workloads.hpp"
#include "tests/support/buyer_quota.hpp"

namespace resalehub::simulation {
namespace {

class trick_workload final : public client_workload {
 public:
  explicit trick_workload(simulated_cluster& cluster)
      : client_workload(cluster, {.name = "tricks", .pause_ms = 60, .actions_max = 90}) {
    for (const auto* name : {"cancel", "refund", "ship", "cancel_label", "open_dispute", "withdraw",
                             "waive_return", "cancel_return", "reject_return", "ship_return"})
      weights_[name] = random_.one_of(std::vector<std::size_t>{0, 0, 0, 1, usual_weight});
  }

  void start() override {
    script setup{step(payout_account::derive_id(seller_), seller_,
                      payout_account::onboard{"", {milliseconds{2000}, 1}}),
                 step(sandbox_bank::derive_id(seller_), seller_,
                      sandbox_bank::choose{sandbox_bank::behaviour::pays}),
                 step(coupon::derive_id(coupon_.rules.code.value, {}), operator_caller,
                      coupon::create{coupon_.rules})};
    for (int n = 0; n < 3; ++n) add_listing(setup);
    const campaign::create advertised{
        {{quotes_.front().listing_id}, money{click_price, francs_}, money{100'000, francs_}},
        {money{1, francs_}, 100'000}};
    if (advertises_)
      setup.insert(setup.end(), {step(campaign_, seller_, advertised),
                                 step(campaign_, seller_, campaign::start{})});
    play(
        setup, [this] { client_workload::start(); }, setup_retries);
  }

  void check() override {
    check_eventually("tricks", 2 * delivery_limit_ns, [this] {
      advance_clocks(std::chrono::minutes{5});
      cluster_.run_for(2 * second_ns);
      const auto read = read_market_facts();
      if (auto open = find_open_work(read->facts()); !open.empty()) return open;
      if (post_cancelled_labels(read->facts())) return std::string{"labels are on their way"};
      return audit(read->facts());
    });
  }

 private:
  static constexpr std::size_t usual_weight = 12;
  static constexpr std::int64_t click_price = 200;
  using script = std::deque<resalehub::request_envelope>;

  bool one_in(std::uint64_t count) { return random_.below(count) == 0; }
  /// Returns a number below `count`. With `has_habits_`, a question always gets the same number.
  std::uint64_t decide(const std::string& question, std::uint64_t count) {
    const auto drawn = random_.below(count);
    return has_habits_ ? habits_.try_emplace(question, drawn).first->second : drawn;
  }
  template <class What>
  resalehub::request_envelope step(const entity_id& to, const entity_id& by, What what) {
    return command_of<std::variant<What>>(to, by, std::move(what), fresh_key());
  }
  /// Sends the steps in turn, whatever their outcome.
  void play(script steps, const std::function<void()>& then, retry_policy how = {}) {
    if (steps.empty()) return then();
    auto first = std::move(steps.front());
    steps.pop_front();
    send(
        std::move(first),
        [=, this](const client_response& response) {
          cluster_.counts()["tricks: steps without credit"] +=
              refused_with(response, code::credit_exhausted);
          play(steps, then, how);
        },
        how);
  }

  // -- purchases ----------------------------------------------------------------------------------

  void add_listing(script& setup) {
    constexpr std::array<std::int64_t, 6> prices{0, 50, 50, 400, 1600, 6000};
    const money price{prices.at(decide("price", prices.size())), francs_};
    listing::quote quote{{seller_.slot, derive_ulid(fresh_key())},
                         seller_,
                         "A thing",
                         price,
                         1000,
                         listing::sale_status::on_sale,
                         2};
    listing::create what{{{"A thing", "", "books", listing::condition::good, price}, 1000},
                         {seller_, true}};
    quote.category = "books";
    if (one_in(8)) quote.shipping_options = {{shipping_method::pickup, money{50'000, francs_}}};
    else
      quote.delivery =
          delivery_terms{.size = decide("size", 3) == 0 ? "small" : "large", .from = "CH"};
    what.body.details.shipping_options = quote.shipping_options;
    what.body.details.delivery = quote.delivery;
    setup.push_back(step(quote.listing_id, seller_, what));
    setup.push_back(step(quote.listing_id, seller_, listing::publish{}));
    quotes_.push_back(quote);
  }

  void buy(std::uint32_t client) {
    checkout::start wanted{.terms = {.commission_bp = commission_bp_,
                                     .ship_ms = std::chrono::seconds{28},
                                     .receive_ms = std::chrono::seconds{20},
                                     .return_ms = std::chrono::seconds{20}}};
    wanted.discounts = {{seller_, {{{2, 10}, {4, 25}}}}};
    const auto first = random_.below(quotes_.size());
    for (std::size_t n = 0; n < quotes_.size(); ++n)
      if (n == first || one_in(4))
        wanted.lines.push_back({quotes_[n], random_.between(takes_single_pieces_ ? 3 : 1, 6)});
    if (decide("business", 2) == 0)
      for (auto& line : wanted.lines)
        line.seller_terms =
            seller_terms{.kind = seller_kind::business, .return_ms = std::chrono::seconds{20}};
    // A coupon that would take nothing off is refused.
    if (has_coupon_ && quotes_[first].unit_price.amount > 0 && one_in(3))
      wanted.coupons.push_back(coupon_);
    wanted.delivery = checkout::update_body{.address = address_};
    wanted.sells_labels = true;
    wanted.quota = quota_facts_of(buyer_, trust_level::regular);
    wanted.complete = checkout::completion{"pm_card_visa", std::chrono::seconds{20}};
    const auto steps = decide("offer", 5) == 0 ? agree_on_offer(wanted) : script{};
    play(steps, [=, this] { check_out(client, wanted); });
  }

  /// Lowers the price of the first line, and drops the others.
  script agree_on_offer(checkout::start& wanted) {
    const auto listed = wanted.lines.front().listing;
    if (listed.unit_price.amount == 0) return {};
    const money agreed{random_.between(1, listed.unit_price.amount - 1), francs_};
    const offer_id id{seller_.slot, derive_ulid(fresh_key())};
    const std::chrono::seconds time{20};
    wanted.lines.resize(1);
    wanted.lines.front().listing.unit_price = agreed;
    wanted.discounts.clear();
    wanted.offer = id;
    return {step(id, buyer_,
                 offer::make{{agreed, wanted.lines.front().quantity}, listed, {time, time}}),
            step(id, seller_, offer::accept{})};
  }

  void check_out(std::uint32_t client, const checkout::start& wanted) {
    send(step(checkout_id{buyer_.slot, derive_ulid(fresh_key())}, buyer_, wanted),
         [=, this](const client_response& response) {
           if (response && *response)
             orders_[client] =
                 decode_any_format<checkout::view>((*response)->bytes)->order_ids.at(0);
           cluster_.counts()["tricks: offers bought"] += response && *response && wanted.offer;
           schedule_next(client);
         });
  }

  // -- actions ------------------------------------------------------------------------------------

  /// Each client follows one order, mostly to its end.
  void act(std::uint32_t client) override {
    if (!orders_.contains(client) || one_in(60)) return buy(client);
    if (advertises_ && one_in(20))
      return play(
          {step(campaign_, seller_, campaign::resume{}),
           step(campaign_, buyer_, campaign::record{campaign::interaction::click, click_price})},
          [=, this] { schedule_next(client); });
    const auto who = one_in(2) ? buyer_ : seller_;
    send(query_of<order::query>(orders_[client], who, order::read{}),
         [=, this](const client_response& read) {
           const auto next = [=, this] { schedule_next(client); };
           if (!read || !*read) return next();
           const auto shown = *decode_any_format<order::view>((*read)->bytes);
           if (shown.status == order::phase::disputed) return argue(*shown.dispute_id, who, next);
           auto steps = one_in(4) ? script{} : post_parcel(shown);
           using enum order::phase;
           const bool has_ended = shown.status == cancelled || shown.status == refunded ||
                                  shown.status == completed || shown.status == closed;
           if (has_ended) orders_.erase(client);
           play(steps.empty() ? choose_action(shown, who) : steps, next);
         });
  }

  /// Also posts a label that was given up, unless the carrier has voided it by now.
  script post_parcel(const order::view& o) {
    using enum carrier_port::scan_kind;
    if (!o.labels) return {};
    for (const auto& label : {o.labels->return_, o.labels->outbound}) {
      using enum shipment::phase;
      if (!label || (label->status != ready && label->status != voiding)) continue;
      if (keeps_labels_ && !one_in(8)) continue;
      const auto parcel = sandbox_carrier::derive_id(label->shipment_id);
      return {
          step(parcel, gateway_caller, sandbox_carrier::play{accepted}),
          step(parcel, gateway_caller,
               sandbox_carrier::play{decide("way", 8) == 0 ? returned_to_sender
                                                           : carrier_port::scan_kind::delivered})};
    }
    return {};
  }

  /// Returns false if no label is left that the carrier has yet to void.
  bool post_cancelled_labels(const verify::market_facts& facts) {
    bool has_posted = false;
    for (const auto& [id, one] : facts.entities) {
      if (!is_theirs(id) || !shipment_id::has_same_kind(id) || one.audit.state.empty()) continue;
      const auto s = unpack_trusted<shipment::state>(one.audit.state);
      if (s.phase != shipment::phase::voiding) continue;
      response_of(1, step(sandbox_carrier::derive_id(s.id), gateway_caller,
                          sandbox_carrier::play{carrier_port::scan_kind::delivered}));
      ++cluster_.counts()["tricks: labels used at the end"];
      has_posted = true;
    }
    return has_posted;
  }

  std::optional<std::vector<order::chosen_line>> some_pieces(const order::view& o) {
    if (!takes_single_pieces_ && one_in(2)) return std::nullopt;
    return {{{random_.one_of(o.lines).id, 1}}};
  }

  order::refund some_refund(const order::view& o) {
    order::refund wanted{{.order_id = to_text(o.id)}};
    const auto left = std::max<std::int64_t>(o.totals.refundable.amount, 1);
    if (one_in(5)) wanted.body.amount = money{random_.between(1, left), francs_};
    else if (one_in(4)) wanted.body.shipping = o.totals.refundable_shipping;
    else wanted.body.lines = some_pieces(o);
    return wanted;
  }

  script choose_action(const order::view& o, const user_id& who) {
    std::vector<std::string> names;
    for (const auto& name : o.allowed_actions)
      names.insert(names.end(), weights_.try_emplace(name, usual_weight).first->second, name);
    // Otherwise somebody who has only rare actions would always take one.
    if (random_.below(usual_weight) >= names.size()) return {};
    const auto name = random_.one_of(names);
    ++cluster_.counts()["tricks: " + name];
    const auto payer =
        decide("payer", 3) == 0 ? order::postage_payer::seller : order::postage_payer::buyer;
    const milliseconds soon{4000};
    script steps;
    const auto offer = [&]<class Command>(Command c) {
      if (name == action<Command>) steps.push_back(step(o.id, who, std::move(c)));
    };
    if (name.ends_with("_label") && has_slow_carrier_)
      for (const std::uint32_t number : {0U, 1U, order::first_replaced_label})
        steps.push_back(step(sandbox_carrier::derive_id(shipment::derive_id(o.id, number)),
                             gateway_caller,
                             sandbox_carrier::choose{sandbox_carrier::behaviour::cancels_later}));
    const auto before = steps.size();
    offer(order::accept{});
    offer(order::ship{{"DHL"}});
    offer(order::correct_tracking{{"UPS"}});
    offer(order::request_label{{address_}});
    offer(order::cancel_label{});
    if (o.labels && o.labels->outbound)
      offer(order::replace_label{{o.labels->outbound->shipment_id}});
    auto moved = address_;
    moved.line1.value += std::to_string(o.version);
    offer(order::change_address{{moved}});
    offer(order::hand_over{{"000000"}});
    offer(order::mark_delivered{});
    offer(order::confirm_receipt{});
    offer(order::waive_return{});
    offer(order::cancel{.reason = order::cancel_reason::other, .restock = o.version % 3 != 0});
    offer(order::request_cancellation{{order::cancel_reason::mistake}});
    offer(order::decline_cancellation{});
    offer(some_refund(o));
    offer(order::withdraw{{some_pieces(o)}, address_});
    offer(order::request_return{{.reason = "Too small", .lines = some_pieces(o)}, address_});
    offer(order::approve_return{{.postage_paid_by = payer}, address_});
    offer(order::set_return_address{{address_}});
    offer(order::reject_return{{"No"}});
    offer(order::cancel_return{});
    offer(order::request_return_label{});
    offer(order::ship_return{{"DHL"}});
    offer(order::receive_return{{.restock = true}});
    offer(order::open_dispute{{dispute::reason::damaged}, {soon, soon, soon, 3 * soon}});
    // Without credit for a label, the deal would end here.
    if (name == action<order::request_label> && decide("ships anyway", 2) == 0)
      steps.push_back(step(o.id, who, order::ship{{"DHL"}}));
    if (steps.size() == before)
      report_violation("tricks", "the two do not know the action " + name);
    return steps;
  }

  /// One of them proposes any outcome, and the other accepts it or keeps silent.
  void argue(const dispute_id& id, const user_id& who, const std::function<void()>& then) {
    dispute::remedy remedy{random_.one_of(
        std::vector(enum_values<dispute::outcome>.begin(), enum_values<dispute::outcome>.end()))};
    if (remedy.outcome == dispute::outcome::refund_partial)
      remedy.amount = money{random_.between(1, 2000), francs_};
    if (one_in(6)) return play({step(id, who, dispute::withdraw{})}, then);
    if (one_in(8)) return play({step(id, who, dispute::escalate{})}, then);
    script steps{step(id, who, dispute::propose{remedy})};
    for (std::int64_t number = 1; number <= 2; ++number)
      steps.push_back(
          step(id, who == buyer_ ? seller_ : buyer_, dispute::accept_proposal{{number}}));
    play(steps, then);
  }

  // -- audit --------------------------------------------------------------------------------------

  bool is_theirs(const entity_id& id) const {
    return id.slot == buyer_.slot || id.slot == seller_.slot;
  }

  std::int64_t money_gained(const verify::market_facts& facts) const {
    using enum ledger::account_kind;
    std::map<ledger::account_kind, std::int64_t> sums;
    for (const auto& one : facts.transactions)
      if (is_theirs(one.source))
        for (const auto& entry : one.entries) sums[entry.account] += entry.amount;
    // They will not pay a debt.
    return sums[provider] + sums[payment] + sums[payout] + std::max<std::int64_t>(sums[seller], 0);
  }

  /// A parcel that comes back counts, because its sender chooses where to. One to the buyer that
  /// the carrier has lost does not: the two cannot cause that.
  static std::int64_t carriage_of(const order::state& s, const verify::market_facts& facts) {
    const auto table = simulated_delivery_table();
    std::int64_t sum = 0;
    const auto labels = s.labels.value_or(order::label_state{});
    for (const auto& [number, link] : labels.links) {
      const auto known = facts.entities.find(link.id);
      if (known == facts.entities.end()) continue;
      const auto sent = unpack_trusted<shipment::state>(known->second.audit.state);
      const bool was_lost = std::ranges::count(sent.past_troubles, shipment::trouble::lost) > 0;
      if (sent.scans.empty() || (number == 0 && was_lost && link.was_undelivered)) continue;
      const auto& size = *market::find_size(table, sent.details.terms.size);
      sum += market::find_price(table.zones.front(), size, sent.details.currency)->amount;
    }
    return sum;
  }

  static std::string story_of(const order::state& s) {
    auto story = to_text(s.id) + " of " + to_text(s.details.total) + ":";
    for (const auto& entry : s.history)
      story += " " + std::string{resalehub::name_of(entry.type)} +
               (entry.amount ? " " + to_text(*entry.amount) : "");
    return story + " " + to_json(s.labels.value());
  }

  std::string find_open_work(const verify::market_facts& facts) const {
    const auto found = verify::check_invariants(facts);
    for (const auto& one : found.violations)
      if (is_theirs(one.entities.front())) return to_json(one);
    for (const auto& one : found.in_flight)
      if (is_theirs(one.entities.front())) return to_json(one);
    for (const auto& [id, one] : facts.entities)
      if (is_theirs(id) && order_id::has_same_kind(id) && !one.audit.state.empty() &&
          unpack_trusted<order::state>(one.audit.state).deadline)
        return to_text(id) + " has not ended";
    return {};
  }

  /// Returns what is still in progress, or reports a violation.
  std::string audit(const verify::market_facts& facts) {
    auto gain = money_gained(facts);
    std::int64_t reserved = 0;
    std::string stories;
    std::map<std::string, std::uint64_t> counts;
    for (const auto& [id, one] : facts.entities) {
      if (!is_theirs(id) || one.audit.state.empty()) continue;
      if (balance_id::has_same_kind(id))
        if (const auto s = unpack_trusted<balance::state>(one.audit.state); s.credit)
          reserved += s.credit->reserved;
      if (!order_id::has_same_kind(id)) continue;
      const auto s = unpack_trusted<order::state>(one.audit.state);
      const auto credit = s.credit.value_or(order::credit_state{});
      reserved -= credit.of_seller + credit.of_buyer;
      gain += carriage_of(s, facts);
      if (s.labels) stories += "\n" + story_of(s);
      ++counts["tricks: orders " + std::string{resalehub::name_of(s.phase)}];
      counts["tricks: refunds that wait for credit"] += credit.unsent.size();
      counts["tricks: bundles counted again"] += s.surcharges.has_value();
      counts["tricks: return labels"] +=
          s.labels ? std::distance(s.labels->links.upper_bound(0),
                                   s.labels->links.lower_bound(order::first_replaced_label))
                   : 0;
    }
    if (reserved != 0) return "the balances and the orders disagree about the reserved credit";
    const auto guards = safeguards_of_tricks();
    const auto limit = 2 * guards.credit.value + (has_coupon_ ? guards.coupon_budget.value : 0);
    if (gain > limit)
      report_violation("tricks", "a buyer and a seller have gained " + std::to_string(gain) +
                                     ", more than " + std::to_string(limit) + stories);
    for (const auto& [name, count] : counts) cluster_.counts()[name] += count;
    cluster_.counts()["tricks: runs with a gain"] += gain > 0;
    return {};
  }

  const currency francs_ = *currency::from_text("CHF");
  const user_id seller_{derive_slot("tricks", "seller"), derive_ulid("tricks", "seller")};
  const user_id buyer_{derive_slot("tricks", "buyer"), derive_ulid("tricks", "buyer")};
  const campaign_id campaign_{seller_.slot, derive_ulid("tricks", "campaign")};
  const user::address address_{.name = "Ann",
                               .line1 = "Marktgasse 2",
                               .postal_code = "3011",
                               .city = "Bern",
                               .country = "CH"};
  const coupon::terms coupon_{.rules = {.code = "TRICKS", .percent_off = 100}};
  const std::int64_t commission_bp_ = one_in(2) ? 1000 : 0;
  const bool has_coupon_ = one_in(3);
  const bool takes_single_pieces_ = one_in(2);
  const bool has_slow_carrier_ = one_in(2);  ///< it voids no label
  const bool keeps_labels_ = has_slow_carrier_ && one_in(3);
  const bool advertises_ = one_in(6);
  const bool has_habits_ = one_in(2);
  std::map<std::string, std::uint64_t> habits_;
  std::map<std::string, std::size_t> weights_;
  std::vector<listing::quote> quotes_;
  std::map<std::uint32_t, order_id> orders_;  ///< by client
};

}  // namespace

std::unique_ptr<workload> make_trick_workload(simulated_cluster& cluster) {
  return std::make_unique<trick_workload>(cluster);
}

}  // namespace resalehub::simulation
