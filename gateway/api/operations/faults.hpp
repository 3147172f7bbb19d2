#pragma once
/// The JSON of the routes that inject faults into a running sandbox. `resalehub ctl fault` uses the
/// same types.

#include <optional>

#include "base/bounded.hpp"
#include "base/described.hpp"

namespace resalehub {

struct fault_body {
  text<1, 100> message;  ///< the receiver's kind and the command, such as "balance.book"
  std::optional<bounded_integer<1, 60'000>> delay_ms = {};
  std::optional<bounded_integer<1, 1'000'000>> times = {};
  std::optional<bounded_integer<1, 600'000>> duration_ms = {};
};
RESALEHUB_DESCRIBE(fault_body, message, delay_ms, times, duration_ms)

struct fault_status {
  bool is_enabled = false;
  std::optional<std::string> message = {};  ///< of the latest fault
  std::int64_t hits = 0;
  std::int64_t left_ms = 0;
};
RESALEHUB_DESCRIBE(fault_status, is_enabled, message, hits, left_ms)

struct actor_recovery {
  std::uint64_t version_before = 0;
  std::uint64_t version = 0;
  std::int64_t recovery_us = 0;
};
RESALEHUB_DESCRIBE(actor_recovery, version_before, version, recovery_us)

}  // namespace resalehub
