add_library(resalehub_search STATIC
  client.cpp
  dictionary.cpp
  field_filter.cpp
  field_index.cpp
  field_query.cpp
  field_vocabulary.cpp
  index_service.cpp
  listing_index.cpp
  matcher.cpp
  offered_filters.cpp
  postings.cpp
  words.cpp
)
target_link_libraries(resalehub_search PUBLIC resalehub_actors resalehub_runtime PRIVATE stemmer)
