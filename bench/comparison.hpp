#pragma once
/// `--against`: runs a benchmark with two programs, and reports the ratio new/old of each figure.
/// Each program has its own thread and keeps its servers for all rounds, but only one thread runs
/// at a time: they change over in `settings::take_turn`.

#include "bench/harness.hpp"

namespace resalehub::bench {

using measurement = void (*)(const settings&, report&);

/// Throws what either measurement throws.
void compare(measurement measure, const settings& all, const std::filesystem::path& old_binary,
             report& into);

}  // namespace resalehub::bench
