#pragma once
/// Turns the bytes of a text file into UTF-8. Unicode is recognised for certain. A code page is
/// used only if the caller names it or code_pages.hpp is sure of it. Pure functions, any thread.

#include <string>
#include <string_view>

#include "base/result.hpp"

namespace resalehub {

/// Excel reads a file as UTF-8 only if it starts with these bytes.
inline constexpr std::string_view byte_order_mark = "\xEF\xBB\xBF";

struct encoding_hints {
  std::string code_page = {};  ///< for a file that is not Unicode; empty: detect it
  std::string languages = {};  ///< the likely ones, such as "de fr"
};

struct decoded_text {
  std::string text;  ///< with line feeds, and without a byte order mark
  std::string encoding;
};

/// Fails for a binary file, for damaged Unicode, and if the code page is not certain. The problem
/// then has the possible `encodings` in its meta, and `samples` of the text in each of them.
result<decoded_text> decode_text(std::string_view bytes, const encoding_hints& hints = {});

}  // namespace resalehub
