add_library(resalehub_search STATIC
  category_suggestion.cpp
  client.cpp
  dictionary.cpp
  field_filter.cpp
  field_index.cpp
  field_query.cpp
  field_vocabulary.cpp
  fragment_index.cpp
  hit_cache.cpp
  index_service.cpp
  inflection.cpp
  lexicon.cpp
  listing_index.cpp
  matcher.cpp
  offered_filters.cpp
  postings.cpp
  query.cpp
  query_run.cpp
  resemblance.cpp
  scoring.cpp
  snippet.cpp
  term_table.cpp
  terms.cpp
  word_query.cpp
  words.cpp
)
target_link_libraries(resalehub_search PUBLIC resalehub_actors resalehub_runtime
  PRIVATE icui18n icuuc stemmer)
