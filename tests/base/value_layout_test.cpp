#include "base/encoding/value_layout.hpp"

#include <catch2/catch.hpp>

#include "base/encoding/json.hpp"
#include "base/encoding/message_pack.hpp"

namespace resalehub::value_layout_test {

enum class sparse : std::int16_t { low = -3, one = 1, zero = 0, high = 300 };
BOOST_DESCRIBE_ENUM(sparse, low, one, zero, high)

struct branch {
  std::vector<branch> branches;
};
struct tree {
  std::vector<branch> branches;
};
struct narrow {
  std::int8_t small = 0;
  std::uint16_t count = 0;
};
struct wide {
  std::int64_t small = 0;
  std::uint64_t count = 0;
};
struct prefilled {
  std::vector<std::int64_t> numbers = {1, 2};
  std::optional<std::string> note = "default";
};
RESALEHUB_DESCRIBE(branch, branches)
RESALEHUB_DESCRIBE(tree, branches)
RESALEHUB_DESCRIBE(narrow, small, count)
RESALEHUB_DESCRIBE(wide, small, count)
RESALEHUB_DESCRIBE(prefilled, numbers, note)

TEST_CASE("a variant, a personal value and a bounded one lie at the address of their content") {
  const auto same_address = [](const auto& outer, const auto& inner) {
    return static_cast<const void*>(&outer) == &inner;
  };
  const std::variant<narrow, prefilled> first{narrow{}}, second{prefilled{}};
  CHECK(same_address(first, std::get<narrow>(first)));
  CHECK(same_address(second, std::get<prefilled>(second)));
  const personal<text<1, 9>> name;
  CHECK(same_address(name, name.value));
  const personal<std::int64_t> number;
  CHECK(same_address(number, number.unmarked()));
  const price cost;
  CHECK(same_address(cost, cost.value));
  const partial<wide> changes;
  CHECK(same_address(changes, changes.values));
}

TEST_CASE("an enum is encoded by name, whatever its numbers are") {
  const std::vector all{sparse::zero, sparse::high, sparse::one, sparse::low};
  CHECK(to_json(all) == R"(["zero","high","one","low"])");
  CHECK(from_json<std::vector<sparse>>(to_json(all)).value() == all);
  CHECK(unpack_trusted<std::vector<sparse>>(packed(all)) == all);
}

TEST_CASE("a packed number is refused if its member is too narrow") {
  narrow found;
  CHECK(unpack(packed(wide{-128, 65'535}), found));
  CHECK(found == narrow{-128, 65'535});
  CHECK_FALSE(unpack(packed(wide{-129, 0}), found));
  CHECK_FALSE(unpack(packed(wide{128, 0}), found));
  CHECK_FALSE(unpack(packed(wide{0, 65'536}), found));
}

TEST_CASE("packed bytes replace the default of a container and of an optional") {
  const prefilled emptied{{}, std::nullopt};
  CHECK(unpack_trusted<prefilled>(packed(emptied)) == emptied);
}

TEST_CASE("a struct may contain itself") {
  const auto* const json = R"({"branches":[{"branches":[{"branches":[]}]}]})";
  CHECK(to_json(unpack_trusted<tree>(packed(from_json<tree>(json).value()))) == json);
}

}  // namespace resalehub::value_layout_test
