// The workload "restores": people buy, cancel, refund, ship and are paid out, through providers
// outside the cluster. A backup is taken at a random moment of the faults. After them the market is
// restored from it, at once or days later, and is confirmed while a machine crashes. Trade goes on.
//
// Invariant M1: in the end each buyer has paid and each seller has got what the market says, no
// payment has two charges, every label has its shipment or is listed, and `verify` finds nothing.
// Each order that awaited its parcel in the backup learns of the restore.

#include <deque>

#include "actors/money/payment_books.hpp"
#include "actors/money/payout.hpp"
#include "actors/money/payout_account.hpp"
#include "actors/money/reconciliation.hpp"
#include "actors/shipping/shipment.hpp"
#include "actors/trade/checkout/checkout.hpp"
#include "actors/trade/order/order_table.hpp"
#include "base/encoding/json.hpp"
#include "tests/simulation/outside_providers.hpp"
#include "tests/simulation/workloads/client_workload.hpp"
#include "tests/simulation/workloads/workloads.hpp"
#include "tests/support/buyer_quota.hpp"
#include "tests/support/market_facts.hpp"

namespace resalehub::simulation {
namespace {

class restore_workload final : public client_workload {
 public:
  explicit restore_workload(simulated_cluster& cluster)
      : client_workload(cluster, {.name = "restores", .pause_ms = 1000, .actions_max = 4}) {}

  void start() override {
    script setup;
    for (const auto* name : {"Anna", "Ben"}) {
      const auto seller = person_named(name);
      auto& quote = quotes_.emplace_back(listing::quote{{seller.slot, derive_ulid(fresh_key())},
                                                        seller,
                                                        "A thing",
                                                        {random_.between(1000, 9999), euro},
                                                        1000,
                                                        listing::sale_status::on_sale,
                                                        2});
      quote.delivery = delivery_terms{.size = "small", .from = "CH"};
      listing::create what{
          {{"A thing", "", "shop", listing::condition::good, quote.unit_price}, 1000},
          {seller, true}};
      what.body.details.delivery = quote.delivery;
      setup.push_back(step(quote.listing_id, seller, what));
      setup.push_back(step(quote.listing_id, seller, listing::publish{}));
      setup.push_back(step(payout_account::derive_id(seller), seller,
                           payout_account::onboard{"", {milliseconds{2000}, 1}}));
    }
    play(
        setup,
        [this] {
          client_workload::start();
          cluster_.time().after(random_.exponential(3000) * millisecond_ns, [this] {
            if (!backup_) backup_ = cluster_.back_up();
          });
        },
        setup_retries);
  }

  bool idle() const override { return client_workload::idle() && running_scripts_ == 0; }

  void check() override {
    if (!backup_) backup_ = cluster_.back_up();
    const std::chrono::days downtime{random_.below(2) == 0 ? 0 : random_.between(1, 40)};
    if (!cluster_.restore(backup_.value(), downtime))
      return report_violation("L1", "the restored cluster does not start");
    for (const auto& s : read_unsent_orders()) restored_orders_.insert(s.id);
    for (const auto& placed : orders_)  // some people act in the copy
      if (random_.below(4) == 0) play(life_of(placed));
    if (random_.below(2) == 0)
      play({step(balance::derive_id(quotes_[0].seller_id), operator_caller, balance::pay_out{})});
    cluster_.run_for(2 * second_ns);
    const auto crashing = static_cast<machine_number>(random_.between(1, cluster_.machines()));
    cluster_.schedule_faults(
        {{.at_ms = random_.exponential(200), .machines = {crashing}, .duration_ms = 500}});
    if (!cluster_.confirm_restore()) return report_violation("L2", "the money stays paused");
    settle_findings();
    check_unsent_orders();
    for (const auto& placed : orders_) play(life_of(placed));
    for (int n = 0; n < 3; ++n) buy([] {});
    cluster_.run_until_true([this] { return idle(); }, 4 * delivery_limit_ns);
    check_eventually("M1", 6 * delivery_limit_ns, [this] {
      cluster_.skip_time(std::chrono::minutes{5});
      cluster_.run_for(3 * second_ns);
      return compare_with_providers(read_market_facts()->facts());
    });
  }

 private:
  using script = std::deque<resalehub::request_envelope>;

  static user_id person_named(std::string_view name) {
    return {derive_slot("restores", name), derive_ulid("restores", name)};
  }
  template <class What>
  resalehub::request_envelope step(const entity_id& to, const entity_id& by, What what) {
    return command_of<std::variant<What>>(to, by, std::move(what), fresh_key());
  }

  /// Sends the steps in turn, whatever their outcome.
  void play(
      script steps, const std::function<void()>& then = [] {}, retry_policy how = {}) {
    if (steps.empty()) return then();
    ++running_scripts_;
    auto first = std::move(steps.front());
    steps.pop_front();
    send(
        std::move(first),
        [=, this](const client_response&) {
          cluster_.time().after(random_.exponential(400) * millisecond_ns, [=, this] {
            --running_scripts_;
            play(steps, then, how);
          });
        },
        how);
  }

  // -- trade --------------------------------------------------------------------------------------

  void act(std::uint32_t client) override {
    buy([this, client] { schedule_next(client); });
  }

  void buy(const std::function<void()>& then) {
    const auto buyer = person_named(std::to_string(random_.below(4)));
    const checkout_id id{buyer.slot, derive_ulid(fresh_key())};
    checkout::start wanted{.terms = {.commission_bp = 1000,
                                     .return_ms = milliseconds{1000},
                                     .hold_ms = milliseconds{0}}};
    for (const auto& quote : quotes_)
      if (wanted.lines.empty() || random_.below(2) == 0)
        wanted.lines.push_back({quote, random_.between(1, 3)});
    wanted.delivery = {.address = address_};
    wanted.quota = quota_facts_of(buyer, trust_level::regular);
    wanted.sells_labels = true;
    play({step(id, buyer, wanted)}, [=, this] {
      send(step(id, buyer, checkout::complete{"pm_card_visa", milliseconds{20'000}}),
           [=, this](const client_response& response) {
             then();
             if (!response || !*response) return;
             const auto paid = *decode_any_format<checkout::view>((*response)->bytes);
             for (const auto& ordered : paid.order_ids) continue_order(buyer, ordered);
           });
    });
  }

  void continue_order(const user_id& buyer, const order_id& id) {
    send(query_of<order::query>(id, buyer, order::read{}), [this](const client_response& read) {
      if (read && *read)
        play(life_of(orders_.emplace_back(*decode_any_format<order::view>((*read)->bytes))));
    });
  }

  script life_of(const order::view& o) {
    script steps{query_of<order::query>(o.id, o.buyer_id, order::read{})};
    const money part{random_.between(1, 400), euro};
    if (random_.below(2) == 0)
      steps.push_back(step(o.id, o.seller_id, order::refund{{to_text(o.id), part}}));
    const auto end = random_.below(5);
    if (end == 0) steps.push_back(step(o.id, o.buyer_id, order::cancel{}));
    if (end == 1) steps.push_back(step(o.id, o.seller_id, order::request_label{{address_}}));
    if (end < 2) return steps;
    steps.push_back(step(o.id, o.seller_id, order::ship{{"DHL"}}));
    steps.push_back(step(o.id, o.buyer_id, order::confirm_receipt{}));
    return steps;
  }

  // -- after the restore --------------------------------------------------------------------------

  std::vector<order::state> read_unsent_orders() {
    std::vector<order::state> unsent;
    const auto read = read_market_facts();
    for (const auto& [id, entity] : read->facts().entities)
      if (order_id::has_same_kind(id))
        if (auto s = unpack_trusted<order::state>(entity.audit.state); order::awaits_seller(s))
          unsent.push_back(std::move(s));
    return unsent;
  }

  void check_unsent_orders() {
    for (const auto& s : read_unsent_orders())
      if (restored_orders_.contains(s.id) && !s.restored_at)
        report_violation("M1", to_text(s.id) + " has not learnt of the restore");
  }

  void settle_findings() {
    using reconciliation::finding_kind;
    const auto id =
        reconciliation::derive_id(cluster_.at(1).persisted.known.restore.value().restored_at);
    for (const auto& row : rows_of(
             1,
             {.index = reconciliation::findings_index(id), .limit = all_rows, .slot = id.slot})) {
      const auto found = unpack_trusted<reconciliation::finding>(row.value);
      ++cluster_.counts()["restores: " + std::string{resalehub::name_of(found.kind)}];
      if (found.kind == finding_kind::label_without_shipment)
        listed_labels_.insert(found.provider_ref);
      if (found.kind != finding_kind::charge_without_order) continue;
      const auto& paid = found.subject_id.value();
      play(
          {random_.below(3) == 0 ? step(paid, operator_caller, payment::keep_lost_orders{})
                                 : step(paid, operator_caller, payment::refund_lost_orders{})},
          [] {}, setup_retries);
    }
  }

  std::string compare_with_providers(const verify::market_facts& facts) {
    const auto& outside = cluster_.use_outside_providers();
    std::map<entity_id, std::int64_t> excess;  // at the provider, by person and by order
    std::set<payment_id> charged;
    for (const auto& one : outside.charges) {
      if (!charged.insert(one.listed.id).second) return to_text(one.listed.id) + " has two charges";
      excess[one.listed.buyer] += one.kept();
      // A checkout that is paid again makes orders with the ids of the lost ones.
      const auto paid = facts.entities.find(one.listed.id);
      if (paid != facts.entities.end() &&
          unpack_trusted<payment::state>(paid->second.audit.state).lost_orders)
        continue;
      for (const auto& back : one.report.refunds)
        if (back.order && back.status == psp::refund_status::succeeded &&
            facts.entities.contains(*back.order))
          excess[*back.order] += back.amount;
    }
    for (const auto& [id, one] : outside.transfers)
      excess[balance::seller_of(one.made.account)] += one.sent_to_bank;
    auto known_labels = listed_labels_;
    for (const auto& [id, entity] : facts.entities) {
      if (payment_id::has_same_kind(id)) {
        const auto s = unpack_trusted<payment::state>(entity.audit.state);
        excess[s.details.buyer] -= payment::totals_of(s).at_provider();
        if (!payment::view_of(s, operator_caller).attention.empty())
          return "a payment needs attention: " + to_json(payment::view_of(s, operator_caller));
      } else if (order_id::has_same_kind(id)) {
        excess[id] -= unpack_trusted<order::state>(entity.audit.state).reported.refunded;
      } else if (payout_id::has_same_kind(id)) {
        const auto s = unpack_trusted<payout::state>(entity.audit.state);
        if (s.phase != payout::phase::paid) return to_text(id) + " is not paid";
        excess[s.details.seller_id] -= s.details.amount.amount;
      } else if (shipment_id::has_same_kind(id)) {
        if (const auto s = unpack_trusted<shipment::state>(entity.audit.state); s.label)
          known_labels.insert(s.label->ref);
      }
    }
    for (const auto& [id, amount] : excess)
      if (amount != 0)
        return "the provider differs by " + std::to_string(amount) + " for " + to_text(id);
    for (const auto& [reference, one] : outside.labels)
      if (one.listed.report.status == carrier_port::label_status::active &&
          !known_labels.contains(reference))
        return "nobody knows of the label " + reference;
    const auto report = verify::check_invariants(facts);
    for (const auto* mismatches : {&report.violations, &report.in_flight})
      if (!mismatches->empty())
        return mismatches->front().detail + " of " + to_text(mismatches->front().entities.at(0));
    return {};
  }

  const user::address address_{.name = "Bob",
                               .line1 = "Seestrasse 1",
                               .postal_code = "8002",
                               .city = "Zürich",
                               .country = "CH"};
  std::vector<listing::quote> quotes_;
  std::vector<order::view> orders_;  ///< also those that the restore loses
  std::uint64_t running_scripts_ = 0;
  std::optional<simulated_backup> backup_;
  std::set<order_id> restored_orders_;
  std::set<std::string> listed_labels_;
};

}  // namespace

std::unique_ptr<workload> make_restore_workload(simulated_cluster& cluster) {
  return std::make_unique<restore_workload>(cluster);
}

}  // namespace resalehub::simulation
