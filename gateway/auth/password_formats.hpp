#pragma once
/// The forms of password hashes that an account may have: Argon2id, which this program writes, and
/// Argon2i and bcrypt, which come from other markets. Pure functions, any thread.

#include <cstdint>
#include <string>
#include <string_view>

#include "base/result.hpp"

namespace resalehub {

/// Every guess of a password costs the work that its hash names, on a thread that other
/// sign-ins share. The defaults allow about a second.
struct password_cost_limits {
  std::uint64_t argon2_memory_kib = std::uint64_t{256} * 1024;
  std::uint64_t argon2_work_kib = std::uint64_t{1024} * 1024;  ///< memory times passes
  std::uint64_t argon2_lanes = 64;
  std::uint64_t bcrypt_cost = 14;
};

/// Returns another program's hash in the form that `is_password_of` reads. The problem says why the
/// hash is not accepted, and does not quote it.
result<std::string> normalize_password_hash(std::string_view written,
                                            const password_cost_limits& limits);

/// Returns true if checking the hash takes more memory or time than Argon2 with these parameters.
bool costs_more_than(std::string_view hash, std::uint64_t memory_kib, std::uint64_t passes);

/// Blocks for as long as the hash demands. Of a password for bcrypt, 72 bytes count. libsodium must
/// have been started.
bool is_password_of(const std::string& hash, std::string_view password);

}  // namespace resalehub
