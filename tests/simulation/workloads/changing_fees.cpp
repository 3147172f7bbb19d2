#include "tests/simulation/workloads/changing_fees.hpp"

#include <algorithm>

#include "actors/market/fees.hpp"
#include "actors/trade/fee_preview.hpp"
#include "base/encoding/json.hpp"

namespace resalehub::simulation {
namespace {

using market::fee_payer;
using market::fee_rule;

const std::vector<std::string> fee_categories{"bikes", "bikes.city", "books"};

// -- the model: fees in ten-thousandths of a minor unit -------------------------------------------

std::int64_t model_fee(const std::vector<fee_rule>& rules, fee_payer payer,
                       const checkout::wanted_line& line, std::int64_t quantity,
                       std::int64_t amount) {
  for (const auto& rule : rules) {
    if (rule.payer != payer || (rule.currency && rule.currency != line.listing.unit_price.currency))
      continue;
    if (rule.category && !(line.listing.category + '.').starts_with(rule.category->value + '.'))
      continue;
    const auto pieces = 10'000 * quantity;
    return std::clamp(amount * rule.percent_bp.value + pieces * rule.fixed.value,
                      pieces * rule.floor.value, rule.cap ? pieces * rule.cap->value : INT64_MAX);
  }
  return 0;
}

std::int64_t model_rounded(std::int64_t fee) { return fee / 10'000 + (fee % 10'000 > 5000); }

bool explain_cards(const std::vector<fee_rule>& rules, const checkout::start& wanted) {
  return std::ranges::all_of(wanted.lines, [&](const checkout::wanted_line& line) {
    const auto amount = line.listing.unit_price.amount;
    return line.buyer_price->amount ==
           amount + model_rounded(model_fee(rules, fee_payer::buyer, line, 1, amount));
  });
}

std::int64_t model_earning(const std::vector<fee_rule>& rules, const checkout::start& wanted,
                           const order::details& sold) {
  std::int64_t earning = sold.delivery_fee;
  std::int64_t fee = 0;
  for (const auto& one : sold.lines) {
    const auto& line = wanted.lines.at(one.number - 1);
    auto amount = line.listing.unit_price.amount * line.quantity;
    if (sold.discounts.contains(one.number)) amount -= sold.discounts.at(one.number).seller;
    earning += amount;
    fee +=
        std::min(model_fee(rules, fee_payer::seller, line, line.quantity, amount), amount * 10'000);
  }
  return earning - model_rounded(fee);
}

std::int64_t posted_to(ledger::account_kind account, const ledger::transaction& posted) {
  std::int64_t sum = 0;
  for (const auto& entry : posted.entries)
    if (entry.account == account) sum += entry.amount;
  return sum;
}

}  // namespace

changing_fees::changing_fees(simulated_cluster& cluster, std::vector<currency> currencies)
    : cluster_(cluster),
      random_(cluster.options().seed, "fee rules"),
      currencies_(std::move(currencies)) {}

// -- the owner ------------------------------------------------------------------------------------

void changing_fees::start() {
  save_rules_repeatedly();
  spread_rules_repeatedly();
}

fee_rule changing_fees::draw_rule() {
  fee_rule rule{.payer = random_.below(2) == 0 ? fee_payer::seller : fee_payer::buyer,
                .percent_bp = random_.between(0, random_.below(8) == 0 ? 10'000 : 2000)};
  if (random_.below(2) == 0) rule.category = random_.one_of(fee_categories);
  if (random_.below(3) == 0) return rule;
  rule.currency = random_.one_of(currencies_);
  // Some fixed parts exceed the prices.
  if (random_.below(2) == 0) rule.fixed = random_.between(1, random_.below(8) == 0 ? 20'000 : 200);
  if (random_.below(2) == 0) rule.floor = random_.between(1, 600);
  if (random_.below(2) == 0) rule.cap = rule.floor.value + random_.between(0, 600);
  return rule;
}

void changing_fees::save_rules_repeatedly() {
  if (is_stopped_) return;
  auto& saved = revisions_.emplace_back();
  for (auto count = random_.below(7); count > 0; --count) saved.push_back(draw_rule());
  cluster_.time().after(random_.exponential(3000) * millisecond_ns,
                        [this] { save_rules_repeatedly(); });
}

/// A node that has restarted has revision 0 until it is chosen here.
void changing_fees::spread_rules_repeatedly() {
  if (is_stopped_) return;
  const auto newest = revisions_.size() - 1;
  for (machine_number number = 1; number <= cluster_.machines(); ++number) {
    const auto& node = cluster_.at(number).running;
    if (!node || random_.below(2) == 0 || node->settings().current()->revision() == newest)
      continue;
    auto document = node->settings().defaults()->document();
    document.fees = revisions_.back();
    node->settings().install(std::move(document), newest);
  }
  cluster_.time().after(100 * millisecond_ns, [this] { spread_rules_repeatedly(); });
}

// -- purchases ------------------------------------------------------------------------------------

void changing_fees::describe(listing::quote& quote, listing::details& details) {
  quote.category = random_.one_of(fee_categories);
  quote.shipping_options = {
      {shipping_method::standard, money{random_.between(0, 900), quote.unit_price.currency}}};
  details.category = quote.category;
  details.shipping_options = quote.shipping_options;
}

void changing_fees::read_cards(const checkout_id& id, checkout::start& wanted) {
  const auto& node =
      cluster_.at(static_cast<machine_number>(random_.between(1, cluster_.machines()))).running;
  for (auto& line : wanted.lines)
    line.buyer_price = node ? market::buyer_price(*node->settings().current(),
                                                  line.listing.category, line.listing.unit_price)
                            : line.listing.unit_price;
  purchases_[id] = {.wanted = wanted, .revision = revisions_.size() - 1};
}

void changing_fees::check_paid(const checkout::view& paid) {
  const auto& [wanted, revision] = purchases_.at(paid.id);
  auto expected = -paid.totals.discount.amount;
  std::map<user_id, std::int64_t> shipping;
  for (const auto& line : wanted.lines) {
    const auto& quote = line.listing;
    expected += line.buyer_price->amount * line.quantity;
    auto& highest = shipping[quote.seller_id];
    highest = std::max(highest, quote.shipping_options.front().price.value.amount);
  }
  for (const auto& [seller, amount] : shipping) expected += amount;
  if (paid.totals.total.amount != expected)
    cluster_.report_violation("fees", "the cards and the delivery make " +
                                          std::to_string(expected) + ", but the buyer has paid " +
                                          to_json(paid));
  cluster_.counts()["fees: purchases while the rules changed"] += revision + 1 < revisions_.size();
}

// -- audit ----------------------------------------------------------------------------------------

void changing_fees::check_orders(const verify::market_facts& facts) {
  std::map<entity_id, std::vector<ledger::transaction>> by_source;
  for (const auto& one : facts.transactions) by_source[one.source].push_back(one);
  for (const auto& [id, entity] : facts.entities) {
    if (!order_id::has_same_kind(id)) continue;
    const auto sold = unpack_trusted<order::state>(entity.audit.state);
    if (purchases_.contains(sold.checkout)) check_order(sold, by_source[id]);
  }
}

void changing_fees::check_order(const order::state& sold,
                                const std::vector<ledger::transaction>& posted) {
  const auto& wanted = purchases_.at(sold.checkout).wanted;
  const auto fail = [&](const std::string& sentence) {
    cluster_.report_violation("fees", sentence + ": " + to_json(order::view_of(sold, {})));
  };
  auto by_cards = sold.details.delivery_fee;
  for (const auto& line : sold.details.lines)
    by_cards += wanted.lines.at(line.number - 1).buyer_price->amount * line.item.quantity;
  for (const auto& [number, discount] : sold.details.discounts)
    by_cards -= discount.seller + discount.marketplace;
  const auto sale = std::ranges::find(posted, ledger::reason::sale, &ledger::transaction::reason);
  if (sale == posted.end() || posted_to(ledger::account_kind::payment, *sale) != -by_cards)
    return fail("the ledger does not have the prices on the cards");

  auto income = ledger::shares_of(order::sale_of(sold)).marketplace_discount;
  for (const auto& one : posted) income += posted_to(ledger::account_kind::commission, one);
  const auto explain_order = [&](const rules& in_force) {
    if (!explain_cards(in_force, wanted) || model_earning(in_force, wanted, sold.details) !=
                                                posted_to(ledger::account_kind::seller, *sale))
      return false;
    order::fee_preview preview{in_force};
    preview.add(sold);
    const auto sums = preview.comparisons().at(0);
    return sums.would_earn == sums.earned &&
           sums.earned.seller_fees + sums.earned.buyer_fees == income;
  };
  const rules never_saved{{.percent_bp = wanted.terms.commission_bp}};
  if (!explain_order(never_saved) &&
      std::none_of(revisions_.begin() + 1, revisions_.end(), explain_order))
    return fail("no revision of the rules explains the fees and reproduces them in the preview");

  const auto kept = order::sale_of(sold);
  cluster_.counts()["fees: orders with a buyer's fee"] += kept.buyer_fee > 0;
  cluster_.counts()["fees: orders that returned a part of it"] +=
      kept.returned_buyer_fee > 0 && kept.returned_buyer_fee < kept.buyer_fee;
}

}  // namespace resalehub::simulation
