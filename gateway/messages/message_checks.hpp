#pragma once
/// The checks of a market's settings that need ICU, which the rules in actors/ do not use: its data
/// differs between the machines of a cluster. Any thread.

#include <vector>

#include "actors/market/settings.hpp"
#include "base/problem.hpp"

namespace resalehub {

/// Returns a problem for each text of the owner that is no ICU message, for each `mail.` text that
/// is unknown, has a placeholder without a value or lacks a one-time code, for an unknown time
/// zone, and for each unknown country.
std::vector<field_problem> check_texts_and_zone(const market::market_settings& settings);

/// Returns a problem for each text of `is_security_text` that `stored` does not have already.
std::vector<field_problem> check_security_texts(const market::market_settings& settings,
                                                const market::market_settings& stored);

}  // namespace resalehub
