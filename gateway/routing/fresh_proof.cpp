#include "gateway/routing/fresh_proof.hpp"

namespace resalehub {

task<result<user::credentials>> fetch_credentials(const request_context& context,
                                                  const user_id& account, std::uint64_t device) {
  const user::read_credentials query{.device = device,
                                     .session = context.caller ? context.caller->session : 0};
  auto found = co_await context.call(context.gateway_request_to(account, query));
  if (!found && found.problem().code == code::not_found) co_return user::credentials{};
  co_return found;
}

task<std::optional<problem>> check_fresh_proof(const request_context& context) {
  CO_TRY(account, co_await fetch_credentials(context, context.user()));
  const auto& shared = context.services();
  if (shared.now() < account.proved_at + shared.options.sign_in.proof_lifetime)
    co_return std::nullopt;
  co_return problem{code::proof_required, "Confirm that it is you, then send the request again."};
}

}  // namespace resalehub
