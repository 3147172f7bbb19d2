#pragma once
/// Builds HTML and XML from templates that escape by default. A template is a string literal in
/// which `{}` stands for a value. Texts are escaped, and only another `html` is inserted as it is:
///   out.add(R"(<a href="{}">{}{}</a>)", address, icon("heart"), title);
/// The compiler refuses a wrong number of values, and a text in a tag outside of double quotes.
/// Escaping does not make an address safe: its scheme must be ours or checked. Values, any thread.

#include <array>
#include <cstdint>
#include <string>
#include <string_view>
#include <type_traits>

namespace resalehub {

class html;

template <class... Values>
struct html_template {
  consteval html_template(const char* literal) {
    constexpr std::array<bool, sizeof...(Values)> is_markup{std::is_same_v<Values, html>...};
    const std::string_view whole = literal;
    std::size_t count = 0;
    std::size_t begin = 0;
    bool is_in_tag = false;
    bool is_in_quotes = false;
    for (std::size_t at = 0; at < whole.size(); ++at) {
      if (is_in_tag && whole[at] == '"') is_in_quotes = !is_in_quotes;
      if (!is_in_quotes && (whole[at] == '<' || whole[at] == '>')) is_in_tag = whole[at] == '<';
      if (!whole.substr(at).starts_with("{}")) continue;
      if (count == is_markup.size()) throw "the template needs more values";
      if (is_in_tag && is_in_quotes == is_markup[count]) throw "only texts go between quotes";
      parts[count++] = whole.substr(begin, at - begin);
      begin = at + 2;
    }
    if (count != is_markup.size()) throw "the template needs fewer values";
    if (is_in_tag) throw "the template ends within a tag";
    parts[count] = whole.substr(begin);
  }

  std::array<std::string_view, sizeof...(Values) + 1> parts;  ///< before, between and after values
};

class html {
 public:
  /// Only for markup that the build or the program has made, never for a text of a person.
  static html trusted(std::string_view markup);
  /// Returns JSON as the content of a script element, which no string in it can end.
  static html json(std::string_view value);

  template <class... Values>
  void add(html_template<std::type_identity_t<Values>...> pattern, const Values&... values) {
    const auto* part = pattern.parts.data();
    ((markup_ += *part++, add_value(values)), ...);
    markup_ += *part;
  }

  void reserve(std::size_t bytes) { markup_.reserve(bytes); }
  bool empty() const { return markup_.empty(); }
  std::string release() && { return std::move(markup_); }

 private:
  void add_value(std::string_view text);
  void add_value(std::int64_t number) { markup_ += std::to_string(number); }
  void add_value(const html& part) { markup_ += part.markup_; }

  std::string markup_;
};

template <class... Values>
html make_html(html_template<std::type_identity_t<Values>...> pattern, const Values&... values) {
  html out;
  out.add<Values...>(pattern, values...);
  return out;
}

}  // namespace resalehub
