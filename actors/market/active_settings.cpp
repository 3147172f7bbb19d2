#include "actors/market/active_settings.hpp"

#include <algorithm>

#include "actors/entity/entity.hpp"
#include "actors/market/presets.hpp"
#include "base/text.hpp"

namespace resalehub::market {

const category_field* resolved_category::find_field(std::string_view id) const {
  for (const auto* field : fields)
    if (field->id.value == id) return field;
  return nullptr;
}

active_settings::active_settings(market_settings document, std::uint64_t revision,
                                 bool has_payments, charge_limits limits, safeguard_policy policy)
    : document_(std::move(document)),
      revision_(revision),
      has_payments_(has_payments),
      limits_(std::move(limits)),
      palette_(derive_palette(document_.colour.value,
                              document_.accent_colour.value_or(default_accent_colour).value)),
      policy_(policy) {
  add_categories(document_.categories, {});
}

void active_settings::add_categories(const std::vector<category>& siblings,
                                     const resolved_category& parent) {
  for (const auto& one : siblings) {
    auto& resolved = categories_.emplace(one.id.value, parent).first->second;
    resolved.own = &one;
    for (const auto& field : one.fields) {
      if (const auto* inherited = parent.find_field(field.id.value))
        std::ranges::replace(resolved.fields, inherited, &field);
      else resolved.fields.push_back(&field);
    }
    resolved.way_to_sell =
        has_payments_ ? one.way_to_sell.value_or(parent.way_to_sell) : way_to_sell::contact;
    resolved.is_retired = parent.is_retired || one.retired;
    if (one.weight_g) resolved.weight_g = one.weight_g->value;
    add_categories(one.children, resolved);
  }
}

const resolved_category* active_settings::find_category(std::string_view id) const {
  const auto found = categories_.find(id);
  return found != categories_.end() ? &found->second : nullptr;
}

way_to_sell active_settings::way_to_sell_in(std::string_view category) const {
  while (true) {
    if (const auto* found = find_category(category)) return found->way_to_sell;
    const auto dot = category.rfind('.');
    if (dot == std::string_view::npos)
      return has_payments_ ? way_to_sell::buy : way_to_sell::contact;
    category = category.substr(0, dot);
  }
}

bool active_settings::has_checkout() const {
  return std::ranges::any_of(categories_, [](const auto& one) {
    return !one.second.is_retired && one.second.way_to_sell == way_to_sell::buy;
  });
}

const delivery_table& active_settings::delivery() const {
  return document_.delivery ? *document_.delivery : presets().front().delivery;
}

bool active_settings::allows_country(std::string_view code) const {
  const auto& allowed = document_.countries;
  return allowed.empty() || std::ranges::any_of(allowed, [&](const auto& one) {
           return lowercased(one.value) == lowercased(code);
         });
}

bool active_settings::allows_currency(const currency& unit) const {
  const auto is_in = [&](const std::vector<currency>& allowed) {
    return allowed.empty() || std::ranges::count(allowed, unit) > 0;
  };
  return is_in(document_.currencies) && is_in(limits_.currencies) &&
         (!limits_.is_main_currency_only || unit == document_.currency);
}

std::vector<currency> active_settings::currencies() const {
  if (limits_.is_main_currency_only) return {document_.currency};
  if (limits_.currencies.empty()) return document_.currencies;
  auto allowed = limits_.currencies;
  std::erase_if(allowed, [&](const currency& unit) { return !allows_currency(unit); });
  return allowed;
}

const market_language* active_settings::find_language(std::string_view tag) const {
  const auto wanted = lowercased(tag);
  const auto base_of = [](std::string_view whole) {
    return whole.substr(0, whole.find_first_of("-_"));
  };
  const market_language* best = nullptr;
  for (const auto& language : document_.languages) {
    const auto own = lowercased(language.code.value);
    if (own == wanted) return &language;
    if (own == base_of(wanted) || (best == nullptr && base_of(own) == base_of(wanted)))
      best = &language;
  }
  return best;
}

std::string_view active_settings::translate(const translated_line& texts,
                                            std::string_view tag) const {
  const auto& first = document_.languages.front();
  const auto* wanted = find_language(tag);
  for (const auto& code :
       {(wanted ? *wanted : first).code.value, first.code.value, std::string{"en"}})
    if (const auto found = texts.find(code); found != texts.end()) return found->second.value;
  return texts.empty() ? std::string_view{} : texts.begin()->second.value;
}

const safeguard_settings& safeguards_in(const context& ctx) {
  static const auto defaults = safeguards_in_force({}, {}, currency::euro());
  return ctx.settings ? ctx.settings->safeguards() : defaults;
}

}  // namespace resalehub::market
