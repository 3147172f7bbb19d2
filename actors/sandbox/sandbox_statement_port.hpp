#pragma once
/// Answers the requests of the port "payment" for the sandbox's statement and balance with scans
/// (actors/sandbox/sandbox_statement.hpp). Any thread.

#include "actors/runtime/request.hpp"

namespace resalehub {

/// Returns false, and leaves `done` alone, if the request is neither `psp::read_statement` nor
/// `psp::read_balance`.
bool read_sandbox_statement(entity_router& entities, const std::string& request,
                            steady_instant deadline, external_port::callback& done);

}  // namespace resalehub
