// Writes and reads a value of any type as MessagePack, by its layout.

#include <cstring>

#include "base/encoding/message_pack.hpp"

namespace resalehub::packing {
namespace {

constexpr std::uint64_t all_members = ~std::uint64_t{0};
/// The slot and the ULID of an id. An `entity_id` has its kind before them.
constexpr std::size_t typed_id_bytes = 18;
constexpr std::size_t kind_bytes = 4;

// -- writing --------------------------------------------------------------------------------------

bool is_set(const void* value, const value_layout& type) {
  switch (type.kind) {
    case value_kind::optional: return type.of.optional.get(value) != nullptr;
    case value_kind::sequence:
    case value_kind::map: return type.of.container.visit(value, nullptr) > 0;
    case value_kind::text: return !value_as<std::string>(value).empty();
    default: return load_unsigned(value, type.size) != 0;
  }
}

/// Writes the members that have a bit in `present`. Those with a bit in `only_if_set`, and fields
/// with a `since_format`, are left out while they are empty.
void put_members(std::string& out, const void* object, std::span<const member_layout> members,
                 std::uint64_t present, std::uint64_t only_if_set) {
  std::size_t count = 0;
  for (std::size_t n = 0; n < members.size(); ++n) {
    const auto& [place, type] = members[n];
    const bool is_later = type->since_format != 0 && type->kind == value_kind::optional;
    if (((only_if_set >> n & 1) != 0 || is_later) && !is_set(place.in(object), *type))
      present &= ~(std::uint64_t{1} << n);
    count += present >> n & 1;
  }
  put_map_size(out, count);
  for (std::size_t n = 0; n < members.size(); ++n) {
    if ((present >> n & 1) == 0) continue;
    put_text(out, members[n].place.name);
    put_value(out, members[n].place.in(object), *members[n].type);
  }
}

void put_alternative(std::string& out, std::string_view name, const void* value,
                     const value_layout& type) {
  put_map_size(out, 1);
  put_text(out, name);
  put_members(out, value, type.of.record.members, all_members, 0);
}

void put_id(std::string& out, const entity_id& value, std::size_t size) {
  std::uint8_t bytes[kind_bytes + typed_id_bytes];
  for (std::size_t i = 0; i < kind_bytes; ++i)
    bytes[i] = static_cast<std::uint8_t>(value.kind.packed >> (24 - 8 * i));
  bytes[kind_bytes] = static_cast<std::uint8_t>(value.slot >> 8);
  bytes[kind_bytes + 1] = static_cast<std::uint8_t>(value.slot);
  std::memcpy(bytes + kind_bytes + 2, value.unique.data(), value.unique.size());
  put_binary(out, std::end(bytes) - size, size);
}

void put_elements(std::string& out, const void* value, const container_layout& type) {
  const auto count = type.visit(value, nullptr);
  if (type.key != nullptr) put_map_size(out, count);
  else put_array_size(out, count);
  const auto put_one = [&](const void* key, const void* element) {
    if (key != nullptr) put_value(out, key, *type.key);
    put_value(out, element, *type.element);
    return true;
  };
  if (const element_reader read{put_one}; count > 0) type.visit(value, &read);
}

// -- reading --------------------------------------------------------------------------------------

bool take_value(message_pack_reader& in, void* value, const value_layout& type);

/// Sets the bits of the members that it has read in `present`.
bool take_members(message_pack_reader& in, void* object, std::span<const member_layout> members,
                  std::uint64_t& present) {
  std::size_t count = 0;
  if (!in.read_map_size(count)) return false;
  present = 0;
  // `put_members` writes the members in the order of the table, so the next one is tried first.
  for (std::size_t next = 0; count > 0; --count) {
    if (next >= members.size() || !in.take_if_short_text(members[next].place.name)) {
      std::string_view name;
      if (!in.read_text(name)) return false;
      for (next = 0; next < members.size() && members[next].place.name != name;) ++next;
    }
    if (next == members.size()) {
      if (!in.skip_value()) return false;
      continue;
    }
    if (!take_value(in, members[next].place.in(object), *members[next].type)) return false;
    present |= std::uint64_t{1} << next++;
  }
  return true;
}

bool take_alternative(message_pack_reader& in, void* variant, const variant_layout& type) {
  std::size_t count = 0;
  std::string_view name;
  if (!in.read_map_size(count) || count != 1 || !in.read_text(name)) return false;
  for (const auto& one : type.alternatives) {
    if (one.name != name) continue;
    one.emplace(variant);
    in.note_format(one.type->since_format);
    std::uint64_t present = 0;
    return take_members(in, variant, one.type->of.record.members, present);
  }
  return false;
}

bool take_integer(message_pack_reader& in, void* value, const value_layout& type) {
  std::uint64_t bits = 0;
  std::int64_t number = 0;
  const bool is_unsigned = type.kind == value_kind::unsigned_integer;
  if (!(is_unsigned ? in.read_unsigned(bits) : in.read_signed(number))) return false;
  if (!is_unsigned) bits = static_cast<std::uint64_t>(number);
  store_integer(value, type.size, bits);
  if (type.size == sizeof bits) return true;
  return is_unsigned ? load_unsigned(value, type.size) == bits
                     : load_signed(value, type.size) == number;
}

bool take_id(message_pack_reader& in, entity_id& value, std::size_t size) {
  std::uint8_t bytes[kind_bytes + typed_id_bytes]{};
  if (!in.read_binary(std::end(bytes) - size, size)) return false;
  value.kind.packed = 0;
  for (std::size_t i = 0; i < kind_bytes; ++i)
    value.kind.packed = value.kind.packed << 8 | bytes[i];
  value.slot = static_cast<slot_number>(bytes[kind_bytes] << 8 | bytes[kind_bytes + 1]);
  std::memcpy(value.unique.data(), bytes + kind_bytes + 2, value.unique.size());
  return value.slot < slots_max;
}

template <class T>
bool store_if_found(void* value, const std::optional<T>& found) {
  if (found) value_as<T>(value) = *found;
  return found.has_value();
}

/// Reads a value of one of the kinds that are packed as a text.
bool take_text(message_pack_reader& in, void* value, const value_layout& type) {
  std::string_view text;
  if (!in.read_text(text)) return false;
  switch (type.kind) {
    case value_kind::enumeration: {
      const auto names = type.of.enumeration.names;
      const auto found = std::ranges::find(names, text);
      if (found == names.end()) return false;
      return store_enumerator(value, type, static_cast<std::size_t>(found - names.begin())), true;
    }
    case value_kind::problem_code: return store_if_found(value, code_from_name(text));
    case value_kind::currency:
      return store_if_found(value, text.empty() ? currency{} : currency::from_stored_text(text));
    default: return value_as<std::string>(value).assign(text), true;
  }
}

bool take_elements(message_pack_reader& in, void* value, const container_layout& type) {
  std::size_t count = 0;
  if (!(type.key != nullptr ? in.read_map_size(count) : in.read_array_size(count))) return false;
  type.add(value, nullptr);
  const auto take_one = [&](void* key, void* element) {
    return (key == nullptr || take_value(in, key, *type.key)) &&
           take_value(in, element, *type.element);
  };
  for (const element_filler fill{take_one}; count > 0; --count)
    if (!type.add(value, &fill)) return false;
  return true;
}

bool take_meta_value(message_pack_reader& in, meta_value& value) {
  const auto take = [&]<class T>(T& held) { return take_value(in, &held, *layout_of<T>); };
  switch (in.peek_kind()) {
    case message_pack_reader::kind::number: return take(value.emplace<std::int64_t>());
    case message_pack_reader::kind::text: return take(value.emplace<std::string>());
    case message_pack_reader::kind::array: return take(value.emplace<std::vector<std::string>>());
    case message_pack_reader::kind::map: return take(value.emplace<money>());
    case message_pack_reader::kind::other: return false;
  }
  return false;
}

bool take_value(message_pack_reader& in, void* value, const value_layout& type) {
  const auto& of = type.of;
  switch (type.kind) {
    case value_kind::boolean: return in.read_bool(value_as<bool>(value));
    case value_kind::signed_integer:
    case value_kind::unsigned_integer:
    case value_kind::bounded_integer: return take_integer(in, value, type);
    case value_kind::instant: return in.read_signed(value_as<instant>(value).unix_ms);
    case value_kind::enumeration:
    case value_kind::problem_code:
    case value_kind::currency:
    case value_kind::text:
    case value_kind::bounded_text: return take_text(in, value, type);
    case value_kind::entity_id:
      return take_id(in, value_as<entity_id>(value), kind_bytes + typed_id_bytes);
    case value_kind::typed_id: {
      entity_id found;
      return take_id(in, found, typed_id_bytes) && (store_typed_id(value, found), true);
    }
    case value_kind::bytes: return in.read_binary(value, type.size);
    case value_kind::meta_value: return take_meta_value(in, value_as<meta_value>(value));
    case value_kind::optional:
      if (in.take_nil()) return of.optional.reset(value, false), true;
      in.note_format(type.since_format);
      return take_value(in, of.optional.reset(value, true), *of.optional.element);
    case value_kind::sequence:
    case value_kind::map: return take_elements(in, value, of.container);
    case value_kind::pair: {
      std::size_t count = 0;
      const auto take = [&](const member_layout& one) {
        return take_value(in, one.place.in(value), *one.type);
      };
      return in.read_array_size(count) && count == 2 &&
             std::ranges::all_of(of.record.members, take);
    }
    case value_kind::variant: return take_alternative(in, value, of.variant);
    case value_kind::partial:
      return take_members(in, value, of.record.members, of.record.present_in(value));
    case value_kind::record:
    case value_kind::money:
    case value_kind::price:
    case value_kind::hundredths:
    case value_kind::raw_json: {
      std::uint64_t present = 0;
      return take_members(in, value, of.record.members, present);
    }
    case value_kind::text_view:
    case value_kind::text_pointer:
    case value_kind::own_writer: break;
  }
  fail("an unpacked value has a packed form");
}

}  // namespace

void put_value(std::string& out, const void* value, const value_layout& type) {
  const auto& of = type.of;
  switch (type.kind) {
    case value_kind::boolean: return put_bool(out, value_as<bool>(value));
    case value_kind::signed_integer:
    case value_kind::bounded_integer: return put_signed(out, load_signed(value, type.size));
    case value_kind::unsigned_integer: return put_unsigned(out, load_unsigned(value, type.size));
    case value_kind::instant: return put_signed(out, value_as<instant>(value).unix_ms);
    case value_kind::enumeration: return put_text(out, load_enum_name(value, type));
    case value_kind::problem_code: return put_text(out, code_row_of(value_as<code>(value)).name);
    case value_kind::currency: return put_text(out, value_as<currency>(value).text());
    case value_kind::text:
    case value_kind::bounded_text: return put_text(out, value_as<std::string>(value));
    case value_kind::entity_id:
      return put_id(out, value_as<entity_id>(value), kind_bytes + typed_id_bytes);
    case value_kind::typed_id: return put_id(out, load_typed_id(value, type), typed_id_bytes);
    case value_kind::bytes: return put_binary(out, value, type.size);
    case value_kind::meta_value:
      return std::visit([&](const auto& one) { pack(out, one); }, value_as<meta_value>(value));
    case value_kind::optional:
      if (const auto* held = of.optional.get(value))
        return put_value(out, held, *of.optional.element);
      return put_nil(out);
    case value_kind::sequence:
    case value_kind::map: return put_elements(out, value, of.container);
    case value_kind::pair:
      put_array_size(out, 2);
      for (const auto& one : of.record.members) put_value(out, one.place.in(value), *one.type);
      return;
    case value_kind::variant: {
      const auto& held = of.variant.alternatives[of.variant.index(value)];
      return put_alternative(out, held.name, value, *held.type);
    }
    case value_kind::partial:
      return put_members(out, value, of.record.members, of.record.present_in(value), 0);
    case value_kind::record:
    case value_kind::money:
    case value_kind::price:
    case value_kind::hundredths:
    case value_kind::raw_json:
      return put_members(out, value, of.record.members, all_members, of.record.packed_only_if_set);
    case value_kind::text_view:
    case value_kind::text_pointer:
    case value_kind::own_writer: break;
  }
  fail("a packed value has a packed form");
}

std::string packed_value(const void* value, const value_layout& type) {
  std::string out;
  out.reserve(256);
  put_value(out, value, type);
  return out;
}

std::string packed_alternative(std::string_view name, const void* value, const value_layout& type) {
  std::string out;
  out.reserve(256);
  put_alternative(out, name, value, type);
  return out;
}

std::optional<std::uint32_t> unpack_value(std::string_view bytes, void* value,
                                          const value_layout& type) {
  std::string buffer;
  if (!expand_compact_form(bytes, buffer)) return std::nullopt;
  message_pack_reader in{bytes};
  if (!take_value(in, value, type) || !in.at_end()) return std::nullopt;
  return in.newest_format();
}

}  // namespace resalehub::packing
