# It links none of the market's rules or routes.
add_executable(counters counter.cpp main.cpp ${PROJECT_SOURCE_DIR}/gateway/routing/entity_client.cpp)
target_link_libraries(counters PRIVATE resalehub_cluster resalehub_server)
set_target_properties(counters PROPERTIES IS_COLD ON)
# g++ 12 warns wrongly that operator new and operator delete of Asio's coroutines do not match.
target_compile_options(counters PRIVATE -Wno-mismatched-new-delete)
