#pragma once
/// Sendcloud as the provider of labels: its options, the driver of the port "carrier"
/// (actors/ports/carrier.hpp), the reader of its webhooks and its trial. The driver stores nothing,
/// so any node can repeat any call. Only main's thread calls these functions. `set` must outlive
/// their results.

#include <memory>

#include "gateway/providers/payment_provider.hpp"

namespace resalehub::sendcloud {

/// The detail of the problem has a line for each fault, and contains no key.
std::optional<problem> check_options(const options& set);

class driver : public external_port {
 public:
  /// Fails the calls that wait for the rate limit. The client ends the others.
  virtual void stop() = 0;
};
std::unique_ptr<driver> make_driver(const options& set, const provider_parts& parts);

psp::webhook_reader make_webhook_reader(const options& set);

/// Checks the account with requests that buy nothing, and blocks until that is done.
void try_out(const options& set, const provider_parts& parts, check_report& out);

}  // namespace resalehub::sendcloud
