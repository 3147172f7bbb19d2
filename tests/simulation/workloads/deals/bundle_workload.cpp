// The workload "bundles": offers for bundles compete with discounted purchases for a small stock,
// and buyers return single items. Checks that a bundle is bought whole, once and for the agreed
// sum, that discounts and refunds are right to the cent, and that in the end the listings lack
// exactly the items that buyers have kept. Each buyer pays the total that was last quoted.

#include <deque>

#include "actors/market/presets.hpp"
#include "actors/trade/cart.hpp"
#include "actors/trade/checkout/checkout.hpp"
#include "actors/trade/offer/offer.hpp"
#include "actors/trade/order/order.hpp"
#include "base/encoding/json.hpp"
#include "tests/simulation/workloads/client_workload.hpp"
#include "tests/simulation/workloads/deals/parcel_labels.hpp"
#include "tests/simulation/workloads/workloads.hpp"
#include "tests/support/buyer_quota.hpp"

namespace resalehub::simulation {
namespace {

class bundle_workload final : public client_workload {
 public:
  explicit bundle_workload(simulated_cluster& cluster)
      : client_workload(cluster, {.name = "bundles", .pause_ms = 400, .actions_max = 8}) {}

  void start() override {
    script setup;
    for (const std::int64_t stock : {2, 4, 8, 16, 32}) {
      listing::quote quote{{seller_.slot, derive_ulid(fresh_key())},
                           seller_,
                           "A thing",
                           {random_.between(500, 4999), euro},
                           stock,
                           listing::sale_status::on_sale,
                           2};
      const std::string category = random_.chance(500'000) ? "books" : "games.video";
      quote.category = category;
      listing::create what{
          {{"A thing", "", category, listing::condition::good, quote.unit_price}, stock},
          {seller_, true}};
      quote.delivery = delivery_terms{.countries = {"DE", "FR"}};
      if (random_.chance(800'000)) {
        quote.delivery->size = random_.chance(800'000) ? "small" : "large";
        quote.delivery->from = "DE";
      } else {
        quote.shipping_options = {
            {shipping_method::standard, money{random_.between(1, 900), euro}}};
      }
      if (random_.chance(300'000))
        quote.shipping_options.push_back({shipping_method::pickup, money{0, euro}});
      what.body.details.shipping_options = quote.shipping_options;
      what.body.details.delivery = quote.delivery;
      setup.push_back(step(quote.listing_id, seller_, what));
      setup.push_back(step(quote.listing_id, seller_, listing::publish{}));
      quotes_[quote.listing_id] = quote;
    }
    play(
        setup, [this] { client_workload::start(); }, setup_retries);
  }

  void check() override {
    if (!buyers_of_checkouts_.empty())
      check_eventually("bundles", 3 * delivery_limit_ns, [this] {
        advance_clocks(std::chrono::minutes{1});
        return find_problem();
      });
  }

 private:
  using script = std::deque<resalehub::request_envelope>;
  static constexpr std::int64_t fee_percent = 5, fee_fixed = 70;

  milliseconds some_seconds() { return milliseconds{random_.between(500, 8'000)}; }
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
        std::move(first), [=, this](const client_response&) { play(steps, then, how); }, how);
  }

  // -- clients ------------------------------------------------------------------------------------

  void act(std::uint32_t client) override {
    const auto name = std::to_string(random_.below(4));
    const user_id buyer{derive_slot("bundles", name), derive_ulid("bundles", name)};
    std::vector<listing::quote> wanted;
    for (const auto& [id, quote] : quotes_)
      if (random_.chance(450'000)) wanted.push_back(quote);
    if (wanted.empty()) return schedule_next(client);
    if (wanted.size() > 1 && random_.chance(700'000)) return negotiate(client, buyer, wanted);
    checkout::start purchase{.discounts = {{seller_, {{{2, 7}, {4, 15}}}}}};
    for (const auto& quote : wanted) purchase.lines.push_back({quote, random_.between(1, 2)});
    buy(client, buyer, purchase);
  }

  void negotiate(std::uint32_t client, const user_id& buyer,
                 const std::vector<listing::quote>& wanted) {
    std::int64_t listed = 0;
    for (const auto& quote : wanted) listed += quote.unit_price.amount;
    const auto some_sum = [&] { return money{random_.between(listed / 2, listed), euro}; };
    const offer_id id{seller_.slot, derive_ulid(fresh_key())};
    script steps{step(id, buyer,
                      offer::make{.body = {some_sum()},
                                  .listing = wanted.front(),
                                  .durations = {some_seconds(), some_seconds()},
                                  .others = {wanted.begin() + 1, wanted.end()}})};
    const bool is_countered = random_.chance(400'000);
    offer::counter_body answer{some_sum()};
    if (random_.chance(500'000))
      answer.parcel_size.emplace(random_.chance(500'000) ? "small" : "large");
    if (is_countered) steps.push_back(step(id, seller_, offer::counter{answer}));
    for (auto tries = random_.between(1, 2); tries > 0; --tries)
      steps.push_back(step(id, is_countered ? buyer : seller_, offer::accept{}));
    if (random_.chance(100'000)) steps.push_back(step(id, buyer, offer::withdraw{}));
    play(steps, [=, this] { buy_offer(client, buyer, id); });
  }

  void buy_offer(std::uint32_t client, const user_id& buyer, const offer_id& id) {
    send(query_of<offer::query>(id, buyer, offer::read_items{}),
         [=, this](const client_response& response) {
           offer::agreed_items agreed;
           if (!response || !*response || !unpack((*response)->bytes, agreed))
             return schedule_next(client);
           // The simulated market has no settings with a buyer's fee.
           const market::listing_fees fees{
               .buyer = market::fee_formula{.percent_bp = 100 * fee_percent, .fixed = fee_fixed}};
           checkout::start purchase{.offer = id};
           for (const auto& one : agreed.items)
             purchase.lines.push_back({.listing = one.listing, .quantity = 1, .offer_fees = fees});
           if (random_.chance(200'000)) buy({}, buyer, purchase);  // on a second device
           buy(client, buyer, purchase);
         });
  }

  static market::market_settings simulated_settings() {
    auto document = market::default_settings();
    document.delivery = simulated_delivery_table();
    return document;
  }

  pricing::quoted_purchase as_in_cart(const checkout::start& purchase) const {
    cart::contents contents{};
    std::vector<std::optional<listing::quote>> quotes;
    for (const auto& line : purchase.lines) {
      const auto& one = line.listing;
      quotes.emplace_back(one);
      contents.lines.push_back(
          {.number = static_cast<std::uint32_t>(quotes.size()),
           .item = {one.listing_id, one.seller_id, one.title, line.quantity, one.unit_price}});
    }
    return cart::purchase_of(contents, quotes, &settings_);
  }

  /// The last page is that of the offer, of a single listing, or the cart.
  money quoted_total(const checkout::start& purchase, const std::string& country) const {
    pricing::quoted_purchase wanted{.discounts = purchase.discounts};
    for (const auto& line : purchase.lines)
      wanted.lines.push_back({line.listing, line.quantity, line.offer_fees});
    if (!purchase.offer && purchase.lines.size() > 1) wanted.lines = as_in_cart(purchase).lines;
    return pricing::quote_purchase(&settings_, wanted, country).totals.total;
  }

  void buy(std::optional<std::uint32_t> client, const user_id& buyer, checkout::start purchase) {
    const checkout_id id{buyer.slot, derive_ulid(fresh_key())};
    buyers_of_checkouts_[id] = buyer;
    const std::vector<std::string> countries{"DE", "DE", "DE", "FR", "FR", "ES"};
    const user::address address{.name = "B",
                                .line1 = "Quay 5",
                                .postal_code = "24103",
                                .city = "K",
                                .country = random_.one_of(countries)};
    purchase.quota = quota_facts_of(buyer, trust_level::regular);
    purchase.delivery = checkout::update_body{.address = address};
    purchase.complete = checkout::completion{
        random_.chance(300'000) ? "pm_card_visa_chargeDeclined" : "pm_card_visa", some_seconds()};
    // In the workload "fees", the owner changes the rules between quote and checkout.
    if (purchase.offer || std::ranges::count(cluster_.options().workloads, "fees") == 0)
      purchase.complete->expected_total = quoted_total(purchase, address.country.value);
    send(step(id, buyer, purchase), [=, this](const client_response& response) {
      if (client) schedule_next(*client);
      if (refused_with(response, code::price_changed) ||
          refused_with(response, code::validation_failed) ||
          (refused_with(response, code::delivery_unavailable) && address.country.value != "ES"))
        report_violation("A1", "a valid purchase was " + describe_outcome(response));
      if (response && *response && random_.chance(700'000))
        return_one_piece(buyer, *decode_any_format<checkout::view>((*response)->bytes));
    });
  }

  void return_one_piece(const user_id& buyer, const checkout::view& paid) {
    const auto& id = paid.order_ids.at(0);
    const std::vector<order::chosen_line> piece{{random_.one_of(paid.lines).id, 1}};
    play({step(id, seller_, order::ship{{"DHL"}}), step(id, buyer, order::confirm_receipt{}),
          step(id, buyer, order::request_return{{.reason = "Too small", .lines = piece}}),
          step(id, seller_, order::approve_return{}),
          step(id, seller_, order::receive_return{{.restock = true}})},
         [] {});
  }

  // -- final checks -------------------------------------------------------------------------------

  template <class View, class Query>
  result<View> read(const entity_id& id, const user_id& by, Query query) {
    const auto response =
        response_of(static_cast<machine_number>(1 + random_.below(cluster_.machines())),
                    query_of<std::variant<Query>>(id, by, query));
    return decode_any_format<View>(response && *response ? (*response)->bytes : std::string{});
  }

  std::int64_t list_amount(const order::sold_line& line) const {
    return quotes_.at(line.item.listing_id).unit_price.amount * line.item.quantity;
  }

  /// Returns true if the items cost `sum`, and each less than a cent more or less than its share.
  bool is_spread(std::int64_t sum, const order::view& placed) const {
    std::int64_t listed = 0;
    for (const auto& line : placed.lines) listed += list_amount(line);
    auto left = sum;
    for (const auto& line : placed.lines) {
      const auto cost = line.paid.amount - line.buyer_line_total.amount + line.line_total.amount;
      if (std::abs(cost * listed - sum * list_amount(line)) >= listed) return false;
      left -= cost;
    }
    return left == 0;
  }

  std::string find_wrong_bundle(const offer_id& id, const order::view& placed) {
    const auto agreed = read<offer::view>(id, placed.buyer_id, offer::read{});
    if (!agreed || agreed->status != offer::phase::ordered) return "its offer is not ordered";
    if (agreed->checkout_id != placed.checkout_id) return "another checkout has bought its offer";
    if (agreed->bundle.size() != placed.lines.size()) return "it has a part of its bundle";
    const auto quoted = read<pricing::purchase_quote>(
        id, placed.buyer_id, offer::read_total{placed.fulfilment.address->country.value});
    if (!quoted || quoted->totals.shipping != placed.totals.shipping ||
        quoted->totals.items != placed.totals.items)
      return "its offer quotes other amounts";
    for (const auto& line : placed.lines) {
      const auto share = line.item.unit_price.amount;
      if (line.paid.amount != share + (share * fee_percent + 49) / 100 + fee_fixed)
        return "a buyer's fee is not that of the item's share";
    }
    return is_spread(agreed->summary.amount.amount, placed) ? "" : "the agreed sum is not spread";
  }

  std::string find_wrong_discount(const order::view& placed) const {
    std::int64_t listed = 0;
    std::int64_t pieces = 0;
    for (const auto& line : placed.lines) {
      listed += list_amount(line);
      pieces += line.item.quantity;
    }
    const auto percent = pieces >= 4 ? 15 : pieces >= 2 ? 7 : 0;
    return is_spread(listed - listed * percent / 100, placed) ? "" : "the discount is not spread";
  }

  static bool adds_up(const order::view& sold) {
    return sold.earning->amount == sold.totals.items.amount + sold.totals.shipping.amount -
                                       sold.seller_discount.value_or(money{}).amount -
                                       sold.seller_refunds.value_or(money{}).amount -
                                       sold.commission->amount;
  }

  std::string find_problem() {
    std::map<listing_id, std::int64_t> kept;
    std::map<std::string, std::uint64_t> counts;
    for (const auto& [id, buyer] : buyers_of_checkouts_) {
      const auto bought = read<checkout::view>(id, buyer, checkout::read{});
      if (!bought || bought->status != checkout::phase::completed) continue;
      const auto placed = read<order::view>(bought->order_ids.at(0), buyer, order::read{});
      if (!placed) return "an order cannot be read";
      const auto wrong = bought->offer_id ? find_wrong_bundle(*bought->offer_id, *placed)
                                          : find_wrong_discount(*placed);
      if (!wrong.empty()) return to_text(placed->id) + ": " + wrong;
      std::int64_t paid = 0;
      std::int64_t owed = 0;
      for (const auto& line : placed->lines) {
        paid += line.paid.amount;
        owed += line.paid.amount * line.refunded_quantity / line.item.quantity;
        kept[line.item.listing_id] += line.item.quantity - line.refunded_quantity;
      }
      const auto postage = bought->totals.shipping.amount;
      if (postage == 0 || bought->address->country.value == "ES")
        return to_text(placed->id) + ": it has no postage, or a country that is not served";
      if (paid + postage != bought->totals.total.amount)
        return to_text(placed->id) + ": its lines do not add up to the payment";
      if (owed + (owed == paid ? postage : 0) != placed->totals.refunded.amount)
        return to_text(placed->id) + ": the refund is not what was paid for the returned item";
      const auto sold = read<order::view>(placed->id, seller_, order::read{});
      if (!sold || !adds_up(*sold)) return to_text(placed->id) + ": the seller's sums are wrong";
      counts["bundles bought"] += bought->offer_id.has_value();
      counts["bundle discounts"] += bought->bundle_discounts.size();
      counts["single items returned"] += owed > 0 && owed < paid;
    }
    for (const auto& [id, quote] : quotes_) {
      const auto left = read<listing::view>(id, seller_, listing::read{});
      if (!left || kept[id] > quote.available || left->available != quote.available - kept[id])
        return to_text(id) + " lacks other items than the " + std::to_string(kept[id]) + " kept";
    }
    for (const auto& [name, count] : counts) cluster_.counts()[name] += count;
    return {};
  }

  const market::active_settings settings_{simulated_settings(), 0};
  const user_id seller_{derive_slot("bundles"), derive_ulid("seller of bundles")};
  std::map<listing_id, listing::quote> quotes_;  ///< `available` is the initial stock
  std::map<checkout_id, user_id> buyers_of_checkouts_;
};

}  // namespace

std::unique_ptr<workload> make_bundle_workload(simulated_cluster& cluster) {
  return std::make_unique<bundle_workload>(cluster);
}

}  // namespace resalehub::simulation
