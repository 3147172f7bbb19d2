#pragma once
/// Finds the words of a query in the fields of listings: in texts, and in the names of options. It
/// is the only part of the index that depends on the settings, and it is built anew from each
/// revision. So renaming an option or adding a language touches no listing. One thread.

#include <string>
#include <string_view>
#include <vector>

#include "actors/entity/settings_source.hpp"
#include "search/field_index.hpp"

namespace resalehub::search {

class field_vocabulary {
 public:
  struct occurrences {
    /// Only the entries in this category and its subcategories count: elsewhere, the option may
    /// have another name, or the field may not exist.
    std::string_view category;
    const postings* entries;
    int points;
  };

  /// Without settings, it finds nothing.
  explicit field_vocabulary(settings_pointer settings = {});
  const settings_pointer& settings() const { return settings_; }

  /// Finds a word by its terms, like `dictionary::find`, but in no particular order.
  std::vector<occurrences> find(const std::vector<std::string>& terms, word_mode mode,
                                field_index& index);

 private:
  struct defined_field {
    std::string_view category;
    std::string_view id;
  };
  struct defined_option {
    defined_field field;
    std::string_view id;
  };

  settings_pointer settings_;  ///< owns the ids
  std::vector<defined_field> text_fields_;
  std::vector<defined_option> options_;
  dictionary option_names_;  ///< its entries are positions in `options_`
};

}  // namespace resalehub::search
