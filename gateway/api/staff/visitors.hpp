#pragma once
/// The steps that the routes for people without a session have in common: the limits, and the check
/// of a secret link. Used by the request's coroutine only.

#include "actors/accounts/user/user.hpp"
#include "actors/staff/visitor_mail.hpp"
#include "gateway/routing/request_context.hpp"

namespace resalehub {

struct visitor_address {
  std::optional<text<1, 254, text_form::secret>> email = {};
  std::optional<user::language_tag> locale = {};
};

/// Returns the unique part of the id of the entity that this request creates. All visitors share
/// one space of idempotency keys, so it also depends on the body.
ulid ulid_of_visitor_request(const request_context& context);

/// Counts a request that creates a notice or a ticket, and refuses it with work_required or
/// rate_limited if there are too many. Returns the contact if there is an address. The limit of a
/// mailbox only stops the receipt, so that strangers cannot keep its owner from writing.
task<result<std::optional<visitor_mail::contact>>> admit_visitor(const request_context& context,
                                                                 const visitor_address& address);

/// Returns `id` if the header Link-Secret has its secret, and else an id that no entity has. It
/// fails for an expired secret. A query could not carry the secret, because proxies log it.
result<entity_id> open_secret_link(const request_context& context, const entity_id& id);

handler_result refuse_secret_link(problem why);

/// A response to a request without a session would otherwise count as public.
handler_result without_caching(handler_result responding);

/// Relays to the entity of the path as the gateway, if the request has that entity's secret.
template <class Message>
handler_result relay_for_link(const request_context& context, const Message& message) {
  using id_type = typename protocol_of<Message>::id_type;
  const auto allowed = open_secret_link(context, context.addressed_entity(id_type::kind));
  if (!allowed) return refuse_secret_link(allowed.problem());
  return without_caching(context.relay(context.gateway_request_to(id_type{*allowed}, message)));
}

}  // namespace resalehub
