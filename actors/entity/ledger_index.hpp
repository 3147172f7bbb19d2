#pragma once
/// The name of the ledger's index (actors/money/ledger.hpp). The runtime needs it, because it
/// copies these rows into the audit log.

#include <string_view>

namespace resalehub::ledger {

inline constexpr std::string_view transactions_index = "ledger";

}  // namespace resalehub::ledger
