#pragma once
/// A load generator that offers requests at a fixed rate, whatever the responses are. Unlike the
/// connections of load.hpp, a crowd does not slow down with the server. It repeats nothing, and
/// runs in the calling thread.

#include "bench/load.hpp"

namespace resalehub::bench {

struct crowd_plan {
  double per_s = 0;
  double seconds = 0;
  /// Of all endpoints together. A request that finds none of them free is not sent.
  std::size_t connections = 18'000;
};

/// `ask` appends the request with this number, and `take` gets its response.
struct crowd_script {
  std::function<void(std::uint64_t number, std::string& out)> ask;
  std::function<void(std::uint64_t number, const reply& answer)> take;
};

/// Returns the number of requests that were not sent, for lack of connections or processor time.
/// Waits for all responses, and throws if none arrives for 30 s.
std::uint64_t run_crowd(const std::vector<endpoint>& to, const crowd_plan& plan,
                        const crowd_script& what);

}  // namespace resalehub::bench
