#pragma once
/// Reads a seller's workbook in a child process of this program, with limits on memory and time,
/// because a small file can make the library take any amount of both. The child gets the file on
/// its standard input, and has neither the node's options nor its open files.

#include <string>
#include <string_view>

#include "base/ports.hpp"
#include "base/result.hpp"

namespace resalehub {

/// The first argument of the child. The help does not list it.
inline constexpr std::string_view read_workbook_subcommand = "read-workbook";

/// Returns what `listing_files::pack_workbook` returns, or limit_exceeded with the limit that the
/// file has reached. Blocks until the child has ended. Any thread.
result<std::string> pack_workbook_in_child(std::string_view file, const clock_port& clock);

/// The main function of the child. `parent` is the id of the node's process.
[[noreturn]] void run_read_workbook(std::string_view parent);

}  // namespace resalehub
