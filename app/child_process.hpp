#pragma once
/// Starts a node as a child process, for `resalehub up` and `resalehub migrate`. The child gets
/// `end_signal` when its parent ends. The calling thread must outlive the child.

#include <sys/types.h>

#include <string>
#include <vector>

#include <csignal>
#include "base/result.hpp"

namespace resalehub {

/// Appends the output of the process to the file `log_path`.
result<pid_t> start_process(const std::vector<std::string>& command, const std::string& log_path,
                            char** environment, int end_signal = SIGTERM);

/// Describes a status of waitpid(), such as "ended with status 2".
std::string exit_description(int status);

/// Returns the program's path and its arguments, as this process was started.
std::vector<std::string> own_command();
/// Replaces this process by a new run of `own_command`. Returns only if that fails.
void restart_process();

}  // namespace resalehub
