#include "actors/sandbox/sandbox_ports.hpp"

#include "actors/runtime/ports/port_response_sink.hpp"
#include "actors/sandbox/sandbox_carrier.hpp"
#include "actors/sandbox/sandbox_outbox.hpp"
#include "actors/sandbox/sandbox_payment.hpp"
#include "actors/sandbox/sandbox_payout.hpp"
#include "actors/sandbox/sandbox_statement_port.hpp"

namespace resalehub {
namespace {

class sandbox_port : public external_port {
 public:
  explicit sandbox_port(entity_router& entities) : entities_(entities) {}

 protected:
  /// Without an id, the entity stores no idempotency record.
  static request_envelope make_request(const entity_id& to, std::string body, request_id id = {}) {
    const auto mode = id.is_none() ? request_mode::command : request_mode::keyed;
    return {.to = to, .by = runtime_caller, .mode = mode, .id = id, .body = std::move(body)};
  }
  void forward(request_envelope request, steady_instant deadline, callback done) {
    request.deadline = deadline;
    request.sink = std::make_shared<port_response_sink>(std::move(done));
    entities_.send(std::move(request));
  }

  entity_router& entities_;
};

struct sandbox_payment_port final : sandbox_port {
  using sandbox_port::sandbox_port;

  void perform(const std::string& key, const std::string& request, steady_instant deadline,
               callback done) override {
    if (read_sandbox_statement(entities_, request, deadline, done)) return;
    // Only a deferred reply needs an idempotency record. Other calls must see the current state.
    std::variant<psp::authorize> may_be_deferred;
    forward(unpack(request, may_be_deferred)
                ? *as_entity_request(key, request)
                : make_request(sandbox_charge::derive_id(key), request),
            deadline, std::move(done));
  }
  std::optional<request_envelope> as_entity_request(const std::string& key,
                                                    const std::string& request) override {
    if (key.starts_with("bks_")) return std::nullopt;  // the books read the statement
    return make_request(sandbox_charge::derive_id(key), request,
                        derive_request_id("sandbox_payment", key, request));
  }
};

/// The entity replies with nothing to lose an answer.
template <auto CommandForCall>
struct sandbox_port_with_losses final : sandbox_port {
  using sandbox_port::sandbox_port;

  void perform(const std::string& key, const std::string& request, steady_instant deadline,
               callback done) override {
    auto call = CommandForCall(key, request);
    forward(make_request(call.to, std::move(call.command)), deadline,
            [done = std::move(done)](result<std::string> outcome) {
              if (outcome && !outcome->empty()) done(std::move(outcome));
              else done(problem{code::deadline_exceeded, "the sandbox has not answered"});
            });
  }
};

struct sandbox_messaging_port final : sandbox_port {
  using sandbox_port::sandbox_port;

  void perform(const std::string& key, const std::string& request, steady_instant deadline,
               callback done) override {
    forward(*as_entity_request(key, request), deadline, std::move(done));
  }
  std::optional<request_envelope> as_entity_request(const std::string& key,
                                                    const std::string& request) override {
    return make_request(sandbox_outbox::derive_id(key), request,
                        derive_request_id("sandbox_outbox", key));
  }
};

}  // namespace

std::unique_ptr<external_port> make_sandbox_payment_port(entity_router& entities) {
  return std::make_unique<sandbox_payment_port>(entities);
}
std::unique_ptr<external_port> make_sandbox_payout_port(entity_router& entities) {
  return std::make_unique<sandbox_port_with_losses<sandbox_bank::command_for_call>>(entities);
}
std::unique_ptr<external_port> make_sandbox_carrier_port(entity_router& entities) {
  return std::make_unique<sandbox_port_with_losses<sandbox_carrier::command_for_call>>(entities);
}
std::unique_ptr<external_port> make_sandbox_messaging_port(entity_router& entities) {
  return std::make_unique<sandbox_messaging_port>(entities);
}

}  // namespace resalehub
