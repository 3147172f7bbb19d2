#pragma once
/// Sets the options from a TOML file, then from environment variables, then from flags; the last
/// one wins. Called by main at start, on one thread.

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "config/options.hpp"

namespace resalehub {

/// The file of the Debian package and of `resalehub setup`.
inline constexpr auto installed_config_file = "/etc/resalehub/node.toml";
/// The source of an admin.token that a flag contains. Only the stage development accepts that.
inline constexpr std::string_view visible_token_source = "flag --admin.token, as text";

/// The options that were given on the command line; see app/command_line.hpp.
struct flags {
  std::string config_file;                                 ///< path given with --config
  std::vector<std::pair<std::string, std::string>> given;  ///< option names and values, in order
};

/// Replaces a value "file:PATH" with the first line of that file, and leaves other values as they
/// are. Returns the reason if the file is empty or cannot be read.
[[nodiscard]] std::optional<std::string> read_secret_file(std::string& value);

/// Sets the options from the configuration file, the environment ("NAME=value" strings, ending with
/// a null pointer) and the flags. Returns a sentence for the operator if a value is not valid; it
/// names the option and where it was set.
[[nodiscard]] std::optional<std::string> load_all_options(options& all, const flags& from,
                                                          const char* const* environment);

/// Returns a warning if a flag contains the admin token itself. It says what to write instead.
std::vector<std::string> find_outdated_options(const options& all);

}  // namespace resalehub
