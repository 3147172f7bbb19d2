#pragma once
/// The API document: the routes as an OpenAPI 3.1 document, with the schemas of the C++ types that
/// they name. Customers read it and generate clients from it. Pure functions, any thread.

#include <string>
#include <vector>

#include "gateway/routing/route.hpp"

namespace resalehub {

/// Describes the routes of one listener.
std::string openapi_document(const std::vector<api_resource>& resources, listener served_on);

/// Returns all problem codes that the route may return: those in `row.problems`, and those that
/// follow from its access, body, parameters and idempotency key.
std::vector<code> problem_codes_of(const route& row);

/// Returns the JSON schema of one page of a list: {"data":[item, ...],"page":{...}}.
json_schema page_schema(const json_schema& item);

}  // namespace resalehub
