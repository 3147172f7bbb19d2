#pragma once
/// `resalehub backup`: creates, lists, verifies and restores backups (docs/operate/backup.md).
/// Runs on the main thread, with the options of a node.

#include <optional>

#include "base/ports.hpp"
#include "config/options.hpp"

namespace resalehub {

class stop_signals;

enum class backup_subcommand { create, list, verify, restore, rehearse };

struct backup_options {
  backup_subcommand chosen = backup_subcommand::list;
  std::optional<instant> at;  ///< use the newest backup that is not after this time
  /// `create` deletes all but so many of the backups that were made by hand; 0: it deletes none.
  std::size_t keep = 0;
  bool full = false;       ///< `create` copies all rows
  bool is_long = false;    ///< `list` prints more columns
  bool is_gentle = false;  ///< `rehearse` pauses while the machine is busy
  bool stopped = false;    ///< `create` reads data_dir instead of asking a running node
  std::vector<std::string> other_folders;  ///< of further stopped nodes
};

struct backup_ports {
  clock_port& clock;
  entropy_port& entropy;
  stop_signals& signals;
};

/// Returns the exit code.
int run_backup(const backup_options& wanted, const options& set, const backup_ports& ports);

}  // namespace resalehub
