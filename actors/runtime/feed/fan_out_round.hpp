#pragma once
/// One round of the fan-out (partition_feed.hpp): it takes some events of a feed, and sends one
/// command to the event log of each account that they concern. Only the partition's actor calls it.
/// Rows and responses arrive on other threads, and change only what the actor does not use then.

#include <atomic>
#include <deque>
#include <memory>
#include <span>

#include "actors/ports/event_rows.hpp"
#include "actors/runtime/feed/event_scan.hpp"

namespace resalehub {

/// Has one row. The leader answers a scan from memory, because the stored row may be outdated.
inline constexpr std::string_view fanned_out_index = "feed_fanned_out";
inline constexpr std::size_t round_events_max = 4096;

class fan_out_round final : public scan_sink,
                            public response_sink,
                            public std::enable_shared_from_this<fan_out_round> {
 public:
  struct log_command {
    user_id account;
    entity_id first_entity;  ///< like the next two, of its first event
    instant first_at;
    std::uint64_t first_seq = 0;
    std::uint64_t last_seq = 0;
    std::atomic<bool> is_accepted = false;
  };
  using event_filter = std::function<bool(const user_id& account, std::uint64_t seq)>;

  /// The round may take the events after the `seq` `after`, up to `last`.
  fan_out_round(entity_router& entities, keys::partition_number partition, std::uint64_t after,
                std::uint64_t last);

  /// Reads the events from the state store. It finds none if the scan fails, or if the fan-outs of
  /// other partitions have not reached all `awaited` marks.
  void read(std::vector<feed_mark> awaited, steady_instant deadline);
  /// Sends the events that `read` has found.
  void send(const event_filter& is_wanted, steady_instant deadline) {
    send(stored_, is_wanted, deadline);
  }
  /// Starts with the first of `events`, and empties the accounts of those that it takes.
  void send(std::span<feed_event> events, const event_filter& is_wanted, steady_instant deadline);

  bool is_waiting() const { return outstanding_ > 0; }
  bool has_sent() const { return has_sent_; }
  bool is_full() const;
  /// Returns the `seq` of the round's last event.
  std::uint64_t until() const { return until_; }
  const std::deque<log_command>& commands() const { return commands_; }

  void deliver_scan(scan_response response) override;
  void deliver(std::vector<response_envelope> batch) override;

 private:
  entity_router& entities_;
  keys::partition_number partition_;
  event_range range_;
  std::vector<feed_mark> awaited_;
  steady_instant read_deadline_;
  std::vector<feed_event> stored_;
  std::uint64_t until_;
  bool has_sent_ = false;
  std::deque<log_command> commands_;
  std::atomic<std::size_t> outstanding_ = 0;
};

}  // namespace resalehub
