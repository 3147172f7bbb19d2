#pragma once
/// Makes sign-ups and visitors' forms cost a proof of work once there are too many of them
/// (docs/api/proof-of-work.md). The format is version 2 of ALTCHA's. A challenge is a signed value,
/// so only its use is stored. Used by the request's coroutine only.

#include "gateway/routing/request_context.hpp"

namespace resalehub {

/// Uses up the solution in the header Altcha, or else one of the hour's free forms. Refuses with
/// work_required. A retry with the same idempotency key and body uses up nothing more.
task<std::optional<problem>> check_proof_of_work(const request_context& context);

}  // namespace resalehub
