#pragma once
/// Reads the options of the gateway: sign-in, rate limits, live connections.

#include "actors/market/settings.hpp"
#include "base/result.hpp"
#include "config/options.hpp"
#include "gateway/routing/gateway_options.hpp"

namespace resalehub {

/// Returns the settings that apply until the market saves its own. Fails with a sentence for the
/// operator if the file with the categories is missing or invalid, or if the currency is unknown.
result<market::market_settings> default_settings_of(const options& set);

/// Returns the currencies of payments.currencies. Fails like `default_settings_of`, which calls it.
result<std::vector<currency>> provider_currencies_of(const options& set);

/// Returns the gateway's options, which refer to `set`.
gateway_options gateway_options_of(const options& set);
gateway_options gateway_options_of(const options&&) = delete;

psp::webhook_reader make_sandbox_webhook_reader(const std::string& secret);

}  // namespace resalehub
