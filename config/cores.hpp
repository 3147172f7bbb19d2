#pragma once
/// Counts the processor cores that the process may use, and derives the numbers of a node's threads
/// from them. Only `detect_cores` looks at the machine, so tests and the simulator get the same
/// numbers everywhere. The main thread calls these functions at the start.

#include <functional>
#include <optional>
#include <string>

namespace resalehub {

struct options;

struct thread_counts {
  int cores;
  int workers;         ///< cluster.workers
  int loops;           ///< http.threads
  int search_threads;  ///< search.threads
  int shards;          ///< of each: threads of the links, forwarding actors, and appliers
};

/// Returns the content of the file at an absolute path, or an empty text if it cannot be read.
using text_file_reader = std::function<std::string(const std::string& path)>;

/// Returns the lowest processor quota of the process's control group and its ancestors, in cores
/// and rounded up; nothing if none has a quota. It knows versions 1 and 2 of control groups.
std::optional<int> find_core_quota(const text_file_reader& read);

/// If node.cores is 0, sets it from the processor affinity and the quota of this process.
void detect_cores(options& set);

/// Returns each number that the options set, and derives the others from node.cores and node.role.
/// Before `detect_cores`, the machine counts as one core.
thread_counts thread_counts_of(const options& set);

}  // namespace resalehub
