#pragma once
/// `resalehub ctl restore`: shows and confirms a restore, and settles what it has found
/// (docs/operate/backup.md). Called on the main thread.

#include "app/admin_client.hpp"
#include "app/ctl_command.hpp"

namespace resalehub {

/// Prints the result or an error, and returns the exit code.
int run_ctl_restore(const ctl_options& options, admin_client& cluster, stop_signals& signals);

}  // namespace resalehub
