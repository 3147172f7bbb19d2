#include "base/encoding/format_codec.hpp"

#include <catch2/catch.hpp>

#include "base/encoding/message_pack_json.hpp"

namespace resalehub::format_codec_test {

struct sample {
  text<1, 3> name;
  entity_id owner;
  hundredths stars;
  milliseconds wait;
  code why = code::gone;
};
RESALEHUB_DESCRIBE(sample, name, owner, stars, wait, why)

struct old_terms {
  std::int64_t days = 0;
};
RESALEHUB_DESCRIBE(old_terms, days)
struct terms {
  std::int64_t days = 0;
  since_format<9, std::int64_t> fee = {};
};
RESALEHUB_DESCRIBE_GROUP(terms, days, fee)
struct offer {
  terms asked;
  std::vector<terms> others = {};
};
RESALEHUB_DESCRIBE(offer, asked, others)
struct bid {
  static constexpr std::uint32_t since_format = 8;
  partial<terms> changes;
};
RESALEHUB_DESCRIBE(bid, changes)
using command = std::variant<offer, bid>;

TEST_CASE("a field of a later data format changes the packed bytes only if it is set") {
  CHECK(packed(terms{3}) == packed(old_terms{3}));
  CHECK(packed(command{offer{{3}}}).find("fee") == std::string::npos);
  const terms with_fee{3, 0};
  CHECK(unpack_trusted<terms>(packed(with_fee)) == with_fee);
  CHECK_FALSE(with_fee == terms{3});
  CHECK(to_json(terms{3}) == R"({"days":3,"fee":null})");
  CHECK(from_json<terms>(R"({"days":3,"fee":0})").value() == with_fee);
  CHECK(from_json<terms>(R"({"days":3})").value() == terms{3});
}

TEST_CASE("a packed command needs the newest data format that one of its parts declares") {
  const auto needed_by = [](const command& c) { return format_needed_by<command>(packed(c)); };
  CHECK(needed_by(offer{{3}, {{4}}}) == 0);
  CHECK(needed_by(offer{{3, 5}}) == 9);
  CHECK(needed_by(offer{{3}, {{4}, {4, 0}}}) == 9);
  bid later;
  later.changes.set(&terms::fee, {});
  CHECK(needed_by(later) == 8);
  later.changes.set(&terms::fee, 5);
  CHECK(needed_by(later) == 9);
}

TEST_CASE("JSON has an empty field as null, unless it is written for a hash") {
  const offer empty{.asked = {.days = 1}, .others = {{.days = 2}, {.days = 3, .fee = 4}}};
  CHECK(to_json(empty.asked) == R"({"days":1,"fee":null})");
  std::string hashed;
  json_text::write_value(hashed, &empty, *layout_of<offer>,
                         [](const value_layout&) { return true; });
  CHECK(hashed == R"({"days":1,"others":[{"days":2},{"days":3,"fee":4}]})");
}

TEST_CASE("a value is read from the encoding of each data format") {
  const sample written{"  long text", {}, {467}, milliseconds{5}, code::not_found};
  for (const auto& bytes : {to_json(written), packed(written)}) {
    CHECK(decode_any_format<sample>(bytes).value() == written);
    CHECK(json_of_any_format<sample>(bytes).text == to_json(written));
  }
  CHECK(decode_any_format<sample>("7").problem().code == code::internal);
  CHECK_FALSE(decode_any_format<sample>(R"({"name":)").ok());
}

TEST_CASE("stored JSON may have other fields than this version") {
  const std::string newer = R"({"amount":3,"added":{"amount":[4]},"currency":"EUR"})";
  CHECK_FALSE(from_json<money>(newer).ok());
  CHECK(to_json(decode_any_format<money>(newer).value()) == R"({"amount":3,"currency":"EUR"})");
  CHECK(decode_any_format<sample>("{}")->why == code::gone);
}

TEST_CASE("a withdrawn currency is refused in requests only") {
  const std::string amount = R"({"amount":3,"currency":"BGN"})";
  CHECK_FALSE(from_json<money>(amount).ok());
  CHECK(decode_any_format<money>(amount)->currency.text() == "BGN");
}

TEST_CASE("an operator sees a packed struct inside a text as JSON") {
  CHECK(message_pack_as_json(packed(raw_json{packed(hundredths{5})})) == R"({"text":{"value":5}})");
}

}  // namespace resalehub::format_codec_test
