#include "actors/trade/pricing.hpp"

#include "tests/support/every_entity.hpp"

namespace resalehub::pricing {

using namespace given_words;

namespace {

const auto eur = *currency::from_text("EUR");
const auto ann = nth<user_id>(1);
const auto eve = nth<user_id>(2);

money cents(std::int64_t amount) { return {amount, eur}; }
sale_line line(const user_id& seller, std::int64_t amount, std::int64_t quantity = 1) {
  return {.number = 1,
          .item = {.listing_id = {},
                   .seller_id = seller,
                   .title = "",
                   .quantity = quantity,
                   .unit_price = cents(amount)}};
}
std::int64_t discount_on_ten(const coupon::terms& terms) {
  return price_purchase({line(ann, 1000)}, {terms}, {}, eur).totals.discount.amount;
}

}  // namespace

TEST_CASE("the marketplace's coupon applies to what the seller's coupon leaves", "[pricing]") {
  const auto priced = price_purchase(
      {line(ann, 1000), line(ann, 1000, 2), line(eve, 999)},
      {{{.code = "ALL", .percent_off = 10}}, {{.code = "ANN", .amount_off = cents(100)}, ann}},
      {{ann, {{shipping_method::standard, cents(450)}}, shipping_method::standard}}, eur);
  CHECK((priced.totals == totals_view{cents(3999), cents(489), cents(450), cents(3960), cents(0)}));
  CHECK(priced.orders.at(ann).lines[0].seller_discount == 33);
  CHECK(priced.orders.at(ann).lines[1].seller_discount == 67);
  CHECK(priced.orders.at(eve).lines[0].seller_discount == 0);
  CHECK(priced.orders.at(eve).total.amount == 899);
}

TEST_CASE("a coupon needs its seller, its currency and its minimum spend", "[pricing]") {
  const money dollar{100, *currency::from_text("USD")};
  CHECK(discount_on_ten({{.code = "A", .percent_off = 5}, eve}) == 0);
  CHECK(discount_on_ten({{.code = "A", .amount_off = dollar}}) == 0);
  CHECK(discount_on_ten({{.code = "A", .percent_off = 5, .minimum_spend = dollar}}) == 0);
  CHECK(discount_on_ten({{.code = "A", .percent_off = 5, .minimum_spend = cents(1001)}}) == 0);
  CHECK(discount_on_ten({{.code = "A", .percent_off = 5, .minimum_spend = cents(1000)}}) == 50);
  CHECK(discount_on_ten({{.code = "A", .amount_off = cents(5000)}}) == 1000);
}

TEST_CASE("discounts never lose a cent or exceed their line", "[pricing]") {
  std::mt19937_64 random{1};
  const auto up_to = [&](std::uint64_t max) {
    return static_cast<std::int64_t>(1 + random() % max);
  };
  for (int run = 0; run < 300; ++run) {
    const std::uint64_t price_max = run % 2 == 0 ? 3 : money_amount_max;
    std::vector<sale_line> lines;
    for (auto n = up_to(sale_lines_max); n > 0; --n) {
      const auto quantity = up_to(1000);
      const auto price = up_to(price_max) - 1;
      lines.push_back(line(n % 3 == 0 ? ann : eve, price, quantity));
    }
    const auto priced =
        price_purchase(lines,
                       {{{.code = "ALL", .percent_off = up_to(100)}},
                        {{.code = "EVE", .amount_off = cents(up_to(price_max))}, eve}},
                       {}, eur);
    auto left = sum_line_totals(lines)->amount;
    for (const auto& one : priced.coupons) left -= one.amount.amount;
    REQUIRE(left == priced.totals.total.amount);
    for (const auto& [seller, order] : priced.orders) {
      left -= order.total.amount;
      for (const auto& [sold, by_seller, by_marketplace] : order.lines)
        REQUIRE(by_seller + by_marketplace <= sold.item.unit_price.amount * sold.item.quantity);
    }
    REQUIRE(left == 0);
  }
}

TEST_CASE("a seller's discount counts that seller's pieces and precedes the coupon", "[bundles]") {
  std::vector lines{line(ann, 333), line(ann, 1001, 2), line(eve, 999)};
  const bundle_discount::tier_list tiers{{{2, 5}, {3, 10}, {4, 50}}};
  grant_bundle_discounts(lines, {{ann, tiers}, {eve, tiers}});
  const auto priced = price_purchase(lines, {{{.code = "ANN", .percent_off = 50}, ann}}, {}, eur);
  CHECK((priced.bundle_discounts == std::vector<bundle_discount_view>{{ann, 10, cents(233)}}));
  CHECK(priced.coupons.at(0).amount == cents(1051));
  CHECK(priced.orders.at(ann).lines[0].seller_discount == 33 + 150);
  CHECK(priced.orders.at(ann).lines[1].seller_discount == 200 + 901);
  CHECK(priced.totals.total == cents(1051 + 999));
}

}  // namespace resalehub::pricing
