#pragma once
/// The reads of the state store that one part of an actor has started. Each read runs on a thread
/// of the state_reader, and its result returns to the actor as a message. Only that actor calls
/// this class. Invariant: after `cancel_all` or the destructor, no earlier read delivers its
/// result.

#include <functional>
#include <memory>
#include <utility>

#include "storage/state_reader.hpp"

namespace resalehub {

/// The message with the result of a read. The actor that receives it calls `deliver`.
struct finished_read {
  std::function<void()> deliver;
};

struct read_ports {
  state_reader* reader;
  std::function<void(finished_read)> send_to_actor;  ///< called on the reader's threads
};

class background_reads {
 public:
  explicit background_reads(read_ports ports)
      : ports_(std::make_shared<read_ports>(std::move(ports))) {}

  bool may_contain(family column_family, std::string_view key) const {
    return ports_->reader->may_contain(column_family, key);
  }

  /// Calls `read(store)` on another thread, and afterwards `then(result)` on the actor. `read` must
  /// not refer to the actor's data. It may still run when it is cancelled, so it must tolerate a
  /// partition whose rows are being deleted or replaced.
  template <class Read, class Then>
  void start(Read read, Then then) {
    ports_->reader->submit([ports = ports_, wanted = std::weak_ptr<int>(wanted_),
                            read = std::move(read),
                            then = std::move(then)](const state_store& store) {
      if (wanted.expired()) return;
      ports->send_to_actor({[wanted, then, found = read(store)]() mutable {
        if (!wanted.expired()) then(std::move(found));
      }});
    });
  }

  /// Returns a function that any thread may call with one argument. Like the result of a read, the
  /// argument reaches `then` on the actor, unless it is cancelled.
  template <class Then>
  auto on_actor(Then then) const {
    return [ports = ports_, wanted = std::weak_ptr<int>(wanted_), then](const auto& value) {
      ports->send_to_actor({[wanted, then, value] {
        if (!wanted.expired()) then(value);
      }});
    };
  }

  void cancel_all() { wanted_ = std::make_shared<int>(); }

 private:
  std::shared_ptr<const read_ports> ports_;
  /// A read is cancelled when the object that this pointed to at its start has been destroyed.
  std::shared_ptr<int> wanted_ = std::make_shared<int>();
};

}  // namespace resalehub
