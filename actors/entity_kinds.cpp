#include "actors/entity_kinds.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <set>
#include "actors/market/figure_names.hpp"
#include "actors/modules/module.hpp"

namespace resalehub {

#define RESALEHUB_ROUTES_MODULE(area)
#define RESALEHUB_MODULE(area) area_module area##_module();
#include "actors/modules/modules.inc"
#undef RESALEHUB_MODULE

std::span<const area_module> area_modules() {
#define RESALEHUB_MODULE(area) area##_module(),
  static const std::array all{
#include "actors/modules/modules.inc"
  };
  return all;
}

namespace {

template <class List>
auto join_modules(List area_module::*member) {
  std::vector<typename List::value_type> all;
  for (const auto& area : area_modules())
    all.insert(all.end(), (area.*member).begin(), (area.*member).end());
  return all;
}

}  // namespace

std::span<const notification_rule> notification_rules() {
  static const auto rules = join_modules(&area_module::notifications);
  return rules;
}

std::span<const entity_kind> entity_kinds() {
  static const auto kinds = join_modules(&area_module::kinds);
  static const bool have_senders = std::ranges::none_of(
      kinds, [](const entity_kind& kind) { return kind.make_entity()->commands().empty(); });
  check(have_senders, "every entity of the market declares the senders of its commands");
  return kinds;
}

const entity_kind* find_entity_kind(kind_prefix prefix) {
  static const auto by_prefix = [] {
    std::map<kind_prefix, const entity_kind*> all;
    for (const auto& kind : entity_kinds())
      check(all.emplace(kind.prefix, &kind).second, "no two kinds have the same prefix");
    return all;
  }();
  const auto found = by_prefix.find(prefix);
  return found == by_prefix.end() ? nullptr : found->second;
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
