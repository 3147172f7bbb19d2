#include "config/load.hpp"

#include <toml++/toml.h>
#include <algorithm>
#include <fstream>

namespace resalehub {
namespace {

using load_error = std::optional<std::string>;

constexpr std::string_view environment_prefix = "RESALEHUB_";
constexpr std::string_view environment_config = "RESALEHUB_CONFIG";
constexpr std::string_view secret_file_prefix = "file:";
constexpr std::string_view stages_table = "stages";

any_option* find_option(const options& all, std::string_view name) {
  const auto found = std::find_if(all.all.begin(), all.all.end(),
                                  [&](const auto* one) { return one->name() == name; });
  return found == all.all.end() ? nullptr : *found;
}

load_error set_option_from(any_option& which, std::string_view text, std::string source) {
  auto why = which.set(text, source);
  if (why) why = std::string{which.name()} + " (" + source + "): " + *why;
  return why;
}

std::string visible_secret_advice(const any_option& secret) {
  return std::string{secret.name()} +
         " (flag): other users can read a command line; write file:PATH, or set " +
         secret.environment_name();
}

// -- the file -----------------------------------------------------------------------------------

load_error toml_value_to_text(const toml::node& value, std::string& text) {
  if (const auto* number = value.as_integer()) text = std::to_string(number->get());
  else if (const auto* yes = value.as_boolean()) text = yes->get() ? "true" : "false";
  else if (const auto* word = value.as_string()) text = word->get();
  else return "the value must be a number, a string, true, false or a list of strings";
  return std::nullopt;
}

load_error toml_list_to_text(const toml::array& list, std::string& text) {
  for (const auto& one : list) {
    const auto* word = one.as_string();
    if (word == nullptr || word->get().find(',') != std::string::npos)
      return "a list may only contain strings without commas";
    text.append(text.empty() ? "" : ",").append(word->get());
  }
  return std::nullopt;
}

load_error load_toml_table(const options& all, const toml::table& table, const std::string& prefix,
                           const std::string& source) {
  for (const auto& [key, value] : table) {
    const auto name = prefix + std::string{key.str()};
    if (name == stages_table && value.is_table()) continue;
    if (const auto* inner = value.as_table()) {
      if (auto why = load_toml_table(all, *inner, name + ".", source)) return why;
      continue;
    }
    const auto line = source + ", line " + std::to_string(key.source().begin.line);
    auto* which = find_option(all, name);
    if (which == nullptr) return name + " (" + line + "): there is no such option";
    std::string text;
    auto why = value.is_array() ? toml_list_to_text(*value.as_array(), text)
                                : toml_value_to_text(value, text);
    if (why) return name + " (" + line + "): " + *why;
    if ((why = set_option_from(*which, text, line))) return why;
  }
  return std::nullopt;
}

/// Sets the options in the table of `stage`. The other stages' tables are only checked, so that a
/// mistake in production's table shows in staging.
load_error load_stage_tables(const options& all, const toml::table& stages, std::string_view stage,
                             const std::string& source) {
  for (const auto& [name, value] : stages) {
    options unused;
    if (auto why = set_option_from(unused.stage, name.str(), source)) return why;
    const auto* table = value.as_table();
    if (table == nullptr || table->contains("stage"))
      return source + ": a stage must be a table of options other than `stage`";
    if (auto why = load_toml_table(name.str() == stage ? all : unused, *table, "", source))
      return why;
  }
  return std::nullopt;
}

load_error load_file(const options& all, const std::string& file,
                     const std::optional<std::string>& stage_override) {
  try {
    const auto table = toml::parse_file(file);
    if (auto why = load_toml_table(all, table, "", "file " + file)) return why;
    const auto* stages = table[stages_table].as_table();
    if (stages == nullptr) return std::nullopt;
    return load_stage_tables(all, *stages, stage_override.value_or(*all.stage), "file " + file);
  } catch (const toml::parse_error& error) {
    const auto line = error.source().begin.line;
    return "file " + file + (line > 0 ? ", line " + std::to_string(line) : "") + ": " +
           std::string{error.description()};
  }
}

// -- the environment ------------------------------------------------------------------------------

load_error load_environment(const options& all, const char* const* environment) {
  for (; environment != nullptr && *environment != nullptr; ++environment) {
    const std::string_view entry = *environment;
    const auto name = entry.substr(0, entry.find('='));
    if (!name.starts_with(environment_prefix) || name == environment_config) continue;
    const auto found = std::find_if(all.all.begin(), all.all.end(), [&](const auto* one) {
      return one->environment_name() == name;
    });
    if (found == all.all.end())
      return std::string{name} + " (environment): there is no such option";
    const auto text = entry.substr(std::min(name.size() + 1, entry.size()));
    if (auto why = set_option_from(**found, text, "environment " + std::string{name})) return why;
  }
  return std::nullopt;
}

std::string config_file_of(const flags& from, const char* const* environment) {
  if (!from.config_file.empty()) return from.config_file;
  for (; environment != nullptr && *environment != nullptr; ++environment) {
    const std::string_view entry = *environment;
    if (entry.substr(0, entry.find('=')) == environment_config)
      return std::string{entry.substr(std::min(environment_config.size() + 1, entry.size()))};
  }
  return {};
}

load_error load_environment_and_flags(const options& all, const flags& from,
                                      const char* const* environment) {
  if (auto why = load_environment(all, environment)) return why;
  for (const auto& [name, text] : from.given) {
    auto* which = find_option(all, name);
    if (which == nullptr) return name + " (flag): there is no such option";
    const bool is_visible = which->is_secret() && !text.starts_with(secret_file_prefix);
    if (is_visible && which != &all.admin_token) return visible_secret_advice(*which);
    const auto source = is_visible ? std::string{visible_token_source} : "flag --" + name;
    if (auto why = set_option_from(*which, text, source)) return why;
  }
  return std::nullopt;
}

}  // namespace

load_error read_secret_file(std::string& value) {
  if (!value.starts_with(secret_file_prefix)) return std::nullopt;
  const auto path = value.substr(secret_file_prefix.size());
  value.clear();
  std::getline(std::ifstream{path}, value);
  if (value.ends_with('\r')) value.pop_back();
  if (value.empty()) return "the file " + path + " is empty or cannot be read";
  return std::nullopt;
}

load_error load_all_options(options& all, const flags& from, const char* const* environment) {
  if (const auto file = config_file_of(from, environment); !file.empty()) {
    options overrides;  // they may choose the stage, which selects a part of the file
    if (auto why = load_environment_and_flags(overrides, from, environment)) return why;
    std::optional<std::string> stage;
    if (overrides.stage.source() != "default") stage = *overrides.stage;
    if (auto why = load_file(all, file, stage)) return why;
  }
  if (auto why = load_environment_and_flags(all, from, environment)) return why;
  if (all.admin_token.source() == visible_token_source && *all.stage != "development")
    return visible_secret_advice(all.admin_token);
  for (auto* one : all.all) {
    if (!one->is_secret()) continue;
    auto value = one->text();
    if (auto why = read_secret_file(value)) return std::string{one->name()} + ": " + *why;
    if (auto why = set_option_from(*one, value, one->source())) return why;
  }
  return std::nullopt;
}

std::vector<std::string> find_outdated_options(const options& all) {
  std::vector<std::string> warnings;
  if (all.admin_token.source() == visible_token_source)
    warnings.push_back(visible_secret_advice(all.admin_token));
  return warnings;
}

}  // namespace resalehub
