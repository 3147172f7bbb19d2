#pragma once
/// The invariants across entities (docs/verify.md), as a pure function over the facts of a whole
/// market. verifier.hpp collects the facts from a running cluster. Any thread.

#include <map>
#include <string_view>
#include <vector>

#include "actors/entity/audit.hpp"
#include "actors/entity/feed.hpp"
#include "actors/money/balance.hpp"
#include "actors/money/ledger.hpp"
#include "actors/verify/report.hpp"

namespace resalehub::verify {

struct entity_facts {
  audited_entity audit;  ///< `state` may be empty unless `is_state_checked`
  /// The entity changed while the facts were collected, so they need not agree with its state.
  bool has_changed = false;
};

/// The latest public events that one partition has for one account, as positions in its feed.
struct feed_facts {
  std::uint64_t last = 0;
  std::uint64_t last_due = 0;  ///< of the events that are older than `fan_out_delay_max`
};
inline constexpr milliseconds fan_out_delay_max{60'000};

/// The stored messages of a room.
struct message_facts {
  std::uint64_t count = 0;
  std::uint64_t last_seq = 0;
};

struct market_facts {
  std::map<entity_id, entity_facts> entities;
  std::vector<ledger::transaction> transactions;
  std::vector<balance::payout_item> payout_items;
  std::map<entity_id, message_facts> messages;
  std::map<std::pair<user_id, std::uint16_t>, feed_facts> feeds;  ///< by account and partition
};

/// Returns true if an invariant needs the state of entities of this kind.
bool is_state_checked(kind_prefix kind);

verification check_invariants(const market_facts& facts);

}  // namespace resalehub::verify
