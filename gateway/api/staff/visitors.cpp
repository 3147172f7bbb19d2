#include "gateway/api/staff/visitors.hpp"

#include "actors/accounts/email_claim.hpp"
#include "actors/accounts/quota.hpp"
#include "actors/market/active_settings.hpp"
#include "gateway/api/accounts/proof_of_work.hpp"
#include "gateway/api/shared/secret_link.hpp"
#include "gateway/server/client_address.hpp"

namespace resalehub {
namespace {

/// Many providers deliver to one mailbox whatever the dots, and the text after a plus sign.
std::string mailbox_of(const std::string& email) {
  const auto at = email.find('@');
  auto local = email.substr(0, std::min(at, email.find('+')));
  std::erase(local, '.');
  return local + email.substr(at);
}

auto take_visitor_permit(const request_context& context, const std::string& name,
                         const quota::take& rule) {
  const auto id = quota::derive_id(mac_of(context.services().keys.code, name), context.parts());
  auto request = context.gateway_request_to(id, rule);
  // Requests with one id share their idempotency record if their entities are in one partition.
  request.id = derive_request_id("permit", to_text(id), context.row.at.pattern, context.key);
  return context.call(std::move(request));
}

}  // namespace

ulid ulid_of_visitor_request(const request_context& context) {
  const auto body = context.in_format9.fingerprint;  // the same on both sides of the gate
  return context.ulid_from_idempotency_key("visitor " + std::to_string(body));
}

task<result<std::optional<visitor_mail::contact>>> admit_visitor(const request_context& context,
                                                                 const visitor_address& address) {
  std::optional<visitor_mail::contact> contact;
  if (address.email) {
    CO_TRY(email, email_claim::normalize_email(address.email->value));
    contact = {.email = email, .locale = address.locale.value_or("").value};
  }
  CO_TRY_VOID(co_await check_proof_of_work(context));
  const auto& set = *context.services().options.set;
  const auto client = std::string{context.row.at.pattern} + ' ' + client_limit_key(context.request);
  const quota::take request{.permits = *set.moderation_visitor_requests_per_h,
                            .window_ms = std::chrono::hours{1}};
  CO_TRY_VOID(co_await take_visitor_permit(context, client, request));
  if (!contact) co_return contact;
  const auto mailbox = "receipt " + mailbox_of(contact->email);
  const quota::take receipt{.permits = *set.moderation_visitor_receipts_per_day,
                            .window_ms = std::chrono::days{1}};
  const auto taken = co_await take_visitor_permit(context, mailbox, receipt);
  if (!taken && taken.problem().code != code::rate_limited) co_return taken.problem();
  contact->gets_receipt = taken.ok();
  co_return contact;
}

handler_result without_caching(handler_result responding) {
  CO_TRY(response, co_await std::move(responding));
  response.fields.emplace_back("Cache-Control", "no-store");
  co_return response;
}

result<entity_id> open_secret_link(const request_context& context, const entity_id& id) {
  const auto& shared = context.services();
  const auto given = context.request.field("link-secret").value_or("");
  const auto validity = check_link_secret(shared.keys, id, given, shared.now());
  if (validity == link_validity::expired)
    return problem{code::gone, "This link has expired. Sign in, or write to support."};
  return validity == link_validity::valid ? id : entity_id{};
}

handler_result refuse_secret_link(problem why) { co_return why; }

}  // namespace resalehub
