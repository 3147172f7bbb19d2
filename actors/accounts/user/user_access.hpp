#pragma once
/// The part of the user entity that says what an account may do: its roles, its standing and its
/// API keys (docs/api/sign-in.md). Keys and sessions share one sequence of numbers, so the gateway
/// checks both with `read_session`. A key is a MAC of its number and generation and is not stored.
/// Support acts as the user with a key that expires.

#include <map>

#include "actors/accounts/access_rights.hpp"
#include "actors/accounts/user/user_invitation.hpp"
#include "actors/accounts/user/user_membership.hpp"
#include "actors/entity/entity.hpp"
#include "actors/market/restriction_commands.hpp"

namespace resalehub::user {

inline constexpr std::size_t api_keys_max = 20;
/// How long the previous secret of a rotated key stays valid.
inline constexpr milliseconds key_overlap = std::chrono::hours{1};
/// The last use of a key is stored at most this often.
inline constexpr milliseconds key_use_interval = std::chrono::minutes{5};
inline constexpr milliseconds support_access_lifetime = std::chrono::minutes{30};

/// The indexes of the accounts that have a role, and of those that are suspended or banned.
inline constexpr std::string_view staff_index = "staff";
inline constexpr std::string_view restricted_index = "restricted";

BOOST_DEFINE_ENUM_CLASS(restriction_reason, fraud, abuse, spam, prohibited_items, other)

// -- state ----------------------------------------------------------------------------------------

struct api_key {
  personal<std::string> name;
  std::vector<std::string> scopes;
  instant created_at;
  std::optional<staff_session> support = {};
  std::uint64_t generation = 1;
  std::optional<instant> rotated_at = {};
  std::optional<instant> last_used_at = {};
};
RESALEHUB_DESCRIBE(api_key, name, scopes, created_at, support, generation, rotated_at, last_used_at)

struct privileges {
  //! The person's roles in the staff. Empty for buyers and sellers.
  std::vector<staff_role> roles = {};
  //! `good`, unless staff have restricted the account.
  account_standing standing = account_standing::good;
  //! The reason of a restriction. Null in good standing.
  std::optional<restriction_reason> standing_reason = {};
};
RESALEHUB_DESCRIBE_GROUP(privileges, roles, standing, standing_reason)

struct access_state {
  user::privileges privileges;
  std::map<std::uint64_t, api_key> api_keys;  ///< by number; at most one is for support
  std::optional<restriction::restriction_id> restriction_id = {};  ///< of the present standing
  since_format<8, std::vector<staff_invitation>> invitations = {};
  since_format<8, personal<membership_record>> membership = {};
  /// The moderation case that is the only cause of the present suspension.
  since_format<10, entity_id> suspending_case = {};
  static constexpr std::string_view packed_only_if_set[] = {"restriction_id"};
};
RESALEHUB_DESCRIBE(access_state, privileges, api_keys, restriction_id, invitations, membership,
                   suspending_case)

// -- commands -------------------------------------------------------------------------------------

struct set_roles {  ///< Sent by staff. The reply is the `view`.
  std::vector<staff_role> roles;
};
/// Sent by staff, a moderation case, or the present restriction after a successful appeal. The
/// reply is the `view`. A ban ends all sessions and keys. An account with a role cannot be
/// restricted, so that a moderator cannot lock out the administrators.
struct set_standing {
  account_standing standing;
  std::optional<restriction_reason> reason = {};
  std::optional<restriction::statement> statement = {};  ///< issued if the standing changes
};
struct open_support_access {  ///< Sent by staff. The reply is an encoded `key_grant`.
  staff_session support;
};
struct create_key {  ///< Sent by the user. The reply is an encoded `key_grant`.
  std::string name;
  std::vector<std::string> scopes;
};
struct edit_key {  ///< Sent by the user. The reply is the `key_summary` as JSON.
  std::uint64_t key;
  std::optional<std::string> name = {};
  std::optional<std::vector<std::string>> scopes = {};
};
struct rotate_key {  ///< Sent by the user. The reply is an encoded `key_grant`.
  std::uint64_t key;
};
struct revoke_key {  ///< Sent by the user. The reply is empty.
  std::uint64_t key;
};
struct note_key_use {  ///< Sent by the gateway. The reply is empty.
  std::uint64_t key;
};
struct check_standing {};  ///< Sent by a checkout. The reply is empty, or account_suspended.
RESALEHUB_DESCRIBE(set_roles, roles)
RESALEHUB_DESCRIBE(set_standing, standing, reason, statement)
RESALEHUB_DESCRIBE(open_support_access, support)
RESALEHUB_DESCRIBE(create_key, name, scopes)
RESALEHUB_DESCRIBE(edit_key, key, name, scopes)
RESALEHUB_DESCRIBE(rotate_key, key)
RESALEHUB_DESCRIBE(revoke_key, key)
RESALEHUB_DESCRIBE(note_key_use, key)

// -- events: after one with `changes_access`, all nodes check the account's sessions again --------

struct roles_set {
  std::vector<staff_role> roles;
  static constexpr bool changes_access = true;
  static constexpr std::string_view audit_action = "user.roles_set";
  std::string audit_detail() const;
};
struct standing_set {
  account_standing standing;
  std::optional<restriction_reason> reason;
  std::optional<restriction::restriction_id> restriction_id = {};
  since_format<10, entity_id> suspending_case = {};
  static constexpr bool changes_access = true;
  static constexpr std::string_view audit_action = "user.standing_set";
  std::string audit_detail() const;
};
/// The suspension has got a further cause, so an appeal in its first case does not end it.
struct suspension_repeated {};
struct key_saved {  ///< The key was created, edited or rotated.
  std::uint64_t number;
  api_key key;
  bool is_new = false;
  static constexpr bool changes_access = true;
  static constexpr std::string_view audit_action = "api_key.saved";
  std::string audit_detail() const;
};
struct key_revoked {
  std::uint64_t number;
  static constexpr bool changes_access = true;
  static constexpr std::string_view audit_action = "api_key.revoked";
  std::string audit_detail() const { return "key " + std::to_string(number); }
};
struct key_used {
  std::uint64_t number;
  instant at;
};
RESALEHUB_DESCRIBE(roles_set, roles)
RESALEHUB_DESCRIBE(standing_set, standing, reason, restriction_id, suspending_case)
RESALEHUB_DESCRIBE(key_saved, number, key, is_new)
RESALEHUB_DESCRIBE(key_revoked, number)
RESALEHUB_DESCRIBE(key_used, number, at)

// -- queries and answers --------------------------------------------------------------------------

struct read_as_staff {};  ///< Sent by staff. The reply is the `view`.
struct list_keys {};      ///< Sent by the user. The reply is an encoded vector of `key_summary`.

//! An API key, without its secret.
struct key_summary {
  std::string id;    //!< Names the key in `/v1/api-keys/{id}`.
  std::string name;  //!< Its owner's label for it.
  //! The key can call the operations whose `x-scope` is in this list.
  std::vector<std::string> scopes;
  instant created_at;                 //!< When the key was made.
  std::optional<instant> rotated_at;  //!< When its secret was last replaced.
  //! Updated every five minutes. Null if it was never used.
  std::optional<instant> last_used_at;
  //! Set only for a key with which support acts as the person.
  std::optional<instant> expires_at;
  bool for_support;  //!< Support acts as the person with this key.
};
RESALEHUB_DESCRIBE_GROUP(key_summary, id, name, scopes, created_at, rotated_at, last_used_at,
                         expires_at, for_support)

/// The data from which the gateway makes the secret of a key.
struct key_grant {
  key_summary summary;
  std::uint64_t number;
  std::uint64_t generation;
};
RESALEHUB_DESCRIBE(key_grant, summary, number, generation)

}  // namespace resalehub::user
