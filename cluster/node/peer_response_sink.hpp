#pragma once
/// Encodes responses and rows for the node that has forwarded a request. Any thread.

#include "cluster/network/message_sender.hpp"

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
  peer_response_sink(const message_sender& sender, node_number peer)
      : sender_(sender), peer_(peer) {}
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
    (void)sender_.send(peer_, lane::urgent, responses);
  }
  void deliver_scan(scan_response scan) override {
    (void)sender_.send(peer_, lane::urgent, to_remote_rows(std::move(scan)));
  }

 private:
  const message_sender& sender_;
  const node_number peer_;
};

}  // namespace resalehub
