#include "gateway/routing/format9_keys.hpp"

#include <utility>

#include "base/data_format.hpp"
#include "base/encoding/json_write.hpp"
#include "gateway/routing/idempotency.hpp"
#include "gateway/routing/request_context.hpp"

namespace resalehub {
namespace {

static_assert(oldest_written_format <= 9, "No retry from format 9 can arrive. Remove this file.");

/// Format 9 hashes an empty field as null, except these and those of format 9 and later. The list
/// is complete, so never add to it. An empty route stands for all routes.
constexpr std::pair<std::string_view, std::string_view> omitted_fields[] = {
    {"/v1/admin/approvals", "note"},
    {"/v1/admin/approvals", "final"},
    {"/v1/admin/approvals", "refund_id"},
    {"/v1/admin/approvals", "difference"},
    {"/v1/admin/solo-approvals", "refund_id"},
    {"/v1/admin/solo-approvals", "difference"},
    {"/v1/admin/payments/{id}/evidence", "argument"},
    {"/v1/admin/cases/{id}/decide", "ground"},
    {"/v1/admin/cases/{id}/decide", "reference"},
    {"/v1/admin/legal", "others"},
    {"/v1/admin/legal", "markdown"},
    {"/v1/admin/legal", "starts_at"},
    {"/v1/admin/rules", "newcomers_only"},
    {"/v1/auth/signup", "time_zone"},
    {"/v1/checkouts", "address"},
    {"/v1/checkouts", "buyer_price"},
    {"/v1/checkouts", "complete"},
    {"/v1/checkouts", "shipments"},
    {"/v1/listings", "country"},
    {"/v1/listings", "fields"},
    {"/v1/listings", "delivery"},
    {"/v1/orders/{id}/disputes", "photos"},
    {"/admin/orders/{id}/disputes", "photos"},
    {"/v1/orders/{id}/disputes", "lines"},
    {"/admin/orders/{id}/disputes", "lines"},
    {"/v1/refunds", "shipping"},
    {"/v1/checkouts", "pickup_point"},
    {"/v1/checkouts", "seller_kind"},
    {"/v1/checkouts", "check_parcels"},
    {"/v1/checkouts", "other_offer_ids"},
    {"", "post_number"},
    {"/v1/listings", "product_safety"},
    {"/v1/listings", "sku"},
};

std::string canonical_body_of(const request_context& context) {
  std::string body;
  json_text::write_value(body, context.parsed_body.get(), *context.row.handler.body->layout,
                         [](const value_layout& member) { return member.since_format >= 9; });
  for (const auto& [route, field] : omitted_fields) {
    if (!route.empty() && route != context.row.at.pattern) continue;
    const auto unset = ",\"" + std::string(field) + "\":null";  // a text would escape the quotes
    for (std::size_t at = 0; (at = body.find(unset, at)) != std::string::npos;)
      body.erase(at, unset.size());
  }
  return body;
}

}  // namespace

request_identity identify_in_format9(const request_context& context) {
  const auto& request = context.request;
  const auto& secret = context.services().keys.fingerprint;
  if (!context.optional_key_id.is_none())
    return {.id = derive_request_id(packed(context.optional_key_id), request.query,
                                    std::to_string(body_fingerprint_of(secret, request.body)),
                                    request.field("if-match").value_or(""))};
  if (context.row.handler.body == nullptr) return {};
  return {.fingerprint = body_fingerprint_of(secret, canonical_body_of(context))};
}

}  // namespace resalehub
