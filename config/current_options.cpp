#include "config/current_options.hpp"

#include <algorithm>

namespace resalehub {

constexpr auto browser_source = "the browser";

bool is_set_by_operator(const any_option& one) {
  return one.source() != "default" && !is_set_in_browser(one) && !is_live_default(one);
}

bool is_live_default(const any_option& one) { return one.source() == live_default_source; }

bool is_set_in_browser(const any_option& one) { return one.source() == browser_source; }

bool options_differ(const options& one, const options& other,
                    std::initializer_list<std::string_view> prefixes) {
  if (&one == &other) return false;
  for (std::size_t i = 0; i < one.all.size(); ++i)
    for (const auto prefix : prefixes)
      if (one.all[i]->name().starts_with(prefix) && one.all[i]->json() != other.all[i]->json())
        return true;
  return false;
}

result<std::unique_ptr<const options>> with_browser_values(const options& base,
                                                           const option_values& values) {
  auto merged = std::make_unique<options>();
  for (std::size_t i = 0; i < base.all.size(); ++i)
    if (is_set_by_operator(*base.all[i]) || is_live_default(*base.all[i]))
      merged->all[i]->copy_from(*base.all[i]);
  for (const auto& [name, text] : values) {
    const auto found = std::ranges::find(merged->all, name, &any_option::name);
    if (found == merged->all.end())
      return problem{code::validation_failed, name + ": there is no such option"};
    if (is_set_by_operator(**found)) continue;
    if (const auto why = (*found)->set(text, browser_source))
      return problem{code::validation_failed, name + ": " + *why};
  }
  return std::unique_ptr<const options>{std::move(merged)};
}

result<done> current_options::install(const option_values& values) {
  TRY(merged, with_browser_values(get(), values));
  current_ = installed_.emplace_back(std::move(merged)).get();
  return done{};
}

}  // namespace resalehub
