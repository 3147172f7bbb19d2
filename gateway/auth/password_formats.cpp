#include "gateway/auth/password_formats.hpp"

#include <crypt.h>
#include <sodium.h>

#include <algorithm>
#include <array>
#include <memory>
#include <optional>

#include "base/text.hpp"

namespace resalehub {
namespace {

problem bad_hash_problem(std::string sentence) {
  return {code::validation_failed, std::move(sentence)};
}

/// Removes and returns the text before the first separator, or all of it.
std::string_view take_hash_part(std::string_view& rest, char separator) {
  const auto part = rest.substr(0, rest.find(separator));
  rest.remove_prefix(std::min(part.size() + 1, rest.size()));
  return part;
}

// -- bcrypt ---------------------------------------------------------------------------------------
// A hash is "$2b$", two digits of the cost, "$", 22 characters of salt and 31 of digest.

constexpr std::size_t bcrypt_hash_size = 60;
constexpr std::size_t bcrypt_salt_start = 7;
constexpr std::size_t bcrypt_digest_start = 29;
constexpr std::size_t bcrypt_password_bytes_max = 72;
constexpr std::uint64_t bcrypt_cost_min = 4;

bool is_bcrypt(std::string_view hash) {
  return hash.starts_with("$2a$") || hash.starts_with("$2b$") || hash.starts_with("$2y$");
}

result<std::string> check_bcrypt(std::string_view hash, const password_cost_limits& limits) {
  constexpr std::string_view alphabet =
      "./ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789";
  if (hash.size() != bcrypt_hash_size || hash[bcrypt_salt_start - 1] != '$' ||
      hash.find_first_not_of(alphabet, bcrypt_salt_start) != std::string_view::npos)
    return bad_hash_problem("is not a whole bcrypt hash of 60 characters");
  const auto cost = parse_number<std::uint64_t>(hash.substr(4, 2)).value_or(0);
  if (cost < bcrypt_cost_min || cost > limits.bcrypt_cost)
    return bad_hash_problem("must have a bcrypt cost from 4 to " +
                            std::to_string(limits.bcrypt_cost));
  return std::string{hash};
}

bool is_bcrypt_password_of(const std::string& hash, std::string_view password) {
  if (hash.size() != bcrypt_hash_size || password.find('\0') != std::string_view::npos)
    return false;
  // libcrypt refuses a long password, although bcrypt would ignore its end.
  const std::string counted{password.substr(0, bcrypt_password_bytes_max)};
  const auto scratch = std::make_unique<crypt_data>();
  const char* computed = crypt_rn(counted.c_str(), hash.c_str(), scratch.get(), sizeof(crypt_data));
  if (computed == nullptr || std::string_view{computed}.size() != bcrypt_hash_size) return false;
  // The salt is left out: some programs set the unused bits of its last character.
  return sodium_memcmp(computed + bcrypt_digest_start, hash.c_str() + bcrypt_digest_start,
                       bcrypt_hash_size - bcrypt_digest_start) == 0;
}

// -- Argon2 ---------------------------------------------------------------------------------------
// A hash is "$argon2id$v=19$m=65536,t=2,p=1$salt$digest".

struct argon2_costs {
  std::uint64_t memory_kib = 0;
  std::uint64_t passes = 0;
  std::uint64_t lanes = 0;
};

/// Programs write the three parameters in different orders.
std::optional<argon2_costs> read_argon2_costs(std::string_view parameters) {
  argon2_costs costs;
  while (!parameters.empty()) {
    auto value = take_hash_part(parameters, ',');
    const auto name = take_hash_part(value, '=');
    std::uint64_t* member = nullptr;
    if (name == "m") member = &costs.memory_kib;
    if (name == "t") member = &costs.passes;
    if (name == "p") member = &costs.lanes;
    if (member == nullptr || *member != 0) return std::nullopt;
    *member = parse_number<std::uint32_t>(value).value_or(0);
  }
  if (costs.passes == 0 || costs.lanes == 0 || costs.memory_kib < 8 * costs.lanes)
    return std::nullopt;
  return costs;
}

/// Returns the text without padding, if it is the base64 of `bytes_min` to 128 bytes.
std::optional<std::string> read_argon2_bytes(std::string_view encoded, std::size_t bytes_min) {
  while (encoded.ends_with('=')) encoded.remove_suffix(1);
  std::array<unsigned char, 128> bytes{};
  std::size_t size = 0;
  if (encoded.empty() ||
      sodium_base642bin(bytes.data(), bytes.size(), encoded.data(), encoded.size(), nullptr, &size,
                        nullptr, sodium_base64_VARIANT_ORIGINAL_NO_PADDING) != 0 ||
      size < bytes_min)
    return std::nullopt;
  return std::string{encoded};
}

result<std::string> normalize_argon2(std::string_view hash, const password_cost_limits& limits) {
  auto rest = hash.substr(1);
  const std::string variant{take_hash_part(rest, '$')};
  if (take_hash_part(rest, '$') != "v=19")
    return bad_hash_problem("must have version 1.3 of Argon2, written v=19");
  const auto costs = read_argon2_costs(take_hash_part(rest, '$'));
  if (!costs) return bad_hash_problem("must have valid Argon2 parameters m, t and p, and no other");
  if (costs->memory_kib > limits.argon2_memory_kib || costs->lanes > limits.argon2_lanes ||
      costs->memory_kib * costs->passes > limits.argon2_work_kib)
    return bad_hash_problem("is too costly: the limits of Argon2 are " +
                            std::to_string(limits.argon2_memory_kib) + " for m, " +
                            std::to_string(limits.argon2_work_kib) + " for m times t, and " +
                            std::to_string(limits.argon2_lanes) + " for p");
  const auto salt = read_argon2_bytes(take_hash_part(rest, '$'), 8);
  const auto digest = read_argon2_bytes(rest, 16);
  if (!salt || !digest)
    return bad_hash_problem(
        "must end with a salt of 8 to 128 bytes and a digest of 16 to 128 bytes, in base64");
  return '$' + variant + "$v=19$m=" + std::to_string(costs->memory_kib) +
         ",t=" + std::to_string(costs->passes) + ",p=" + std::to_string(costs->lanes) + '$' +
         *salt + '$' + *digest;
}

}  // namespace

result<std::string> normalize_password_hash(std::string_view written,
                                            const password_cost_limits& limits) {
  if (is_bcrypt(written)) return check_bcrypt(written, limits);
  if (written.starts_with("$argon2id$") || written.starts_with("$argon2i$"))
    return normalize_argon2(written, limits);
  return bad_hash_problem(
      "must start with $argon2id$, $argon2i$, $2a$, $2b$ or $2y$; leave any other hash out, and "
      "the person signs in with a code");
}

bool costs_more_than(std::string_view hash, std::uint64_t memory_kib, std::uint64_t passes) {
  if (is_bcrypt(hash)) {
    constexpr std::uint64_t kib_per_round = 80;  // Argon2 fills about as much in the same time
    const auto cost = parse_number<std::uint64_t>(hash.substr(4, 2)).value_or(0);
    return (kib_per_round << std::min<std::uint64_t>(cost, 31)) > memory_kib * passes;
  }
  for (int part = 0; part < 3; ++part) take_hash_part(hash, '$');
  const auto costs = read_argon2_costs(take_hash_part(hash, '$'));
  return costs && (costs->memory_kib > memory_kib ||
                   costs->memory_kib * costs->passes > memory_kib * passes);
}

bool is_password_of(const std::string& hash, std::string_view password) {
  if (is_bcrypt(hash)) return is_bcrypt_password_of(hash, password);
  return crypto_pwhash_str_verify(hash.c_str(), password.data(), password.size()) == 0;
}

}  // namespace resalehub
