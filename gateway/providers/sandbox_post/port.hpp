#pragma once
/// The port "carrier" of a node without a real provider. It draws labels and invents pick-up
/// points, and passes all other calls to the entity of actors/sandbox/sandbox_carrier.hpp. Any
/// thread.

#include <memory>

#include "actors/runtime/request.hpp"

namespace resalehub::sandbox_post {

/// `entities` must outlive the port.
std::unique_ptr<external_port> make_port(entity_router& entities);

}  // namespace resalehub::sandbox_post
