#include "base/partial.hpp"

#include <catch2/catch.hpp>

#include "base/encoding/json.hpp"
#include "base/encoding/message_pack.hpp"
#include "base/encoding/schema.hpp"

namespace gallery {
struct size {
  std::int32_t width;
  std::int32_t height;
};
RESALEHUB_DESCRIBE_GROUP(size, width, height)

struct picture {
  resalehub::text<1, 10> name;
  gallery::size size;
  std::optional<std::string> note;
};
RESALEHUB_DESCRIBE(picture, name, size, note)

struct picture_edit : resalehub::partial<picture> {};
}  // namespace gallery

using namespace resalehub;

namespace {

gallery::picture a_picture() {
  return {.name = "red", .size = {.width = 1, .height = 2}, .note = {}};
}

}  // namespace

TEST_CASE("wrong members of a partial struct are refused") {
  const auto refused = from_json<partial<gallery::picture>>(R"({"name":"","width":"x","depth":1})");
  REQUIRE(!refused.ok());
  REQUIRE(refused.problem().errors.size() == 3);
  CHECK(refused.problem().errors[2].code == code::unknown_field);
  CHECK(!from_json<partial<gallery::picture>>("[]").ok());
}

TEST_CASE("a partial struct has the members that are neither missing nor null") {
  const auto edit = from_json<gallery::picture_edit>(R"({"height":5,"name":null})").value();
  CHECK(to_json(edit) == R"({"height":5})");
  auto changed = a_picture();
  edit.apply_to(changed);
  CHECK(changed.size.height == 5);
  CHECK(changed.name == a_picture().name);
}

TEST_CASE("setting a field group sets all of its members") {
  partial<gallery::picture> edit;
  edit.set(&gallery::picture::size, {.width = 5, .height = 6});
  CHECK(to_json(edit) == R"({"width":5,"height":6})");
}

TEST_CASE("unchanged members are removed from a partial struct") {
  auto edit = from_json<partial<gallery::picture>>(R"({"name":"red","width":7})").value();
  edit.remove_unchanged(a_picture());
  CHECK(to_json(edit) == R"({"width":7})");
  auto changed = a_picture();
  edit.apply_to(changed);
  edit.remove_unchanged(changed);
  CHECK(edit.is_empty());
  CHECK((edit == partial<gallery::picture>{}));
}

TEST_CASE("only the present members of a partial struct are packed") {
  partial<gallery::picture> edit;
  edit.set(&gallery::picture::name, "blue");
  CHECK(packed(edit) ==
        "\x81\xA4name\xA4"
        "blue");
  partial<gallery::picture> read;
  REQUIRE(unpack(packed(edit), read));
  CHECK(read == edit);
  REQUIRE(unpack(packed(partial<gallery::picture>{}), read));
  CHECK(read.is_empty());
  CHECK_FALSE(unpack("\x81\xA4name\x01", read));
}

TEST_CASE("the schema of a partial struct requires no member") {
  schema_registry book;
  (void)book.of<gallery::picture_edit>(schema_use::request);
  const auto schema = to_json(book.components().at("gallery_picture_edit_request"));
  CHECK(schema.find("required") == std::string::npos);
  CHECK(schema.find(R"("name":{"anyOf":[{"type":"string","minLength":1,"maxLength":10},)"
                    R"({"type":"null"}]})") != std::string::npos);
}
