#pragma once
/// The real drivers of the messaging ports (actors/ports/messaging.hpp): SMTP, an HTTP request for
/// an SMS, and web push. A driver renders the message on the calling actor's thread and makes one
/// attempt. Everything that it refers to must outlive it.

#include <memory>

#include "actors/entity/settings_source.hpp"
#include "actors/ports/messaging.hpp"
#include "actors/runtime/request.hpp"
#include "config/options.hpp"
#include "gateway/auth/secrets.hpp"
#include "gateway/providers/async_client.hpp"

namespace resalehub {

struct messaging_driver_parts {
  const options& set;
  const settings_source& settings;
  const clock_port& clock;
  entropy_port& entropy;
  async_client& client;
  secrets keys;
};

/// The detail of an error is a sentence for the operator.
result<done> check_messaging_options(const options& set);
bool uses_messaging_sandbox(const options& set, messaging::channel channel);
/// Returns a driver for any of the three ports. The options must have been checked.
std::unique_ptr<external_port> make_messaging_driver(const messaging_driver_parts& parts);

}  // namespace resalehub
