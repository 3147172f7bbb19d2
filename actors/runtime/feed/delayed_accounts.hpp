#pragma once
/// The accounts whose event logs have not accepted a command of the fan-out (partition_feed.hpp).
/// The fan-out goes on without them, and this class sends them what they have missed, in order.
///
/// It reads the stored feed in passes, from the oldest missing event on. An account that fails
/// again waits for the next pass, so it keeps no other one from catching up. On the partition's
/// actor.

#include <map>

#include "actors/runtime/feed/fan_out_round.hpp"
#include "actors/runtime/host_ports.hpp"
#include "actors/runtime/waiting_delivery.hpp"

namespace resalehub {

class delayed_accounts {
 public:
  /// With so many accounts, the fan-out waits.
  static constexpr std::size_t accounts_max = 65'536;

  delayed_accounts(keys::partition_number partition, const host_ports& ports,
                   const host_limits& limits)
      : partition_(partition), ports_(ports), limits_(limits) {}

  void clear();
  void add(const fan_out_round::log_command& failed);
  /// Returns true if the account is delayed. This class then sends it that event, too.
  bool try_take_over(const user_id& account, std::uint64_t seq);
  /// Call this on every tick.
  void catch_up();

  bool is_full() const { return accounts_.size() >= accounts_max; }
  /// Returns a `seq` up to which no account lacks an event; the highest number without accounts.
  std::uint64_t complete_until() const { return complete_until_; }
  std::optional<waiting_delivery> find_oldest() const;

 private:
  struct backlog {
    std::uint64_t after = 0;  ///< the account lacks events after this `seq`, up to `last`
    std::uint64_t last = 0;
    entity_id first_entity;
    instant since;
    bool is_in_pass = false;
  };

  void start_round(steady_instant deadline);
  void finish_round();

  keys::partition_number partition_;
  const host_ports& ports_;
  const host_limits& limits_;
  std::map<user_id, backlog> accounts_;
  std::uint64_t complete_until_ = UINT64_MAX;
  std::shared_ptr<fan_out_round> round_;
  bool is_pass_running_ = false;
  std::uint32_t fruitless_passes_ = 0;
  steady_instant next_pass_;
};

}  // namespace resalehub
