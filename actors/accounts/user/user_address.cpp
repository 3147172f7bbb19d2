// Checks a postal address for its country. The forms of the postal codes follow Google's address
// metadata (libaddressinput, CC BY 4.0), without its ranges: a code may be new, but not malformed.

#include <algorithm>

#include "actors/accounts/user/user.hpp"
#include "actors/market/delivery_table.hpp"

namespace resalehub::user {
namespace {

/// Parcels to other countries arrive without a postal code: these have none, or few people use it.
constexpr std::string_view countries_with_postal_code =
    "AD AR AT AU AX BE BG BR BY CA CH CN CY CZ DE DK EE ES FI FO FR GB GF GG GL GP GR HR HU ID IL "
    "IM IN IS IT JE JP KR LI LT LU LV MC MD ME MK MQ MT MX MY NL NO NZ PH PL PR PT RE RO RS RU SE "
    "SG SI SK SM TH TR TW UA US VA YT ZA";

struct postal_code_form {
  std::string_view countries;
  std::string_view masks;  ///< alternatives, in which 9 is a digit, A a letter and X either
  std::string_view wording;
};
constexpr postal_code_form postal_code_forms[] = {
    {"FO IS", "999", "3 digits"},
    {"AT AU BE BG CH CY DK GL HU LI LU LV MD MK NO NZ PH SI ZA", "9999", "4 digits"},
    {"AX CZ DE EE ES FI FR GF GP GR HR ID IT KR LT MC ME MQ MX MY PL RE SE SK SM TH TR UA VA YT",
     "99999", "5 digits"},
    {"BY CN IN RO RU SG", "999999", "6 digits"},
    {"JP PT", "9999999", "7 digits"},
    {"BR", "99999999", "8 digits"},
    {"AD", "999", "the form AD100"},
    {"AR", "9999 A9999 9999AAA A9999AAA", "the form C1070AAM"},
    {"CA", "A9A9A9", "the form H3Z 2Y7"},
    {"GB GG IM JE", "A99AA A9X9AA AA99AA AA9X9AA AAA9AA AAAA9 AAAA99 AAAA999 AAAA9999",
     "the form EC1Y 8SY"},
    {"IL", "99999 9999999", "5 or 7 digits"},
    {"MT", "AAA99 AAA999 AAA9999", "the form VLT 1117"},
    {"NL", "9999AA", "the form 1234 AB"},
    {"PR US", "99999 999999999", "5 or 9 digits"},
    {"RS", "99999 999999", "5 or 6 digits"},
    {"TW", "999 99999 999999", "3, 5 or 6 digits"},
};

/// Returns the digits and Latin letters of a code, as ASCII in upper case.
std::string bare_postal_code(std::string_view typed) {
  std::string out;
  for (; !typed.empty(); typed.remove_prefix(1)) {
    const auto c = typed.front();
    if ((c >= '0' && c <= '9') || (c >= 'A' && c <= 'Z')) out += c;
    else if (c >= 'a' && c <= 'z') out += static_cast<char>(c - 'a' + 'A');
    else if (const auto wide = typed.substr(0, 3); wide >= "\uFF10" && wide <= "\uFF19")
      out += static_cast<char>('0' + (wide.back() & 0x0F));  // as Japanese keyboards type digits
  }
  return out;
}

bool fits_a_mask(std::string_view bare, std::string_view masks) {
  const auto fits = [](char c, char kind) { return kind == 'X' || (kind == '9') == (c <= '9'); };
  while (!masks.empty()) {
    const auto mask = masks.substr(0, masks.find(' '));
    if (std::ranges::equal(bare, mask, fits)) return true;
    masks.remove_prefix(std::min(mask.size() + 1, masks.size()));
  }
  return false;
}

/// People may write their country before the code, as in "LV-1073", "D-20095" and "FIN-00550".
bool has_postal_form(std::string_view typed, std::string_view country, std::string_view masks) {
  constexpr std::size_t prefix_letters_max = 3;
  const auto bare = bare_postal_code(typed);
  if (fits_a_mask(bare, masks)) return true;
  if (bare.starts_with(country) && fits_a_mask(bare.substr(country.size()), masks)) return true;
  const auto prefix = typed.substr(0, typed.find_first_of("- "));
  return prefix.size() <= prefix_letters_max &&
         prefix.find_first_of("0123456789") == std::string_view::npos &&
         fits_a_mask(bare_postal_code(typed.substr(prefix.size())), masks);
}

}  // namespace

std::optional<problem> check_address(const address& checked, const std::string& pointer) {
  const auto& country = checked.country.value;
  if (!market::is_country_code(country))
    return invalid_field(pointer + "/country", code::validation_failed,
                         "must be the two capital letters of a country, such as DE");
  if (countries_with_postal_code.find(country) == std::string_view::npos) return std::nullopt;
  const auto& typed = checked.postal_code.value;
  if (typed.empty())
    return invalid_field(pointer + "/postal_code", code::validation_failed,
                         "is needed in this country");
  for (const auto& [countries, masks, wording] : postal_code_forms)
    if (countries.find(country) != std::string_view::npos &&
        !has_postal_form(typed, country, masks))
      return invalid_field(pointer + "/postal_code", code::validation_failed,
                           "must have " + std::string{wording} + " in this country");
  return std::nullopt;
}

}  // namespace resalehub::user
