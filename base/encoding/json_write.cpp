#include <charconv>
#include <cstring>

#include "base/encoding/json.hpp"
#include "base/text.hpp"

namespace resalehub::json_text {
namespace {

/// Returns true if one of the first eight bytes is a control character, a quote or a backslash.
bool needs_escape(const char* bytes) {
  constexpr std::uint64_t ones = 0x0101010101010101;
  constexpr std::uint64_t tops = 0x8080808080808080;
  std::uint64_t word;
  std::memcpy(&word, bytes, 8);
  const std::uint64_t quote = word ^ (ones * '"');
  const std::uint64_t slash = word ^ (ones * '\\');
  return ((((word - ones * 0x20) & ~word) | ((quote - ones) & ~quote) | ((slash - ones) & ~slash)) &
          tops) != 0;
}

void write_escaped(std::string& out, char c) {
  switch (c) {
    case '"': out += "\\\""; return;
    case '\\': out += "\\\\"; return;
    case '\n': out += "\\n"; return;
    case '\r': out += "\\r"; return;
    case '\t': out += "\\t"; return;
    default: out += "\\u00" + to_hex({&c, 1});
  }
}

template <class Number>
void write_number(std::string& out, Number value) {
  char digits[24];
  const auto end = std::to_chars(digits, digits + sizeof digits, value).ptr;
  out.append(digits, static_cast<std::size_t>(end - digits));
}

}  // namespace

void write_text(std::string& out, std::string_view value) {
  out += '"';
  const char* at = value.data();
  const char* const end = at + value.size();
  const char* kept = at;  // start of the bytes that still have to be appended
  while (at != end) {
    if (end - at >= 8 && !needs_escape(at)) {
      at += 8;
      continue;
    }
    const char c = *at++;
    if (static_cast<unsigned char>(c) >= 0x20 && c != '"' && c != '\\') continue;
    out.append(kept, static_cast<std::size_t>(at - 1 - kept));
    write_escaped(out, c);
    kept = at;
  }
  out.append(kept, static_cast<std::size_t>(end - kept));
  out += '"';
}

void write_signed(std::string& out, std::int64_t value) { write_number(out, value); }
void write_unsigned(std::string& out, std::uint64_t value) { write_number(out, value); }

namespace {

void write_id(std::string& out, const entity_id& value) {
  if (value.is_none()) return void(out += "null");
  out += '"';
  append_text(out, value);
  out += '"';
}

void write_money(std::string& out, const money& value) {
  out += "{\"amount\":";
  write_number(out, value.amount);
  out += ",\"currency\":\"";
  out += value.currency.text();
  out += "\"}";
}

/// Writes an object with the members whose bit is set in `present`: bit n stands for `members[n]`.
void write_members(std::string& out, const void* object, std::span<const member_layout> members,
                   std::uint64_t present, omission_rule omits) {
  char before = '{';
  for (std::size_t n = 0; n < members.size(); ++n) {
    if ((present >> n & 1) == 0) continue;
    const auto& type = *members[n].type;
    const void* value = members[n].place.in(object);
    if (omits != nullptr && type.kind == value_kind::optional && omits(type) &&
        type.of.optional.get(value) == nullptr)
      continue;
    const auto name = members[n].place.name;
    out.append(name.size() + 4, '"');  // one append is much faster than four
    const auto start = out.end() - std::ssize(name) - 4;
    *start = std::exchange(before, ',');
    name.copy(&start[2], name.size());
    out.back() = ':';
    write_value(out, value, type, omits);
  }
  if (before == '{') out += '{';
  out += '}';
}

void write_elements(std::string& out, const void* value, const container_layout& type,
                    omission_rule omits) {
  const bool is_object = type.key != nullptr;
  char before = is_object ? '{' : '[';
  const auto write_one = [&](const void* key, const void* element) {
    out += std::exchange(before, ',');
    if (is_object) write_value(out, key, *type.key), out += ':';
    write_value(out, element, *type.element, omits);
    return true;
  };
  if (const element_reader read{write_one}; type.visit(value, &read) == 0) out += before;
  out += is_object ? '}' : ']';
}

}  // namespace

void write_value(std::string& out, const void* value, const value_layout& type,
                 omission_rule omits) {
  const auto& of = type.of;
  switch (type.kind) {
    case value_kind::boolean:
      return void(out +=
                  value_as<bool>(value) ? std::string_view{"true"} : std::string_view{"false"});
    case value_kind::signed_integer:
    case value_kind::bounded_integer: return write_number(out, load_signed(value, type.size));
    case value_kind::unsigned_integer: return write_number(out, load_unsigned(value, type.size));
    case value_kind::hundredths:
      return write_number(out, static_cast<double>(value_as<hundredths>(value).value) / 100);
    case value_kind::enumeration: return write_text(out, load_enum_name(value, type));
    case value_kind::problem_code: return write_text(out, code_row_of(value_as<code>(value)).name);
    case value_kind::text:
    case value_kind::bounded_text: return write_text(out, value_as<std::string>(value));
    case value_kind::text_view: return write_text(out, value_as<std::string_view>(value));
    case value_kind::text_pointer: return write_text(out, value_as<const char*>(value));
    case value_kind::currency: return write_text(out, value_as<currency>(value).text());
    case value_kind::instant:
      out += '"';
      append_rfc3339(out, value_as<instant>(value));
      return void(out += '"');
    case value_kind::typed_id: return write_id(out, load_typed_id(value, type));
    case value_kind::entity_id: return write_id(out, value_as<entity_id>(value));
    case value_kind::money:
    case value_kind::price: return write_money(out, value_as<money>(value));
    case value_kind::meta_value:
      return std::visit([&](const auto& one) { write_json(out, one); },
                        value_as<meta_value>(value));
    case value_kind::raw_json: return void(out += value_as<raw_json>(value).text);
    case value_kind::optional:
      if (const auto* held = of.optional.get(value))
        return write_value(out, held, *of.optional.element, omits);
      return void(out += std::string_view{"null"});
    case value_kind::sequence:
    case value_kind::map: return write_elements(out, value, of.container, omits);
    case value_kind::record:
      return write_members(out, value, of.record.members, ~std::uint64_t{0}, omits);
    case value_kind::partial:
      return write_members(out, value, of.record.members, of.record.present_in(value), omits);
    case value_kind::own_writer: return of.write_json(out, value);
    case value_kind::bytes:
    case value_kind::pair:
    case value_kind::variant: break;
  }
  fail("a value that is written as JSON has a JSON form");
}

}  // namespace resalehub::json_text
