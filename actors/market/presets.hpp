#pragma once
/// A new market's defaults: the trees of categories, the delivery tables and the synonyms in
/// config/presets/, which are built in, and the default settings. Any thread.

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "actors/market/settings.hpp"
#include "base/result.hpp"

namespace resalehub::market {

struct preset {
  std::string id;
  std::vector<category> categories;
  delivery_table delivery = {};
};
RESALEHUB_DESCRIBE(preset, id, categories, delivery)

/// The first one is the default.
const std::vector<preset>& presets();

/// Reads the categories of a file such as those in config/presets/. The detail of an error is a
/// sentence for the operator.
result<std::vector<category>> read_category_file(std::string_view json);

using synonyms_by_language = std::map<std::string, std::vector<synonym_group>>;
const synonyms_by_language& built_in_synonyms();

/// Returns the synonyms of the language: the owner's, else the built-in ones, else none.
const std::vector<synonym_group>& synonyms_of(const market_language& language);

/// Returns true if the market names a country of the EU. If it is open to all countries, its main
/// currency decides.
bool trades_in_eu(const market_settings& document);

/// Returns the settings of a market whose options all have their defaults, but without fees.
market_settings default_settings();

}  // namespace resalehub::market
