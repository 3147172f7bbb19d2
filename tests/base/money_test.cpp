#include "base/money.hpp"

#include <catch2/catch.hpp>
#include <limits>

using namespace resalehub;

namespace {
constexpr auto most = std::numeric_limits<std::int64_t>::max();
money euros(std::int64_t amount) { return {amount, *currency::from_text("EUR")}; }
money yen(std::int64_t amount) { return {amount, *currency::from_text("JPY")}; }
}  // namespace

TEST_CASE("an unknown currency is refused") {
  for (const auto* text : {"", "EU", "EURO", "eur", "XXX", "XAU", "AAA", "ZZZ", "E\0R"})
    CHECK_FALSE(currency::from_text(text).has_value());
}

TEST_CASE("the currencies are those of ISO 4217 as published on 2026-09-17") {
  std::size_t known = 0;
  for (char a = 'A'; a <= 'Z'; ++a)
    for (char b = 'A'; b <= 'Z'; ++b)
      for (char c = 'A'; c <= 'Z'; ++c)
        known += currency::from_text(std::string{a, b, c}).has_value();
  CHECK(known == 155);
  for (const auto* added : {"XCG", "ZWG", "SLE", "VED"}) CHECK(currency::from_text(added));
  for (const auto* withdrawn : {"ANG", "BGN", "CUC", "HRK", "SLL", "ZWL"})
    CHECK_FALSE(currency::from_text(withdrawn));
}

TEST_CASE("adding different currencies fails") { CHECK_FALSE(add(euros(1), yen(1))); }

TEST_CASE("an overflowing sum or product fails") {
  CHECK_FALSE(add(euros(most), euros(1)));
  CHECK_FALSE(add(euros(-most), euros(-2)));
  CHECK_FALSE(multiply(euros(most / 2 + 1), 2));
}

TEST_CASE("the exponent of a currency comes from ISO 4217") {
  CHECK(currency::from_text("JPY")->decimal_places() == 0);
  CHECK(currency::from_text("EUR")->decimal_places() == 2);
  CHECK(currency::from_text("KWD")->decimal_places() == 3);
  CHECK(currency::from_text("EUR")->text() == "EUR");
  CHECK(currency{}.text().empty());
}

TEST_CASE("the rough worth of money follows the rate and the decimal places") {
  const auto forints = *currency::from_text("HUF");
  CHECK(rough_worth(euros(5000), forints) == 2'000'000);
  CHECK(rough_worth(euros(5000), yen(0).currency) == 9000);
  CHECK(rough_worth(euros(5000), *currency::from_text("KWD")) == 17'500);
  CHECK(rough_worth(yen(9000), forints) == 2'000'000);
  CHECK(rough_worth(yen(1), currency::euro()) == 1);
  CHECK(rough_worth(yen(-1), currency::euro()) == -1);
  CHECK(rough_worth(euros(1299), currency::euro()) == 1299);
  CHECK(rough_worth(euros(money_amount_max), forints) == money_amount_max);
  CHECK(rough_worth(euros(-money_amount_max), forints) == -money_amount_max);
}

TEST_CASE("money adds and multiplies") {
  CHECK(add(euros(1299), euros(1)) == euros(1300));
  CHECK(add(money{}, yen(5)) == yen(5));
  CHECK(add(yen(5), money{}) == yen(5));
  CHECK(add(money{}, money{}) == money{});
  CHECK(multiply(euros(1299), 3) == euros(3897));
}
