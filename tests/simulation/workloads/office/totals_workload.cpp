// The workload "totals": people sign up, list and buy, and some orders are cancelled, refunded or
// disputed. `verify` must find the totals of the overview equal to its recount, during the faults
// and after them, and the totals must have every acknowledged purchase.
//
// In the workload "old_totals", the cluster starts with the gate to the totals shut, and opens it
// during the faults, so the sweep fills in totals and list rows while entities change and slots
// move.

#include <deque>

#include "actors/market/figure_names.hpp"
#include "actors/market/presets.hpp"
#include "actors/trade/checkout/checkout.hpp"
#include "actors/trade/order/order.hpp"
#include "base/encoding/json.hpp"
#include "tests/simulation/workloads/client_workload.hpp"
#include "tests/simulation/workloads/register_entity.hpp"
#include "tests/simulation/workloads/workloads.hpp"
#include "tests/support/buyer_quota.hpp"
#include "tests/support/market_facts.hpp"

namespace resalehub::simulation {
namespace {

class totals_workload final : public client_workload {
 public:
  explicit totals_workload(simulated_cluster& cluster)
      : client_workload(cluster, {.name = "totals",
                                  .pause_ms = 900,
                                  .actions_max = 1 + 12 / cluster.options().clients}) {}

  void start() override {
    client_workload::start();
    const auto run_ms = cluster_.options().warmup_ms + cluster_.options().fault_phase_ms;
    for (machine_number machine = 1; machine <= cluster_.machines(); ++machine)
      if (cluster_.at(machine).persisted.program_format < data_format)
        cluster_.time().after(random_.between(1500, 1500 + run_ms / 4) * millisecond_ns,
                              [this, machine] { upgrade(machine); });
    cluster_.time().after(random_.between(1000, run_ms) * millisecond_ns, [this] {
      verify_during_faults(make_verifier(), cluster_.newest_map().version);
    });
  }

  void check() override {
    check_eventually("totals", 3 * delivery_limit_ns, [this] { return recount(); });
  }

 private:
  using script = std::deque<resalehub::request_envelope>;
  using verifier_pointer = std::shared_ptr<verify::recording_verifier>;

  void upgrade(machine_number number) {
    auto& machine = cluster_.at(number);
    if (!cluster_.is_up(number) || machine.paused) {
      cluster_.time().after(300 * millisecond_ns, [this, number] { upgrade(number); });
      return;
    }
    cluster_.crash(machine);
    machine.persisted.program_format = data_format;
    cluster_.start(machine);
  }

  // -- clients ------------------------------------------------------------------------------------

  template <class What>
  resalehub::request_envelope step(const entity_id& to, const entity_id& by, What what) {
    return command_of<std::variant<What>>(to, by, std::move(what), fresh_key());
  }

  /// Sends the steps in turn, whatever their outcome, and passes on the last response.
  void play(script steps, const response_callback& then) {
    auto first = std::move(steps.front());
    steps.pop_front();
    send(std::move(first), [=, this](const client_response& response) {
      if (refused_with(response, code::validation_failed))
        report_violation("totals", "a step of a client was " + describe_outcome(response));
      if (steps.empty() || stopped()) return then(steps.empty() ? response : client_response{});
      play(steps, then);
    });
  }

  user_id sign_up(script& steps) {
    const auto key = fresh_key();
    const auto email = "totals" + std::to_string(++people_) + "@example.org";
    const auto id = user::id_for_signup(key, email);
    steps.push_back(step(id, gateway_caller,
                         user::sign_up{.profile = {.email = email, .display_name = "Toni"},
                                       .password_hash = "hash"}));
    return id;
  }

  void act(std::uint32_t client) override {
    script steps;
    const auto seller = sign_up(steps);
    const listing_id id{seller.slot, derive_ulid(fresh_key())};
    // Many categories and currencies make the open totals grow, so that they are folded.
    const auto category = categories_[random_.below(categories_.size())].id.value;
    const money price{random_.between(100, 9999),
                      *currency::from_text(random_.one_of(currencies_))};
    steps.push_back(step(
        id, seller,
        listing::create{
            {{"A thing", "", category, listing::condition::good, price}, random_.between(1, 2)},
            {seller, true}}));
    steps.push_back(step(id, seller, listing::publish{}));
    steps.push_back(query_of<listing::query>(id, {}, listing::read_quote{}));
    play(steps, [=, this](const client_response& read) {
      schedule_next(client);
      if (read && *read) buy(unpack_trusted<listing::quote>((*read)->bytes), seller);
    });
  }

  void buy(const listing::quote& quote, const user_id& seller) {
    const auto name = fresh_key();
    const user_id buyer{derive_slot(name), derive_ulid("buyer", name)};
    const checkout_id id{buyer.slot, derive_ulid(name)};
    checkout::start wanted{.terms = {.commission_bp = random_.between(0, 2000)}};
    wanted.lines.push_back({quote, 1});
    wanted.quota = quota_facts_of(buyer);
    ++attempted_;
    play({step(id, buyer, wanted),
          step(id, buyer, checkout::complete{"pm_card_visa", milliseconds{20'000}})},
         [=, this](const client_response& response) {
           if (!response || !*response) return;
           const auto paid = *decode_any_format<checkout::view>((*response)->bytes);
           for (const auto& order : paid.order_ids) {
             ++acknowledged_;
             cluster_.time().after(random_.exponential(2000) * millisecond_ns, [=, this] {
               change(order, buyer, seller, quote.unit_price.currency);
             });
           }
         });
  }

  void change(const order_id& id, const user_id& buyer, const user_id& seller, currency unit) {
    if (stopped()) return;
    script steps{step(id, seller, order::ship{{"DHL"}})};
    const milliseconds long_time = std::chrono::days{30};
    switch (random_.below(4)) {
      case 0: steps = {step(id, buyer, order::cancel{})}; break;
      case 1:
        steps.push_back(step(id, seller, order::refund{{to_text(id), money{50, unit}}}));
        break;
      case 2:
        steps.push_back(step(id, seller, order::mark_delivered{}));
        steps.push_back(step(id, buyer,
                             order::open_dispute{{dispute::reason::damaged},
                                                 {long_time, long_time, long_time, long_time}}));
        break;
      default: break;
    }
    play(steps, [](const client_response&) {});
  }

  // -- checks -------------------------------------------------------------------------------------

  verifier_pointer make_verifier() {
    return std::make_shared<verify::recording_verifier>(cluster_.partition_count(),
                                                        cluster_.now_at(1));
  }
  static scan scan_of(const verify::row_range& range) {
    return {.index = range.index,
            .from = range.from,
            .limit = range.limit,
            .partition = range.partition};
  }

  /// Reports a violation at once. Returns a mismatch that time may resolve, or an empty text. Other
  /// workloads imitate entities, so only the invariants of totals and rows apply to all. Registers
  /// with equal values share an index row, so they are left out.
  std::string judge(const verify::verification& found) {
    const auto is_ours = [](const verify::mismatch& one) {
      return one.invariant == verify::invariant::totals_counted ||
             (one.invariant == verify::invariant::projections_current &&
              !registers::register_id::has_same_kind(one.entities.at(0)));
    };
    for (const auto& one : found.violations)
      if (is_ours(one)) report_violation("totals", to_json(one));
    for (const auto& one : found.in_flight)
      if (is_ours(one)) return to_json(one);
    return {};
  }

  void verify_during_faults(const verifier_pointer& reader, std::uint64_t map_version) {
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

  std::string recount() {
    const auto map_version = cluster_.newest_map().version;
    const auto reader = make_verifier();
    while (const auto* range = reader->next_scan()) reader->add_page(rows_of(1, scan_of(*range)));
    if (cluster_.first_violation()) return {};
    if (map_version != cluster_.newest_map().version) return "the slots keep moving";
    const auto& facts = reader->facts();
    if (std::ranges::any_of(facts.unfilled_slots, [](std::uint32_t slots) { return slots > 0; }))
      return "the totals are not filled in";
    const auto found = verify::check_invariants(facts);
    if (auto unresolved = judge(found); !unresolved.empty()) return unresolved;
    std::int64_t orders = 0;
    for (const auto& unit : currencies_) {
      const auto key = figure_name{figure::orders, unit}.key();
      for (const auto& row : facts.totals)
        if (row.key.front() == static_cast<char>(totals_span::month) && row.sums.contains(key))
          orders += row.sums.at(key);
    }
    if (orders < acknowledged_ || orders > attempted_)
      return "the totals have " + std::to_string(orders) + " orders, after " +
             std::to_string(acknowledged_) + " of " + std::to_string(attempted_) + " purchases";
    cluster_.counts()["totals: orders"] += static_cast<std::uint64_t>(orders);
    cluster_.counts()["totals: recounted sums"] += found.totals_checked;
    return {};
  }

  /// No other workload uses them.
  const std::vector<std::string> currencies_{"NZD", "SGD", "MXN", "ZAR", "THB", "INR"};
  const std::vector<market::category> categories_ = market::default_settings().categories;
  std::uint64_t people_ = 0;
  std::int64_t attempted_ = 0;
  std::int64_t acknowledged_ = 0;
};

}  // namespace

std::unique_ptr<workload> make_totals_workload(simulated_cluster& cluster) {
  return std::make_unique<totals_workload>(cluster);
}

}  // namespace resalehub::simulation
