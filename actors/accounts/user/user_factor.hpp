#pragma once
/// The part of the user entity with the second factor of staff: a passkey, or an authenticator app
/// with its recovery codes (docs/rules/staff.md). The entity records when a session has proved a
/// factor, and accepts each code once. The gateway checks codes and signatures, and decides from
/// the safeguards whether a factor is needed.

#include "actors/accounts/user/user_sign_in.hpp"

namespace resalehub::user {

/// After so many wrong codes in a row, the next try has to wait. Each further one doubles the wait.
inline constexpr std::uint32_t app_failures_without_wait = 5;
inline constexpr milliseconds app_first_wait = std::chrono::minutes{1};
inline constexpr milliseconds app_wait_max = std::chrono::hours{24};

/// The number in the enrolment link of the mail that staff get when the safeguards begin.
inline constexpr std::uint64_t mailed_enrolment_link = 0;

// -- commands: the reply is empty -----------------------------------------------------------------

/// Sent by the user, who has entered the code of `step`. It replaces an earlier app.
struct add_app {
  std::uint64_t session;
  std::uint64_t app_seed;
  std::int64_t step;
  static constexpr std::uint32_t since_format = 8;
};
struct remove_app {  ///< Sent by the user.
  std::uint64_t session;
  static constexpr std::uint32_t since_format = 8;
};
/// The time step or the recovery code that an entered code matches. Both are empty if it is wrong.
struct app_code {
  std::optional<std::int64_t> step = {};
  std::optional<std::uint32_t> recovery_code = {};  ///< its number
};
/// Sent by the user for each try, so that wrong ones are counted. Refused with invalid_otp or
/// otp_locked.
struct prove_app_code {
  std::uint64_t session;
  std::uint64_t app_seed;  ///< with which the gateway has checked the code
  app_code entered;
  static constexpr std::uint32_t since_format = 8;
};
struct prove_passkey {  ///< Sent by the user. Refused with forbidden.
  std::uint64_t session;
  passkey_used use;
  static constexpr std::uint32_t since_format = 8;
};
/// Sent by an administrator or an operator to an account with a role. It removes all factors, ends
/// all sessions, and notifies the administrators.
struct reset_factors {
  std::uint64_t link;  ///< the number in the link with which the person enrols a new factor
  static constexpr std::uint32_t since_format = 8;
};
/// Sent by the gateway to let one session enrol the first factor. Refused with `gone` if the link
/// is used or replaced.
struct allow_enrolment {
  std::uint64_t session;
  std::optional<std::uint64_t> link;  ///< empty after the setup link or an invitation
  static constexpr std::uint32_t since_format = 8;
};
using factor_command = std::variant<add_app, remove_app, prove_app_code, prove_passkey,
                                    reset_factors, allow_enrolment>;
RESALEHUB_DESCRIBE(add_app, session, app_seed, step)
RESALEHUB_DESCRIBE(remove_app, session)
RESALEHUB_DESCRIBE(app_code, step, recovery_code)
RESALEHUB_DESCRIBE(prove_app_code, session, app_seed, entered)
RESALEHUB_DESCRIBE(prove_passkey, session, use)
RESALEHUB_DESCRIBE(reset_factors, link)
RESALEHUB_DESCRIBE(allow_enrolment, session, link)

// -- events ---------------------------------------------------------------------------------------

struct app_added {
  personal<std::uint64_t> app_seed;
  std::int64_t step;
  static constexpr std::string_view audit_action = "authenticator.added";
};
struct app_removed {
  static constexpr std::string_view audit_action = "authenticator.removed";
};
struct app_code_used {
  app_code used;
};
struct app_code_refused {
  instant at;
};
struct factor_proved {
  std::uint64_t session;
  instant at;
  static constexpr bool changes_access = true;
};
struct factors_reset {
  std::uint64_t link;
  static constexpr bool changes_access = true;
  static constexpr std::string_view audit_action = "user.second_factor_reset";
};
struct enrolment_offered {};  ///< opens `mailed_enrolment_link`
struct enrolment_allowed {
  std::uint64_t session;
  instant at;
};
using factor_event =
    std::variant<app_added, app_removed, app_code_used, app_code_refused, factor_proved,
                 factors_reset, enrolment_offered, enrolment_allowed>;
RESALEHUB_DESCRIBE(app_added, app_seed, step)
RESALEHUB_DESCRIBE(app_code_used, used)
RESALEHUB_DESCRIBE(app_code_refused, at)
RESALEHUB_DESCRIBE(factor_proved, session, at)
RESALEHUB_DESCRIBE(factors_reset, link)
RESALEHUB_DESCRIBE(enrolment_allowed, session, at)

}  // namespace resalehub::user
