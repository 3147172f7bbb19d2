#pragma once
/// The roles and the standing of an account (docs/rules/staff.md). The user entity owns them. The
/// gateway reads them with the session, and the entities that move money or messages keep a copy of
/// the standing. Values, any thread.

#include <algorithm>
#include <optional>
#include <string>
#include <vector>

#include "actors/accounts/membership_facts.hpp"
#include "actors/accounts/trust.hpp"
#include "actors/entity/ids.hpp"
#include "base/described.hpp"
#include "base/time.hpp"
#include "base/type_traits.hpp"

namespace resalehub {

BOOST_DEFINE_ENUM_CLASS(staff_role, moderator, support, administrator)

enum class account_standing {
  good,
  suspended,  ///< can sign in and read, but not trade or write to others
  banned,     ///< cannot sign in
};
BOOST_DESCRIBE_ENUM(account_standing, good, suspended, banned)

struct staff_session {
  user_id user;
  std::uint64_t session;
};
RESALEHUB_DESCRIBE(staff_session, user, session)

/// The rights of one session or API key.
struct access_rights {
  std::vector<staff_role> roles = {};  ///< empty for an API key
  bool is_suspended = false;
  std::vector<std::string> scopes = {};       ///< of an API key, such as "listings:read"
  std::optional<staff_session> support = {};  ///< set if support acts as the user with this key
  since_format<8, instant> factor_proved_at = {};  ///< when the session last proved a second factor
  trust_level trust = trust_level::member;  ///< the default is for replies of the previous version
  closed_market::account_facts membership = {};

  bool is_api_key() const { return !scopes.empty(); }
  /// An administrator has every role.
  bool has_role(staff_role wanted) const {
    return std::any_of(roles.begin(), roles.end(), [&](staff_role own) {
      return own == wanted || own == staff_role::administrator;
    });
  }
};
RESALEHUB_DESCRIBE(access_rights, roles, is_suspended, scopes, support, factor_proved_at, trust,
                   membership)

/// How a chat room treats a member who is restricted for fraud. `hide` also warns the other member.
BOOST_DEFINE_ENUM_CLASS(fraud_measure, warn, hide)

/// Reports that an account was suspended, banned or reinstated. Receivers use it as a command with
/// an empty reply, and store it as an event. Deliveries are not ordered: the highest number counts.
struct standing_notice {
  user_id user = {};
  std::uint64_t number = 0;
  bool is_restricted = false;
  since_format<8, fraud_measure> fraud = {};
  since_format<8, bool> announces_fraud = {};  ///< set for one room with each partner
};
RESALEHUB_DESCRIBE(standing_notice, user, number, is_restricted, fraud, announces_fraud)

inline problem account_suspended_problem() {
  return {code::account_suspended, "this account is suspended or banned"};
}

/// A push to this channel makes every node check the sessions of an account again. Its body is the
/// id of the user. Clients cannot subscribe to it.
inline constexpr std::string_view access_channel = "$access";

}  // namespace resalehub
