#include "actors/market/category_tree.hpp"

#include <catch2/catch.hpp>
#include "base/json.hpp"

using namespace resalehub;

TEST_CASE("the built-in categories have names in English and German") {
  const auto tree = category_tree::built_in();
  for (const auto* id : {"bikes", "clothing", "electronics", "furniture", "home", "books", "games",
                         "sports", "kids", "music", "tools", "garden", "art", "other"})
    CHECK(tree.contains(id));
  CHECK(tree.contains("bikes.city"));
  CHECK_FALSE(tree.contains("Bikes"));
  CHECK(
      to_json(tree.list(*currency::from_text("EUR")))
          .starts_with(
              R"({"data":[{"id":"bikes","names":{"de":"Fahrräder","en":"Bicycles"},"children":[{)"));
}

TEST_CASE("an invalid tree of categories is refused with a sentence for the operator") {
  const auto refusal_of = [](const std::string& data) {
    const auto tree = category_tree::from_json_text(R"({"data":[)" + data + "]}");
    return tree ? std::string{} : tree.problem().detail;
  };
  const std::string child = R"({"id":"a.b","names":{"en":"B"},"children":[]})";
  CHECK(refusal_of(R"({"id":"a","names":{"en":"A"},"children":[)" + child + "]}").empty());
  CHECK(refusal_of("").find("no category") != std::string::npos);
  CHECK(refusal_of(child).find("a.b") != std::string::npos);
  CHECK(refusal_of(R"({"id":"a","names":{"de":"A"},"children":[]})").find("English") !=
        std::string::npos);
  CHECK(refusal_of(R"({"id":"b","names":{"en":"A"},"children":[)" + child + "]}").find("b.") !=
        std::string::npos);
  CHECK(refusal_of(R"({"id":"a","names":{"en":"A"}})").find("/data/0/children") !=
        std::string::npos);
}
