#include "base/format_codec.hpp"

#include <catch2/catch.hpp>

#include "base/message_pack_json.hpp"

namespace resalehub::format_codec_test {

struct sample {
  text<1, 3> name;
  entity_id owner;
  hundredths stars;
  milliseconds wait;
  code why = code::gone;
};
RESALEHUB_DESCRIBE(sample, name, owner, stars, wait, why)

TEST_CASE("a value is read from the encoding of each data format") {
  const sample written{"  long text", {}, {467}, milliseconds{5}, code::not_found};
  CHECK(encode_in_format(written, 6) == to_json(written));
  CHECK(encode_in_format(written, 7) == packed(written));
  for (const auto format : {6U, 7U}) {
    const auto bytes = encode_in_format(written, format);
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
