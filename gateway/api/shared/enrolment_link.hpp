#pragma once
/// The link with which a member of staff adds their first second factor. Only a mail, an
/// administrator or the operator passes it on, so a stolen password is not enough to add one.
/// Values and pure functions, any thread.

#include "actors/entity/ids.hpp"
#include "gateway/auth/signed_value.hpp"

namespace resalehub {

inline constexpr std::string_view enrolment_page = "/account/second-factor";

struct enrolment_link {
  user_id account;
  std::uint64_t number;
  instant expires_at;
};
RESALEHUB_DESCRIBE(enrolment_link, account, number, expires_at)

inline std::string enrolment_path(const secrets& keys, const enrolment_link& link) {
  return std::string{enrolment_page} + '#' + sign_value(keys, link);
}

}  // namespace resalehub
