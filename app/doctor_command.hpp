#pragma once
/// `resalehub doctor`: checks whether this machine suits a node with the given options, and prints
/// what to do about each problem. It changes no data, so it may run beside the node.

#include "app/command_line.hpp"
#include "base/ports.hpp"
#include "config/options.hpp"

namespace resalehub {

/// Returns the exit code: 1 if there is an error, 0 if there are at most warnings.
int run_doctor(const command_line& line, const options& set, clock_port& clock,
               entropy_port& entropy);

}  // namespace resalehub
