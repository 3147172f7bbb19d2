#include "gateway/api/live/live_catalog.hpp"

#include <algorithm>
#include <boost/mp11/tuple.hpp>

#include "actors/catalog/listing/listing.hpp"
#include "actors/community/inbox.hpp"
#include "actors/community/room_list.hpp"
#include "actors/money/payment.hpp"
#include "actors/money/payout.hpp"
#include "actors/money/payout_account.hpp"
#include "actors/shipping/shipment.hpp"
#include "actors/trade/cart.hpp"
#include "actors/trade/dispute/dispute.hpp"
#include "actors/trade/offer/offer.hpp"
#include "actors/trade/order/order.hpp"
#include "gateway/api/live/live_connection.hpp"
#include "gateway/routing/field_meanings.hpp"

namespace resalehub {
namespace {

/// Returns the schema of a struct itself, so that the caller can narrow its members.
template <class Struct>
json_schema inline_schema_of(schema_use use) {
  schema_registry own{enum_placement::in_place, find_field_meaning};
  const auto name = own.of<Struct>(use).component;
  return own.components().at(name);
}

/// Gives a member another schema. It keeps its name and its description.
void replace_schema(json_schema& member, json_schema schema) {
  schema.name = member.name;
  schema.description = member.description;
  schema.is_required = member.is_required;
  member = std::move(schema);
}

void forbid_null(json_schema& member) { replace_schema(member, member.any_of.front()); }

json_schema with_type(json_schema envelope, std::string_view name) {
  replace_schema(envelope.property("type"), {.type = "string", .choices = {name}});
  envelope.property("v").bounds = {1, 1};
  return envelope;
}

template <class Data>
json_schema data_schema_of(const live_type<Data>&, schema_registry& schemas) {
  if constexpr (std::is_same_v<Data, problem>) {
    return {.component = std::string{problem_component}};
  } else if constexpr (std::is_same_v<Data, event_view>) {
    return {.component = std::string{any_event_component}};
  } else if constexpr (std::is_same_v<Data, subscribed_data>) {
    auto data = inline_schema_of<Data>(schema_use::response);
    replace_schema(data.property("snapshot"),
                   {.any_of = live_connection::snapshot_schemas(schemas)});
    data.property("snapshot").any_of.push_back(schema_parts::typed("null"));
    return data;
  } else {
    return schemas.of<Data>(schema_use::response);
  }
}

/// Adds a message. If one of this name exists, `data` becomes a further form of its data.
json_schema& add_server_message(std::vector<live_message_schema>& all, std::string_view name,
                                std::string_view summary, json_schema data) {
  if (const auto same = std::ranges::find(all, name, &live_message_schema::name);
      same != all.end()) {
    same->summary.append(" ").append(summary);
    auto& forms = same->payload.property("data");
    if (forms.any_of.empty()) replace_schema(forms, {.any_of = {forms}});
    forms.any_of.push_back(std::move(data));
    return same->payload;
  }
  auto payload = with_type(inline_schema_of<server_envelope>(schema_use::response), name);
  replace_schema(payload.property("data"), std::move(data));
  all.push_back({.name = name, .summary = std::string{summary}, .payload = std::move(payload)});
  return all.back().payload;
}

}  // namespace

std::vector<live_message_schema> describe_client_messages(schema_registry& schemas) {
  std::vector<live_message_schema> all;
  for (const auto& type : live_connection::client_message_types()) {
    auto payload = with_type(inline_schema_of<live_envelope>(schema_use::request), type.name);
    if (type.needs_channel) {
      forbid_null(payload.property("ch"));
      payload.property("ch").is_required = true;
    }
    const auto schema = type.data_schema(schemas);
    auto& data = payload.property("data");
    data.is_required = std::ranges::any_of(*schemas.components().at(schema.component).properties,
                                           &json_schema::is_required);
    replace_schema(data, data.is_required ? schema : schema_parts::optional_schema(schema));
    all.push_back(
        {.name = type.name, .summary = std::string{type.summary}, .payload = std::move(payload)});
  }
  return all;
}

std::vector<live_message_schema> describe_server_messages(schema_registry& schemas) {
  std::vector<live_message_schema> all;
  const auto add = [&](const auto& type) -> json_schema& {
    return add_server_message(all, type.name, type.summary, data_schema_of(type, schemas));
  };
  boost::mp11::tuple_for_each(connection_types::all, add);
  boost::mp11::tuple_for_each(push_types::all, [&](const auto& type) {
    auto& payload = add(type);
    for (const auto* name : {"ch", "ts"})
      if (auto& member = payload.property(name); !member.any_of.empty()) forbid_null(member);
  });
  return all;
}

}  // namespace resalehub
