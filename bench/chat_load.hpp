#pragma once
/// The command that most benchmarks measure: POST /v1/rooms/{id}/messages with a body of 256 bytes.
/// It is a typical small write: it concerns one entity, needs no data of others, and is idempotent
/// by its own id.

#include <cstdint>
#include <string>
#include <vector>

#include "bench/test_data.hpp"

namespace resalehub::bench {

constexpr std::size_t message_bytes = 256;

/// A number as text that no other call returns. It always has 20 digits.
std::string message_number();

/// Sends messages to random rooms. The requests are prepared except for the message id.
class chat_load {
 public:
  explicit chat_load(const std::vector<owned>& rooms);

  script requests();

 private:
  std::vector<std::string> request_heads_;
  std::uint64_t random_ = 1;
};

/// A request with a new message.
request message_to(const owned& room);

/// The chat rooms of 64 buyers about each listing. The seller has written in every room: before
/// that, a buyer's text is also checked for copies, which takes two further requests.
struct chat_market {
  explicit chat_market(const endpoint& to, std::size_t listings = 16);

  std::vector<person> people;
  std::vector<owned> rooms;
};

}  // namespace resalehub::bench
