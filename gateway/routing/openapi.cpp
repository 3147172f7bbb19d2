#include "gateway/routing/openapi.hpp"

#include <algorithm>
#include <map>
#include <ranges>
#include <set>

#include "base/check.hpp"
#include "base/encoding/json.hpp"
#include "base/encoding/schema.hpp"
#include "base/text.hpp"
#include "gateway/routing/content_negotiation.hpp"
#include "gateway/routing/field_meanings.hpp"
#include "gateway/routing/idempotency.hpp"
#include "gateway/routing/openapi_examples.hpp"
#include "gateway/routing/openapi_headers.hpp"

namespace resalehub {
namespace {

constexpr std::string_view introduction =
    R"(A marketplace for second-hand goods: listings, carts, checkouts, orders and chat.

**Signing in.** `POST /v1/auth/signup` and `POST /v1/auth/login` return an access token. Send it
as `Authorization: Bearer <token>`.

**Retries.** An operation with an `Idempotency-Key` takes effect once, however often you send it
with the same key. Every repetition gets the first response, with the header
`Idempotent-Replayed: true`. Another request under a used key gets 422 `idempotency_key_reused`.

**Versions.** The header `ETag` is the version of a resource. Send it as `If-Match` with a
change, and you get 412 `version_conflict` instead of overwriting somebody else's change.

**Lists** have pages. Follow the header `Link`, or send `page.next_cursor` as `cursor`, until
`page.has_more` is false. Lists are read forwards only: `page.prev_cursor` is always null.

**Errors** are problem documents (RFC 9457): `code` is for programs, `detail` is for people, and
`errors` names each wrong field. Each operation lists its codes in `x-codes`, and the shared
response `problem` lists those that all operations have. `/problems` explains them.

**Later releases** add fields to responses, and values to their enums (`x-extensible-enum`). Ignore
the fields that you do not know, and expect unknown values.

**Empty fields** are `null`. Only a problem document leaves out the members that do not apply.

**Money** is in minor units: the amount 4500 in EUR is 45.00 euros. **Times** are in UTC.)";

/// Appends `item` to the members of a JSON array or object.
void append_comma_separated(std::string& list, std::string_view item) {
  if (!list.empty()) list += ',';
  list += item;
}

/// Returns the function name for client generators, such as "get_v1_listings_id".
std::string operation_id(const route& row) {
  std::string out = lowercased(name_of(row.at.method));
  for (const char c : row.at.pattern) {
    const bool plain = (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '_';
    if (plain) out += c;
    else if (out.back() != '_') out += '_';
  }
  if (out.back() == '_') out.pop_back();
  return out;
}

// -- parameters -----------------------------------------------------------------------------------

std::string schema_of(const parameter_spec& row) {
  std::string out;
  switch (row.kind) {
    case parameter_kind::word: out = R"({"type":"string","minLength":1)"; break;
    case parameter_kind::choice: {
      std::vector<std::string_view> names;
      for (const auto name : std::views::split(row.choices, '|'))
        names.emplace_back(name.begin(), name.end());
      out = R"({"type":"string","enum":)" + to_json(names);
      break;
    }
    case parameter_kind::opaque:
      out = R"({"type":"string","maxLength":)" + std::to_string(opaque_size_max);
      break;
    case parameter_kind::integer:
      out = to_json(schema_parts::integer_schema(row.low, row.high));
      out.pop_back();
      break;
  }
  if (!row.default_value.empty())
    out += R"(,"default":)" + (row.kind == parameter_kind::integer ? std::string{row.default_value}
                                                                   : to_json(row.default_value));
  out += '}';
  if (row.times_max == 1) return out;
  return R"({"type":"array","maxItems":)" + std::to_string(row.times_max) + R"(,"items":)" + out +
         "}";
}

std::string path_parameter_of(std::string_view name, const api_resource& group) {
  const auto& known = group.path_parameters;
  const auto found = std::find_if(known.begin(), known.end(),
                                  [&](const path_parameter& one) { return one.name == name; });
  check(found != known.end(), "a resource describes every path parameter of its routes");
  return R"({"in":"path","required":true,"schema":{"type":"string"},"name":)" + to_json(name) +
         R"(,"description":)" + to_json(found->description) + "}";
}

std::string parameters_of(const route& row, const api_resource& group) {
  std::string out;
  std::string_view rest = row.at.pattern;
  for (auto open = rest.find('{'); open != std::string_view::npos; open = rest.find('{')) {
    const auto end = rest.find('}', open);
    append_comma_separated(out, path_parameter_of(rest.substr(open + 1, end - open - 1), group));
    rest.remove_prefix(end);
  }
  for (const auto& one : row.parameters)
    append_comma_separated(out, R"({"in":"query","name":)" + to_json(one.name) +
                                    R"(,"description":)" + to_json(one.description) +
                                    R"(,"schema":)" + schema_of(one) + "}");
  if (row.key == idempotency_key_rule::required)
    append_comma_separated(
        out, R"({"in":"header","name":"Idempotency-Key","required":true,"description":)"
             R"("A new value for each operation, such as a UUID. A retry sends the same value.",)"
             R"("schema":{"type":"string","minLength":1,"maxLength":255}})");
  const bool needs_version = std::ranges::count(row.problems, code::version_required) > 0;
  if (row.accepts_if_match() && row.at.method != http_method::get)
    append_comma_separated(
        out,
        std::string{needs_version ? R"({"required":true,)" : "{"} +
            R"("in":"header","name":"If-Match","description":)"
            R"("The ETag of the version that you have seen. If the resource has changed since, )"
            R"(nothing happens and the response is 412.","schema":{"type":"string"}})");
  if (std::count(row.problems.begin(), row.problems.end(), code::projection_lagging) > 0)
    append_comma_separated(
        out, R"({"in":"header","name":"Min-Commit-Token","description":)"
             R"("The header Commit-Token of the response to a change. The results then include )"
             R"(that change.","schema":{"type":"string"}})");
  if (std::ranges::count(row.problems, code::work_required) > 0)
    append_comma_separated(
        out, R"({"in":"header","name":"Altcha","description":)"
             R"("After `work_required`: the solved challenge of `/v1/challenge`, as the base64 )"
             R"(payload of ALTCHA.","schema":{"type":"string"}})");
  if (row.takes_link_secret)
    append_comma_separated(
        out, R"({"in":"header","name":"Link-Secret","required":true,"description":)"
             R"("The part after `#` in the link of the e-mail.","schema":{"type":"string"}})");
  if (row.supports_if_none_match)
    append_comma_separated(
        out, R"({"in":"header","name":"If-None-Match","description":)"
             R"("The ETag of the version that you have. If it is still the current one, the )"
             R"(response is 304 without a body.","schema":{"type":"string"}})");
  // It comes last, because generated clients may take their arguments by position.
  if (takes_optional_key(row))
    append_comma_separated(
        out, R"({"in":"header","name":"Idempotency-Key","description":)"
             R"("A new value for each operation, such as a UUID. A retry sends the same value.",)"
             R"("schema":{"type":"string","minLength":1,"maxLength":255}})");
  return out;
}

// -- bodies and responses -------------------------------------------------------------------------

/// Returns {"application/json":{"schema":...,"example":...}}
std::string media_type_content_json(std::string_view media_type, const json_schema& schema,
                                    const std::string& example) {
  return "{" + to_json(media_type) + R"(:{"schema":)" + to_json(schema) + R"(,"example":)" +
         example + "}}";
}

/// The examples that responses share, by the name of their schema.
using shared_examples = std::map<std::string, std::string>;

/// Many operations return the same resource, so the document has its example only once.
std::string response_content_json(std::string_view media_type, const json_schema& schema,
                                  const std::string& example, shared_examples& examples) {
  constexpr std::size_t shared_bytes_min = 200;
  const auto& name = schema.component;
  if (name.empty() || example.size() < shared_bytes_min ||
      examples.try_emplace(name, example).first->second != example)
    return media_type_content_json(media_type, schema, example);
  return "{" + to_json(media_type) + R"(:{"schema":)" + to_json(schema) +
         R"(,"examples":{"example":{"$ref":"#/components/examples/)" + name + R"("}}}})";
}

std::string example_components_json(const shared_examples& examples) {
  std::string out = "{";
  for (const auto& [name, example] : examples)
    write_json_member(out, name, raw_json{R"({"value":)" + example + "}"});
  return out + "}";
}

std::string file_content_json(const std::vector<std::string_view>& media_types) {
  std::string out = "{";
  for (const auto type : media_types)
    write_json_member(out, type, raw_json{R"({"schema":{"type":"string","format":"binary"}})"});
  return out + "}";
}

std::string raw_body_json(const raw_body_spec& body) {
  using namespace schema_parts;
  if (body.form_fields.empty())
    return R"({"required":true,"content":)" + file_content_json(body.media_types) + "}";
  std::vector<json_schema> fields;
  for (const auto name : body.form_fields)
    fields.push_back({.type = "string", .name = name, .is_required = false});
  const json_schema form{.type = "object", .properties = std::move(fields)};
  return R"({"required":false,"content":)" +
         media_type_content_json(body.media_types.front(), form, "{}") + "}";
}

std::vector<example_values> values_of(const route& row, const api_resource& group) {
  return {read_example_values(row.example_values), read_example_values(group.example_values)};
}

std::string_view default_status_description(int status) {
  switch (status) {
    case 101: return "The connection is now a WebSocket.";
    case 200: return "The current state of the resource.";
    case 201: return "The resource was created.";
    case 202: return "The operation was accepted and continues after this response.";
    case 204: return "The operation succeeded. The response has no body.";
  }
  fail("every status of a successful response has a description");
}

std::string responses_of(const route& row, const api_resource& group, schema_registry& schemas,
                         shared_examples& examples) {
  std::map<int, std::string> by_status;
  for (const auto& one : row.responses) {
    std::string text =
        R"({"description":)" +
        to_json(one.description.empty() ? default_status_description(one.status) : one.description);
    text += R"(,"headers":)" + success_headers_json(row, one);
    if (is_file_type(one.media_type)) {
      // Some generators know no other type of file than `any_file_type`.
      std::vector types{one.media_type};
      if (one.media_type != any_file_type) types.push_back(any_file_type);
      text += R"(,"content":)" + file_content_json(types);
    } else if (one.schema != nullptr) {
      const auto schema = one.schema(schemas);
      const bool is_json = one.media_type == "application/json";
      const auto example = one.example.empty() ? example_for(schema, schemas, values_of(row, group))
                           : is_json           ? std::string{one.example}
                                               : to_json(one.example);
      text += R"(,"content":)" + response_content_json(one.media_type, schema, example, examples);
    }
    by_status[one.status] = text + "}";
  }
  if (row.supports_if_none_match)
    by_status[304] =
        R"({"description":"The version in If-None-Match is the current one.","headers":)" +
        success_headers_json(row, {.status = 304}) + "}";
  std::string out = "{";
  for (const auto& [status, text] : by_status)
    write_json_member(out, std::to_string(status), raw_json{text});
  return out + R"(,"default":{"$ref":"#/components/responses/problem"}})";
}

/// Every route can return these codes. The server detects most of them before routing.
constexpr code common_codes[] = {code::malformed_request,
                                 code::ambiguous_framing,
                                 code::malformed_chunk,
                                 code::trailers_not_allowed,
                                 code::missing_host,
                                 code::request_timeout,
                                 code::payload_too_large,
                                 code::uri_too_long,
                                 code::header_fields_too_large,
                                 code::expectation_failed,
                                 code::misdirected_request,
                                 code::unsupported_transfer_coding,
                                 code::http_version_not_supported,
                                 code::unknown_parameter,
                                 code::unexpected_body,
                                 code::idempotency_key_required,
                                 code::internal,
                                 code::overloaded,
                                 code::shard_unavailable,
                                 code::deadline_exceeded};

std::vector<code> own_codes_of(const route& row) {
  auto codes = problem_codes_of(row);
  std::erase_if(codes, [](code one) { return std::ranges::count(common_codes, one) > 0; });
  return codes;
}

std::string problem_response_json() {
  std::map<std::string, int> statuses;
  for (const auto& row : all_codes()) statuses.emplace(row.name, row.status);
  return R"({"description":"The request failed. The code is one of the operation's `x-codes`, or )"
         R"(one that every operation has. `/problems` explains them.","x-codes":)" +
         to_json(std::vector<code>(std::begin(common_codes), std::end(common_codes))) +
         R"(,"x-statuses":)" + to_json(statuses) + R"(,"headers":)" + problem_headers_json() +
         R"(,"content":{"application/problem+json":{"schema":)"
         R"({"$ref":"#/components/schemas/problem"}}}})";
}

std::string openapi_operation_json(const route& row, const api_resource& group,
                                   schema_registry& schemas, shared_examples& examples) {
  std::string out = R"({"operationId":)" + to_json(operation_id(row)) + R"(,"tags":[)" +
                    to_json(group.name) + R"(],"summary":)" + to_json(row.summary);
  if (!row.description.empty()) out += R"(,"description":)" + to_json(row.description);
  if (row.is_for_staff()) out += R"(,"x-role":)" + to_json(name_of(row.caller));
  if (!row.scope.empty()) out += R"(,"x-scope":)" + to_json(row.required_scope());
  out += R"(,"x-codes":)" + to_json(own_codes_of(row));
  out += R"(,"parameters":[)" + parameters_of(row, group) + "]";
  if (row.handler.body != nullptr) {
    const auto schema = row.handler.body->schema(schemas);
    const auto example = example_for(schema, schemas, values_of(row, group));
    out += std::string{R"(,"requestBody":{"required":)"} +
           (row.handler.body->may_be_absent ? "false" : "true") + R"(,"content":)" +
           media_type_content_json("application/json", schema, example) + "}";
  }
  if (row.raw_body) out += R"(,"requestBody":)" + raw_body_json(*row.raw_body);
  switch (row.caller) {
    case access::anonymous: out += R"(,"security":[])"; break;
    case access::optional_sign_in: out += R"(,"security":[{},{"bearer":[]}])"; break;
    default: out += R"(,"security":[{"bearer":[]}])"; break;
  }
  return out + R"(,"responses":)" + responses_of(row, group, schemas, examples) + "}";
}

constexpr std::string_view problem_schema = R"({
  "type": "object",
  "additionalProperties": true,
  "required": ["type", "title", "status", "code", "request_id", "retryable"],
  "properties": {
    "type": {"type": "string", "description": "Address of a page that explains the code."},
    "title": {"type": "string", "description": "The meaning of the code in one sentence."},
    "status": {"type": "integer", "format": "int32", "description": "The HTTP status."},
    "detail": {"type": "string", "description": "What is wrong with this request, for people."},
    "instance": {"type": "string", "description": "The `request_id`, as a URN."},
    "code": {"type": "string", "description": "What is wrong, for programs."},
    "request_id": {"type": "string", "description": "Name it when you ask for support."},
    "retryable": {"type": "boolean", "description": "The same request may succeed later."},
    "retry_after_ms": {
      "type": "integer",
      "format": "int64",
      "description": "Wait this long before you repeat the request."
    },
    "effect": {
      "type": "string",
      "x-extensible-enum": ["none", "unknown"],
      "description": "Only for status 500 and above. unknown: the request may have taken effect."
    },
    "meta": {
      "type": "object",
      "additionalProperties": true,
      "description": "Details for programs, such as what is available."
    },
    "errors": {"type": "array", "description": "The wrong fields.", "items": {
      "type": "object",
      "additionalProperties": true,
      "required": ["pointer", "code", "detail"],
      "properties": {
        "pointer": {"type": "string", "description": "JSON pointer, or ?name for a parameter."},
        "code": {"type": "string", "description": "The kind of mistake, for programs."},
        "detail": {"type": "string", "description": "The mistake, for people."}
      }
    }}
  }
})";

}  // namespace

std::vector<code> problem_codes_of(const route& row) {
  std::set<code> out{row.problems.begin(), row.problems.end()};
  if (row.responses.front().media_type == "application/json") out.insert(code::not_acceptable);
  out.insert(std::begin(common_codes), std::end(common_codes));
  if (row.caller != access::anonymous)
    out.insert({code::unauthenticated, code::token_expired, code::session_revoked});
  if (row.caller != access::anonymous || row.moves_money) out.insert(code::forbidden);
  if (row.caller != access::anonymous && row.at.method != http_method::get && !row.allows_suspended)
    out.insert(code::account_suspended);
  if (row.open_to != circle::everybody)
    out.insert(
        {code::members_only, code::unauthenticated, code::token_expired, code::session_revoked});
  if (row.served_on != listener::public_api) out.insert(code::unauthenticated);
  if (row.effective_rate_class() != rate_class::none) out.insert(code::rate_limited);
  if (row.needs_fresh_proof || (row.needs_proof_from_staff && row.is_for_staff()))
    out.insert(code::proof_required);
  if (row.is_for_staff() || out.contains(code::proof_required))
    out.insert(code::second_factor_required);
  if (row.since_format != 0) out.insert(code::invalid_transition);
  if (!row.parameters.empty()) out.insert({code::invalid_parameter});
  if (std::any_of(row.parameters.begin(), row.parameters.end(),
                  [](const parameter_spec& one) { return one.name == "cursor"; }))
    out.insert({code::invalid_cursor, code::cursor_expired});
  if (row.at.pattern.find('{') != std::string_view::npos) out.insert(code::not_found);
  if (row.key == idempotency_key_rule::required || takes_optional_key(row))
    out.insert({code::idempotency_key_reused, code::idempotency_in_progress});
  if (row.at.method != http_method::get)
    out.insert({code::insufficient_storage, code::version_conflict});
  if (row.handler.body != nullptr)
    out.insert({code::malformed_json, code::duplicate_key, code::json_too_deep,
                code::length_required, code::unsupported_media, code::validation_failed,
                code::unknown_field, code::out_of_range});
  return {out.begin(), out.end()};
}

json_schema page_schema(const json_schema& item) {
  using namespace schema_parts;
  const auto position = object_schema(
      {named("next_cursor", optional_schema(typed("string"))),
       named("prev_cursor", optional_schema(typed("string"))), named("has_more", typed("boolean"))},
      schema_use::response);
  return object_schema({named("data", container_schema("array", item)), named("page", position)},
                       schema_use::response);
}

std::string openapi_document(const std::vector<api_resource>& resources, listener served_on) {
  schema_registry schemas{enum_placement::component, find_field_meaning};
  shared_examples examples;
  std::string tags;
  std::map<std::string_view, std::string> by_path;
  for (const auto& group : resources) {
    bool has_routes = false;
    for (const auto& row : group.routes) {
      if (row.served_on != served_on && row.served_on != listener::both) continue;
      has_routes = true;
      append_comma_separated(by_path[row.at.pattern],
                             "\"" + lowercased(name_of(row.at.method)) +
                                 "\":" + openapi_operation_json(row, group, schemas, examples));
    }
    if (has_routes)
      append_comma_separated(tags, R"({"name":)" + to_json(group.name) + R"(,"description":)" +
                                       to_json(group.description) + "}");
  }
  std::string paths;
  for (const auto& [pattern, operations] : by_path)
    append_comma_separated(paths, to_json(pattern) + ":{" + operations + "}");
  std::string components = R"("problem":)" + std::string{problem_schema};
  for (const auto& [name, schema] : schemas.components())
    append_comma_separated(components, to_json(name) + ":" + to_json(schema));
  const std::string title =
      served_on == listener::admin ? "Resale Hub: admin listener" : "Resale Hub";
  return R"({"openapi":"3.1.0","info":{"version":"1","title":)" + to_json(title) +
         R"(,"description":)" + to_json(introduction) +
         R"(,"license":{"name":"Proprietary","identifier":"LicenseRef-proprietary"}},)"
         R"("servers":[{"url":"/"}],"tags":[)" +
         tags + R"(],"paths":{)" + paths +
         R"(},"components":{"securitySchemes":{"bearer":{"type":"http",)"
         R"("scheme":"bearer","bearerFormat":"JWT"}},"headers":)" +
         header_components_json() + R"(,"examples":)" + example_components_json(examples) +
         R"(,"responses":{"problem":)" + problem_response_json() + R"(},"schemas":{)" + components +
         "}}}";
}

}  // namespace resalehub
