#include "base/problem.hpp"

#include <catch2/catch.hpp>
#include <memory>
#include <set>

#include "base/result.hpp"

using namespace resalehub;

TEST_CASE("an unknown problem code is refused") {
  CHECK_FALSE(code_from_name("").has_value());
  CHECK_FALSE(code_from_name("Not_found").has_value());
  CHECK_FALSE(code_from_name("not_foun").has_value());
}

TEST_CASE("every problem code is found by its name and has an HTTP error status") {
  std::set<std::string_view> names;
  for (const auto& row : all_codes()) {
    CHECK(&code_row_of(row.code) == &row);
    CHECK(code_from_name(row.name) == row.code);
    CHECK(row.status >= 400);
    CHECK(row.status < 600);
    CHECK_FALSE(row.title.empty());
    CHECK_FALSE(row.advice.empty());
    names.insert(row.name);
  }
  CHECK(names.size() == all_codes().size());
}

TEST_CASE("a problem gets its status from the table and lists its fields") {
  const auto refused = invalid_field("/price/amount", code::out_of_range, "must be 1 to 9");
  CHECK(refused.code == code::validation_failed);
  CHECK(refused.status() == 422);
  CHECK_FALSE(refused.retryable());
  REQUIRE(refused.errors.size() == 1);
  CHECK(refused.errors[0].pointer == "/price/amount");
  CHECK(problem{code::overloaded, "x"}.retryable());
}

TEST_CASE("a result holds either a value or a problem") {
  const auto half = [](int number) -> result<int> {
    if (number % 2 != 0) return problem{code::validation_failed, "odd"};
    return number / 2;
  };
  CHECK_FALSE(half(3));
  CHECK(half(3).problem().detail == "odd");
  CHECK(half(4).value() == 2);
}

TEST_CASE("a result owns its value or its problem through copies, moves and assignments") {
  const auto owned = std::make_shared<int>(7);
  const problem refusal{code::not_found, "a sentence that is too long for a short string"};
  {
    result<std::shared_ptr<int>> first = owned;
    auto second = first;
    CHECK(owned.use_count() == 3);
    auto third = std::move(second);
    CHECK(owned.use_count() == 3);
    first = refusal;
    CHECK(owned.use_count() == 2);
    second = first;
    CHECK(second.problem() == refusal);
    first = std::move(third);
    CHECK(*first == owned);
    first = std::as_const(first);
    CHECK(*first == owned);
    CHECK(owned.use_count() == 2);
  }
  CHECK(owned.use_count() == 1);
  static_assert(!std::is_copy_constructible_v<result<std::unique_ptr<int>>>);
}
