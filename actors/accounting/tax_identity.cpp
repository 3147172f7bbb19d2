#include "actors/accounting/tax_identity.hpp"

#include <algorithm>
#include <chrono>
#include <set>

#include "actors/accounts/user/user.hpp"
#include "actors/market/delivery_table.hpp"

namespace resalehub::tax_record {
namespace {

constexpr std::string_view member_states =
    "AT BE BG CY CZ DE DK EE ES FI FR GR HR HU IE IT LT LU LV MT NL PL PT RO SE SI SK";
/// These belong to the EU, but have country codes of their own.
constexpr std::string_view french_regions = "GF GP MF MQ RE YT";

bool is_listed(std::string_view countries, std::string_view country) {
  return market::is_country_code(country) && countries.find(country) != std::string_view::npos;
}

problem invalid_identity(const std::string& pointer, const std::string& cause) {
  return invalid_field(pointer, code::validation_failed, cause);
}

/// A client can tell this cause from a wrong check digit by its code.
problem invalid_form(const std::string& pointer, const std::string& cause) {
  return invalid_field(pointer, code::out_of_range, cause);
}

bool is_decimal_digit(char c) { return c >= '0' && c <= '9'; }
bool has_only_digits(std::string_view bare) { return std::ranges::all_of(bare, is_decimal_digit); }

/// Returns a number in upper case without separators, or an empty text if it has other characters.
std::string bare_number(std::string_view typed) {
  constexpr std::string_view separators = " -./+";
  std::string bare;
  for (const char c : typed) {
    if (is_decimal_digit(c) || (c >= 'A' && c <= 'Z')) bare += c;
    else if (c >= 'a' && c <= 'z') bare += static_cast<char>(c - 'a' + 'A');
    else if (separators.find(c) == std::string_view::npos) return {};
  }
  return bare;
}

/// Returns the remainder of a number in which the letters stand for 10 to 35.
int remainder_of(std::string_view bare, int divisor) {
  int rest = 0;
  for (const char c : bare)
    rest = (is_decimal_digit(c) ? rest * 10 + (c - '0') : rest * 100 + (c - 'A' + 10)) % divisor;
  return rest;
}

// -- tax numbers ----------------------------------------------------------------------------------

/// ISO 7064, MOD 11,10.
bool has_hybrid_check_digit(std::string_view bare) {
  int product = 10;
  for (const char c : bare.substr(0, bare.size() - 1)) {
    const int sum = (product + (c - '0')) % 10;
    product = (sum == 0 ? 10 : sum) * 2 % 11;
  }
  return (product + (bare.back() - '0')) % 10 == 1;
}

bool has_french_check_digits(std::string_view bare) {
  return remainder_of(bare.substr(0, 10), 511) == remainder_of(bare.substr(10), 1000);
}

bool has_dutch_check_digit(std::string_view bare) {
  int sum = 0;
  int weight = 9;
  for (const char c : bare.substr(0, 8)) sum += (c - '0') * weight--;
  return sum % 11 == bare.back() - '0';
}

/// The first letter of a foreigner's number stands for a digit; K, L and M stand for 0.
bool has_spanish_check_letter(std::string_view bare) {
  constexpr std::string_view letters = "TRWAGMYFPDXBNJZSQVHLCKE";
  std::string digits{bare.substr(0, 8)};
  if (digits[0] >= 'X') digits[0] = static_cast<char>(digits[0] - 'X' + '0');
  else if (digits[0] >= 'K' && digits[0] <= 'M') digits[0] = '0';
  return has_only_digits(digits) &&
         letters[static_cast<std::size_t>(remainder_of(digits, 23))] == bare.back();
}

/// A wrong refusal would hold a seller's money, so the table has only countries in which each
/// person has a number of one form. Entities have too many forms.
struct personal_number_form {
  std::string_view countries;
  std::size_t length;
  bool has_letters = false;
  bool (*has_check_digits)(std::string_view bare) = nullptr;
};
constexpr personal_number_form personal_number_forms[] = {
    {"DE HR", 11, false, has_hybrid_check_digit},
    {"FR", 13, false, has_french_check_digits},
    {"NL", 9, false, has_dutch_check_digit},
    {"ES", 9, true, has_spanish_check_letter},
    {"IT", 16, true},
    {"SI", 8},
    {"AT GR PT", 9},
    {"BG DK HU", 10},
    {"BE EE LV", 11},
    {"LU RO", 13},
};

std::optional<problem> check_tax_number(const tax_number& checked, taxpayer_type type,
                                        const std::string& pointer) {
  if (!market::is_country_code(checked.country.value))
    return invalid_identity(pointer + "/country",
                            "must be the two capital letters of a country, such as DE");
  const auto bare = bare_number(checked.number.value);
  if (bare.size() < 5 || std::ranges::none_of(bare, is_decimal_digit))
    return invalid_form(pointer + "/number", "must be at least 5 digits or Latin letters");
  if (type != taxpayer_type::individual) return std::nullopt;
  for (const auto& form : personal_number_forms) {
    if (!is_listed(form.countries, checked.country.value)) continue;
    if (bare.size() != form.length || (!form.has_letters && !has_only_digits(bare)))
      return invalid_form(pointer + "/number", "must have " + std::to_string(form.length) +
                                                   (form.has_letters ? " characters" : " digits") +
                                                   " in this country");
    if (form.has_check_digits != nullptr && !form.has_check_digits(bare))
      return invalid_identity(pointer + "/number", "has a wrong check digit: look for a typo");
  }
  return std::nullopt;
}

// -- the other fields -----------------------------------------------------------------------------

bool is_birth_date(const std::string& typed, instant now) {
  if (typed.size() != 10 || typed[4] != '-' || typed[7] != '-') return false;
  const auto digits = typed.substr(0, 4) + typed.substr(5, 2) + typed.substr(8);
  if (!has_only_digits(digits)) return false;
  const auto number = remainder_of(digits, 100'000'000);
  const auto date = std::chrono::year{number / 10'000} / (number / 100 % 100) / (number % 100);
  return date.ok() && number / 10'000 >= 1900 && typed < to_rfc3339(now).substr(0, 10);
}

std::optional<problem> check_individual(const tax_identity& checked, instant now) {
  if (!checked.first_name) return invalid_identity("/first_name", "is needed for an individual");
  if (!checked.birth_date) return invalid_identity("/birth_date", "is needed for an individual");
  if (!is_birth_date(checked.birth_date->value, now))
    return invalid_identity("/birth_date", "must be a date in the past, such as 1990-12-31");
  if (checked.tax_numbers.empty() && !checked.birth_place)
    return invalid_identity("/birth_place", "is needed if you have no tax number");
  if (checked.registration_number || checked.establishments)
    return invalid_identity(checked.establishments ? "/establishments" : "/registration_number",
                            "is only for an entity");
  return std::nullopt;
}

std::optional<problem> check_entity(const tax_identity& checked) {
  if (checked.first_name) return invalid_identity("/first_name", "is only for an individual");
  if (checked.birth_date) return invalid_identity("/birth_date", "is only for an individual");
  if (checked.birth_place) return invalid_identity("/birth_place", "is only for an individual");
  if (checked.tax_numbers.empty())
    return invalid_identity("/tax_numbers", "must have a number for an entity");
  if (!checked.registration_number)
    return invalid_identity("/registration_number", "is needed for an entity");
  if (!checked.establishments) return std::nullopt;
  const auto is_member = [](const auto& one) { return is_listed(member_states, one.value); };
  if (checked.establishments->size() > establishments_max ||
      !std::ranges::all_of(*checked.establishments, is_member))
    return invalid_identity("/establishments", "must be a list of member states of the EU");
  return std::nullopt;
}

bool starts_with_country(std::string_view bare) {
  return bare.size() > 2 && !is_decimal_digit(bare[0]) && !is_decimal_digit(bare[1]);
}

std::optional<problem> check_optional_numbers(const tax_identity& checked) {
  if (checked.vat_number) {
    const auto bare = bare_number(checked.vat_number->value);
    if (bare.size() < 4 || bare.size() > 16 || !starts_with_country(bare))
      return invalid_identity("/vat_number", "must start with its country, as in DE123456789");
  }
  if (!checked.iban) return std::nullopt;
  const auto bare = bare_number(checked.iban->value);
  if (bare.size() < 15 || bare.size() > 34 || !starts_with_country(bare))
    return invalid_form("/iban", "must be a country and 13 to 32 digits or letters");
  if (remainder_of(bare.substr(4) + bare.substr(0, 4), 97) != 1)
    return invalid_identity("/iban", "has a wrong check digit: look for a typo");
  return std::nullopt;
}

}  // namespace

std::optional<problem> check_identity(const tax_identity& checked, instant now) {
  TRY_VOID(checked.type == taxpayer_type::individual ? check_individual(checked, now)
                                                     : check_entity(checked));
  user::address address{};
  address.postal_code.value = checked.postal_code.value;
  address.country.value = checked.country.value;
  TRY_VOID(user::check_address(address, ""));
  if (checked.tax_numbers.size() > tax_numbers_max)
    return invalid_identity("/tax_numbers",
                            "must have at most " + std::to_string(tax_numbers_max) + " numbers");
  for (std::size_t n = 0; n < checked.tax_numbers.size(); ++n)
    TRY_VOID(check_tax_number(checked.tax_numbers[n], checked.type,
                              "/tax_numbers/" + std::to_string(n)));
  return check_optional_numbers(checked);
}

std::vector<std::string> member_states_of(const tax_identity& seller) {
  std::set<std::string> found;
  const auto add = [&](const std::string& country) {
    if (is_listed(member_states, country)) found.insert(country);
    if (is_listed(french_regions, country)) found.insert("FR");
    if (country == "AX") found.insert("FI");
  };
  add(seller.country.value);
  for (const auto& one : seller.tax_numbers) add(one.country.value);
  if (seller.establishments)
    for (const auto& one : *seller.establishments) add(one.value);
  return {found.begin(), found.end()};
}

}  // namespace resalehub::tax_record
