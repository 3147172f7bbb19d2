// The workload "seller_report": sellers pass the threshold of the yearly report in two currencies,
// and fall below it by cancellations and refunds. Meanwhile the owner turns the duty on and off,
// which each node learns at its own time, and one seller gives the tax data. In the end `verify`
// must be content, the report must have exactly the sellers of a recount from the ledger, and after
// 60 days exactly those of them without data must be held. The VAT records are turned on and off
// with the report, and exactly the orders that say so must have one.

#include <deque>

#include "actors/accounting/seller_report.hpp"
#include "actors/accounting/tax_record.hpp"
#include "actors/entity/row_key.hpp"
#include "actors/entity/vat_record_index.hpp"
#include "actors/market/market.hpp"
#include "actors/trade/checkout/checkout.hpp"
#include "actors/trade/order/order.hpp"
#include "base/encoding/json.hpp"
#include "tests/simulation/workloads/client_workload.hpp"
#include "tests/simulation/workloads/workloads.hpp"
#include "tests/support/buyer_quota.hpp"
#include "tests/support/market_facts.hpp"

namespace resalehub::simulation {
namespace {

class seller_report_workload final : public client_workload {
 public:
  explicit seller_report_workload(simulated_cluster& cluster)
      : client_workload(cluster, {.name = "seller_report", .pause_ms = 700, .actions_max = 4}) {}

  void start() override {
    script setup;
    for (const auto& seller : sellers_)
      for (const auto& unit : {euro_, zloty_}) {
        const money price{random_.between(40'000, 120'000) * (unit == euro_ ? 1 : zloty_per_euro),
                          unit};
        const listing_id id{seller.slot, derive_ulid(fresh_key())};
        quotes_.push_back({id, seller, "A piano", price, 1000, listing::sale_status::on_sale, 2});
        setup.push_back(
            step(id, seller,
                 listing::create{{{"A piano", "", "shop", listing::condition::good, price}, 1000},
                                 {seller, true}}));
        setup.push_back(step(id, seller, listing::publish{}));
      }
    play(
        std::move(setup), [this] { client_workload::start(); }, setup_retries);
    change_duty_repeatedly();
  }

  void check() override {
    duty_.on = true;
    for (machine_number number = 1; number <= cluster_.machines(); ++number) install_duty(number);
    response_of(1, announcement());
    const auto pass_one_step = [this] {
      advance_clocks(tax_record::step_interval);
      cluster_.run_for(second_ns);
    };
    // An audit reads everything, so the first one waits until the holds can have started.
    cluster_.run_for(second_ns);
    for (auto left = tax_record::reminders_needed; left > 0; --left) pass_one_step();
    check_eventually("seller_report", 6 * delivery_limit_ns, [&] {
      pass_one_step();
      return audit();
    });
  }

 private:
  using script = std::deque<resalehub::request_envelope>;
  static constexpr std::int64_t zloty_per_euro = 4;

  static user_id person_named(std::string_view name) {
    return {derive_slot("seller_report", name), derive_ulid("seller_report", name)};
  }
  template <class What>
  resalehub::request_envelope step(const entity_id& to, const entity_id& by, What what) {
    return command_of<std::variant<What>>(to, by, std::move(what), fresh_key());
  }
  /// Sends the steps in turn, whatever their outcome.
  void play(script steps, std::function<void()> then, retry_policy how = {}) {
    if (steps.empty() || stopped()) return then();
    auto first = std::move(steps.front());
    steps.pop_front();
    send(
        std::move(first), [=, this](const client_response&) { play(steps, then, how); }, how);
  }

  // -- the owner ----------------------------------------------------------------------------------

  resalehub::request_envelope announcement() {
    return step(report_, market::derive_id({}), seller_report::set_duty{++revision_, duty_});
  }

  void install_duty(machine_number number) {
    const auto& node = cluster_.at(number).running;
    if (!node) return;
    const auto current = node->settings().current();
    if (current->duties().seller_report == duty_) return;
    auto document = current->document();
    document.duties = current->duties();
    document.duties->seller_report = duty_;
    document.duties->vat_records = market::vat_record_duty{.on = duty_.on};
    node->settings().install(std::move(document), current->revision() + 1);
  }

  void change_duty_repeatedly() {
    cluster_.time().after(random_.exponential(4000) * millisecond_ns, [this] {
      if (stopped()) return;
      duty_.on = random_.below(4) != 0;
      play({announcement()}, [] {});
      for (machine_number number = 1; number <= cluster_.machines(); ++number)
        if (random_.below(3) != 0) install_duty(number);
      change_duty_repeatedly();
    });
  }

  // -- clients ------------------------------------------------------------------------------------

  void act(std::uint32_t client) override {
    const auto buyer = person_named("buyer " + std::to_string(client));
    const auto& quote = random_.one_of(quotes_);
    const auto seller = quote.seller_id;
    const checkout::start wanted{
        .lines = {{quote, 1}},
        .terms = {.commission_bp = random_.between(0, 1500)},
        .complete = checkout::completion{"pm_card_visa", milliseconds{9000}},
        .quota = quota_facts_of(buyer)};
    send(step(checkout_id{buyer.slot, derive_ulid(fresh_key())}, buyer, wanted),
         [=, this](const client_response& response) {
           script steps;
           if (response && *response) {
             const auto paid = *decode_any_format<checkout::view>((*response)->bytes);
             steps =
                 life_of(paid.order_ids.at(0), buyer, seller, wanted.lines[0].listing.unit_price);
           }
           if (seller == sellers_[0])
             steps.push_back(
                 step(tax_record::derive_id(seller), seller, tax_record::provide{identity_}));
           play(std::move(steps), [=, this] { schedule_next(client); });
         });
  }

  script life_of(const order_id& id, const user_id& buyer, const user_id& seller, money price) {
    if (random_.below(6) == 0) return {step(id, buyer, order::cancel{})};
    script steps{step(id, seller, order::ship{{"DHL"}}), step(id, buyer, order::confirm_receipt{})};
    price.amount = random_.between(1, price.amount);
    if (random_.below(3) == 0)
      steps.push_back(step(id, seller, order::refund{{to_text(id), price}}));
    return steps;
  }

  // -- audit --------------------------------------------------------------------------------------

  template <class State>
  static State state_of(const verify::market_facts& facts, const entity_id& id) {
    const auto found = facts.entities.find(id);
    return found == facts.entities.end() ? State{}
                                         : unpack_trusted<State>(found->second.audit.state);
  }

  /// Returns the seller's earnings in each year, in grosz.
  std::map<std::int64_t, std::int64_t> recount(const verify::market_facts& facts,
                                               const user_id& seller) const {
    std::map<std::int64_t, std::int64_t> earned;
    for (const auto& posted : facts.transactions)
      for (const auto& entry : posted.entries) {
        if (entry.owner != seller || !order_id::has_same_kind(posted.source)) continue;
        const auto placed_at = state_of<order::state>(facts, posted.source).details.placed_at;
        earned[std::stoll(to_rfc3339(placed_at))] +=
            entry.amount * (posted.currency == euro_ ? zloty_per_euro : 1);
      }
    return earned;
  }

  bool is_in_report(const user_id& seller, std::int64_t year) {
    scan wanted;
    wanted.index = tax_record::sellers_index(year);
    wanted.limit = all_rows;
    for (const auto& row : rows_of(1, wanted))
      if (row_key::id_at_end<user_id>(row.key) == seller)
        return unpack_trusted<tax_record::row_summary>(row.value).is_reported;
    return false;
  }

  std::string audit_vat_records(const verify::market_facts& facts) {
    std::set<entity_id> recorded;
    for (const auto& row :
         rows_of(1, {.index = std::string{vat_record::sales_index}, .limit = all_rows}))
      recorded.insert(row_key::id_at_end<order_id>(row.key).value());
    for (const auto& [id, entity] : facts.entities)
      if (order_id::has_same_kind(id) &&
          state_of<order::state>(facts, id).details.terms.has_vat_record.has_value() !=
              recorded.contains(id))
        return "the VAT records are wrong about " + to_text(id);
    cluster_.counts()["seller_report: VAT records"] = recorded.size();
    return {};
  }

  /// Returns what is not right yet, or an empty text.
  std::string audit() {
    const auto reader = read_market_facts();
    if (cluster_.first_violation()) return {};
    const auto& facts = reader->facts();
    const auto found = verify::check_invariants(facts);
    for (const auto& one : found.violations)
      if (one.invariant == verify::invariant::sellers_reported)
        report_violation("seller_report", to_json(one));
    for (const auto& one : found.in_flight)
      if (one.invariant == verify::invariant::sellers_reported) return to_json(one);
    if (state_of<seller_report::state>(facts, report_).phase != seller_report::phase::idle)
      return "the report is still counting";
    if (auto wrong = audit_vat_records(facts); !wrong.empty()) return wrong;
    std::map<std::string, std::uint64_t> ends;
    for (const auto& seller : sellers_) {
      bool is_reported = false;
      for (const auto& [year, earned] : recount(facts, seller)) {
        const bool is_over = earned > 200'000 * zloty_per_euro;
        if (is_in_report(seller, year) != is_over)
          return "the report is wrong about " + to_text(seller) + " with " + std::to_string(earned);
        is_reported |= is_over;
      }
      const auto record = state_of<tax_record::state>(facts, tax_record::derive_id(seller));
      const auto hold = state_of<balance::state>(facts, balance::derive_id(seller)).tax_hold;
      const bool is_held = hold && hold->is_held;
      if (is_held != (is_reported && record.phase != tax_record::phase::provided))
        return "the payouts of " + to_text(seller) + (is_held ? " are held" : " are not held");
      ++ends[is_held ? "held" : is_reported ? "reported with data" : "not reported"];
    }
    for (const auto& [what, count] : ends) cluster_.counts()["seller_report: " + what] += count;
    return {};
  }

  const currency euro_ = *currency::from_text("EUR");
  const currency zloty_ = *currency::from_text("PLN");
  const seller_report::seller_report_id report_ = seller_report::derive_id({});
  const std::vector<user_id> sellers_{person_named("Ann"), person_named("Cyd"),
                                      person_named("Eve")};
  const tax_record::tax_identity identity_{.name = "Berg",
                                           .first_name = "Ann",
                                           .birth_date = "1960-02-29",
                                           .street = "Quay 5",
                                           .postal_code = "24103",
                                           .city = "Kiel",
                                           .country = "DE",
                                           .tax_numbers = {{"DE", "86095742719"}}};
  market::seller_report_duty duty_{.limits = {money{200'000 * zloty_per_euro, zloty_}}};
  std::uint64_t revision_ = 0;
  std::vector<listing::quote> quotes_;
};

}  // namespace

std::unique_ptr<workload> make_seller_report_workload(simulated_cluster& cluster) {
  return std::make_unique<seller_report_workload>(cluster);
}

}  // namespace resalehub::simulation
