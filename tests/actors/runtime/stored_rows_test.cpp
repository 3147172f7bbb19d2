#include "actors/runtime/stored_rows.hpp"

#include <catch2/catch.hpp>

#include "tests/support/hex.hpp"

using namespace resalehub;
using namespace resalehub::testing;

namespace {

const entity_id somebody{kind_prefix{"tly"}, 7, ulid{1, 2, 3}};

/// The encoding of {to, fingerprint 5, given: {bytes, created, version 9, not replayed}, refused:
/// nothing} before and after the value of `bytes`.
const std::string head =
    "a2746fc416746c7900000701020300000000000000000000000000ab66696e6765727072696e7405a5676976656e84"
    "a56279746573";
const std::string tail =
    "a763726561746564c3a776657273696f6e09a87265706c61796564c2a772656675736564c0";

}  // namespace

TEST_CASE("an idempotency record from before responses in rows is readable") {
  const auto record = decode_idempotency_record(from_hex("84" + head + "a27b7d" + tail));
  CHECK(record.to == somebody);
  CHECK(record.fingerprint == 5);
  CHECK(record.given.bytes == "{}");
  CHECK(record.given.created);
  CHECK(record.given.version == 9);
  CHECK_FALSE(record.refused);
  CHECK_FALSE(record.row);
}

TEST_CASE("golden bytes of an idempotency record, with its response and with its row") {
  const idempotency_record answered{somebody, 5, {"{}", true, 9, false}, {}, {}};
  const auto of_format_8 = from_hex("85" + head + "a27b7d" + tail + "a3726f77c0");
  CHECK(encoded(decode_idempotency_record(of_format_8)) == encoded(answered));
  const auto without_refusal = tail.substr(0, tail.find("a772656675736564"));
  CHECK(as_hex(encoded(answered)) == "83" + head + "a27b7d" + without_refusal);
  const idempotency_record placed{somebody,
                                  5,
                                  {"", true, 9, false},
                                  {},
                                  row_location{"words", "a"}};
  CHECK(as_hex(encoded(placed)) ==
        "84" + head + "a0" + without_refusal + "a3726f7782a5696e646578a5776f726473a36b6579a161");
  CHECK(decode_idempotency_record(encoded(placed)).row == placed.row);
}
