// The workload "invoices": people buy, advertise and refund while the faults last. The check then
// lives through three more months. Each begins with kills and a split or merge, which hit the
// closing of the month before, and has new sales and refunds of older ones. After each month,
// `verify` must find no violation, no issued document may have changed, and each statement must
// equal a recount. The market also invoices the people of other workloads, such as "fees".

#include "actors/accounting/billing.hpp"
#include "actors/accounting/invoice_series.hpp"
#include "actors/accounting/movements.hpp"
#include "actors/market/market.hpp"
#include "actors/money/months.hpp"
#include "actors/promotion/campaign.hpp"
#include "actors/trade/checkout/checkout.hpp"
#include "actors/trade/order/order.hpp"
#include "base/encoding/json.hpp"
#include "cluster/placement/controller.hpp"
#include "tests/simulation/workloads/client_workload.hpp"
#include "tests/simulation/workloads/workloads.hpp"
#include "tests/support/buyer_quota.hpp"
#include "tests/support/market_facts.hpp"

namespace resalehub::simulation {
namespace {

class invoice_workload final : public client_workload {
 public:
  explicit invoice_workload(simulated_cluster& cluster)
      : client_workload(cluster, {.name = "invoices", .pause_ms = 1500, .actions_max = 3}) {}

  void start() override {
    std::vector<request_envelope> setup{new_vat_rate()};
    for (const auto& seller : sellers_) {
      const auto unit = seller == sellers_[0] ? euro : *currency::from_text("JPY");
      const listing::quote quote{{seller.slot, derive_ulid(fresh_key())},
                                 seller,
                                 "A thing",
                                 {random_.between(1000, 9999), unit},
                                 1000,
                                 listing::sale_status::on_sale,
                                 2};
      const user::sign_up person{{to_text(seller) + "@invoices.org", "Anna"}, "hash"};
      const listing::create thing{
          {{"A thing", "", "invoiced", listing::condition::good, quote.unit_price}, 1000},
          {seller, true}};
      const campaign::create advertised{{{quote.listing_id}, money{50, unit}, money{100'000, unit}},
                                        {money{1, unit}, 100'000}};
      setup.insert(setup.end(),
                   {step(seller, gateway_caller, person), step(quote.listing_id, seller, thing),
                    step(quote.listing_id, seller, listing::publish{}),
                    step(campaign_of(seller), seller, advertised),
                    step(campaign_of(seller), seller, campaign::start{})});
      quotes_.push_back(quote);
    }
    set_up(setup, 0);
  }

  void check() override {
    check_eventually("invoices", delivery_limit_ns, [this] { return audit(); });
    for (int count = 0; count < 3 && !cluster_.first_violation(); ++count) {
      if (count == 1) response_of(1, new_vat_rate());
      const auto now = cluster_.now_at(1);
      last_ended_ = accounting::month_of(now);
      advance_clocks(accounting::end_of(last_ended_) + std::chrono::hours{1} - now);
      disturb_closing();
      for (int deals = 0; deals < 4; ++deals) deal([] {});
      cluster_.run_for(2 * second_ns);
      check_eventually("invoices", 6 * delivery_limit_ns, [this] { return audit(); });
    }
    if (!documents_.empty() && !cluster_.first_violation()) {
      repeat_issue(unpack_trusted<accounting::invoice>(documents_.begin()->second));
      cluster_.run_for(2 * second_ns);
      check_eventually("invoices", delivery_limit_ns, [this] { return audit(); });
    }
    for (const auto& [number, bytes] : documents_)
      ++cluster_.counts()["invoices: " + std::string{resalehub::name_of(
                                             unpack_trusted<accounting::invoice>(bytes).kind)}];
  }

 private:
  static user_id person_named(std::string_view name) {
    return {derive_slot("invoices", name), derive_ulid("invoices", name)};
  }
  static campaign_id campaign_of(const user_id& seller) { return {seller.slot, seller.unique}; }

  template <class What>
  request_envelope step(const entity_id& to, const entity_id& by, What what) {
    return command_of<std::variant<What>>(to, by, std::move(what), fresh_key());
  }

  /// Stands in for the market, whose settings other workloads may need for themselves.
  request_envelope new_vat_rate() {
    const market::invoice_duty duty{true, random_.between(0, 2700), "Market Ltd", "1 Main Street"};
    return step(billing::derive_id({}), market::derive_id({}),
                billing::follow_settings{++revision_, duty});
  }

  void set_up(const std::vector<request_envelope>& steps, std::size_t next) {
    if (next == steps.size()) return client_workload::start();
    send(
        steps[next], [=, this](const client_response&) { set_up(steps, next + 1); }, setup_retries);
  }

  // -- people -------------------------------------------------------------------------------------

  void act(std::uint32_t client) override {
    deal([this, client] { schedule_next(client); });
  }

  void deal(const std::function<void()>& then) {
    const auto finish = [then](const client_response&) { then(); };
    const auto quote = random_.one_of(quotes_);
    const auto choice = random_.below(5);
    if (choice == 0) {
      const campaign::record click{campaign::interaction::click, random_.between(1, 50)};
      return send(step(campaign_of(quote.seller_id), buyer_, click), finish);
    }
    if (choice <= 2 && !orders_.empty()) {
      const auto [id, sold] = random_.one_of(orders_);
      const money part{random_.between(1, sold.unit_price.amount), sold.unit_price.currency};
      return send(step(id, sold.seller_id, order::refund{{to_text(id), part}}), finish);
    }
    const checkout_id id{buyer_.slot, derive_ulid(fresh_key())};
    // A commission of 100% leaves no entry of the seller in the ledger.
    const checkout::start wanted{
        .lines = {{quote, 1}},
        .terms = {.commission_bp = random_.below(8) == 0 ? 10'000 : random_.between(1, 2000),
                  .ship_ms = std::chrono::days{4000}},
        .quota = quota_facts_of(buyer_, trust_level::regular)};
    const auto pay = step(id, buyer_, checkout::complete{"pm_card_visa", milliseconds{10'000}});
    send(step(id, buyer_, wanted), [=, this](const client_response&) {
      send(pay, [=, this](const client_response& paid) {
        if (paid && *paid) {
          const auto view = *decode_any_format<checkout::view>((*paid)->bytes);
          for (const auto& ordered : view.order_ids) orders_.emplace_back(ordered, quote);
        }
        then();
      });
    });
  }

  // -- faults -------------------------------------------------------------------------------------

  void disturb_closing() {
    const auto map = cluster_.newest_map();
    const auto hit = cluster_.partition_of(billing::derive_id({}).slot);
    controller::command move = controller::split{hit, map.ranges.at(hit).size()};
    if (hit != 0 && map.used_count() > 3) move = controller::merge{hit};
    if (random_.below(2) == 0)
      send(command_of<controller::command>(controller_id(), operator_caller, move, fresh_key()),
           [](const client_response&) {});
    // Some kills wait for the moment in which the series get their charges.
    const bool waits_for_charges = random_.below(3) != 0;
    if (waits_for_charges)
      cluster_.run_until_true([this] { return has_new_documents(); }, 2 * second_ns);
    else cluster_.run_for(random_.between(0, 300) * millisecond_ns);
    const bool kills_all = random_.below(3) == 0;
    const auto victim = static_cast<machine_number>(random_.between(1, cluster_.machines()));
    for (machine_number number = 1; number <= cluster_.machines(); ++number) {
      if (number != victim && !kills_all) continue;
      cluster_.crash(cluster_.at(number));
      cluster_.time().after(random_.between(1, 1500) * millisecond_ns,
                            [this, number] { cluster_.start(cluster_.at(number)); });
    }
  }

  /// Asks for the month of this document again, as a repeated delivery of the billing would. A kill
  /// seldom hits the short time in which that happens by itself.
  void repeat_issue(const accounting::invoice& issued) {
    accounting::fee_charge charge{};
    charge.supplied_in = issued.supplied_in;
    charge.currency = issued.total.gross.currency;
    charge.amount = issued.total.gross.amount;
    const invoice_series::issue again{issued.month, 0, issued.issuer, issued.vat_bp, {charge}};
    response_of(1,
                step(invoice_series::derive_id(issued.customer_id), billing::derive_id({}), again));
  }

  bool has_new_documents() {
    const auto partition = cluster_.partition_of(sellers_[0].slot);
    const auto from = keys::index_row_key(partition, invoice_series::invoices_index, last_ended_);
    bool is_found = false;
    cluster_.read_state(cluster_.at(1), [&](const state_store& store) {
      store.scan({family::rows, from, keys::prefix_end_key(from)},
                 [&](std::string_view, std::string_view) {
                   is_found = true;
                   return false;
                 });
    });
    return is_found;
  }

  // -- audit --------------------------------------------------------------------------------------

  /// Other workloads imitate entities, so only the books are audited for their people.
  bool concerns_us(const verify::mismatch& one) const {
    const auto slot = one.entities.front().slot;
    return one.invariant == verify::invariant::invoices_recounted || slot == buyer_.slot ||
           slot == sellers_[0].slot || slot == sellers_[1].slot;
  }

  /// Reports a violation at once. Returns a mismatch that time may resolve, or an empty text.
  std::string audit() {
    const auto map = cluster_.newest_map();
    if (!idle() || map.move) return "a request or a move does not end";
    const auto reader = read_market_facts();
    if (cluster_.first_violation()) return {};
    if (map.version != cluster_.newest_map().version) return "the partitions keep changing";
    const auto found = verify::check_invariants(reader->facts());
    std::string unresolved;
    for (const auto& one : found.in_flight)
      if (concerns_us(one)) unresolved = to_json(one);
    for (const auto& one : found.violations) {
      if (!concerns_us(one) || one.invariant == verify::invariant::events_delivered) continue;
      unresolved = to_json(one);
      if (one.invariant != verify::invariant::timers_punctual)
        report_violation("invoices", unresolved);
    }
    if (unresolved.empty()) unresolved = check_documents(reader->facts());
    if (!unresolved.empty() || last_ended_.empty()) return unresolved;
    for (const auto& seller : sellers_) check_statement(seller, reader->facts());
    return {};
  }

  std::string check_documents(const verify::market_facts& facts) {
    const auto& closer = facts.entities.at(billing::derive_id({}));
    const auto months = unpack_trusted<billing::state>(closer.audit.state).months;
    if (!last_ended_.empty() &&
        (!months.contains(last_ended_) || !months.at(last_ended_).closed_at))
      return last_ended_ + " is not closed";
    if (closer.earlier) return "the billing keeps changing";
    auto earlier = std::exchange(documents_, {});
    for (const auto& [id, entity] : facts.entities) {
      if (!invoice_series_id::has_same_kind(id)) continue;
      const auto series = unpack_trusted<invoice_series::state>(entity.audit.state);
      for (const auto& one : series.documents)
        if (!documents_.emplace(one.number, packed(one)).second)
          report_violation("invoices", "two documents have the number " + one.number);
    }
    // A deletion by another workload keeps the documents, too.
    for (const auto& [number, bytes] : earlier)
      if (documents_[number] != bytes) report_violation("invoices", number + " has changed");
    return {};
  }

  /// The second statement leaves an opening, at which the third one starts.
  void check_statement(const user_id& seller, const verify::market_facts& facts) {
    const auto open_month = accounting::month_after(last_ended_);
    for (const auto& month : {last_ended_, open_month, open_month})
      check_month_of_statement(seller, month, facts);
  }

  void check_month_of_statement(const user_id& seller, const std::string& month,
                                const verify::market_facts& facts) {
    const auto from = accounting::start_of(month);
    const auto to = accounting::end_of(month);
    const auto account = balance::derive_id(seller);
    balance::statement_openings kept;
    const auto read =
        response_of(1, query_of<balance::query>(account, seller, balance::read_openings{}));
    if (!read || !*read || !unpack((*read)->bytes, kept)) kept = {};
    accounting::movement_reader reader{seller, from, to, kept, to};
    std::int64_t opening = 0;
    std::int64_t change = 0;
    for (auto scans = reader.next_scans(); !scans.empty(); scans = reader.next_scans()) {
      std::vector<std::vector<listed_row>> pages;
      for (const auto& one : scans) pages.push_back(rows_of(1, one));
      for (const auto& one : reader.add_pages(pages)) change += one.amount;
    }
    if (const auto found = reader.new_opening())
      response_of(1, command_of<balance::command>(account, gateway_caller, *found, fresh_key()));
    for (const auto& [unit, amount] : reader.opening()) opening += amount;
    for (const auto& posted : facts.transactions)
      for (const auto& entry : posted.entries)
        if (entry.owner == seller && posted.at < to)
          (posted.at < from ? opening : change) -= entry.amount;
    if (opening != 0 || change != 0)
      report_violation("invoices", "the statement of " + to_text(seller) + " for " + month +
                                       " differs from the ledger");
  }

  const std::vector<user_id> sellers_{person_named("Ann"), person_named("Bo")};
  const user_id buyer_ = person_named("Cy");
  std::vector<listing::quote> quotes_;
  std::vector<std::pair<order_id, listing::quote>> orders_;
  std::uint64_t revision_ = 0;
  std::string last_ended_;
  std::map<std::string, std::string> documents_;  ///< packed, by their numbers
};

}  // namespace

std::unique_ptr<workload> make_invoice_workload(simulated_cluster& cluster) {
  return std::make_unique<invoice_workload>(cluster);
}

}  // namespace resalehub::simulation
