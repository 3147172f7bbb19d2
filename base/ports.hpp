#pragma once
/// Interfaces to the clock and the random number generator. All code receives these interfaces as
/// parameters instead of calling the system, so that a simulation can replay a run exactly. The
/// implementations for production are in app/system_ports.hpp. Any thread may call them.

#include <cstdint>

#include "base/id.hpp"
#include "base/time.hpp"

namespace resalehub {

class clock_port {
 public:
  virtual ~clock_port() = default;
  /// Returns the time of the wall clock in UTC, which may jump forwards or backwards.
  virtual instant now() const = 0;
  /// Returns microseconds since an arbitrary start; the value never decreases.
  virtual std::int64_t monotonic_us() const = 0;
  steady_instant steady_now() const { return {monotonic_us() / 1000}; }
};

class entropy_port {
 public:
  virtual ~entropy_port() = default;
  virtual std::uint64_t next() = 0;  ///< returns 64 random bits
  /// Fills the buffer with random bytes that are fit for secret keys.
  virtual void fill_with_random_bytes(void* bytes, std::size_t count) = 0;
  request_id random_request_id();
  ulid random_ulid(instant at);
};

}  // namespace resalehub
