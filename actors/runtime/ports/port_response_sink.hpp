#pragma once
/// Passes the response of a sandbox entity to the caller of a port. Any thread.

#include "actors/runtime/request.hpp"

namespace resalehub {

class port_response_sink final : public response_sink {
 public:
  explicit port_response_sink(external_port::callback done) : done_(std::move(done)) {}
  void deliver(std::vector<response_envelope> batch) override {
    for (auto& [ticket, outcome] : batch) {
      if (outcome) done_(std::move(outcome->bytes));
      else done_(std::move(outcome).problem());
    }
  }

 private:
  external_port::callback done_;
};

/// Passes the response of a scan to a callback, on any thread.
class callback_scan_sink final : public scan_sink {
 public:
  explicit callback_scan_sink(std::function<void(scan_response)> done) : done_(std::move(done)) {}
  void deliver_scan(scan_response response) override { done_(std::move(response)); }

 private:
  std::function<void(scan_response)> done_;
};

}  // namespace resalehub
