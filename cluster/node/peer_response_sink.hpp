#pragma once
/// Encodes responses and rows for the node that has forwarded a request. Any thread.

#include "cluster/node/node_context.hpp"

namespace resalehub {

inline remote_rows to_remote_rows(scan_response scan) {
  remote_rows rows{.ticket = scan.ticket, .rows = {}, .refused = {}, .redirect = {}};
  if (scan.outcome) rows.rows = std::move(*scan.outcome);
  else rows.refused = std::move(scan.outcome).problem();
  rows.age = scan.age;
  return rows;
}

class peer_response_sink final : public response_sink, public scan_sink {
 public:
  peer_response_sink(const node_context& node, node_number peer) : node_(node), peer_(peer) {}
  void deliver(std::vector<response_envelope> batch) override {
    remote_responses responses;
    for (auto& [ticket, outcome] : batch) {
      remote_response one{.ticket = ticket,
                          .success = {},
                          .refused = {},
                          .redirect = {},
                          .replayed = false};
      if (outcome) {
        one.commit = outcome->commit;
        one.leadership = outcome->leadership;
        one.success = std::move(*outcome);
      } else {
        one.replayed = outcome.problem().replayed;
        one.refused = std::move(outcome).problem();
      }
      responses.answers.push_back(std::move(one));
    }
    add_delays(responses);
    (void)node_.sender.send(peer_, lane::urgent, responses);
  }
  void deliver_scan(scan_response scan) override {
    (void)node_.sender.send(peer_, lane::urgent, to_remote_rows(std::move(scan)));
  }

 private:
  static constexpr std::int64_t delays_interval_us = 10'000;

  /// The peer gets the delays while there are any, and once more when they have ended.
  void add_delays(remote_responses& responses) {
    const auto now = node_.clock.monotonic_us();
    if (now < next_delays_at_us_) return;
    next_delays_at_us_ = now + delays_interval_us;
    auto own = node_.delays.read_own(node_.leads);
    const bool has_delay = has_noticeable_delay(own);
    if (has_sent_delay_.exchange(has_delay) || has_delay) responses.delays = std::move(own);
  }

  const node_context& node_;
  const node_number peer_;
  std::atomic<std::int64_t> next_delays_at_us_{0};
  std::atomic<bool> has_sent_delay_{false};
};

}  // namespace resalehub
