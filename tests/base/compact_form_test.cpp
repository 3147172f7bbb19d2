#include <catch2/catch.hpp>
#include <random>

#include "base/encoding/compact_names.hpp"
#include "base/encoding/format_codec.hpp"
#include "base/encoding/message_pack_json.hpp"
#include "tests/support/hex.hpp"

namespace resalehub::testing {
namespace compact_samples {

struct line {
  entity_id seller;
  std::string title;
  std::int64_t quantity = 0;
  money price;
  std::string data;
  entity_id by;
};
RESALEHUB_DESCRIBE(line, seller, title, quantity, price, data, by)

line make_line() {
  line made{.seller = {kind_prefix{"usr"}, 7, ulid{1, 2, 3}},
            .title = "Lamp",
            .quantity = 40,
            .price = {1000, *currency::from_text("EUR")}};
  made.data = packed(made);
  return made;
}

/// Returns "damaged" if the bytes cannot be expanded.
std::string expanded(std::string_view bytes) {
  std::string buffer;
  return expand_compact_form(bytes, buffer) ? std::string{bytes} : "damaged";
}

}  // namespace compact_samples

TEST_CASE("golden bytes of the compact form") {
  const auto plain = packed(compact_samples::make_line());
  const auto compact = to_compact_form(plain);
  CHECK(
      as_hex(compact) ==
      "c186e3c41675737200000701020300000000000000000000000000f5a44c616d7076c128d47b8225cd03e8432044"
      "c886e3c701f5c70076c128d47b8225cd03e8432044a031d400c931d400");
  CHECK(packed(unpack_trusted<compact_samples::line>(compact)) == plain);
  CHECK(message_pack_as_json(compact) == message_pack_as_json(plain));
}

TEST_CASE("the numbers of the well-known names never change") {
  std::string names;
  for (int tag = 0x20; tag <= 0xFF; tag = tag == 0x7F ? 0xE0 : tag + 1)
    names += compact_samples::expanded(std::string{compact_marker, static_cast<char>(tag)});
  std::string of_format_8;
  for (int number = 0; number < 1024; ++number) {
    const std::string compact{compact_marker, static_cast<char>(0xD4 + number / 256),
                              static_cast<char>(number % 256)};
    const auto name = compact_samples::expanded(compact);
    const bool is_added = name != "damaged" && to_compact_form(name, 7) == compact_marker + name;
    names += is_added ? "damaged" : name;
    if (is_added && to_compact_form(name, 8) == compact) of_format_8 += name.substr(1) + ' ';
  }
  CHECK(of_format_8 ==
        "counts declines declines_max goods has_asked_network lease lease_asked lease_ended "
        "lease_granted leased leases may_pay network newcomer pieces quota regular replaced rival "
        "trust used window_end ");
  std::uint64_t hash = 0;
  for (const char one : names) hash = hash * 1'000'003 + static_cast<std::uint8_t>(one);
  CHECK(hash == 0x241114d5f9bccce5u);
}

TEST_CASE("the compact form gives back the exact bytes, whatever they are") {
  std::mt19937_64 random{1};
  std::vector<std::string> items{packed(compact_samples::make_line()),
                                 packed(std::string{"seller"}), from_hex("d9028000"),
                                 from_hex("a280c1"), from_hex("dd00000001")};
  for (int i = 0; i < 300; ++i) {
    items.push_back(packed(static_cast<std::int64_t>(random()) >> (random() % 64)));
    const auto filler = static_cast<char>(random());
    items.push_back(packed(std::string(random() % 100, filler)));
    if (i % 4 == 0) items.push_back(packed("\x81" + items[items.size() - 1 - random() % 3]));
  }
  for (int depth = 0; depth < 8; ++depth) items.push_back(packed("\x81" + items.back()));
  for (int round = 0; round < 500; ++round) {
    std::string plain = "\x80";
    for (auto count = random() % 800; count > 0; --count) plain += items[random() % items.size()];
    if (round % 5 == 0) plain[random() % plain.size()] = static_cast<char>(random() % 0xC1);
    REQUIRE(compact_samples::expanded(to_compact_form(plain)) == plain);
  }
}

TEST_CASE("a damaged compact form is refused") {
  // An unknown name, a reference to nothing, unbalanced and too deep structs, and cut items.
  for (const auto* hex : {"d7ff", "c700", "c880", "80c9", "c8c8c8c8c880c9c9c9c9c9", "c1", "d4",
                          "c7", "a36162", "c4", "cd01", "ca00000000"})
    CHECK(compact_samples::expanded(compact_marker + from_hex(hex)) == "damaged");
  const auto compact = to_compact_form(packed(compact_samples::make_line()));
  for (std::size_t size = 0; size < compact.size(); ++size) {
    compact_samples::line value;
    CHECK_FALSE(unpack(compact.substr(0, size), value));
  }
}

}  // namespace resalehub::testing
