#pragma once
/// Guest tokens, with which a visitor without an account fills a cart. A token contains a random id
/// and a MAC, so issuing one stores nothing. Pure functions.

#include <optional>
#include <string>
#include <string_view>

#include "gateway/auth/access_token.hpp"

namespace resalehub {

inline constexpr std::string_view guest_token_prefix = "gt_";

std::string issue_guest_token(const secret_key& key, const user_id& guest, instant expires_at);
/// Returns nothing if the token has expired, or if no node of this cluster issued it.
std::optional<session_claims> read_guest_token(const secret_key& key, std::string_view token,
                                               instant now);

}  // namespace resalehub
