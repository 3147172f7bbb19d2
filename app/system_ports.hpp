#pragma once
/// The real clock and real random numbers, which implement the interfaces in base/ports.hpp. Only
/// app/ creates them; tests and the simulator have others. Any thread may use them.

#include <sodium.h>

#include <chrono>
#include <cstdint>
#include <iterator>

#include "base/ports.hpp"

namespace resalehub {

class real_clock final : public clock_port {
 public:
  instant now() const override {
    const auto since_epoch = std::chrono::system_clock::now().time_since_epoch();
    return {std::chrono::duration_cast<std::chrono::milliseconds>(since_epoch).count()};
  }
  std::int64_t monotonic_us() const override {
    const auto since_start = std::chrono::steady_clock::now().time_since_epoch();
    return std::chrono::duration_cast<std::chrono::microseconds>(since_start).count();
  }
};

/// Random numbers of the kernel, through libsodium. Each thread fetches 128 at a time, which saves
/// system calls.
class real_entropy final : public entropy_port {
 public:
  std::uint64_t next() override {
    thread_local random_word_buffer fetched;
    if (fetched.used == std::size(fetched.words)) {
      randombytes_buf(fetched.words, sizeof fetched.words);
      fetched.used = 0;
    }
    return fetched.words[fetched.used++];
  }
  void fill_with_random_bytes(void* bytes, std::size_t count) override {
    randombytes_buf(bytes, count);
  }

 private:
  struct random_word_buffer {
    std::uint64_t words[128];
    std::size_t used = 128;
  };
};

}  // namespace resalehub
