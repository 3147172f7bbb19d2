#pragma once
/// Recognises the names with which a person could pose as the market or its staff, in English,
/// German, Spanish and French (docs/rules/strangers.md). A pure function, any thread.

#include <string_view>

namespace resalehub {

/// Returns true if `name` resembles `market_name`, or has a staff word such as "support" or a check
/// mark. A market's name of one word may be a common word, so it may stand among other words.
bool poses_as_market(std::string_view name, std::string_view market_name);

}  // namespace resalehub
