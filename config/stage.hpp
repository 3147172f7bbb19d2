#pragma once
/// Finds settings that are fine for development but unsafe for real customers. `serve` refuses them
/// in the stage production and logs them in staging; `doctor` reports them.

#include <string>
#include <vector>

#include "config/options.hpp"

namespace resalehub {

/// Returns one sentence for each unsafe setting that `allow_unsafe` does not name. It starts with
/// the name that would allow the setting. Returns none in the stage development.
std::vector<std::string> find_unsafe_settings(const options& set);

/// Returns, in the same form, further unsafe settings. A market that is older than data format 7
/// starts with them, also in production.
std::vector<std::string> find_unfinished_settings(const options& set);

/// Returns the names of the options that lead to another machine without TLS, in any stage.
std::vector<std::string> find_plain_urls(const options& set);

/// Returns, in the form of `find_unsafe_settings`, settings with which every market starts.
std::vector<std::string> find_discouraged_settings(const options& set);

}  // namespace resalehub
