#pragma once
/// Records the operations of concurrent clients on registers, with their results, in the order in
/// which they began and ended. linearizability.hpp checks such a history. A register holds a value
/// and a version; both are 0 before the first write, and each write adds 1 to the version. One
/// thread.

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "tests/simulation/virtual_time.hpp"

namespace resalehub::simulation {

enum class operation_kind : std::uint8_t { read, write, compare_and_set };
enum class operation_outcome : std::uint8_t {
  unknown,  ///< no response: it may take effect once, at any time after it began, or never
  ok,
  mismatch,  ///< a compare_and_set found another version and changed nothing
  failed,    ///< it certainly took no effect
};

struct register_operation {
  operation_kind kind = operation_kind::read;
  std::uint64_t value = 0;     ///< to write
  std::uint64_t expected = 0;  ///< compare_and_set: the version that the register must have
};
/// The response to a successful operation. A read returns the value and its version, a write the
/// version that it made, or 0 if the response does not contain it.
struct register_result {
  std::uint64_t value = 0;
  std::uint64_t version = 0;
};

struct operation {
  std::uint32_t client = 0;
  register_operation request;
  operation_outcome outcome = operation_outcome::unknown;
  register_result response = {};
  virtual_ns began_at = 0, ended_at = 0;
  /// Positions among all beginnings and ends of the history. An operation with an unknown outcome
  /// has no end: 0.
  std::uint64_t begin_position = 0, end_position = 0;
};

class history {
 public:
  /// Identifies an operation that has begun.
  struct call {
    std::string key;
    std::size_t index = 0;
  };

  call begin_operation(std::string key, std::uint32_t client, register_operation request,
                       virtual_ns at);
  /// Each call ends at most once, with one of these.
  void ok(const call& which, register_result response, virtual_ns at);
  void mismatch(const call& which, virtual_ns at);
  void failed(const call& which, virtual_ns at);
  /// The client stopped waiting. It may go on with other operations under a new client number.
  void unknown(const call& which, virtual_ns at);

  const std::map<std::string, std::vector<operation>>& by_key() const { return by_key_; }

 private:
  operation& find_open(const call& which);
  void end_operation(operation& one, operation_outcome outcome, virtual_ns at);

  std::map<std::string, std::vector<operation>> by_key_;
  std::uint64_t position_ = 0;
};

std::string to_text(const operation& one);

}  // namespace resalehub::simulation
