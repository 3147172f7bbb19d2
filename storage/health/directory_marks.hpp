#pragma once
/// Small text files with which a node tells its next start what is wrong with its data directory.
/// Each holds a sentence for the operator, who can read and delete it. Any thread; the functions
/// wait for the disk.

#include <optional>
#include <string>

namespace resalehub {

/// No node may start from the directory.
inline constexpr const char* barred_mark = "barred";
/// A store is damaged. The next start tries to replace the node by an empty one.
inline constexpr const char* damaged_mark = "damaged";

/// Keeps the first sentence. A failure is logged.
void write_mark(const std::string& directory, const char* mark, const std::string& sentence);
std::optional<std::string> read_mark(const std::string& directory, const char* mark);

}  // namespace resalehub
