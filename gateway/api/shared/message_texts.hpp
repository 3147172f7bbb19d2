#pragma once
/// The texts of notifications in all languages: the files in config/messages/, which are built in,
/// and the operator's files on top of them. They are loaded at start; any thread may read them.

#include <map>
#include <string>
#include <vector>

#include "actors/ports/messaging.hpp"

namespace resalehub {

using placeholder_values = std::map<std::string, std::string, std::less<>>;

/// Returns the names of the placeholders, such as {title}, in a text.
std::vector<std::string> placeholders_in(std::string_view text);
/// Replaces the placeholders; one without a value by nothing. Values are never searched for
/// placeholders.
std::string fill_placeholders(std::string_view text, const placeholder_values& values);

struct rendered_notice {
  std::string subject;
  std::string text;
};

/// The texts of one language.
struct language_texts {
  std::string language;  ///< such as "de"
  std::map<std::string, std::string> words;
  /// By name: the subject, followed by the sentences of the text.
  std::map<std::string, std::vector<std::string>> templates;

  /// Returns one of `words` with its placeholders filled, or its name if it is unknown.
  std::string word(const std::string& name, const placeholder_values& values = {}) const;
  /// Leaves out each sentence that has a placeholder without a value.
  rendered_notice render(const messaging::notice& notice, placeholder_values values = {}) const;
};

class message_texts {
 public:
  /// Loads the built-in texts and the files in `folder`, which may be empty. Fails if a file has a
  /// name or a placeholder that the built-in English text does not have.
  static result<message_texts> load(const std::string& folder);

  /// Returns the texts for a language tag such as "de-AT", or else the English ones.
  const language_texts& for_locale(std::string_view locale) const;
  /// Returns the HTML around the content of an e-mail.
  const std::string& layout() const { return layout_; }

 private:
  result<done> add_language(const std::string& language, std::string_view json,
                            const language_texts& original);

  std::map<std::string, language_texts> languages_;
  std::string layout_;
};

}  // namespace resalehub
