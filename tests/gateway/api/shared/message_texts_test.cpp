#include <catch2/catch.hpp>

#include "base/encoding/format_codec.hpp"
#include "tests/gateway/api/shared/message_samples.hpp"

namespace resalehub::message_samples {

TEST_CASE_METHOD(sample_market, "each language has its own plural rules", "[notifications]") {
  const auto digest = [&](std::string_view locale, std::int64_t count) {
    return text("mail.digest", locale, {{"count", count}});
  };
  CHECK(digest("en", 1) == "You have 1 new notification");
  CHECK(digest("en", 0) == "You have 0 new notifications");
  CHECK(digest("fr", 0) == "Vous avez 0 nouvelle notification");
  CHECK(digest("de", 1200) == "Du hast 1.200 neue Mitteilungen");
  document.languages.push_back(
      {.code = "pl",
       .name = "Polski",
       .texts = {{"mail.digest", "{count, plural, one {# kot} few {# koty} other {# kotów}}"}}});
  CHECK(digest("pl", 22) == "22 koty");
  CHECK(digest("pl", 12) == "12 kotów");

  // In Russian 21 is singular, but the text falls back to English.
  document.languages.push_back({.code = "ru", .name = "Русский"});
  CHECK(digest("ru", 21) == "You have 21 new notifications");
}

TEST_CASE("sums read as in the shop, with the decimals of ISO 4217", "[notifications]") {
  const auto sum = [](std::int64_t amount, std::string_view unit, const std::string& language) {
    return format_money({amount, *currency::from_text(unit)}, language);
  };
  CHECK(sum(125005, "EUR", "en") == "€1,250.05");
  CHECK(sum(125005, "EUR", "de") == "1.250,05\u00a0€");
  CHECK(sum(125005, "EUR", "fr") == "1\u202f250,05\u00a0€");
  CHECK(sum(5, "EUR", "es") == "0,05\u00a0€");
  CHECK(sum(1200, "JPY", "en") == "¥1,200");
  CHECK(sum(1500, "IQD", "en") == "IQD\u00a01.500");  // ICU's own table has no decimals for it
  CHECK(sum(money_amount_max - 1, "USD", "en") == "$9,999,999,999.99");
}

TEST_CASE_METHOD(sample_market, "times are in the reader's zone, else in the market's",
                 "[notifications]") {
  const auto ends = [&](const message_reader& reader, const std::string& time) {
    CHECK_THAT(render(sold, reader).text, Catch::EndsWith(time + "."));
  };
  ends({"en"}, "Mar 1, 2027, 12:00 PM (UTC)");
  ends({"en", "Pacific/Auckland"}, "Mar 2, 2027, 1:00 AM");
  ends({"fr", "Europe/Paris"}, "1 mars 2027, 13:00");
  document.time_zone = "Europe/Berlin";
  ends({"de"}, "01.03.2027, 13:00 (MEZ)");
  ends({"de", "Mars/Olympus"}, "01.03.2027, 13:00 (MEZ)");
  CHECK(time_format{"de", "Europe/Berlin", false}.format(*from_rfc3339("2027-07-01T12:00:00Z")) ==
        "01.07.2027, 14:00");
}

TEST_CASE_METHOD(sample_market, "a text falls back to the market's first language, then English",
                 "[notifications]") {
  CHECK(render(sold, {"DE-at"}).subject == "Verkauft: Tent");
  document.languages = {{.code = "es", .name = "Español"},
                        {.code = "pt-BR",
                         .name = "Português",
                         .texts = {{"mail.order.placed.subject", "Vendeu: {title}"}}}};
  for (const auto* unknown : {"", "fi", "-", "../en"})
    CHECK(render(sold, {unknown}).subject == "Vendido: Tent");
  CHECK(render(sold, {"de"}).subject == "Verkauft: Tent");
  CHECK(render(sold, {"pt"}).subject == "Vendeu: Tent");
  CHECK_THAT(render(sold, {"pt"}).text,
             Catch::StartsWith("El comprador ha pagado €\u00a01.250,05."));
  document.languages.erase(document.languages.begin());
  CHECK(render(sold, {"fi"}).subject == "Vendeu: Tent");
  CHECK(render(untracked, {"fi"}).subject == "On its way: Lamp");
}

TEST_CASE_METHOD(sample_market, "a notice reads the same before the settings are saved",
                 "[notifications]") {
  const auto saved = render(sold, {"en"}).text;
  revision = 0;
  CHECK(render(sold, {"en"}).text == saved);
  auto as_message_pack = sold;
  as_message_pack.values = packed(*decode_any_format<messaging::notice_fields>(sold.values));
  CHECK(render(as_message_pack, {"en"}).text == saved);
}

TEST_CASE_METHOD(sample_market, "a sentence without its value is left out", "[notifications]") {
  CHECK(render(untracked, {"en"}).text == "Your order was shipped with DHL.");
  document.languages[0].texts = {{"mail.order.shipped.tracking", "You can track it."}};
  CHECK(render(untracked, {"en"}).text == "Your order was shipped with DHL.");
  CHECK(render({.name = "order.shipped", .values = R"({"tracking_number": "7"})"}, {"en"}).text ==
        "You can track it.");
  CHECK(render({.name = "order.teleported", .values = "{}"}, {"en"}).subject == "order.teleported");
}

TEST_CASE_METHOD(sample_market, "a buyer reads the price with the fee, a seller what they get",
                 "[notifications]") {
  const auto countered = [&](const std::string& own_sum) {
    return render(
        {.name = "offer.countered",
         .values = R"({"title": "Tent", "amount": {"amount": 100, "currency": "EUR"}, ")" +
                   own_sum + R"(": {"amount": 7, "currency": "EUR"}})"},
        {"en"});
  };
  CHECK(countered("buyer_price").subject == "Counter-offer: €0.07 for “Tent”");
  CHECK(countered("buyer_price").text == "It is your turn to answer.");
  CHECK(countered("seller_gets").subject == "Counter-offer: €1.00 for “Tent”");
  CHECK(countered("seller_gets").text ==
        "It is your turn to answer. At this price, you get €0.07.");
}

TEST_CASE_METHOD(sample_market, "an owner's text that cannot be formatted is passed over",
                 "[notifications]") {
  for (const auto* broken :
       {"Sold {title", "{title, plural, other {#}}", "{title, number, ::.000}"}) {
    document.languages[0].texts = {{"mail.order.placed.subject", broken}};
    CHECK(render(sold, {"en"}).subject == "Sold: Tent");
  }
}

TEST_CASE_METHOD(sample_market, "a stored notice gets no later sentence", "[notifications]") {
  messaging::notice_values values;
  const auto shown = [&] {
    return render({.name = "payout.cancelled", .values = packed(values)}, {"en"}).text;
  };
  CHECK(shown() == "The amount goes back to your balance.");
  values.set(&messaging::notice_fields::has_later_parts, true);
  CHECK_THAT(shown(), Catch::Contains("after a chargeback"));
}

TEST_CASE_METHOD(sample_market, "an operator's text is no ICU message", "[notifications]") {
  add_file("fr", R"({"words": {"unsubscribe": "L'arrêt", "more": "+{count}"}, "templates": {
    "order.shipped": ["L'{title} {0} {} '' {Title} }{", "Suivi {tracking_number}.", "#1 d'{carrier}."],
    "order.placed": ["Vendu"]}})");
  CHECK(render(untracked, {"fr"}).subject == "L'Lamp {0} {} '' {Title} }{");
  CHECK(render(untracked, {"fr"}).text == "#1 d'DHL.");
  CHECK(render(sold, {"fr"}).text.empty());
  CHECK(text("mail.unsubscribe.label", "fr") == "L'arrêt");
  CHECK(text("mail.more", "fr", {{"count", 1200}}) == "+1200");
  CHECK(text("mail.open", "fr") == "Ouvrir dans la boutique");
}

TEST_CASE_METHOD(sample_market, "an operator's formats count in their language",
                 "[notifications]") {
  add_file("en",
           R"({"words": {"decimal_separator": "·", "time": "{day}/{month}/{year} {time} UTC"}})");
  CHECK(render(sold, {"en", "Asia/Tokyo"}).text ==
        "The buyer paid 1250·05 EUR. Please ship or hand over the order by 01/03/2027 12:00 UTC.");
  CHECK_THAT(render(sold, {"de"}).text, Catch::Contains("1.250,05\u00a0€"));
}

TEST_CASE("an operator's file has only known names and placeholders", "[notifications]") {
  const auto refusal = [](std::string_view json) {
    return read_operator_texts(json).problem().detail;
  };
  CHECK(refusal(R"({"words": {"shut": "x"}})") == "shut is unknown or empty");
  CHECK(refusal(R"({"words": {"time": "{week}"}})") == "time has no value for {week}");
  CHECK(refusal(R"({"templates": {"order.placed": []}})") == "order.placed is unknown or empty");
  CHECK(refusal(R"({"templates": {"order.placed": ["x", "{code}"]}})") ==
        "order.placed has no value for {code}");
  CHECK(read_operator_texts(R"({"templates": {"order.placed": ["{deadline_at}", "{title}"]}})"));
}

TEST_CASE_METHOD(sample_market, "the owner's texts go before the operator's", "[notifications]") {
  add_file("en", R"({"templates": {"order.shipped": ["Coming: {title}", "By {carrier}."]}})");
  document.name = "Second Wheel";
  auto& texts = document.languages[0].texts;
  texts["mail.order.shipped.subject"] = "{market} sends {title}";
  CHECK(render(untracked, {"en"}).subject == "Second Wheel sends Lamp");
  CHECK(render(untracked, {"en"}).text == "By DHL.");
  texts["mail.order.shipped.text"] = "Ask {carrier}.";
  CHECK(render(untracked, {"en"}).text == "Ask DHL.");
  CHECK(render(untracked, {"de"}).subject == "Unterwegs: Lamp");
}

}  // namespace resalehub::message_samples
