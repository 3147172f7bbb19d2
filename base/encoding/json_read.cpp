#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>

#include "base/encoding/json.hpp"
#include "base/utf8.hpp"

namespace resalehub::json_text {
namespace {

constexpr std::size_t errors_max = 16;
constexpr std::size_t listed_names_max = 12;
/// The error for an unknown field quotes at most this many bytes of the field's name.
constexpr std::size_t unknown_name_bytes_max = 128;

}  // namespace

void json_reader::add_error(const path& where, code which, std::string sentence) {
  if (errors_.size() < errors_max)
    errors_.push_back({.pointer = where.pointer(), .code = which, .detail = std::move(sentence)});
}

bool json_reader::expect_kind(std::uint32_t at, const path& where, token_kind kind,
                              std::string_view what) {
  if (kind_at(at) == kind) return true;
  add_error(where, code::validation_failed, "must be " + std::string{what});
  return false;
}

void json_reader::read(std::uint32_t at, const path& where, bool& value) {
  if (expect_kind(at, where, token_kind::boolean, "true or false"))
    value = from_.tokens[at].number != 0;
}

void json_reader::read(std::uint32_t at, const path& where, std::string& value) {
  if (!expect_kind(at, where, token_kind::text, "a string")) return;
  if (text_at(at).find('\0') != std::string_view::npos)
    return add_error(where, code::validation_failed, "must not contain NUL");
  value = text_at(at);
}

void json_reader::read_bounded_text(std::uint32_t at, const path& where, bounds_layout within,
                                    std::string& value) {
  if (!expect_kind(at, where, token_kind::text, "a string")) return;
  if (source_ == text_source::this_program) {
    value = text_at(at);
    return;
  }
  std::string normalised{text_at(at)};
  auto refused = validate_text(normalised, static_cast<std::size_t>(within.low),
                               static_cast<std::size_t>(within.high), within.form);
  if (refused) return add_error(where, refused->code, std::move(refused->detail));
  value = std::move(normalised);
}

void json_reader::read(std::uint32_t at, const path& where, instant& value) {
  constexpr std::string_view what = "an RFC 3339 time, as 2026-01-31T12:00:00Z";
  if (!expect_kind(at, where, token_kind::text, what)) return;
  const auto found = from_rfc3339(text_at(at));
  if (found) value = *found;
  else add_error(where, code::validation_failed, "must be " + std::string{what});
}

void json_reader::read(std::uint32_t at, const path& where, currency& value) {
  constexpr std::string_view what = "an ISO 4217 currency, as EUR";
  if (!expect_kind(at, where, token_kind::text, what)) return;
  const auto found = source_ == text_source::this_program ? currency::from_stored_text(text_at(at))
                                                          : currency::from_text(text_at(at));
  if (found) value = *found;
  else add_error(where, code::validation_failed, "must be " + std::string{what});
}

void json_reader::read(std::uint32_t at, const path& where, entity_id& value) {
  if (!expect_kind(at, where, token_kind::text, "an id")) return;
  const auto found = entity_id_from_text(text_at(at));
  if (found) value = *found;
  else add_error(where, code::not_found, "there is nothing with this id");
}

void json_reader::read_typed_id(std::uint32_t at, const path& where, void* value,
                                const value_layout& type) {
  entity_id any;
  read(at, where, any);
  if (any.is_none()) return;  // `read` has already added an error
  if (any.kind.packed == type.of.id_prefix) store_typed_id(value, any);
  else add_error(where, code::not_found, "there is nothing with this id");
}

std::optional<std::size_t> json_reader::read_enum_name(std::uint32_t at, const path& where,
                                                       std::span<const std::string_view> names) {
  if (kind_at(at) == token_kind::text) {
    const auto found = std::find(names.begin(), names.end(), text_at(at));
    if (found != names.end()) return static_cast<std::size_t>(found - names.begin());
  }
  std::string sentence = "must be one of ";
  for (std::size_t i = 0; i < std::min(names.size(), listed_names_max); ++i)
    sentence.append(i == 0 ? "" : ", ").append(names[i]);
  if (names.size() > listed_names_max) sentence += ", ...";
  add_error(where, code::validation_failed, std::move(sentence));
  return std::nullopt;
}

void json_reader::read(std::uint32_t at, const path& where, hundredths& value) {
  if (kind_at(at) == token_kind::fraction) {
    const auto digits = text_at(at);
    double number = 0;
    std::from_chars(digits.data(), digits.data() + digits.size(), number);
    value = {std::llround(number * 100)};
  } else if (const auto whole = read_number(at, where, {-safe_integer_max, safe_integer_max})) {
    value = {*whole * 100};
  }
}

std::optional<std::int64_t> json_reader::read_number(std::uint32_t at, const path& where,
                                                     bounds_layout within) {
  const auto number = from_.tokens[at].number;
  if (kind_at(at) == token_kind::integer && number >= within.low && number <= within.high)
    return number;
  if (kind_at(at) == token_kind::integer || kind_at(at) == token_kind::oversized_number)
    add_error(where, code::out_of_range,
              "must be " + std::to_string(within.low) + " to " + std::to_string(within.high));
  else add_error(where, code::validation_failed, "must be a whole number");
  return std::nullopt;
}

template <class F>
void json_reader::for_each_known_member(std::uint32_t at, const path& where,
                                        std::span<const member_layout> members, F&& found) {
  // Members usually arrive in the order of the struct's description, so try the next one first.
  std::size_t expected = 0;
  for (auto key = at + 1; key < next_sibling(at); key = next_sibling(key + 1)) {
    const auto name = text_at(key);
    if (expected >= members.size() || members[expected].place.name != name)
      for (expected = 0; expected < members.size() && members[expected].place.name != name;)
        ++expected;
    if (expected < members.size()) found(expected++, key + 1);
    else
      add_error({&where, utf8_prefix(name, unknown_name_bytes_max)}, code::unknown_field,
                "is not a known field");
  }
}

void json_reader::read_members(std::uint32_t at, const path& where, void* object,
                               const record_layout& type) {
  if (!expect_kind(at, where, token_kind::object, "an object")) return;
  const auto members = type.members;
  std::uint64_t seen = 0;
  for_each_known_member(at, where, members, [&](std::size_t n, std::uint32_t value) {
    read(value, {&where, members[n].place.name}, members[n].place.in(object), *members[n].type);
    seen |= std::uint64_t{1} << n;
  });
  for (std::size_t n = 0; n < members.size(); ++n)
    if ((seen >> n & 1) == 0 && !type.has_defaults && members[n].type->kind != value_kind::optional)
      add_error({&where, members[n].place.name}, code::validation_failed, "is required");
}

std::uint64_t json_reader::read_partial(std::uint32_t at, const path& where,
                                        std::span<const member_layout> members, void* object) {
  if (!expect_kind(at, where, token_kind::object, "an object")) return 0;
  std::uint64_t present = 0;
  for_each_known_member(at, where, members, [&](std::size_t n, std::uint32_t value) {
    if (kind_at(value) == token_kind::null) return;
    read(value, {&where, members[n].place.name}, members[n].place.in(object), *members[n].type);
    present |= std::uint64_t{1} << n;
  });
  return present;
}

void json_reader::read_sequence(std::uint32_t at, const path& where, void* value,
                                const container_layout& type) {
  if (!expect_kind(at, where, token_kind::array, "an array")) return;
  auto child = at + 1;
  std::int64_t index = 0;
  const auto read_one = [&](void*, void* element) {
    return read(child, {.parent = &where, .name = {}, .index = index++}, element, *type.element),
           true;
  };
  for (const element_filler fill{read_one}; child < next_sibling(at); child = next_sibling(child))
    type.add(value, &fill);
}

void json_reader::read_map(std::uint32_t at, const path& where, void* value,
                           const container_layout& type) {
  check(type.key->kind == value_kind::text, "the keys of a map that is read from JSON are strings");
  if (!expect_kind(at, where, token_kind::object, "an object")) return;
  auto name = at + 1;
  const auto read_one = [&](void* key, void* element) {
    value_as<std::string>(key) = text_at(name);
    return read(name + 1, {&where, text_at(name)}, element, *type.element), true;
  };
  for (const element_filler fill{read_one}; name < next_sibling(at); name = next_sibling(name + 1))
    type.add(value, &fill);
}

void json_reader::read(std::uint32_t at, const path& where, void* value, const value_layout& type) {
  const auto& of = type.of;
  switch (type.kind) {
    case value_kind::boolean: return read(at, where, value_as<bool>(value));
    case value_kind::signed_integer:
    case value_kind::unsigned_integer:
    case value_kind::bounded_integer:
      if (const auto number = read_number(at, where, of.bounds))
        store_integer(value, type.size, static_cast<std::uint64_t>(*number));
      return;
    case value_kind::hundredths: return read(at, where, value_as<hundredths>(value));
    case value_kind::enumeration:
      if (const auto found = read_enum_name(at, where, of.enumeration.names))
        store_enumerator(value, type, *found);
      return;
    case value_kind::problem_code: {
      std::string name;
      read(at, where, name);
      value_as<code>(value) = code_from_name(name).value_or(code::internal);
      return;
    }
    case value_kind::text: return read(at, where, value_as<std::string>(value));
    case value_kind::bounded_text:
      return read_bounded_text(at, where, of.bounds, value_as<std::string>(value));
    case value_kind::instant: return read(at, where, value_as<instant>(value));
    case value_kind::currency: return read(at, where, value_as<currency>(value));
    case value_kind::typed_id: return read_typed_id(at, where, value, type);
    case value_kind::entity_id: return read(at, where, value_as<entity_id>(value));
    case value_kind::raw_json: return void(value_as<raw_json>(value).text = minified_json(at));
    case value_kind::optional:
      if (kind_at(at) == token_kind::null) return;
      return read(at, where, of.optional.reset(value, true), *of.optional.element);
    case value_kind::sequence: return read_sequence(at, where, value, of.container);
    case value_kind::map: return read_map(at, where, value, of.container);
    case value_kind::record:
    case value_kind::money:
    case value_kind::price: return read_members(at, where, value, of.record);
    case value_kind::partial:
      return void(of.record.present_in(value) = read_partial(at, where, of.record.members, value));
    case value_kind::meta_value:
    case value_kind::bytes:
    case value_kind::pair:
    case value_kind::variant:
    case value_kind::text_view:
    case value_kind::text_pointer:
    case value_kind::own_writer: break;
  }
  fail("a value that is read from JSON has a readable JSON form");
}

std::string json_reader::minified_json(std::uint32_t at) const {
  std::string out;
  const auto& one = from_.tokens[at];
  switch (one.kind) {
    case token_kind::null: out = "null"; break;
    case token_kind::boolean: out = one.number != 0 ? "true" : "false"; break;
    case token_kind::integer: out = std::to_string(one.number); break;
    case token_kind::oversized_number:
    case token_kind::fraction: out = text_at(at); break;
    case token_kind::key:
    case token_kind::text: write_text(out, text_at(at)); break;
    case token_kind::array:
      for (auto child = at + 1; child < one.next; child = next_sibling(child))
        out.append(out.empty() ? "[" : ",").append(minified_json(child));
      out += out.empty() ? "[]" : "]";
      break;
    case token_kind::object:
      for (auto key = at + 1; key < one.next; key = next_sibling(key + 1))
        out.append(out.empty() ? "{" : ",")
            .append(minified_json(key))
            .append(":")
            .append(minified_json(key + 1));
      out += out.empty() ? "{}" : "}";
      break;
  }
  return out;
}

std::optional<problem> json_reader::combined_problem() {
  if (errors_.empty()) return std::nullopt;
  const auto first = errors_.front().code;
  const bool alike = std::all_of(errors_.begin(), errors_.end(),
                                 [&](const auto& error) { return error.code == first; });
  problem refused{alike ? first : code::validation_failed, ""};
  refused.detail = code_row_of(refused.code).title;
  if (refused.code == code::validation_failed || errors_.size() > 1)
    refused.detail = errors_.size() > 1 ? "some fields are wrong" : "a field is wrong";
  refused.errors = std::move(errors_);
  return refused;
}

}  // namespace resalehub::json_text
