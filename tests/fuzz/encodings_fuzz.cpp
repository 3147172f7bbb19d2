// Fuzzes the readers of JSON and MessagePack, with types that have a member of every kind.

#include <map>
#include <set>
#include <string>

#include "base/encoding/json.hpp"
#include "base/encoding/message_pack.hpp"
#include "base/encoding/message_pack_json.hpp"
#include "base/partial.hpp"
#include "tests/fuzz/fuzzers.hpp"

namespace resalehub::fuzz {

using sample_id = id<kind_prefix{"smp"}.packed>;
enum class sample_state { new_, sold };
BOOST_DESCRIBE_ENUM(sample_state, new_, sold)

struct sample_item {
  std::string name;
  std::optional<std::uint8_t> count;
};
RESALEHUB_DESCRIBE(sample_item, name, count)

/// Members that have both encodings.
struct sample_fields {
  bool open = false;
  std::int64_t number = 0;
  bounded_integer<1, 9> digit;
  text<1, 20, text_form::title> title;
  text<0, 20, text_form::line> line;
  text<0, 40, text_form::paragraph> body;
  text<0, 20, text_form::printable_ascii> ascii;
  text<0, 20, text_form::secret> secret;
  sample_state state{};
  sample_id id;
  entity_id any;
  instant at;
  money sum;
  price cost;
  std::vector<sample_item> items;
  std::map<std::string, std::int32_t> counts;
};
RESALEHUB_DESCRIBE(sample_fields, open, number, digit, title, line, body, ascii, secret, state, id,
                   any, at, sum, cost, items, counts)

struct sample_record {
  partial<sample_fields> fields;
  std::uint64_t large = 0;
  milliseconds lasting{};
  request_id request;
  std::array<std::uint8_t, 4> salt{};
  std::set<std::string> words;
  std::pair<std::int16_t, std::string> both;
  std::optional<problem> refused;
};
RESALEHUB_DESCRIBE(sample_record, fields, large, lasting, request, salt, words, both, refused)

using sample_message = std::variant<sample_item, sample_record>;

namespace {

bool is_one_packed_value(std::string_view bytes) {
  packing::message_pack_reader reader{bytes};
  return reader.skip_value() && reader.at_end();
}

}  // namespace

bool fuzz_json(std::string_view input) {
  using patch = partial<sample_fields>;
  const auto raw = from_json<raw_json>(input);
  if (!raw) {
    check_error_response(raw.problem());
    return false;
  }
  check(is_valid_utf8(input), "JSON is UTF-8");
  const auto minified = from_json<raw_json>(raw->text);
  check(minified && *minified == *raw, "minified JSON is read unchanged");

  const auto value = from_json<patch>(input);
  if (!value) {
    check_error_response(value.problem());
    return false;
  }
  const auto written = to_json(*value);
  const auto again = from_json<patch>(written);
  check(again && to_json(*again) == written, "a value is read as it was written");
  patch stored;
  check(unpack(packed(*value), stored) && to_json(stored) == written,
        "a client's value is stored unchanged");
  return true;
}

bool fuzz_message_pack(std::string_view input) {
  sample_message value;
  if (!unpack(input, value)) return false;
  sample_message again;
  check(!unpack(exact_copy{input.substr(0, input.size() - 1)}.view(), again),
        "a truncated value is refused");
  const auto bytes = packed(value);
  check(unpack(bytes, again) && packed(again) == bytes, "a value is unpacked as it was packed");
  check(unpack(to_compact_form(bytes), again) && packed(again) == bytes,
        "the compact form keeps a value");
  check(is_one_packed_value(bytes), "a version that does not know a value can skip it");
  check(message_pack_as_json(bytes).has_value(), "every packed value can be shown as JSON");
  return true;
}

bool fuzz_message_pack_json(std::string_view input) {
  if (const auto parts = split_packed_variant(input))
    check(input.ends_with(parts->second), "the members are the end of a variant");
  const auto json = message_pack_as_json(input);
  if (!json) return false;
  std::string expanded;
  check(expand_compact_form(input, expanded), "a value that can be shown can be expanded");
  check(is_one_packed_value(input), "a value that can be shown can be skipped");
  // A MessagePack map may repeat a key.
  const auto parsed = json_text::parse(*json);
  check(is_valid_utf8(*json) && (parsed || parsed.problem().code == code::duplicate_key),
        "the output is valid JSON");
  constexpr std::string_view hidden[] = {"key"};
  check(
      message_pack_as_json("\x81\xA3key" + std::string{input}, hidden) == R"x({"key":"(hidden)"})x",
      "nothing of a hidden member is shown");
  return true;
}

}  // namespace resalehub::fuzz
