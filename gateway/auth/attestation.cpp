#include "gateway/auth/attestation.hpp"

#include <utility>
#include <vector>

namespace resalehub::webauthn {
namespace {

// nlohmann-json's reader of CBOR refuses the integer keys of a COSE key.

enum class cbor_type : std::uint8_t { positive, negative, bytes, text, array, map, tag, simple };

struct cbor_item {
  cbor_type type = cbor_type::simple;
  std::uint64_t argument = 0;  ///< a number, a length or a count
  std::string_view content = {};

  bool operator==(const cbor_item&) const = default;
};
using cbor_map = std::vector<std::pair<cbor_item, cbor_item>>;

constexpr cbor_item cbor_integer(int value) {
  return {.type = value < 0 ? cbor_type::negative : cbor_type::positive,
          .argument = static_cast<std::uint64_t>(value < 0 ? -1 - value : value)};
}

std::uint64_t big_endian_number(std::string_view bytes) {
  std::uint64_t number = 0;
  for (const char byte : bytes) number = number << 8 | static_cast<std::uint8_t>(byte);
  return number;
}

/// Takes an item without the items in it. Authenticators write no indefinite lengths.
std::optional<cbor_item> take_cbor_head(std::string_view& in) {
  if (in.empty()) return std::nullopt;
  const auto first = static_cast<std::uint8_t>(in.front());
  in.remove_prefix(1);
  cbor_item item{.type = static_cast<cbor_type>(first >> 5), .argument = first & 31U};
  if (item.argument >= 24) {
    const auto size = std::size_t{1} << (item.argument - 24);
    if (size > 8 || size > in.size()) return std::nullopt;
    item.argument = big_endian_number(in.substr(0, size));
    in.remove_prefix(size);
  }
  const bool is_string = item.type == cbor_type::bytes || item.type == cbor_type::text;
  const bool is_container = item.type == cbor_type::array || item.type == cbor_type::map;
  if ((is_string || is_container) && item.argument > in.size()) return std::nullopt;
  if (is_string) item.content = in.substr(0, item.argument);
  in.remove_prefix(item.content.size());
  return item;
}

/// Takes an item, and skips the items in it.
std::optional<cbor_item> take_cbor_item(std::string_view& in) {
  std::optional<cbor_item> outer;
  for (std::uint64_t left = 1; left > 0; --left) {
    const auto item = take_cbor_head(in);
    if (!item) return std::nullopt;
    if (!outer && item->type != cbor_type::tag) outer = item;
    if (item->type == cbor_type::tag) ++left;
    if (item->type == cbor_type::array) left += item->argument;
    if (item->type == cbor_type::map) left += 2 * item->argument;
  }
  return outer;
}

/// Returns the members of the map with which `in` starts, or none if it is malformed.
cbor_map read_cbor_map(std::string_view in) {
  const auto head = take_cbor_head(in);
  if (!head || head->type != cbor_type::map) return {};
  cbor_map members;
  for (std::uint64_t i = 0; i < head->argument; ++i) {
    const auto key = take_cbor_item(in), value = take_cbor_item(in);
    if (!key || !value) return {};
    members.emplace_back(*key, *value);
  }
  return members;
}

cbor_item cbor_member(const cbor_map& members, const cbor_item& key) {
  for (const auto& [name, value] : members)
    if (name == key) return value;
  return {};
}

}  // namespace

std::optional<attested_credential> read_attestation(std::string_view object) {
  constexpr std::string_view name = "authData";
  const cbor_item key_of_data{.type = cbor_type::text, .argument = name.size(), .content = name};
  const auto data = cbor_member(read_cbor_map(object), key_of_data).content;
  // The counter is followed by the authenticator's model, the id's size, the id and the key.
  constexpr std::size_t flags_at = 32, id_size_at = 53, id_at = 55;
  constexpr int has_credential = 0x40;
  if (data.size() < id_at || (data[flags_at] & has_credential) == 0) return std::nullopt;
  const auto id_size = big_endian_number(data.substr(id_size_at, 2));
  if (id_size > data.size() - id_at) return std::nullopt;

  // RFC 9053 and RFC 8230: 1 is the type, 3 the algorithm, and the negative labels are the numbers.
  const auto key = read_cbor_map(data.substr(id_at + id_size));
  const auto has = [&](int label, int value) {
    return cbor_member(key, cbor_integer(label)) == cbor_integer(value);
  };
  const auto credential = [&](key_algorithm algorithm, int first_label) {
    return attested_credential{
        .authenticator_data = std::string{data},
        .id = std::string{data.substr(id_at, id_size)},
        .algorithm = algorithm,
        .x_or_modulus = std::string{cbor_member(key, cbor_integer(first_label)).content},
        .y_or_exponent = std::string{cbor_member(key, cbor_integer(first_label - 1)).content}};
  };
  if (has(1, 2) && has(3, -7) && has(-1, 1)) return credential(key_algorithm::es256, -2);
  if (has(1, 1) && has(3, -8) && has(-1, 6)) return credential(key_algorithm::eddsa, -2);
  if (has(1, 3) && has(3, -257)) return credential(key_algorithm::rs256, -1);
  return std::nullopt;
}

}  // namespace resalehub::webauthn
