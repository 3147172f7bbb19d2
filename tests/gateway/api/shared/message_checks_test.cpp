#include "gateway/messages/message_checks.hpp"

#include <catch2/catch.hpp>

#include "actors/market/presets.hpp"
#include "gateway/messages/message_catalog.hpp"

namespace resalehub {
namespace {

/// Returns the pointer and the detail of each problem.
std::string problems_of_texts_and_zone(const market::market_settings& settings) {
  std::string all;
  for (const auto& one : check_texts_and_zone(settings))
    all += one.pointer + " " + one.detail + ";";
  return all;
}

std::string problems_of_owner_text(const std::string& key, const std::string& message) {
  auto settings = market::default_settings();
  settings.languages[1].texts[key] = message;
  return problems_of_texts_and_zone(settings);
}

}  // namespace

TEST_CASE("an owner may save the built-in texts", "[notifications]") {
  auto settings = market::default_settings();
  for (auto& language : settings.languages)
    for (const auto& [key, message] : built_in_messages().at(language.code.value))
      language.texts[key] = message;
  CHECK(problems_of_texts_and_zone(settings).empty());
}

TEST_CASE("each text of the owner must be an ICU message", "[notifications]") {
  CHECK(problems_of_owner_text("nav.cart", "{n, plural, one {# <b>} other {l'été}}").empty());
  CHECK(problems_of_owner_text("a/b~", "Hello {name") ==
        "/languages/1/texts/a~1b~0 is no valid message: a brace is not closed;");
  CHECK_THAT(problems_of_owner_text("nav.cart", "{n, plural, one {#}}"),
             Catch::Contains("`other`"));
  CHECK_THAT(problems_of_owner_text("nav.cart", "ab {a b}"), Catch::Contains("near character"));
}

TEST_CASE("a text of a mail has only placeholders that get a value", "[notifications]") {
  const std::string subject = "mail.order.placed.subject";
  CHECK(problems_of_owner_text(subject, "{market}: {title}").empty());
  CHECK(problems_of_owner_text(subject, "{title, select, other {{code}}}") ==
        "/languages/1/texts/mail.order.placed.subject has no value for {code};");
  CHECK_THAT(problems_of_owner_text(subject, "{0}"), Catch::Contains("no value for {0}"));
  CHECK_THAT(problems_of_owner_text("mail.shop", "x"), Catch::Contains("not the key"));
  CHECK_THAT(problems_of_owner_text(subject, "{title, number}"),
             Catch::Contains("only for {count}"));
  for (const auto* styled : {"{count, number, ::scale/1e999999999}", "{count, date}"})
    CHECK_THAT(problems_of_owner_text("mail.more", styled), Catch::Contains("no other format"));
}

TEST_CASE("a message with a one-time code must show it", "[notifications]") {
  CHECK(problems_of_owner_text("mail.code.sign_in.subject", "Code: {code}").empty());
  CHECK_THAT(problems_of_owner_text("mail.code.sign_in.subject", "Code: '{code}'"),
             Catch::Contains("must contain {code}"));
}

TEST_CASE("the deepest message that fits into a text is formatted", "[notifications]") {
  std::string nested = "#";
  while (nested.size() < 1970) nested = "{count,plural,other{" + nested + "}}";
  CHECK(problems_of_owner_text("mail.more", nested).empty());
}

TEST_CASE("the time zone and the countries of a market must exist", "[notifications]") {
  auto settings = market::default_settings();
  settings.time_zone = "America/Sao_Paulo";
  settings.countries = {"BR", "XK"};
  CHECK(problems_of_texts_and_zone(settings).empty());
  settings.countries = {"FR", "fr", "UK"};
  for (const auto* zone : {"Europe/Pariss", "GMT+5:30", "Etc/Unknown"}) {
    settings.time_zone = zone;
    std::vector<std::string> pointers;
    for (const auto& one : check_texts_and_zone(settings)) pointers.push_back(one.pointer);
    CHECK(pointers == std::vector<std::string>{"/time_zone", "/countries/1", "/countries/2"});
  }
}

}  // namespace resalehub
