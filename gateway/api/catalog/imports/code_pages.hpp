#pragma once
/// The encodings from before Unicode, in which spreadsheets still save CSV. The same bytes are
/// words in several of them: "très" in Windows-1252 is "trčs" in Windows-1250. ICU's detector
/// guesses even without evidence, so its answer counts only if the text also has the letters of the
/// detected language. Pure functions, any thread.

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace resalehub::code_pages {

/// Returns the names of all code pages, separated by '|'.
std::string_view all_names();

/// `encoding` is any name that ICU knows. Returns nothing for bytes that it does not have.
std::optional<std::string> to_utf8(std::string_view bytes, const std::string& encoding);

/// Returns nothing unless the code page is certain. `likely_languages` is like "de fr", or empty.
std::optional<std::string> detect(std::string_view bytes, const std::string& likely_languages);

struct reading {
  std::string code_page;
  std::string sample;  ///< a few words with special letters
};
/// Returns the different texts that the bytes may be, those that look like a language first.
std::vector<reading> list_readings(std::string_view bytes);

}  // namespace resalehub::code_pages
