# It links none of the market's rules or routes.
add_executable(counters counter.cpp main.cpp ${PROJECT_SOURCE_DIR}/gateway/routing/entity_client.cpp)
target_link_libraries(counters PRIVATE resalehub_cluster resalehub_server)
set_target_properties(counters PROPERTIES IS_COLD ON)
