#pragma once
/// The ports of a node without real providers. Each forwards a call to a sandbox entity
/// (actors/ports/), which stores it, so that a repeated call returns the same result. `entities`
/// must outlive the port. Any thread.

#include <memory>

#include "actors/runtime/request.hpp"

namespace resalehub {

std::unique_ptr<external_port> make_sandbox_payment_port(entity_router& entities);
/// Its calls never run as a chain, so that a crash can fall between a call's effect and its answer,
/// as with a real provider.
std::unique_ptr<external_port> make_sandbox_payout_port(entity_router& entities);
/// Like the payout port, its calls never run as a chain.
std::unique_ptr<external_port> make_sandbox_carrier_port(entity_router& entities);
/// Serves the ports "email", "sms" and "push".
std::unique_ptr<external_port> make_sandbox_messaging_port(entity_router& entities);

}  // namespace resalehub
