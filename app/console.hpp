#pragma once
/// Exit codes of the program's commands, and functions that print their output. Runs on the main
/// thread.

#include <string>
#include <string_view>
#include <vector>

namespace resalehub {

inline constexpr int exit_refused = 1;      ///< the command has failed, and may succeed later
inline constexpr int exit_usage_error = 2;  ///< the command line, an option or a file is wrong

inline constexpr std::string_view paused_money_advice =
    "Refunds and payouts are paused. To compare with the providers and resume them, run: "
    "resalehub ctl restore --confirm";

inline constexpr std::string_view copy_advice =
    "This market is a copy: messages, calls of providers, deadlines and backups are paused. Never "
    "confirm a rehearsal, because that stops the original: just delete it. If it replaces the "
    "original, run: resalehub ctl restore --confirm";

/// Prints "resalehub: SENTENCE" to standard error. Returns `exit_code`, for use in a return
/// statement.
int print_error(const std::string& sentence, int exit_code = exit_usage_error);

/// Prints the text to standard output without delay, and a newline if the text does not end with
/// one. Returns 0, for use as the exit code.
int print(const std::string& text);

/// Returns TMPDIR, or else /var/tmp, because /tmp often lies in memory.
std::string default_scratch_folder();

using text_row = std::vector<std::string>;
/// Returns a text table with aligned columns. Numbers are aligned to the right.
std::string format_table(const text_row& head, const std::vector<text_row>& rows);

}  // namespace resalehub
