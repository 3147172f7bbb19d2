#pragma once
/// All routes of the API. The listeners and the API document are made from them. The list is built
/// at the first call and never changes, so any thread may read it.

#include <vector>

#include "gateway/routing/route.hpp"

namespace resalehub {

const std::vector<api_resource>& api_resources();

}  // namespace resalehub

#define RESALEHUB_DECLARE_RESOURCE(unused, function) api_resource function();
/// Names the functions that return the routes of a module (actors/modules/module.hpp).
#define RESALEHUB_RESOURCES(area, ...)                                   \
  BOOST_DESCRIBE_PP_FOR_EACH(RESALEHUB_DECLARE_RESOURCE, _, __VA_ARGS__) \
  std::vector<api_resource (*)()> area##_resources() { return {__VA_ARGS__}; }
