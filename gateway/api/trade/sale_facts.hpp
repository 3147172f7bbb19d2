#pragma once
/// Reads what a cart or a checkout has to know about its listings and their sellers. All queries
/// leave together, however many lines there are. Used by the request's coroutine only.

#include "actors/trade/bundle_discount.hpp"
#include "actors/trade/checkout/checkout.hpp"
#include "gateway/routing/early_reads.hpp"
#include "gateway/routing/request_context.hpp"

namespace resalehub {

struct wanted_sale_facts {
  std::vector<listing_id> listings = {};
  /// By seller. Only the discounts of a seller with several pieces are read.
  std::map<user_id, std::int64_t> pieces = {};
  bool with_seller_terms = false;  ///< counts only if the market asks for the kinds of sellers
  bool with_blocks = false;
};

struct sale_facts {
  /// In the order of the listings; empty for one that no longer exists.
  std::vector<std::optional<listing::quote>> quotes;
  bundle_discount::by_seller discounts;
  std::map<user_id, decltype(checkout::wanted_line::seller_terms)> seller_terms;
  std::set<user_id> blocking_sellers;  ///< they have blocked the caller
  std::uint64_t leadership = 0;        ///< of the answer about the last seller's blocks
};

wanted_sale_facts facts_wanted_for(const std::vector<sale_line>& lines);

/// Without `early`, the queries wait for their proofs.
task<result<sale_facts>> read_sale_facts(const request_context& context,
                                         const wanted_sale_facts& wanted,
                                         early_reads* early = nullptr);

}  // namespace resalehub
