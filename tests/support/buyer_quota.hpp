#pragma once
/// For tests that start a checkout without the gateway. A value, any thread.

#include "actors/trade/checkout/checkout.hpp"

namespace resalehub {

/// Returns the `start::quota` that the gateway sends. The buyers of a slot share a network address.
inline checkout::quota_facts quota_facts_of(const user_id& buyer,
                                            trust_level trust = trust_level::newcomer) {
  return {.network = std::uint64_t{buyer.slot}, .trust = trust};
}

}  // namespace resalehub
