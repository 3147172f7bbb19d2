#include "base/text.hpp"

#include <catch2/catch.hpp>
#include <cstdint>

using namespace resalehub;

TEST_CASE("a number is the whole text, and fits its type") {
  CHECK(parse_number<std::uint8_t>("255") == 255);
  for (const auto* wrong : {"", "256", "-1", "1 ", " 1", "+1", "1x"})
    CHECK_FALSE(parse_number<std::uint8_t>(wrong));
}

TEST_CASE("bytes outside of ASCII keep their value in trimming, lower case and hexadecimal") {
  CHECK(trimmed(" \ta b\t") == "a b");
  CHECK(trimmed(" \t").empty());
  CHECK(lowercased("AZ@[\xC4") == "az@[\xC4");
  CHECK(to_hex({"\0\xAF", 2}) == "00af");
}
