#pragma once
/// Texts and numbers whose bounds are part of their type, for the fields that clients send. Reading
/// JSON refuses values outside of the bounds, and the API schema shows them. The constructors do
/// not check the bounds. Any thread may use these types.

#include <compare>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>

#include "base/described.hpp"
#include "base/problem.hpp"

namespace resalehub {

enum class text_form {
  line,             ///< normalised (NFC); no control characters or bidirectional overrides, and at
                    ///< least one visible character unless it is empty
  title,            ///< like `line`, but line breaks and tabs at the ends are trimmed
  paragraph,        ///< like `line`, but line feeds and tabs are allowed
  printable_ascii,  ///< printable ASCII characters except the space
  secret,           ///< any UTF-8 without NUL, never changed: passwords, tokens
};

/// Normalises `text` in place (to NFC, without outer white space). Returns a problem if the text is
/// not valid, otherwise nothing. `min` and `max` are numbers of code points.
std::optional<field_problem> validate_text(std::string& text, std::size_t min, std::size_t max,
                                           text_form form);

/// A text that has Min to Max code points and the given form.
template <std::size_t Min, std::size_t Max, text_form Form = text_form::line>
struct text {
  std::string value;

  static constexpr std::size_t min = Min;
  static constexpr std::size_t max = Max;
  static constexpr text_form form = Form;

  text() = default;
  text(std::string trusted) : value(std::move(trusted)) {}
  text(const char* trusted) : value(trusted) {}
  friend auto operator<=>(const text&, const text&) = default;
};

/// An integer from Low to High.
template <std::int64_t Low, std::int64_t High>
struct bounded_integer {
  std::int64_t value = Low;

  static constexpr std::int64_t low = Low;
  static constexpr std::int64_t high = High;

  bounded_integer() = default;
  bounded_integer(std::int64_t trusted) : value(trusted) {}
  friend auto operator<=>(const bounded_integer&, const bounded_integer&) = default;
};

/// A number with two decimals: 467 is 4.67 in JSON.
struct hundredths {
  std::int64_t value = 0;
  friend auto operator<=>(const hundredths&, const hundredths&) = default;
};
RESALEHUB_DESCRIBE(hundredths, value)

/// An amount of money from 0 to money_amount_max, in minor units such as cents.
struct price {
  money value;
  price() = default;
  price(money trusted) : value(trusted) {}
  friend auto operator<=>(const price&, const price&) = default;
};

}  // namespace resalehub
