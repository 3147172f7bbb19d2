#pragma once
/// A parsed JSON document as a flat list of tokens, and a reader that converts them to values and
/// collects errors. Most code uses json.hpp instead.

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "base/encoding/value_layout.hpp"
#include "base/result.hpp"

namespace resalehub::json_text {

enum class token_kind : std::uint8_t {
  null,
  boolean,
  integer,
  fraction,
  text,
  key,
  object,
  array,
  oversized_number,  ///< an integer outside of std::int64_t
};

struct token {
  token_kind kind;
  std::uint32_t next = 0;   ///< index of the token after this value and everything inside it
  std::int64_t number = 0;  ///< value of an integer or boolean; for a text its offset in `texts`
  std::uint32_t size = 0;   ///< length of a text in bytes
};

struct document {
  std::vector<token> tokens;
  std::string texts;  ///< all keys and strings, unescaped and concatenated

  std::string_view text_of(std::uint32_t at) const {
    return {texts.data() + tokens[at].number, tokens[at].size};
  }
};

/// Parses JSON. Returns a problem for invalid JSON (malformed_json), for more than 32 levels
/// (json_too_deep) and for an object with the same key twice (duplicate_key).
result<document> parse(std::string_view text);

/// The position of a value in the document: a linked list on the stack of the reading functions.
/// A member has a `name`, an array element an `index`.
struct path {
  const path* parent = nullptr;
  std::string_view name;
  std::int64_t index = -1;

  std::string pointer() const;  ///< returns the position as a JSON pointer (RFC 6901)
};

enum class text_source { client, this_program };

/// Reads values from one document. Errors are collected instead of returned, so that a client gets
/// all of them at once; the variable for an invalid value stays unchanged.
class json_reader {
 public:
  json_reader(const document& from, text_source source) : from_(from), source_(source) {}

  /// Reads the value whose token has the index `at`.
  void read(std::uint32_t at, const path& where, void* value, const value_layout& type);
  /// Returns one problem with all collected errors, or nothing when there were none.
  std::optional<problem> combined_problem();

 private:
  token_kind kind_at(std::uint32_t at) const { return from_.tokens[at].kind; }
  std::uint32_t next_sibling(std::uint32_t at) const { return from_.tokens[at].next; }
  std::string_view text_at(std::uint32_t at) const { return from_.text_of(at); }

  void add_error(const path& where, code which, std::string sentence);
  /// Returns true if the value is of this kind. Otherwise adds the error "must be <what>".
  bool expect_kind(std::uint32_t at, const path& where, token_kind kind, std::string_view what);

  void read(std::uint32_t at, const path& where, bool& value);
  void read(std::uint32_t at, const path& where, hundredths& value);
  void read(std::uint32_t at, const path& where, std::string& value);
  void read(std::uint32_t at, const path& where, instant& value);
  void read(std::uint32_t at, const path& where, currency& value);
  void read(std::uint32_t at, const path& where, entity_id& value);
  void read_typed_id(std::uint32_t at, const path& where, void* value, const value_layout& type);
  /// Reads a string that must be one of `names`, and returns its index there. For any other value
  /// it adds an error and returns nothing.
  std::optional<std::size_t> read_enum_name(std::uint32_t at, const path& where,
                                            std::span<const std::string_view> names);
  /// Reads an integer. If the value is no integer or out of bounds, adds an error and returns
  /// nothing.
  std::optional<std::int64_t> read_number(std::uint32_t at, const path& where,
                                          bounds_layout within);
  void read_bounded_text(std::uint32_t at, const path& where, bounds_layout within,
                         std::string& value);
  /// Returns the value as JSON without white space; 1.0 and 1e0 become 1.
  std::string minified_json(std::uint32_t at) const;

  void read_sequence(std::uint32_t at, const path& where, void* value,
                     const container_layout& type);
  void read_map(std::uint32_t at, const path& where, void* value, const container_layout& type);
  /// Reads an object. Adds an error for each unknown member and for each required member that is
  /// missing.
  void read_members(std::uint32_t at, const path& where, void* object, const record_layout& type);
  /// Reads an object in which every member may be missing or null. Returns which members have a
  /// value: bit n stands for `members[n]`.
  std::uint64_t read_partial(std::uint32_t at, const path& where,
                             std::span<const member_layout> members, void* object);
  /// Goes through the members of a JSON object. Calls `found(n, value)` if the member is
  /// `members[n]`, where `value` is the index of its value's token. Adds an error for each unknown
  /// member.
  template <class F>
  void for_each_known_member(std::uint32_t at, const path& where,
                             std::span<const member_layout> members, F&& found);

  const document& from_;
  text_source source_;
  std::vector<field_problem> errors_;
};

/// Parses the text and reads its outermost value.
result<done> read_into(std::string_view text, text_source source, void* value,
                       const value_layout& type);

}  // namespace resalehub::json_text
