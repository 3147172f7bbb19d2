resalehub_test(search fields_test.cpp index_service_test.cpp listing_index_test.cpp
  relevance_test.cpp)
target_link_libraries(search_test PRIVATE resalehub_simulated_disk)
