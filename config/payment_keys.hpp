#pragma once
/// What the keys of the payment provider say about the market, for the code below the providers
/// (gateway/providers/payment_provider.hpp). A pure function, any thread.

#include "config/options.hpp"

namespace resalehub {

struct payment_keys {
  bool is_provider = false;  ///< false for the sandbox, and without payments
  bool is_live = false;
  bool has_test_key = false;
  bool has_form_key = false;  ///< the shop can show the provider's payment form
};

inline payment_keys payment_keys_of(const options& set) {
  return {.is_provider = *set.payments_provider != "sandbox" && *set.payments_provider != "none",
          .is_live = set.stripe_api_secret->find("k_live_") == 1,
          .has_test_key = set.stripe_api_secret->find("k_test_") == 1 ||
                          set.stripe_publishable_key->find("k_test_") == 1,
          .has_form_key = !set.stripe_publishable_key->empty()};
}

}  // namespace resalehub
