#pragma once
/// Reads the options of the gateway: sign-in, rate limits, live connections.

#include "base/result.hpp"
#include "config/options.hpp"
#include "gateway/routing/gateway_options.hpp"

namespace resalehub {

/// Fails with a sentence for the operator if the file with the categories is missing or invalid, or
/// if the main currency is unknown.
result<done> check_catalog_options(const options& set);

/// Returns the gateway's settings, which refer to `set`. Call check_catalog_options() first.
gateway_options gateway_options_of(const options& set);
gateway_options gateway_options_of(const options&&) = delete;

}  // namespace resalehub
