#pragma once
/// Prepares a text for the rules that look for danger signs and reserved names: it replaces
/// disguised letters and splits the text into words. Any thread.

#include <bitset>
#include <span>
#include <string>
#include <string_view>
#include <unordered_set>
#include <vector>

namespace resalehub::moderation {

/// A run of ASCII letters and digits.
struct plain_word {
  std::string_view text;
  std::string_view before;  ///< everything since the previous word
  std::string_view after;   ///< everything up to the next word
  bool is_capitalised;

  bool is_number() const { return text.find_first_not_of("0123456789") == text.npos; }
  bool has_digit() const { return text.find_first_of("0123456789") != text.npos; }
};
using plain_words = std::span<const plain_word>;

/// Like `without_disguises`, but keeps the case.
std::string with_plain_letters(std::string_view text);

/// Changes `text` to lower case and returns its words, which point into it.
std::vector<plain_word> lower_and_split(std::string& text);

/// Returns the parts of a list that are not empty.
std::vector<std::string_view> split_list(std::string_view list, char separator);

class known_words {
 public:
  /// Takes a literal of words with spaces between them.
  explicit known_words(std::string_view list);
  bool has(std::string_view word) const;
  /// Looks at the `count` words before `words[at]`.
  bool has_one_before(plain_words words, std::size_t at, std::size_t count) const;

 private:
  std::unordered_set<std::string_view> words_;
  std::bitset<1024> outlines_;  ///< of the words; rules out most others without hashing them
};

}  // namespace resalehub::moderation
