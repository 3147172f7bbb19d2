#pragma once
/// A payment provider with random failures, around one without: it responds late, fails without
/// having done anything, or fails after it did what was asked. Each call gets exactly one response.
/// One thread.

#include <map>
#include <memory>

#include "actors/runtime/request.hpp"
#include "tests/simulation/random_stream.hpp"
#include "tests/simulation/timeline.hpp"

namespace resalehub::simulation {

class flaky_payment_port final : public external_port {
 public:
  flaky_payment_port(std::unique_ptr<external_port> inner, timeline& time, random_stream random);

  void perform(const std::string& key, const std::string& request, steady_instant deadline,
               callback done) override {
    pass_on(&external_port::perform, key, request, deadline, std::move(done));
  }
  void repeat(const std::string& key, const std::string& request, steady_instant deadline,
              callback done) override {
    pass_on(&external_port::repeat, key, request, deadline, std::move(done));
  }
  std::optional<request_envelope> as_entity_request(const std::string& key,
                                                    const std::string& request) override {
    return random_.below(4) == 0 ? inner_->as_entity_request(key, request) : std::nullopt;
  }

 private:
  enum class behaviour : std::uint8_t { normal, late, fails_before, fails_after };
  behaviour draw();
  void pass_on(decltype(&external_port::perform) attempt, const std::string& key,
               const std::string& request, steady_instant deadline, callback done);
  void respond_later(callback done, result<std::string> outcome);

  /// Late responses. They are dropped together with the port.
  struct late_responses {
    std::uint64_t last_number = 0;
    std::map<std::uint64_t, std::pair<callback, result<std::string>>> waiting;
  };

  std::unique_ptr<external_port> inner_;
  timeline& time_;
  random_stream random_;
  std::shared_ptr<late_responses> late_ = std::make_shared<late_responses>();
};

}  // namespace resalehub::simulation
