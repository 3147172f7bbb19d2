#pragma once
/// Builds and reads keys of index rows. Rows are sorted bytewise, so numbers are stored big-endian,
/// and times inverted to list the newest first. A key ends with 18 bytes of the entity's id, which
/// make it unique. Pure functions, any thread.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "base/id.hpp"
#include "base/time.hpp"

namespace resalehub::row_key {

inline constexpr std::size_t id_bytes = 18;

std::string of_id(const entity_id& own);
std::string ascending(std::uint64_t number);  ///< returns 8 bytes that sort like the number
/// Returns a key of 8 bytes with which a later time sorts first.
std::string newest_first(instant at);
std::string newest_first(instant at, const entity_id& own);
/// Returns a key that sorts rows by ascending amount. A negative amount counts as 0.
std::string lowest_amount_first(std::int64_t amount, const entity_id& own);

/// Returns the number in the first 8 bytes of a key, or nothing if the key is shorter.
std::optional<std::uint64_t> leading_number(std::string_view key);

/// Returns the id at the end of a key. The caller passes the kind of the id, because the key does
/// not contain it.
std::optional<entity_id> id_at_end(std::string_view key, kind_prefix kind);
template <class Id>
std::optional<Id> id_at_end(std::string_view key) {
  const auto any = id_at_end(key, Id::kind);
  return any ? std::optional<Id>{Id{*any}} : std::nullopt;
}

}  // namespace resalehub::row_key
