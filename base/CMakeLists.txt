add_library(resalehub_base STATIC
  bounded.cpp
  check.cpp
  id.cpp
  json.cpp
  json_read.cpp
  json_write.cpp
  log.cpp
  message_pack.cpp
  message_pack_json.cpp
  money.cpp
  packing/compact_form.cpp
  ports.cpp
  problem.cpp
  schema.cpp
  time.cpp
  trace_context.cpp
)
target_link_libraries(resalehub_base PUBLIC resalehub_flags sodium utf8proc spdlog fmt)
