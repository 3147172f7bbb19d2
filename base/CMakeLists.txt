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
  packing/packed_values.cpp
  ports.cpp
  problem.cpp
  schema.cpp
  time.cpp
  trace_context.cpp
  value_layout.cpp
)
set_target_properties(resalehub_base PROPERTIES IS_HOT ON)  # it encodes every message
target_link_libraries(resalehub_base PUBLIC resalehub_flags sodium utf8proc spdlog fmt)
