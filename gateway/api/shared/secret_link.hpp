#pragma once
/// The secret with which a person who is not signed in reads one notice, ticket or restriction. It
/// is a MAC of the id and of its expiry, so nothing stores it. An e-mail has
/// it in the fragment of its link, which browsers send to no server. Pure functions, any thread.

#include <string>

#include "base/id.hpp"
#include "base/time.hpp"
#include "gateway/auth/secrets.hpp"

namespace resalehub {

inline constexpr milliseconds secret_link_lifetime = std::chrono::days{30};

enum class link_validity : std::uint8_t { forged, expired, valid };

std::string link_secret_of(const secrets& keys, const entity_id& id, instant issued_at);

/// Appends the secret if the path is that of a page for people who are not signed in.
std::string with_link_secret(const secrets& keys, const std::string& path, instant issued_at);

/// A secret without an expiry counts as expired.
link_validity check_link_secret(const secrets& keys, const entity_id& id, std::string_view given,
                                instant now);

}  // namespace resalehub
