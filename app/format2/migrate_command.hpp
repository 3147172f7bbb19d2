#pragma once
/// `resalehub migrate`: turns data directories of format 2 into one of today's format
/// (docs/operate/format2.md). It writes their market as a market file, and imports that into a
/// private node. This folder has all knowledge of format 2. Runs on the main thread.

#include <optional>
#include <string>
#include <vector>

#include "app/backup/backup_command.hpp"

namespace resalehub::format2 {

/// Fills data_dir from the folders `from`, which stay as they are. Returns the exit code.
int run_migrate(const std::vector<std::string>& from, const options& set,
                const backup_ports& ports);

/// Returns a sentence that names the command if one of the data directories has format 2.
std::optional<std::string> advise_migration(const std::vector<std::string>& paths);

}  // namespace resalehub::format2
