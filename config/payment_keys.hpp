#pragma once
/// What the keys of the payment provider say about the market, for the code below the providers
/// (gateway/providers/payment_provider.hpp). A pure function, any thread.

#include "config/current_options.hpp"

namespace resalehub {

struct payment_keys {
  bool is_provider = false;  ///< false for the sandbox, and without payments
  bool is_live = false;
  bool has_test_key = false;
  bool has_form_key = false;  ///< the shop can show the provider's payment form
  bool are_awaited = false;   ///< only their mode is known (app/recorded_mode.hpp)
};

/// Returns the text that stands for a secret key which this node has not received yet.
inline std::string awaited_payment_key(bool is_live) { return is_live ? "sk_live_" : "sk_test_"; }

inline payment_keys payment_keys_of(const options& set) {
  const bool is_live = set.stripe_api_secret->find("k_live_") == 1;
  return {.is_provider = *set.payments_provider != "sandbox" && *set.payments_provider != "none",
          .is_live = is_live,
          .has_test_key = set.stripe_api_secret->find("k_test_") == 1 ||
                          set.stripe_publishable_key->find("k_test_") == 1,
          .has_form_key = !set.stripe_publishable_key->empty(),
          .are_awaited = is_set_in_browser(set.stripe_api_secret) &&
                         *set.stripe_api_secret == awaited_payment_key(is_live)};
}

inline bool has_live_payments(const options& set) {
  const auto keys = payment_keys_of(set);
  return keys.is_provider && keys.is_live;
}

}  // namespace resalehub
