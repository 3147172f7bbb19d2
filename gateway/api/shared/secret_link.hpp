#pragma once
/// The secret with which a person who is not signed in reads one notice, ticket or restriction. It
/// is a MAC of the id, so nothing stores it. An e-mail has it in the fragment of its link, which
/// browsers send to no server. Pure functions, any thread.

#include <string>

#include "base/id.hpp"
#include "gateway/auth/secrets.hpp"

namespace resalehub {

std::string link_secret_of(const secrets& keys, const entity_id& id);

/// Appends the secret if the path is that of a page for people who are not signed in.
std::string with_link_secret(const secrets& keys, const std::string& path);

}  // namespace resalehub
