#include "base/encoding/message_pack_json.hpp"

#include <utf8proc.h>
#include <algorithm>

#include "base/encoding/json_write.hpp"
#include "base/encoding/message_pack.hpp"
#include "base/text.hpp"

namespace resalehub {
namespace {

using json_text::write_text;
using packing::message_pack_reader;

constexpr int depth_max = 32;
constexpr std::string_view hidden_value = "\"(hidden)\"";

bool is_utf8_text(std::string_view bytes) {
  const auto* at = reinterpret_cast<const utf8proc_uint8_t*>(bytes.data());
  auto left = static_cast<utf8proc_ssize_t>(bytes.size());
  while (left > 0) {
    utf8proc_int32_t point = 0;
    const auto used = utf8proc_iterate(at, left, &point);
    if (used <= 0) return false;
    at += used;
    left -= used;
  }
  return true;
}

std::string text_of_typed_id(slot_number slot, const ulid& unique) {
  const auto text = to_text(entity_id{kind_prefix{"id"}, slot, unique});
  return text.substr(text.find('_') + 1);
}

/// Returns a binary value as the text of an id if it has the size of an id, because no other stored
/// value has these sizes. Returns any other value in hexadecimal.
std::string id_or_hexadecimal(std::string_view packed_bytes, std::string_view bytes) {
  if (entity_id any; unpack(packed_bytes, any) && is_utf8_text(any.kind.text()))
    return to_text(any);
  if (id<0> typed; unpack(packed_bytes, typed)) return text_of_typed_id(typed.slot, typed.unique);
  return to_hex(bytes);
}

class json_printer {
 public:
  json_printer(std::string& out, std::span<const std::string_view> hidden)
      : out_(out), hidden_(hidden) {}

  bool print_value(message_pack_reader& in, int depth) {
    if (depth == 0) return false;
    switch (in.peek_kind()) {
      case message_pack_reader::kind::map: return print_map(in, depth);
      case message_pack_reader::kind::array: return print_array(in, depth);
      case message_pack_reader::kind::text: return print_text(in, depth);
      case message_pack_reader::kind::number: return print_number(in);
      case message_pack_reader::kind::other: return print_nil_bool_or_binary(in);
    }
    return false;
  }

 private:
  bool print_map(message_pack_reader& in, int depth) {
    std::size_t count = 0;
    if (!in.read_map_size(count)) return false;
    char before = '{';
    if (count == 0) out_ += before;
    for (; count > 0; --count) {
      out_ += std::exchange(before, ',');
      const auto name_at = out_.size();
      if (!print_map_key(in)) return false;
      const auto name = std::string_view{out_}.substr(name_at + 1, out_.size() - name_at - 2);
      const bool hides = std::find(hidden_.begin(), hidden_.end(), name) != hidden_.end();
      out_ += ':';
      if (hides) out_ += hidden_value;
      if (hides ? !in.skip_value() : !print_value(in, depth - 1)) return false;
    }
    out_ += '}';
    return true;
  }

  /// Writes the key of a map entry. JSON keys must be strings, so a number is put in quotes.
  bool print_map_key(message_pack_reader& in) {
    if (in.peek_kind() == message_pack_reader::kind::text) return print_text(in, 1);
    std::string inner;
    json_printer bare{inner, hidden_};
    if (!bare.print_value(in, 1)) return false;
    if (inner.starts_with('"')) out_ += inner;
    else write_text(out_, inner);
    return true;
  }

  bool print_array(message_pack_reader& in, int depth) {
    std::size_t count = 0;
    if (!in.read_array_size(count)) return false;
    out_ += '[';
    for (std::size_t i = 0; i < count; ++i) {
      if (i > 0) out_ += ',';
      if (!print_value(in, depth - 1)) return false;
    }
    out_ += ']';
    return true;
  }

  /// A text may hold a packed struct, such as the data of a public event.
  bool print_text(message_pack_reader& in, int depth) {
    std::string_view seen;
    if (!in.read_text(seen)) return false;
    std::string nested;
    message_pack_reader inner{seen};
    if (is_utf8_text(seen)) write_text(out_, seen);
    else if (depth > 1 && json_printer{nested, hidden_}.print_map(inner, depth - 1) &&
             inner.at_end())
      out_ += nested;
    else write_text(out_, to_hex(seen));
    return true;
  }

  bool print_number(message_pack_reader& in) {
    auto again = in;
    std::int64_t small = 0;
    if (again.read_signed(small)) {
      in = again;
      json_text::write_signed(out_, small);
      return true;
    }
    std::uint64_t large = 0;
    if (!in.read_unsigned(large)) return false;
    json_text::write_unsigned(out_, large);
    return true;
  }

  bool print_nil_bool_or_binary(message_pack_reader& in) {
    if (in.take_nil()) return out_ += "null", true;
    auto again = in;
    if (bool yes = false; again.read_bool(yes)) {
      in = again;
      out_ += yes ? "true" : "false";
      return true;
    }
    const auto rest = in.unread_bytes();
    std::string_view bytes;
    if (!in.read_binary(bytes)) return false;
    write_text(out_, id_or_hexadecimal(rest.substr(0, rest.size() - in.bytes_left()), bytes));
    return true;
  }

  std::string& out_;
  std::span<const std::string_view> hidden_;
};

}  // namespace

std::optional<std::string> message_pack_as_json(std::string_view bytes,
                                                std::span<const std::string_view> hidden) {
  std::string out;
  std::string buffer;
  if (!expand_compact_form(bytes, buffer)) return std::nullopt;
  message_pack_reader in{bytes};
  if (!json_printer{out, hidden}.print_value(in, depth_max) || !in.at_end()) return std::nullopt;
  return out;
}

std::optional<std::pair<std::string_view, std::string_view>> split_packed_variant(
    std::string_view bytes) {
  message_pack_reader in{bytes};
  std::size_t count = 0;
  std::string_view name;
  if (!in.read_map_size(count) || count != 1 || !in.read_text(name)) return std::nullopt;
  return std::pair{name, in.unread_bytes()};
}

}  // namespace resalehub
