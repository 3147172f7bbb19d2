#include <catch2/catch.hpp>
#include <nlohmann/json.hpp>

#include "actors/community/notification_rules.hpp"
#include "actors/entity_kinds.hpp"
#include "gateway/api/shared/message_renderer.hpp"
#include "gateway/routing/openapi_examples.hpp"

namespace resalehub {
namespace {

const event_type& event_type_named(std::string_view name) {
  for (const auto& kind : entity_kinds())
    if (const auto* found = kind.find_event_type(name)) return *found;
  fail("a notification's event is declared");
}

/// Returns the example of the API document for the data of this type of event.
nlohmann::json example_of_event_data(std::string_view type) {
  schema_registry schemas;
  return nlohmann::json::parse(
      example_for(event_type_named(type).data_schema(schemas), schemas, {}));
}

}  // namespace

TEST_CASE("each notification has texts in both languages that its event fills", "[notifications]") {
  const auto texts = *message_texts::load("");
  const auto &english = texts.for_locale("fi"), &german = texts.for_locale("DE-at");
  for (const auto& rule : notification_rules()) {
    const std::string type{rule.event_type}, topic{rule.topic};
    CAPTURE(type);
    CHECK(default_channels().contains(topic));
    CHECK(german.word("topic." + topic) != english.word("topic." + topic));
    CHECK(german.templates.at(type) != english.templates.at(type));
    auto data = example_of_event_data(type);
    CHECK(data.is_object());
    if (!data.is_object()) continue;
    if (rule.to == audience::counterparty) CHECK(data.contains("by"));
    if (rule.to == audience::counterparty || rule.to == audience::seller)
      CHECK(data.contains("seller_id"));
    // The example has null for an optional field, and a notice leaves those out.
    if (data.contains("deadline_at")) data["deadline_at"] = "2026-01-01T12:00:00.000Z";
    if (data.contains("title")) data["title"] = "Red bicycle";
    // A packed event is read by the names of its members, so their types must be those of notices.
    const auto fields = decode_any_format<messaging::notice_fields>(data.dump()).value();
    const auto written = nlohmann::json::parse(to_json(fields));
    for (const auto& [name, value] : written.items())
      if (data.contains(name)) CHECK(value == data[name]);
    if (data.contains("by")) CHECK_FALSE(entity_id_from_text(data["by"].get<std::string>()));
    for (const auto& name : placeholders_in(rule.link))
      CHECK((name == "id" || data.contains(name)));
    const user_id recipient{1, ulid{1}};
    data["by"] = "system";
    data["seller_id"] = rule.to == audience::seller ? to_text(recipient) : "";
    const auto notice = notice_of({.type = type, .data = data.dump()}, recipient).value();
    for (const auto& line : english.templates.at(type))
      for (const auto& name : placeholders_in(line))
        CHECK_THAT(notice.values, Catch::Contains('"' + name + "\":"));
  }
}

TEST_CASE("the ids that notifications read in packed events have one kind", "[notifications]") {
  const std::map<std::string, std::string> prefixes{{"seller_id", "usr_"},
                                                    {"checkout_id", "chk_"},
                                                    {"order_id", "ord_"},
                                                    {"listing_id", "lst_"}};
  schema_registry schemas;
  for (const auto& rule : notification_rules())
    event_type_named(rule.event_type).data_schema(schemas);
  for (const auto& [component, schema] : schemas.components()) {
    CAPTURE(component);
    const auto fields = nlohmann::json::parse(to_json(schema)).at("properties");
    for (const auto& [name, prefix] : prefixes)
      if (fields.contains(name)) CHECK_THAT(fields[name].dump(), Catch::Contains(prefix));
  }
}

TEST_CASE("values are formatted for the language and cannot inject anything", "[notifications]") {
  const message_renderer renderer{*message_texts::load(""), "https://shop.example"};
  const messaging::notice sold{
      .name = "order.placed",
      .values = R"({"title": "<b>{footer}", "amount": {"amount": 5, "currency": "EUR"},
                    "deadline_at": "2027-03-01T12:00:00.000Z"})"};
  CHECK(renderer.texts.for_locale("de").render(sold).text ==
        "Die Bestellung über 0,05 EUR ist bezahlt. "
        "Bitte verschicke oder übergib sie bis 01.03.2027, 12:00 Uhr (UTC).");
  const messaging::notice untracked{.name = "order.shipped",
                                    .values = R"({"carrier": "DHL", "tracking_number": null})"};
  CHECK(renderer.texts.for_locale("en").render(untracked).text ==
        "Your order was shipped with DHL.");
  const auto digest = renderer.render(
      {.channel = messaging::channel::email, .notices = {sold, untracked}, .unlisted = 3}, {});
  CHECK(digest.subject == "You have 5 new notifications");
  CHECK_THAT(digest.html.value(),
             Catch::Contains("Sold: &lt;b&gt;{footer}") && Catch::Contains("and 3 more"));
  CHECK(digest.headers.empty());
}

}  // namespace resalehub
