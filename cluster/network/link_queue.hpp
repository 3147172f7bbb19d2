#pragma once
/// The messages that wait to be sent to one node, in two lanes (`lane`), each with a limit in
/// bytes. Any thread adds messages; the links' thread opens and closes the queue with the
/// connection and takes batches from it. Urgent messages go first, but bulk ones are never starved.

#include <array>
#include <cstddef>
#include <deque>
#include <functional>
#include <mutex>
#include <string>

#include "cluster/network/links.hpp"

namespace resalehub {

/// Limits in bytes. A batch is written to the connection at once, so an urgent message waits for at
/// most one batch.
struct link_queue_limits {
  std::array<std::size_t, 2> waiting_bytes;  ///< limit on the waiting messages of each lane
  std::size_t batch_bytes = 1 << 20;
  /// No bulk message is added to a batch beyond this size.
  std::size_t bulk_batch_bytes = 128 << 10;
};

class link_queue {
 public:
  /// `wake` is called on the pushing thread when a message arrives in an empty queue.
  link_queue(const link_queue_limits& limits, std::function<void()> wake);

  /// Queues a message. Returns false if there is no connection or the lane is full. Any thread may
  /// call this.
  [[nodiscard]] bool push(lane way, std::string message);

  void open();   ///< Call when the node is connected: messages are accepted from now on.
  void close();  ///< Call when the connection has ended: drops all messages and accepts no more.
  /// Replaces `batch` by the frames of the next messages, and returns the number of these messages.
  /// A message above a batch limit gets a batch of its own.
  std::size_t take_batch(std::string& batch);

 private:
  std::deque<std::string>& messages(lane way) { return messages_[static_cast<std::size_t>(way)]; }
  std::size_t next_frame_bytes(lane way);
  std::string pop_oldest_message(lane way);

  const link_queue_limits limits_;
  const std::function<void()> wake_;
  std::mutex mutex_;  ///< this mutex guards all members below
  bool is_open_ = false;
  std::array<std::deque<std::string>, 2> messages_;
  std::array<std::size_t, 2> waiting_bytes_{};
  /// The last batch had no room for a bulk message, so the next batch takes one.
  bool bulk_was_skipped_ = false;
};

}  // namespace resalehub
