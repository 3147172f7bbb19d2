#pragma once
/// Reads the state store on behalf of actors, whose threads must never wait for the disk. Reads may
/// run at the same time and finish in any order. Any thread may call a reader; actors use it
/// through background_reads.hpp.

#include <functional>
#include <memory>
#include <string_view>

#include "storage/state_store.hpp"

namespace resalehub {

class state_reader {
 public:
  using read_function = std::function<void(const state_store&)>;
  virtual ~state_reader() = default;
  /// Returns false if the key certainly does not exist, so that no read is needed.
  virtual bool may_contain(family column_family, std::string_view key) = 0;
  /// Calls `read` later, on a thread that may wait. The caller limits the number of its reads.
  virtual void submit(read_function read) = 0;
};

/// A reader with its own threads. Its destructor waits for the running reads and drops the others.
std::unique_ptr<state_reader> make_state_reader(const state_store& store, int threads);

}  // namespace resalehub
