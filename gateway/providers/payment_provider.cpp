#include "gateway/providers/payment_provider.hpp"

#include "gateway/providers/stripe/provider.hpp"

namespace resalehub {

result<std::shared_ptr<payment_provider>> load_payment_provider(const options& set) {
  // Each function returns null if another provider is chosen, and fails if it finds its keys then.
  constexpr std::array loaders{&stripe::load_provider};
  std::shared_ptr<payment_provider> chosen;
  for (const auto load : loaders) {
    TRY(provider, load(set));
    if (provider) chosen = provider;
  }
  return chosen;
}

}  // namespace resalehub
