#pragma once
/// The one-time codes that were sent to one e-mail address or phone number (docs/api/sign-in.md).
/// Only the gateway sends commands. Every try is decided here, and a wrong one is committed before
/// it is answered, so neither concurrency nor a failover gives anybody a further try. The state has
/// keyed hashes of the codes, and no address.

#include "actors/ports/messaging.hpp"

namespace resalehub::one_time_code {

using recipient_id = id<kind_prefix{"otp"}.packed>;
using code_id = messaging::outgoing_id;  ///< A code has the id of the message that contains it.

inline constexpr std::chrono::minutes lifetime{5};
inline constexpr std::uint32_t tries_max = 5;
inline constexpr std::size_t codes_per_h_max = 5;
/// Three of these entities guard an account, so it is guessed with less than 5 in 100,000 a day.
inline constexpr std::size_t failures_per_day_max = 15;

/// Returns the one refusal for wrong, expired, used and unknown codes.
problem invalid_code_problem();

// -- state ----------------------------------------------------------------------------------------

enum class phase { absent, issued, verified, burned };  ///< of one code
BOOST_DESCRIBE_ENUM(phase, absent, issued, verified, burned)

struct sent_code {
  code_id id;
  std::uint64_t hash;
  instant issued_at;
  one_time_code::phase phase = phase::issued;
  std::uint32_t failures = 0;
};
struct state {
  std::vector<sent_code> codes;   ///< the last `codes_per_h_max`, oldest first
  std::vector<instant> failures;  ///< the last `failures_per_day_max`, oldest first
  std::uint64_t version = 0;
};
RESALEHUB_DESCRIBE(sent_code, id, hash, issued_at, phase, failures)
RESALEHUB_DESCRIBE(state, codes, failures, version)

// -- commands: the reply is empty -----------------------------------------------------------------

/// Refused with rate_limited or otp_locked. The message is repeated while the code is valid.
struct issue {
  code_id id;
  std::uint64_t hash;
  /// Empty for an address without an account, which must get the same responses but no message.
  std::optional<messaging::outgoing_message> message = {};
  /// A member of staff has entered the right password. Only such a code is sent on a full disk.
  since_format<10, bool> signs_in_staff = {};
};
/// Accepted once for each code. Refused with invalid_otp or otp_locked.
struct verify {
  code_id id;
  std::uint64_t hash;
  bool burns_others = false;  ///< a success makes the other codes invalid
};
RESALEHUB_DESCRIBE(issue, id, hash, message, signs_in_staff)
RESALEHUB_DESCRIBE(verify, id, hash, burns_others)

// -- events ---------------------------------------------------------------------------------------

struct issued {
  code_id id;
  std::uint64_t hash;
  instant at;
};
struct failed {
  code_id id;
  instant at;
};
struct verified {
  code_id id;
};
struct burned {
  code_id id;
};
using event = std::variant<issued, failed, verified, burned>;
RESALEHUB_DESCRIBE(issued, id, hash, at)
RESALEHUB_DESCRIBE(failed, id, at)
RESALEHUB_DESCRIBE(verified, id)
RESALEHUB_DESCRIBE(burned, id)

RESALEHUB_PROTOCOL(recipient_id, void, command_list<no_reply<issue, verify>>)

}  // namespace resalehub::one_time_code
