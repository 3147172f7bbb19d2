#pragma once
/// One HTTP connection of a load generator, with its current request and the part of the response
/// that has arrived. Its functions throw if the server has closed it. One thread.

#include <string>
#include <utility>

#include "bench/load.hpp"

namespace resalehub::bench {

class connection {
 public:
  explicit connection(int socket) : socket_(socket) {}
  connection(connection&& from) noexcept : socket_(std::exchange(from.socket_, -1)) {}
  ~connection();

  int socket() const { return socket_; }
  bool waiting() const { return sent_ns_ != 0; }
  void stop_waiting() { sent_ns_ = 0; }
  std::int64_t sent_ns() const { return sent_ns_; }

  /// Sends the request in `out`.
  void send_now();
  /// Sends it again without resetting its latency.
  void send_again();
  /// Returns true when the response is complete. `answer` is then valid until the next send.
  bool receive(reply& answer);

  std::string out;

 private:
  bool parse(reply& answer);

  int socket_;
  std::int64_t sent_ns_ = 0;
  std::string in_ = std::string(16 * 1024, '\0');
  std::size_t filled_ = 0;
  std::size_t head_size_ = 0;
  std::size_t body_size_ = 0;
};

}  // namespace resalehub::bench
