#pragma once
/// The categories of the market, a tree that the operator configures. A listing names one of them.
/// The id of a subcategory begins with the id of its parent: `bikes.city` belongs to `bikes`.
/// Immutable, so any thread may use it.

#include <functional>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "base/described.hpp"
#include "base/money.hpp"
#include "base/result.hpp"

namespace resalehub {

struct category {
  std::string id;
  /// The category's name by language code. An English name always exists.
  std::map<std::string, std::string> names;
  std::vector<category> children;
};
/// The content of the configuration file.
struct category_file {
  std::vector<category> data;
};
/// The response of GET /v1/categories.
struct category_list {
  std::vector<category> data;
  resalehub::currency currency;  ///< the main currency of the market
};
RESALEHUB_DESCRIBE(category, id, names, children)
RESALEHUB_DESCRIBE(category_file, data)
RESALEHUB_DESCRIBE(category_list, data, currency)

class category_tree {
 public:
  /// Returns the categories of config/categories.json.
  static category_tree built_in();
  /// Reads a `category_file`. The detail of an error is a sentence for the operator.
  static result<category_tree> from_json_text(std::string_view json);

  bool contains(std::string_view id) const { return ids_.contains(id); }
  category_list list(const currency& main_currency) const { return {roots_, main_currency}; }

 private:
  result<done> add_categories(const std::vector<category>& siblings, std::string_view parent);

  std::set<std::string, std::less<>> ids_;
  std::vector<category> roots_;
};

}  // namespace resalehub
