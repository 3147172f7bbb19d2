add_library(resalehub_search STATIC
  client.cpp
  dictionary.cpp
  index_service.cpp
  listing_index.cpp
  matcher.cpp
  postings.cpp
  words.cpp
)
target_link_libraries(resalehub_search PUBLIC resalehub_actors resalehub_runtime PRIVATE stemmer)
