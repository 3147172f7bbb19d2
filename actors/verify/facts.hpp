#pragma once
/// The facts that the verifier (verifier.hpp) reads from a market and passes to the checks
/// (invariants.hpp). Each fact is passed once and then forgotten. One thread at a time.

#include "actors/entity/audit.hpp"
#include "actors/money/balance.hpp"
#include "actors/money/ledger.hpp"

namespace resalehub::verify {

/// All rows are read after the first pass over their entity and before the second.
enum class pass : std::uint8_t { first, second };

/// The stored messages of a room.
struct message_facts {
  std::uint64_t count = 0;
  std::uint64_t last_seq = 0;
};

/// The latest public events that one partition has for one account, as positions in its feed.
struct feed_facts {
  user_id account;
  std::uint16_t partition = 0;
  std::uint64_t last = 0;
  std::uint64_t last_due = 0;  ///< of the events that are older than `fan_out_delay_max`
};
inline constexpr milliseconds fan_out_delay_max{60'000};

/// A row of `totals_index` in one partition.
struct totals_facts {
  std::string key;
  figure_sums sums;
};

class fact_sink {
 public:
  virtual ~fact_sink() = default;
  virtual void add_entity(const audited_entity& entity, pass when) = 0;
  virtual void add_transaction(const ledger::transaction& transaction) = 0;
  virtual void add_payout_item(const balance::payout_item& item) = 0;
  virtual void add_messages(const entity_id& room, const message_facts& messages) = 0;
  /// May be called several times for an account and a partition; the highest positions count.
  virtual void add_feed(const feed_facts& feed) = 0;
  /// Is called once for each partition, before the totals are read.
  virtual void add_unfilled_slots(std::uint32_t slots) = 0;
  virtual void add_totals(const totals_facts& row) = 0;
};

}  // namespace resalehub::verify
