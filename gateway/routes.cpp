#include "gateway/api/shared/routes.hpp"

#include "gateway/routing/route_templates.hpp"

namespace resalehub {

#define RESALEHUB_ROUTES_MODULE RESALEHUB_MODULE
#define RESALEHUB_MODULE(area) std::vector<api_resource (*)()> area##_resources();
#include "actors/modules/modules.inc"
#undef RESALEHUB_MODULE

namespace {

/// Staff must be able to work in a busy market, but their downloads can wait.
urgency default_urgency_of(const route& row) {
  if (row.served_on == listener::admin) return urgency::exempt;
  if (!row.is_for_staff()) return urgency::usual;
  return row.responses.front().media_type == "application/json" ? urgency::finishing
                                                                : urgency::background;
}

void complete_routes(api_resource& group) {
  for (auto& row : group.routes) {
    const bool may_have_body =
        row.at.method == http_method::post || row.at.method == http_method::put;
    if (may_have_body && row.handler.body == nullptr && !row.raw_body)
      row.handler.body = &json_body<empty_body>;
    if (row.responses.empty()) row.responses = {{.status = 204}};
    if (row.needs_fresh_proof) row.is_owner_only = true;
    if (row.is_for_staff() && row.responses.front().media_type.starts_with("text/"))
      row.needs_proof_from_staff = true;
    if (row.caller == access::anonymous || row.is_for_staff() || row.is_owner_only) row.scope = {};
    else if (row.scope.empty()) row.scope = group.scope;
    if (row.is_for_staff() || row.served_on == listener::admin) row.open_to = circle::everybody;
    else if (row.open_to == circle::unstated) row.open_to = group.open_to;
    if (row.urgency == urgency::usual) row.urgency = default_urgency_of(row);
  }
}

}  // namespace

const std::vector<api_resource>& api_resources() {
  static const std::vector<api_resource> all = [] {
    std::vector<api_resource> out;
#define RESALEHUB_MODULE(area) \
  for (auto* const function : area##_resources()) out.push_back(function());
#include "actors/modules/modules.inc"
    for (auto& group : out) complete_routes(group);
    return out;
  }();
  return all;
}

}  // namespace resalehub
