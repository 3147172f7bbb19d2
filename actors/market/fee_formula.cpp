#include "actors/market/fee_formula.hpp"

#include <algorithm>
#include <array>

namespace resalehub::market {
namespace {

/// A fee before rounding, in ten-thousandths of a minor unit.
__extension__ using exact_fee = __int128;
constexpr exact_fee exact_minor_unit = 10'000;

exact_fee exact_fee_of(const fee_formula& formula, std::int64_t quantity, std::int64_t amount) {
  const auto for_each_piece = exact_minor_unit * quantity;
  const auto fee = std::max(exact_fee{amount} * formula.percent_bp + for_each_piece * formula.fixed,
                            for_each_piece * formula.floor);
  return formula.cap ? std::min(fee, for_each_piece * *formula.cap) : fee;
}

/// Rounds to the nearest minor unit. Exactly one half goes to the payer.
std::int64_t round_fee(exact_fee fee) {
  return static_cast<std::int64_t>((fee + exact_minor_unit / 2 - 1) / exact_minor_unit);
}

}  // namespace

std::int64_t buyer_fee(const listing_fees& fees, std::int64_t unit_price) {
  return fees.buyer && unit_price > 0 ? round_fee(exact_fee_of(*fees.buyer, 1, unit_price)) : 0;
}

std::int64_t seller_fee(std::span<const sold_pieces> lines) {
  exact_fee sum = 0;
  for (const auto& [formula, quantity, amount] : lines)
    if (formula)
      sum += std::min(exact_fee_of(*formula, quantity, amount), exact_minor_unit * amount);
  return round_fee(sum);
}

fee_quote quote_fees(const listing_fees& fees, const money& price) {
  const auto [amount, unit] = price;
  const auto of_buyer = buyer_fee(fees, amount);
  const auto of_seller =
      seller_fee(std::array{sold_pieces{.formula = fees.seller, .quantity = 1, .amount = amount}});
  return {.price = price,
          .buyer_fee = {of_buyer, unit},
          .buyer_price = {amount + of_buyer, unit},
          .seller_fee = {of_seller, unit},
          .seller_gets = {amount - of_seller, unit}};
}

}  // namespace resalehub::market
