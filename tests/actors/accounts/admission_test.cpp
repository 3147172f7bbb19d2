#include "actors/accounts/admission.hpp"

#include <catch2/catch.hpp>

namespace resalehub::admission {

const rules strict{1, 2, 3, 4, {"+49"}, false, true, {"spam.example"}};

TEST_CASE("a sign-up needs an allowed domain and an invitation", "[accounts]") {
  CHECK_FALSE(check_sign_up(strict, "ann@nospam.example", true));
  for (const auto* denied : {"ann@spam.example", "ann@mail.spam.example"})
    CHECK(check_sign_up(strict, denied, true).value().code == code::signup_denied);
  CHECK(check_sign_up(strict, "ann@example.org", false).value().code == code::signup_denied);
}

TEST_CASE("codes go only to phone numbers with an allowed prefix", "[accounts]") {
  CHECK_FALSE(check_phone(strict, "+4915112345678"));
  CHECK(check_phone(strict, "+3315112345678").value().errors.at(0).code == code::out_of_range);
  CHECK(check_phone(strict, "015112345678").has_value());
}

TEST_CASE("a code takes the narrow quotas before the wide ones", "[accounts]") {
  const auto permits = [](const user_id& account, const std::string& address) {
    std::vector<std::int64_t> all;
    for (const auto& one : quotas_of_code(strict, "client", account, address))
      all.push_back(one.take.permits);
    return all;
  };
  CHECK(permits({}, "ann@example.org") == std::vector<std::int64_t>{1});
  CHECK(permits({1, ulid{1}}, "+4915112345678") == std::vector<std::int64_t>{1, 2, 3, 4});
}

}  // namespace resalehub::admission
