#include "actors/market/category_tree.hpp"

#include <algorithm>

#include "base/check.hpp"
#include "base/json.hpp"

namespace resalehub {

/// The content of config/categories.json. Its definition is generated: see actors/CMakeLists.txt.
extern const std::string_view built_in_categories;

namespace {

constexpr std::size_t id_size_max = 64;

bool is_valid_category_id_part(std::string_view text) {
  return !text.empty() && std::all_of(text.begin(), text.end(), [](char c) {
    return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '-';
  });
}

problem invalid_category(const category& one, std::string_view sentence) {
  return {code::validation_failed, "the category \"" + one.id + "\" " + std::string{sentence}};
}

}  // namespace

category_tree category_tree::built_in() {
  auto tree = from_json_text(built_in_categories);
  check(tree.ok(), "config/categories.json is valid");
  return *std::move(tree);
}

result<category_tree> category_tree::from_json_text(std::string_view json) {
  auto list = from_json<category_file>(json);
  if (!list) {
    auto why = std::move(list).problem();
    for (const auto& one : why.errors) why.detail += " " + one.pointer + " " + one.detail + ".";
    return why;
  }
  category_tree tree;
  TRY_VOID(tree.add_categories(list->data, {}));
  if (tree.ids_.empty()) return problem{code::validation_failed, "there is no category"};
  tree.roots_ = std::move(list->data);
  return tree;
}

result<done> category_tree::add_categories(const std::vector<category>& siblings,
                                           std::string_view parent) {
  for (const auto& one : siblings) {
    const std::string_view id = one.id;
    const bool is_below_parent =
        parent.empty() ||
        (id.size() > parent.size() && id.starts_with(parent) && id[parent.size()] == '.');
    if (!is_below_parent)
      return invalid_category(one, "must begin with \"" + std::string{parent} + ".\"");
    if (id.size() > id_size_max ||
        !is_valid_category_id_part(id.substr(parent.empty() ? 0 : parent.size() + 1)))
      return invalid_category(one, "needs an id of lower-case letters, digits and hyphens");
    const auto name = one.names.find("en");
    if (name == one.names.end() || name->second.empty())
      return invalid_category(one, "needs a name in English (en)");
    if (!ids_.insert(one.id).second) return invalid_category(one, "appears twice");
    // The search index numbers the categories with 16 bits.
    if (ids_.size() > INT16_MAX) return invalid_category(one, "is one too many");
    if (auto added = add_categories(one.children, id); !added) return added;
  }
  return done{};
}

}  // namespace resalehub
