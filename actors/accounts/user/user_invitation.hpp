#pragma once
/// The part of the user entity that keeps an administrator's open invitations to the staff, so that
/// each works once and can be withdrawn. They end when the administrator's roles change or the
/// second factor is reset. The invited address is only in the signed link, and is not stored.

#include "actors/accounts/access_rights.hpp"
#include "actors/entity/entity.hpp"
#include "actors/entity/ids.hpp"

namespace resalehub::user {

inline constexpr std::size_t staff_invitations_max = 20;
inline constexpr milliseconds staff_invitation_lifetime = std::chrono::days{7};

struct staff_invitation {
  std::string id;
  staff_role role;
  instant expires_at;
};
struct staff_invitation_list {
  std::vector<staff_invitation> data;
};

struct invite_staff {  ///< The reply is the `staff_invitation`.
  std::string id;
  staff_role role;
  static constexpr std::uint32_t since_format = 8;
};
struct end_invitation {  ///< Uses or withdraws an invitation. Refused unless it is open.
  std::string id;
  static constexpr std::uint32_t since_format = 8;
};
/// Sent by the gateway to the inviter, who ends the invitation and sends `take_role`. The reply
/// waits for the answer to that command.
struct redeem_invitation {
  std::string id;
  user_id invited;
  std::uint64_t session;
  static constexpr std::uint32_t since_format = 9;
};
/// Sent by the inviter's account, or by the market to its first owner. Refused if the person has
/// another role.
struct take_role {
  staff_role role;
  std::uint64_t session;  ///< may enrol the first factor
  static constexpr std::uint32_t since_format = 9;
};
struct list_invitations {
  static constexpr std::uint32_t since_format = 8;
};

struct invitations_set {
  std::vector<staff_invitation> open;
};
RESALEHUB_DESCRIBE(staff_invitation, id, role, expires_at)
RESALEHUB_DESCRIBE(staff_invitation_list, data)
RESALEHUB_DESCRIBE(invite_staff, id, role)
RESALEHUB_DESCRIBE(end_invitation, id)
RESALEHUB_DESCRIBE(redeem_invitation, id, invited, session)
RESALEHUB_DESCRIBE(take_role, role, session)
RESALEHUB_DESCRIBE(invitations_set, open)

/// Returns the delivery of a role, for a decision that defers its reply to the request `waiting`.
send grant_role(const user_id& to, const take_role& grant, const request_id& waiting);
/// Returns the reply to that request, or nothing if this is the answer to another delivery.
std::optional<deferred_reply> reply_after_grant(const receive_answer& c);

}  // namespace resalehub::user
