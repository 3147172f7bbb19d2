#pragma once
/// Limits how many connections a listener has, in total and per client address. The acceptor takes
/// a slot for each connection; the connection's session holds it and gives it back when it ends.
/// Slots are taken on the accepting loop's thread and may be given back from any thread.

#include <cstddef>
#include <memory>
#include <optional>
#include <string>
#include <unordered_map>
#include <utility>

#include "gateway/server/loop.hpp"

namespace resalehub {

class connection_limiter;

/// One counted connection, from connection_limiter::try_acquire() until the slot is destroyed.
class connection_slot {
 public:
  connection_slot(std::shared_ptr<connection_limiter> limiter, std::string address)
      : limiter_(std::move(limiter)), address_(std::move(address)) {}
  connection_slot(connection_slot&&) = default;
  connection_slot& operator=(connection_slot&&) = delete;
  ~connection_slot();

 private:
  std::shared_ptr<connection_limiter> limiter_;
  std::string address_;
};

class connection_limiter : public std::enable_shared_from_this<connection_limiter> {
 public:
  connection_limiter(loop_executor accepting_loop, std::size_t connections_max,
                     std::size_t per_address_max)
      : accepting_loop_(accepting_loop),
        connections_max_(connections_max),
        per_address_max_(per_address_max) {}

  /// Returns nullopt when one of the limits is reached; for a trusted proxy only the total counts.
  /// Call it on the accepting loop's thread only.
  std::optional<connection_slot> try_acquire(const std::string& address, bool is_proxy = false);

 private:
  friend class connection_slot;
  void release(std::string address);
  void decrement_counts(const std::string& address);

  loop_executor accepting_loop_;
  std::size_t connections_max_;
  std::size_t per_address_max_;
  std::size_t total_ = 0;
  std::unordered_map<std::string, std::size_t> by_address_;
};

}  // namespace resalehub
