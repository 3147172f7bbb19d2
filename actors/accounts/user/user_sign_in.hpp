#pragma once
/// The part of the user entity with the ways to sign in and to recover an account
/// (docs/api/sign-in.md). The gateway checks passwords, codes and signatures against the state that
/// it has read. Its commands name the `epoch` of that state or the caller's session, so a password
/// reset also defeats the requests that are running at that moment.

#include "actors/entity/entity.hpp"
#include "actors/entity/ids.hpp"

namespace resalehub::user {

inline constexpr std::size_t passkeys_max = 10;

/// The values that belong to only one account, which has claimed them.
BOOST_DEFINE_ENUM_CLASS(identifier, email, phone, provider)

// -- state ----------------------------------------------------------------------------------------

using passkey_id = id<kind_prefix{"psk"}.packed>;

struct passkey_view {
  passkey_id id;               //!< Names the passkey in `/v1/me/passkeys/{id}`.
  personal<std::string> name;  //!< Its owner's label for it.
  instant created_at;          //!< When it was added.
  //! The time of the last challenge that it has signed. Only later challenges are accepted.
  std::optional<instant> last_used_at = {};
};
RESALEHUB_DESCRIBE_GROUP(passkey_view, id, name, created_at, last_used_at)

struct passkey {
  passkey_view shown;
  personal<std::string> credential_id;  ///< base64url
  personal<std::string> public_key;     ///< a SubjectPublicKeyInfo as base64url
  std::uint32_t sign_count = 0;
};
RESALEHUB_DESCRIBE(passkey, shown, credential_id, public_key, sign_count)

/// Sent by the user, who has proved to control the value. The deferred reply is the `view`, or
/// already_exists.
struct set_identifier {
  std::uint64_t session;
  identifier which;
  personal<std::string> value;
  milliseconds payout_hold_ms = {};  ///< applies if a value is replaced
};
RESALEHUB_DESCRIBE(set_identifier, session, which, value, payout_hold_ms)

/// The event with which a `set_identifier` starts to wait for its claim.
struct claim_started {
  set_identifier change;
  email_claim_id claim;
  request_id request;
};
RESALEHUB_DESCRIBE(claim_started, change, claim, request)

struct authenticator_app {
  /// The gateway derives the app's key and the recovery codes from it and the cluster's secret.
  personal<std::uint64_t> app_seed;
  std::int64_t last_step = 0;  ///< of the last accepted code; only later ones are accepted
  std::vector<std::uint32_t> used_recovery_codes = {};
  std::uint32_t failures = 0;  ///< wrong codes since the last right one
  instant failed_at = {};
};
RESALEHUB_DESCRIBE(authenticator_app, app_seed, last_step, used_recovery_codes, failures, failed_at)

struct sign_in_state {
  /// Increased whenever the account's credentials change.
  std::uint64_t epoch = 0;
  bool is_email_verified = false;
  bool has_two_steps = false;
  std::optional<personal<std::string>> phone = {};     ///< verified; E.164
  std::optional<personal<std::string>> provider = {};  ///< hash of an OpenID issuer and subject
  std::vector<passkey> passkeys = {};
  std::optional<claim_started> pending = {};
  since_format<8, authenticator_app> app = {};
  since_format<8, std::uint64_t> enrolment_link = {};  ///< see `reset_factors`; empty once used
};
RESALEHUB_DESCRIBE(sign_in_state, epoch, is_email_verified, has_two_steps, phone, provider,
                   passkeys, pending, app, enrolment_link)

inline bool has_second_factor(const sign_in_state& s) { return s.app || !s.passkeys.empty(); }

/// Returns true for an account that was imported without a password and has not had one since. Any
/// other account starts with a password or a provider, and raises the epoch when it loses that.
inline bool awaits_first_password(const std::string& password_hash, const sign_in_state& s) {
  return password_hash.empty() && !s.provider && s.epoch == 0;
}

struct verification {
  bool email_verified = false;  //!< The person has confirmed their e-mail address.
  bool phone_verified = false;  //!< The person has confirmed a phone number.
};
RESALEHUB_DESCRIBE(verification, email_verified, phone_verified)
inline verification verification_of(const sign_in_state& s) {
  return {.email_verified = s.is_email_verified, .phone_verified = s.phone.has_value()};
}

// -- commands: the reply is the `view` ------------------------------------------------------------

/// Sent by the user to remove the phone or the provider.
struct remove_identifier {
  std::uint64_t session;
  identifier which;
  milliseconds payout_hold_ms = {};
};
/// Sent by the user after a fresh proof of identity.
struct prove_identity {
  std::uint64_t session;
  std::uint64_t epoch;
  bool verifies_email = false;
};
/// Sent by the user. Refused with not_verified if the e-mail address is not verified.
struct set_two_steps {
  std::uint64_t session;
  bool is_enabled;
};
/// Sent by the user. The reply is the `passkey_view` as JSON.
struct add_passkey {
  std::uint64_t session;
  user::passkey passkey;
};
struct remove_passkey {  ///< Sent by the user.
  std::uint64_t session;
  passkey_id id;
};
/// Sent by the gateway after a code to `email` was verified. The reply is empty. For an account
/// that `awaits_first_password` it only sets the password, because nobody can have broken in.
struct reset_password {
  std::string email;
  std::string password_hash;
  milliseconds payout_hold_ms = {};
  since_format<8, bool> keeps_staff_factors = {};  ///< set while staff need a second factor
};
/// Sent by the gateway if the password's hash has outdated parameters. The reply is empty.
struct rehash_password {
  std::uint64_t epoch;
  std::string password_hash;
};
/// Sent by the user's balance. The reply is empty, or not_verified.
struct check_verified_email {
  static constexpr std::uint32_t since_format = 10;
};
using sign_in_command =
    std::variant<set_identifier, remove_identifier, prove_identity, set_two_steps, add_passkey,
                 remove_passkey, reset_password, rehash_password, check_verified_email>;
RESALEHUB_DESCRIBE(remove_identifier, session, which, payout_hold_ms)
RESALEHUB_DESCRIBE(prove_identity, session, epoch, verifies_email)
RESALEHUB_DESCRIBE(set_two_steps, session, is_enabled)
RESALEHUB_DESCRIBE(add_passkey, session, passkey)
RESALEHUB_DESCRIBE(remove_passkey, session, id)
RESALEHUB_DESCRIBE(rehash_password, epoch, password_hash)
RESALEHUB_DESCRIBE(reset_password, email, password_hash, payout_hold_ms, keeps_staff_factors)

// -- events ---------------------------------------------------------------------------------------

struct claim_answered {};
struct identifier_changed {
  static constexpr std::string_view audit_action = "user.identifier_changed";
  std::string audit_detail() const { return std::string{name_of(which)}; }
  identifier which;
  std::optional<personal<std::string>> value;
};
struct email_verified {};
struct identity_proved {
  std::uint64_t session;
  instant at;
};
struct two_steps_set {
  static constexpr std::string_view audit_action = "user.two_steps_set";
  std::string audit_detail() const { return is_enabled ? "on" : "off"; }
  bool is_enabled;
};
struct passkey_added {
  static constexpr std::string_view audit_action = "passkey.added";
  user::passkey passkey;
};
struct passkey_used {
  passkey_id id;
  instant challenged_at;
  std::uint32_t sign_count;
};
struct passkey_removed {
  static constexpr std::string_view audit_action = "passkey.removed";
  passkey_id id;
};
struct password_rehashed {
  personal<std::string> password_hash;
};
/// Ends all sessions, and removes every credential that an intruder may have added.
struct password_reset {
  static constexpr std::string_view audit_action = "user.password_reset";
  static constexpr bool changes_access = true;
  personal<std::string> password_hash;
  since_format<8, bool> keeps_factors = {};  ///< set if the passkeys and the app stay
};
struct first_password_set {
  personal<std::string> password_hash;
};
using sign_in_event =
    std::variant<claim_started, claim_answered, identifier_changed, email_verified, identity_proved,
                 two_steps_set, passkey_added, passkey_used, passkey_removed, password_rehashed,
                 password_reset, first_password_set>;
RESALEHUB_DESCRIBE(identifier_changed, which, value)
RESALEHUB_DESCRIBE(identity_proved, session, at)
RESALEHUB_DESCRIBE(two_steps_set, is_enabled)
RESALEHUB_DESCRIBE(passkey_added, passkey)
RESALEHUB_DESCRIBE(passkey_used, id, challenged_at, sign_count)
RESALEHUB_DESCRIBE(passkey_removed, id)
RESALEHUB_DESCRIBE(password_rehashed, password_hash)
RESALEHUB_DESCRIBE(password_reset, password_hash, keeps_factors)
RESALEHUB_DESCRIBE(first_password_set, password_hash)

/// The checks that the gateway has made before it opens a session.
struct sign_in_evidence {
  std::uint64_t epoch = 0;
  bool has_code = false;
  std::optional<passkey_used> passkey = {};
};
RESALEHUB_DESCRIBE(sign_in_evidence, epoch, has_code, passkey)

}  // namespace resalehub::user
