#include "base/bounded.hpp"

#include <catch2/catch.hpp>

using namespace resalehub;

namespace {
bool refused(std::string text, text_form form = text_form::line, std::size_t min = 1,
             std::size_t max = 20) {
  return validate_text(text, min, max, form).has_value();
}
std::string normalised(std::string text, text_form form = text_form::line) {
  const auto why = validate_text(text, 0, 40, form);
  return why ? "refused: " + why->detail : text;
}
}  // namespace

TEST_CASE("text without visible characters is refused") {
  CHECK(refused(""));
  CHECK(refused("   "));
  CHECK(refused("\u00A0\u2003"));        // no-break space, em space
  CHECK(refused("\u200B"));              // zero width space
  CHECK(refused("\u200D\u200C\uFEFF"));  // joiners alone
  CHECK(refused("\u3164"));              // a filler that counts as a letter
  CHECK(refused("\u0301"));              // an accent without its letter
  CHECK(refused("\u200B", text_form::line, 0));
  CHECK(refused("\u2068\u2069", text_form::paragraph));
  CHECK(refused("\U000E0FFF"));  // reserved for an invisible character
}

TEST_CASE("a character that is newer than the library counts as visible") {
  CHECK_FALSE(refused("\U0001FAE9"));  // an emoji of Unicode 16
  CHECK_FALSE(refused("\U0001FAE9", text_form::paragraph));
}

TEST_CASE("text with invisible or reordering characters is refused") {
  CHECK(refused("a\u202Eb"));
  CHECK(refused("a\u2066b"));
  CHECK(refused("a\nb"));
  CHECK(refused("a\tb"));
  CHECK(refused("a\x01"));
  CHECK(refused("a\x7F"));
  CHECK(refused("a\u0085"));
  CHECK(refused("a\u2028b"));
  CHECK(refused("a\x1B[0m", text_form::paragraph));
  CHECK(refused("a\rb", text_form::paragraph));
  CHECK(refused("a\uFFFF"));
  CHECK(refused(std::string("a\0b", 3)));
  CHECK(refused(std::string("a\0b", 3), text_form::secret));
}

TEST_CASE("invalid UTF-8 is refused in every form") {
  for (const auto form : {text_form::line, text_form::paragraph, text_form::secret}) {
    CHECK(refused("\xC3", form));
    CHECK(refused("\xC0\x80", form));
    CHECK(refused("\xED\xA0\x80", form));  // a surrogate
    CHECK(refused("\xF4\x90\x80\x80", form));
    CHECK(refused("a\xFF", form));
  }
}

TEST_CASE("length is counted in code points after normalisation") {
  CHECK_FALSE(refused(std::string(20, 'a')));
  CHECK(refused(std::string(21, 'a')));
  CHECK(refused(std::string(900'000, 'a'), text_form::paragraph));
  std::string accents;
  for (int i = 0; i < 20; ++i) accents += "a\u0301";
  CHECK_FALSE(refused(accents));
  CHECK(refused(accents + "a"));
  CHECK(refused(accents, text_form::secret));  // passwords are left as they are
  CHECK(refused("ab", text_form::line, 3));
  CHECK_FALSE(refused("  " + std::string(20, 'a') + "  "));
}

TEST_CASE("opaque text is printable ASCII without spaces") {
  CHECK_FALSE(refused("pm_card_visa", text_form::printable_ascii));
  CHECK(refused("pm card", text_form::printable_ascii));
  CHECK(refused("pm\x7F", text_form::printable_ascii));
  CHECK(refused("p\u00E4", text_form::printable_ascii));
  CHECK(refused("", text_form::printable_ascii));
  CHECK(refused(std::string(21, 'x'), text_form::printable_ascii));
}

TEST_CASE("valid text is normalised") {
  CHECK(normalised("a\u0301") == "\u00E1");
  CHECK(normalised(" \u00A0 bicycle ") == "bicycle");
  CHECK(normalised("   ") == "");
  CHECK(normalised("\n a\r\nb\n", text_form::paragraph) == "a\nb");
  CHECK(normalised("  secret ", text_form::secret) == "  secret ");
}

TEST_CASE("pasted separators become line feeds, and direction marks are dropped") {
  const auto pasted = [](std::string text) { return normalised(text, text_form::paragraph); };
  CHECK(pasted("a\u2028b\u2029c\u2029") == "a\nb\nc");
  CHECK(pasted("\u2068a\u2069 \u202Ab\u202B\u202C\u202D\u202E\u2066\u2067") == "a b");
  CHECK(pasted("\u2026 \u20AC") == "\u2026 \u20AC");  // other characters with the same first byte
}

TEST_CASE("joiners inside a word are accepted") {
  CHECK_FALSE(refused("\u0645\u06CC\u200C\u062E\u0648"));
  CHECK_FALSE(refused("\U0001F468\u200D\U0001F469"));
}

TEST_CASE("line breaks and tabs are trimmed at the ends of a title, but not of a name") {
  for (const std::string space : {"\n", "\r", "\r\n", "\t", "\u2028", "\u2029"}) {
    CHECK(normalised(space + " Lamp" + space, text_form::title) == "Lamp");
    CHECK(refused("a" + space + "b", text_form::title));
    CHECK(refused(space, text_form::title));
    CHECK(refused("Anna" + space));
  }
  CHECK(refused("a\u202Eb", text_form::title));
}
