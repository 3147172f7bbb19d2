#pragma once
/// Ids of entities and requests. An entity's id is written like lst_VF413HFM8DKN4HV8VW6KXXS31Z5N3:
/// its kind, its slot (3 characters) and a ULID (26 characters), both in Crockford base32. The slot
/// determines the partition that stores the entity. Each kind has its own C++ type, so that a
/// function for listings does not accept the id of an order.

#include <array>
#include <compare>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include "base/time.hpp"

namespace resalehub {

/// The letters before the underscore of an id, such as "lst": at most 4. They are packed into an
/// integer that sorts like the text.
struct kind_prefix {
  std::uint32_t packed = 0;

  constexpr kind_prefix() = default;
  constexpr kind_prefix(const char* text) {  // an implicit conversion, for literals
    for (int i = 0; i < 4; ++i) {
      packed <<= 8;
      if (*text != '\0') packed |= static_cast<std::uint8_t>(*text++);
    }
  }
  constexpr explicit kind_prefix(std::uint32_t value) : packed(value) {}
  std::string text() const;
  friend constexpr auto operator<=>(const kind_prefix&, const kind_prefix&) = default;
};

/// Every entity has a slot. A partition stores the entities of a range of slots.
using slot_number = std::uint16_t;
inline constexpr std::uint32_t slots_max = 32768;

using ulid = std::array<std::uint8_t, 16>;

/// The id of an entity of any kind. The default value means "none", e.g. for a caller who is not
/// signed in.
struct entity_id {
  kind_prefix kind;
  slot_number slot = 0;
  ulid unique{};

  static constexpr std::size_t text_size_max = 4 + 1 + 3 + 26;

  bool is_none() const { return kind.packed == 0; }
  friend auto operator<=>(const entity_id&, const entity_id&) = default;
};

std::string to_text(const entity_id& id);  ///< returns an empty text for the id "none"
void append_text(std::string& out, const entity_id& id);
/// Parses an id. Returns nothing if `text` is not written exactly as `to_text` writes it, e.g. if
/// its digits are in lower case.
std::optional<entity_id> entity_id_from_text(std::string_view text);

/// The id of an entity of one kind. `Prefix` is the packed value of e.g. kind_prefix{"lst"}. The
/// aliases, such as listing_id, are in actors/entity/ids.hpp.
template <std::uint32_t Prefix>
struct id {
  slot_number slot = 0;
  ulid unique{};

  static constexpr kind_prefix kind{Prefix};

  id() = default;
  id(slot_number slot_value, ulid unique_value) : slot(slot_value), unique(unique_value) {}
  /// Converts an untyped id, which must be of this entity kind: check `has_same_kind` first.
  explicit id(const entity_id& any) : slot(any.slot), unique(any.unique) {}

  static bool has_same_kind(const entity_id& any) { return any.kind == kind; }
  bool is_none() const { return slot == 0 && unique == ulid{}; }
  operator entity_id() const {  // an implicit conversion, every typed id is an entity id
    return is_none() ? entity_id{} : entity_id{kind, slot, unique};
  }
  friend auto operator<=>(const id&, const id&) = default;
};

template <std::uint32_t Prefix>
std::string to_text(const id<Prefix>& value) {
  return to_text(static_cast<entity_id>(value));
}

/// Parses an id of one kind. Returns nothing if `text` is not a valid id or is the id of another
/// kind.
template <class Id>
std::optional<Id> id_from_text(std::string_view text) {
  auto any = entity_id_from_text(text);
  if (!any || !Id::has_same_kind(*any)) return std::nullopt;
  return Id{*any};
}

/// Makes a ULID (https://github.com/ulid/spec): 48 bits of time, then 80 of the 128 random bits.
ulid make_ulid(instant at, std::uint64_t random_high, std::uint64_t random_low);

/// Identifies a request, so that a retry is recognised and takes effect only once. It is derived
/// from the caller, the route and the Idempotency-Key; a request without a key gets a random one.
struct request_id {
  std::array<std::uint8_t, 16> bytes{};
  bool is_none() const { return bytes == std::array<std::uint8_t, 16>{}; }
  friend auto operator<=>(const request_id&, const request_id&) = default;
};

/// Derives a request id by hashing the given parts (BLAKE2b, each part preceded by its length). The
/// same parts give the same id on every node and in every version. Do not use it for secrets.
request_id derive_request_id(std::string_view a, std::string_view b = {}, std::string_view c = {},
                             std::string_view d = {});
/// Hashes the parts like derive_request_id(), but returns a ULID. It becomes the id of an entity
/// that is found by a value, such as an e-mail address.
ulid derive_ulid(std::string_view a, std::string_view b = {}, std::string_view c = {});
/// Hashes the parts to a slot, for an entity whose id was made with derive_ulid().
slot_number derive_slot(std::string_view a, std::string_view b = {});

}  // namespace resalehub

template <>
struct std::hash<resalehub::entity_id> {
  std::size_t operator()(const resalehub::entity_id& id) const noexcept;
};
template <std::uint32_t Prefix>
struct std::hash<resalehub::id<Prefix>> {
  std::size_t operator()(const resalehub::id<Prefix>& id) const noexcept {
    return std::hash<resalehub::entity_id>{}(id);
  }
};
template <>
struct std::hash<resalehub::request_id> {
  std::size_t operator()(const resalehub::request_id& id) const noexcept;
};
