#pragma once
/// The operator's files in the folder `messaging.texts` (docs/rules/notifications.md). Their texts
/// are no ICU messages: {name} is a placeholder, and every other character stands for itself. They
/// are loaded at start; any thread may read them.

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "base/problem.hpp"

namespace resalehub {

using placeholder_values = std::map<std::string, std::string, std::less<>>;

/// Returns the names of the placeholders, such as {title}, in a text.
std::vector<std::string> placeholders_in(std::string_view text);
/// Replaces the placeholders; one without a value by nothing. Values are never searched for
/// placeholders.
std::string fill_placeholders(std::string_view text, const placeholder_values& values);

/// The keys of the words that only an operator's file has.
inline constexpr const char* shop_name_key = "mail.shop";
inline constexpr const char* decimal_separator_key = "mail.decimal_separator";
inline constexpr const char* time_pattern_key = "mail.time";

/// The file of one language.
struct operator_texts {
  /// The words and the subjects of the templates, by the keys of message_catalog.hpp.
  std::map<std::string, std::string> texts;
  /// The sentences after the subject, by the name of the template.
  std::map<std::string, std::vector<std::string>> sentences;
};

/// Fails if the file has a name or a placeholder that the built-in English texts do not have.
result<operator_texts> read_operator_texts(std::string_view json);

struct message_files {
  std::map<std::string, operator_texts> languages;
  std::string layout;  ///< the HTML around the content of an e-mail; by default the built-in one

  /// `folder` may be empty. The detail of an error is a sentence for the operator.
  static result<message_files> load(const std::string& folder);

  /// Returns the word `shop` of the English file, or else of the first file that has it.
  std::optional<std::string> shop_name() const;
};

}  // namespace resalehub
