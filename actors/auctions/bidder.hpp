#pragma once
/// The auctions in which one person has bid. It lists them for that person, limits their number
/// and removes the bids after a hindrance. The listings decide on the
/// bids and report here. It has the slot and the ULID of its account.

#include <map>

#include "actors/accounts/departure_commands.hpp"
#include "actors/accounts/trust.hpp"
#include "actors/catalog/auctions/bid_reports.hpp"

namespace resalehub::bidder {

using bidder_id = id<kind_prefix{"bdr"}.packed>;
inline bidder_id derive_id(const user_id& person) { return {person.slot, person.unique}; }

/// A further auction replaces the oldest one that has ended.
inline constexpr std::size_t auctions_max = 500;

/// Returns the index of the listings on which a person has bid, newest first.
inline std::string bids_index(const user_id& person) { return "bids/" + to_text(person); }
/// The value of the bidder's one row among the person's offers. The departure of a banned person
/// finds the bidder by it, so it sends nothing for people who have never bid.
inline constexpr std::string_view offers_row = "bidder";

BOOST_DEFINE_ENUM_CLASS(phase, active)

struct entry {
  resalehub::listing_id listing_id;
  instant joined_at;
  /// The auction counts against the limit until this time, and while the person leads or has won.
  instant counts_until = {};
  std::optional<auctions::note_bid> latest = {};  ///< empty if no bid has been reported
  bool is_removed = false;
  since_format<9, bool> was_abandoned = {};  ///< bought at once, and not paid
};
struct state {
  user_id person;
  std::map<listing_id, entry> entries;
  std::uint64_t version = 0;
};
RESALEHUB_DESCRIBE(entry, listing_id, joined_at, counts_until, latest, is_removed, was_abandoned)
RESALEHUB_DESCRIBE(state, person, entries, version)

/// Sent by the person before their first bid in an auction. Refused with too_much_reserved.
struct admit {
  listing_id listing;
  trust_level trust = trust_level::newcomer;
  static constexpr std::uint32_t since_format = 8;
};
struct note_block {  ///< Sent by the room list of a person who has blocked this one.
  static constexpr std::uint32_t since_format = 9;
};
struct read {  ///< Refused with not_found if the person has never bid.
  static constexpr std::uint32_t since_format = 8;
};
RESALEHUB_DESCRIBE(admit, listing, trust)

struct entry_set {
  user_id person;
  bidder::entry entry;
  std::optional<listing_id> replaced = {};
};
struct all_removed {};
RESALEHUB_DESCRIBE(entry_set, person, entry, replaced)
using event = std::variant<entry_set, all_removed>;

struct view {  ///< For the export of the person's data.
  std::vector<entry> bids;
};
RESALEHUB_DESCRIBE(view, bids)

RESALEHUB_PROTOCOL(
    bidder_id, view,
    command_list<no_reply<admit, auctions::note_bid, departure::report_standing, note_block>>,
    query_list<internal_reply<view, read>>)

}  // namespace resalehub::bidder
