#pragma once
/// Makes sure that an e-mail address, a phone number or an identity at the sign-in provider belongs
/// to only one account. The id of the entity is derived from that value, which is not stored. User
/// entities claim, confirm and release values; the gateway looks up the owner at login.

#include <string>
#include <string_view>
#include <variant>

#include "actors/entity/entity.hpp"
#include "actors/entity/ids.hpp"

namespace resalehub::email_claim {

/// Returns the address in lower case, without white space around it. Refuses with validation_failed
/// at /email: addresses that are not ASCII, longer than 254 characters, or without a domain that
/// has a dot.
result<std::string> normalize_email(std::string_view written);
email_claim_id derive_id(std::string_view normalized, market_parts parts);

// -- state ----------------------------------------------------------------------------------------

BOOST_DEFINE_ENUM_CLASS(phase, free, claimed, confirmed)

struct state {
  std::uint64_t owner_version = 0;  ///< of the owner's latest claim
  user_id owner;
  email_claim::phase phase = phase::free;
  std::uint64_t version = 0;
};
RESALEHUB_DESCRIBE(state, owner_version, owner, phase, version)

// -- commands of user entities: the reply is empty ------------------------------------------------

/// Sent by a user entity. Refused with already_exists if another account has the address.
struct claim {
  std::uint64_t owner_version;
};
struct confirm {};
/// Deliveries are not ordered, so a release that is older than the owner's claim changes nothing.
struct release {
  std::uint64_t owner_version = UINT64_MAX;
};
/// Sent by the gateway, with an idempotency key. It changes nothing and replies with the `slot`, so
/// all attempts of a sign-up agree on the slot that the first one has proposed.
struct propose_slot {
  slot_number slot;
};
RESALEHUB_DESCRIBE(claim, owner_version)
RESALEHUB_DESCRIBE(release, owner_version)
RESALEHUB_DESCRIBE(propose_slot, slot)

// -- events ---------------------------------------------------------------------------------------

struct claimed {
  std::uint64_t owner_version;
  personal<user_id> owner;
};
struct confirmed {};
struct released {};
using event = std::variant<claimed, confirmed, released>;
RESALEHUB_DESCRIBE(claimed, owner_version, owner)

// -- queries --------------------------------------------------------------------------------------

/// Sent by the gateway. The reply is the `owner`, or not_found if the address is free.
struct read_owner {};

// -- answers --------------------------------------------------------------------------------------

struct owner {
  resalehub::user_id user_id;
};
RESALEHUB_DESCRIBE(owner, user_id)

RESALEHUB_PROTOCOL(email_claim_id, void,
                   command_list<internal_reply<slot_number, propose_slot>,
                                no_reply<claim, confirm, release, erase_person>>,
                   query_list<internal_reply<owner, read_owner>>)

}  // namespace resalehub::email_claim
