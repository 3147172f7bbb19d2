#include "base/encoding/value_layout.hpp"

#include <bit>
#include <cstring>

namespace resalehub {
namespace {

static_assert(std::endian::native == std::endian::little);

template <class Integer>
Integer load_as(const void* value) {
  Integer number = 0;
  std::memcpy(&number, value, sizeof number);
  return number;
}

std::uint64_t enumerator_at(const value_layout& type, std::size_t position) {
  const auto* values = static_cast<const char*>(type.of.enumeration.values);
  return load_unsigned(values + position * type.size, type.size);
}

}  // namespace

std::uint64_t load_unsigned(const void* value, std::size_t size) {
  if (size == 8) return load_as<std::uint64_t>(value);
  if (size == 4) return load_as<std::uint32_t>(value);
  return size == 2 ? load_as<std::uint16_t>(value) : load_as<std::uint8_t>(value);
}

std::int64_t load_signed(const void* value, std::size_t size) {
  const auto unused_bits = 64 - 8 * size;
  return static_cast<std::int64_t>(load_unsigned(value, size) << unused_bits) >> unused_bits;
}

void store_integer(void* value, std::size_t size, std::uint64_t number) {
  if (size == 8) std::memcpy(value, &number, 8);  // a constant size needs no call
  else std::memcpy(value, &number, size);
}

std::string_view load_enum_name(const void* value, const value_layout& type) {
  const auto number = load_unsigned(value, type.size);
  const auto names = type.of.enumeration.names;
  if (number < names.size() && enumerator_at(type, number) == number) return names[number];
  for (std::size_t position = 0; position < names.size(); ++position)
    if (enumerator_at(type, position) == number) return names[position];
  return {};
}

void store_enumerator(void* value, const value_layout& type, std::size_t position) {
  store_integer(value, type.size, enumerator_at(type, position));
}

// Typed ids of all kinds have the same members.
entity_id load_typed_id(const void* value, const value_layout& type) {
  id<0> typed;
  std::memcpy(&typed, value, sizeof typed);
  if (typed.is_none()) return {};
  return {kind_prefix{type.of.id_prefix}, typed.slot, typed.unique};
}

void store_typed_id(void* value, const entity_id& any) {
  const id<0> typed{any};
  std::memcpy(value, &typed, sizeof typed);
}

}  // namespace resalehub
