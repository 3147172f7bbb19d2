#include "gateway/pages/html.hpp"

namespace resalehub {

html html::trusted(std::string_view markup) {
  html out;
  out.markup_ = markup;
  return out;
}

html html::json(std::string_view value) {
  html out;
  // Only `<` can end a script element, and JSON has it only in strings.
  for (auto at = value.find('<'); at != std::string_view::npos; at = value.find('<')) {
    out.markup_.append(value.substr(0, at)).append("\\u003c");
    value.remove_prefix(at + 1);
  }
  out.markup_ += value;
  return out;
}

void html::add_value(std::string_view text) {
  std::size_t copied = 0;
  const auto replace = [&](std::size_t at, std::size_t size, std::string_view replacement) {
    markup_.append(text.substr(copied, at - copied)).append(replacement);
    copied = at + size;
  };
  for (std::size_t at = 0; at < text.size(); ++at) {
    switch (text[at]) {
      case '&': replace(at, 1, "&amp;"); break;
      case '<': replace(at, 1, "&lt;"); break;
      case '>': replace(at, 1, "&gt;"); break;
      case '"': replace(at, 1, "&quot;"); break;
      case '\xEF':  // XML forbids U+FFFE and U+FFFF, so one title could spoil a whole feed
        if (const auto rest = text.substr(at + 1, 2); rest == "\xBF\xBE" || rest == "\xBF\xBF")
          replace(at, 3, "\uFFFD");
        break;
      default: break;
    }
  }
  markup_ += text.substr(copied);
}

}  // namespace resalehub
