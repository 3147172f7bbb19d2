#include "actors/market/figure_names.hpp"

#include <algorithm>

namespace resalehub {

std::string figure_name::key() const {
  return std::string(1, static_cast<char>(what)).append(currency).append(category);
}

figure_name figure_name::of_key(std::string_view key) {
  constexpr std::size_t currency_letters = 3;
  return {.what = static_cast<figure>(key.front()),
          .currency = key.substr(1, currency_letters),
          .category = key.substr(std::min(key.size(), 1 + currency_letters))};
}

void add_figure(figure_list& figures, instant at, const figure_name& name, std::int64_t amount) {
  if (amount == 0) return;
  figures.push_back({day_number_of(at), name.key(), amount});
  for (const auto& later : later_figures)
    if (later.what == name.what) figures.back().since_format = later.since_format;
}

}  // namespace resalehub
