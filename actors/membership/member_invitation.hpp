#pragma once
/// An invitation to a closed market, for one person or a group. It counts each person once, so the
/// gateway can repeat `redeem` until the account has got `user::join_by_invitation`. Its link is
/// signed, and is not stored. The id has the slot of its author. A sign-up that needs the
/// invitation reserves its place before the account is created.

#include "actors/accounts/user/user_membership.hpp"

namespace resalehub::member_invitation {

/// Lists the invitations that are not revoked, newest first.
inline constexpr std::string_view invitations_index = "member_invitations";

struct terms {
  personal<text<1, 80>> label;  ///< only staff see it
  bounded_integer<1, 1000> uses_max;
  bounded_integer<1, 365> days;
};
RESALEHUB_DESCRIBE_GROUP(terms, label, uses_max, days)

struct details {
  member_invitation_id id;
  user_id author_id;
  member_invitation::terms terms;
  instant created_at;
  instant expires_at;
};
RESALEHUB_DESCRIBE_GROUP(details, id, author_id, terms, created_at, expires_at)

BOOST_DEFINE_ENUM_CLASS(phase, absent, issued, revoked)

/// A sign-up whose gateway has died blocks its place for this long.
inline constexpr std::chrono::minutes reservation_time{5};

struct reservation {
  user_id person;
  instant at;
};
RESALEHUB_DESCRIBE(reservation, person, at)

struct state {
  member_invitation::details details;
  member_invitation::phase phase = phase::absent;
  std::vector<user_id> people;
  std::uint64_t version = 0;
  since_format<10, std::vector<reservation>> reservations = {};  ///< some may have expired
};
RESALEHUB_DESCRIBE(state, details, phase, people, version, reservations)

// -- commands and queries -------------------------------------------------------------------------

struct issue {  ///< Sent by staff, like `revoke` and `read`.
  user_id author;
  member_invitation::terms terms;
  static constexpr std::uint32_t since_format = 8;
};
struct revoke {
  static constexpr std::uint32_t since_format = 8;
};
struct read {
  static constexpr std::uint32_t since_format = 8;
};
/// Sent by the gateway, which has checked the link, or by the account that has signed up with it.
/// Refused with `ended_problem`.
struct redeem {
  user_id person;
  static constexpr std::uint32_t since_format = 8;
};
struct check_open {  ///< Refused like `redeem`. The slot of `person` may still be unknown.
  user_id person;
  static constexpr std::uint32_t since_format = 8;
};
/// Sent by the gateway before it creates the account that will send `redeem`. Refused like that.
struct reserve_place {
  user_id person;
  static constexpr std::uint32_t since_format = 10;
};
struct release_place {  ///< Sent by the gateway if that account was refused.
  user_id person;
  static constexpr std::uint32_t since_format = 10;
};
RESALEHUB_DESCRIBE(reserve_place, person)
RESALEHUB_DESCRIBE(release_place, person)
RESALEHUB_DESCRIBE(issue, author, terms)
RESALEHUB_DESCRIBE(redeem, person)
RESALEHUB_DESCRIBE(check_open, person)

inline problem ended_problem() {
  return {code::gone, "This invitation is wrong, used up, revoked or expired."};
}

// -- events and view ------------------------------------------------------------------------------

struct issued {
  member_invitation::details details;
};
struct redeemed {
  user_id person;
};
struct revoked {};
struct place_reserved {
  member_invitation::reservation reservation;
};
struct place_released {
  user_id person;
};
using event = std::variant<issued, redeemed, revoked, place_reserved, place_released>;
RESALEHUB_DESCRIBE(place_reserved, reservation)
RESALEHUB_DESCRIBE(place_released, person)
RESALEHUB_DESCRIBE(issued, details)
RESALEHUB_DESCRIBE(redeemed, person)

struct view {
  member_invitation::details details;
  phase status;
  std::uint64_t uses;
};
RESALEHUB_DESCRIBE_GROUP(view, details, status, uses)

RESALEHUB_PROTOCOL(
    member_invitation_id, view,
    command_list<client_reply<view, issue>, no_reply<revoke, redeem, reserve_place, release_place>>,
    query_list<client_reply<view, read, check_open>>)

}  // namespace resalehub::member_invitation
