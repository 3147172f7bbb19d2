#include "base/encoding/message_pack_json.hpp"

#include <array>
#include <catch2/catch.hpp>
#include <map>
#include <optional>
#include <variant>

#include "actors/entity/entity.hpp"
#include "base/described.hpp"
#include "base/encoding/message_pack.hpp"
#include "base/id.hpp"

using namespace resalehub;

namespace {

using thing_id = id<kind_prefix{"lst"}.packed>;

struct opened {
  std::string title;
  std::int64_t count = 0;
  std::uint64_t large = 0;
  bool open = false;
  std::optional<std::string> nothing;
  std::vector<std::string> words;
  std::map<std::uint64_t, std::string> table;
  std::string password_hash;
};
RESALEHUB_DESCRIBE(opened, title, count, large, open, nothing, words, table, password_hash)
struct owned {
  entity_id by;
  thing_id thing;
  request_id request;
};
RESALEHUB_DESCRIBE(owned, by, thing, request)
struct wrapped {
  std::vector<opened> inside;
};
RESALEHUB_DESCRIBE(wrapped, inside)

opened sample() {
  opened out{"a \"q\" \n", -3, UINT64_MAX, true, {}, {"x", "y"}, {{7, "seven"}}, "argon"};
  return out;
}

}  // namespace

TEST_CASE("invalid MessagePack is not converted") {
  CHECK_FALSE(message_pack_as_json(""));
  CHECK_FALSE(message_pack_as_json("\xc1"));
  CHECK_FALSE(message_pack_as_json(std::string(1000, '\x91')));
  const auto whole = packed(sample());
  for (std::size_t size = 0; size < whole.size(); ++size)
    CHECK_FALSE(message_pack_as_json(std::string_view{whole}.substr(0, size)));
  CHECK_FALSE(message_pack_as_json(whole + '\0'));
  CHECK_FALSE(split_packed_variant(packed(std::string{"text"})));
  CHECK_FALSE(split_packed_variant(whole));
}

TEST_CASE("every MessagePack type is converted to JSON") {
  CHECK(message_pack_as_json(packed(sample())) ==
        R"({"title":"a \"q\" \n","count":-3,"large":18446744073709551615,"open":true,)"
        R"("nothing":null,"words":["x","y"],"table":{"7":"seven"},"password_hash":"argon"})");
}

TEST_CASE("hidden fields are masked at every depth") {
  constexpr std::array<std::string_view, 1> hidden{"password_hash"};
  const auto shown = message_pack_as_json(packed(wrapped{{sample()}}), hidden);
  REQUIRE(shown);
  CHECK(shown->find("argon") == std::string::npos);
  CHECK(shown->ends_with(R"=("password_hash":"(hidden)"}]})="));
}

TEST_CASE("ids are shown as text, other bytes in hexadecimal") {
  const thing_id thing{5, derive_ulid("a")};
  const auto text = to_text(thing);
  const auto shown = message_pack_as_json(packed(owned{thing, thing, derive_request_id("b")}));
  REQUIRE(shown);
  CHECK(shown->starts_with(R"({"by":")" + text + R"(","thing":")" + text.substr(4) + R"(",)"));
  std::string bytes("\xff\xfe", 2);
  CHECK(message_pack_as_json(packed(bytes)) == "\"fffe\"");
}

TEST_CASE("a packed variant is shown as its name and its fields") {
  const auto bytes = packed(std::variant<opened, owned>{sample()});
  const auto found = split_packed_variant(bytes);
  REQUIRE(found);
  CHECK(found->first == "opened");
  CHECK(found->second == packed(sample()));
}
