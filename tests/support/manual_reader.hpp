#pragma once
/// A state_reader without threads: a read runs when the test calls `run_one`. Reads overtake each
/// other, and the Bloom filter errs often, both as the random numbers of the test decide. One
/// thread.

#include <cstdint>
#include <deque>
#include <functional>
#include <utility>

#include "storage/state_reader.hpp"

namespace resalehub::testing {

class manual_reader final : public state_reader {
 public:
  manual_reader(const state_store& store, std::function<std::uint64_t()> random)
      : store_(store), random_(std::move(random)) {}

  /// The store's own false positives depend on its cache and would not repeat, so they are
  /// replaced.
  bool may_contain(family column_family, std::string_view key) override {
    if (random_() % 8 == 0) return true;
    return store_.may_contain(column_family, key) && store_.get(column_family, key).has_value();
  }
  void submit(read_function read) override { queue_.push_back(std::move(read)); }

  bool idle() const { return queue_.empty(); }
  /// Runs one of the four oldest reads. Returns false if there is none.
  bool run_one() {
    if (idle()) return false;
    const auto chosen = queue_.begin() + static_cast<std::ptrdiff_t>(random_() % 4 % queue_.size());
    const auto read = std::move(*chosen);
    queue_.erase(chosen);
    read(store_);
    return true;
  }

 private:
  const state_store& store_;
  std::function<std::uint64_t()> random_;
  std::deque<read_function> queue_;
};

}  // namespace resalehub::testing
