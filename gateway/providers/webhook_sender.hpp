#pragma once
/// The driver of the port "webhook" (actors/ports/webhook.hpp): signs an event, posts it to the
/// receiver and reports how the receiver has responded.

#include <memory>

#include "actors/runtime/request.hpp"
#include "gateway/auth/secrets.hpp"
#include "gateway/providers/async_client.hpp"

namespace resalehub {

struct webhook_sender_options {
  secrets keys;
  milliseconds timeout;
  milliseconds first_retry;
};

/// `client` must be stopped before the sender is destroyed.
std::unique_ptr<external_port> make_webhook_sender(const webhook_sender_options& settings,
                                                   async_client& client, const clock_port& clock);

}  // namespace resalehub
