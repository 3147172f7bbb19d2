#pragma once
/// Tells the operator what to do about damaged data. The functions block; any thread.

#include "base/ports.hpp"
#include "config/options.hpp"

namespace resalehub {

/// Returns the next step for this node. Where that is a restore, it names the newest backup.
std::string describe_cure_of_damage(const options& set, const clock_port& clock);

/// Makes a store that meets damage mark the data directory and print the cure, before the process
/// ends. Call it before a store is open. The arguments must live until the end.
void mark_damage_on_storage_failure(const options& set, const clock_port& clock);

}  // namespace resalehub
