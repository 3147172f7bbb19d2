#include "gateway/providers/sendcloud/provider.hpp"
#include "gateway/providers/stripe/provider.hpp"

namespace resalehub {
namespace {

/// Returns null if another provider is chosen, and fails if it finds its own keys then.
template <class Provider>
using provider_loader = result<std::shared_ptr<Provider>> (*)(const options&);

template <class Provider>
result<std::shared_ptr<Provider>> load_chosen(
    const options& set, std::initializer_list<provider_loader<Provider>> loaders) {
  std::shared_ptr<Provider> chosen;
  for (const auto load : loaders) {
    TRY(provider, load(set));
    if (provider) chosen = provider;
  }
  return chosen;
}

}  // namespace

result<std::shared_ptr<payment_provider>> load_payment_provider(const options& set) {
  return load_chosen<payment_provider>(set, {stripe::load_provider});
}

result<std::shared_ptr<carrier_provider>> load_carrier_provider(const options& set) {
  return load_chosen<carrier_provider>(set, {sendcloud::load_provider});
}

}  // namespace resalehub
