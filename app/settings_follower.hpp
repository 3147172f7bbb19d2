#pragma once
/// Keeps a node's copy of the market's settings current. It reads the newest revision when the node
/// starts, when the `market` entity announces one by a push, and when pushes may have been lost. It
/// does not poll, so the entity's partition can sleep. After an announcement, and when the node was
/// cut off, the copy is in doubt until the next read. The follower stands between the node and the
/// receiver of its pushes. One thread calls `tick`; any thread may call the other functions.

#include <atomic>
#include <memory>

#include "actors/market/settings_copy.hpp"
#include "actors/runtime/request.hpp"

namespace resalehub {

class settings_follower final : public push_sink {
 public:
  static constexpr milliseconds tick_interval{100};

  /// `copy` and `next` must outlive the node's actors.
  settings_follower(market::settings_copy& copy, push_sink& next);

  void publish(std::vector<push> batch) override;
  void on_pushes_lost() override;
  void on_link_restored() override;

  /// Starts to read the settings if they may have changed and no read is running. A failed read is
  /// repeated.
  void tick(entity_router& entities, steady_instant now);

 private:
  struct reader;
  std::shared_ptr<reader> reader_;
  push_sink& next_;
};

}  // namespace resalehub
