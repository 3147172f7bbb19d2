#pragma once
/// Sendcloud as the provider of labels: its options, the driver of the port "carrier"
/// (actors/ports/carrier.hpp), the reader of its webhooks and its trial. The driver stores nothing,
/// so any node can repeat any call. Only main's thread calls these functions. `set` must outlive
/// their results.

#include <memory>

#include "gateway/providers/carrier_provider.hpp"

namespace resalehub::sendcloud {

result<std::shared_ptr<carrier_provider>> load_provider(const options& set);
psp::webhook_reader make_webhook_reader(const options& set);

}  // namespace resalehub::sendcloud
