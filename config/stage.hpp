#pragma once
/// Finds settings that are fine for development but unsafe for real customers. `serve` refuses them
/// with live payments and in the stage production, and logs them in staging; `doctor` reports them.

#include <string>
#include <vector>

#include "config/options.hpp"

namespace resalehub {

/// Returns true if `allow_unsafe` has this name, or in the stage development without live payments.
bool is_allowed_unsafe(const options& set, std::string_view name);

/// Returns one sentence for each unsafe setting that is not allowed. It starts with the name that
/// would allow the setting.
std::vector<std::string> find_unsafe_settings(const options& set);

/// Returns, in the same form, what a market lacks to begin with live payments.
std::vector<std::string> find_go_live_obstacles(const options& set);

/// Returns, in the same form, further unsafe settings. A market that is older than data format 7
/// starts with them, also in production.
std::vector<std::string> find_unfinished_settings(const options& set);

/// Returns the names of the options that lead to another machine without TLS, in any stage.
std::vector<std::string> find_plain_urls(const options& set);

/// Returns, in the form of `find_unsafe_settings`, settings with which every market starts.
std::vector<std::string> find_discouraged_settings(const options& set);

}  // namespace resalehub
