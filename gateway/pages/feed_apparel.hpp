#pragma once
/// The attributes that Google requires of clothes, shoes and accessories: color, size, gender and
/// age_group (https://support.google.com/merchants/answer/6324487, 6324492, 6324479 and 6324463).
/// They follow from the words in the ids of categories, fields and options, which the settings make
/// from the owner's names (docs/rules/search-engines.md). A pure function.

#include "gateway/pages/category_texts.hpp"
#include "gateway/pages/html.hpp"

namespace resalehub {

/// Adds nothing for a listing that is not apparel.
void add_apparel_attributes(html& out, std::string_view category,
                            const std::vector<filled_field>& fields);

}  // namespace resalehub
