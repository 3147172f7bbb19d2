# The replicated logs and the applied state in RocksDB, and the node's data directory.
add_library(resalehub_storage STATIC
  applier.cpp
  change_journal.cpp
  data_directory.cpp
  encrypted_files.cpp
  file_keys.cpp
  file_purge.cpp
  health/directory_marks.cpp
  health/table_files.cpp
  io_error_monitor.cpp
  keys.cpp
  log_dictionary.cpp
  log_store.cpp
  log_writer.cpp
  market_record.cpp
  partition_snapshot.cpp
  rocks_options.cpp
  row_changes.cpp
  scratch_folder.cpp
  scratch_table.cpp
  state_batch.cpp
  state_reader.cpp
  state_store.cpp
  storage_failure.cpp
  write_ahead_check.cpp
  write_list.cpp
)
# RocksDB reads a thread-local variable for each comparison of keys, which is slow in a shared
# library. Tests need the shared one to replace some of its functions, and sanitizers to suppress it.
set(is_static $<AND:$<STREQUAL:$<TARGET_PROPERTY:NAME>,resalehub>,$<NOT:$<BOOL:${RESALEHUB_SANITIZE}>>>)
target_link_libraries(resalehub_storage PUBLIC resalehub_config
  "$<IF:${is_static},-l:librocksdb.a;snappy;z;bz2;zstd,rocksdb>" lz4)
