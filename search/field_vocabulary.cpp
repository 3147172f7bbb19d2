#include "search/field_vocabulary.hpp"

#include <utility>

#include "actors/market/active_settings.hpp"
#include "search/matcher.hpp"

namespace resalehub::search {

field_vocabulary::field_vocabulary(settings_pointer settings) : settings_(std::move(settings)) {
  if (!settings_) return;
  for (const auto& [category, resolved] : settings_->categories())
    for (const auto& field : resolved.own->fields) {
      const defined_field defined{.category = category, .id = field.id.value};
      if (field.kind == market::field_kind::text) text_fields_.push_back(defined);
      for (const auto& option : field.options) {
        for (const auto& name : names_of(option, *settings_))
          option_names_.add_text(static_cast<std::uint32_t>(options_.size()), name.content,
                                 name.language);
        options_.push_back({.field = defined, .id = option.id.value});
      }
    }
}

std::vector<field_vocabulary::occurrences> field_vocabulary::find(
    const std::vector<std::string>& terms, word_mode mode, field_index& index) {
  std::vector<occurrences> found;
  if (index.field_count() == 0) return found;
  for (const auto& defined : text_fields_)
    if (auto* field = index.find_field(defined.id))
      for (const auto& list : field->words.find(terms, mode))
        if (!list.entries->empty())
          found.push_back(
              {.category = defined.category, .entries = list.entries, .points = list.points});
  // A name is often the same in several languages. Its highest points come first.
  std::vector<bool> is_found(options_.size());
  for (const auto& list : option_names_.find(terms, mode))
    list.entries->for_each([&](std::uint32_t position) {
      if (is_found[position]) return;
      is_found[position] = true;
      const auto& [field, id] = options_[position];
      if (const auto* entries = index.entries_with(field.id, std::string{id}))
        found.push_back({.category = field.category, .entries = entries, .points = list.points});
    });
  return found;
}

}  // namespace resalehub::search
