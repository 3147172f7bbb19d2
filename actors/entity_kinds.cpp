#include "actors/entity_kinds.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <set>
#include "actors/market/figure_names.hpp"

namespace resalehub {

// Declares the `kind()` function of every entity. Each is defined in the source file of its entity,
// so this file need not include the headers of all entities.
#define ENTITY_KIND(name, routes) \
  namespace name {                \
  const entity_kind& kind();      \
  }
#include "actors/entity_kinds.inc"
#undef ENTITY_KIND

std::span<const entity_kind> entity_kinds() {
#define ENTITY_KIND(name, routes) name::kind(),
  static const std::array kinds{
#include "actors/entity_kinds.inc"
#include "base/check.hpp"
  };
#undef ENTITY_KIND
  static const bool have_senders = std::ranges::none_of(
      kinds, [](const entity_kind& kind) { return kind.make_entity()->commands().empty(); });
  check(have_senders, "every entity of the market declares the senders of its commands");
  return kinds;
}

const entity_kind* find_entity_kind(kind_prefix prefix) {
  for (const auto& kind : entity_kinds())
    if (kind.prefix == prefix) return &kind;
  return nullptr;
}

row_slot_rule find_index_rule(std::string_view name) {
  static const auto rules = [] {
    std::map<std::string_view, row_slot_rule> all;
    for (const auto& kind : entity_kinds())
      for (const auto& index : kind.indexes)
        check(all.emplace(index.name, index.slot_of).first->second == index.slot_of,
              "an index has one rule");
    return all;
  }();
  const auto found = rules.find(name);
  return found == rules.end() ? nullptr : found->second;
}

std::vector<std::uint32_t> list_filled_formats() {
  std::set<std::uint32_t> formats{first_figures_format};
  for (const auto& one : later_figures) formats.insert(one.since_format);
  for (const auto& kind : entity_kinds())
    for (const auto& index : kind.indexes)
      if (index.since_format != 0) formats.insert(index.since_format);
  return {formats.begin(), formats.end()};
}

}  // namespace resalehub
