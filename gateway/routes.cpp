#include "gateway/api/shared/routes.hpp"

#include "gateway/routing/route_templates.hpp"

namespace resalehub {

// Each function is defined in the file of its resource, beside the handlers.
#define ENTITY_KIND(kind, routes_function) api_resource routes_function();
#include "actors/entity_kinds.inc"
#undef ENTITY_KIND
api_resource session_routes();
api_resource public_settings_routes();
api_resource market_picture_routes();
api_resource market_import_routes();
api_resource going_live_routes();
api_resource mail_status_routes();
api_resource search_routes();
api_resource sold_price_routes();
api_resource api_key_routes();
api_resource staff_routes();
api_resource list_routes();
api_resource audit_log_routes();
api_resource overview_routes();
api_resource book_routes();
api_resource fee_routes();
api_resource journal_routes();
api_resource statement_routes();
api_resource live_channel_routes();
api_resource documentation_routes();
api_resource monitoring_routes();
api_resource cluster_admin_routes();
api_resource backup_routes();
api_resource fault_routes();
api_resource sandbox_payment_routes();
api_resource carrier_routes();

/// entity_kinds.inc names this function for entity kinds that clients cannot reach.
api_resource no_routes() { return {.name = {}, .description = {}}; }

namespace {

void complete_routes(api_resource& group) {
  for (auto& row : group.routes) {
    const bool may_have_body =
        row.at.method == http_method::post || row.at.method == http_method::put;
    if (may_have_body && row.handler.body == nullptr && !row.takes_raw_body)
      row.handler.body = &json_body<empty_body>;
    if (row.responses.empty()) row.responses = {{.status = 204}};
    if (row.needs_fresh_proof) row.is_owner_only = true;
    if (row.is_for_staff() && row.responses.front().media_type.starts_with("text/"))
      row.needs_proof_with_safeguards = true;
    if (row.caller == access::anonymous || row.is_for_staff() || row.is_owner_only) row.scope = {};
    else if (row.scope.empty()) row.scope = group.scope;
  }
}

}  // namespace

const std::vector<api_resource>& api_resources() {
  static const std::vector<api_resource> all = [] {
    std::vector<api_resource> out;
    for (auto* const function : {session_routes,        api_key_routes,
                                 staff_routes,          list_routes,
                                 audit_log_routes,      overview_routes,
#define ENTITY_KIND(kind, routes_function) routes_function,
#include "actors/entity_kinds.inc"
#undef ENTITY_KIND
                                 mail_status_routes,    public_settings_routes,
                                 market_picture_routes, market_import_routes,
                                 going_live_routes,     search_routes,
                                 sold_price_routes,     live_channel_routes,
                                 documentation_routes,  monitoring_routes,
                                 cluster_admin_routes,  backup_routes,
                                 book_routes,           fee_routes,
                                 journal_routes,        statement_routes,
                                 carrier_routes,        sandbox_payment_routes,
                                 fault_routes})
      if (auto one = function(); !one.routes.empty()) out.push_back(std::move(one));
    for (auto& group : out) complete_routes(group);
    return out;
  }();
  return all;
}

}  // namespace resalehub
