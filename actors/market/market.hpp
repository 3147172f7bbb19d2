#pragma once
/// The entity that numbers and stores the revisions of the settings, their pictures, and who has
/// become the first owner. A market has one. Documents and pictures are rows, not part of its
/// state: every node reads the newest document into its `settings_copy`, so no purchase and no
/// page asks this entity.

#include <optional>
#include <set>
#include <string>
#include <variant>
#include <vector>

#include "actors/entity/entity.hpp"
#include "actors/market/announcement.hpp"
#include "actors/market/settings.hpp"

namespace resalehub::market {

using market_id = id<kind_prefix{"mkt"}.packed>;
inline market_id derive_id(market_parts parts) {
  return {parts.trade_slot(derive_slot("market")), derive_ulid("market")};
}

inline constexpr std::uint64_t revisions_kept = 200;
inline constexpr std::size_t pictures_max = 3000;
inline constexpr std::size_t picture_bytes_max = 512 << 10;

/// Each saved revision is announced to all nodes by a push on this channel, which no client can
/// subscribe to.
inline constexpr std::string_view settings_channel = "market";

// -- rows: each key is followed by the id of the entity -------------------------------------------

/// By `row_key::ascending(revision)`: packed `market_settings`, and a packed `revision_summary`.
inline constexpr std::string_view documents_index = "market/documents";
inline constexpr std::string_view history_index = "market/history";
/// By hash: a packed `market_picture`.
inline constexpr std::string_view pictures_index = "market/pictures";
/// By `row_key::ascending(bucket)`: throwaway mail domains, each followed by a line feed.
inline constexpr std::string_view throwaway_index = "market/throwaway";
inline constexpr std::uint32_t throwaway_buckets = 64;

struct revision_summary {
  std::uint64_t revision = 0;
  instant at = {};
  std::optional<user_id> author = {};          ///< empty: an operator
  std::vector<std::string> changed = {};       ///< see `changed_members`
  std::optional<std::uint64_t> restored = {};  ///< the earlier revision that this one repeats
};
RESALEHUB_DESCRIBE(revision_summary, revision, at, author, changed, restored)

struct market_picture {
  std::string content_type;
  std::string bytes;
};
RESALEHUB_DESCRIBE(market_picture, content_type, bytes)

// -- state ----------------------------------------------------------------------------------------

BOOST_DEFINE_ENUM_CLASS(phase, active)

/// The latest change of `market_settings::next_fees`.
struct fee_announcement {
  std::uint64_t revision = 0;
  std::optional<user_id> author = {};
  std::optional<announced_fees> next = {};
};
RESALEHUB_DESCRIBE(fee_announcement, revision, author, next)

struct state {
  std::uint64_t version_for_clients = 0;  ///< the newest revision
  std::set<std::string> pictures;
  std::optional<user_id> first_owner;
  std::uint64_t version = 0;
  std::optional<legal_duties> duties = {};  ///< of the newest revision, to report their changes
  since_format<8, fee_announcement> announced = {};
  announcement::notified_pages notified = {};
  since_format<10, bool> has_announced_safeguards = {};
  static constexpr std::string_view packed_only_if_set[] = {"duties", "notified"};
};
RESALEHUB_DESCRIBE(state, version_for_clients, pictures, first_owner, version, duties, announced,
                   notified, has_announced_safeguards)

// -- commands -------------------------------------------------------------------------------------

/// Sent by an administrator or an operator, with the revision that `changed` refers to as the
/// expected version. The reply is the `revision_summary`.
struct save {
  market_settings document;
  std::optional<user_id> author = {};
  std::vector<std::string> changed = {};
  std::optional<std::uint64_t> restored = {};
  since_format<9, user_id> reported_by = {};  ///< see `user::report_change`
};
/// Sent by an administrator or an operator, after the gateway has decoded the picture.
struct add_picture {
  std::string hash;
  market_picture picture;
};
/// Sent by the gateway, after it has checked the link. Refused with `gone` if another person has
/// used a link before.
struct claim_ownership {
  user_id owner;
  /// With the owner's session, the market sends the role, and the reply waits for the answer.
  since_format<9, std::uint64_t> session = {};
};
/// Sent by an operator at the start of `market import`. It only leaves an entry in the audit log.
struct note_import {};
/// Sent by an administrator who ends the trial. It only leaves an entry in the audit log.
struct note_trial_end {
  static constexpr std::uint32_t since_format = 8;
};
/// Sent by an administrator. Replaces all rows of `throwaway_index`; a missing bucket is empty.
struct set_throwaway_domains {
  std::vector<std::string> buckets = {};
  static constexpr std::uint32_t since_format = 8;
};
/// Sent by each node that applies the safeguards although the market had them off. The first one
/// notifies the staff, and its reply is marked as created.
struct announce_safeguards {
  static constexpr std::uint32_t since_format = 10;
};
/// Sent by a timer, which each save sets again while fees are announced.
struct start_fees {
  std::uint64_t revision;
  market_settings document;  ///< of that revision
  static constexpr std::uint32_t since_format = 8;
};
RESALEHUB_DESCRIBE(start_fees, revision, document)
RESALEHUB_DESCRIBE(save, document, author, changed, restored, reported_by)
RESALEHUB_DESCRIBE(add_picture, hash, picture)
RESALEHUB_DESCRIBE(claim_ownership, owner, session)
RESALEHUB_DESCRIBE(set_throwaway_domains, buckets)

/// Returns true if the change moves no money and weakens no protection, so nobody is notified.
bool is_cosmetic(const save& c);
/// Returns the changed members for a notice, such as "fees, name".
std::string describe_changes(const save& c);

// -- events ---------------------------------------------------------------------------------------

struct saved {
  revision_summary summary;
  static constexpr std::string_view audit_action = "market.saved";
  std::string audit_detail() const { return "revision " + std::to_string(summary.revision); }
};
struct picture_added {
  std::string hash;
};
struct ownership_claimed {
  user_id owner;
  static constexpr std::string_view audit_action = "market.ownership_claimed";
};
struct duties_changed {
  legal_duties duties;
};
struct fees_announced {
  fee_announcement announced;
};
struct safeguards_announced {};
using event = std::variant<saved, picture_added, ownership_claimed, duties_changed, fees_announced,
                           announcement::page_notified, safeguards_announced>;
RESALEHUB_DESCRIBE(fees_announced, announced)
RESALEHUB_DESCRIBE(duties_changed, duties)
RESALEHUB_DESCRIBE(saved, summary)
RESALEHUB_DESCRIBE(picture_added, hash)
RESALEHUB_DESCRIBE(ownership_claimed, owner)

RESALEHUB_PROTOCOL(
    market_id, void,
    command_list<
        internal_reply<revision_summary, save>,
        no_reply<add_picture, claim_ownership, note_import, set_throwaway_domains, note_trial_end,
                 start_fees, announcement::notify_page, announce_safeguards, receive_answer>>)

}  // namespace resalehub::market
