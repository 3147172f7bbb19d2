#pragma once
/// The port through which a deletion (actors/accounts/deletion.hpp) has the runtime erase a
/// person's data, and the computed indexes from which the gateway reads that data. A holder is an
/// entity with data of the person. Values, any thread.

#include "actors/entity/entity.hpp"

namespace resalehub::erasure {

/// A call passes a packed `step`, and its answer is the next one. A step does a bounded amount of
/// work in one log entry, and may be repeated.
inline constexpr std::string_view port = "erasure";

enum class stage {
  find_open_money,
  // These three go through all partitions once, which is a round.
  find_holder,
  notify_holder,  ///< sends `erase_person`
  rewrite_holder,
  // These two go through all partitions after the last round.
  redact_responses,
  drop_holder_rows,
  redact_earlier_feed,  ///< only after a split or merge
  ended,
};
BOOST_DESCRIBE_ENUM(stage, find_open_money, find_holder, notify_holder, rewrite_holder,
                    redact_responses, drop_holder_rows, redact_earlier_feed, ended)

struct step {
  user_id person;
  erasure::stage stage;
  slot_number slot = 0;   ///< any slot of the partition in which the step runs
  entity_id holder = {};  ///< the current holder, or the entity after which the search continues
  std::string from = {};  ///< the position in the rows of the stage
  /// An earlier step has found personal data, a pending delivery or open money.
  bool has_found_work = false;
  /// `holder` and `from` are valid only while the slots of the partition have this version.
  std::uint64_t slots_version = 0;
  /// The partitions that may have had the person's slot, and how many of them are finished.
  std::vector<std::uint16_t> earlier_feeds = {};
  std::uint32_t redacted_feeds = 0;
  instant started_at = {};  ///< of the round
  /// The earliest time at which the law no longer requires the data of a holder that was left out.
  std::optional<instant> kept_until = {};
};
RESALEHUB_DESCRIBE(step, person, stage, slot, holder, from, has_found_work, slots_version,
                   earlier_feeds, redacted_feeds, started_at, kept_until)

/// Each partition has one row in this index. Its value changes whenever an erasure is complete.
inline constexpr std::string_view marker_index = "erasure_marker";

/// Returns the index that has a row for each person whose data is partly erased in this entity.
inline std::string unfinished_index(const entity_id& holder) {
  return "erasing/" + to_text(holder);
}

// -- computed indexes -----------------------------------------------------------------------------
// The name is the prefix and the person's id. A scan with a slot returns one row with a packed
// vector of `finding`. Its key is the `from` of the next scan, or empty at the end.

inline constexpr std::string_view export_prefix = "$export/";
inline constexpr std::string_view open_money_prefix = "$open_money/";

struct finding {
  entity_id holder;
  std::string json = {};  ///< one entry of the export
};
RESALEHUB_DESCRIBE(finding, holder, json)

}  // namespace resalehub::erasure
