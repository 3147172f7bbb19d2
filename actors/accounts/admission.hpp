#pragma once
/// Checks sign-ups and the addresses of one-time codes, and defines the quotas for codes. The
/// gateway calls it before it sends a command to an account. Values and pure functions, any thread.

#include "actors/accounts/quota.hpp"
#include "actors/entity/ids.hpp"

namespace resalehub::admission {

struct rules {
  std::int64_t client_codes_per_h;
  std::int64_t account_codes_per_day;
  std::int64_t prefix_sms_per_day;
  std::int64_t sms_per_day;
  std::vector<std::string> sms_prefixes;  ///< empty: all numbers, which only the sandbox allows
  bool requires_code;
  bool requires_invitation;
  std::vector<std::string> denied_domains = {};  ///< in lower case
};

problem denied_problem(const std::string& reason, const std::string& sentence);

/// Checks a normalised address for a new account, or one that replaces an account's address.
std::optional<problem> check_email(const rules& of, std::string_view email);
std::optional<problem> check_phone(const rules& of, std::string_view phone);
std::optional<problem> check_sign_up(const rules& of, std::string_view email, bool is_invited);

struct named_quota {
  std::string name;
  quota::take take;
};

/// Returns the permits that a code needs. The narrow quotas come first, so that one client cannot
/// use up the wide ones. `account` is empty if the client is not signed in.
std::vector<named_quota> quotas_of_code(const rules& of, const std::string& client,
                                        const user_id& account, const std::string& address);

}  // namespace resalehub::admission
