#pragma once
/// Applies moderation rules to a text or a picture. The cost of a text depends on its length, and
/// hardly on the number of words in the rules. A matcher does not change, so any thread may use it.

#include <functional>
#include <map>
#include <string_view>

#include "actors/staff/rule_book.hpp"

namespace resalehub::moderation {

std::string picture_hash_text(std::uint64_t hash);  ///< returns hexadecimal digits
std::optional<std::uint64_t> parse_picture_hash(std::string_view text);

/// Also replaces variants of letters, such as wide ones, and removes invisible characters.
std::string without_case_and_accents(std::string_view text);

/// The part of a piece of content that rules look at.
struct sample {
  content_kind kind;
  std::string_view text = {};
  std::optional<std::uint64_t> picture_hash = {};
  bool is_by_newcomer = false;
  bool has_contact_details = false;
};

class rule_matcher {
 public:
  /// Counts one piece of the author for a speed rule. Returns true if it exceeds the limit.
  using speed_check = std::function<bool(const rule_book::rule&)>;

  explicit rule_matcher(std::vector<rule_book::rule> rules);

  bool has_rules_for(content_kind kind) const;
  screening screen(const sample& checked, const speed_check& is_too_fast) const;

 private:
  struct prepared_rule {
    rule_book::rule rule;
    std::multimap<std::string, std::vector<std::string>> phrases = {};  ///< by their first word
    std::vector<std::uint64_t> hashes = {};

    bool applies_to(content_kind kind) const;
    bool has_phrase_in(const std::vector<std::string>& words) const;
    bool knows_picture(std::uint64_t hash) const;
  };
  std::vector<prepared_rule> rules_;
};

}  // namespace resalehub::moderation
