#include "search/field_vocabulary.hpp"

#include <algorithm>
#include <utility>

#include "actors/market/active_settings.hpp"

namespace resalehub::search {

field_vocabulary::field_vocabulary(settings_pointer settings)
    : settings_(std::move(settings)), lexicon_(settings_.get()) {
  if (!settings_) return;
  names_.use_languages(lexicon_.languages());
  for (const auto& [category, resolved] : settings_->categories()) {
    add_names({.field = {.category = category, .id = {}}, .option = {}}, resolved.own->names);
    for (const auto& field : resolved.own->fields) {
      const defined_field defined{.category = category, .id = field.id.value};
      if (field.kind == market::field_kind::text) text_fields_.push_back(defined);
      for (const auto& option : field.options)
        add_names({.field = defined, .option = option.id.value}, option.names);
    }
  }
}

void field_vocabulary::add_names(const named_thing& thing, const market::translated_line& names) {
  for (const auto& language : settings_->document().languages)
    names_.add(static_cast<std::uint32_t>(named_.size()), text_place::description,
               settings_->translate(names, language.code.value),
               listing_language_of(language.code.value));
  named_.push_back(thing);
}

std::vector<field_vocabulary::occurrences> field_vocabulary::find(const term_list& terms,
                                                                  closeness least,
                                                                  const field_index& index) const {
  std::vector<occurrences> found;
  for (const auto& defined : text_fields_)
    if (const auto* field = index.find_field(defined.id)) {
      for (const auto& [word, number, how] : field->words.find(terms, least))
        found.push_back({.category = defined.category, .entries = &word->descriptions, .how = how});
    }
  auto matches = names_.find(terms, least);
  if (matches.empty()) return found;
  // A name is often the same in several languages. Only its closest match counts.
  std::ranges::sort(matches, std::greater{}, &dictionary::match::how);
  std::vector<bool> is_found(named_.size());
  for (const auto& match : matches)
    match.word->descriptions.for_each([&](std::uint32_t position) {
      if (is_found[position]) return;
      is_found[position] = true;
      const auto& [field, option] = named_[position];
      const auto* entries = index.entries_with(field.id, std::string{option});
      if (entries != nullptr || field.id.empty())
        found.push_back({.category = field.category, .entries = entries, .how = match.how});
    });
  return found;
}

}  // namespace resalehub::search
