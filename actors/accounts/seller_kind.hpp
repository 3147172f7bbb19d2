#pragma once
/// Whether a seller is a private person or a business, and what follows from that for a sale
/// (docs/rules/duties.md). Values and pure functions, any thread.

#include <cstdint>

#include "actors/market/duties.hpp"
#include "base/described.hpp"
#include "base/time.hpp"

namespace resalehub {

BOOST_DEFINE_ENUM_CLASS(seller_kind, private_, business)

/// A checkout and its order keep these. They name the seller's declaration and do not copy it, so
/// a purchase stores no personal data of the seller.
struct seller_terms {
  seller_kind kind = seller_kind::private_;
  std::uint32_t declaration = 0;  ///< see `user::declarations_index`
  std::int64_t return_days = 0;   ///< the return period that the shop shows to the buyer
  milliseconds return_ms = {};    ///< from the receipt
};
RESALEHUB_DESCRIBE(seller_terms, kind, declaration, return_days, return_ms)

/// By law the day of the receipt does not count, and the last day counts whole. One further day
/// covers that in every time zone.
inline seller_terms seller_terms_for(const market::seller_kind_duty& duty, seller_kind kind,
                                     std::uint32_t declaration) {
  const bool is_business = kind == seller_kind::business;
  const auto days = is_business ? duty.withdrawal_days.value : duty.private_return_days.value;
  return {.kind = kind,
          .declaration = declaration,
          .return_days = days,
          .return_ms = std::chrono::days{is_business ? days + 1 : days}};
}

}  // namespace resalehub
