#include "gateway/api/integration/event_catalog.hpp"

#include <algorithm>

#include "actors/entity_kinds.hpp"
#include "actors/integration/event_view.hpp"
#include "gateway/routing/openapi_examples.hpp"

namespace resalehub {
namespace {

/// The AsyncAPI document up to the object with its messages.
constexpr std::string_view asyncapi_head = R"({
  "asyncapi": "3.0.0",
  "info": {"title": "Resale Hub: events", "version": "1"},
  "defaultContentType": "application/json",
  "operations": {"send_events": {"action": "send", "channel": {"$ref": "#/channels/events"}}},
  "channels": {"events": {
    "address": "/v1/events/stream",
    "description": "Server-sent events. Webhooks and durable consumers get the same messages.",
    "messages": {)";

struct asyncapi_message {
  std::string name;
  std::string summary;
  std::vector<std::map<std::string, std::string>> tags;
  raw_json payload;
  std::vector<std::map<std::string, raw_json>> examples;
};
RESALEHUB_DESCRIBE(asyncapi_message, name, summary, tags, payload, examples)

void inline_references(json_schema& schema, const schema_registry& schemas) {
  if (!schema.component.empty())
    schema = schema_parts::named(schema.name, schemas.components().at(schema.component));
  for (auto& part : schema.any_of) inline_references(part, schemas);
  for (auto& part : schema.elements) inline_references(part, schemas);
  if (schema.properties)
    for (auto& part : *schema.properties) inline_references(part, schemas);
}

event_type_view describe_event_type(const entity_kind& owner, const event_type& type) {
  using namespace schema_parts;
  schema_registry schemas;
  auto schema = schemas.of<event_view>(schema_use::response);
  inline_references(schema, schemas);
  schema.property("type").choices = {type.name};
  schema.property("entity").property("type").choices = {owner.name};
  schema.property("entity").property("id") = named("id", id_schema(owner.prefix));
  auto& data = schema.property("data") = named("data", type.data_schema(schemas));
  inline_references(data, schemas);

  // The example of "order.shipped" has the status "shipped", if there is such a status.
  auto values = read_example_values(type.example_values);
  const auto action = type.name.substr(type.name.find('.') + 1);
  for (const auto& field : data.properties.value())
    if (field.name == "status" && std::ranges::count(field.choices, action) > 0)
      values["status"] = {to_json(action)};
  const example_values envelope{{"data", {example_for(data, schemas, {values})}}};
  return {.type = std::string{type.name},
          .owner = std::string{owner.name},
          .summary = std::string{type.summary},
          .schema = {to_json(schema)},
          .example = {example_for(schema, schemas, {envelope})}};
}

}  // namespace

event_type_list describe_event_types() {
  event_type_list all;
  for (const auto& kind : entity_kinds())
    for (const auto& type : kind.event_types) all.data.push_back(describe_event_type(kind, type));
  return all;
}

std::string asyncapi_document() {
  std::string document{asyncapi_head};
  for (const auto& one : describe_event_types().data)
    write_json_member(document, one.type,
                      asyncapi_message{.name = one.type,
                                       .summary = one.summary,
                                       .tags = {{{"name", one.owner}}},
                                       .payload = one.schema,
                                       .examples = {{{"payload", one.example}}}});
  return document + "}}}}";
}

}  // namespace resalehub
