// A long number counts by its shape or its check digits, because sizes, dates and the numbers of
// parcels and books are as long as a phone number.

#include <algorithm>
#include <optional>

#include "gateway/api/shared/danger_signs/finders.hpp"

namespace resalehub::moderation {
namespace {

const known_words words_before_phones{
    "call text txt sms phone tel cell mobile whatsapp telefon handy handynummer telefonnummer ruf "
    "telefono tlf movil llama llamame telephone portable appelle appelez"};
const known_words words_before_other_numbers{
    "isbn ean upc gtin imei sku serial model part article order invoice tracking ref reference dhl "
    "dpd gls ups hermes fedex sendungsnummer sendung paketnummer artikelnummer seriennummer "
    "bestellnummer teilenummer rahmennummer modell seguimiento pedido referencia serie modelo "
    "suivi "
    "colis commande modele"};
constexpr std::string_view names_of_digits =
    "zero one two three four five six seven eight nine "
    "null eins zwei drei vier funf sechs sieben acht neun "
    "cero uno dos tres cuatro cinco seis siete ocho nueve "
    "zero un deux trois quatre cinq six sept huit neuf oh";
const known_words spelled_digits{names_of_digits};

/// Returns the digits of a word such as "0171", "O171", "tel0171" or "seven", or nothing.
std::string digits_of_word(const plain_word& word) {
  const auto first = std::ranges::find_if(word.text, [](char c) { return c <= '9'; });
  if (first == word.text.end()) {
    if (!spelled_digits.has(word.text)) return {};
    static const auto names = split_list(names_of_digits, ' ');
    return std::to_string((std::ranges::find(names, word.text) - names.begin()) % 10);
  }
  const bool has_label = words_before_phones.has({word.text.begin(), first});
  std::string digits{has_label ? first : word.text.begin(), word.text.end()};
  std::ranges::replace(digits, 'o', '0');
  return std::ranges::max(digits) <= '9' ? digits : std::string{};
}

bool joins_digits(std::string_view gap) {
  return gap.size() <= 3 && gap != ". " && gap.find_first_not_of(" -./()_*") == gap.npos;
}

using digit_groups = std::span<const std::string>;

/// Recognises sizes that rise in small steps, and round measures or prices.
bool is_series(digit_groups groups) {
  bool rises = true;
  bool is_round = true;
  for (std::size_t i = 0; i < groups.size(); ++i) {
    if (groups[i].size() > 4) return false;
    is_round &= groups[i].ends_with('0');
    const int step = i == 0 ? 1 : std::stoi(groups[i]) - std::stoi(groups[i - 1]);
    rises &= step > 0 && step <= 12;
  }
  return rises || is_round;
}

/// Recognises the start of "01.02.2026 10", "01.02. - 05.02.26" and "08.30 - 12.00 / 14.00".
bool begins_with_date(plain_words words) {
  if (words.size() < 3 || words[0].text.size() > 2 || words[1].text.size() > 2 ||
      words[0].after == " ")
    return false;
  return words[2].text.size() == 4 || words[1].after != words[0].after ||
         (words.size() > 3 && words[2].after != words[0].after);
}

bool is_card_number(std::string_view digits) {
  if (digits.size() != (digits[0] == '3' ? 15U : 16U) || digits[0] < '2' || digits[0] > '6')
    return false;
  int sum = 0;  // Luhn's check
  for (std::size_t i = 0; i < digits.size(); ++i) {
    const int value = (digits[i] - '0') * ((digits.size() - i) % 2 == 0 ? 2 : 1);
    sum += value / 10 + value % 10;
  }
  return sum % 10 == 0;
}

/// Returns the sign of a number whose groups begin at `words[at]`.
std::optional<danger_sign> sign_of_number(plain_words words, std::size_t at, digit_groups groups) {
  std::string digits;
  for (const auto& group : groups) digits += group;
  const auto count = digits.size();
  if (count < 7 || count > 16 || is_series(groups)) return std::nullopt;
  if (words[at].before.ends_with('+') && count >= 10) return danger_sign::contact_data;
  if (begins_with_date(words.subspan(at, groups.size()))) return std::nullopt;
  if (words_before_phones.has_one_before(words, at, 3)) {
    if (count <= 13 && (count >= 9 || groups.size() <= 2) &&
        !words_before_other_numbers.has_one_before(words, at, 1))
      return danger_sign::contact_data;
  }
  if (words_before_other_numbers.has_one_before(words, at, 4)) return std::nullopt;
  if (is_card_number(digits)) return danger_sign::outside_payment;

  const bool is_spelled = groups.size() == count;
  const bool has_trunk_prefix =
      digits[0] == '0' && count >= 10 && count <= (digits[1] == '0' ? 15U : 12U);
  const bool is_spanish = count == 9 && digits[0] >= '6' && (is_spelled || groups[0].size() >= 3);
  const bool is_american =
      count == 10 && digits[0] >= '2' &&
      (is_spelled || (groups[0].size() % 3 == 0 && groups.back().size() >= 4) ||
       groups.size() == 1);
  if (has_trunk_prefix || is_spanish || is_american) return danger_sign::contact_data;
  return std::nullopt;
}

/// Returns the number of words of the IBAN at the start, or 0.
std::size_t count_iban_words(plain_words words) {
  const auto start = words[0].text;
  if (start.size() < 4 || start[0] <= '9' || start[1] <= '9' || start[2] > '9' || start[3] > '9')
    return 0;
  std::string iban;
  for (std::size_t i = 0; i < words.size() && words[i].text.size() + iban.size() <= 34; ++i) {
    iban += words[i].text;
    if (i > 0 && !joins_digits(words[i].before)) break;
    if (iban.size() < 15 || std::ranges::count_if(iban, [](char c) { return c > '9'; }) > 6)
      continue;
    int rest = 0;
    for (const char c : iban.substr(4) + iban.substr(0, 4))
      rest = (c <= '9' ? rest * 10 + c - '0' : rest * 100 + c - 'a' + 10) % 97;
    if (rest == 1) return i + 1;
  }
  return 0;
}

}  // namespace

void find_numbers(plain_words words, std::vector<danger_sign>& signs) {
  std::vector<std::string> groups;
  for (std::size_t at = 0; at < words.size(); ++at) {
    if (const auto count = count_iban_words(words.subspan(at))) {
      signs.push_back(danger_sign::outside_payment);
      at += count - 1;
      continue;
    }
    groups.clear();
    for (const auto& word : words.subspan(at)) {
      auto digits = digits_of_word(word);
      if (digits.empty()) break;
      groups.push_back(std::move(digits));
      if (!joins_digits(word.after)) break;
    }
    if (groups.empty()) continue;

    const digit_groups all{groups};
    auto sign = sign_of_number(words, at, all);
    // A price, a time or a card's date may stand next to the number.
    if (!sign && all.size() <= 4 && all[0].size() <= 2 &&
        !begins_with_date(words.subspan(at, all.size())))
      sign = sign_of_number(words, at + 1, all.subspan(1));
    for (auto count = all.size() - 1; !sign && count > 0 && count + 3 >= all.size(); --count)
      if (words[at + count].before.starts_with(' ') && all[count - 1].size() >= 4 &&
          all[count].size() != 4)
        sign = sign_of_number(words, at, all.first(count));
    if (sign) signs.push_back(*sign);
    at += all.size() - 1;
  }
}

}  // namespace resalehub::moderation
