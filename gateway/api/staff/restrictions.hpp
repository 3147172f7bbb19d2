#pragma once
/// How a moderator's request to suspend or ban an account becomes a command with a statement of
/// reasons. Used by the request's coroutine only.

#include "actors/accounts/user/user.hpp"
#include "gateway/routing/request_context.hpp"

namespace resalehub {

/// The optional members go into the statement, if the market has turned notices on.
struct restriction_body {
  user::restriction_reason reason;
  std::optional<restriction::ground> ground = {};  ///< empty: the terms
  std::optional<restriction::reference_text> reference = {};
  std::optional<restriction::reasons_text> facts = {};
  std::optional<restriction::source> source = {};  ///< empty: the market's own initiative
};
RESALEHUB_DESCRIBE(restriction_body, reason, ground, reference, facts, source)

handler_result restrict_account_to(account_standing to, request_context& context,
                                   const restriction_body& body);

template <account_standing To>
handler_result restrict_account(request_context& context, const restriction_body& body) {
  return restrict_account_to(To, context, body);
}

}  // namespace resalehub
